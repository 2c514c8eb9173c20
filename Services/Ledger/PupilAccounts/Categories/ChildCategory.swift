import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A free-meal category that a child has today or will have, as the family sees it (AC-08).
struct ChildCategory: Encodable, Sendable, Equatable {
    let title: String
    /// What the budget pays, in words: «Завтрак, обед: бюджет платит до 71,09 ₽ в день».
    let pays: String
    /// The first and last day in words; nil for a category that has begun and has no end.
    let term: String?
    let rate: Money
    let validUntil: Day?
    /// Whether the entitlement ends soon enough that the family should hand in a new document.
    let endsSoon: Bool

    /// Returns the categories of these accounts' children, by child, in two statements.
    ///
    /// - Parameters:
    ///   - titled: the children whose grounds the viewer may know;
    ///     of others only what the budget pays is shown.
    ///   - represented: the viewer's own children. Nobody else sees compensation at home:
    ///     it reveals illness, and would lead the accountant from a name on its list to this account.
    static func of(
        _ accounts: [Account], titled: [UUID], represented: [UUID], _ visit: Visit, in transaction: borrowing Transaction
    ) throws -> [UUID: [ChildCategory]] {
        let children = try Directory.children(accounts.map(\.personID), in: transaction).filter { !$0.hasLeft }
        let days = children.map { child in accounts.first { $0.personID == child.id }?.today }
        let found = try transaction.records(
            """
            select p.id, p.today, p.grade, c.kind, dated_rates(c) as rates, e.valid_from, least(e.valid_until, c.valid_until) as valid_until,
                case when p.id = any(\(titled)) then c.title end as title,
                coalesce(e.valid_until <= coalesce(c.valid_until, e.valid_until), false) as has_term,
                exists (
                    select from meal_entitlement later
                    where later.person_id = p.id and later.category_id = c.id and not later.ended and later.valid_from = e.valid_until + 1
                ) as is_followed
            from unnest(\(children.map(\.id)), \(children.map(\.schoolID)), \(children.map(\.className?.grade)), \(days))
                as p (id, school_id, grade, today)
            join meal_category c on c.school_id = p.school_id and not c.ended and p.grade is not null
            left join meal_entitlement e on e.person_id = p.id and e.category_id = c.id and not e.ended
            where (c.kind = 'grade' or e.id is not null) and least(e.valid_until, c.valid_until, p.today) = p.today
                and (c.kind <> 'home' or p.id = any(\(represented)))
            order by c.kind <> 'grade', c.title, e.valid_from
            """
        ) { row in
            try (row["id", as: UUID.self], ChildCategory(row, visit).map { [$0] } ?? [])
        }
        return Dictionary(found, uniquingKeysWith: +)
    }

    private init?(_ row: DatabaseRow, _ visit: Visit) throws {
        let today = try row["today", as: Day.self]
        let rates = try row["rates", as: JSON<[MealRate]>.self].value
        let grade: Int = try row["grade"]
        let first: Day = try max(row["valid_from", as: Day?.self] ?? today, today)
        let coming: [MealRate] = rates.filter { $0.from >= rates.rate(on: first)?.from ?? first }
        guard let own = coming.first(where: { $0.terms?.grades.contains(grade) == true }) else { return nil }
        let begins: Day = max(own.from, first)
        let rate: Money = own.amount
        let lost: Day? = coming.first { $0.from > own.from && $0.terms?.grades.contains(grade) == false }.map { $0.from - 1 }
        let last: Day? = try row["valid_until"]
        let until: Day? = [last, lost].compactMap(\.self).min()
        guard begins <= until ?? begins else { return nil }
        let hasTerm: Bool = try row["has_term", as: Bool.self] && until == last
        let meals: String = (own.terms?.meals ?? []).map { Self.name(ofMeal: $0, visit) }.joined(separator: ", ")
        func date(_ day: Day) -> String { visit.format.date(day, thisYear: today.year) }
        title = try row["title", as: String?.self] ?? visit.tr("Free meals")
        pays =
            try row["kind", as: String.self] == MealCategoryKind.home.rawValue
            ? visit.tr("Compensation for meals at home: %@ for each school day. It does not come to this account.", visit.money(rate))
            : visit.tr("The budget pays up to %@ a day: %@.", visit.money(rate), meals)
        let ends = until.map { hasTerm ? visit.tr("The document is valid until %@.", date($0)) : visit.tr("The last day: %@.", date($0)) }
        let parts = [begins > today ? visit.tr("The first day: %@.", date(begins)) : nil, ends].compactMap(\.self)
        term = parts.isEmpty ? nil : parts.joined(separator: " ")
        (self.rate, validUntil) = (rate, until)
        endsSoon = try hasTerm && !row["is_followed", as: Bool.self] && until.map { $0 <= today + 14 } == true
    }

    static func name(ofMeal meal: String, _ visit: Visit) -> String {
        switch meal {
        case "breakfast": visit.tr("breakfast")
        case "secondBreakfast": visit.tr("second breakfast")
        case "lunch": visit.tr("lunch")
        case "snack": visit.tr("afternoon snack")
        case "dinner": visit.tr("dinner")
        case "secondDinner": visit.tr("second dinner")
        default: meal
        }
    }
}
