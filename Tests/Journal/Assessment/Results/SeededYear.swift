import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Tables
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore

/// The year 2026/27 of class 7 «Б» of ``School``, written down to its end: quarters of 8, 8, 10 and 8 weeks.
///
/// Algebra has three lessons a week, two of them in a row. English is learned in two groups, sport together with 7 «А», in whose journal
/// it stands. Белова moves to 7 «А» on 1 December, Дёмин comes from there on 1 February.
struct SeededYear: Sendable {
    static let algebra = "Алгебра", english = "Английский язык", biology = "Биология", sport = "Физкультура"
    static let remark = "Дерзил", comment = "Шпаргалка"
    /// 2 June 2027.
    static let end = School.noon.addingTimeInterval(194 * 86400)

    let school = School()
    let otherClass = UUID.v7()
    let sportGroup = UUID.v7()
    /// By surname.
    let pupils: [String: UUID]

    init() {
        let others = ["Власов", "Гусева", "Дёмин", "Жуков", "Зотова"].map { ($0, UUID.v7()) }
        pupils = Dictionary(uniqueKeysWithValues: others + [("Агапов", school.egor), ("Белова", school.masha)])
    }

    static func day(_ text: String) throws -> Day { try #require(Day(text)) }

    func home(of surname: String, on day: Day) -> UUID {
        switch surname {
        case "Белова": day.iso < "2026-12-01" ? school.schoolClass : otherClass
        case "Дёмин": day.iso < "2027-02-01" ? otherClass : school.schoolClass
        case "Зотова": otherClass
        default: school.schoolClass
        }
    }

    func open(seed: Int) async throws {
        try await school.open()
        try await school.database.transaction { tx in
            try enrol(in: tx)
            let groups = try plan(in: tx)
            try write(groups, seed: seed, in: tx)
        }
    }

    private func enrol(in tx: borrowing Transaction) throws {
        try Directory.apply([Told(ClassChanged(classID: otherClass, schoolID: school.school, version: 1, grade: 7, letter: "А"))], in: tx)
        let first = try Self.day("2026-09-01")
        let last = try Self.day("2027-06-01")
        for (index, (surname, id)) in pupils.sorted(by: { $0.key < $1.key }).enumerated() {
            let person = PersonChanged(
                personID: id, version: 2, name: PersonName(surname: surname, given: "Саша", patronymic: "Ивановна"), gender: .female,
                accent: .sea, rosterNumber: "N\(index)", schoolID: school.school, isPupil: true,
                birthDate: try Self.day("2013-03-07") + index)
            let move = (first...last).first { home(of: surname, on: $0) != home(of: surname, on: first) }
            let place = PupilChanged(
                personID: id, version: 2, schoolID: school.school, classID: home(of: surname, on: last), accountNumber: "027000001\(index)",
                pupilCode: "I44F2EUA\(index)", since: move,
                pastClasses: move.map {
                    [PastClass(schoolID: school.school, classID: home(of: surname, on: first), from: nil, until: $0 - 1)]
                })
            try Directory.apply([Told(person)], in: tx)
            try Directory.apply([Told(place)], in: tx)
            try Birthdays.remember([Received(person)], in: tx)
        }
    }

    /// Gives the groups of English with the surnames of their pupils.
    private func plan(in tx: borrowing Transaction) throws -> [UUID: [String]] {
        let terms = """
            name,starts,ends
            1 четверть,2026-09-07,2026-10-30
            2 четверть,2026-11-09,2027-01-01
            3 четверть,2027-01-11,2027-03-19
            4 четверть,2027-03-29,2027-05-21
            """
        try expectEqual(ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: tx).bad, [])
        let home = school.schoolClass
        let begin = try Self.day("2026-09-01")
        let first = UUID.v7()
        let second = UUID.v7()
        let groups = [first: ["Агапов", "Белова", "Власов"], second: ["Гусева", "Дёмин", "Жуков"]]
        for (id, title) in [(first, "1 группа"), (second, "2 группа")] {
            _ = try StudyGroups.found(id, .subgroup, title, Self.english, classes: [home], school: school.school, in: tx)
            for pupil in (groups[id] ?? []).compactMap({ pupils[$0] }) { _ = try GroupPeople.join(pupil, id, from: begin, in: tx) }
        }
        _ = try StudyGroups.found(sportGroup, .merged, "7А + 7Б", Self.sport, classes: [otherClass, home], school: school.school, in: tx)
        try GroupStates.changed([first, second, sportGroup], in: tx)
        func line(_ group: UUID, _ weekday: Int, _ number: Int, _ subject: String, _ teacher: UUID) -> ReplaceLines.NewLine {
            .init(group: group, weekday: weekday, number: number, subject: subject, rooms: [], teachers: [teacher])
        }
        try ReplaceLines(
            school: school.school, homes: [first: [home], second: [home], sportGroup: [otherClass, home]],
            newLines: [
                line(home, 1, 2, Self.algebra, school.classTeacher), line(home, 1, 3, Self.algebra, school.classTeacher),
                line(home, 4, 2, Self.algebra, school.classTeacher), line(first, 2, 3, Self.english, school.biologist),
                line(second, 2, 3, Self.english, school.classTeacher), line(sportGroup, 3, 4, Self.sport, school.biologist),
                line(home, 5, 3, Self.biology, school.biologist),
            ], from: begin
        ).run(at: begin, in: tx)
        try FollowTimetable(school: school.school).run(at: School.noon, in: tx)
        try substitute(in: tx)
        return groups
    }

