import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The public description of a school or other organisation (SE-09); its name comes from `Directory`.
struct Organisation: Sendable, Equatable, Identifiable {
    let id: UUID
    var about = ""
    var address = ""
    /// The organisation's coordinates; without them a search by distance does not find it.
    var place: Coordinates?
    var phone = ""
    var site = ""
    var municipality = ""
    /// Whether the organisation is visible to families.
    var isOpen = false

    /// The address of its page for families, with the child for whom they search.
    func page(for child: UUID?) -> String { Routes.address("/journal/organisations/{organisation}", id, query: ["child": child]) }

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Organisation] {
        try transaction.records(
            """
            select id, about, address, latitude, longitude, phone, site, municipality, is_open from organisation
            where \(condition) order by id
            """, as: Organisation.self)
    }

    /// Returns the organisations that are visible to families.
    static func open(in transaction: borrowing Transaction) throws -> [Organisation] { try found("is_open", in: transaction) }

    /// The municipalities that open organisations name, in the order of the alphabet.
    static func municipalities(in transaction: borrowing Transaction) throws -> [String] {
        let names: [String] = try transaction.rows(
            "select distinct municipality from organisation where is_open and municipality <> ''", as: String.self)
        return names.sorted()
    }

    /// Returns a school's description, or an empty one when none is stored.
    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> Organisation {
        try found("id = \(school)", in: transaction).first ?? Organisation(id: school)
    }

    /// Creates the organisation's row if it is missing, because programmes refer to it.
    static func note(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("insert into organisation (id) values (\(school)) on conflict do nothing")
    }

    func save(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into organisation (id, about, address, latitude, longitude, phone, site, municipality, is_open)
            values (\(id), \(about), \(address), \(place?.latitude), \(place?.longitude), \(phone), \(site), \(municipality), \(isOpen))
            on conflict (id) do update set about = excluded.about, address = excluded.address, latitude = excluded.latitude,
                longitude = excluded.longitude, phone = excluded.phone, site = excluded.site, municipality = excluded.municipality,
                is_open = excluded.is_open
            """)
    }

    /// The names of schools, by their identifiers.
    static func names(of schools: some Sequence<UUID>, in transaction: borrowing Transaction) throws -> [UUID: String] {
        Dictionary(try Directory.schools(Array(Set(schools)), in: transaction).map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
    }
}

extension Organisation {
    /// What a family looks for among organisations (SE-09).
    struct Search: Sendable, Equatable {
        var words = ""
        var municipality: String?
        /// A direction that at least one of the organisation's published programmes must have.
        var direction: Programme.Direction?
        var near: Coordinates?
        /// The maximum distance from `near`, in kilometres.
        var within: Int?

        struct Found: Sendable, Equatable {
            let organisation: Organisation
            let name: String
            let kilometres: Double?
        }

        /// Returns the matching organisations, nearest first when `near` is set, otherwise by name.
        func run(in transaction: borrowing Transaction) throws -> [Found] {
            let open = try Organisation.open(in: transaction)
            let names = try Organisation.names(of: open.map(\.id), in: transaction)
            var wanted = Set(open.map(\.id))
            if let query = SearchWords.query(words) {
                let texts = open.map { one -> String in
                    let said = [names[one.id] ?? "", one.about, one.address, one.municipality].joined(separator: " ")
                    return SearchWords.of(said).joined(separator: " ")
                }
                wanted = Set(
                    try transaction.rows(
                        """
                        select one.id from unnest(\(open.map(\.id)), \(texts)) as one(id, words)
                        where (to_tsvector('russian', one.words) || to_tsvector('simple', one.words)) @@ (\(query))
                        """, as: UUID.self))
            }
            if let direction {
                let teaching = try transaction.rows(
                    "select distinct organisation_id from programme where is_published and direction = \(direction.rawValue)", as: UUID.self
                )
                wanted.formIntersection(teaching)
            }
            return open.compactMap { one -> Found? in
                guard wanted.contains(one.id), let name = names[one.id], municipality == nil || one.municipality == municipality else {
                    return nil
                }
                let kilometres = near.flatMap { near in one.place.map { near.kilometres(to: $0) } }
                if let within { guard let kilometres, kilometres <= Double(within) else { return nil } }
                return Found(organisation: one, name: name, kilometres: kilometres)
            }.sorted { ($0.kilometres ?? .infinity, $0.name) < ($1.kilometres ?? .infinity, $1.name) }
        }
    }
}

extension Organisation: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], about: row["about"], address: row["address"],
            place: Coordinates(row["latitude", as: Double?.self], row["longitude", as: Double?.self]), phone: row["phone"],
            site: row["site"], municipality: row["municipality"], isOpen: row["is_open"])
    }
}
