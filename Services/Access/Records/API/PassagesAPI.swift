import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The scope `passages` of the API: a school's entries and exits.
enum PassagesAPI {
    enum Direction: String, APIChoice {
        case entered, left, unknown
    }

    struct Passage: APIRow {
        let id: UUID
        let personID: UUID
        let isPupil: Bool
        let day: Day
        let direction: Direction
        let occurredAt: Date?
        let deviceID: UUID
        let isCorrected: Bool

        static let fields: [APIField<Self>] = [
            APIField("id", "The passage's identifier, as in events. A correction keeps it.") { $0.id },
            APIField("person_id", "The pupil or member of staff who passed.") { $0.personID },
            APIField("is_pupil", "False for a member of staff, whom the roster does not list.") { $0.isPupil },
            APIField("day", "The school's day of the passage.") { $0.day },
            APIField("direction", "Whether the person came in or went out.") { $0.direction },
            APIField("occurred_at", "When the person passed; null if the device's clock was wrong.") { $0.occurredAt },
            APIField("device_id", "The turnstile or terminal, or the guard's desk for a passage entered by hand.") { $0.deviceID },
            APIField("is_corrected", "Whether a guard has set the direction or the time.") { $0.isCorrected },
        ]

        var cursor: APICursor { APICursor(day: day, id: id) }
    }

    static func add(to book: inout RouteBook) {
        book.list(
            "/access/api/v1/schools/{school}/passages", .passages, operation: "list_passages",
            summary: "Entries and exits of a period, by day and identifier, not by time. Cancelled ones and double swipes are left out.",
            parameters: [.period], rows: { try passages($0, in: $1) })
    }

    private static func passages(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Passage] {
        let page: SQL = request.page { day in
            """
            select p.id, p.person_id, p.day, p.direction, p.device_id, p.is_corrected,
                case when not p.is_time_unknown then p.occurred_at end as occurred_at,
                (select true from \(Directory.adults) adult where adult.person_id = p.person_id) is null as is_pupil
            from passage p where p.school_id = \(request.schoolID) and p.day = \(day)
            """
        }
        return try tx.records(page) { row in
            try Passage(
                id: row["id"], personID: row["person_id"], isPupil: row["is_pupil"], day: row["day"],
                direction: Direction(rawValue: row["direction"]) ?? .unknown, occurredAt: row["occurred_at"], deviceID: row["device_id"],
                isCorrected: row["is_corrected"])
        }
    }
}
