import Events
import Foundation
import Kernel
import Postgres

/// A sum split by payer: budget, subsidies, parents, staff, and cash at the till.
struct Shares: Sendable, Equatable {
    enum Payer: String, CaseIterable, Sendable {
        /// Categories of free and subsidised meals.
        case budget
        case subsidies
        case parents
        case staff
        /// Whoever paid in cash at the till, where the supplier has the money already.
        case cash
        /// The sources of `budget`.
        case federal, regional, municipal
    }

    var amount: Money = .zero
    var budget: Money = .zero
    var subsidies: Money = .zero
    /// Two sources of `budget`; the rest of it is municipal.
    var federal: Money = .zero
    var regional: Money = .zero
    var staff: Money = .zero
    var cash: Money = .zero
    /// What of the money of parents and staff was paid in to the supplier himself, and what to a payment agent.
    var withSupplier: Money = .zero
    var withAgent: Money = .zero

    var municipal: Money { budget - federal - regional }
    var parents: Money { amount - budget - subsidies - staff - cash }

    /// A payer's part, or the whole sum for nil.
    subscript(payer: Payer?) -> Money {
        switch payer {
        case nil: amount
        case .budget: budget
        case .subsidies: subsidies
        case .parents: parents
        case .staff: staff
        case .cash: cash
        case .federal: federal
        case .regional: regional
        case .municipal: municipal
        }
    }

    static func + (left: Shares, right: Shares) -> Shares {
        Shares(
            amount: left.amount + right.amount, budget: left.budget + right.budget,
            subsidies: left.subsidies + right.subsidies, federal: left.federal + right.federal,
            regional: left.regional + right.regional, staff: left.staff + right.staff, cash: left.cash + right.cash,
            withSupplier: left.withSupplier + right.withSupplier, withAgent: left.withAgent + right.withAgent)
    }

    static func * (shares: Shares, count: Int) -> Shares {
        Shares(
            amount: shares.amount * count, budget: shares.budget * count, subsidies: shares.subsidies * count,
            federal: shares.federal * count, regional: shares.regional * count, staff: shares.staff * count,
            cash: shares.cash * count, withSupplier: shares.withSupplier * count, withAgent: shares.withAgent * count)
    }
}

/// A charge, reversal, refund or correction in the supplier's account, a sale for cash or its undoing,
/// or several that are alike.
///
/// What goes back is below zero. A correction has no amount.
struct MealLine: Sendable {
    /// What one category paid for a meal, or got back.
    struct Claim: Codable, Sendable {
        let meal: String
        let category: UUID
        let amount: Money
        let source: MealBudget
    }

    /// The day of the meal.
    let day: Day
    /// What a class's meal is called where its charge names no portions.
    let classMeal: String?
    /// The portions that the line's charge sold, or that its refund names.
    let portions: [SoldPortions]
    /// Whether the line gives back a part of its charge that is no whole lines.
    let isPartial: Bool
    let shares: Shares
    /// The budget's part of each meal, where the charge has several meals.
    let budgetOfMeals: [String: Money]
    /// How many identical movements the line stands for.
    var count = 1
    var claims: [Claim] = []

    /// Splits the line among the rows of an act. A charge that is given back whole takes its portions off their rows.
    func parts(in month: Month) -> [SupplierAct.Row] {
        guard shares.amount != .zero else { return shares.cash == .zero ? corrections(in: month) : [cashShare(in: month)] }
        let sign = shares.amount < .zero ? -1 : 1
        let whole = shares * sign
        let inPortions = portions.map { $0.price * $0.quantity }.total
        var pieces: [(subject: SupplierAct.Subject, count: Int, amount: Money)] = []
        if isPartial {
            pieces = [(.partialRefunds, sign, whole.amount)]
        } else if !portions.isEmpty, inPortions <= whole.amount {
            pieces = portions.map { (.meal($0.meal, ration: $0.ration, price: $0.price), $0.quantity, $0.price * $0.quantity) }
            if inPortions < whole.amount { pieces.append((.buffet, 1, whole.amount - inPortions)) }
        } else {
            pieces = [(classMeal.map { .named($0, price: whole.amount) } ?? .buffet, 1, whole.amount)]
        }
        var divided = pieces.map { Shares(amount: $0.amount) }
        var budget = whole.budget
        var subsidies = whole.subsidies
        var ofMeals = budgetOfMeals.mapValues(\.absolute)
        for (index, piece) in pieces.enumerated() {
            guard case .meal(let meal, _, _) = piece.subject, let named = ofMeals[meal] else { continue }
            divided[index].budget = min(named, piece.amount, budget)
            ofMeals[meal] = named - divided[index].budget
            budget -= divided[index].budget
        }
        // What no meal is named for pays in the order of the pieces: meals before the buffet.
        for index in divided.indices {
            let paid = min(budget, divided[index].parents)
            divided[index].budget += paid
            budget -= paid
            divided[index].subsidies = min(subsidies, divided[index].parents)
            subsidies -= divided[index].subsidies
            // Nobody shares a purchase with a member of staff, or one for cash.
            if whole.staff != .zero { divided[index].staff = divided[index].amount }
            if whole.cash != .zero { divided[index].cash = divided[index].amount }
        }
        attributeClaims(to: &divided, of: pieces.map(\.subject), sign: sign)
        let corrected = day < month.first ? Month(of: day).first : nil
        return zip(pieces, divided).map { piece, shares in
            SupplierAct.Row(
                key: .init(corrected: corrected, subject: piece.subject), count: piece.count * sign * count, shares: shares * (sign * count)
            )
        }
    }

