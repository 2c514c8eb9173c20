import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Service
import Postgres
import Support
import Testing
import Web

@testable import Notifier

/// SE-22: what organisations and authorities tell everybody, and what they hold.
@Suite("News and events", .database(NotifierService.migrations)) struct NewsTests {
    private static func story(_ title: String, _ more: [(String, String)] = []) -> [(String, String)] {
        [("headline", title), ("text", "Первая строка\nВторая строка")] + more
    }

    @Test("SE-22: news is read by whoever is signed in, newest first and by organisation, until its school takes it back")
    func news() async throws {
        let school = TalkingSchool(seed: 11)
        try await school.story { browsers in
            let first = try await browsers.of(school.person(.director))
            let second = try await browsers.of(school.person(.director, of: 1))
            let mother = try await browsers.of(school.mother(0))
            let pupil = try await browsers.of(school.pupil(2))
            try await expect(mother.get("/notifier/news").body.contains("Новостей пока нет"))
            let published = try await first.post("/notifier/news", Self.story("Мы открыли <музей>"))
            expectEqual(published.status, .seeOther)
            let address = String(published.location.prefix { $0 != "?" })
            try await expectEqual(second.post("/notifier/news", Self.story("Победа в олимпиаде")).status, .seeOther)
            // Nobody was written to, and everybody finds both, of whichever school he is.
            for reader in [mother, pupil] {
                let body = try await reader.get("/notifier/news").body
                let older = try #require(body.range(of: "Мы открыли"))
                let newer = try #require(body.range(of: "Победа в олимпиаде"))
                #expect(newer.lowerBound < older.lowerBound)
                expect(body.contains("Первая строка") && !body.contains("Вторая строка") && !body.contains("/notifier/news/new"))
                try await expect(reader.get(address).body.contains("Вторая строка"))
            }
            let own = try await mother.get("/notifier/news?from=\(school.schools[1].text)").body
            #expect(own.contains("Победа в олимпиаде") && !own.contains("Мы открыли"))
            try await expect(mother.get("/notifier/unread", accept: "application/json").body.contains("\"count\":0"))

            try await expectEqual(second.post("\(address)/end").status, .notFound)
            try await expectEqual(mother.post("/notifier/news", Self.story("Слух")).status, .notFound)
            try await expectEqual(first.post("\(address)/end").status, .seeOther)
            try await expectEqual(mother.get(address).status, .notFound)
            try await expect(first.get(address).body.contains("Новость отозвана"))
            try await expect(!mother.get("/notifier/news").body.contains("Мы открыли"))
        }
    }

    @Test("The operator writes for the authorities, a director only for his school; what is wrong stands beside its field")
    func authorities() async throws {
        let school = TalkingSchool(seed: 12)
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let keeper = try await browsers.of(school.person(.operatorOfSystem))
            let forRegion = [("from", "regionalOperator"), ("authority", "Центр «Детство»")]
            try await expectEqual(director.post("/notifier/news", Self.story("Сертификаты", forRegion)).status, .badRequest)
            try await expect(!director.get("/notifier/news/new").body.contains("Региональный оператор"))
            let refused = try await keeper.post("/notifier/news", Self.story("", [("from", "authority"), ("authority", " ")]))
            expectEqual(refused.status, .unprocessableContent)
            for words in ["Напишите заголовок", "Напишите название органа", "Вторая строка"] {
                #expect(refused.body.contains(words), "\(words)")
            }
            try await expectEqual(keeper.post("/notifier/news", Self.story("Сертификаты", forRegion)).status, .seeOther)
            try await expectEqual(director.post("/notifier/news", Self.story("Ёлка")).status, .seeOther)
            let page = try await browsers.of(school.mother(0)).json("/notifier/news")
            let rows = try #require(page["rows"] as? [[String: Any]])
            expectEqual(rows.compactMap { $0["title"] as? String }, ["Ёлка", "Сертификаты"])
            expectEqual((rows.last?["note"] as? String)?.hasPrefix("Центр «Детство» · "), true)
        }
    }

    @Test("SE-22: an event has day, place and whom it is for, goes into a calendar, changes there, and says that it will not take place")
    func events() async throws {
        let school = TalkingSchool(seed: 13)
        let tomorrow = SchoolZone.moscow.day(of: Date()) + 1
        func event(_ ends: String = "20:00", place: String = "Актовый зал") -> [(String, String)] {
            [
                ("headline", "День открытых дверей"), ("day", tomorrow.iso), ("begins", "18:30"), ("ends", ends), ("place", place),
                ("people", "будущие первоклассники и родители"), ("text", ""),
            ]
        }
        let good = event()
        let late = event("18:00", place: "")
        let moved = event(place: "Спортзал")
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let other = try await browsers.of(school.person(.director, of: 1))
            // Of the other school.
            let mother = try await browsers.of(school.mother(2))
            let refused = try await director.post("/notifier/events", late)
            expect(refused.status == .unprocessableContent && refused.body.contains("будущие первоклассники"))
            for words in ["позже начала", "где это будет"] { #expect(refused.body.contains(words), "\(words)") }
            let held = try await director.post("/notifier/events", good)
            expectEqual(held.status, .seeOther)
            let address = String(held.location.prefix { $0 != "?" })
            let list = try await mother.get("/notifier/events").body
            for words in ["День открытых дверей", "18:30–20:00", "Актовый зал", "будущие первоклассники", "Школа 1"] {
                #expect(list.contains(words), "\(words)")
            }
            let page = try await mother.get(address).body
            #expect(page.contains("\(address)/calendar.ics") && !page.contains("\(address)/change"))
            let calendar = try await mother.get("\(address)/calendar.ics").body
            let day = tomorrow.iso.replacing("-", with: "")
            for line in ["DTSTART:\(day)T153000Z", "DTEND:\(day)T170000Z", "LOCATION:Актовый зал", "SUMMARY:День открытых дверей"] {
                #expect(calendar.contains(line + "\r\n"), "\(line)")
            }

            try await expect(director.get("\(address)/change").body.contains("value=\"18:30\""))
            try await expectEqual(other.get("\(address)/change").status, .notFound)
            try await expectEqual(other.post("\(address)/change", moved).status, .notFound)
            for _ in 1...2 { try await expectEqual(director.post("\(address)/change", moved).status, .seeOther) }
            let changed = try await mother.get("\(address)/calendar.ics").body
            #expect(changed.contains("LOCATION:Спортзал\r\n") && changed.contains("SEQUENCE:1\r\n"))
            #expect(changed.contains("LAST-MODIFIED:") && !calendar.contains("LAST-MODIFIED:"))
            try await expectEqual(other.post("\(address)/end").status, .notFound)
            try await expectEqual(director.post("\(address)/end").status, .seeOther)
            try await expect(mother.get("/notifier/events").body.contains("не состоится"))
            try await expect(!mother.get(address).body.contains("calendar.ics"))
            try await expect(mother.get("\(address)/calendar.ics").body.contains("STATUS:CANCELLED"))
            try await expect(mother.get("\(address)/calendar.ics").body.contains("SUMMARY:Отменено: "))
            try await expectEqual(director.post("\(address)/change", good).status, .conflict)
            try await school.database.execute(
                "update school_event set cancelled_at = null, begins_at = now() - interval '2 hours', ends_at = now() - interval '1 hour'")
            for action in ["change", "end"] { try await expectEqual(director.post("\(address)/\(action)", good).status, .conflict) }
        }
    }
}
