import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("A teacher whose child is at the school", .database(School.migrations)) struct ParentOnStaffTests {
    let school = School(database: TestDatabase.current.database)

    /// The school's lists, in which the class teacher of 7Б is the father of a boy in 3А.
    private func lists(number: String = "S2", name: String = "Орлов,Глеб,Ильич") -> [(name: String, text: String)] {
        var files = School.files
        files[3].text += "P2,\(number),отец,\(name),m,+79160000007,planted@example.org\n"
        return files
    }

    /// Each side opens what it opened alone, and no contact of the parent's has come along.
    private func expectBothSides() async throws {
        let teacher = try await school.id("S2")
        // Journal says who teaches 3А: he does not.
        let (place, third) = try await (school.place(coded: "demo"), school.classID("3А"))
        let group = GroupChanged(groupID: third, schoolID: place, version: 1, kind: .wholeClass, title: "3А", classIDs: [third])
        try await school.database.transaction { try Directory.apply([Told(group)], in: $0) }
        let rights = try #require(try await school.rights("S2"))
        expectEqual(Set(rights.roles.map(\.role)), [.classTeacher, .subjectTeacher])
        try await expectEqual(rights.children.map(\.childID), [school.id("P2")])
        try await expectEqual(school.decide(teacher, .setLimit, about: "P2"), .allowed)
        try await expect(school.decide(teacher, .enterLessons, about: "P2") != .allowed)
        try await expectEqual(school.decide(teacher, .seeDiary, about: "P3"), .allowed)
        try await expect(school.decide(teacher, .setLimit, about: "P3") != .allowed)
        let contacts = try await school.database.rows(
            "select concat(email, phone) from contact where person_id = \(teacher)", as: String.self)
        #expect(contacts.joined().isEmpty)
    }

    @Test("ID-26: one number and name in both lists are one account, whichever list comes first", arguments: [true, false])
    func byList(staffFirst: Bool) async throws {
        if staffFirst { try await school.open() }
        try await expect(school.open(lists()).badLines.isEmpty)
        try await expectBothSides()
        try await school.forget()
        try await expect(school.open(lists(), complete: true).badLines.isEmpty)
        try await expect(school.database.rows("select routing_key from outbox", as: String.self).isEmpty)
        // A parent's sheet goes home in a schoolbag.
        let code = try await school.code(for: "S2", child: "P2", in: "3А")
        let outcome = try await school.register(school.registration(code: code))
        expectEqual(outcome, .refused(["code": FieldMessage(InvitationRefused.belowRole.text)]))
    }

    @Test("ID-26: either side ends without the other") func ends() async throws {
        try await school.open(lists())
        try await school.open(complete: true)
        let teacher = try #require(try await school.rights("S2"))
        expect(teacher.children.isEmpty && teacher.roles.count == 2)
        var files = lists()
        files[4].text = files[4].text.split(separator: "\n").filter { !$0.contains("S2") }.joined(separator: "\n")
        try await school.open(files, complete: true)
        let father = try #require(try await school.rights("S2"))
        expect(father.children.count == 1 && father.roles.isEmpty)
    }

    @Test("ID-26: a number alone joins nobody, and a list gives no first role to an account that was opened as a parent's")
    func refusedLines() async throws {
        try await school.open()
        try await school.give("G3", login: "irina")
        var files = lists(name: "Орлов,Иван,Ильич")
        files[4].text += "demo,G3,Ёлкина,Ирина,,f,director,,,,\ndemo,G2,Холмов,Михаил,,m,director,,,,\n"
        try await expectEqual(school.open(files).badLines.count, 3)
        try await expectEqual(school.rights("S2")?.children.isEmpty, true)
        for number in ["G2", "G3"] { try await expectEqual(school.rights(number)?.roles.isEmpty, true) }
        try await school.store(.director, of: "G3", at: "demo")
        try await expectEqual(school.open(files).badLines.count, 2)
    }

    @Test("ID-25: he enters a parent's code in his profile, and his name stays the school's") func byCode() async throws {
        try await school.open(lists(number: "G7"))
        let code = try #require(try await school.codesNow("3А").first { $0.personNumber == "G7" }).code.text
        try await school.withPages { client in
            let teacher = try await school.signedIn("S2", at: client)
            try await expect(teacher.get("/identity/profile").body.contains("action=\"/identity/profile/children\""))
            let added = try await teacher.post("/identity/profile/children", ["code": code])
            expectEqual(added.status, .seeOther)
            // His first child leads through the consents to the questions about e-mails, and from there back to the profile.
            let consents: String = try await teacher.visit(added.location ?? "").body
            #expect(consents.contains("href=\"/notifier/letters?first=1&amp;to=/identity/profile%3Fdone%3Dchild\""))
            let profile = try await teacher.visit("/identity/profile").body
            #expect(profile.contains("Ветров Пётр") && !profile.contains("action=\"/identity/profile/name\""))
            let curator = try await school.signedIn("S1", at: client)
            let invitations = "/identity/classes/\(try await school.classID("3А").text)/invitations"
            try await expect(curator.get(invitations).body.contains("куратор объединит две записи"))
            try await expectBothSides()
            let (kept, listed) = try await (school.id("S2"), school.id("G7"))
            try await expectEqual(curator.post("/identity/people/\(kept.text)/merging/\(listed.text)").status, .seeOther)
            try await expect(!curator.get(invitations).body.contains("куратор объединит две записи"))
        }
        try await expectBothSides()
    }

    @Test("ID-26: the office enters him on his child's page by his number") func byHand() async throws {
        try await school.open()
        let command = try await EnterParent(
            childID: school.id("P2"), name: PersonName(surname: "Орлов", given: "Глеб"), gender: .male, relation: nil,
            contact: RosterContact(phone: nil, email: "planted@example.org"), number: "S2", namesake: .notAsked, by: school.id("S1"),
            now: school.now)
        try await school.database.transaction { try command.run(in: $0, school.outbox) }
        try await expectBothSides()
    }

    @Test("ID-29: his account as a parent is merged into that of staff, brings no way in, and can be taken out again")
    func byMerging() async throws {
        try await school.open(lists(number: "G7"))
        try await school.give("G7", login: "father")
        let (teacher, father) = try await (school.id("S2"), school.id("G7"))
        try await school.database.transaction { tx in
            _ = try tx.execute(
                "insert into snils (person_id, keyed_hash, last_digits, entered_at) values (\(father), \(Data(count: 32)), '12 34', now())")
        }
        try await school.withPages { client in
            let curator = try await school.signedIn("S1", at: client)
            let merging = "/identity/people/\(teacher.text)/merging/\(father.text)"
            for person in [teacher, father] {
                try await expect(curator.get("/identity/people/\(person.text)/merging").body.contains(merging))
            }
            try await expect(curator.get(merging).body.contains("Нет контактов, которые можно сравнить"))
            try await expect(curator.post(merging).body.contains("У сотрудника ещё нет логина"))
            try await school.give("S2", login: "teacher")
            try await expectEqual(curator.post("/identity/people/\(father.text)/merging/\(teacher.text)").status, .conflict)
            try await expectEqual(curator.post(merging).status, .seeOther)
            try await expect(school.open(lists(number: "G7"), complete: true).badLines.isEmpty)
            try await expectBothSides()
            try await expectEqual(school.database.rows("select person_id from snils", as: UUID.self), [father])
            try await expect(Story(school: school).signIn(Browser(client), "father").status != .seeOther)
            let id = try #require(try await school.database.rows("select id from merging", as: UUID.self).first)
            try await expectEqual(curator.post("/identity/mergings/\(id.text)/undo").status, .seeOther)
        }
        try await expectEqual(school.rights("S2")?.children.isEmpty, true)
        try await expectEqual(school.rights("G7")?.children.count, 1)
    }

    @Test("ID-26: a user of OneRoster with both roles gets one number") func oneRoster() throws {
        let files = [
            ("manifest.csv", "propertyName,value\noneroster.version,1.2\n"),
            ("users.csv", "sourcedId,givenName,familyName,middleName,agentSourcedIds\nt,Глеб,Орлов,Ильич,p\np,Пётр,Орлов,Глебович,t\n"),
            ("roles.csv", "sourcedId,userSourcedId,role\n1,t,teacher\n2,t,guardian\n3,p,student\n"),
        ]
        let zip = try #require(try OneRoster(SampleBook.zip(files), name: "roster.zip"))
        let people = OneRosterPeople(zip, known: KnownPeople(), today: SchoolZone.moscow.day(of: school.now))
        expect(people.guardians.map(\.content.person.number) == ["t"] && people.staff.map(\.content.person.number) == ["t"])
    }
}
