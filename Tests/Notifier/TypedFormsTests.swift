import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// What Notifier's forms make of what people and programs type.
@Suite("What is typed into forms", .database(NotifierService.migrations)) struct TypedFormsTests {
    @Test("An event takes its day and times as people write them")
    func event() async throws {
        let school = TalkingSchool(seed: 31)
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let day = SchoolZone.moscow.day(of: Date()) + 10
            let written = day.iso.split(separator: "-").reversed().joined(separator: ".")
            let held = try await director.post(
                "/notifier/events",
                [("headline", "Ярмарка"), ("day", written), ("begins", "9-30"), ("ends", "11 00"), ("place", "Двор"), ("people", "Все")])
            expectEqual(held.status, .seeOther)
            let form = try await director.get(String(held.location.prefix { $0 != "?" }) + "/change").body
            for value in [day.iso, "09:30", "11:00"] { #expect(form.contains("value=\"\(value)\""), "\(value)") }
        }
    }

    @Test("A class that cannot be read does not send an announcement to the whole school")
    func unreadableClass() async throws {
        let school = TalkingSchool(seed: 32)
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let until = (SchoolZone.moscow.day(of: Date()) + 10).iso
            let refused = try await director.post(
                "/notifier/announcements",
                [("headline", "Собрание"), ("text", "В актовом зале"), ("people", "guardians"), ("until", until), ("class", "7Б")])
            expectEqual(refused.status, .unprocessableContent)
            #expect(refused.body.contains("Выберите из списка") && refused.body.contains("В актовом зале"))
            try await expectEqual(school.database.rows("select count(*) from announcement", as: Int.self), [0])
        }
    }

    @Test("An appeal without an addressee comes back with its text, and a search that is too long says so")
    func shownErrors() async throws {
        let school = TalkingSchool(seed: 33)
        try await school.story { browsers in
            let mother = try await browsers.of(school.mother(0))
            let refused = try await mother.post("/notifier/appeals", [("subject", "Обеды"), ("text", "Почему без супа?")])
            expectEqual(refused.status, .unprocessableContent)
            #expect(refused.body.contains("id=\"addressee-wrong\"") && refused.body.contains("Почему без супа?"))
            let search = try await mother.get("/notifier/messages?words=" + String(repeating: "a", count: 201))
            expect(search.status == .ok && search.body.contains("не больше 200 знаков"))
        }
    }
}
