import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore
@testable import Web

/// A suite in which pupils of ``School`` change class.
///
/// Today is Friday, 20 November 2026. 7 «Б» has biology on Wednesdays and Fridays; 7 «А» and a lyceum's 7 «В» have
/// chemistry on Mondays, Wednesdays and Fridays.
protocol ClassChangeSuite: Sendable {
    var school: School { get }
    /// 7 «А».
    var otherClass: UUID { get }
    var lyceum: UUID { get }
    /// The lyceum's 7 «В».
    var theirClass: UUID { get }
}

extension ClassChangeSuite {
    func day(_ date: Int) throws -> Day { try #require(Day(year: 2026, month: 11, day: date)) }

    func plain(_ text: String) -> String { text.replacing("\u{A0}", with: " ") }

    func open() async throws {
        try await school.open()
        let begin: Day = try day(2)
        try await school.database.transaction { [self] tx in
            let named = SchoolChanged(schoolID: lyceum, version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [])
            try Directory.apply([Told(named)], in: tx)
            _ = try ImportBells(table: NamedRows(text: "number,starts,ends\n2,9:00,9:45\n")).run(school: lyceum, in: tx)
            _ = try ImportTerms(table: NamedRows(text: "name,starts,ends\n2-я четверть,2026-11-02,2026-12-28\n"))
                .run(school: lyceum, in: tx)
            for (id, home, letter) in [(otherClass, school.school, "А"), (theirClass, lyceum, "В")] {
                try Directory.apply([Told(ClassChanged(classID: id, schoolID: home, version: 1, grade: 7, letter: letter))], in: tx)
                let lines: [String] = ["mon", "wed", "fri"].map { "7\(letter),\($0),2,Химия,," }
                let text: String = (["class,day,number,subject,teacher,room"] + lines).joined(separator: "\n")
                _ = try ImportTimetable(table: NamedRows(text: text)).run(school: home, from: begin, at: School.noon, in: tx)
            }
        }
    }

    func write(
        _ cells: [UUID: String], on date: Int, number: Int = 2, in home: UUID? = nil, group: UUID? = nil,
        subject: String = "Биология", homework: String? = nil
    ) async throws {
        let lesson: RecordLesson = RecordLesson(
            slot: LessonKey(classID: home ?? school.schoolClass, day: try day(date), number: number, groupID: group),
            school: home == theirClass ? lyceum : school.school, subject: subject, topic: nil, homework: homework,
            works: [LessonWork.first: .init(cells: try cells.mapValues { try CellEntry($0) })], teacher: nil, teacherName: "А. П. Ветрова")
        let call: RegisterCall = RegisterCall(key: lesson.slot, school: lesson.school, bell: nil, zone: .moscow)
        let hasAbsence: Bool = RegisterCall.hasNewAbsence(lesson.works[LessonWork.first]?.cells ?? [:], over: [:], offered: [:])
        try await school.database.transaction { [school] tx in
            try lesson.run(at: School.noon, in: tx, outbox: school.outbox)
            if hasAbsence { try call.call(at: School.noon, in: tx) }
        }
    }

    /// Publishes a pupil of 7 «Б» who has moved to a class on a date, or has left then, or for whom a move is ordered.
    func tell(
        _ pupil: UUID, version: Int64 = 2, in home: UUID? = nil, since date: Int? = nil, coming: [ComingMove] = [], begun: [BegunDay] = []
    ) async throws {
        let since: Day? = try date.map(day)
        let event: PupilChanged = PupilChanged(
            personID: pupil, version: version, schoolID: school.school, classID: home ?? school.schoolClass,
            accountNumber: pupil.text, pupilCode: pupil.text, since: home == nil ? nil : since,
            pastClasses: since.map { [PastClass(schoolID: school.school, classID: school.schoolClass, until: $0 - 1)] } ?? [],
            comingMoves: coming, begunDays: begun, ended: home == nil && since != nil)
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    /// Moves Маша during a day to 7 «А», whose second lesson begins at 14:30 in the second shift.
    func moveToSecondShift(on date: Int = 20) async throws {
        try await school.database.transaction { [school, otherClass] tx in
            let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: 14 * 60 + 30)
            let bells: [Int: SchoolBells.Bell] = [2: SchoolBells.Bell(starts: starts, ends: starts.adding(minutes: 45))]
            try SchoolBells.replace(.init(shift: 2), with: bells, school: school.school, in: tx)
            try tx.execute("insert into class_shift (school_id, class_id, shift) values (\(school.school), \(otherClass), 2)")
        }
        let begun: BegunDay = BegunDay(day: try day(date), schoolID: school.school, classID: school.schoolClass)
        try await tell(school.masha, in: otherClass, since: date, begun: [begun])
    }

    func json<Page: Decodable>(_ reader: Browser, _ path: String) async throws -> Page {
        try JSONDecoder().decode(Page.self, from: Data(try await reader.get(path, accept: "application/json").body.utf8))
    }

    /// Returns the missed lessons of a class as its page, its two reports and its sheet count them.
    func counts(of home: UUID, _ head: Browser) async throws -> Set<Int> {
        let path: String = "/journal/classes/\(home.text)"
        let page: ShownMissed = try await json(head, path + "/missed")
        let own: ShownFigures = try await json(head, path + "/report")
        let attendance: ShownReport = try await ShownReport.read(by: head, at: path + "/reports/view?kind=attendance")
        let sheet: ShownReport = try await ShownReport.read(by: head, at: path + "/reports/view?kind=sheet")
        let texts: [String?] = [page.total.lessons, own.figures[7]["value"], attendance.parts.first?.figures[2].cell.text]
        let summed: Int = (sheet.table()?.rows ?? []).compactMap { Int($0.cells.last?.text ?? "") }.reduce(0, +)
        return Set(texts.map { Int($0 ?? "") ?? 0 } + [summed])
    }
}

private struct ShownMissed: Decodable {
    struct Row: Decodable { let lessons: String }
    let total: Row
}

private struct ShownFigures: Decodable { let figures: [[String: String]] }
