extension VerifyBooks {
    /// The invariants of the budget's part of meals (SM-3, SM-5, SM-12).
    static let claimsOfBudget: [Claim] = [
        Claim(
            text: "what categories paid or got back in a movement is what it moved on the budget's account",
            firstBreach: """
                select format('movement %s says %s, its entry %s', coalesce(p.movement_id, e.id), p.sum, e.sum)
                from (select movement_id, sum(amount) as sum from budget_part group by movement_id) p
                full join (
                    select t.id, -sum(e.amount) as sum
                    from account a join entry e on e.account_id = a.id join transfer t on t.id = e.transfer_id
                    where a.kind = 'municipality' and t.kind in ('charge', 'reversal', 'refund', 'correction') group by t.id
                ) e on e.id = p.movement_id
                where coalesce(p.sum, 0) <> coalesce(e.sum, 0)
                order by coalesce(p.movement_id, e.id) limit 1
                """),
        Claim(
            text: "what the budget paid of a charge is the sum of its categories' parts",
            firstBreach: """
                select format('charge %s says %s, its parts say %s', c.id, c.budget, coalesce(p.sum, 0))
                from charge c
                left join (select movement_id, sum(amount) as sum from budget_part group by movement_id) p on p.movement_id = c.id
                where c.state <> 'transfer' and c.budget <> coalesce(p.sum, 0)
                order by c.id limit 1
                """),
        Claim(
            text: "a child's meal of a day is paid by one category in one charge, which gets back no more than it paid",
            firstBreach: """
                select format('account %s, %s of %s', account_id, meal, day)
                from (
                    select account_id, day, meal, sum(amount) as paid from budget_part group by account_id, day, meal, charge_id, category_id
                ) part
                group by account_id, day, meal having count(*) filter (where paid > 0) > 1 or min(paid) < 0
                order by account_id, day, meal limit 1
                """),
    ]
}
