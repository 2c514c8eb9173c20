import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import JournalCore
@testable import JournalSupplementary
@testable import Ledger
@testable import Notifier

/// One protective act at a school. It is not in force at first, and no other case changes whether it is.
struct ProtectiveCase: Sendable {
    typealias Step = @Sendable () async throws -> Void

    static let endedRights: String = "ended rights"

    let name: String
    /// By service, the condition that holds while the act is in force.
    let isInForce: [String: SQL]
    let make: Step
    var cancel: Step?
}

extension RightsSchool {
    private var child: UUID { id("BOY") }
    private var mother: UUID { id("MOTHER") }

    /// Gives the school whatever the acts take away, and returns the acts.
    func protectiveCases() async throws -> [ProtectiveCase] {
        var cases: [ProtectiveCase] = []
        for part in [
            rightsCases, signInCases, cardCases, gateCases, mealCases, labelCases, journalCases, noteCases, tripCases, noticeCases,
        ] {
            cases += try await part()
            try await portal.carry()
        }
        return cases
    }

    private func step(_ service: String, _ work: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void) -> ProtectiveCase.Step
    {
        { try await portal.at(service, work) }
    }

    private func form(as name: String, _ address: String, _ fields: [String: String] = [:]) -> ProtectiveCase.Step {
        { try await send(as: name, address, fields) }
    }

    private func one(at service: String, _ query: SQL) async throws -> UUID {
        try #require(try await rows(at: service, query, as: UUID.self).first)
    }

    /// Returns the conditions of one of Identity's acts, which the other five services copy.
    private func everywhere(_ own: SQL, copy: SQL) -> [String: SQL] {
        ["identity": own, "ledger": copy, "canteen": copy, "access": copy, "journal": copy, "notifier": copy]
    }

    private func rightsCases() async throws -> [ProtectiveCase] {
        let father: UUID = id("FATHER")
        let girl: UUID = id("GIRL")
        let restriction: String = "/identity/people/\(girl.text)/parents/\(father.text)/restriction"
        let lines: [ConsentLine] = try await portal.six.member("identity").database.read { try ConsentsOf.read(girl, in: $0) }
        let text: UUID = try #require(lines.first { $0.purpose == .health }).textID
        let consent: String = "/identity/children/\(girl.text)/consents/\(text.text)"
        try await send(as: "FATHER", consent, ["given": "yes"])
        return [
            ProtectiveCase(
                name: ProtectiveCase.endedRights,
                isInForce: everywhere(
                    "not exists (select from guardianship where guardian_id = \(father) and child_id = \(child) and not ended)",
                    copy: "not exists (select from directory_guardianship where guardian_id = \(father) and child_id = \(child))"),
                make: { try await endFathersRights() }),
            ProtectiveCase(
                name: "restricted pickup",
                isInForce: everywhere(
                    "exists (select from pickup_restriction where child_id = \(girl) and cancelled_at is null and lifted_by is null)",
                    copy: "not (\(Directory.giverMayRelease("\(father)::uuid", about: "\(girl)::uuid", on: "\(today + 1)::date")))"),
                make: form(as: "HEAD", restriction, courtPaper(from: today)), cancel: form(as: "HEAD", "\(restriction)/lifting")),
            ProtectiveCase(
                name: "ended role",
                isInForce: everywhere(
                    "not exists (select from role_held where person_id = \(id("TEACHER")) and not ended)",
                    copy: "not exists (select from directory_role where person_id = \(id("TEACHER")))"),
                make: { try await dismissTeacher() }),
            ProtectiveCase(
                name: "withdrawn consent",
                isInForce: [
                    "identity": "(select not given from consent where person_id = \(girl) order by at desc, id desc limit 1)",
                    "canteen": "exists (select from health_consent where person_id = \(girl) and not holds)",
                    "notifier": "exists (select from consent where person_id = \(girl) and kind = 'health' and not holds)",
                ], make: form(as: "FATHER", consent, ["given": "no"]), cancel: form(as: "FATHER", consent, ["given": "yes"])),
        ]
    }

