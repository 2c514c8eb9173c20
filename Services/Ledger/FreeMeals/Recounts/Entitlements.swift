import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A category of free meals as Ledger knows it now.
struct KnownCategory: Sendable, Equatable {
    let id: UUID
    let isByGrade: Bool
    var rates: [MealRate]
    let validUntil: Day?

    /// A school's categories that pay for meals.
    static func all(of school: UUID, in transaction: borrowing Transaction) throws -> [KnownCategory] {
        try transaction.records(
            """
            select id, kind = 'grade' as is_by_grade, dated_rates(c) as rates, valid_until
            from meal_category c where school_id = \(school) and not ended and kind <> 'home' order by id
            """
        ) { row in
            try KnownCategory(
                id: row["id"], isByGrade: row["is_by_grade"], rates: row["rates", as: JSON<[MealRate]>.self].value,
                validUntil: row["valid_until"])
        }
    }

    /// Returns what it offers a pupil of a grade on a day; nil if it does not hold for him then.
    func offer(inGrade grade: Int, on day: Day) -> BudgetDay.Category? {
        day <= validUntil ?? day ? rates.category(id, isByGrade: isByGrade, inGrade: grade, on: day) : nil
    }

    /// Returns all that decides what it pays on a day: its offer to each grade.
    func offers(on day: Day) -> [BudgetDay.Category?] {
        let all: [BudgetDay.Category?] = (0...12).map { offer(inGrade: $0, on: day) }
        return all.contains { $0 != nil } ? all : []
    }
}

extension [KnownCategory] {
    /// Returns the percentages that the rates of a day state, by category.
    func percentages(on day: Day) -> [UUID: BudgetPercentages] {
        reduce(into: [:]) { $0[$1.id] = $1.rates.rate(on: day)?.terms?.percentages }
    }
}

/// Which categories some children had at a school on past days, by the facts as known now (SM-3).
///
/// It is the rule of Canteen's view `entitled`, read from Ledger's copies.
struct Entitlements: Sendable {
    struct Document: Sendable {
        /// Nil for one that is not saved yet.
        let id: UUID?
        let category: UUID
        let from: Day
        let until: Day?
    }

    private var categories: [KnownCategory]
    private let stays: [UUID: [ClassStay]]
    /// By child and day, the class in which he began a day at the school before an order moved him.
    private let begun: [UUID: [Day: UUID]]
    private let names: [UUID: ClassName]
    private var documents: [UUID: [Document]]

