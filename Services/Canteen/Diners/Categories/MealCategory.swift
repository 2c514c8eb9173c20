import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A school's category of free or subsidised meals (SM-2).
struct MealCategory: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    var title: String
    let kind: MealCategoryKind
    /// The daily rates with their terms, oldest first; the category starts with the first rate.
    var rates: [MealRate]
    /// The category's last day; nil if no end is set.
    var validUntil: Day?
    var version: Int64 = 0
    var isDeleted = false
    /// The terms of each rate that has none of its own. They are stored as those of the day of the last change.
    var standing: MealTerms

    /// Returns the most that the category pays for a child on a day; nil outside the category's term.
    func rate(on day: Day) -> Money? { validUntil.map { $0 < day } == true ? nil : rates.rate(on: day)?.amount }

    /// Returns the grades, meals and budget of a day; before the first rate, that rate's.
    func terms(on day: Day) -> MealTerms { (rates.rate(on: day) ?? rates.first)?.terms ?? standing }

    /// Whether it is for a grade on a day or on a later one.
    func isFor(grade: Int, since day: Day) -> Bool {
        ([day] + rates.map(\.from).filter { $0 > day }).contains { terms(on: $0).grades.contains(grade) }
    }

    /// Gives it some parts of other terms from a day on, each until that part's next change. The daily sums and all earlier days stay.
    mutating func change(_ parts: [MealTerms.Part], to new: MealTerms, from day: Day) {
        let former: MealTerms = terms(on: day)
        var changing: [MealTerms.Part] = parts.filter { former.text(of: $0) != new.text(of: $0) }
        guard !changing.isEmpty else { return }
        if let rate = rates.rate(on: day), rate.from < day {
            rates = (rates + [MealRate(from: day, amount: rate.amount, terms: former)]).sorted { $0.from < $1.from }
        }
        for place in rates.indices where rates[place].from >= day {
            let own: MealTerms = rates[place].terms ?? standing
            changing.removeAll { own.text(of: $0) != former.text(of: $0) }
            rates[place].terms = own.taking(changing, from: new)
        }
        // A change that is moved to an earlier day, or taken back, leaves no rate that repeats the one before it.
        let repeated: [Day] = zip(rates, rates.dropFirst()).filter { $0.amount == $1.amount && $0.terms == $1.terms }.map(\.1.from)
        rates.removeAll { $0.from >= day && repeated.contains($0.from) }
    }

    /// Returns the events of some categories, each of which says whether the school's municipality has worded its title (CT-1).
    static func events(of categories: [MealCategory], in transaction: borrowing Transaction) throws -> [MealCategoryChanged] {
        let worded: [(UUID, String)] = try transaction.rows(
            "select municipality_id, title from town_category where title = any(\(categories.map(\.title)))", as: UUID.self, String.self)
        let schools: [SchoolRecord] = try worded.isEmpty ? [] : Directory.schools(Array(Set(categories.map(\.schoolID))), in: transaction)
        return categories.map { one in
            let town: UUID? = schools.first { $0.id == one.schoolID }?.municipalityID
            return MealCategoryChanged(
                categoryID: one.id, version: one.version, schoolID: one.schoolID, title: one.title, kind: one.kind,
                gradeFrom: one.standing.gradeFrom, gradeTo: one.standing.gradeTo, meals: one.standing.meals, budget: one.standing.budget,
                rates: one.rates, validUntil: one.validUntil, ended: one.isDeleted,
                titledBy: worded.contains { $0.0 == town && $0.1 == one.title } ? town : nil)
        }
    }

    /// Returns a school's categories, ordered by kind: by grade, by document, taught at home.
    static func all(of school: UUID, in transaction: borrowing Transaction) throws -> [MealCategory] {
        try found("c.school_id = \(school) and not c.ended order by c.kind <> 'grade', c.kind, c.title, c.id", in: transaction)
    }

    /// Returns a category by its id; nil if it belongs to another school or was deleted.
    static func one(_ id: UUID, of school: UUID, in transaction: borrowing Transaction) throws -> MealCategory? {
        try found("c.id = \(id) and c.school_id = \(school) and not c.ended", in: transaction).first
    }

    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [MealCategoryChanged] {
        try events(of: found(page.rows(by: "c.id"), in: transaction), in: transaction)
    }

    /// Locks the school's categories and their documents against other changes until the transaction ends.
    static func lock(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\("categories of \(school.text)"), 0))")
    }

    /// What `read` needs of `meal_category c`.
    static let columns: SQL = """
        c.id, c.school_id, c.version, c.title, c.kind, c.grade_from, c.grade_to, c.meals, c.budget, c.valid_until, c.ended,
        (select coalesce(jsonb_agg(
            jsonb_build_object('from', r.from_on, 'amount', r.amount_kopecks, 'terms', r.terms) order by r.from_on), '[]')
            from meal_rate r where r.category_id = c.id) as rates
        """

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [MealCategory] {
        try transaction.records("select \(columns) from meal_category c where \(condition)") { try read($0) }
    }

    /// Reads a row of `meal_category` with its `rates` as JSON.
    static func read(_ row: DatabaseRow) throws -> MealCategory {
        let first: Int = try row["grade_from"]
        let last: Int = try row["grade_to"]
        return try MealCategory(
            id: row["id"], schoolID: row["school_id"], title: row["title"], kind: MealCategoryKind(rawValue: row["kind"]) ?? .document,
            grades: first...max(first, last), meals: row["meals", as: [String].self].compactMap(MealKind.init),
            budget: MealBudget(rawValue: row["budget"]) ?? .municipal, rates: row["rates", as: JSON<[MealRate]>.self].value,
            validUntil: row["valid_until"], version: row["version"], isDeleted: row["ended"])
    }
}

