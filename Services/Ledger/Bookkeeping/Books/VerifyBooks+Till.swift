extension VerifyBooks {
    /// The invariants of sales for cash and to staff.
    static let claimsOfTills: [Claim] = [
        Claim(
            text: "an undoing gives back one whole cash sale, in its month or a later one",
            firstBreach: """
                select format('cash sale %s', back.sale_id)
                from cash_movement back
                left join cash_movement sold on sold.sale_id = back.sale_id and sold.source = 'buyers'
                where back.source = 'drawer' and (back.month < sold.month
                    or (back.school_id, back.amount, back.day) is distinct from (sold.school_id, sold.amount, sold.day))
                order by back.sale_id limit 1
                """),
        Claim(
            text: "cash for a family's share comes off the supplier's due as it came to the account",
            firstBreach: """
                select format('movement %s', c.id) from correction c left join cash_share s on s.transfer_id = c.id
                where c.subject = 'till' group by c.id having sum(s.amount) is distinct from c.amount
                order by c.id limit 1
                """),
        Claim(
            text: "no budget and no subsidy pays for a member of staff",
            firstBreach: """
                select format('account %s', m.number) from meals_account m
                where m.is_staff
                    and (m.id in (select account_id from budget_part) or m.id in (select meals_id from subsidy))
                order by m.id limit 1
                """),
    ]
}
