import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier
@testable import Web

@Suite("Pupils who come and go", .database(NotifierService.migrations)) struct ArrivalsTests {
    let school = SchoolOfTests()
    let other = UUID.v7(), otherClass = UUID.v7()
    let teacher = UUID.v7(), newTeacher = UUID.v7(), curator = UUID.v7(), newCurator = UUID.v7(), guardOfGate = UUID.v7()
    let transfer = UUID.v7()

    /// A second school, and staff in both.
    private func open() async throws {
        try await school.open()
        try await school.database.transaction { [self] tx in
            try Directory.apply([Told(SchoolChanged(schoolID: other, version: 1, name: "Гимназия", timeZone: "Europe/Moscow", modules: [], contacts: []))], in: tx)
            try Directory.apply([Told(ClassChanged(classID: otherClass, schoolID: other, version: 1, grade: 7, letter: "А"))], in: tx)
            func staff(_ id: UUID, _ role: Role, at place: UUID, of schoolClass: UUID? = nil) -> Told<RightsChanged> {
                Told(RightsChanged(personID: id, version: 1, roles: [RoleHeld(schoolID: place, role: role, classID: schoolClass)], children: []))
            }
            try Directory.apply(
                [
                    staff(teacher, .classTeacher, at: school.school, of: school.schoolClass), staff(curator, .curator, at: school.school),
                    staff(newTeacher, .classTeacher, at: other, of: otherClass), staff(newCurator, .curator, at: other),
                    staff(guardOfGate, .gateGuard, at: other),
                ], in: tx)
        }
    }

    private func event(_ state: TransferState, version: Int64, at moment: Date? = nil) -> TransferChanged {
        TransferChanged(
            transferID: transfer, version: version, personID: school.masha, fromSchoolID: school.school, fromClassID: school.schoolClass,
            toSchoolID: other, toClassID: otherClass, state: state,
            movedOn: state == .confirmed || state == .done ? school.day : nil, at: moment ?? school.at(11))
    }

    private func hear(_ event: TransferChanged, isRepublished: Bool = false) async throws {
        try await school.database.transaction { try WhenPupilMoves.react(to: [Received(event, isRepublished: isRepublished)], in: $0) }
    }

    private func page(_ path: String, _ person: UUID, accept: String = "text/html") async throws -> (HTTPResponse.Status, String) {
        try await school.withClient { client in try await school.get(client, path, person, accept: accept) }
    }

    @Test("SC-01, SC-02: guardians read every step of a transfer once, in whatever order and however often it is said", arguments: 0..<6)
    func steps(seed: Int) async throws {
        try await open()
        let steps: [(TransferState, Int64)] = [(.asked, 1), (.confirmed, 2), (.confirmed, 3), (.done, 4)]
        let orders = [[0, 1, 2, 3], [3, 2, 1, 0], [1, 0, 3, 2], [0, 0, 1, 1, 2, 3, 3], [2, 3, 0, 1, 2], [3, 0, 1]]
        for index in orders[seed] { try await hear(event(steps[index].0, version: steps[index].1)) }
        let told = try await school.notices().compactMap { notice -> String? in
            if case .transfer(let state, _, _) = notice.facts { state.rawValue } else { nil }
        }
        #expect(told.sorted() == ["asked", "confirmed", "done"])
        let changed = try await school.database.rows("select count(*) from staff_notice where kind = 'comes'", as: Int.self)
        #expect(changed == [2])
    }

    @Test("SC-01, BY-11: the home page of the guardians says what becomes of the wish; the pupil reads of his new class alone")
    func home() async throws {
        try await open()
        try await hear(event(.asked, version: 1))
        let (_, mother) = try await page("/notifier/home", school.mother)
        #expect(mother.contains("Подано заявление о переводе: 7\u{a0}«А», Гимназия"))
        let (_, wish) = try await page("/notifier/home", school.masha)
        #expect(!wish.contains("заявление о переводе") && !wish.contains("Гимназия"))
        // An aunt who sees attendance alone learns nothing of it.
        try await expect(!page("/notifier/home", school.aunt).1.contains("Гимназия"))
        try await hear(event(.confirmed, version: 2))
        try await expect(page("/notifier/home", school.mother).1.contains("Новый класс: 7\u{a0}«А», Гимназия, с 20"))
        try await expect(page("/notifier/home", school.masha).1.contains("Новый класс: 7\u{a0}«А», Гимназия, с 20"))
        try await hear(event(.done, version: 3))
        let (_, moved) = try await page("/notifier/home", school.mother)
        expect(moved.contains("Теперь учится в новом классе") && moved.contains("льготное питание оформляют и еду заказывают заново"))
        try await expect(!page("/notifier/home", school.aunt).1.contains("Гимназия"))
    }

    @Test("SC-02, D-09: the receiving staff read the wish, the class that is left reads of it when it has happened, and not where to")
    func staff() async throws {
        try await open()
        try await hear(event(.asked, version: 1))
        let path = "/notifier/arrivals"
        let (_, deciders) = try await page(path, newCurator)
        #expect(deciders.contains("Ким Маша: подано заявление о переводе, 7\u{a0}«А»") && deciders.contains("/identity/transfers/\(transfer.text)"))
        for person in [teacher, curator, newTeacher] {
            let (status, text) = try await page(path, person)
            #expect(status == .ok && !text.contains("Маша"))
        }
        try await hear(event(.confirmed, version: 2))
        let (_, left) = try await page(path, teacher)
        #expect(left.contains("Ким Маша: выбывает, 7\u{a0}«Б», с 20") && !left.contains("Гимназия") && !left.contains("7\u{a0}«А»"))
        #expect(!left.contains("/identity/transfers/"))
        try await expect(page(path, curator).1.contains("выбывает"))
        let (_, comes) = try await page(path, newTeacher)
        #expect(comes.contains("Ким Маша: прибывает, 7\u{a0}«А», с 20") && !comes.contains("выбывает"))
        let (_, json) = try await page(path, newTeacher, accept: "application/json")
        #expect(json.contains("\"kind\":\"comes\""))
        for stranger in [school.mother, school.masha, school.aunt, guardOfGate] {
            let (status, text) = try await page(path, stranger)
            #expect(status == .notFound && !text.contains("Маша"))
        }
    }

    private func accepted(from day: Day, version: Int64) -> TransferChanged {
        TransferChanged(
            transferID: transfer, version: version, personID: school.masha, fromSchoolID: school.school, fromClassID: school.schoolClass,
            toSchoolID: other, toClassID: otherClass, state: .asked, acceptedFrom: day, at: school.at(11))
    }

    @Test("SC-01, SC-02: the first day of an accepted transfer is told once, and again when it changes or is called off")
    func acceptedAhead() async throws {
        try await open()
        func lastNews() async throws -> [Date] {
            try await school.database.rows(
                "select max(changed_at) from notice union all select max(changed_at) from staff_notice", as: Date.self)
        }
        try await hear(event(.asked, version: 1))
        for (version, days, told) in [(Int64(2), 3, "с 23"), (4, 5, "с 25"), (6, 3, "с 23")] {
            let before: [Date] = try await lastNews()
            try await hear(accepted(from: school.day + days, version: version))
            let after: [Date] = try await lastNews()
            #expect(zip(before, after).allSatisfy { $0 < $1 })
            // Neither the same day said again nor a late message with another day is news.
            try await hear(accepted(from: school.day + days, version: version + 1))
            try await hear(accepted(from: school.day + 9, version: version))
            try await expectEqual(lastNews(), after)
            try await expectEqual(school.notices().count, 2)
            try await expect(page("/notifier/home", school.mother).1.contains("Гимназия, \(told)"))
            for person in [teacher, curator, newTeacher, newCurator] {
                try await expect(page("/notifier/arrivals", person).1.contains(told))
            }
        }
        try await expect(school.database.read { [other] in try StaffNotice.undecided(at: [other], in: $0) }.isEmpty)
        try await hear(event(.withdrawn, version: 8))
        for person in [teacher, curator] { try await expect(page("/notifier/arrivals", person).1.contains("перевод отменён")) }
        try await expect(page("/notifier/arrivals", newTeacher).1.contains("заявление отозвано"))
    }

    @Test("SC-01: carrying an accepted transfer out on its first day does not tell that day again") func carriedOut() async throws {
        try await open()
        try await hear(accepted(from: school.day, version: 2))
        let sql: SQL = "select changed_at from notice union all select changed_at from staff_notice order by 1"
        let before: [Date] = try await school.database.rows(sql, as: Date.self)
        try await hear(event(.confirmed, version: 3))
        try await expectEqual(school.database.rows(sql, as: Date.self), before)
    }

    @Test("Seats that were lost to a cancelled order are named to the family once") func lostSeats() async throws {
        try await open()
        let loss = SeatsLost(personID: school.masha, schoolID: school.school, titles: ["Шахматы", "Хор"], at: school.at(11) - 86_400)
        for _ in 1...2 { try await school.database.transaction { try WhenSeatsAreLost.tell(Received(loss), in: $0) } }
        try await expectEqual(school.database.rows("select count(*) from notice", as: Int.self), [1])
        try await expect(page("/notifier/home", school.mother).1.contains("освобождены: «Шахматы», «Хор»"))
        try await expect(!page("/notifier/home", school.aunt).1.contains("Шахматы"))
    }

    @Test("SC-02: for every holder of every role the page and the rule agree on who reads a notice", arguments: TransferState.allCases)
    func audience(state: TransferState) throws {
        let notices = StaffNotice.notices(of: event(state, version: 1), at: school.at(9))
        for role in Role.ofSchools {
            for (place, classes) in [(school.school, [nil, school.schoolClass]), (other, [nil, otherClass]), (UUID.v7(), [nil, UUID.v7()])] {
                for held in classes.map({ RoleHeld(schoolID: place, role: role, classID: $0) }) {
                    let read = Set(StaffNotice.unique(notices, for: [held]).map(\.kind))
                    let isDecider = StaffNotice.deciders.contains(role) && held.classID == nil
                    let isTeacher = role == .classTeacher && held.classID != nil
                    let expected: Set<StaffNotice.Kind> =
                        switch (state, place == other, place == school.school) {
                        case (.asked, true, _): isDecider ? [.asked] : []
                        case (.refused, true, _): isDecider ? [.refused] : []
                        case (.withdrawn, true, _): isDecider ? [.withdrawn] : []
                        case (.confirmed, true, _): isDecider || isTeacher ? [.comes] : []
                        case (.confirmed, _, true): isDecider || isTeacher ? [.leaves] : []
                        case (.done, true, _): isDecider || isTeacher ? [.arrived] : []
                        default: []
                        }
                    #expect(read == expected, "\(role) of \(place == other ? "the new" : "another") school at \(state)")
                }
            }
        }
    }

    @Test("NT-01: the evening letter tells guardians and staff of it once; what is said again is no news")
    func letters() async throws {
        try await open()
        let (newTeacher, guardOfGate, mother) = (newTeacher, guardOfGate, school.mother)
        try await school.database.transaction { tx in
            try NotifierHearings.remember(
                contacts: [(newTeacher, "lugov@example.org"), (guardOfGate, "gate@example.org")].map {
                    Received(ContactChanged(personID: $0.0, version: 1, email: $0.1, emailConfirmed: true, phone: nil, language: "ru", ended: false))
                }, in: tx)
        }
        try await hear(event(.confirmed, version: 2))
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let evening = school.evening
        let built = try await school.database.transaction { try digests.build(at: evening, in: $0) }.letters
        #expect(Set(built.map(\.personID)) == [mother, newTeacher])
        let own = try #require(built.first { $0.personID == newTeacher })
        #expect(own.subject.hasPrefix("Прибывшие и выбывшие:") && own.text.contains("Ким Маша: прибывает, 7\u{a0}«А»") && own.html.contains("прибывает"))
        #expect(!own.html.contains("[[") && !own.text.contains("[["))
        #expect(built.first { $0.personID == mother }?.text.contains("Новый класс: 7\u{a0}«А», Гимназия") == true)
        let server = try await MailServer("plain")
        try await expectEqual(school.delivery(server).sendWaiting { evening }.sent, 2)
        // The next evening nothing is new, also when a service was asked again or everything was said again.
        try await hear(event(.confirmed, version: 3))
        try await hear(event(.confirmed, version: 4), isRepublished: true)
        let next = try await school.database.transaction { try digests.build(at: evening.addingTimeInterval(86_400), in: $0) }.letters
        #expect(next.isEmpty)
        // Whoever is forgotten stays in nobody's letter.
        let (masha, database) = (school.masha, school.database)
        let naming: SQL = """
            select (select count(*) from digest d where d::text like '%Маша%') + (select count(*) from letter l where l::text like '%Маша%')
            """
        try await expectEqual(database.rows(naming, as: Int.self), [2])
        try await database.transaction { try WhatIsKept.book.forget(masha, in: $0) }
        try await expectEqual(database.rows(naming, as: Int.self), [0])
    }

    @Test("ID-38: no letter tells the staff of a child whose consent was taken back", arguments: [true, false])
    func consent(holds: Bool) async throws {
        try await open()
        let contact = ContactChanged(
            personID: newTeacher, version: 1, email: "lugov@example.org", emailConfirmed: true, phone: nil, language: "ru", ended: false)
        let decided = ConsentChanged(consentID: .v7(), version: 1, personID: school.masha, kind: .personalData, holds: holds, at: Date())
        try await school.database.transaction { tx in
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            try WhenConsentIsDecided.remember([Received(decided)], in: tx)
        }
        try await hear(event(.confirmed, version: 2))
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let evening = school.evening
        let built = try await school.database.transaction { try digests.build(at: evening, in: $0) }.letters
        #expect(built.map(\.personID).contains(newTeacher) == holds)
    }

    @Test("what fills an empty service is on the page and in no letter") func republished() async throws {
        try await open()
        try await hear(event(.done, version: 5, at: Date(timeIntervalSinceNow: -3 * 86_400)), isRepublished: true)
        let (masha, schools) = (school.masha, [other])
        let (notices, staff) = try await school.database.read { tx in
            (
                try Notice.changes(of: [masha], after: Date(timeIntervalSinceNow: -3600), upTo: .distantFuture, in: tx).count,
                try StaffNotice.changes(at: schools, after: Date(timeIntervalSinceNow: -3600), upTo: .distantFuture, in: tx).count
            )
        }
        #expect(notices == 0 && staff == 0)
    }
}
