import Directory
import Foundation
import Kernel
import Postgres

/// All lessons and groups' meetings of a school on one day, used to find free teachers and clashes (LS-12).
struct SchoolDay: Sendable {
    /// The teacher, room or pupils that a lesson would share with another at the same time.
    enum Clash: Sendable, Equatable {
        case teacher(UUID, SchoolTimetable.Meeting)
        case room(String, SchoolTimetable.Meeting)
        case pupils(SchoolTimetable.Meeting)
    }

    /// A proposed lesson, to be checked for clashes.
    struct Proposal: Sendable, Equatable {
        let classes: [UUID]
        /// Nil for whole classes.
        let part: SchoolTimetable.Part?
        let number: Int
        let content: LessonChange.Content

        init(classes: [UUID], part: SchoolTimetable.Part?, number: Int, content: LessonChange.Content) {
            (self.classes, self.part, self.number, self.content) = (classes, part, number, content)
        }

        /// An existing lesson at another hour or with other content.
        init(_ meeting: SchoolTimetable.Meeting, at number: Int, _ content: LessonChange.Content) {
            self.init(classes: meeting.classes, part: meeting.slot.part, number: number, content: content)
        }
    }

    let day: Day
    let timetable: SchoolTimetable
    /// The day's lessons sorted by number, including those cancelled or moved away.
    let meetings: [SchoolTimetable.Meeting]
    /// Teachers who do not come.
    let absent: Set<UUID>
    /// The pupils of each group whose members are listed individually, by group ID.
    private let members: [UUID: Set<UUID>]

    /// Returns a `SchoolDay` for each of several days, with no more SQL statements than one day takes.
    ///
    /// - Parameter order: the school's classes, in the order to list their lessons.
    static func of(
        _ timetable: SchoolTimetable, _ days: ClosedRange<Day>, order: [UUID], in transaction: borrowing Transaction
    ) throws -> [SchoolDay] {
        let learning: [UUID] = order + timetable.clubs.groups.filter { !$0.isOver(on: days.lowerBound) }.map(\.id)
        let meetings = days.map { timetable.meetings(on: $0, order: learning) }
        let absences = try AbsentTeacher.of(school: timetable.school, from: days.lowerBound, to: days.upperBound, in: transaction)
        let learners = try GroupPeople.learners(of: Set(meetings.joined().compactMap(\.slot.part?.id)).sorted(), in: transaction)
        return zip(days, meetings).map { day, meetings in
            let parts = Set(meetings.compactMap(\.slot.part?.id))
            let members = Dictionary(grouping: learners.filter { parts.contains($0.groupID) && $0.isThere(on: day) }, by: \.groupID)
            return SchoolDay(
                day: day, timetable: timetable, meetings: meetings,
                absent: Set(absences.filter { $0.from <= day && day <= $0.until }.map(\.person)),
                members: members.mapValues { Set($0.map(\.personID)) })
        }
    }

    /// The lesson that a page names, held or not.
    func meeting(_ lesson: UUID) -> SchoolTimetable.Meeting? {
        let named = meetings.filter { $0.lessons.contains { $0.key.lessonID == lesson || $0.slot.change?.lesson == lesson } }
        return named.first { $0.slot.isHeld } ?? named.first
    }

    /// An hour of some classes: in two shifts the same number is not the same time.
    struct Hour: Sendable, Equatable {
        let number: Int
        let classes: [UUID]
    }

    /// When a lesson is; nil where no bell rings.
    private func bell(_ hour: Hour) -> SchoolTimetable.Bell? {
        hour.classes.first.flatMap { timetable.bell(hour.number, of: $0, on: day) } ?? timetable.ringing.usual[hour.number]
    }

    func overlap(_ one: Hour, _ other: Hour) -> Bool {
        guard let first = bell(one), let second = bell(other) else { return one.number == other.number }
        return first.starts < second.ends && second.starts < first.ends
    }

    /// Returns the lessons of other classes that the timetable gives to the same teachers in the same room at that time.
    ///
    /// These are the lessons of a класс-комплект, which one substitute can hold as well.
    func companions(of meeting: SchoolTimetable.Meeting) -> [SchoolTimetable.Meeting] {
        meetings.filter { areCompanions(meeting, $0) }
    }

