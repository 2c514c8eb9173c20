import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What one press on an extended-day group's list recorded about one child.
package struct DoorPress: Sendable {
    enum Kind: String, Sendable {
        case here, absent, collected, alone
        /// A child of the second shift goes from the group to his class.
        case lessons

        /// Whether the child leaves the school's care, of which his parents are told.
        var isPickup: Bool { self == .collected || self == .alone }
        var isDeparture: Bool { isPickup || self == .lessons }
    }

    /// A child's entry in the meeting's attendance.
    struct Attendance: Codable, Sendable, Equatable {
        var state: AttendanceState = .present
        var reason: AbsenceReason?
        var minutes: Int?

        var isAbsent: Bool { state == .absent || state == .excused }
    }

    let id: UUID
    let school: UUID
    let lesson: UUID
    let day: Day
    let step: Int
    let token: UUID
    let child: UUID
    let kind: Kind
    let at: Date
    let was: Attendance
    let teacher: UUID
    var changedAt: Date
    var guardian: UUID?
    var collector: String?
    var reason: String?
    var completedRoll: Bool = false
    var hasReturned: Bool = false
    var isUndone: Bool = false
    var version: Int64 = 1

    static func rows(_ condition: SQL, in tx: borrowing Transaction) throws -> [DoorPress] {
        try tx.records(
            """
            select id, school_id, lesson_id, day, step, token, person_id, kind, happened_at, was, pressed_by, changed_at, collected_by,
                collected_by_name, reason, completed_roll, has_returned, undone, version
            from door_press where \(condition)
            """
        ) { row in
            try DoorPress(
                id: row["id"], school: row["school_id"], lesson: row["lesson_id"], day: row["day"], step: row["step"], token: row["token"],
                child: row["person_id"], kind: Kind(rawValue: row["kind"]) ?? .here, at: row["happened_at"],
                was: row["was", as: JSON<Attendance>.self].value, teacher: row["pressed_by"], changedAt: row["changed_at"],
                guardian: row["collected_by"], collector: row["collected_by_name"], reason: row["reason"],
                completedRoll: row["completed_roll"], hasReturned: row["has_returned"], isUndone: row["undone"], version: row["version"])
        }
    }

    /// Stores the press, and publishes it if it is a pickup. The caller holds the lesson's lock.
    func save(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try tx.execute(
            """
            insert into door_press (id, school_id, lesson_id, day, step, token, person_id, kind, happened_at, was, pressed_by, changed_at,
                collected_by, collected_by_name, reason)
            values (\(id), \(school), \(lesson), \(day), \(step), \(token), \(child), \(kind.rawValue), \(at), \(JSON(was)), \(teacher),
                \(changedAt), \(guardian), \(collector), \(reason))
            on conflict (id) do update set has_returned = \(hasReturned), undone = \(isUndone), version = \(version),
                changed_at = excluded.changed_at
            """)
        if kind.isPickup { try outbox.publish(event, in: tx) }
    }

    /// Returns the next version of the press.
    func changed(at now: Date, _ change: (inout DoorPress) -> Void) -> DoorPress {
        var next: DoorPress = self
        change(&next)
        next.version += 1
        next.changedAt = now
        return next
    }

    /// «16:42, Нина Петровна (бабушка)».
    func words(_ visit: Visit) -> String {
        let time: String = visit.format.time(at)
        let fact: String =
            switch kind {
            case .here: visit.tr("in the group")
            case .absent: visit.tr("not attending")
            case .collected: "\(time), \(collector ?? "")"
            case .alone: visit.tr("%@, alone", time)
            case .lessons: visit.tr("%@, to lessons", time)
            }
        return reason.map { "\(fact) — \($0)" } ?? fact
    }

    private var event: PickupChanged {
        PickupChanged(
            pickupID: id, version: version, personID: child, schoolID: school, lessonID: lesson, day: day, leftAt: at,
            collector: collector == KeptBook.nobody ? "" : collector, guardianID: guardian, reason: reason, hasReturned: hasReturned,
            changedAt: changedAt, ended: isUndone)
    }

    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [PickupChanged] {
        try rows("kind in ('collected', 'alone') and \(page.rows(by: "id"))", in: tx).map(\.event)
    }
}