    private func signInCases() async throws -> [ProtectiveCase] {
        let session: UUID = .v7()
        let curator: UUID = id("FAR")
        try await portal.at("identity") { tx, _ in
            try tx.execute(
                """
                insert into session (id, person_id, started_at, last_seen_at, expires_at)
                values (\(session), \(mother), now(), now(), now() + interval '1 day')
                """)
            try tx.execute(
                """
                insert into login (person_id, name, name_key, password_hash, created_at, changed_at)
                values (\(curator), 'gornaya', 'gornaya', 'stolen', now() - interval '1 day', now() - interval '1 day')
                """)
        }
        return [
            ProtectiveCase(
                name: "ended session",
                isInForce: everywhere(
                    "exists (select from session where id = \(session) and ended_at is not null)",
                    copy: "exists (select from directory_ended_session where id = \(session))"),
                make: step("identity") { tx, outbox in _ = try EndSessions.one(session, of: mother, because: "out", in: tx, outbox) }),
            ProtectiveCase(
                name: "changed password", isInForce: ["identity": "not exists (select from login where password_hash = 'stolen')"],
                make: step("identity") { tx, _ in _ = try SetPassword(personID: curator, hash: "new", now: Date()).run(in: tx) }),
        ]
    }

    private func cardCases() async throws -> [ProtectiveCase] {
        let numbers: [CardNumber] = try ["04A2B3C4D5E680", "0511223344F781"].map { try CardNumber($0, as: .hex) }
        let give: [ProtectiveCase.Step] = numbers.map { number in
            step("access") { tx, outbox in try AssignCard(person: child, number: number, kind: .serviceCard).run(in: tx, outbox: outbox) }
        }
        for step in give { try await step() }
        func change(_ number: CardNumber, to status: CardStatus, isByFamily: Bool) -> ProtectiveCase.Step {
            step("access") { tx, outbox in
                for card in try Card.alike(number, in: tx) {
                    try ChangeCard(card: card.id, status: status, isByFamily: isByFamily).run(in: tx, outbox: outbox)
                }
            }
        }
        func isShut(_ number: CardNumber, in table: SQL) -> SQL {
            "not exists (select from \(table) where low16 = \(number.low16) and status = 'active')"
        }
        return [
            ProtectiveCase(
                name: "blocked card",
                isInForce: [
                    "access": "\(isShut(numbers[0], in: "card")) and exists (select from card where is_lost)",
                    "canteen": isShut(numbers[0], in: "known_card"),
                ], make: change(numbers[0], to: .blocked, isByFamily: true), cancel: change(numbers[0], to: .active, isByFamily: true)),
            ProtectiveCase(
                name: "ended card", isInForce: ["access": isShut(numbers[1], in: "card")],
                make: change(numbers[1], to: .ended, isByFamily: false), cancel: give[1]),
        ]
    }

