import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A category of free meals that a municipality enters once for all its schools (CT-5).
///
/// It pays for nothing by itself. Each school has a `MealCategory` of its own that follows it.
struct TownCategory: Sendable, Equatable {
    /// The title, grades, meals and rates; its `schoolID` is the municipality.
    var terms: MealCategory

    var id: UUID { terms.id }
    var municipalityID: UUID { terms.schoolID }
    var address: String { Routes.address("/canteen/municipalities/{municipality}/categories/{category}", municipalityID, id) }

    /// Returns a municipality's categories, in the order of a school's.
    static func all(of municipality: UUID, in tx: borrowing Transaction) throws -> [TownCategory] {
        try tx.records(
            """
            select id, municipality_id as school_id, version, title, kind, grade_from, grade_to, meals, budget, valid_until, ended, rates
            from town_category where municipality_id = \(municipality) and not ended order by kind <> 'grade', kind, title, id
            """
        ) { TownCategory(terms: try MealCategory.read($0)) }
    }

    /// Returns a category by its id; nil if it belongs to another municipality or was deleted.
    static func one(_ id: UUID, of municipality: UUID, in tx: borrowing Transaction) throws -> TownCategory? {
        try all(of: municipality, in: tx).first { $0.id == id }
    }

    /// Locks a municipality's categories and their links. Take it before the lock of any school's categories.
    static func lock(_ municipality: UUID, in tx: borrowing Transaction) throws { try MealCategory.lock(municipality, in: tx) }

    /// Returns the open schools of a municipality that have classes and a canteen, by name.
    static func schools(of municipality: UUID, at now: Date, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        try Directory.teachingSchools(ofMunicipality: municipality, at: now, in: tx).filter { $0.has(module: "canteen") }
    }

    /// Returns a school's category with these terms. The school's own rates hold before the municipality's first one.
    func applied(to own: MealCategory, ownRates: [MealRate]) -> MealCategory {
        let earlier: [MealRate] = ownRates.filter { rate in terms.rates.allSatisfy { rate.from < $0.from } }
        return MealCategory(
            id: own.id, schoolID: own.schoolID, title: terms.title, kind: own.kind, grades: terms.grades, meals: terms.meals,
            budget: terms.budget, rates: earlier + terms.rates, validUntil: terms.validUntil, version: own.version)
    }

    /// Returns a new category of a school with these terms.
    func copy(for school: UUID, at now: Date) -> MealCategory {
        MealCategory(
            id: .v7(at: now), schoolID: school, title: terms.title, kind: terms.kind, grades: terms.grades, meals: terms.meals,
            budget: terms.budget, rates: terms.rates, validUntil: terms.validUntil)
    }

    /// Whether a school's category may follow this one: it is of the same kind, and linking would not bridge days without a rate.
    func accepts(_ own: MealCategory) -> Bool { own.kind == terms.kind && !ends(own, moreThanDaysBefore: 1) }

    /// Whether a school's own category may be this very benefit. A copy beside it could give a child two rates for one day.
    func resembles(_ own: MealCategory) -> Bool {
        if own.title.foldedLine == terms.title.foldedLine { return true }
        guard own.kind == .grade, terms.kind == .grade, !ends(own, moreThanDaysBefore: 0) else { return false }
        return own.grades.overlaps(terms.grades) && own.meals.contains(where: terms.meals.contains)
    }

    private func ends(_ own: MealCategory, moreThanDaysBefore days: Int) -> Bool {
        guard let last = own.validUntil, let first = terms.rates.first?.from else { return false }
        return last + days < first
    }
}

/// Says that a school's category follows a municipality's.
struct TownLink: Sendable, Equatable {
    let categoryID: UUID
    let townCategoryID: UUID
    let schoolID: UUID
    /// The rates that the school had when it linked its category; empty for a copy.
    let ownRates: [MealRate]

    var isCopy: Bool { ownRates.isEmpty }

    /// Returns the links to these categories of a municipality, at one school or at all, ordered by school.
    static func all(to categories: [UUID], at school: UUID? = nil, in tx: borrowing Transaction) throws -> [TownLink] {
        guard !categories.isEmpty else { return [] }
        let place: SQL = if let school { "school_id = \(school)" } else { "true" }
        return try tx.records(
            """
            select category_id, town_category_id, school_id, own_rates from town_category_link
            where town_category_id = any(\(categories)) and \(place) order by school_id, category_id
            """
        ) { row in
            try TownLink(
                categoryID: row["category_id"], townCategoryID: row["town_category_id"], schoolID: row["school_id"],
                ownRates: row["own_rates", as: JSON<[MealRate]>.self].value)
        }
    }

    func save(in tx: borrowing Transaction) throws {
        try Self.remove(of: categoryID, in: tx)
        try tx.execute(
            """
            insert into town_category_link (category_id, town_category_id, school_id, own_rates)
            values (\(categoryID), \(townCategoryID), \(schoolID), \(JSON(ownRates)))
            """)
    }

    static func remove(of category: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from town_category_link where category_id = \(category)")
    }
}

/// The categories of a school's municipality, and which of them the school follows. Both are empty outside a municipality.
struct TownOffer: Sendable {
    let categories: [TownCategory]
    let links: [TownLink]

    init(to school: UUID, in tx: borrowing Transaction) throws {
        if let municipality = try Directory.school(school, in: tx)?.municipalityID {
            categories = try TownCategory.all(of: municipality, in: tx)
        } else {
            categories = []
        }
        links = try TownLink.all(to: categories.map(\.id), at: school, in: tx)
    }

    func isFollowed(by category: UUID) -> Bool { links.contains { $0.categoryID == category } }

    func link(to town: UUID) -> TownLink? { links.first { $0.townCategoryID == town } }

    /// Returns the categories that have not ended and that the school does not follow.
    func waiting(on today: Day) -> [TownCategory] {
        categories.filter { link(to: $0.id) == nil && today <= $0.terms.validUntil ?? today }
    }

    /// Returns the categories to which a school's own category can be linked: those that it lacks, or has only as a copy.
    func choices(for own: MealCategory) -> [TownCategory] {
        isFollowed(by: own.id) ? [] : categories.filter { $0.accepts(own) && link(to: $0.id)?.isCopy != false }
    }
}