    /// Biology in September and October: another teacher, cancelled after its topic was written, moved, and history instead.
    private func substitute(in tx: borrowing Transaction) throws {
        let content = LessonChange.Content(subject: Self.biology, teachers: [school.biologist], rooms: [])
        var changes = try ["2026-09-11", "2026-09-18", "2026-09-25", "2026-10-02"].map { text in
            let key = LessonKey(classID: school.schoolClass, day: try Self.day(text), number: 3)
            return LessonChange(
                lesson: key.lessonID, group: school.schoolClass, home: key.dayAndNumber, held: key.dayAndNumber, was: content, now: content)
        }
        try record(LessonKey(classID: school.schoolClass, day: changes[1].held.day, number: 3), Self.biology, "Отменённая", [[:]], in: tx)
        changes[0].now.teachers = [school.stranger]
        changes[1].cancel()
        changes[2].held = .init(day: changes[2].held.day - 1, number: 4)
        changes[3].now = .init(subject: "История", teachers: [school.stranger], rooms: [])
        try ChangeLessons(school: school.school, changes: changes, person: school.director).run(
            at: School.noon, in: tx, outbox: school.outbox)
    }

    private func write(_ groups: [UUID: [String]], seed: Int, in tx: borrowing Transaction) throws {
        var random = SeededGenerator(seed: seed)
        let usual = ["5", "4", "3", "2", "5", "4", "н", "б", "у/п", "н/п", "оп 10"]
        let rare = ["4/3", "2→4", "н 4", "б 5", "5-", "зач", "оп 15 3", "3 \(Self.comment)"]
        let timetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
        for day in try Self.day("2026-09-01")...Self.day("2027-05-31") {
            for slot in timetable.slots(of: school.schoolClass, on: day) {
                var works: [[UUID: CellEntry]] = random.chance(8) ? [[:], [:]] : [[:]]
                for (surname, id) in pupils.sorted(by: { $0.key < $1.key }) {
                    let isHere = home(of: surname, on: day) == school.schoolClass
                    guard slot.part?.id == sportGroup || isHere && slot.part.map({ groups[$0.id]?.contains(surname) == true }) ?? true
                    else { continue }
                    let choice = random.chance(15) ? rare : usual
                    if random.chance(35) { works[0][id] = try CellEntry(choice[random.below(choice.count)]) }
                    if works.count > 1, random.chance(50) { works[1][id] = try CellEntry("\(2 + random.below(4))") }
                }
                try record(slot.key(in: school.schoolClass, on: day), slot.subject, "Тема \(day.iso)", works, in: tx)
            }
        }
        for isForParentsOnly in [true, false] {
            _ = try WriteRemark(
                id: .v7(), school: school.school, person: school.egor, day: try Self.day("2026-09-07"), subject: Self.algebra,
                text: Self.remark, isForParentsOnly: isForParentsOnly, by: school.classTeacher, byName: "И. П. Громова"
            ).run(at: School.noon, in: tx, outbox: school.outbox)
        }
    }

    private func record(_ key: LessonKey, _ subject: String, _ topic: String, _ cells: [[UUID: CellEntry]], in tx: borrowing Transaction)
        throws
    {
        let works = cells.enumerated().map { ($0 + 1, RecordLesson.Work(work: LessonWork(title: $0 == 0 ? nil : "Тест"), cells: $1)) }
        try RecordLesson(
            slot: key, school: school.school, subject: subject, topic: topic, homework: "§ \(key.day.day)",
            works: Dictionary(uniqueKeysWithValues: works), teacher: nil, teacherName: "А. П. Ветрова"
        ).run(at: School.noon, in: tx, outbox: school.outbox)
    }
}