    private func gateCases() async throws -> [ProtectiveCase] {
        let visitor: UUID = .v7()
        try await portal.at("access") { tx, outbox in
            for name in ["retired", "renewed"] {
                _ = try RegisterDevice(school: id("demo"), name: name, place: "Вход", direction: nil).run(in: tx, outbox: outbox)
            }
            try AnnounceVisitor(school: id("demo"), facts: Visitor.Facts(name: "Гостев", from: today, until: today), by: id("HEAD"))
                .run(visitor, at: Date(), in: tx)
        }
        let retired: UUID = try await one(at: "access", "select id from device where coalesce(own_name, name) = 'retired'")
        let renewed: UUID = try await one(at: "access", "select id from device where coalesce(own_name, name) = 'renewed'")
        let hashes: [String] = try await rows(at: "access", "select password_hash from device where id = \(renewed)", as: String.self)
        let rule: String = "/access/schools/\(school)/early-leave"
        let leave: String = "/access/children/\(boy)/early-leave"
        let permit: ProtectiveCase.Step = form(as: "MOTHER", leave, ["day": (today + 1).iso, "from": "10:00"])
        try await send(as: "HEAD", rule, ["grade": "7"])
        try await permit()
        return [
            ProtectiveCase(
                name: "retired device", isInForce: ["access": "exists (select from device where id = \(retired) and ended)"],
                make: step("access") { tx, outbox in _ = try RetireDevice(device: retired).run(in: tx, outbox: outbox) }),
            ProtectiveCase(
                name: "device's password", isInForce: ["access": "not exists (select from device where password_hash = any(\(hashes)))"],
                make: step("access") { tx, outbox in _ = try RenewPassword(device: renewed).run(in: tx, outbox: outbox) }),
            ProtectiveCase(
                name: "cancelled visitor", isInForce: ["access": "exists (select from visitor where cancelled_at is not null)"],
                make: step("access") { tx, _ in try AnnounceVisitor.cancel(visitor, at: Date(), in: tx) }),
            ProtectiveCase(
                name: "wider rule of early leave", isInForce: ["access": "exists (select from early_leave_rule where last_grade > 7)"],
                make: form(as: "HEAD", rule, ["grade": "11"]), cancel: form(as: "HEAD", rule, ["grade": "7"])),
            ProtectiveCase(
                name: "later permission to leave",
                isInForce: ["access": "not exists (select from leave_permission where withdrawn_at is null and from_time < '12:00')"],
                make: form(as: "MOTHER", leave, ["day": (today + 1).iso, "from": "12:00"]), cancel: permit),
        ]
    }

    private func mealCases() async throws -> [ProtectiveCase] {
        let ban: Ban = Ban(scope: .product, name: "Шоколад")
        let diet: String = "/canteen/children/\(boy)/diet"
        let partner: Partner = Partner(
            id: .v7(), name: "bank", title: "Банк", dialect: .osmp, method: .terminal, addresses: [], userName: "bank",
            passwordHash: Partner.hash("stolen"), tellsBalance: false, least: Money(kopecks: 100), most: Money(kopecks: 100), zone: .moscow,
            codes: [:], isRevoked: false, mayCancel: false, signingSecret: nil)
        func limit(_ roubles: Int64) -> ProtectiveCase.Step {
            step("ledger") { tx, outbox in
                _ = try SetDailyLimit(child: child, limit: Money(kopecks: roubles * 100), by: mother).run(in: tx, outbox, at: Date())
            }
        }
        func bans(_ change: ChangeBans.Change) -> ProtectiveCase.Step {
            step("canteen") { tx, outbox in try ChangeBans(child: child, change: change, by: mother).run(in: tx, outbox, at: Date()) }
        }
        try await limit(500)()
        try await portal.at("ledger") { tx, _ in try tx.keep(partner, at: Date()) }
        try await portal.at("canteen") { tx, outbox in _ = try RegisterTill(school: id("demo"), name: "Буфет").run(in: tx, outbox: outbox) }
        try await send(as: "MOTHER", diet, ["kind": "allergy", "what": "молоко"])
        let till: UUID = try await one(at: "canteen", "select id from till")
        let unconfirmed: UUID = try await one(at: "canteen", "select id from diet")
        let peanuts: SQL = "select id from diet where id <> \(unconfirmed) and ended_at is null"
        return [
            ProtectiveCase(
                name: "allergy", isInForce: ["canteen": "exists (\(peanuts) and kind = 'allergy' and confirmed_at is not null)"],
                make: form(as: "HEAD", diet, ["kind": "allergy", "what": "арахис"]),
                cancel: { try await send(as: "HEAD", "\(diet)/\(one(at: "canteen", peanuts).text)/end") }),
            ProtectiveCase(
                name: "confirmed allergy",
                isInForce: ["canteen": "exists (select from diet where id = \(unconfirmed) and confirmed_at is not null)"],
                make: form(as: "HEAD", "\(diet)/\(unconfirmed.text)/confirmation")),
            ProtectiveCase(
                name: "ban", isInForce: ["canteen": "exists (select from ban)"], make: bans(.set(ban)),
                cancel: bans(.lift(ban.id(of: child)))),
            ProtectiveCase(
                name: "retired till", isInForce: ["canteen": "exists (select from till where ended)"],
                make: step("canteen") { tx, outbox in try EndTill(till: till).run(in: tx, outbox: outbox) }),
            ProtectiveCase(
                name: "lowered limit", isInForce: ["ledger": "exists (select from meals_account where daily_limit < 50000)"],
                make: limit(100), cancel: limit(600)),
            ProtectiveCase(
                name: "partner's key",
                isInForce: [
                    "ledger": "not exists (select from partner where revoked_at is null and password_hash = \(Bytes(partner.passwordHash)))"
                ], make: step("ledger") { tx, _ in try tx.execute("update partner set password_hash = 'new' where name = 'bank'") }),
        ]
    }

