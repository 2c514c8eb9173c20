import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

/// People entered, corrected and dismissed one by one, beside the school's lists.
@Suite("People by hand", .database(School.migrations)) struct EntryTests {
    let school = School(database: TestDatabase.current.database)
    static let semyon = PersonName(surname: "Лосев", given: "Фёдор", patronymic: "Ильич")
    static let header = "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n"

    private func schoolID() async throws -> UUID {
        try #require(try await school.database.read { try $0.first("select id from school where code = 'demo'", as: UUID.self) })
    }

    private func enter(
        _ name: PersonName = semyon, into className: String = "7Б", born: String = "2013-02-03", number: String? = nil,
        namesake: Namesake.Answer = .notAsked
    ) async throws -> UUID {
        let command = EnterPupil(
            schoolID: try await schoolID(), classID: try await school.classID(className), name: name, gender: .male,
            birthDate: try #require(Day(born)), number: number, namesake: namesake, by: try await school.id("S1"), now: school.now)
        let outbox = school.outbox
        return try await school.database.transaction { try command.run(in: $0, outbox) }
    }

    private func correct(_ number: String, name: PersonName? = nil, className: String? = nil, newNumber: String? = nil) async throws {
        let id = try await school.id(number)
        let card = try #require(try await school.database.read { try PersonCard.read(id, in: $0) })
        var classID: UUID?
        if let className { classID = try await school.classID(className) }
        let command = CorrectPerson(
            personID: id, name: name ?? card.name, gender: .female, birthDate: card.birthDate, classID: classID, number: newNumber,
            by: try await school.id("S1"), now: school.now)
        let outbox = school.outbox
        _ = try await school.database.transaction { try command.run(in: $0, outbox) }
    }

    private func dismiss(_ number: String) async throws {
        let command = DismissPupil(personID: try await school.id(number), by: try await school.id("S1"), now: school.now)
        let outbox = school.outbox
        try await school.database.transaction { try command.run(in: $0, outbox) }
    }

    private func pupil(_ id: UUID) async throws -> (person: PersonChanged, place: PupilChanged) {
        try await school.database.read { transaction in
            (
                try #require(try PeopleFacts.people(.ids([id]), in: transaction).first),
                try #require(try PeopleFacts.pupils(.ids([id]), in: transaction).first)
            )
        }
    }

    private func pupils(of surname: String) async throws -> Int {
        try await school.database.read { try $0.first("select count(*) from person where surname = \(surname)", as: Int.self) ?? 0 }
    }

    @Test(
        "A pupil entered by hand comes in as one of the lists does; the list that names him later gives him its number and makes no second one"
    )
    func enteredThenListed() async throws {
        try await school.open()
        try await school.forget()
        let id = try await enter()
        let (person, place) = try await pupil(id)
        expect(person.name == Self.semyon && person.rosterNumber?.hasPrefix("0-") == true)
        let seventh = try await school.classID("7Б")
        expect(place.classID == seventh && AccountNumber(place.accountNumber) != nil)
        for event in [PersonChanged.name, PupilChanged.name, RightsChanged.name] {
            try await expectEqual(school.said(event), 1, "\(event)")
        }

        // A complete list that does not know him yet cannot miss him.
        try await school.open(complete: true)
        try await expectEqual(pupil(id).place.ended, false)
        var files = School.files
        files[2].text += "demo,7Б,P8,Лосев,Федор,Ильич,m,2013-02-03\n"
        let report = try await school.open(files, complete: true)
        expectEqual(report.pupils, .init(changed: 1, unchanged: 3))
        try await expectEqual(school.id("P8"), id)
        let listed = try await pupil(id)
        expect(listed.place.rosterNumber == "P8" && listed.place.accountNumber == place.accountNumber)
        try await expectEqual(pupils(of: "Лосев"), 1)
        // From now on he is one of the list's.
        let without = try await school.open(complete: true)
        expectEqual(without.pupils.ended, 1)
    }

    @Test("Two children of one name and birth date are nobody's guess: the list makes a pupil of its own")
    func twins() async throws {
        try await school.open()
        _ = try await enter()
        _ = try await enter(namesake: .somebodyElse)
        var files = School.files
        files[2].text += "demo,7Б,P8,Лосев,Фёдор,Ильич,m,2013-02-03\n"
        try await expectEqual(school.open(files).pupils.added, 1)
        try await expectEqual(pupils(of: "Лосев"), 3)
    }

    @Test("Somebody of the same name is asked about: another one is entered beside him, one who had left comes back with his account")
    func namesakes() async throws {
        try await school.open()
        let anna = PersonName(surname: "Ветрова", given: "Анна")
        await #expect(throws: EntryRefused.namesakes) { _ = try await enter(anna) }
        let other = try await enter(anna, namesake: .somebodyElse)
        expect(other != (try await school.id("P1")))
        let first = try await pupil(try await school.id("P1"))
        await #expect(throws: EntryRefused.notOfThisSchool) {
            _ = try await enter(anna, namesake: .returns(first.person.personID))
        }
        try await dismiss("P1")
        let back = try await enter(anna, into: "3А", born: "2013-03-07", namesake: .returns(first.person.personID))
        let now = try await pupil(back)
        expect(back == first.person.personID && now.place.accountNumber == first.place.accountNumber && !now.place.ended)
        expectEqual(now.place.classID, try await school.classID("3А"))
        await #expect(throws: EntryRefused.numberTaken) { _ = try await enter(number: "P2") }
    }

    @Test("What was corrected on a page is not undone by a list that says the same once more; a list that says something new counts")
    func corrected() async throws {
        try await school.open()
        try await school.forget()
        let id = try await school.id("P1")
        try await correct("P1", name: PersonName(surname: "Ветрова", given: "Анна-Мария", patronymic: "Михайловна"), className: "3А")
        try await expectEqual(school.said(PersonChanged.name), 1)
        try await expectEqual(school.said(PupilChanged.name), 1)
        try await school.open(complete: true)
        let kept = try await pupil(id)
        let third = try await school.classID("3А")
        expect(kept.person.name.given == "Анна-Мария" && kept.place.classID == third)
        var files = School.files
        files[2].text = files[2].text.replacing("P1,Ветрова,Анна,", with: "P1,Ветрова,Анна-Мария,")
        try await school.open(files)
        try await expectEqual(pupil(id).place.classID, try await school.classID("7Б"))
        // The same again changes nothing and says nothing.
        try await school.forget()
        try await correct("P1", className: "7Б")
        try await expectEqual(school.said(PersonChanged.name), 0)
        // A new number is said where money is kept, too.
        try await correct("P1", newNumber: "P100")
        try await expectEqual(pupil(id).place.rosterNumber, "P100")
        try await expectEqual(school.said(PupilChanged.name), 1)
    }

    @Test("A pupil who has left on a page stays away until the list says something new of him; by mistake, he is taken back")
    func leaving() async throws {
        try await school.open()
        try await school.give("P3", login: "s.elkin")
        _ = try await school.signIn("s.elkin")
        let id = try await school.id("P3")
        let account = try await pupil(id).place.accountNumber
        try await dismiss("P3")
        try await expectEqual(school.said(SessionEnded.name), 1)
        guard case .wrong = try await school.signIn("s.elkin") else { Issue.record("he who has left signs in"); return }
        // The family goes on answering for him: what is left on the account is theirs.
        try await expectEqual(school.rights("G3")?.children.map(\.childID), [id])
        try await expectEqual(school.open().pupils, .init(unchanged: 3))
        try await expect(pupil(id).place.ended)
        let outbox = school.outbox
        let back = TakePupilBack(personID: id, schoolID: try await schoolID(), by: try await school.id("S1"), now: school.now)
        try await school.database.transaction { try back.run(in: $0, outbox) }
        try await expectEqual(pupil(id).place.ended, false)
        try await dismiss("P3")
        var files = School.files
        files[2].text = files[2].text.replacing("demo,7Б,P3", with: "demo,3А,P3")
        try await school.open(files)
        let again = try await pupil(id).place
        expect(!again.ended && again.accountNumber == account)
    }

    @Test("A class is opened once and closed when nobody is in it")
    func classes() async throws {
        try await school.open()
        let id = try await schoolID()
        let by = try await school.id("S1")
        let now = school.now
        let outbox = school.outbox
        func open(_ name: String) async throws {
            let command = EnterClass(schoolID: id, name: try #require(ClassName(name)), by: by, now: now)
            try await school.database.transaction { try command.run(in: $0, outbox) }
        }
        func close(_ name: String) async throws {
            let command = CloseClass(schoolID: id, classID: try await school.classID(name), by: by, now: now)
            try await school.database.transaction { try command.run(in: $0, outbox) }
        }
        try await school.forget()
        try await open("7 «В»")
        try await expectEqual(school.said(ClassChanged.name), 1)
        await #expect(throws: EntryRefused.classKnown) { try await open("7в") }
        await #expect(throws: EntryRefused.gradeUnknown) { try await open("0А") }
        _ = try await enter(into: "7В")
        await #expect(throws: EntryRefused.classNotEmpty) { try await close("7В") }
        await #expect(throws: EntryRefused.classNotEmpty) { try await close("7Б") }
        try await open("7Г")
        try await close("7Г")
        try await open("7Г")
    }

    @Test("SC-06: staff entered by hand keep their roles through complete lists; a list that calls somebody alike is asked about")
    func staff() async throws {
        try await school.open()
        let name = PersonName(surname: "Кедрова", given: "Юлия", patronymic: "Олеговна")
        func enter(_ namesake: Namesake.Answer = .notAsked, number: String? = nil) async throws -> UUID {
            let command = EnterStaff(
                schoolID: try await schoolID(), name: name, gender: .female, contact: RosterContact(email: "kedrova@example.org"),
                number: number,
                posts: [.init(role: .classTeacher, className: "3А"), .init(role: .subjectTeacher, subject: "Химия")], namesake: namesake,
                by: try await school.id("S1"), now: school.now)
            let outbox = school.outbox
            return try await school.database.transaction { try command.run(in: $0, outbox) }
        }
        let id = try await enter()
        try await school.open(complete: true)
        let number = try #require(try await school.database.read { try PersonCard.read(id, in: $0)?.rosterNumber })
        expectEqual(Set(try await school.rights(number)?.roles.map(\.role) ?? []), [.classTeacher, .subjectTeacher])
        await #expect(throws: EntryRefused.namesakes) { _ = try await enter() }

        var files = School.files
        files[4].text += "demo,S8,Кедрова,Юлия,Олеговна,f,librarian,,,,\n"
        let report = try await school.open(files)
        expect(report.badLines.count == 1 && report.badLines.first?.reason.contains(number) == true)
        try await correct(number, newNumber: "S8")
        try await expectEqual(school.open(files).badLines, [])
        try await expectEqual(school.rights("S8")?.roles.count, 3)
    }
}
