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

/// A year that was not passed, from the list of results to the second attempt. Today is Friday, 20 November 2026.
@Suite("Subjects to retake", .serialized, .database(JournalService.migrations)) struct DebtTests {
    private let school = School()

    @Test("FM-10: a 2 for the year has two dated attempts; a pass takes its place before the family's eyes") func attempts() async throws {
        try await school.story { [school] client in
            let list =
                "pupil_number,year,grade,part,subject,value\nP1,2025,6,year,Алгебра,2\nP1,2025,6,year,Музыка,5\nP2,2025,6,year,Алгебра,3\n"
            _ = try await school.database.transaction { [school] tx in
                try ImportResults(table: NamedRows(text: list)).run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
            }
            let home = "/journal/schools/\(school.school.text)/debts"
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let years = "/journal/children/\(school.masha.text)/results/all-years"
            let page = try await director.get(home)
            expect(page.status == .ok && page.body.contains("Белова") && !page.body.contains("Агапов") && !page.body.contains("Музыка"))
            try await expect(mother.get(years).body.contains("школа назначит день"))
            let id = try await school.database.rows("select id from result where value = '2'", as: UUID.self)[0]
            let debt = "\(home)/\(id.text)"
            for (form, field) in [
                (["value-1": "4"], "day-1"), (["day-1": "2026-11-23", "day-2": "2026-11-20"], "day-2"),
                (["day-1": "2026-11-23", "value-1": "семь"], "value-1"),
            ] {
                let wrong = try await director.post(debt, form)
                expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"\(field)-\(id.text)-wrong\""), "\(field)")
            }
            // A 1 is a mark where the school says so.
            let one = ["day-1": "2026-11-16", "value-1": "1"]
            try await expectEqual(director.post(debt, one).status, .unprocessableContent)
            for givesOnes in [true, false] {
                try await school.database.transaction { [school] tx in
                    try AssessmentRules(givesOnes: givesOnes).save(school: school.school, in: tx)
                }
                try await expectEqual(director.post(debt, one).status, givesOnes ? .seeOther : .unprocessableContent)
            }
            try await expectEqual(school.database.rows("select value from debt_attempt", as: String.self), ["1"])
            try await expectEqual(director.post(debt, ["day-1": "2026-11-16", "value-1": "2", "day-2": "2026-11-23"]).status, .seeOther)
            try await expect(mother.get(years).body.replacing("\u{A0}", with: " ").contains("можно сдать 23 ноября"))
            let passed = ["day-1": "2026-11-16", "value-1": "2", "day-2": "2026-11-23", "value-2": "3"]
            for _ in 1...2 { try await expectEqual(director.post(debt, passed).status, .seeOther) }
            let read = try await mother.get(years).body
            expect(read.contains("исправлено с 2 на 3") && read.contains("задолженность сдана 23.11") && !read.contains("можно сдать"))
            try await expectEqual(
                school.database.rows("select max(version) from result where subject = 'Алгебра' and value = '3'", as: Int.self),
                [2])
            try await expectEqual(school.reader(school.biologist, client).get(home).status, .notFound)
            try await expectEqual(director.post("\(home)/\(UUID.v7().text)", passed).status, .notFound)
        }
    }

    @Test("MV-8: a failed final result is one debt, whatever the year's is, and a pass corrects what has failed")
    func finalResult() async throws {
        try await school.story { [school] client in
            let list = """
                pupil_number,year,grade,part,subject,value
                P1,2025,9,year,Алгебра,3
                P1,2025,9,final,Алгебра,2
                P2,2025,9,year,Алгебра,2
                P2,2025,9,final,Алгебра,2
                """
            _ = try await school.database.transaction { [school] tx in
                try ImportResults(table: NamedRows(text: list))
                    .run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
            }
            let home = "/journal/schools/\(school.school.text)/debts"
            let director = try await school.reader(school.director, client)
            let page: String = try await director.get(home).body
            let ids: [String] = page.matches(of: /id="debt-([0-9a-f-]{36})"/).map { String($0.output.1) }
            expect(ids.count == 2 && page.contains("Белова") && page.contains("Агапов"))
            let passed: [String: String] = ["day-1": "2026-11-16", "value-1": "4"]
            for id in ids { try await expectEqual(director.post("\(home)/\(id)", passed).status, .seeOther) }
            let values: [String] = try await school.database.rows(
                "select value from result where grade = 9 order by 1", as: String.self)
            expectEqual(values, ["3", "4", "4", "4"])
        }
    }

    @Test("MV-9: a debt of any year is shown and can be settled, unless its grade was repeated") func longAgo()
        async throws
    {
        try await school.story { [school] client in
            let list = """
                pupil_number,year,grade,part,subject,value
                P1,2023,4,year,Музыка,2
                P1,2024,5,year,Музыка,4
                P2,2023,5,year,Музыка,2
                P2,2024,5,year,Музыка,3
                """
            _ = try await school.database.transaction { [school] tx in
                try ImportResults(table: NamedRows(text: list))
                    .run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
            }
            let home = "/journal/schools/\(school.school.text)/debts"
            let director = try await school.reader(school.director, client)
            let page: String = try await director.get(home).body
            #expect(page.contains("Белова") && !page.contains("Агапов"))
            let id: UUID = try await school.database.rows("select id from result where grade = 4", as: UUID.self)[0]
            let passed: [String: String] = ["day-1": "2026-11-16", "value-1": "3"]
            try await expectEqual(director.post("\(home)/\(id.text)", passed).status, .seeOther)
            let values: [String] = try await school.database.rows(
                "select value from result where grade = 4", as: String.self)
            expectEqual(values, ["3"])
        }
    }
}
