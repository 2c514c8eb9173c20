import Service

extension LedgerService {
    /// Each table of Ledger with its file in a school's export, or the reason why it has none.
    static let exportInventory = ExportInventory(
        exported: [
            "accounts.csv": "account meals_account",
            "entries.csv": "transfer entry receipt",
            "subsidies.csv": "subsidy",
            "cash.csv": "cash_movement",
            "subscriptions.csv": "subscription",
            "unpaid-services.csv": "service_due",
            "cash-outs.csv": "cash_out",
            "compensations.csv": "compensation compensation_rest",
            "supplier-payments.csv": "supplier_payment",
        ],
        omitted: [
            .secrets: "card_shop auto_top_up payout_order",
            .personal: "limit_change",
            .papers: """
            budget_part closed_month correction provider_order certificate certificate_cap certificate_regulation
            chosen_programme certificate_account certificate_claim certificate_command certificate_register
            certificate_terms certificate_rate funding_budget funding funding_month funding_movement funding_refund
            closed_register closed_register_line register_payment holder_order school_crossing
            opening_list opening_line opening_balance set_aside_payout
            """,
            .details: """
            trip_place trip_refund closing_refund
            charge refund_request desk_day partner_payment partner_conflict partner_cancel register_day register_line
            payment_part top_up_part cash_share cash_deposit
            act_decision meal_decision recharge_request
            bank_period bank_debit bank_explanation
            register_decision statement_payment card_payment card_refund card_difference card_advance card_offset
            auto_debit chargeback_reversal
            """,
            .unfinished: "year_change carried_service lost_payment",
            .settings: """
            school_books partner card_terms bank_details desk_keeper desk_owner provider paid_service service_price meal_signers
            supply_party supply_contract money_holder register_party school_shop first_shop
            """,
            .working: """
            organisation_movement organisation_balance allowance school_calendar known_bans known_till rolled_charges
            booked_day books_check subsidy_review certificate_told meal_category meal_entitlement told_month
            supplier_paid desk_transfer account_to_recount shop_flow shop_standing card_recheck card_comparison
            organisation_entry card_advance_review town_category_title coming_meals
            """,
        ])
}
