import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("No protection ends unseen", .database(NotifierService.migrations)) struct ProtectionTests {
    /// An adult of a generated family, with his ties to Маша and to her brother.
    private struct Adult: Sendable {
        let id: UUID
        let name: String
        var isLegal: Bool = true
        var lastDay: Day?
        var isRestricted: Bool = false
        /// Whether he is the brother's legal guardian, or only invited; nil if he has no tie to him.
        var isLegalOfBrother: Bool?
    }

    private let school: SchoolOfTests = SchoolOfTests()
    private let father: Adult = Adult(id: .v7(), name: "Олег")

    private func enter(_ adult: Adult, version: Int64 = 1, roles: [RoleHeld] = []) async throws {
        var children: [Guardianship] = [
            Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, until: adult.lastDay, isLegal: adult.isLegal)
        ]
        if let isLegal = adult.isLegalOfBrother {
            children.append(Guardianship(childID: school.egor, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: isLegal))
        }
        let rights: RightsChanged = RightsChanged(
            personID: adult.id, version: version, roles: roles, children: roles.isEmpty ? children : [],
            pickupRestrictions: adult.isRestricted ? [PickupRestriction(childID: school.masha, from: school.day - 1)] : nil)
        let person: PersonChanged = PersonChanged(
            personID: adult.id, version: 1, name: PersonName(surname: "Ким", given: adult.name), gender: .male, accent: .sea,
            isPupil: false)
        let contact: ContactChanged = ContactChanged(
            personID: adult.id, version: 1, email: "\(adult.id.text)@example.org", emailConfirmed: true, phone: nil, language: "ru",
            ended: false)
        try await school.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try Directory.apply([Told(person)], in: tx)
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
        }
    }

    /// Reports a change of a kind, or a new collector for nil.
    private func report(_ kind: WeakeningKind?, by adult: UUID?, at now: Date) async throws {
        try await school.database.transaction { [school] tx in
            guard let kind else {
                let permission: PickupPermissionChanged = PickupPermissionChanged(
                    permissionID: .v7(), version: 1, personID: school.masha, schoolID: school.school, givenBy: adult ?? school.mother,
                    collector: "Нина (няня)", changedBy: adult, changedAt: now)
                return try NewsOfPickups.tell(permission: Received(permission), at: now, in: tx)
            }
            let report: ReportWeakening = ReportWeakening(
                kind, child: school.masha, by: adult, title: "Шоколад", amount: Money(roubles: 300),
                otherID: kind == .moneyTransferred ? school.egor : nil, day: kind == .earlyLeavePermitted ? school.day : nil, at: now)
            try WhenProtectionWeakens.tell(report, in: tx)
        }
    }

    private func letters(to reader: UUID) async throws -> [(subject: String, text: String, due: Date)] {
        try await school.database.rows(
            "select subject, body_text, try_after from letter where person_id = \(reader) order by queued_at",
            as: String.self, String.self, Date.self)
    }

    private func entries(of reader: UUID) async throws -> [FamilyChanges.Entry] {
        try await school.database.read { [school] in try FamilyChanges.of(reader, on: school.day, where: "true", in: $0).entries }
    }

    @Test("PR-1: in any family, exactly the guardians who may know read a change and get its e-mail", arguments: Seeds.of(UInt64(1)...12))
    func whoIsTold(seed: UInt64) async throws {
        try await school.open()
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        var adults: [Adult] = [father]
        for number in 1...8 {
            var adult: Adult = Adult(id: dice.uuid(), name: "Взрослый\(number)")
            adult.isLegal = dice.chance(75)
            if dice.chance(35) { adult.lastDay = school.day - 1 + dice.below(2) }
            adult.isRestricted = adult.isLegal && dice.chance(35)
            if dice.chance(66) { adult.isLegalOfBrother = dice.chance(50) }
            adults.append(adult)
        }
        for adult in adults { try await enter(adult) }
        let kinds: [WeakeningKind?] = WeakeningKind.allCases.filter { $0 != .dietsHidden } + [nil]
        let ofRelease: [WeakeningKind?] = [nil, .earlyLeavePermitted, .adultInvited, .adultAccessWidened]
        var changes: [(kind: WeakeningKind?, by: Adult)] = []
        for (minute, kind) in kinds.enumerated() {
            let author: Adult = adults[dice.below(adults.count)]
            changes.append((kind, author))
            try await report(kind, by: author.id, at: school.at(11, minute))
        }
        // Rights may also end, or be restricted, between a change and its e-mail.
        adults[1].isRestricted = adults[1].isLegal
        adults[2].lastDay = school.day - 1
        for adult in adults[1...2] { try await enter(adult, version: 2) }
        for _ in 1...2 { _ = try await SendFamilyChanges(school.parts).round(at: school.at(12)) }

        for reader in adults {
            let hasRights: Bool = reader.isLegal && (reader.lastDay ?? school.day) >= school.day
            let expected: [(kind: WeakeningKind?, by: Adult)] = changes.filter { change in
                hasRights && change.by.id != reader.id && !(reader.isRestricted && ofRelease.contains(change.kind))
            }
            let read: [FamilyChanges.Entry] = try await entries(of: reader.id)
            let readKinds: [WeakeningKind?] = read.map { if case .weakened(let what) = $0.deed { what.kind } else { nil } }
            expectEqual(readKinds, expected.map(\.kind), "\(reader)")
            let texts: [String] = try await letters(to: reader.id).map(\.text)
            expectEqual(texts.count, expected.isEmpty ? 0 : 1, "\(reader)")
            let authors: [String] = texts.joined().matches(of: /Ким (\w+):/).map { String($0.output.1) }
            expectEqual(authors, expected.map(\.by.name).withoutRepeats, "\(reader)")
            expectEqual(texts.joined().matches(of: #/\n— |Ким \w+: /#).count, expected.count, "\(reader)")
            let knowsBrother: Bool = reader.isLegalOfBrother == true && expected.contains { $0.kind == .moneyTransferred }
            expectEqual(texts.joined().contains("Егор"), knowsBrother, "\(reader)")
        }
        try await expect(entries(of: school.masha).isEmpty)
    }

    @Test("PR-1: guardians hear once and at once that staff let a child go, and that it is taken back; a restricted parent does not")
    func letGo() async throws {
        try await school.open()
        let restricted: Adult = Adult(id: .v7(), name: "Пётр", isRestricted: true)
        let nurse: Adult = Adult(id: .v7(), name: "Вера")
        for adult in [father, restricted] { try await enter(adult) }
        try await enter(nurse, roles: [RoleHeld(schoolID: school.school, role: .nurse, classID: nil)])
        let id: UUID = .v7()
        for version: Int64 in [1, 1, 2, 1] {
            let note: AbsenceNoteChanged = AbsenceNoteChanged(
                noteID: id, version: version, personID: school.masha, schoolID: school.school, classID: .v7(), from: school.day,
                until: school.day, firstLesson: 4, reason: .illness, state: version == 1 ? .confirmed : .withdrawn, at: school.at(11),
                leavesAt: TimeOfDay("11:30"), writtenBy: nurse.id, isByStaff: true, ended: version == 2)
            try await school.database.transaction { [school] in try NewsOfLeaving.tell([Received(note)], at: school.at(11), in: $0) }
            _ = try await SendFamilyChanges(school.parts).round(at: school.at(11, Int(version)))
        }
        let texts: [String] = try await letters(to: father.id).map { $0.text }
        expectEqual(texts.map { $0.contains("11:30") }, [true, false])
        expectEqual(texts.map { $0.contains("отозвано разрешение") }, [false, true])
        expect(texts.allSatisfy { $0.contains("Ким Вера") })
        try await expect(letters(to: restricted.id).isEmpty)
        try await expect(entries(of: restricted.id).isEmpty)
    }

    @Test("AF-6: a restricted parent learns of another's note for a part of a day neither at home nor by e-mail", arguments: [0, 1])
    func partOfDay(daysAhead: Int) async throws {
        try await school.open()
        let restricted: Adult = Adult(id: .v7(), name: "Пётр", isRestricted: true)
        for adult in [father, restricted] { try await enter(adult) }
        let day: Day = school.day + daysAhead
        let note: AbsenceNoteChanged = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school, classID: .v7(), from: day, until: day,
            firstLesson: 4, reason: .doctor, state: .sent, at: school.at(9))
        let sent: AdultChangedAbsenceNote = AdultChangedAbsenceNote(
            noteID: note.noteID, personID: school.masha, changedBy: .v7(), step: .sent, from: day, until: day, isPartOfDay: true,
            at: school.at(9))
        try await school.database.transaction { [school] tx in
            try NewsOfLeaving.tell([Received(note)], at: school.at(9), in: tx)
            try WhenAdultChanges.tell(sent, in: tx)
        }
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(10))
        for adult in [father, restricted] {
            let home: String = try await school.withClient(at: school.at(10)) { [school] in
                try await school.get($0, "/notifier/home", adult.id).1
            }
            expectEqual(home.contains("absence-in-short"), !adult.isRestricted)
            try await expectEqual(letters(to: adult.id).isEmpty, adult.isRestricted)
        }
    }

    @Test("PR-1: of a child who is let go after his exit, guardians read when he left") func letGoAfterExit() async throws {
        try await school.open()
        try await enter(father)
        let exit: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: school.masha, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: .left,
            occurredAt: school.at(10, 48), receivedAt: school.at(10, 48), day: school.day, repaired: false)
        let note: AbsenceNoteChanged = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school, classID: .v7(), from: school.day, until: school.day,
            firstLesson: 4, reason: .other, state: .confirmed, at: school.at(11), leavesAt: TimeOfDay("10:48"), writtenBy: .v7(),
            isByStaff: true)
        try await school.database.transaction { [school] tx in
            try NotifierHearings.tell([Received(exit)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            try NewsOfLeaving.tell([Received(note)], at: school.at(11), in: tx)
        }
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(11, 1))
        try await expect(letters(to: father.id).contains { $0.text.contains("10:48, школа об этом знает") })
    }

    @Test("JR-18: a parent is told that staff have ended her note because the child has come") func cameBack() async throws {
        try await school.open()
        try await enter(father)
        let ended: AdultChangedAbsenceNote = AdultChangedAbsenceNote(
            noteID: .v7(), personID: school.masha, changedBy: .v7(), step: .corrected, from: school.day - 2, until: school.day - 1,
            isPartOfDay: false, cameOn: school.day, at: school.at(9))
        try await school.database.transaction { try WhenAdultChanges.tell(ended, in: $0) }
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(10))
        try await expectEqual(letters(to: father.id).map { $0.text.contains("ребёнок пришёл в школу") }, [true])
    }

    @Test("PR-1: the e-mail leaves at night and after the page is read, and its subject names the adult but no allergy")
    func atOnce() async throws {
        try await school.open()
        try await enter(father)
        try await report(.allergyEnded, by: father.id, at: school.at(23))
        let order: AdultChangedMeal = AdultChangedMeal(
            personID: school.masha, changedBy: father.id, meal: "lunch", day: school.day + 3, isStanding: false, isWanted: false,
            at: school.at(23, 1))
        try await school.database.transaction { try WhenAdultChanges.tell(order, in: $0) }
        try await school.withClient { [school] client in
            for path in ["/notifier/home", FamilyChanges.address] {
                let page: String = try await school.get(client, path, school.mother).1
                expect(page.contains("Маша: снята запись об аллергии") && page.contains("Ким Олег"), "\(path)")
            }
        }
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(23, 1))
        let sent: [(subject: String, text: String, due: Date)] = try await letters(to: school.mother)
        expectEqual(sent.map(\.subject), ["Маша: важное изменение в питании — Ким Олег"])
        expectEqual(sent.map(\.due), [school.at(23, 1)])
        expect(sent.allSatisfy { $0.text.contains("Ким Олег: снята запись об аллергии.") })
    }

    @Test("PR-1: without the consent to e-mails about the child, the e-mail names only the adult") func withoutConsent() async throws {
        try await school.open()
        try await enter(father)
        let withdrawn: ConsentChanged = ConsentChanged(
            consentID: .v7(), version: 2, personID: school.masha, kind: .personalData, holds: false, at: school.at(10))
        try await school.database.transaction { try WhenConsentIsDecided.remember([Received(withdrawn)], in: $0) }
        try await report(.limitLifted, by: father.id, at: school.at(11))
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(11))
        let sent: [String] = try await letters(to: school.mother).map { $0.subject + $0.text }
        expectEqual(sent.map { $0.contains("Ким Олег") && !$0.contains("Маша") && !$0.contains("лимит") }, [true])
    }

    @Test("PR-1: a ban on collecting that is recorded later hides the pickup list's changes on every page") func lateBan() async throws {
        try await school.open()
        var reader: Adult = Adult(id: .v7(), name: "Анна")
        for adult in [father, reader] { try await enter(adult) }
        try await report(nil, by: father.id, at: school.at(11))
        for (version, isRestricted) in [(Int64(2), false), (3, true)] {
            reader.isRestricted = isRestricted
            try await enter(reader, version: version)
            let visits: [(path: String, at: Date)] = [
                ("/notifier/home", school.at(12)), ("/notifier/home", school.at(12) + 86_400),
                ("/notifier/home?day=\(school.day.iso)", school.at(12) + 86_400),
            ]
            for (path, now) in visits {
                let page: String = try await school.withClient(at: now) { [school, reader] in try await school.get($0, path, reader.id).1 }
                expectEqual(page.contains("Нина (няня)"), !isRestricted, "\(path) at \(now)")
            }
        }
    }

    @Test("PR-1: a parent who has not decided on his consent gets no e-mail, and his home page shows the change unfolded")
    func undecided() async throws {
        try await school.open()
        try await enter(father)
        let asked: ConsentChanged = ConsentChanged(
            consentID: .v7(), version: 0, personID: school.mother, kind: .personalData, holds: false, at: school.at(10))
        try await school.database.transaction { try WhenConsentIsDecided.remember([Received(asked)], in: $0) }
        try await report(.limitLifted, by: father.id, at: school.at(11))
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(11))
        try await expect(letters(to: school.mother).isEmpty)
        let page: String = try await school.withClient { [school] in try await school.get($0, "/notifier/home", school.mother).1 }
        let unfolded: String = page.components(separatedBy: "<details class=\"home-fold\" data-printed>")[0]
        for text in ["Открыть согласия", "Ким Олег", FamilyChanges.address] { expect(unfolded.contains(text), "\(text)") }
    }

    @Test("PR-1: the e-mail names each author once, and says who is staff") func authors() async throws {
        try await school.open()
        let nurse: Adult = Adult(id: .v7(), name: "Сестра")
        try await enter(father)
        try await enter(nurse, roles: [RoleHeld(schoolID: school.school, role: .nurse)])
        try await report(.limitLifted, by: father.id, at: school.at(11))
        try await report(.allergyEnded, by: nurse.id, at: school.at(11, 1))
        try await report(.cardUnblocked, by: father.id, at: school.at(11, 2))
        _ = try await SendFamilyChanges(school.parts).round(at: school.at(12))
        let sent: [(subject: String, text: String, due: Date)] = try await letters(to: school.mother)
        expectEqual(sent.map(\.subject), ["Маша: несколько важных изменений — Ким Олег, Ким Сестра (сотрудник школы)"])
        expectEqual(sent.map { $0.text.ranges(of: "Ким Олег").count }, [1])
        expect(sent.allSatisfy { $0.text.contains("Ким Сестра (сотрудник школы): снята запись об аллергии.") })
    }

    @Test("PR-1: only the nurse is told of hidden diets, once and at once") func nurse() async throws {
        try await school.open()
        let cook: Adult = Adult(id: .v7(), name: "Повар")
        let nurse: Adult = Adult(id: .v7(), name: "Сестра")
        try await enter(cook, roles: [RoleHeld(schoolID: school.school, role: .kitchen)])
        try await enter(nurse, roles: [RoleHeld(schoolID: school.school, role: .nurse)])
        for _ in 1...2 {
            try await report(.dietsHidden, by: nil, at: school.at(23))
            _ = try await SendErrands(school.parts).round(at: school.at(23))
        }
        let sent: [(subject: String, text: String, due: Date)] = try await letters(to: nurse.id)
        expectEqual(sent.map { $0.text.contains("Ким Маша, 7") && !$0.subject.contains("Маша") && $0.due == school.at(23) }, [true])
        try await expectEqual(school.database.rows("select count(*) from letter", as: Int.self), [1])
        for reader in [nurse, cook] {
            let page: String = try await school.withClient { [school] in try await school.get($0, "/notifier/waiting", reader.id).1 }
            expectEqual(page.contains("Отозвано согласие на сведения о здоровье"), reader.id == nurse.id)
        }
    }
}
