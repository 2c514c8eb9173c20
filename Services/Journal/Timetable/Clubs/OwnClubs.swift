import Foundation
import Kernel
import Postgres

/// The clubs, courses and programmes of one pupil, each on the days on which he belongs to it.
///
/// They say where a child is after lessons, so they are shown only to readers who may see his diary.
package struct OwnClubs: Sendable {
    private let timetable: ClubTimetable
    private let stays: [GroupPeople.Learner]

    init(timetable: ClubTimetable, stays: [GroupPeople.Learner]) {
        self.timetable = timetable
        self.stays = stays
    }

    package static func of(_ pupil: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> OwnClubs {
        let stays = try OwnStays(of: pupil, in: transaction)
        return stays.clubs(from: from, to: to, try TimetableSnapshot.of(schools: stays.schoolsOfClubs(from: from, to: to), in: transaction))
    }

    var groups: [ClubTimetable.Group] { timetable.groups }

    func belongs(to group: UUID, on day: Day) -> Bool { stays.contains { $0.groupID == group && $0.isThere(on: day) } }

    /// The day's meetings with those that are cancelled.
    func plan(on day: Day) -> [ClubTimetable.Meeting] { timetable.plan(on: day) { belongs(to: $0.id, on: day) } }

    /// The meetings that one of his groups holds on a day, whether he belongs to it then or not.
    func meetings(of group: UUID, on day: Day) -> [ClubTimetable.Meeting] { timetable.meetings(on: day) { $0.id == group } }

    package func meetings(on day: Day) -> [ClubTimetable.Meeting] { timetable.meetings(on: day) { belongs(to: $0.id, on: day) } }
}
