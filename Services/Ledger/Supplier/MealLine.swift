import Events
import Foundation
import Kernel
import Postgres

/// A sum split by payer: budget, subsidies and parents.
struct Shares: Sendable, Equatable {
    enum Payer: String, CaseIterable, Sendable {
        /// Categories of free and subsidised meals.
        case budget
        case subsidies
        case parents
    }

    var amount: Money = .zero
    var budget: Money = .zero
    var subsidies: Money = .zero

    var parents: Money { amount - budget - subsidies }

    /// A payer's part, or the whole sum for nil.
    subscript(payer: Payer?) -> Money {
        switch payer {
        case nil: amount
        case .budget: budget
        case .subsidies: subsidies
        case .parents: parents
        }
    }

    static func + (left: Shares, right: Shares) -> Shares {
        Shares(amount: left.amount + right.amount, budget: left.budget + right.budget, subsidies: left.subsidies + right.subsidies)
    }

    static func * (shares: Shares, count: Int) -> Shares {
        Shares(amount: shares.amount * count, budget: shares.budget * count, subsidies: shares.subsidies * count)
    }
}

/// A charge, reversal or refund in the supplier's account, or several that are alike. What goes back is below zero.
struct MealLine: Sendable {
    /// The day of the meal.
    let day: Day
    /// What a class's meal is called where its charge names no portions.
    let classMeal: String?
    /// The portions that the line's charge sold.
    let portions: [SoldPortions]
    /// Whether the line gives back only a part of its charge.
    let isPartial: Bool
    let shares: Shares
    /// The budget's part of each meal, where the charge has several meals.
    let budgetOfMeals: [String: Money]
    /// How many identical movements the line stands for.
    var count: Int = 1

    /// Splits the line among the rows of an act. A charge that is given back whole takes its portions off their rows.
    func parts(in month: Month) -> [SupplierAct.Row] {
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
        }
        let corrected = day < month.first ? Month(of: day).first : nil
        return zip(pieces, divided).map { piece, shares in
            SupplierAct.Row(
                key: .init(corrected: corrected, subject: piece.subject), count: piece.count * sign * count, shares: shares * (sign * count)
            )
        }
    }
}

extension MealLine: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            day: row["day"], classMeal: row["class_meal"], portions: row["portions", as: JSON<[SoldPortions]>?.self]?.value ?? [],
            isPartial: row["is_partial"], shares: Shares(amount: row["amount"], budget: row["budget"], subsidies: row["subsidised"]),
            budgetOfMeals: row["budget_of_meals", as: JSON<[String: Money]>?.self]?.value ?? [:], count: row["count"])
    }
}

/// One movement behind an act's figure.
struct MealMovement: Sendable {
    let line: MealLine
    let kind: String
    let what: String
    let madeAt: Date
    let accountNumber: String
}

extension Transaction {
    /// What a school's supplier was booked in an accounting month, the movements that are alike together.
    func mealLines(of school: UUID, in month: Month) throws -> [MealLine] {
        try records(
            """
            select day, class_meal, portions, is_partial, amount, budget, subsidised, budget_of_meals, count(*) as count
            from (\(Self.mealLines(of: school, in: month))) l
            group by day, class_meal, portions, is_partial, amount, budget, subsidised, budget_of_meals
            """, as: MealLine.self)
    }

    /// Returns the supplier's movements in an accounting month for the meals of one day, one by one.
    func mealMovements(of school: UUID, in month: Month, on day: Day) throws -> [MealMovement] {
        try records(
            """
            select day, class_meal, portions, is_partial, amount, budget, subsidised, budget_of_meals, 1 as count, kind, what, made_at,
                (select m.number from meals_account m where m.id = l.account_id) as number
            from (\(Self.mealLines(of: school, in: month))) l where day = \(day)
            order by made_at, movement_id
            """
        ) { row in
            try MealMovement(
                line: MealLine(row: row), kind: row["kind"], what: row["what"], madeAt: row["made_at"], accountNumber: row["number"])
        }
    }

    private static func mealLines(of school: UUID, in month: Month) -> SQL {
        """
        select l.*, case when l.purchase = 'collective' and l.portions is null then l.what end as class_meal,
            case when l.kind = 'charge' then false else -l.amount <> (select k.amount from charge k where k.id = l.charge_id) end as is_partial,
            case when l.budget <> 0 and l.portions -> 1 is not null then (
                select jsonb_object_agg(p.meal, p.amount) from budget_part p where p.movement_id = l.movement_id
            ) end as budget_of_meals
        from \(monthOfMeals(month, of: school))
        """
    }
}
