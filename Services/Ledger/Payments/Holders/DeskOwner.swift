import Foundation
import Kernel
import Postgres

/// An accountant's entry of whose the cash at the desk is from a day on. Before the first entry it is the holder's.
struct DeskOwner: Codable, Sendable, Equatable {
    enum Kind: String, Codable, CaseIterable, Sendable {
        case holder, school
    }

    let startsOn: Day
    let kind: Kind

    /// Returns the entries that hold, in the order of their days.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [DeskOwner] {
        try tx.rows(
            """
            select distinct on (starts_on) starts_on, is_school from desk_owner where school_id = \(school)
            order by starts_on, number desc
            """, as: Day.self, Bool.self
        ).map { DeskOwner(startsOn: $0.0, kind: $0.1 ? .school : .holder) }
    }

    /// Returns the organisation that owns the cash which the desk takes on a day.
    static func owner(on day: Day, by entries: [DeskOwner], under terms: SupplyTerms) -> MoneyHolder {
        entries.last { $0.startsOn <= day }?.kind == .school ? terms.itself : terms.holder(on: day)
    }
}
