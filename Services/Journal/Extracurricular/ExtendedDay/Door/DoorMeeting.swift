import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One meeting of an extended-day group: in its weekly hours, or on another day, as when it is on duty in the holidays.
struct DoorMeeting: Sendable {
    let group: ClubTimetable.Group
    let key: LessonKey
    /// Nil outside the weekly hours.
    let planned: ClubTimetable.Meeting?

    /// How many minutes before its start a day's next meeting becomes the one that the group's page shows.
    private static let minutesAhead: Int = 15

    var teachers: [UUID] { planned?.teachers ?? group.teacherIDs(on: key.day) }
    var isCancelled: Bool { planned?.isCancelled == true }

    var address: String { Routes.address("/journal/groups/{group}/extended-day/{day}/{number}", group.id, key.day, key.number) }

    /// Returns an extended-day group with its school's timetable of groups.
    static func group(_ id: UUID, in tx: borrowing Transaction) throws -> (group: ClubTimetable.Group, clubs: ClubTimetable) {
        let school: UUID? = try tx.first("select school_id from study_group where id = \(id)", as: UUID.self)
        guard let school else { throw Problem.notFound }
        let clubs: ClubTimetable = try ClubTimetable.of(school: school, in: tx)
        guard let group = clubs.group(id), group.purpose == .extendedDay else { throw Problem.notFound }
        return (group, clubs)
    }

    /// Returns the meetings of a day, cancelled ones too; a day without any has one that is not planned.
    static func all(of group: ClubTimetable.Group, _ clubs: ClubTimetable, on day: Day) -> [DoorMeeting] {
        let planned: [DoorMeeting] = clubs.plan(on: day) { $0.id == group.id && !$0.isOver(on: day) }
            .map { DoorMeeting(group: group, key: $0.key, planned: $0) }
        return planned.isEmpty ? [DoorMeeting(group: group, key: ClubLessons.key(group.id, day), planned: nil)] : planned
    }

    /// The meeting that a request means, and what else its user may open.
    struct Choice: Sendable {
        static let day: Input<Day> = Input.day("day")

        let meeting: DoorMeeting
        /// The meetings of that day that the user may open.
        let ofDay: [DoorMeeting]
        /// Whether the user has the group itself, and not only a substitution in it.
        let isOwn: Bool

        /// - Throws: `Problem.notFound` for anybody who has no business with the meeting.
        init(_ visit: Visit, in tx: borrowing Transaction) throws {
            let (group, clubs) = try DoorMeeting.group(visit.uuid("group"), in: tx)
            // The door asks before the request knows its school's zone.
            let zone: SchoolZone = try Directory.zone(of: group.schoolID, in: tx)
            let today: Day = zone.day(of: visit.now)
            let named: String? = try? visit.parameter("day")
            guard let day = named.map({ Day($0) }) ?? .some(visit.query(Self.day) ?? today) else { throw Problem.notFound }
            let isOwn: Bool = try Directory.decide(visit.viewer, .enterLessons, about: .group(group.id), on: today, in: tx) == .allowed
            guard try isOwn || Directory.workplaces(of: visit.viewer, .enterLessons, in: tx).contains(group.schoolID) else {
                throw Problem.notFound
            }
            let open: [DoorMeeting] = DoorMeeting.all(of: group, clubs, on: day).filter { one in
                isOwn || !one.isCancelled && one.planned?.change != nil && one.teachers.contains(visit.viewer.personID)
            }
            let soon: TimeOfDay = day == today ? zone.timeOfDay(of: visit.now).adding(minutes: DoorMeeting.minutesAhead) : .midnight
            let held: [DoorMeeting] = open.filter { !$0.isCancelled }
            let running: DoorMeeting? = held.last { ($0.planned?.time.starts ?? soon) <= soon } ?? held.first ?? open.first
            let number: String? = try? visit.parameter("number")
            guard let meeting = number == nil ? running : open.first(where: { "\($0.key.number)" == number }) else {
                throw Problem.notFound
            }
            self.meeting = meeting
            self.isOwn = isOwn
            ofDay = open
        }
    }

    /// Allows a route to those who write in the group's journal, and to the substitute of the meeting.
    static let subject: RouteSubject = .resolved { visit, tx in
        guard let choice = try Self.choice(visit, in: tx), !choice.isOwn else { return .group(try visit.uuid("group")) }
        return .oneself
    }

    private static func choice(_ visit: Visit, in tx: borrowing Transaction) throws -> Choice? {
        do { return try Choice(visit, in: tx) } catch is Problem { return nil }
    }
}
