import Foundation
import Kernel
import Postgres

/// The schools whose parents' money a caterer holds, has held or will hold.
struct HeldSchools: Sendable {
    /// A personal account, as far as a caterer's accountant may learn of it.
    struct Destination: Sendable, Equatable {
        let school: UUID
        let isOpen: Bool
    }

    let caterer: UUID
    /// In the order of the schools' names.
    let terms: [SupplyTerms]
    /// The schools whose holder he is, was or will be, but which have removed his admission. They open nothing to him.
    private let unadmitting: [SupplyTerms]

    init(of caterer: UUID, in tx: borrowing Transaction) throws {
        self.caterer = caterer
        let all: [SupplyTerms] = try SupplyTerms.all(ofCaterer: caterer, withLapsedLinks: true, in: tx)
        terms = all.filter { terms in ([SupplyTerms.beginning] + terms.changes).contains { terms.holdingCaterer(on: $0) == caterer } }
        unadmitting = all.filter { terms in
            ([SupplyTerms.beginning] + terms.changes).contains { terms.unadmittedHolder(on: $0) == caterer }
        }
    }

    /// Returns the names of the schools that have removed his admission while he holds their money on a day; nil for none.
    func withoutAdmission(on day: Day) -> String? {
        let names: [String] = unadmitting.filter { $0.unadmittedHolder(on: day) == caterer }.map(\.schoolName)
        return names.isEmpty ? nil : names.joined(separator: ", ")
    }

    func terms(of school: UUID) -> SupplyTerms? { terms.first { $0.school == school } }

    func name(of school: UUID) -> String? { (terms + unadmitting).first { $0.school == school }?.schoolName }

    func holds(_ school: UUID, on day: Day) -> Bool { terms(of: school)?.holdingCaterer(on: day) == caterer }

    func holdsNone(on day: Day) -> Bool { !terms.contains { $0.holdingCaterer(on: day) == caterer } }

    /// Returns the accounts of these schools by their numbers. The caller checks the payment's day with `holds`.
    func destinations(of numbers: [String], in tx: borrowing Transaction) throws -> [String: Destination] {
        let found: [(String, UUID, Bool)] = try tx.rows(
            """
            select number, school_id, is_open from meals_account
            where number = any(\(numbers)) and school_id = any(\(terms.map(\.school)))
            """, as: String.self, UUID.self, Bool.self)
        return found.reduce(into: [:]) { $0[$1.0] = Destination(school: $1.1, isOpen: $1.2) }
    }

    /// Returns an account if he holds its school's money on a day.
    func destination(of number: String, on day: Day, in tx: borrowing Transaction) throws -> Destination? {
        try destinations(of: [number], in: tx)[number].flatMap { holds($0.school, on: day) ? $0 : nil }
    }
}
