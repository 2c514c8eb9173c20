import Foundation
import Kernel
import Postgres
import Web

/// A programme that an organisation of supplementary education teaches (SE-08).
struct Programme: Sendable, Equatable, Identifiable {
    /// The six fields of study («направленности») that the federal order defines.
    enum Direction: String, CaseIterable, Sendable {
        case technical, science, arts, sport, tourism, social

        var english: String {
            switch self {
            case .technical: "Technical"
            case .science: "Natural science"
            case .arts: "Arts"
            case .sport: "Physical culture and sport"
            case .tourism: "Tourism and local lore"
            case .social: "Social and humanitarian"
            }
        }
    }

    enum Payment: String, CaseIterable, Sendable {
        case free, paid, certificate

        var english: String {
            switch self {
            case .free: "Free of charge"
            case .paid: "Paid by the family"
            case .certificate: "Paid by the certificate"
            }
        }
    }

    let id: UUID
    let organisationID: UUID
    var title = ""
    var direction = Direction.technical
    var about = ""
    /// The allowed ages, in whole years on the first day of study.
    var ages = Programme.youngest...Programme.oldest
    var payment = Payment.free
    /// The price of the whole period of study.
    var price = Money.zero
    var isPublished = false
    var takesSpecialNeeds = false
    /// The academic hours of the whole period, as the organisation states them.
    /// When nil, each group's hours are computed from its timetable: ``ProgrammeGroup/hours``.
    var hours: Int?

    static let youngest = 3
    static let oldest = 18
    static let maximumTitleLength = 120
    static let maximumTextLength = 5000
    static let maximumHours = 5000

    /// The address of its page for families, with the child for whom they search.
    func page(for child: UUID?) -> String { Routes.address("/journal/programmes/{programme}", id, query: ["child": child]) }

    /// The URL of the page where the organisation edits the programme.
    var desk: String { Routes.address("/journal/schools/{school}/programmes/{programme}", organisationID, id) }

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Programme] {
        try transaction.records(
            """
            select id, organisation_id, title, direction, about, from_age, until_age, payment, price, is_published, special_needs, hours
            from programme where \(condition) order by title, id
            """, as: Programme.self)
    }

    static func all(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [UUID: Programme] {
        Dictionary(try found("id = any(\(ids))", in: transaction).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
    }

    /// Returns an organisation's programmes by title, drafts included.
    static func of(_ organisation: UUID, in transaction: borrowing Transaction) throws -> [Programme] {
        try found("organisation_id = \(organisation)", in: transaction)
    }

    func save(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into programme (id, organisation_id, title, direction, about, from_age, until_age, payment, price, is_published,
                special_needs, hours, words)
            values (\(id), \(organisationID), \(title), \(direction.rawValue), \(about), \(ages.lowerBound), \(ages.upperBound),
                \(payment.rawValue), \(price), \(isPublished), \(takesSpecialNeeds), \(hours), \(SearchWords.vector([title, about])))
            on conflict (id) do update set title = excluded.title, direction = excluded.direction, about = excluded.about,
                from_age = excluded.from_age, until_age = excluded.until_age, payment = excluded.payment, price = excluded.price,
                is_published = excluded.is_published, special_needs = excluded.special_needs, hours = excluded.hours,
                words = excluded.words
            """)
    }

    /// How old somebody is on a day, in whole years (DO-3).
    static func age(on day: Day, born: Day) -> Int {
        day.year - born.year - ((day.month, day.day) < (born.month, born.day) ? 1 : 0)
    }
}

extension Programme: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], organisationID: row["organisation_id"], title: row["title"],
            direction: Direction(rawValue: row["direction"]) ?? .social, about: row["about"],
            ages: row["from_age", as: Int.self]...row["until_age", as: Int.self], payment: Payment(rawValue: row["payment"]) ?? .paid,
            price: row["price"], isPublished: row["is_published"], takesSpecialNeeds: row["special_needs"], hours: row["hours"])
    }
}
