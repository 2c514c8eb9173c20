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
    /// The title and the rates; its `schoolID` is the municipality.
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

    /// Returns a school's category with these rates on the days on which it follows them. Other days keep the rates that they have.
    ///
    /// It follows from the link's first day, while the school belongs to the municipality. The rates that the school had when it linked
    /// hold before the municipality's first one.
    func applied(to own: MealCategory, by link: TownLink, _ placements: [SchoolPlacement]) -> MealCategory {
        let earlier: [MealRate] = link.ownRates.map {
            MealRate(from: $0.from, amount: $0.amount, terms: $0.terms ?? own.terms(on: $0.from))
        }
        let bounds: [Day?] = [link.from] + placements.flatMap { [$0.first, $0.last.map { $0 + 1 }] }
        let days: Set<Day> = Set((own.rates + earlier + terms.rates).map(\.from) + bounds.compactMap(\.self))
        var result: MealCategory = own
        result.title = terms.title
        if terms.validUntil.map({ placements.municipality(on: $0) == municipalityID }) != false { result.validUntil = terms.validUntil }
        result.rates = days.sorted().reduce(into: []) { rates, day in
            let isFollowed: Bool = link.from ?? day <= day && placements.municipality(on: day) == municipalityID
            guard let rate = isFollowed ? terms.rates.rate(on: day) ?? earlier.rate(on: day) : own.rates.rate(on: day) else { return }
            let isSame: Bool = rates.last?.amount == rate.amount && rates.last?.terms == rate.terms
            if rate.from == day || !isSame { rates.append(MealRate(from: day, amount: rate.amount, terms: rate.terms)) }
        }
        return result
    }

    /// Whether a school's category may follow this one from a day: it is of the same kind, and linking would neither bridge days without
    /// a rate nor end it before that day.
    ///
    /// - Parameter day: nil for any day.
    func accepts(_ own: MealCategory, from day: Day? = nil) -> Bool {
        guard own.kind == terms.kind, !ends(own, moreThanDaysBefore: 1) else { return false }
        guard let day else { return true }
        return day - 1 <= own.validUntil ?? day && day <= terms.validUntil ?? day
    }

    /// Whether a school's own category may be this very benefit. A copy beside it could give a child two rates for one day.
    func resembles(_ own: MealCategory) -> Bool {
        if own.title.foldedLine == terms.title.foldedLine { return true }
        guard own.kind == .grade, terms.kind == .grade, !ends(own, moreThanDaysBefore: 0), let first = terms.rates.first?.from else {
            return false
        }
        return (own.rates + terms.rates).map(\.from).filter { $0 >= first }.contains { day in
            let theirs: MealTerms = own.terms(on: day)
            let ours: MealTerms = terms.terms(on: day)
            return theirs.grades.overlaps(ours.grades) && theirs.meals.contains(where: ours.meals.contains)
        }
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
    /// The first day on which the school follows; nil if it follows from the municipality's first rate.
    var from: Day?

    var isCopy: Bool { ownRates.isEmpty }

    /// Returns the links to these categories of a municipality, at one school or at all, ordered by school.
    static func all(to categories: [UUID], at school: UUID? = nil, in tx: borrowing Transaction) throws -> [TownLink] {
        guard !categories.isEmpty else { return [] }
        let place: SQL = if let school { "school_id = \(school)" } else { "true" }
        return try tx.records(
            """
            select category_id, town_category_id, school_id, own_rates, from_on from town_category_link
            where town_category_id = any(\(categories)) and \(place) order by school_id, category_id
            """
        ) { row in
            try TownLink(
                categoryID: row["category_id"], townCategoryID: row["town_category_id"], schoolID: row["school_id"],
                ownRates: row["own_rates", as: JSON<[MealRate]>.self].value, from: row["from_on"])
        }
    }

    func save(in tx: borrowing Transaction) throws {
        try Self.remove(of: categoryID, in: tx)
        try tx.execute(
            """
            insert into town_category_link (category_id, town_category_id, school_id, own_rates, from_on)
            values (\(categoryID), \(townCategoryID), \(schoolID), \(JSON(ownRates)), \(from))
            """)
    }

    static func remove(of category: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from town_category_link where category_id = \(category)")
    }
}

extension TownLink {
    /// Links a category as it is now; one without rates becomes a copy.
    init(_ own: MealCategory, to town: TownCategory, from day: Day?) {
        self.init(categoryID: own.id, townCategoryID: town.id, schoolID: own.schoolID, ownRates: own.rates, from: day)
    }
}

/// The categories of a school's municipality, and which of them the school follows. Both are empty outside a municipality.
struct TownOffer: Sendable {
    let categories: [TownCategory]
    let links: [TownLink]
    let placements: [SchoolPlacement]

    init(to school: UUID, in tx: borrowing Transaction) throws {
        let record: SchoolRecord? = try Directory.school(school, in: tx)
        placements = record?.placements ?? []
        if let municipality = record?.municipalityID {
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