    init(of children: [UUID], at school: UUID, in transaction: borrowing Transaction) throws {
        categories = try KnownCategory.all(of: school, in: transaction)
        // A row without a document names an erased child.
        let held: [(child: UUID, document: Document?)] = try transaction.records(
            """
            select id, person_id, category_id, valid_from, valid_until from meal_entitlement
            where person_id = any(\(children)) and not ended
            union all
            select null, person_id, null, null, null from certificate_account where person_id = any(\(children)) and is_erased
            """
        ) { row in
            let child: UUID = try row["person_id"]
            guard let id = try row["id", as: UUID?.self] else { return (child, nil) }
            return try (child, Document(id: id, category: row["category_id"], from: row["valid_from"], until: row["valid_until"]))
        }
        let erased: Set<UUID> = Set(held.filter { $0.document == nil }.map(\.child))
        let all: [ClassStay] = try Directory.stays(ofPupils: children.filter { !erased.contains($0) }, in: transaction)
        stays = Dictionary(grouping: all, by: \.personID).mapValues { $0.filter { $0.schoolID == school } }
        let moves: [DayPlaces] = try Directory.moves(
            of: children.filter { !erased.contains($0) }, during: DayRange(from: nil, until: nil), in: transaction)
        begun = moves.reduce(into: [:]) { $0[$1.pupilID, default: [:]][$1.day] = $1.finishing(at: school)?.place.classID }
        let finished: [UUID] = begun.values.flatMap(\.values)
        let classes: [ClassRecord] = try Directory.classes(Array(Set(all.map(\.classID) + finished)), in: transaction)
        names = Dictionary(classes.map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        documents = Dictionary(held.compactMap { row in row.document.map { (row.child, [$0]) } }, uniquingKeysWith: +)
    }

    /// False for a child whose classes and documents are erased or have not arrived: no right of his can be told.
    func knows(_ child: UUID) -> Bool { stays[child]?.allSatisfy { names[$0.classID] != nil } ?? false }

    /// Nil on a day on which he was in no class of the school.
    ///
    /// The day on which he moved or left counts too: he may have eaten there before the order was entered.
    /// So does the day on which an order that is dated back was entered.
    func grade(of child: UUID, on day: Day) -> Int? {
        if let home = begun[child]?[day] { return names[home]?.grade }
        let own: [ClassStay] = stays[child] ?? []
        let stay: ClassStay? = own.last { $0.includes(day) } ?? own.last { $0.until == day - 1 }
        return stay.flatMap { names[$0.classID]?.grade }
    }

    /// Whether the orders have him at the school on a day, or he was finishing it there.
    func isEnrolled(_ child: UUID, on day: Day) -> Bool { schoolClass(of: child, on: day) != nil || isFinishing(child, on: day) }

    /// Whether it is his first day away by an order that was entered on that very day, after he had begun it at the school.
    func isFinishing(_ child: UUID, on day: Day) -> Bool {
        begun[child]?[day] != nil && schoolClass(of: child, on: day) == nil && (stays[child] ?? []).contains { $0.until == day - 1 }
    }

    func className(of child: UUID, on day: Day) -> ClassName? { schoolClass(of: child, on: day).flatMap { names[$0] } }

    /// Returns the class of his stay at the school on a day.
    func schoolClass(of child: UUID, on day: Day) -> UUID? { stays[child]?.last { $0.includes(day) }?.classID }

    /// Returns the grade of his last stay at the school that began by a day, or else of his first one.
    func nearestGrade(of child: UUID, to day: Day) -> Int? {
        let own: [ClassStay] = stays[child] ?? []
        let begun: ClassStay? = own.filter { $0.from ?? day <= day }.max { $0.until ?? day < $1.until ?? day }
        return (begun ?? own.min { $0.from ?? day < $1.from ?? day }).flatMap { names[$0.classID]?.grade }
    }

    /// Counts with a new or corrected document, for a preview.
    mutating func assume(_ document: Document, of child: UUID) {
        documents[child] = (documents[child] ?? []).filter { $0.id != document.id } + [document]
    }

    /// Counts without a document, for a preview.
    mutating func assumeDeleted(document: UUID, of child: UUID) { documents[child]?.removeAll { $0.id == document } }

    /// Counts without the rate that begins on a day, for a preview.
    mutating func assumeRemoved(rateFrom first: Day, of category: UUID) {
        guard let index = categories.firstIndex(where: { $0.id == category }) else { return }
        categories[index].rates.removeAll { $0.from == first }
    }

    /// Counts with a new daily sum from a day on, for a preview.
    mutating func assume(_ amount: Money, from first: Day, of category: UUID) {
        guard let index = categories.firstIndex(where: { $0.id == category }) else { return }
        categories[index].rates.setAmount(amount, from: first)
    }

    func percentages(on day: Day) -> [UUID: BudgetPercentages] { categories.percentages(on: day) }

    func categories(of child: UUID, on day: Day) -> [BudgetDay.Category] {
        categories(of: child, on: day, inGrade: grade(of: child, on: day))
    }

    /// Returns the categories that he would have in a grade; none without a grade.
    func categories(of child: UUID, on day: Day, inGrade grade: Int?) -> [BudgetDay.Category] {
        guard let grade else { return [] }
        let held: [UUID] = (documents[child] ?? []).filter { $0.from <= day && day <= ($0.until ?? day) }.map(\.category)
        return categories.filter { $0.isByGrade || held.contains($0.id) }.compactMap { $0.offer(inGrade: grade, on: day) }
    }
}
