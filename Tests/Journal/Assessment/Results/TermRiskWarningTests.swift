import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// The quarter runs from 2 November to 28 December; it is 20 November.
@Suite("Warnings of a failing period", .database(JournalService.migrations)) struct TermRiskWarningTests {
    private let school = School()

    /// Writes the biology lesson of a Friday in November, as its teacher does.
    private func write(_ cells: [UUID: String], on date: Int) async throws {
        let key = LessonKey(classID: school.schoolClass, day: try #require(Day(year: 2026, month: 11, day: date)), number: 3)
        let lesson = RecordLesson(
            slot: key, school: school.school, subject: "Биология", topic: nil, homework: nil,
            works: [LessonWork.first: .init(work: LessonWork(title: nil), cells: try cells.mapValues { try CellEntry($0) })],
            teacher: nil, teacherName: "А. П. Ветрова")
        _ = try await school.database.transaction { [school] in try lesson.run(at: School.noon, in: $0, outbox: school.outbox) }
    }

    /// Runs the rounds, and returns Masha's risk as it was last published.
    private func risk(hours: Double = 0) async throws -> TermRiskChanged? {
        let now: Date = School.noon + hours * 3600
        let logger = Logger(label: "test")
        try await PublishAverages(context: JobContext(school.database, school.outbox, logger: logger)).round(at: now)
        let round = WarnOfTermRisks(context: JobContext(school.database, school.outbox, logger: logger))
        try await round.round(at: now)
        try await expectEqual(round.round(at: now), 0)
        let all: [TermRiskChanged] = try await school.database.read { try WarnOfTermRisks.page(KeysetPage(limit: 9), in: $0) }
        return all.first { $0.personID == school.masha }
    }

    private func isAt(_ risk: TermRiskChanged?, hours: Double) -> Bool {
        risk.map { abs($0.at.timeIntervalSince(School.noon) - hours * 3600) < 1 } ?? false
    }

    @Test("FM-1: one «2» is no warning; a slip does not use it up; a risk that comes back is the same one") func average() async throws {
        try await school.open()
        try await write([school.masha: "2"], on: 6)
        try await expect(risk() == nil)
        try await write([school.masha: "3"], on: 13)
        try await write([school.masha: "2"], on: 20)
        let first: TermRiskChanged = try #require(try await risk())
        expect(first.cause == .lowAverage && first.figure == 233 && !first.isQuiet && !first.ended)
        try await write([school.masha: "5"], on: 20)
        try await expectEqual(risk(hours: 0.1)?.ended, true)
        try await write([school.masha: "2"], on: 20)
        expect(isAt(try await risk(hours: 2), hours: 2))
        try await expectEqual(risk(hours: 24)?.version, 3, "the morning's look finds nothing new")
        try await write([school.masha: "5"], on: 20)
        try await expectEqual(risk(hours: 25)?.ended, true)
        try await write([school.masha: "2"], on: 20)
        let again: TermRiskChanged? = try await risk(hours: 26)
        expect(isAt(again, hours: 2) && again?.ended == false)
        try await expectEqual(risk(hours: 40 * 24)?.ended, true, "the quarter is over")
    }

    @Test("imported marks warn in silence, until a teacher's own mark bears them out") func imported() async throws {
        try await school.open()
        let lines: String = [4, 11, 18].map { "P1,2026-11-\($0 < 10 ? "0" : "")\($0),2,2\n" }.joined()
        let report = try await school.database.transaction { [school] tx in
            try ImportPupilList(list: .marks, table: NamedRows(text: "pupil_number,date,number,value\n" + lines))
                .run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
        }
        #expect(report.bad.isEmpty)
        for hours in [0.0, 24] { try await expectEqual(risk(hours: hours)?.isQuiet, true) }
        try await write([school.masha: "2"], on: 20)
        let told: TermRiskChanged? = try await risk(hours: 25)
        expect(told?.isQuiet == false && isAt(told, hours: 25))
    }

    @Test("FM-3: missed lessons count in the period's second half, and a leaver's risk ends") func missed() async throws {
        try await school.open()
        for date in [6, 13, 20] { try await write([school.masha: "н", school.egor: "4"], on: date) }
        try await expect(risk() == nil)
        let told: TermRiskChanged? = try await risk(hours: 14 * 24)
        expect(told?.cause == .missedLessons && told?.figure == 3)
        let left = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: nil, accountNumber: "0270000001",
            pupilCode: "I44F2EUE1", ended: true)
        try await school.database.transaction { _ = try Directory.apply([Told(left)], in: $0) }
        try await expectEqual(risk(hours: 15 * 24)?.ended, true)
    }

    @Test(
        "FM-3: too few marks are told in the last two weeks, but not in the last two days",
        arguments: [(20, false), (25, true), (37, false)])
    func fewMarks(days: Int, isTold: Bool) async throws {
        try await school.open()
        for date in [6, 13, 20] { try await write([school.egor: "4"], on: date) }
        try await expectEqual(risk(hours: Double(days) * 24)?.cause, isTold ? .fewMarks : nil)
    }

    @Test("the first grade is never warned, and the tenth of its half-year", arguments: [1, 10]) func grades(grade: Int) async throws {
        try await school.open()
        try await school.database.transaction { [school] tx in
            let changed = ClassChanged(classID: school.schoolClass, schoolID: school.school, version: 2, grade: grade, letter: "Б")
            try Directory.apply([Told(changed)], in: tx)
            let terms = "1,2026-09-01,2026-11-21\n2,2026-11-23,2026-12-28\n3,2027-01-11,2027-03-20\n4,2027-04-01,2027-05-25\n"
            try tx.execute("delete from term")
            try expect(ImportTerms(table: NamedRows(text: "name,starts,ends\n" + terms)).run(school: school.school, in: tx).bad.isEmpty)
        }
        for date in [4, 6, 13] { try await write([school.masha: "2"], on: date) }
        try await expectEqual(risk(hours: grade == 1 ? -4 * 24 : 0)?.period, grade == 1 ? nil : "1 полугодие")
    }
}