    private func areCompanions(_ meeting: SchoolTimetable.Meeting, _ other: SchoolTimetable.Meeting) -> Bool {
        let usual: LessonChange.Content = meeting.slot.change?.was ?? meeting.content
        let its: LessonChange.Content = other.slot.change?.was ?? other.content
        return its.rooms == usual.rooms && its.teachers.contains(where: usual.teachers.contains) && meeting.isOfClub == other.isOfClub
            && !other.classes.contains(where: meeting.classes.contains) && overlap(other.hour, meeting.hour)
    }

    /// Counts some of the day's lessons as a teacher does, for whom those of a класс-комплект are one.
    func countHours(of lessons: [SchoolTimetable.Meeting]) -> Int {
        lessons.indices.count { index in !lessons[..<index].contains { areCompanions($0, lessons[index]) } }
    }

    /// Returns the IDs of a lesson and of its companions, none of which keeps a substitute from holding it.
    func lessons(heldWith meeting: SchoolTimetable.Meeting) -> Set<UUID> {
        Set(([meeting] + companions(of: meeting)).flatMap(\.lessons).map(\.key.lessonID))
    }

    /// Returns the lesson that a teacher holds at the time of `hour`; nil when he is free.
    func busy(_ teacher: UUID, at hour: Hour, except own: Set<UUID> = []) -> SchoolTimetable.Meeting? {
        held(at: hour, except: own).first { $0.slot.teachers.contains(teacher) }
    }

    func held(at hour: Hour, except own: Set<UUID> = []) -> [SchoolTimetable.Meeting] {
        meetings.filter { meeting in
            meeting.slot.isHeld && overlap(meeting.hour, hour) && !meeting.lessons.contains { own.contains($0.key.lessonID) }
        }
    }

    /// Returns the clashes of teachers, rooms and pupils that a proposed lesson would cause.
    ///
    /// - Parameter own: the IDs of the lesson itself, and of those with which it is held together.
    func clashes(of proposal: Proposal, except own: Set<UUID>) -> [Clash] {
        let beside: Set<UUID> = Set(
            meetings.filter { $0.lessons.contains { own.contains($0.key.lessonID) } }.flatMap(companions).map(\.id))
        return held(at: Hour(number: proposal.number, classes: proposal.classes), except: own).flatMap { other -> [Clash] in
            let isTogether =
                beside.contains(other.id) && other.slot.rooms == proposal.content.rooms
                || !other.isOfClub && proposal.number < ClubLessons.number
                    && timetable.sitTogether(proposal.content, of: proposal.classes, other.content, of: other.classes)
            let teachers = isTogether ? [] : proposal.content.teachers.filter(other.slot.teachers.contains)
            let rooms = isTogether ? [] : proposal.content.rooms.filter(other.slot.rooms.contains)
            return teachers.map { .teacher($0, other) } + rooms.map { .room($0, other) } + (meet(proposal, other) ? [.pupils(other)] : [])
        }
    }

    /// Whether somebody would have to be in both lessons.
    private func meet(_ proposal: Proposal, _ other: SchoolTimetable.Meeting) -> Bool {
        guard other.classes.contains(where: proposal.classes.contains) else { return false }
        guard let one = proposal.part, !one.isWhole, let two = other.slot.part, !two.isWhole else { return true }
        return one.id == two.id || !(members[one.id] ?? []).isDisjoint(with: members[two.id] ?? [])
    }

    /// Returns the lessons of the class's other groups in the same subject and hour, which this one could join.
    func twins(of meeting: SchoolTimetable.Meeting) -> [SchoolTimetable.Meeting] {
        meetings.filter { other in
            other.slot.isHeld && other.slot.number == meeting.slot.number && other.slot.subject == meeting.slot.subject
                && other.slot.part != nil && meeting.slot.part != nil && other.slot.part != meeting.slot.part
                && other.classes.contains(where: meeting.classes.contains) && other.slot.change?.joined == nil
        }
    }
}

extension SchoolTimetable.Meeting {
    var hour: SchoolDay.Hour { .init(number: slot.number, classes: classes) }
    /// Whether it is a meeting of a group with a journal of its own, which has clock hours and no number to show.
    var isOfClub: Bool { lessons[0].key.isMeeting }
}
