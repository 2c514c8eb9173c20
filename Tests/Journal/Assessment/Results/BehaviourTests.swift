import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// «Поведение», a result without a subject. Today is Friday, 20 November 2026.
@Suite("Behaviour", .serialized, .database(JournalService.migrations)) struct BehaviourTests {
    private let school = School()
    private var results: String { "/journal/classes/\(school.schoolClass.text)/results" }

    @Test("FM-9: the class teacher sets it on the school's scale; no subject teacher does, and the family reads it") func scale()
        async throws
    {
        try await school.story { [school, results] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let field = "cell-\(school.masha.text)"
            func form(_ value: String) -> [String: String] {
                ["subject": Behaviour.subject, "year": "2026", "part": "1", "was-\(field)": "", field: value]
            }
            try await expect(classTeacher.get(results).body.contains("\(Behaviour.subject.percentEncoded)&amp;year=2026&amp;part=1"))
            try await expectEqual(classTeacher.get(results + "?subject=" + Behaviour.subject.percentEncoded).status, .ok)
            try await expect(classTeacher.post(results, form("5")).body.contains("зач, незач"))
            try await expectEqual(school.reader(school.biologist, client).post(results, form("незач")).status, .notFound)
            try await expectEqual(classTeacher.post(results, form("зачёт")).status, .seeOther)

            let director = try await school.reader(school.director, client)
            let rules = [
                "five": "4,5", "four": "3,5", "three": "2,5", "fewestMarks": "3", "mostMissed": "50", "behaviour": "words",
                "retakes": "better",
            ]
            let path = "/journal/schools/\(school.school.text)/assessment-rules"
            try await expectEqual(director.post(path, rules).status, .seeOther)
            // A form that does not ask about them leaves them as they are.
            try await expectEqual(director.post(path, rules.filter { $0.key != "behaviour" && $0.key != "retakes" }).status, .seeOther)
            var again = form("неуд дрался")
            again["was-\(field)"] = "зач"
            try await expectEqual(classTeacher.post(results, again).status, .seeOther)
            try await expectEqual(school.database.rows("select subject || ' ' || value from result", as: String.self), ["Поведение неуд"])
            try await expectEqual(school.database.rows("select retakes from assessment_rule", as: String.self), ["better"])
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let card = try await mother.get("/journal/children/\(school.masha.text)/results?open=all").body
            #expect(card.contains("неуд") && !card.contains("дрался"))
        }
    }
}
