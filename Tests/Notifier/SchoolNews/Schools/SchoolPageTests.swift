import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// NT-08: what a school tells everybody, without a sign-in too.
@Suite("Public pages of schools", .database(NotifierService.migrations)) struct SchoolPageTests {
    private static let parts = SchoolPage.Part.allCases.map { ("shows", $0.rawValue) }

    /// What the other services tell of a school.
    private func tell(of school: TalkingSchool) async throws {
        let id = school.schools[0]
        let menu = MenuPublished(
            menuID: .v7(), version: 1, schoolID: id, day: school.today,
            meals: [MenuMeal(meal: "lunch", name: "Обед № 2", price: Money(kopecks: 10_450), dishes: ["Борщ", "Котлета рубленая"])])
        let hours = SchoolHoursChanged(
            schoolID: id, version: 1,
            bells: [BellTime(shift: 1, number: 1, startsAt: TimeOfDay("8:30") ?? .midnight, endsAt: TimeOfDay("9:15") ?? .midnight)],
            holidays: [SchoolHolidays(first: school.today + 3, last: school.today + 3, name: "День школы")])
        try await school.database.transaction { tx in
            let contacts = [SchoolContact(question: "Качество питания", name: "Ольга Повар", phone: "+7 916 000-00-01")]
            try Directory.apply(
                [
                    Told(
                        SchoolChanged(
                            schoolID: id, version: 2, name: "Школа 1", timeZone: "Europe/Moscow", modules: [], contacts: contacts))
                ], in: tx)
            // Again changes nothing.
            for _ in 1...2 {
                try WhatSchoolsTell.remember(menus: [Received(menu)], at: Date(), in: tx)
                try WhatSchoolsTell.remember(hours: [Received(hours)], in: tx)
            }
        }
    }

    @Test("a page that the school has opened is read by anybody: contacts, bells, holidays, menu and public news, and nothing else")
    func open() async throws {
        let school = TalkingSchool(seed: 31)
        let page = "/notifier/schools/\(school.schools[0].text)"
        try await school.story { browsers in
            try await tell(of: school)
            let director = try await browsers.of(school.person(.director))
            let anybody = Browser(client: browsers.client, token: "")
            try await expectEqual(anybody.get(page).status, .notFound)
            try await expect(anybody.get("/notifier/schools").body.contains("Пока ни одна школа"))
            let story = [("text", "Текст новости")]
            try await expectEqual(director.post("/notifier/news", story + [("headline", "Только для своих")]).status, .seeOther)
            let told = try await director.post("/notifier/news", story + [("headline", "Для всех"), ("public", "yes")])

            let refused = try await director.post(page + "/page", [("open", "yes"), ("about", "Не теряется")] + Self.parts)
            expect(refused.status == .unprocessableContent && refused.body.contains("Напишите, где находится школа."))
            #expect(refused.body.contains("Не теряется"))
            let form = [("open", "yes"), ("address", "Набережная, 12"), ("about", "Канцелярия открыта с 9:00.")]
            try await expectEqual(director.post(page + "/page", form + Self.parts).status, .seeOther)

            let seen = try await anybody.get(page)
            expectEqual(seen.status, .ok)
            for words in [
                "Школа 1", "Набережная, 12", "Канцелярия", "Качество питания", "Ольга Повар", "8:30–9:15", "День школы", "Обед № 2", "Борщ",
                "Для всех",
            ] {
                #expect(seen.body.contains(words), "\(words)")
            }
            #expect(!seen.body.contains("Только для своих"))
            // Nobody else of the school is named.
            for person in school.people { #expect(!seen.body.contains(person.name.surname), "\(person.name.full)") }
            try await expect(anybody.get("/notifier/schools").body.contains("Школа 1"))

            // What is taken back or not ticked is gone at once.
            try await expectEqual(director.post(String(told.location.prefix { $0 != "?" }) + "/end").status, .seeOther)
            try await expectEqual(director.post(page + "/page", form + [("shows", "bells")]).status, .seeOther)
            let less = try await anybody.get(page).body
            #expect(less.contains("8:30–9:15"))
            for words in ["Для всех", "Ольга Повар", "День школы", "Обед № 2"] { #expect(!less.contains(words), "\(words)") }
            try await expectEqual(director.post(page + "/page", [("address", "Набережная, 12")]).status, .seeOther)
            try await expectEqual(anybody.get(page).status, .notFound)
        }
    }

    @Test("SC-04: the page goes with the informer and comes back with it, and a school that never named the module keeps its page")
    func informer() async throws {
        let school = TalkingSchool(seed: 39)
        let id = school.schools[0]
        let page = "/notifier/schools/\(id.text)"
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let anybody = Browser(client: browsers.client, token: "")
            try await expectEqual(director.post(page + "/page", [("open", "yes"), ("address", "Набережная, 12")]).status, .seeOther)
            let steps = [(["canteen"], true), (["canteen", "no-informer"], false), (["canteen", "informer"], true)]
            for (step, (modules, isOn)) in steps.enumerated() {
                let changed = SchoolChanged(
                    schoolID: id, version: Int64(step + 2), name: "Школа 1", timeZone: "Europe/Moscow", modules: modules, contacts: [])
                _ = try await school.database.transaction { try Directory.apply([Told(changed)], in: $0) }
                RecentSchools.shared.forget(id)
                try await expectEqual(anybody.get(page).status, isOn ? .ok : .notFound)
                try await expectEqual(anybody.get("/notifier/schools").body.contains("Школа 1"), isOn)
                try await expect(director.get(page + "/page").body.contains("«Информер» отключён") != isOn)
            }
        }
    }

    @Test("only those who speak for the school decide about its page") func strangers() async throws {
        let school = TalkingSchool(seed: 32)
        let page = "/notifier/schools/\(school.schools[0].text)/page"
        try await school.story { browsers in
            for person in [school.mother(0), school.pupil(0), school.person(.nurse), school.person(.director, of: 1)] {
                let stranger = try await browsers.of(person)
                try await expectEqual(stranger.get(page).status, .notFound)
                try await expectEqual(stranger.post(page, [("open", "yes"), ("address", "Чужая")]).status, .notFound)
            }
            try await expectEqual(browsers.of(school.person(.secretary)).get(page).status, .ok)
            try await expect(browsers.of(school.person(.secretary)).get("/notifier/news").body.contains("href=\"\(page)\""))
        }
    }
}
