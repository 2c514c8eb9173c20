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

@Suite("The other parent is told of changes and ended rights", .database(NotifierService.migrations)) struct OtherParentTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let father: UUID = .v7()

    /// Opens the school with a father who still has his rights, and an aunt who was invited to every topic.
    private func open() async throws {
        try await school.open()
        try await school.database.transaction { [school, father] tx in
            for (adult, isLegal) in [(father, true), (school.aunt, false)] {
                let grant: Guardianship = Guardianship(
                    childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: isLegal)
                try Directory.apply([Told(RightsChanged(personID: adult, version: 2, roles: [], children: [grant]))], in: tx)
                let contact: ContactChanged = ContactChanged(
                    personID: adult, version: 1, email: "\(isLegal)@example.org", emailConfirmed: true, phone: nil,
                    language: "ru", ended: false)
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            }
        }
    }

    private func tell(isCancelled: Bool = false) async throws {
        let parts: Parts = try await school.parts
        let teller: TellOtherParents = TellOtherParents(pages: parts.pages, publicAddress: parts.publicAddress)
        let ended: ParentRightsEnded = ParentRightsEnded(
            guardianID: father, childID: school.masha, schoolID: school.school, from: school.day + 3,
            isCancelled: isCancelled, at: school.at(11))
        try await school.database.transaction { try teller.tell(ended, at: ended.at, in: $0) }
    }

    private func letters() async throws -> [(UUID, String, String)] {
        try await school.database.rows(
            "select person_id, subject, body_text from letter", as: UUID.self, String.self, String.self)
    }

    @Test("Only she reads it, at home and in one letter, and a cancellation replaces it") func told() async throws {
        try await open()
        for _ in 1...2 { try await tell() }
        let sent: [(UUID, String, String)] = try await letters()
        expect(sent.map(\.0) == [school.mother] && sent.first?.1 == "Маша: доступ другого родителя")
        expectEqual(sent.first?.2.contains("Доступ другого родителя к данным ребёнка закрыт с 23"), true)
        expectEqual(sent.first?.2.contains("не действует: проверьте"), true)
        try await school.withClient { [school, father] client in
            for reader in [school.mother, father, school.aunt, school.masha] {
                let home: String = try await school.get(client, "/notifier/home", reader).1
                expectEqual(home.contains("к данным ребёнка закрыт"), reader == school.mother)
            }
            try await tell(isCancelled: true)
            try await tell()
            let home: String = try await school.get(client, "/notifier/home", school.mother).1
            #expect(home.contains("вернула другому родителю") && !home.contains("к данным ребёнка закрыт"))
        }
        try await expectEqual(letters().count, 2)
    }

    private func order(_ day: Day, isWanted: Bool = false, by adult: UUID) async throws {
        let order: AdultChangedMeal = AdultChangedMeal(
            personID: school.masha, changedBy: adult, meal: "lunch", day: day, isStanding: false, isWanted: isWanted, at: school.at(11))
        try await school.database.transaction { try WhenAdultChanges.tell(order, in: $0) }
    }

    @Test("A week of orders is one line and one letter with its author; an undone order and an anonymous answer send nothing")
    func weekOfOrders() async throws {
        try await open()
        let name: PersonChanged = PersonChanged(
            personID: father, version: 1, name: PersonName(surname: "Ким", given: "Олег"), gender: .male, accent: .sea, isPupil: false)
        let vote: FamilyChange = FamilyChange(
            about: .v7(), child: school.masha, by: father, deed: .anonymousPollAnswered(title: "Форма"), path: "/")
        try await school.database.transaction { [school] tx in
            try Directory.apply([Told(name)], in: tx)
            try vote.tell(at: school.at(10), in: tx)
        }
        for offset in 3...8 { try await order(school.day + offset, by: father) }
        try await order(school.day + 8, isWanted: true, by: father)
        let job: SendFamilyChanges = try await SendFamilyChanges(school.parts)
        for (hour, served) in [(11, 0), (12, 1), (13, 0)] { try await expectEqual(job.round(at: school.at(hour)), served) }
        let sent: [(UUID, String, String)] = try await letters()
        expectEqual(sent.map(\.0), [school.mother])
        #expect(sent.allSatisfy { $0.2.contains("Ким Олег: отменён обед на 23–27") && !$0.2.contains("Форма") })
        try await school.withClient { [school, father] client in
            for reader in [father, school.aunt, school.masha, school.mother] {
                for path in ["/notifier/home", FamilyChanges.address] {
                    let page: String = try await school.get(client, path, reader).1
                    expectEqual(page.contains("Маша: отменён обед на 23–27"), reader == school.mother, "\(path)")
                }
            }
            try await expect(!school.get(client, "/notifier/home", school.mother).1.contains("отменён обед"))
            try await expect(school.get(client, FamilyChanges.address, school.mother).1.contains("анонимный опрос «Форма»"))
        }
    }

    @Test("A run of changes holds an alert back for ten minutes at most") func runOfChanges() async throws {
        try await open()
        let job: SendFamilyChanges = try await SendFamilyChanges(school.parts)
        for step in 0...5 {
            let now: Date = school.at(11) + TimeInterval(step * 120)
            let refusal: FamilyChange = FamilyChange(
                about: .v7(), child: school.masha, by: father, deed: .tripAnswered(title: "Поход \(step)", agrees: false), path: "/")
            try await school.database.transaction { try refusal.tell(at: now, in: $0) }
            try await expectEqual(job.round(at: now), step / 5)
        }
        try await expectEqual(letters().map { $0.2.contains("Поход 0") && $0.2.contains("Поход 5") }, [true])
    }

    @Test("A parent is not alerted to a meeting that she has cancelled herself") func replaced() async throws {
        try await open()
        let (evening, teacher): (UUID, UUID) = (.v7(), .v7())
        func change(_ step: FamilyDeed.MeetingStep, with teacher: UUID, by adult: UUID) async throws {
            let made: FamilyChange = FamilyChange(
                about: evening, child: school.masha, by: adult, deed: .meeting(step: step, teacher: teacher, day: school.day), path: "/")
            try await school.database.transaction { [school] in try made.tell(at: school.at(11), in: $0) }
        }
        try await change(.booked(time: "18:00"), with: teacher, by: father)
        try await change(.booked(time: "18:30"), with: .v7(), by: father)
        try await change(.cancelled(time: "18:00"), with: teacher, by: school.mother)
        try await expectEqual(SendFamilyChanges(school.parts).round(at: school.at(12)), 2)
        let text: String = try await letters().filter { $0.0 == school.mother }.map(\.2).joined()
        #expect(text.contains("18:30") && !text.contains("18:00"))
        #expect(text.contains("Что изменили близкие"))
    }

    @Test("Whoever changes a day, only the other legal guardians read it, and none after his last day", arguments: [9001, 9002])
    func readers(seed: UInt64) async throws {
        try await open()
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        let adults: [UUID] = [school.mother, father, school.aunt]
        let orders: [(day: Day, by: UUID)] = (1...12).map { (school.day + $0, adults[dice.below(3)]) }
        for one in orders { try await order(one.day, by: one.by) }
        let last: Day = school.day + dice.below(12)
        let grant: Guardianship = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, until: last, isLegal: true)
        let rights: RightsChanged = RightsChanged(personID: father, version: 3, roles: [], children: [grant])
        try await school.database.transaction { _ = try Directory.apply([Told(rights)], in: $0) }
        for reader in adults + [school.masha] {
            for today in [school.day, last + 1] {
                let read: FamilyChanges = try await school.database.read { try FamilyChanges.of(reader, on: today, where: "true", in: $0) }
                let days: [Day] = read.entries.flatMap { entry -> [Day] in if case .meal(_, let days, _) = entry.deed { days } else { [] } }
                let others: [Day] = orders.filter { $0.by != reader }.map(\.day)
                expectEqual(days.sorted(), others.filter { reader == school.mother || reader == father && max($0, today) <= last })
            }
        }
    }

    @Test("The class teacher reads it once, and then that it is cancelled") func teacher() async throws {
        try await open()
        let teacher: UUID = .v7()
        let role: RoleHeld = RoleHeld(schoolID: school.school, role: .classTeacher, classID: school.schoolClass)
        let name: PersonChanged = PersonChanged(
            personID: father, version: 1, name: PersonName(surname: "Ким", given: "Олег"), gender: .male, accent: .sea, isPupil: false)
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: teacher, version: 1, roles: [role], children: []))], in: tx)
            try Directory.apply([Told(name)], in: tx)
        }
        for isCancelled in [false, false, true] {
            let ended: ParentRightsEnded = ParentRightsEnded(
                guardianID: father, childID: school.masha, schoolID: school.school, from: school.day + 3, isCancelled: isCancelled,
                at: school.at(isCancelled ? 12 : 11))
            try await school.database.transaction { try WhenParentRightsEnd.tell(Received(ended), in: $0) }
            let page: String = try await school.withClient { [school] in try await school.get($0, "/notifier/waiting", teacher).1 }
            expectEqual(page.ranges(of: "Ким Маша: права родителя (Ким Олег) прекращены с 23").count, isCancelled ? 0 : 1)
            expectEqual(page.contains("прекращение прав родителя (Ким Олег) отменено"), isCancelled)
        }
    }

    @Test("Where the child's consent has lapsed, the letter comes without the child's name") func unnamed() async throws {
        try await open()
        let lapsed: ConsentChanged = ConsentChanged(
            consentID: .v7(), version: 2, personID: school.masha, kind: .personalData, holds: false, at: school.at(11))
        try await school.database.transaction { try WhenConsentIsDecided.remember([Received(lapsed)], in: $0) }
        try await tell()
        try await expectEqual(letters().map(\.1), ["Доступ другого родителя"])
    }
}
