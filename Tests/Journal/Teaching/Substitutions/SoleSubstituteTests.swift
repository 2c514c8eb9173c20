import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite("One substitute for all lessons", .serialized, .database(JournalService.migrations)) struct SoleSubstituteTests {
    private let school: School = School()
    private var root: String { "/journal/schools/\(school.school.text)" }

    private func days(of teacher: UUID) async throws -> [String] {
        let changes: [LessonChange] = try await school.database.read { try LessonChange.read(school: school.school, in: $0) }
        return changes.filter { $0.now.teachers == [teacher] }.map(\.held.day.iso).sorted()
    }

    @Test("she gets the coming lessons that she can hold, the others are named, and one press undoes it") func clashes() async throws {
        try await school.open()
        try await school.database.transaction { tx in
            let other = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 8, letter: "А", ended: false)
            try Directory.apply([Told(other)], in: tx)
            _ = try ImportTimetable(table: NamedRows(text: School.timetable + "\n8А,wed,2,Химия,S3,20"))
                .run(school: school.school, at: School.noon, in: tx)
        }
        try await school.serve { client in
            let deputy: Browser = try await school.reader(school.director, client)
            try await expect(deputy.plainPage(root + "/today").contains("\(root)/substitutions#missing"))
            _ = try await deputy.post(root + "/absent-teachers", ["teacher": school.stranger.text, "from": "2026-11-27"])
            let absence: [String: String] = ["teacher": school.biologist.text, "from": "2026-11-13", "until": "2026-12-04"]
            let page: String = try #require(try await deputy.post(root + "/absent-teachers", absence).location)
            let offer: String = try await deputy.plainPage(page)
            #expect(offer.contains("может провести 2 из 5") && offer.contains("Останутся без замены: 25 ноября, 7"))
            try await expectEqual(deputy.post(page, ["substitute": school.mother.text]).status, .unprocessableContent)
            for _ in 1...2 {
                let after: String = try await deputy.plainPage(deputy.post(page, ["substitute": school.stranger.text]).location ?? "")
                for words in ["не на все уроки", "Химия", "Чужих тоже отсутствует"] { #expect(after.contains(words), "\(words)") }
            }
            _ = try await deputy.post(page, ["substitute": school.classTeacher.text])
            try await expectEqual(days(of: school.stranger), ["2026-11-20", "2026-12-04"])
            let held: UUID = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-20")), number: 3).lessonID
            _ = try await school.reader(school.stranger, client).post("/journal/lessons/\(held.text)", ["topic": "Корень"])
            let undone: String = try await deputy.plainPage(deputy.post(page, ["withdrawn": school.stranger.text]).location ?? "")
            #expect(undone.contains("Уже проведённые уроки"))
            try await expectEqual(days(of: school.stranger), ["2026-11-20"])
            try await expectEqual(days(of: school.biologist), [])
            try await expectEqual(days(of: school.classTeacher), ["2026-11-25", "2026-11-27", "2026-12-02"])
        }
    }
}
