import Directory
import Foundation
import Kernel
import Web

/// The fields of a lesson of the week, with who and what is free at its hour.
struct LineFields {
    let all: [Field]

    /// The teacher who is being given hours, and whom the form therefore opens with.
    static let offeredTeacher: Input<UUID> = Input.identifier("for")

    /// The lesson numbers offered in a school that has entered no bells.
    private static let usualHours = 1...8

    /// Builds the fields, filled in from `line`.
    ///
    /// - Parameters:
    ///   - line: the lesson being edited; nil for one that is to be added.
    ///   - classes: the classes that its pupils come from.
    init(
        _ planner: Planner, _ clashes: LineClashes, _ line: TimetableLine?, of classes: [UUID], from first: Day, _ form: FormRenderer
    ) {
        let inputs = LineEdit.inputs
        let visit = form.visit
        let askedDay = form.sentOrLinked(inputs.weekday)
        let askedNumber = form.sentOrLinked(inputs.number)
        let bells = planner.timetable.numbers.isEmpty ? Set(Self.usualHours) : Set(planner.timetable.numbers)
        let numbers = bells.union([line?.number, askedNumber].compactMap(\.self)).sorted()
        let number = askedNumber ?? line?.number ?? numbers.first(where: { $0 > 0 }) ?? 1
        let weekday = askedDay ?? line?.weekday ?? 1
        // Who is busy is known where the hour is.
        let isHourKnown = line != nil || askedDay != nil && askedNumber != nil
        let hour = TimetableLine(
            id: line?.id ?? UUID(), group: line?.group ?? classes.first ?? UUID(), weekday: weekday, number: number, subject: "", rooms: [],
            teachers: [], weeks: line?.weeks ?? .everyWeek, from: first, until: line?.until)
        let there = isHourKnown ? clashes.held(with: hour, of: classes) : []
        let teachers = line?.teachers ?? []
        let staff = planner.staff.map { person in
            let busy = there.first { $0.teachers.contains(person.id) }.map { "\(planner.who($0.group)) \($0.subject)" }
            return (id: person.id, title: person.listedName + (busy.map { " (\($0))" } ?? ""), isFree: busy == nil)
        }
        let others = (staff.filter(\.isFree) + staff.filter { !$0.isFree }).map { ([$0.id], $0.title) }
        let present = teachers.isEmpty ? [] : [(teachers, teachers.map(planner.name).joined(separator: ", "))]
        let nobody: [([UUID], String)] = [([], visit.tr("nobody"))]
        let taken = Set(there.flatMap(\.rooms))
        let rooms = Set(planner.timetable.lines(inYearWith: first).flatMap(\.rooms)).subtracting(taken)
            .sorted { $0.compare($1, options: .numeric) == .orderedAscending }
        let free = isHourKnown && !rooms.isEmpty ? visit.tr("Free then: %@.", rooms.joined(separator: ", ")) : nil
        let cycle = line?.weeks ?? .everyWeek
        let usualWeeks = [("1", visit.tr("every week")), ("10", visit.tr("odd weeks")), ("01", visit.tr("even weeks"))]
            .compactMap { text, title in WeekMask(text).map { ($0, title) } }
        let weeks = usualWeeks + (usualWeeks.contains { $0.0 == cycle } ? [] : [(cycle, cycle.text)])
        let weekdays = Set(1...6).union([weekday]).sorted().map { ($0, visit.format.weekday(number: $0)) }
        let hours = numbers.map { number -> (Int, String) in
            let bell = classes.first.flatMap { planner.timetable.bell(number, of: $0, onEvery: weekday, from: first) }
            return (number, "\(number)" + (bell.map { ". \($0.starts.text)–\($0.ends.text)" } ?? ""))
        }
        let teacherChoices = present + nobody + others.filter { $0.0 != teachers }
        let offered: PersonRecord? = visit.query(Self.offeredTeacher).flatMap { id in planner.staff.first { $0.id == id } }
        let roomHint = [visit.tr("Several with a comma."), free].compactMap(\.self).joined(separator: " ")
        all = [
            form.field(inputs.from, first), form.field(inputs.weekday, weekday, among: weekdays),
            form.field(inputs.number, number, among: hours), form.field(inputs.subject, line?.subject).askingAboutSpelling,
            form.field(inputs.teachers, offered.map { [$0.id] } ?? teachers, among: teacherChoices),
            form.field(inputs.second, among: nobody + others),
            form.field(inputs.rooms, line?.rooms.joined(separator: ", "), hint: roomHint), form.field(inputs.weeks, cycle, among: weeks),
        ]
    }
}
