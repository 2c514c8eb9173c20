extension VerifyBooks {
    /// The invariants of the books of certificates.
    /// A movement is one row with both accounts, so none can be unbalanced.
    static let claimsOfCertificates: [Claim] = [
        Claim(
            text: "what is reserved and paid for a month of a contract is the sum of its movements, and began as its share",
            firstBreach: """
                select format('contract %s, month %s says %s reserved and %s paid of %s, its movements say %s and %s of %s', m.contract_id,
                    m.month, m.reserved, m.paid, m.certificate, coalesce(w.reserved, 0), coalesce(w.paid, 0), coalesce(w.taken, 0))
                from funding_month m
                left join (
                    select contract_id, month, sum(amount * ((target = 'reserve')::int - (source = 'reserve')::int)) as reserved,
                        sum(amount * ((target = 'organisation')::int - (source = 'organisation')::int)) as paid,
                        sum(amount * (source = 'budget')::int) as taken
                    from funding_movement group by contract_id, month
                ) w on w.contract_id = m.contract_id and w.month = m.month
                where (m.reserved, m.paid, m.certificate) <> (coalesce(w.reserved, 0), coalesce(w.paid, 0), coalesce(w.taken, 0))
                order by m.contract_id, m.month limit 1
                """),
        Claim(
            text: "a month of a contract holds the share that is delivered: in reserve before it is paid, and with the organisation after",
            firstBreach: """
                select format('contract %s, month %s', m.contract_id, m.month)
                from funding_month m join funding f on f.contract_id = m.contract_id
                where m.reserved + m.paid <> m.certificate * m.delivered / 100 or case when m.is_paid then m.reserved else m.paid end <> 0
                    or not m.is_paid and m.delivered > 0 and (f.next_on <= m.first_on) is not true
                order by m.contract_id, m.month limit 1
                """),
        Claim(
            text: "the months of a reserved contract add up to its two parts, and no other contract has months",
            firstBreach: """
                select format('contract %s', f.contract_id)
                from funding f left join funding_month m on m.contract_id = f.contract_id
                group by f.contract_id
                having bool_or(m.contract_id is not null
                        and (m.register_id, m.organisation_id, extract(year from m.month))
                            is distinct from (f.register_id, f.organisation_id, f.year))
                    or f.register_id is not null
                        and (coalesce(sum(m.certificate), 0), coalesce(sum(m.parents), 0)) <> (f.certificate_part, f.parents_part)
                order by f.contract_id limit 1
                """),
        Claim(
            text: "what a register has reserved and paid in a year is the sum of its contracts",
            firstBreach: """
                select format('register %s in %s says %s reserved and %s paid, its contracts say %s and %s', register_id, year, b.reserved,
                    b.paid, coalesce(w.reserved, 0), coalesce(w.paid, 0))
                from funding_budget b
                full join (
                    select register_id, extract(year from month)::int as year, sum(reserved) as reserved, sum(paid) as paid
                    from funding_month group by 1, 2
                ) w using (register_id, year)
                where (b.reserved, b.paid) is distinct from (coalesce(w.reserved, 0), coalesce(w.paid, 0))
                order by register_id, year limit 1
                """),
        Claim(
            text: "the parents' part of a month that has begun is paid or owed, and no more of it than is delivered",
            firstBreach: """
                select format('contract %s, month %s', m.contract_id, m.month)
                from funding_month m
                left join (
                    select s.contract_id, d.period, d.amount,
                        case when d.write_off_id is null then d.amount - coalesce(c.refunded, 0) else 0 end as kept
                    from paid_service s join service_due d on d.service_id = s.id left join charge c on c.id = d.charge_id
                    where s.contract_id is not null and (d.state <> 'lapsed' or d.write_off_id is not null)
                ) d on d.contract_id = m.contract_id and d.period = to_char(m.month, 'YYYY-MM')
                where case when m.is_paid then m.parents * m.delivered / 100 else 0 end
                    not between coalesce(d.kept, 0) and coalesce(d.amount, 0)
                order by m.contract_id, m.month limit 1
                """),
        Claim(
            text: "a closed monthly register is the sum of its lines and of the corrections that stand in it",
            firstBreach: """
                select format('register %s, organisation %s, month %s', r.register_id, r.organisation_id, r.month)
                from closed_register r
                where r.total <> (
                    select coalesce(sum(l.amount), 0) from closed_register_line l
                    where (l.register_id, l.organisation_id, l.month) = (r.register_id, r.organisation_id, r.month)
                ) + (
                    select coalesce(sum(c.amount), 0) from correction c join funding f on f.contract_id = c.about_id
                    where c.subject = 'certificate'
                        and (c.school_id, f.organisation_id, c.month) = (r.register_id, r.organisation_id, r.month))
                order by r.register_id, r.organisation_id, r.month limit 1
                """),
    ]
}
