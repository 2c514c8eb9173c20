import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for a teacher's request to hold a major test against a norm (JR-12).
///
/// The heads see the request until one of them answers; then the teacher sees the answer for a few days. One row holds
/// first the request and then the answer.
enum WhenControlWorkIsAsked {
    /// For how many more days an answer stays on the teacher's home page.
    private static let answerDays = 3

    static func remember(_ received: [Received<ControlWorkRequestChanged>], in tx: borrowing Transaction) throws {
        for one in received.sorted(by: { ($0.event.requestID, $0.version) < ($1.event.requestID, $1.version) }) {
            let request = one.event
            let kind: StaffErrand.Kind = request.isAllowed.map { $0 ? .controlWorkAllowed : .controlWorkDeclined } ?? .controlWorkAsked
            let teacher: UUID? = request.isAllowed == nil ? nil : request.teacherID
            let lastDay = min(request.day, request.answeredOn.map { $0 + answerDays } ?? request.day)
            let about = "\(request.subject), " + String(format: "%02d.%02d", request.day.day, request.day.month)
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, class_id, group_id, person_id, about, day, version, ended, told_at)
                values (\(request.requestID), \(kind.rawValue), \(request.schoolID), \(request.classID), \(request.groupID), \(teacher),
                    \(about), \(lastDay), \(one.version), \(request.ended), case when \(one.isRepublished) then clock_timestamp() end)
                on conflict (id) do update set kind = excluded.kind, person_id = excluded.person_id, about = excluded.about,
                    day = excluded.day, version = excluded.version, ended = excluded.ended, heard_at = clock_timestamp(),
                    told_at = case when known.kind = excluded.kind and not known.ended then known.told_at else excluded.told_at end
                where excluded.version > known.version
                """)
        }
    }
}
