import Directory

extension LedgerService {
    /// What becomes of the rows of Ledger's tables when the rights of the person who asked, gave or ordered end.
    static let givers: GiverBook = GiverBook([
        "cash_out": .lapses("LapseCashOuts withdraws it for good, unless its payment order is made."),
        "subscription": .lapses("ChargeSubscriptions ends it."),
        "auto_top_up auto_debit": .lapses("ReviewAutoTopUps suspends the consent and calls off its debits."),
        "limit_change": .protectsChild,
        "refund_request": .stands("A refund goes to the child's account, and never to the person who asked."),
        "card_payment card_advance card_offset card_refund": .stands("It concerns money that he has paid from his own card."),
        "meal_decision recharge_request desk_owner cash_deposit bank_explanation statement_payment": .isSchools,
        "act_decision opening_list set_aside_payout": .isSchools,
        "transfer charge certificate_command": .isDone,
        """
        certificate certificate_cap subsidy desk_day paid_service service_price certificate_regulation certificate_terms closed_month
        meal_signers supply_party supplier_payment correction closed_register register_payment register_party register_decision
        compensation payout_order provider_order card_difference money_holder holder_order compensation_rest chargeback_reversal
        lost_payment
        """: .isSchools,
    ])
}