extension MealCategory {
    /// Makes a category whose rates without terms of their own get these grades, meals and budget.
    init(
        id: UUID, schoolID: UUID, title: String, kind: MealCategoryKind, grades: ClosedRange<Int>, meals: [MealKind], budget: MealBudget,
        rates: [MealRate], validUntil: Day? = nil, version: Int64 = 0, isDeleted: Bool = false
    ) {
        let terms: MealTerms = MealTerms(grades: grades, meals: meals.map(\.rawValue), budget: budget)
        self.init(
            id: id, schoolID: schoolID, title: title, kind: kind,
            rates: rates.map { MealRate(from: $0.from, amount: $0.amount, terms: $0.terms ?? terms) }, validUntil: validUntil,
            version: version, isDeleted: isDeleted, standing: terms)
    }
}

extension MealTerms {
    /// What a form changes separately.
    enum Part: CaseIterable {
        case grades, meals, budget, percentages
    }

    /// The terms as a form remembers them, to tell later which parts its user has edited.
    var text: String { Part.allCases.map(text(of:)).joined(separator: " ") }

    func text(of part: Part) -> String {
        switch part {
        case .grades: "\(gradeFrom)-\(gradeTo)"
        case .meals: meals.isEmpty ? "none" : meals.joined(separator: ",")
        case .budget: budget.rawValue
        case .percentages: percentages?.all.map(String.init).joined(separator: ",") ?? "none"
        }
    }

    /// Returns the parts that differ from those of a `text`.
    func parts(differingFrom shown: String) -> [Part] {
        let texts: [String] = shown.components(separatedBy: " ")
        guard texts.count == Part.allCases.count else { return Part.allCases }
        return zip(Part.allCases, texts).filter { text(of: $0) != $1 }.map(\.0)
    }

    func taking(_ parts: [Part], from other: MealTerms) -> MealTerms {
        MealTerms(
            grades: (parts.contains(.grades) ? other : self).grades, meals: (parts.contains(.meals) ? other : self).meals,
            budget: (parts.contains(.budget) ? other : self).budget, percentages: (parts.contains(.percentages) ? other : self).percentages)
    }

    /// The covered meals, in the order of the day; none for children taught at home.
    var mealKinds: [MealKind] { meals.compactMap(MealKind.init) }
}
