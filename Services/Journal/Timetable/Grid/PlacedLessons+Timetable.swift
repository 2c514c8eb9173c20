import Directory
import Foundation
import Kernel
import Postgres
import Web

extension PlacedLessons {
    /// Reads the timetable that a request asks for: a day with its substitutions, or else the weekly lessons that hold on `first`.
    init(
        _ timetable: SchoolTimetable, _ classes: [ClassRecord], asOf first: Day, by axis: GridAxis, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws {
        let known: Set<UUID> = Set(classes.map(\.id))
        let lessons: [Lesson]
        let heading: String
        if let day = visit.query(GridInputs.day) {
            lessons = Self.lessons(on: day, timetable, classes.map(\.id), by: axis, visit)
            heading = visit.format.longDate(day)
        } else {
            let lines: [TimetableLine] = try TimetableSnapshot.of(school: timetable.school, in: tx).lines(since: first)
            lessons = lines.filter { $0.holds(on: first) && timetable.classes(of: $0.group).contains(where: known.contains) }.map { line in
                var lesson: Lesson = Lesson(line, timetable, on: first)
                lesson.link = TimetableOverview.address(timetable.school, by: axis, asOf: first, line: line.id, at: line.id)
                return lesson
            }
            heading = visit.tr("The timetable from %@", visit.format.date(first, thisYear: visit.today.year))
        }
        let people: [UUID: PersonRecord] = try Directory.people(Set(lessons.flatMap(\.teachers)).sorted(), in: tx)
        self.init(heading: heading, classes: classes.map { ($0.id, $0.name) }, names: people.mapValues(\.name), lessons: lessons)
    }

    /// Chooses a weekly lesson and offers the hours at which its pupils, teachers and rooms are free (LS-12).
    mutating func choose(_ line: TimetableLine, _ clashes: LineClashes, _ subjects: SubjectSettings, by axis: GridAxis, _ visit: Visit) {
        let timetable: SchoolTimetable = clashes.timetable
        chosen = Lesson(line, timetable, on: clashes.first)
        var rest: TimetableLine = line
        rest.from = clashes.first
        let grade: Int? = classes.first { $0.id == timetable.classes(of: line.group).first }?.name.grade
        let gaps: LineGaps = LineGaps(line, clashes) { !subjects.kind(of: $0, grade: grade, on: clashes.first).isExtracurricular }
        for weekday in clashes.weekdays {
            for number in clashes.free(rest, learning: timetable.part(line.group), on: weekday) {
                let link: String = Routes.address(
                    "/journal/schools/{school}/timetable-lines/{line}", timetable.school, line.id,
                    query: ["weekday": weekday, "number": number, "by": axis.rawValue, "as-of": clashes.first])
                let drawback: String? = gaps.gap(afterMovingTo: weekday, number).map {
                    $0 == .window ? visit.tr("the pupils get a window") : visit.tr("a day loses its first lesson")
                }
                targets[Lesson(line.at(weekday, number), timetable, on: clashes.first).hour] = Target(
                    name: visit.tr("%@, lesson %@", visit.format.weekday(number: weekday), number), label: visit.tr("Move here"),
                    link: link,
                    drawback: drawback)
            }
        }
    }

    /// Returns a day's lessons, with those that are cancelled or moved away. Each leads to the page that changes it for that day.
    private static func lessons(on day: Day, _ timetable: SchoolTimetable, _ classes: [UUID], by axis: GridAxis, _ visit: Visit) -> [Lesson]
    {
        let followed: Int = timetable.calendar.weekday(followedOn: day) ?? day.weekday
        return timetable.meetings(on: day, order: classes).flatMap { meeting in
            meeting.lessons.map { one -> Lesson in
                let slot: SchoolTimetable.Slot = one.slot
                let homes: [UUID] = slot.part?.classIDs.filter(meeting.classes.contains) ?? [one.key.classID]
                let shift: Int = timetable.ringing.source(of: one.key.classID, on: day, following: followed).shift
                let isRemote: Bool = slot.isHeld && homes.allSatisfy { timetable.schoolDays.learningDay(day, of: $0).lessons == .remote }
                let change: ChangeNote? = ChangeNote(slot, on: day, visit)
                let notes: [String?] = [
                    change?.words, change?.instead.map { visit.tr("in place of «%@»", $0) }, isRemote ? visit.tr("remotely") : nil,
                ]
                // A period at home is changed on its own page, not lesson by lesson.
                let link: String = Routes.address(
                    "/journal/schools/{school}/substitutions/{day}/{lesson}", timetable.school, day, meeting.id,
                    query: ["by": axis.rawValue])
                return Lesson(
                    id: meeting.id, hour: Hour(weekday: day.weekday, shift: shift, number: slot.number), classes: homes,
                    group: slot.part?.title, subject: slot.subject, teachers: slot.teachers, rooms: slot.rooms,
                    link: slot.isSuspended ? nil : link, notes: notes.compactMap(\.self).filter { !$0.isEmpty }, isOff: !slot.isHeld)
            }
        }
    }
}

extension PlacedLessons.Lesson {
    /// - Parameter day: the day whose shifts count.
    fileprivate init(_ line: TimetableLine, _ timetable: SchoolTimetable, on day: Day) {
        let classes: [UUID] = timetable.classes(of: line.group)
        let shift: Int = timetable.ringing.source(of: classes.first ?? line.group, on: day, following: line.weekday).shift
        self.init(
            id: line.id, hour: PlacedLessons.Hour(weekday: line.weekday, shift: shift, number: line.number), classes: classes,
            group: timetable.part(line.group)?.title, subject: line.subject, teachers: line.teachers, rooms: line.rooms, weeks: line.weeks)
    }
}
