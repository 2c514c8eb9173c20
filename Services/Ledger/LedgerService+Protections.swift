import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

extension LedgerService {
    /// The acts that a restore applies again. The triggers named `protects` record them.
    ///
    /// The end of an automatic top-up needs no act: after any loss `RecoverDebits` pauses them all until their payers agree again.
    static let protections: ProtectionBook = ProtectionBook(
        [
            Protection(
                "daily-limit-lowered", in: "meals_account limit_change", listedFor: .managePeople,
                advice: { _, visit in visit.tr("A daily limit is lost. Ask the family to set it again.") },
                apply: { act, tx, outbox in
                    let lowered: LoweredLimit = try act.details(as: LoweredLimit.self)
                    let limits: [Money?] = try tx.rows(
                        "select daily_limit from meals_account where id = \(try act.subjectID())", as: Money?.self)
                    guard let present: Money? = limits.first else { throw Protection.Inapplicable() }
                    if let present, present <= lowered.limit { return }
                    _ = try SetDailyLimit(child: act.person(), limit: lowered.limit, by: lowered.by).run(in: tx, outbox, at: act.at)
                }),
            Protection("partner-key-revoked", in: "partner") { act, tx, _ in _ = try tx.revokePartner(named: act.subject, at: act.at) },
            Protection("partner-key-issued", in: "partner") { _, _, _ in throw Protection.Inapplicable.secret },
        ],
        protectingNobody: """
            account account_to_recount allowance auto_debit auto_top_up bank_debit bank_details bank_explanation bank_period booked_day
            books_check budget_part card_advance card_advance_review card_comparison card_difference card_offset card_payment card_recheck
            card_refund card_shop card_terms carried_service cash_deposit cash_movement cash_out cash_share certificate certificate_account
            certificate_cap certificate_claim certificate_command certificate_rate certificate_register certificate_regulation
            certificate_terms certificate_told charge chargeback_reversal chosen_programme closed_month closed_register closed_register_line
            coming_meals compensation compensation_rest correction desk_day desk_keeper desk_owner desk_transfer entry first_shop funding
            funding_budget funding_month funding_movement funding_refund holder_order known_bans known_till lost_payment meal_category
            meal_decision meal_entitlement meal_signers money_holder opening_balance opening_line opening_list organisation_balance
            act_decision closing_refund organisation_entry
            organisation_movement paid_service partner_cancel partner_conflict partner_payment payment_part payout_order provider
            provider_order receipt recharge_request refund_request register_day register_decision register_line register_party
            register_payment rolled_charges school_books school_calendar school_crossing school_shop service_due service_price
            set_aside_payout shop_flow shop_standing statement_payment subscription subsidy subsidy_review supplier_paid supplier_payment
            supply_contract supply_party told_month top_up_part town_category_title transfer trip_place trip_refund year_change
            """)

    private struct LoweredLimit: Decodable {
        let limit: Money
        let by: UUID
    }
}