    /// Moves what a family paid in cash out of the parents' part of its row, whose portions and sum stay.
    private func cashShare(in month: Month) -> SupplierAct.Row {
        let subject: SupplierAct.Subject = portions.first.map { .meal($0.meal, ration: $0.ration, price: $0.price) } ?? .buffet
        let key: SupplierAct.Key = .init(corrected: day < month.first ? Month(of: day).first : nil, subject: subject)
        return SupplierAct.Row(key: key, count: 0, shares: shares * count)
    }

    /// Moves each claim between the payers of its meal's row, whose portions and sum stay.
    private func corrections(in month: Month) -> [SupplierAct.Row] {
        claims.enumerated().map { place, claim in
            let dearest: SoldPortions? = portions.filter { $0.meal == claim.meal }.max { $0.price < $1.price }
            let subject: SupplierAct.Subject = dearest.map { .meal($0.meal, ration: $0.ration, price: $0.price) } ?? .buffet
            var moved = Shares(budget: claim.amount, subsidies: place == 0 ? shares.subsidies : .zero)
            moved.attribute(claim.amount, to: claim.source)
            let key: SupplierAct.Key = .init(corrected: day < month.first ? Month(of: day).first : nil, subject: subject)
            // A meal that passes from one category or budget to another has two claims.
            let isFirst: Bool = !claims.prefix(place).contains { $0.meal == claim.meal }
            return SupplierAct.Row(key: key, count: 0, shares: moved * count, recounted: isFirst ? count : 0)
        }
    }

    /// Divides the pieces' budget among its sources. A claim goes to the pieces of its own meal first.
    private func attributeClaims(to pieces: inout [Shares], of subjects: [SupplierAct.Subject], sign: Int) {
        for claim in claims where claim.source == .federal || claim.source == .regional {
            let own: [Int] = subjects.indices.filter { subjects[$0].meal == claim.meal }
            let places: [Int] = own + subjects.indices.filter { !own.contains($0) }
            var left: Money = claim.amount * sign
            for place in places where left > .zero {
                let part: Money = max(.zero, min(left, pieces[place].municipal))
                pieces[place].attribute(part, to: claim.source)
                left -= part
            }
            // Money that passes from one budget to another is more than the line's own budget.
            if let place = places.first { pieces[place].attribute(left, to: claim.source) }
        }
    }
}

extension MealLine: Record {
    init(row: DatabaseRow) throws {
        let sold: [SoldPortions] = try row["portions", as: JSON<[SoldPortions]>?.self]?.value ?? []
        let named: [SoldPortions]? = try row["refunded_lines", as: JSON<[RefundedLine]>?.self]
            .flatMap { try Self.wholePortions(in: $0.value, of: sold, charged: row["charged"]) }
        try self.init(
            day: row["day"], classMeal: row["class_meal"], portions: named ?? sold,
            isPartial: row["is_partial", as: Bool.self] && named == nil,
            shares: Shares(
                amount: row["amount"], budget: row["budget"], subsidies: row["subsidised"], staff: row["staff"],
                cash: row["cash"]),
            budgetOfMeals: row["budget_of_meals", as: JSON<[String: Money]>?.self]?.value ?? [:], count: row["count"],
            claims: row["claims", as: JSON<[Claim]>?.self]?.value ?? [])
    }