    private func labelCases() async throws -> [ProtectiveCase] {
        func product(_ label: String) -> ProtectiveCase.Step {
            step("canteen") { tx, _ in
                _ = try Product.put("Печенье", group: "", price: Money(kopecks: 100), allergens: label, school: id("demo"), in: tx)
            }
        }
        func dish(_ label: String) -> ProtectiveCase.Step {
            step("canteen") { tx, outbox in
                let dish: PublishedDish = PublishedDish(
                    name: "Каша", yieldGrams: "200", kilocalories: nil, protein: nil, fat: nil, carbohydrates: nil, recipe: "",
                    price: Money(kopecks: 100), allergens: label, section: "")
                let meal: PublishedMeal = PublishedMeal(kind: .breakfast, ration: "", shift: "", dishes: [dish])
                try ImportMenu.save(today + 40, [meal], school: id("demo"), in: tx, outbox: outbox)
            }
        }
        try await product("молоко")()
        try await dish("нет")()
        return [
            ProtectiveCase(
                name: "product's allergen", isInForce: ["canteen": "exists (select from product where allergens = 'молоко, арахис')"],
                make: product("молоко, арахис"), cancel: product("молоко")),
            ProtectiveCase(
                name: "dish's allergen", isInForce: ["canteen": "exists (select from dish where allergens = 'арахис')"],
                make: dish("арахис"), cancel: dish("нет")),
        ]
    }

    private func journalCases() async throws -> [ProtectiveCase] {
        let pickup: String = "/journal/children/\(boy)/pickup"
        let name: ProtectiveCase.Step = form(
            as: "MOTHER", "\(pickup)/collectors", ["name": "Белова Зоя", "relation": "няня", "phone": "+7 916 123-45-67"])
        let collectors: SQL = "select id from pickup_permission where name is not null and withdrawn_at is null"
        let alone: SQL = "select id from pickup_permission where alone_from is not null and withdrawn_at is null"
        func withdrawal(_ query: SQL) -> ProtectiveCase.Step {
            { try await send(as: "MOTHER", "\(pickup)/withdrawal", ["permission": one(at: "journal", query).text]) }
        }
        func enrolment(_ presence: PresenceCheck) -> ProtectiveCase.Step {
            step("journal") { tx, _ in
                try CertificateProtection(presence: presence, codeWordHash: nil, born: today - 4000)
                    .save(child, by: mother, at: Date(), in: tx)
            }
        }
        try await name()
        try await send(as: "MOTHER", "\(pickup)/alone", ["from": "15:00"])
        try await enrolment(.name)()
        try await portal.at("journal") { tx, _ in
            let viewer: Viewer = Viewer(personID: mother, sessionID: .v7(), rightsNumber: 0, name: "", isPupil: false)
            _ = try CalendarLink.make(child, for: viewer, at: Date(), in: tx)
        }
        let link: UUID = try await one(at: "journal", "select id from calendar_link")
        return [
            ProtectiveCase(
                name: "withdrawn collector", isInForce: ["journal": "not exists (\(collectors))"], make: withdrawal(collectors),
                cancel: name),
            ProtectiveCase(
                name: "no leaving alone",
                isInForce: ["journal": "not exists (\(alone))", "access": "not exists (select from alone_permission where not ended)"],
                make: withdrawal(alone)),
            ProtectiveCase(
                name: "revoked calendar", isInForce: ["journal": "exists (select from calendar_link where ended)"],
                make: step("journal") { tx, _ in try CalendarLink.end(link, of: child, for: mother, in: tx) }),
            ProtectiveCase(
                name: "forbidden enrolment", isInForce: ["journal": "exists (select from child_certificate where presence = 'forbidden')"],
                make: enrolment(.forbidden), cancel: enrolment(.name)),
        ]
    }

