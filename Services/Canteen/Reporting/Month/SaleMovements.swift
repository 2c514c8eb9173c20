import Kernel
import Postgres

/// A sale's charges, refunds, corrections and reversals as Ledger answered them, with the meals' part of each and who paid it.
///
/// Each row moves its sale from one state to the next. A refund that names no lines returns the buffet's goods first.
/// Subsidies pay a sale's meals before its goods. A correction has no amount: it moves a part between payers.
enum SaleMovements {
    /// The price of the meals in the sale `s`, without the buffet's goods.
    static let priceOfMeals: SQL = """
        case when s.meal = 'buffet' then 0 when jsonb_array_length(s.items) <= 1 then s.amount_kopecks else (
            select coalesce(sum((item ->> 'price')::bigint * (item ->> 'quantity')::bigint), 0)::bigint
            from jsonb_array_elements(s.items) item where item -> 'parts' <> '[]')
        end
        """

    /// Returns the joins that add the movements of the sale `s` as `m`, with `id, kind, month, made_at, amount, cost, budget, subsidy`.
    static func joined(in zone: SchoolZone) -> SQL {
        """
        cross join lateral (
            select a.charge_id, a.charged_at, a.withdrawn_in, coalesce(a.charged_kopecks, s.amount_kopecks) as whole,
                coalesce(a.month, date_trunc('month', coalesce(a.charged_on, s.day)::timestamp)::date) as month,
                \(priceOfMeals) as meals
            from attempt a
            where a.sale_id = s.id and (a.state = 'accepted' or a.month is not null or a.withdrawn_in is not null) offset 0
        ) k
        cross join lateral (
            select k.charge_id as id, 'charge' as kind, k.month, k.charged_at as made_at, k.whole as amount,
                least(k.whole, k.meals) as cost, least(k.whole, s.budget_kopecks) as budget,
                greatest(least(s.subsidy_kopecks, least(k.whole, k.meals) - s.budget_kopecks), 0) as subsidy
            union all
            select * from (\(later(in: zone))) later
            where later.kind <> 'charge' and (k.withdrawn_in is not null
                or exists (select from known_refund r where r.charge_id = k.charge_id offset 0)
                or exists (select from known_correction c where c.sale_id = s.id offset 0))
        ) m
        """
    }

    /// The movements of the charge `k` of the sale `s`, each as the difference of the states before and after it.
    private static func later(in zone: SchoolZone) -> SQL {
        """
        select id, kind, month, made_at, (rest - lag(rest, 1, 0) over turn)::bigint as amount,
            (cost - lag(cost, 1, 0) over turn)::bigint as cost, (budget - lag(budget, 1, 0) over turn)::bigint as budget,
            (subsidy - lag(subsidy, 1, 0) over turn)::bigint as subsidy
        from (
            select id, kind, month, made_at, step, rest, least(rest, meals) as cost, least(rest, budget) as budget,
                greatest(least(subsidy, least(rest, meals) - budget), 0) as subsidy
            from (
                select id, kind, month, made_at, step, case when kind = 'reversal' then 0 else sum(amount) over turn end as rest,
                    sum(meals) over turn as meals, sum(budget) over turn as budget, sum(subsidy) over turn as subsidy
                from (
                    select k.charge_id, 'charge', k.month, k.charged_at, 0, k.whole, k.meals, s.budget_kopecks, s.subsidy_kopecks
                    union all
                    select r.id, 'refund',
                        coalesce(r.month, date_trunc('month', r.posted_at at time zone \(zone.identifier))::date), r.posted_at, 1,
                        -r.amount_kopecks,
                        -(select coalesce(sum(l.amount), 0)::bigint from jsonb_to_recordset(r.lines) as l (line integer, amount bigint)
                            where l.line < jsonb_array_length(s.portions)),
                        -r.budget_kopecks, -r.subsidy_kopecks
                    from known_refund r where r.charge_id = k.charge_id
                    union all
                    select c.correction_id, 'correction', c.month, c.posted_at, 1, 0, 0, c.budget_kopecks, c.subsidy_kopecks
                    from known_correction c where c.sale_id = s.id and c.charge_id = k.charge_id
                    union all
                    select k.charge_id, 'reversal', k.withdrawn_in, k.charged_at, 2, 0, 0, 0, 0 where k.withdrawn_in is not null
                ) change (id, kind, month, made_at, step, amount, meals, budget, subsidy)
                window turn as (order by step, made_at, id)
            ) summed
        ) state
        window turn as (order by step, made_at, id)
        """
    }
}