    /// Returns the portions that a refund names; nil if it gives back a part of a portion or of the buffet's goods.
    private static func wholePortions(in lines: [RefundedLine], of sold: [SoldPortions], charged: Money) -> [SoldPortions]? {
        var portions: [SoldPortions] = []
        for line in lines {
            guard let one = sold.dropFirst(line.line).first else {
                if line.amount == charged - sold.map({ $0.price * $0.quantity }).total { continue }
                return nil
            }
            guard one.price > .zero, line.amount.kopecks.isMultiple(of: one.price.kopecks) else { return nil }
            let quantity = Int(line.amount.kopecks / one.price.kopecks)
            portions.append(SoldPortions(meal: one.meal, ration: one.ration, price: one.price, quantity: quantity))
        }
        return portions
    }
}

/// One movement behind an act's figure.
struct MealMovement: Sendable {
    let line: MealLine
    let kind: String
    let what: String
    let madeAt: Date
    /// Nil for a sale for cash.
    let accountNumber: String?
}

extension Transaction {
    /// What a school's supplier was booked in an accounting month, the movements that are alike together.
    func mealLines(of school: UUID, in month: Month) throws -> [MealLine] {
        try records(
            """
            select day, class_meal, portions, is_partial, amount, budget, subsidised, budget_of_meals, claims,
                refunded_lines, charged, staff, cash, count(*) as count
            from (\(Self.mealLines(of: school, in: month))) l
            group by day, class_meal, portions, is_partial, amount, budget, subsidised, budget_of_meals, claims,
                refunded_lines, charged, staff, cash
            """, as: MealLine.self)
    }

    /// Returns the supplier's movements in an accounting month for the meals of one day, one by one.
    func mealMovements(of school: UUID, in month: Month, on day: Day) throws -> [MealMovement] {
        try records(
            """
            select day, class_meal, portions, is_partial, amount, budget, subsidised, budget_of_meals, 1 as count, kind, what, made_at,
                claims, refunded_lines, charged, staff, cash,
                (select m.number from meals_account m where m.id = l.account_id) as number
            from (\(Self.mealLines(of: school, in: month))) l where day = \(day)
            order by made_at, movement_id
            """
        ) { row in
            try MealMovement(
                line: MealLine(row: row), kind: row["kind"], what: row["what"],
                madeAt: row["made_at"], accountNumber: row["number"])
        }
    }

    private static func mealLines(of school: UUID, in month: Month) -> SQL {
        """
        select l.movement_id, l.kind, l.account_id, l.what, l.portions, l.made_at, l.day, l.amount, l.budget,
            l.subsidised, case when \(StaffAndCash.isOfStaff) then l.amount else 0 end as staff, 0::bigint as cash,
            case when l.purchase = 'collective' and l.portions is null then l.what end as class_meal,
            case when l.kind = 'charge' then false else -l.amount <> (select k.amount from charge k where k.id = l.charge_id) end as is_partial,
            case when l.budget <> 0 and l.portions -> 1 is not null then (
                select jsonb_object_agg(p.meal, p.amount) from budget_part p where p.movement_id = l.movement_id
            ) end as budget_of_meals,
            case when l.budget <> 0 or l.kind <> 'charge' then (
                select jsonb_agg(
                    jsonb_build_object('meal', p.meal, 'category', p.category_id, 'amount', p.amount, 'source', p.paying_budget)
                    order by p.meal, p.category_id, p.paying_budget)
                from (
                    select meal, category_id, paying_budget, sum(amount) as amount from budget_part
                    where movement_id = l.movement_id and school_id = \(school) group by 1, 2, 3 having sum(amount) <> 0
                ) p
            ) end as claims,
            case when l.kind = 'refund' then (select r.lines from refund_request r where r.id = l.movement_id) end as refunded_lines,
            case when l.kind = 'refund' then (select k.amount from charge k where k.id = l.charge_id) else 0 end as charged
        from \(monthOfMeals(month, of: school))
        union all
        select sale_id, case target when 'drawer' then 'charge' else 'reversal' end, null, what, portions, made_at, day,
            \(CashSales.signedAmount), 0, 0, 0, \(CashSales.signedAmount), null, false, null, null, null, 0
        from cash_movement where school_id = \(school) and month = \(month.first)
        union all
        select transfer_id, case when amount > 0 then 'charge' else 'reversal' end, account_id, 'Доплата наличными', portions, made_at, day,
            0, 0, 0, 0, amount, null, false, null, null, null, 0
        from cash_share where school_id = \(school) and month = \(month.first)
        """
    }
}