    private func noteCases() async throws -> [ProtectiveCase] {
        for first in [today + 2, today + 10] {
            try await send(
                as: "MOTHER", "/journal/children/\(boy)/absence", ["reason": "illness", "from": first.iso, "until": (first + 6).iso])
        }
        let withdrawn: UUID = try await one(at: "journal", "select id from absence_note where from_on = \(today + 2)")
        let shortened: UUID = try await one(at: "journal", "select id from absence_note where from_on = \(today + 10)")
        /// Gives a note another last day, or withdraws it.
        func end(_ note: UUID, on last: Day?) -> ProtectiveCase.Step {
            step("journal") { tx, outbox in
                guard let note = try JournalCore.AbsenceNote.locked(note, of: child, in: tx) else { return }
                let timetable: SchoolTimetable = try SchoolTimetable.of(school: note.schoolID, in: tx)
                guard let last else { return try note.withdraw(by: mother, timetable, at: Date(), in: tx, outbox: outbox) }
                let text: AbsenceText = AbsenceText(term: AbsenceTerm(from: note.term.from, until: last), reason: note.reason, words: nil)
                try note.change(to: text, by: mother, timetable, at: Date(), in: tx, outbox: outbox)
            }
        }
        return [
            ProtectiveCase(
                name: "withdrawn note",
                isInForce: [
                    "journal": "exists (select from absence_note where id = \(withdrawn) and ended)",
                    "access": "not exists (select from noted_absence where id = \(withdrawn) and not ended)",
                ], make: end(withdrawn, on: nil)),
            ProtectiveCase(
                name: "shortened note",
                isInForce: ["journal": "exists (select from absence_note where id = \(shortened) and until_on = \(today + 12))"],
                make: end(shortened, on: today + 12), cancel: end(shortened, on: today + 16)),
        ]
    }

    private func announcement(_ id: UUID, _ kind: AnnouncementKind, until day: Day) -> Announcement {
        Announcement(
            id: id, schoolID: self.id("demo"), writtenBy: self.id("HEAD"), title: "Поездка", text: "",
            audiences: [Audience(.guardians, child)], asksConfirmation: false, publishedAt: Date(), lastDay: day, isWithdrawn: false,
            readAt: nil, confirmedAt: nil, kind: kind)
    }

