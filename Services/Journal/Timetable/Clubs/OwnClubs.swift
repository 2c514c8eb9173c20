import Events
import Foundation
import Kernel
import Postgres

/// The clubs, courses and programmes of one pupil, each on the days on which he belongs to it.
///
/// They say where a child is after lessons, so they are shown only to readers who may see his diary.
struct OwnClubs: Sendable {
    private let timetable: ClubTimetable?
    private let stays: [GroupPeople.Learner]

    static let none = OwnClubs(timetable: nil, stays: [])

    static func of(_ pupil: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> OwnClubs {
        let stays = try transaction.records(
            """
            select m.group_id, m.person_id, m.from_on, m.until_on from study_group_member m join study_group g on g.id = m.group_id
            where m.person_id = \(pupil) and g.kind = any(\(ClubLessons.kinds.map(\.rawValue)))
                and (m.from_on is null or m.from_on <= \(to)) and (m.until_on is null or m.until_on >= \(from))
            """, as: GroupPeople.Learner.self)
        guard !stays.isEmpty else { return .none }
        return OwnClubs(timetable: try ClubTimetable.of(groups: stays.map(\.groupID), in: transaction), stays: stays)
    }

    var groups: [ClubTimetable.Group] { timetable?.groups ?? [] }

    func belongs(to group: UUID, on day: Day) -> Bool { stays.contains { $0.groupID == group && $0.isThere(on: day) } }

    func meetings(on day: Day) -> [ClubTimetable.Meeting] { timetable?.meetings(on: day) { belongs(to: $0.id, on: day) } ?? [] }
}
