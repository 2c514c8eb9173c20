import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("News of the extended-day group", .database(NotifierService.migrations)) struct PickupTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let adult: UUID = .v7()

    private func letters() async throws -> [String] {
        try await school.database.rows(
            "select body_text from letter where person_id = \(school.mother) order by queued_at", as: String.self)
    }

    private func page(_ path: String = "/notifier/home", for reader: UUID) async throws -> String {
        try await school.withClient { [school] in try await school.get($0, path, reader).1 }
    }

    /// Hears a version of a pickup at an hour; the second version is the undo.
    private func hear(_ id: UUID, _ version: Int64, at hour: Int, reason: String? = "Мама позвонила") async throws {
        let pickup: PickupChanged = PickupChanged(
            pickupID: id, version: version, personID: school.masha, schoolID: school.school, lessonID: id, day: school.day,
            leftAt: school.at(9), collector: "Ким Олег", guardianID: adult, reason: reason, changedAt: school.at(hour), ended: version == 2)
        try await school.database.transaction { try NewsOfPickups.tell(Received(pickup), at: pickup.changedAt, in: $0) }
    }

    @Test("AF-7: parents read who took the child, and an undo is corrected only for those who were alerted") func pickups() async throws {
        try await school.open()
        let sender: SendAlerts = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages,
            publicAddress: "https://school.test")
        let quick: UUID = .v7()
        let slow: UUID = .v7()
        for (id, version) in [(quick, Int64(1)), (quick, 2), (quick, 1), (slow, 1), (slow, 1)] { try await hear(id, version, at: 9) }
        _ = try await sender.send(at: school.at(9) + 120)
        try await expectEqual(letters().map { $0.ranges(of: "Мама позвонила").count + $0.ranges(of: "по ошибке").count }, [1])
        for _ in 1...2 { try await hear(slow, 2, at: 10) }
        _ = try await sender.send(at: school.at(10) + 120)
        try await expectEqual(letters().map { $0.contains("в 9:00 сделана по ошибке") }, [false, true])
        try await expect(!page(for: school.mother).contains("Ким Олег"))

        try await hear(.v7(), 1, at: 11, reason: nil)
        try await expect(page(for: school.mother).contains("Забрали с продлёнки в 9:00: Ким Олег"))
        try await school.database.transaction { try WhatIsKept.book.forget(adult, in: $0) }
        try await expect(page(for: school.mother).contains("Забрали с продлёнки в 9:00: —"))
    }

    /// Makes `adult` Маша's father, who may not take her on the days of `ban`.
    private func enterFather(ban: PickupRestriction?, version: Int64) async throws {
        let grant: Guardianship = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: true)
        let rights: RightsChanged = RightsChanged(
            personID: adult, version: version, roles: [], children: [grant], pickupRestrictions: ban.map { [$0] })
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
    }

    @Test(
        "AF-7: a pickup is kept only from a parent who may not take the child when it is mailed or read",
        arguments: [(-1, 0, true), (-5, -1, false), (1, 5, false)])
    func bannedParent(from: Int, until: Int, isBanned: Bool) async throws {
        try await school.open()
        try await enterFather(ban: nil, version: 1)
        try await school.database.transaction { tx in
            let invited: Guardianship = Guardianship(
                childID: school.masha, topics: [.attendance], isPrimary: false, until: nil, isLegal: false)
            try Directory.apply([Told(RightsChanged(personID: school.aunt, version: 2, roles: [], children: [invited]))], in: tx)
            for person in [adult, school.aunt] {
                let contact: ContactChanged = ContactChanged(
                    personID: person, version: 1, email: "\(person.text)@example.org", emailConfirmed: true, phone: nil, language: "ru",
                    ended: false)
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            }
        }
        try await hear(.v7(), 1, at: 9)
        // The ban is recorded while the alert waits.
        try await enterFather(ban: PickupRestriction(childID: school.masha, from: school.day + from, until: school.day + until), version: 2)
        try await school.tell(school.mark("5"))
        let pages: Pages = try await school.parts.pages
        let sender: SendAlerts = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: pages, publicAddress: "https://school.test")
        _ = try await sender.send(at: school.at(9) + 120)
        let alerted: [UUID] = try await school.database.rows(
            "select person_id from letter where kind = 'alert' and body_text like '%Олег%'", as: UUID.self)
        let digests: [QueuedLetter] = try await school.database.transaction { tx in
            try tx.execute("update notice set changed_at = happened_at")
            return try Digests(pages: pages, publicAddress: "https://school.test", lag: 0).build(at: school.at(19), in: tx).letters
        }
        for reader in [school.mother, school.aunt, adult] {
            let isTold: Bool = reader != adult || !isBanned
            expectEqual(alerted.contains(reader), isTold)
            try await expectEqual(page(for: reader).contains("Забрали с продлёнки"), isTold)
            let viewer: Viewer = Viewer(personID: reader, sessionID: .v7(), rightsNumber: 1, name: "")
            let reading: KeptReading = KeptReading(of: school.masha, by: viewer, on: school.day)
            let kinds: [String] = try await school.database.read { tx in
                try tx.rows("select kind from (\(KeptRows.notices(reading, in: tx))) kept", as: String.self)
            }
            expectEqual(kinds.contains("pickup"), isTold)
        }
        for reader in [school.mother, adult] {
            let told: [Bool] = digests.filter { $0.personID == reader }.map { $0.text.contains("Олег") }
            expectEqual(told, [reader != adult || !isBanned])
        }
    }

    @Test("AF-7: a child is not said to be in his group during a lesson or after he was collected") func running() {
        func time(_ hour: Int) -> TimeOfDay { TimeOfDay.midnight.adding(minutes: hour * 60) }
        let slots: [LessonSlot] = [(15, 12, 18), (1, 13, 14), (16, 17, 19)].map { (number: Int, starts: Int, ends: Int) in
            LessonSlot(
                lessonID: .v7(), number: number, startsAt: time(starts), endsAt: time(ends), subject: "", isCancelled: false,
                isClub: number > 1)
        }
        let numbers: [Int?] = [16, 17].map { slots.running(at: time($0), pickups: [PickupNews(time: time(15))])?.number }
        expectEqual(numbers, [nil, 16])
        expectEqual(slots.running(at: time(13), pickups: [])?.number, 1)
        let undone: [PickupNews] = [PickupNews(time: time(15), hasReturned: true), PickupNews(time: time(15), isCorrection: true)]
        expectEqual(slots.running(at: time(16), pickups: undone)?.number, 15)
    }

    @Test("AF-6: only the other legal guardian is told of a change to the list, once") func list() async throws {
        try await school.open()
        let change: PickupPermissionChanged = PickupPermissionChanged(
            permissionID: .v7(), version: 1, personID: school.masha, schoolID: school.school, givenBy: adult, collector: "Нина (няня)",
            changedBy: adult, changedAt: school.at(9))
        try await school.database.transaction { tx in
            for (person, isLegal) in [(adult, true), (school.aunt, false)] {
                let grant: Guardianship = Guardianship(
                    childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: isLegal)
                try Directory.apply([Told(RightsChanged(personID: person, version: 2, roles: [], children: [grant]))], in: tx)
            }
            for _ in 1...2 { try NewsOfPickups.tell(permission: Received(change), at: change.changedAt, in: tx) }
        }
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(9))
        try await expectEqual(letters().map { $0.ranges(of: "теперь может забирать ребёнка: Нина (няня)").count }, [1])
        for reader in [school.mother, adult, school.aunt, school.masha] {
            try await expectEqual(page(for: reader).contains("Нина (няня)"), reader == school.mother)
        }
    }

    @Test("AF-8: the teacher is alerted at once of a child who has walked out, also in her quiet hours") func alarm() async throws {
        try await school.open()
        let id: UUID = .v7()
        let role: RoleHeld = RoleHeld(schoolID: school.school, role: .subjectTeacher)
        for version: Int64 in [1, 1, 2, 1] {
            let alarm: ExitAlarmChanged = ExitAlarmChanged(
                alarmID: id, version: version, personID: school.masha, schoolID: school.school, groupID: id, day: school.day,
                passedAt: school.at(15), teacherIDs: [school.mother], ended: version == 2)
            try await school.database.transaction { tx in
                try Directory.apply([Told(RightsChanged(personID: school.mother, version: 2, roles: [role], children: []))], in: tx)
                try WhenChildWalksOut.remember(Received(alarm), in: tx)
            }
            _ = try await SendErrands(school.parts).round(at: school.at(23))
            try await expectEqual(letters().map { $0.contains("Ким Маша: выход через турникет в 15:00") }, [true])
        }
        try await expectEqual(school.database.rows("select try_after from letter", as: Date.self), [school.at(23)])
        try await expectEqual(school.database.rows("select ended from staff_errand", as: Bool.self), [true])
    }

    @Test("AF-8: the alarm of an exit whose time is unknown names no time") func untimedAlarm() async throws {
        try await school.open()
        let role: RoleHeld = RoleHeld(schoolID: school.school, role: .subjectTeacher)
        let exit: PassageChanged = PassageChanged(
            passageID: .v7(), version: 1, personID: school.masha, schoolID: school.school, place: "вход", direction: .left,
            occurredAt: school.at(15), day: school.day, isTimeUnknown: true)
        let alarm: ExitAlarmChanged = ExitAlarmChanged(
            alarmID: .v7(), version: 1, personID: school.masha, schoolID: school.school, groupID: .v7(), day: school.day,
            passedAt: school.at(15), teacherIDs: [school.mother])
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: school.mother, version: 2, roles: [role], children: []))], in: tx)
            try WhenPassageChanges.react(to: [Received(exit)], at: exit.occurredAt, in: tx)
            try WhenChildWalksOut.remember(Received(alarm), in: tx)
        }
        _ = try await SendErrands(school.parts).round(at: school.at(23))
        try await expectEqual(letters().map { $0.contains("выход через турникет в неизвестное время") }, [true])
    }

    @Test("AF-8: a walk of twelve makes two messages, and a third names the child who has not come back") func walk() async throws {
        try await school.open()
        let children: [UUID] = (0..<11).map { _ in .v7() } + [school.masha]
        let sender: SendErrands = try await SendErrands(school.parts)
        func pass(_ some: ArraySlice<UUID>, isBack: Bool = false, after seconds: TimeInterval) async throws -> Int {
            let now: Date = school.at(15) + seconds
            try await school.database.transaction { tx in
                for child in some {
                    let alarm: ExitAlarmChanged = ExitAlarmChanged(
                        alarmID: child, version: isBack ? 2 : 1, personID: child, schoolID: school.school, groupID: adult, day: school.day,
                        passedAt: school.at(15), teacherIDs: [school.mother], ended: isBack)
                    try WhenChildWalksOut.remember(Received(alarm), at: now, in: tx)
                }
            }
            return try await sender.round(at: now)
        }
        for step in 0..<4 { try await expectEqual(pass(children.prefix(step * 3 + 3), after: Double(step) * 20), step == 0 ? 3 : 0) }
        try await expectEqual(pass([], after: 180), 9)
        try await expectEqual(pass(children.prefix(8), isBack: true, after: 3500), 0)
        for (seconds, told) in [(3600.0, 1), (4000, 0)] {
            try await expectEqual(pass(children.prefix(11), isBack: true, after: seconds), 0)
            try await expectEqual(pass([], after: seconds + 180), told)
        }
        try await expectEqual(letters().map { $0.contains("Маша: выход через турникет в 15:00, обратного") }, [false, false, true])
    }
}