    private func tripCases() async throws -> [ProtectiveCase] {
        func change(_ id: UUID, _ work: @escaping @Sendable (Trip, borrowing Transaction) throws -> Void) -> ProtectiveCase.Step {
            step("notifier") { tx, outbox in
                if let trip: Trip = try Trip.locked(id, in: tx) { try work(trip, tx) }
                if let trip: Trip = try Trip.one(id, in: tx) { try TripPlaces(outbox: outbox).settle(trip, at: Date(), in: tx) }
            }
        }
        func answer(_ id: UUID, isYes: Bool, isOnPaper: Bool) -> ProtectiveCase.Step {
            change(id) { trip, tx in
                try TripAnswer(childID: child, isYes: isYes, answeredBy: mother, isOnPaper: isOnPaper, answeredAt: Date(), consent: "Да")
                    .add(to: trip, in: tx)
            }
        }
        func stays(_ id: UUID) -> [String: SQL] {
            [
                "notifier": "not exists (select from trip_place where trip_id = \(id) and goes)",
                "access": "not exists (select from trip_place where trip_id = \(id) and not ended)",
            ]
        }
        let trips: [UUID] = [.v7(), .v7(), .v7()]
        for (number, id) in trips.enumerated() {
            let day: Day = today + 20 + number
            let plan: TripPlan = TripPlan(
                destination: "Музей", from: day, until: day, leavesAt: .midnight.adding(minutes: 540),
                returnsAt: .midnight.adding(minutes: 840), price: .zero, cancelsMeals: false, asksContact: false, notes: "", consent: "Да")
            try await portal.at("notifier") { tx, _ in
                try announcement(id, .trip, until: day).publish(in: tx)
                try tx.execute("insert into question (announcement_id, closes_at) values (\(id), now() + interval '3 days')")
                try plan.store(id, terms: 1, zone: .moscow, in: tx)
            }
            try await answer(id, isYes: true, isOnPaper: number == 1)()
        }
        return [
            ProtectiveCase(
                name: "refused trip", isInForce: stays(trips[0]), make: answer(trips[0], isYes: false, isOnPaper: false),
                cancel: answer(trips[0], isYes: true, isOnPaper: false)),
            ProtectiveCase(
                name: "removed paper consent", isInForce: stays(trips[1]),
                make: change(trips[1]) { try TripAnswer.removePapers(of: child, on: $0, keepingRefusal: true, in: $1) },
                cancel: answer(trips[1], isYes: true, isOnPaper: true)),
            ProtectiveCase(
                name: "cancelled trip", isInForce: stays(trips[2]),
                make: change(trips[2]) { try AskFamilies.markCancelled($0.id, in: $1) }),
        ]
    }

    private func noticeCases() async throws -> [ProtectiveCase] {
        let notice: UUID = .v7()
        let story: UUID = .v7()
        let subscribe: ProtectiveCase.Step = step("notifier") { tx, _ in
            try tx.execute(
                """
                insert into push_device (id, person_id, session_id, address, public_key, secret, name, added_at)
                values (\(UUID.v7()), \(mother), \(UUID.v7()), 'https://push.invalid/1', '', '', 'Телефон', now())
                """)
        }
        func apply(phone: String) -> ProtectiveCase.Step {
            step("notifier") { tx, _ in
                try InformationApplication(personID: mother, schoolID: id("demo"), email: nil, phone: phone, day: today)
                    .record(by: id("HEAD"), in: tx)
            }
        }
        try await subscribe()
        try await apply(phone: "+79160000001")()
        try await portal.at("notifier") { tx, _ in
            try announcement(notice, .plain, until: today + 1).publish(in: tx)
            try tx.execute(
                """
                insert into news_story (id, publisher_id, publisher_kind, publisher_name, school_id, written_by, title, body, published_at)
                values (\(story), \(id("demo")), 'organisation', 'Школа', \(id("demo")), \(id("HEAD")), 'Новость', 'Для всех', now())
                """)
        }
        return [
            ProtectiveCase(
                name: "withdrawn announcement",
                isInForce: ["notifier": "exists (select from announcement where id = \(notice) and withdrawn_at is not null)"],
                make: step("notifier") { tx, _ in try Announcement.withdraw(notice, at: Date(), in: tx) }),
            ProtectiveCase(
                name: "withdrawn story", isInForce: ["notifier": "exists (select from news_story where withdrawn_at is not null)"],
                make: step("notifier") { tx, _ in try NewsStory.withdraw(story, at: Date(), in: tx) }),
            ProtectiveCase(
                name: "ended push subscription", isInForce: ["notifier": "not exists (select from push_device)"],
                make: step("notifier") { tx, _ in
                    for device in try tx.rows("select id from push_device", as: UUID.self) {
                        try PushDevice.end(device, of: mother, in: tx)
                    }
                }, cancel: subscribe),
            ProtectiveCase(
                name: "corrected telephone",
                isInForce: ["notifier": "not exists (select from information_application where phone = '+79160000001')"],
                make: apply(phone: "+79160000002"), cancel: apply(phone: "+79160000001")),
        ]
    }
}
