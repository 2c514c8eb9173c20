import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal

/// What people type into the forms about lessons, notes and portfolios. Today is Friday, 20 November 2026.
@Suite("Typing into the journal", .serialized, .database(JournalService.migrations)) struct LessonFormTests {
    private let school = School()

    @Test("a topic, a homework or a work's name that is too long is refused whole, and nothing typed is lost") func tooLong() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            for (field, maximum) in [("topic", 500), ("homework", 500), ("work", 200), ("work-2", 200)] {
                let text = String(repeating: "я", count: maximum + 1)
                let refused = try await teacher.post(school.lesson, [field: text, "cell-\(school.masha.text)": "5"])
                expect(refused.status == .unprocessableContent && refused.body.contains("id=\"\(field)-wrong\""), "\(field)")
                let kept = field.hasPrefix("work") ? "value=\"\(text)\"" : ">\(text)</textarea>"
                #expect(refused.body.contains(kept) && refused.body.contains("value=\"5\""), "\(field)")
            }
            try await expectEqual(school.database.rows("select count(*) from lesson", as: Int.self), [0])
        }
    }

    @Test("a lesson takes a day as people write it, and sent twice with spare spaces it is nobody's disagreement") func tidied()
        async throws
    {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let form = ["topic": " Строение  клетки", "was-topic": "", "homework": "§ 12", "due": "27.11.2026", "was-due": ""]
            for _ in 1...2 { try await expectEqual(teacher.post(school.lesson, form).status, .seeOther) }
            let page = try await teacher.get(school.gradebook + School.biology).body
            #expect(page.contains("value=\"Строение клетки\"") && page.contains("value=\"2026-11-27\""))
        }
    }

    @Test("a subject that cannot be read opens no other gradebook") func unreadableSubject() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            for page in ["gradebook", "register"] {
                let address = "/journal/classes/\(school.schoolClass.text)/\(page)"
                try await expectEqual(teacher.get(address).status, .ok)
                for subject in ["", String(repeating: "x", count: 501)] {
                    try await expectEqual(teacher.get("\(address)?subject=\(subject)").status, .notFound)
                }
            }
        }
    }

    @Test("JR-15: only «both», to the letter, lets the pupil read a teacher's words") func readers() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            for (number, readers) in [nil, "", "parents", "Both", " both", "yes", "both"].enumerated() {
                var form = ["text": "Слова \(number)"]
                form["for"] = readers
                try await expectEqual(teacher.post("/journal/children/\(school.masha.text)/remarks", form).status, .seeOther)
                try await expect(mother.get(school.diary).body.contains("Слова \(number)"))
                try await expectEqual(pupil.get(school.diary).body.contains("Слова \(number)"), readers == "both", "\(number)")
            }
        }
    }

    @Test("homework for a pupil who cannot be read is not given to everybody") func unreadablePupil() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let refused = try await teacher.post(school.lesson + "/homework", ["text": "Доклад", "pupil": "Маша"])
            expect(refused.status == .unprocessableContent && refused.body.contains("class=\"wrong\"") && refused.body.contains("Доклад"))
            try await expectEqual(school.database.rows("select count(*) from homework_task", as: Int.self), [0])
        }
    }

    @Test("a note for a lesson that no day has does not become one for the whole day") func unknownLesson() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let address = "/journal/children/\(school.masha.text)/absence"
            let refused = try await mother.post(address, ["from": "25.11.2026", "first": "15"])
            expect(refused.status == .unprocessableContent && refused.body.contains("id=\"first-wrong\""))
            try await expectEqual(mother.post(address, ["from": "25.11.2026"]).status, .seeOther)
            try await expectEqual(school.database.rows("select from_on from absence_note", as: Day.self).map(\.iso), ["2026-11-25"])
        }
    }

    @Test("a portfolio neither cuts a way of taking part nor drops the result of a round that is not there") func portfolio() async throws {
        try await school.story { [school] client in
            let director = try await school.reader(school.director, client)
            let section = ["title": "Турниры", "round-1": "Школа", "forms": "очно, " + String(repeating: "я", count: 61)]
            let long = try await director.post("/journal/schools/\(school.school.text)/portfolio-points", section)
            expect(long.status == .unprocessableContent && long.body.contains("id=\"forms-new-wrong\""))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let achievement = ["title": "Олимпиада", "day": "2026-11-12", "round": "9"]
            let far = try await mother.post("/journal/children/\(school.masha.text)/new-achievement", achievement)
            expect(far.status == .unprocessableContent && far.body.contains("id=\"round-wrong\""))
        }
    }
}
