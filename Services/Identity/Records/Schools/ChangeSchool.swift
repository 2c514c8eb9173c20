import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Renames a school, corrects its time zone, closes it or reopens it. Issued orders and certificates keep the name that they have.
struct ChangeSchool: Sendable {
    enum Change: Sendable, Equatable {
        case name(String)
        case zone(SchoolZone)
        /// The first day on which the school is closed.
        case close(from: Day)
        case reopen
    }

    let school: UUID
    let change: Change
    let now: Date

    /// Returns whether the school has changed; a repeated command changes nothing.
    @discardableResult func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let (column, value, action, words): (SQL, SQL, AuditAction, String?) =
            switch change {
            case .name(let name): ("name", "\(name)", .schoolRenamed, name)
            case .zone(let zone): ("time_zone", "\(zone.identifier)", .schoolZoneChanged, zone.identifier)
            case .close(let day): ("closed_on", "\(day)", .schoolClosed, day.iso)
            case .reopen: ("closed_on", "null", .schoolReopened, nil)
            }
        let old: [String?] = try tx.rows("select \(column)::text from school where id = \(school) for update", as: String?.self)
        let changed: Int = try tx.execute(
            "update school set \(column) = \(value), version = version + 1 where id = \(school) and \(column) is distinct from \(value)")
        guard changed > 0 else { return false }
        let detail: [String: String] = ["before": old.first.flatMap(\.self), "after": words].compactMapValues(\.self)
        try Audit.note(action, by: nil, school: school, detail: detail, at: now, in: tx)
        try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
        return true
    }

    /// Returns whether a school admits no pupil from a day on, because it is closed then or is closed already.
    static func isClosed(_ school: UUID, on day: Day? = nil, now: Date, in tx: borrowing Transaction) throws -> Bool {
        try tx.first(
            "select true from school where id = \(school) and closed_on <= greatest(\(day)::date, (\(now) at time zone time_zone)::date)",
            as: Bool.self) ?? false
    }
}
