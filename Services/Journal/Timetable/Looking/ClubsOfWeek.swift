import Directory
import Foundation
import Kernel
import Postgres

/// The meetings of clubs, courses and programmes in the timetable of a child, a teacher or a room.
/// A class as a whole has none.
struct ClubsOfWeek: Sendable {
    private let timetable: ClubTimetable
    private let week: ClosedRange<Day>
    private let teachers: [GroupPeople.Teacher]
    private(set) var meetings: [Day: [ClubTimetable.Meeting]] = [:]
    /// The pupils of individual groups, by group. Only a teacher's own timetable has them.
    private var pupils: [UUID: String] = [:]

    init(school: UUID, monday: Day, in transaction: borrowing Transaction) throws {
        timetable = try ClubTimetable.of(school: school, in: transaction)
        week = monday...(monday + 6)
        teachers = timetable.groups.flatMap(\.teachers)
    }

    /// Whoever teaches, or has taught, one of the school's groups that has hours.
    var taught: Set<UUID> { Set(teachers.filter { timetable.hours[$0.groupID] != nil }.map(\.personID)) }

    var rooms: Set<String> {
        Set(timetable.groups.filter { !$0.isClosed }.flatMap { timetable.hours[$0.id] ?? [] }.compactMap(\.room))
    }

    /// Reads the meetings of the chosen timetable.
    mutating func choose(_ choice: TimetableChoice, for viewer: Viewer, today: Day, in transaction: borrowing Transaction) throws {
        switch choice {
        case .child(let child):
            guard try Directory.decide(viewer, .seeDiary, about: .child(child), on: today, in: transaction) == .allowed else { return }
            let own = try OwnClubs.of(child, from: week.lowerBound, to: week.upperBound, in: transaction)
            for day in week { meetings[day] = own.meetings(on: day) }
        case .teacher(let teacher):
            for day in week {
                meetings[day] = timetable.meetings(on: day) { !$0.isOver(on: day) }.filter { $0.teachers.contains(teacher) }
            }
            guard teacher == viewer.personID else { return }
            for meeting in meetings.values.joined() where meeting.group.purpose == .individual && pupils[meeting.group.id] == nil {
                pupils[meeting.group.id] = try Directory.members(of: meeting.group.id, on: meeting.day, in: transaction).first?.listedName
            }
        case .room(let room):
            for day in week { meetings[day] = timetable.meetings(on: day) { !$0.isClosed }.filter { $0.room == room } }
        case .schoolClass, .nobody: return
        }
    }

    /// Whoever holds one of the meetings that are shown, as its teacher or as a substitute.
    var shownTeachers: Set<UUID> { Set(meetings.values.joined().flatMap(\.teachers)) }

    /// Leaves out the meetings of some days.
    mutating func clear(where isCleared: (Day) -> Bool) { meetings = meetings.filter { !isCleared($0.key) } }

    /// The teachers and the room of a meeting, without the one whose timetable this is.
    func detail(of meeting: ClubTimetable.Meeting, for choice: TimetableChoice, _ names: TeacherNames) -> String {
        let teaching = meeting.teachers.filter { choice != .teacher($0) }
            .filter { !names.hasLeft($0, on: meeting.day, at: meeting.group.schoolID) }
        let room = meeting.room.flatMap { choice == .room($0) ? nil : $0 }
        return [pupils[meeting.group.id] ?? "", teaching.compactMap { names.byID[$0] }.joined(separator: ", "), room ?? ""]
            .filter { !$0.isEmpty }.joined(separator: " · ")
    }
}
