import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Edits of trips", .database(NotifierService.migrations)) struct TripEditTests {
    private func check(_ text: String, has phrases: [String], sourceLocation: SourceLocation = #_sourceLocation) {
        let plain: String = text.replacing("\u{a0}", with: " ")
        #expect(phrases.filter { !plain.contains($0) } == [], sourceLocation: sourceLocation)
    }

    @Test("ID-35: the form refuses a price for a trip that reaches the school's closing day, and the family's page says so")
    func closing() async throws {
        try await TalkingSchool(seed: 9001).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let mother: TripClass.Adult = try await trip.adult(of: trip.school.pupil(0).id)
            let closing: Day = SchoolZone.moscow.day(of: Date()) + 10
            try await trip.school.database.execute("update directory_school set closed_on = \(closing)")
            try await check(mother.browser.get(trip.address).body, has: ["день закрытия школы"])
            try await check(trip.teacher.post("/notifier/trips", TripClass.form()).body, has: ["день закрытия школы"])
            for changes in [["price": ""], ["from": (closing - 1).iso]] {
                try await expectEqual(trip.teacher.post("/notifier/trips", TripClass.form(changes)).status, .seeOther)
            }
        }
    }

    @Test("PO-3, AC-06: page, home and e-mails name the child, the price, the change and the balance to those who may know")
    func card() async throws {
        try await TalkingSchool(seed: 9001).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let database: Database = trip.school.database
            let pupil: TalkingSchool.Person = trip.school.pupil(0)
            let mother: TripClass.Adult = try await trip.adult(of: pupil.id)
            let aunt: TripClass.Adult = try await trip.adult(of: pupil.id, [.messages], isLegal: false)
            try await database.execute(
                """
                insert into contact (person_id, email, email_confirmed, language, version)
                values (\(mother.id), 'mother@example.org', true, 'ru', 1), (\(aunt.id), 'aunt@example.org', true, 'en', 1)
                """)
            try await database.execute(
                """
                insert into child_account (child_id, balance_kopecks, spent_kopecks, day, version)
                values (\(pupil.id), 50000, 0, \(trip.school.today), 1)
                """)
            func mail(to reader: UUID) async throws -> String {
                try await database.rows("select l::text from letter l where person_id = \(reader) and state = 'waiting'", as: String.self)
                    .joined()
            }
            func hear(paid roubles: Int64, version: Int64) async throws {
                let place: TripPlaceChanged = try #require(try await trip.places()[pupil.id])
                let payment = TripPaymentChanged(
                    placeID: place.placeID, version: version, personID: pupil.id, paid: Money(roubles: roubles), unpaid: .zero, at: Date())
                try await database.transaction { try TripPayment.remember(Received(payment), in: $0) }
                try await database.execute("update child_account set balance_kopecks = \(Money(roubles: 1_000 - roubles))")
            }
            try await check(mother.browser.get(trip.address).body, has: ["останется 50 ₽"])
            try await trip.teacher.post(trip.address, TripClass.form(["price": "700"]))
            let short: [String] = [pupil.name.given, "с 450 ₽ до 700 ₽", "не хватает 200 ₽", "\(pupil.id.text)/top-up"]
            try await check(mail(to: mother.id), has: short)
            for address in [trip.address, "/notifier/home"] { try await check(mother.browser.get(address).body, has: short) }
            let english: String = try await mail(to: aunt.id)
            #expect(english.contains(/[A-Z][a-z]+[ \u{a0}\d]*, 9:00–14:00/) && !english.contains("₽"))
            for reader in [aunt.browser, try await browsers.of(pupil)] {
                let page: String = try await reader.get(trip.address).body
                #expect(!page.contains("₽"))
            }

            try await mother.say(true, terms: 2)
            try await hear(paid: 700, version: 1)
            let edit: [(String, String)] = TripClass.form(["price": "600", "place": "Планетарий, вход со двора", "review": "yes"])
            try await check(trip.teacher.post(trip.address, edit).body, has: ["Это уточнение", "value=\"600\""])
            try await expectEqual(trip.places()[pupil.id]?.owed, Money(roubles: 700))
            for _ in 1...2 { try await trip.teacher.post(trip.address, edit + [("rewording", "correction")]) }
            try await expectEqual(trip.published().map(\.owed), [Money(roubles: 700), Money(roubles: 600)])
            let corrected: String = try await mail(to: mother.id)
            check(corrected, has: ["было «Планетарий», стало «Планетарий, вход со двора»", "в силе", "100 ₽", "составит 400 ₽"])
            #expect(!corrected.contains("выросла") && !corrected.contains("Ответить"))
            try await hear(paid: 600, version: 2)
            try await trip.teacher.post(trip.address, edit + [("deadline", (trip.school.today + 1).iso)])
            try await check(mail(to: mother.id), has: ["отзыва согласия перенесён", "в силе"])
            try await trip.teacher.post("\(trip.address)/end")
            try await check(mail(to: mother.id), has: ["Отменено", "600 ₽", "Остаток составит"])
            try await hear(paid: 0, version: 3)
            for address in ["/notifier/home", trip.address] {
                try await check(mother.browser.get(address).body, has: ["возвращено 600 ₽"])
            }
        }
    }

    @Test("PO-3: a card sums up the edits, rewritten texts keep a consent, and a finished trip is no news") func summary() async throws {
        try await TalkingSchool(seed: 9006).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let mother: TripClass.Adult = try await trip.adult(of: trip.school.pupil(0).id)
            let classmate: UUID = try #require(
                trip.school.people.first { $0.home?.schoolClass == trip.school.classes[0].id && $0.id != mother.child }?.id)
            let silent: TripClass.Adult = try await trip.adult(of: classmate)
            try await mother.say(true)
            var fields: [String: String] = [:]
            for (field, value, news) in [
                ("notes", "Взять воду", "Изменились пояснения"), ("consent", "Вернётся сам", "Изменился текст согласия"),
                ("price", "400", "с 450 ₽ до 400 ₽"), ("price", "300", "с 450 ₽ до 300 ₽"), ("price", "", "стоило 450 ₽"),
                ("returns", "18:00", "–18:00"), ("returns", "14:00", "–18:00"),
                ("deadline", (trip.school.today + 1).iso, "перенесён"),
                ("deadline", (trip.school.today + 3).iso, "на \((trip.school.today + 3).day) "),
            ] {
                fields[field] = value
                try await trip.teacher.post(trip.address, TripClass.form(fields))
                try await check(mother.browser.get("/notifier/home").body, has: [news])
            }
            try await check(mother.browser.get(trip.address).body, has: ["Вернётся сам", "с 400 ₽ до 300 ₽"])
            try await expectEqual(trip.counts(), [1, 0, 2])

            try await trip.school.database.execute("update question set closes_at = now() - interval '6 hours'")
            for (hours, isNews) in [(4.0, true), (6.0, false)] {
                try await trip.school.database.execute("update trip set begins_at = \(Date() - hours * 3_600)")
                let news: [[String: Any]] = try await silent.browser.awaited(at: "/trips/")
                #expect(news.isEmpty != isNews)
            }
        }
    }

    @Test("PO-2: a top-up is offered where the trip takes the money for lunches or for another due") func reserve() async throws {
        try await TalkingSchool(seed: 9004).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let database: Database = trip.school.database
            let child: UUID = trip.school.pupil(0).id
            let mother: TripClass.Adult = try await trip.adult(of: child)
            let today: Day = trip.school.today
            let topUp: String = "\(child.text)/top-up"
            try await database.execute(
                """
                insert into child_account (child_id, balance_kopecks, spent_kopecks, day, version)
                values (\(child), 69000, 0, \(today), 1)
                """)
            let bill: Notice.Bill = Notice.Bill(tillName: "", items: [], amount: Money(roubles: 80))
            let lunch: Notice = Notice(
                id: .v7(), childID: child, schoolID: nil, day: today, at: Date(), audience: .family, topic: .meals,
                facts: .purchase(bill, kind: .collective, meal: "lunch"), version: 1)
            try await database.transaction { try Notice.tell([lunch], in: $0) }
            try await expect(!mother.browser.get(trip.address).body.contains(topUp))
            try await database.execute("update child_account set balance_kopecks = 50000")
            try await check(mother.browser.get(trip.address).body, has: ["останется 50 ₽", "80 ₽ в день", "\(topUp)?amount=800"])
            let due: UnpaidDue = UnpaidDue(dueID: .v7(), serviceID: .v7(), what: "Хор", amount: Money(roubles: 700), day: today)
            try await database.execute("insert into child_dues values (\(child), \(JSON([due])), 1)")
            try await check(mother.browser.get(trip.address).body, has: ["ещё 700 ₽", "\(topUp)?amount=1500"])
        }
    }

    @Test("PO-3: new terms withdraw the alert of a consent, and a cancellation that of a refusal too") func outdated() async throws {
        try await TalkingSchool(seed: 9005).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let mother: TripClass.Adult = try await trip.adult(of: trip.school.pupil(0).id)
            let father: TripClass.Adult = try await trip.adult(of: mother.child)
            func authors() async throws -> Set<UUID> {
                Set(try await trip.school.database.rows("select changed_by from family_change where due_at is not null", as: UUID.self))
            }
            try await mother.say(true)
            try await father.say(false)
            try await expectEqual(authors(), [mother.id, father.id])
            try await trip.teacher.post(trip.address, TripClass.form(["price": "700"]))
            try await expectEqual(authors(), [father.id])
            try await trip.teacher.post("\(trip.address)/end")
            try await expectEqual(authors(), [])
        }
    }

    @Test("PO-3: a refusal comes back when a mistake is undone, and a trip that has returned takes no edit")
    func mistakes() async throws {
        try await TalkingSchool(seed: 9002).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let child: UUID = trip.school.pupil(0).id
            let mother: TripClass.Adult = try await trip.adult(of: child)
            let father: TripClass.Adult = try await trip.adult(of: child)
            try await father.say(false)
            try await trip.grant(father.id, child, [], version: 2)
            try await mother.say(true)
            try await trip.paper("no", for: child)
            try await check(trip.teacher.get(trip.address).body, has: ["name=\"review\""])
            try await expectEqual(trip.paper("yes", for: child), .unprocessableContent)
            try await trip.teacher.post("\(trip.address)/paper", [("pupil", child.text), ("paper", "yes"), ("terms", "1")])
            for counts in [[0, 1, 2], [1, 0, 2]] {
                try await trip.paper("remove", for: child)
                try await expectEqual(trip.counts(), counts)
            }
            try await trip.grant(father.id, child, Topic.allCases, version: 3)
            try await trip.follow()
            try await expectEqual(trip.places()[child]?.ended, true)

            let today: Day = trip.school.today
            try await trip.school.database.execute("update trip set from_on = \(today - 1), until_on = \(today), returns_at = '00:00'")
            try await expectEqual(trip.teacher.post(trip.address, TripClass.form()).status, .conflict)
            try await expectEqual(trip.teacher.get("\(trip.address)/edit").status, .conflict)
        }
    }

    @Test("PO-3: the upgrade brings back a voided refusal unless its author has consented or the trip has begun")
    func storedRefusals() async throws {
        try await TalkingSchool(seed: 9003).story { browsers in
            let database: Database = browsers.school.database
            let child: UUID = browsers.school.pupil(0).id
            var trips: [TripClass] = []
            for number in 0..<3 {
                let trip: TripClass = try await TripClass(browsers)
                let father: TripClass.Adult = try await trip.adult(of: child)
                try await father.say(false)
                try await database.execute("update trip set terms = 2 where announcement_id = \(trip.id)")
                try await expectEqual(trip.counts(), [0, 1, 2])
                try await database.execute("update trip_answer set terms = 1 where trip_id = \(trip.id)")
                try await (number == 1 ? father : trip.adult(of: child)).say(true, terms: 2)
                trips.append(trip)
            }
            try await database.execute("update trip set begins_at = now() - interval '1 day' where announcement_id = \(trips[2].id)")
            let file: URL = Repository.file("Services/Notifier/Migrations/1251-standing-refusals.sql")
            let migration: String = try String(contentsOf: file, encoding: .utf8)
            try await database.transaction { try $0.script(migration) }
            try await expectEqual(trips[0].follow(), 1)
            for (trip, goes) in zip(trips, [false, true, true]) {
                try await expectEqual(trip.places()[child]?.owed, Money(roubles: goes ? 450 : 0))
                try await expectEqual(trip.counts(), goes ? [1, 0, 2] : [0, 1, 2])
            }
        }
    }
}
