import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Who gives roles") struct AppointmentRuleTests {
    @Test("SC-06: whoever holds whatever, nobody gives what stands above him, nothing to himself, and ordinary staff nothing at all")
    func everyCombination() {
        let ordinary = Role.ofSchools.filter { !Role.administering.contains($0) }
        // Every set of administering roles with and without some ordinary one.
        for bits in 0..<8 {
            let above = Role.administering.enumerated().filter { bits >> $0.offset & 1 == 1 }.map(\.element)
            for extra in [nil] + ordinary.map(Optional.some) {
                let own = Set(above + [extra].compactMap(\.self))
                for role in Role.ofSchools {
                    let refusal = Appointment(own: own, isOneself: false).refusal(of: role)
                    if above.isEmpty {
                        #expect(refusal == .notYours)
                    } else if role == .operatorOfSystem {
                        #expect((refusal == nil) == own.contains(.operatorOfSystem), "\(own)")
                    } else if role == .director {
                        #expect((refusal == nil) == !own.isDisjoint(with: [.operatorOfSystem, .director]), "\(own)")
                    } else {
                        #expect(refusal == nil)
                    }
                    #expect(Appointment(own: own, isOneself: true).refusal(of: role) != nil)
                }
            }
        }
    }

    @Test("Every refusal has its own sentence")
    func sentences() {
        #expect(Set(AppointmentRefused.allCases.map(\.text)).count == AppointmentRefused.allCases.count)
    }
}

@Suite("Roles on a page", .database(School.migrations)) struct AppointmentTests {
    let school = School(database: TestDatabase.current.database)

    private func schoolID(_ code: String = "demo") async throws -> UUID {
        try #require(try await school.database.read { try $0.first("select id from school where code = \(code)", as: UUID.self) })
    }

    private func give(_ role: Role, to number: String, by: String, className: String = "", at: String = "demo") async throws {
        let command = GiveRole(
            personID: try await school.id(number), school: try await schoolID(at), role: role, className: className, subject: "",
            by: try await school.id(by), now: school.now)
        let outbox = school.outbox
        _ = try await school.database.transaction { try command.run(in: $0, outbox) }
    }

    private func take(_ role: Role, from number: String, by: String) async throws {
        let (id, by, now, outbox) = (try await school.id(number), try await school.id(by), school.now.addingTimeInterval(1), school.outbox)
        try await school.database.transaction { transaction in
            let held = try HeldRole.of(id, in: transaction).first { $0.role == role }
            _ = try TakeRole(roleID: held?.id ?? UUID.v7(), by: by, now: now).run(in: transaction, outbox)
        }
    }

    private func roles(_ number: String) async throws -> Set<Role> { Set(try await school.rights(number)?.roles.map(\.role) ?? []) }

    @Test("SC-06: a role is given and taken, everybody hears it, and the log has it")
    func giveAndTake() async throws {
        try await school.open()
        let before = try await school.rights("S3")?.version ?? 0
        try await school.forget()
        try await give(.kitchen, to: "S3", by: "S1")
        try await expectEqual(roles("S3"), [.cashier, .kitchen])
        try await expectEqual(school.rights("S3")?.version, before + 1)
        try await expectEqual(school.said(RightsChanged.name), 1)
        // The same again changes nothing.
        try await give(.kitchen, to: "S3", by: "S1")
        try await expectEqual(school.said(RightsChanged.name), 1)
        try await take(.kitchen, from: "S3", by: "S1")
        try await expectEqual(roles("S3"), [.cashier])
        let id = try await school.id("S3")
        let log = try await school.database.read { try $0.rows("select action from audit where about_person_id = \(id) order by at, id", as: String.self) }
        #expect(log.suffix(2) == ["role-given", "role-taken"])
    }

    @Test("Nobody climbs: not above himself, not at another's school, not he himself; no pupil works here")
    func refused() async throws {
        try await school.open()
        try await school.open([
            ("school.csv", "school,name,time_zone,modules\nother,Другая школа,Europe/Moscow,\n"),
            ("staff.csv", "school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email\nother,X1,Чужая,Анна,,f,curator,,,,\n"),
        ])
        await #expect(throws: AppointmentRefused.above) { try await give(.operatorOfSystem, to: "S3", by: "S1") }
        await #expect(throws: AppointmentRefused.above) { try await give(.director, to: "S3", by: "S1") }
        await #expect(throws: AppointmentRefused.oneself) { try await give(.accountant, to: "S1", by: "S1") }
        await #expect(throws: AppointmentRefused.notYours) { try await give(.cashier, to: "S3", by: "X1") }
        await #expect(throws: AppointmentRefused.notYours) { try await give(.cashier, to: "S3", by: "S1", at: "other") }
        await #expect(throws: AppointmentRefused.notYours) { try await give(.kitchen, to: "S2", by: "S3") }
        await #expect(throws: AppointmentRefused.pupil) { try await give(.librarian, to: "P1", by: "S1") }
        await #expect(throws: AppointmentRefused.needsClass) { try await give(.classTeacher, to: "S3", by: "S1") }
        await #expect(throws: AppointmentRefused.noSuchClass) { try await give(.classTeacher, to: "S3", by: "S1", className: "11Я") }
        await #expect(throws: AppointmentRefused.above) { try await take(.operatorOfSystem, from: "S4", by: "S1") }
        try await give(.classTeacher, to: "S3", by: "S1", className: "3А")
        try await give(.operatorOfSystem, to: "S3", by: "S4")
        try await expectEqual(roles("S3"), [.cashier, .classTeacher, .operatorOfSystem])
    }

    @Test("One person works at two schools: each gives its own roles, the card shows both")
    func twoSchools() async throws {
        try await school.open()
        try await school.open([
            ("school.csv", "school,name,time_zone,modules\nother,Другая школа,Europe/Moscow,\n"),
            ("staff.csv", "school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email\nother,X1,Чужая,Анна,,f,curator,,,,\n"),
        ])
        try await give(.nurse, to: "S3", by: "X1", at: "other")
        let id = try await school.id("S3")
        try await school.acceptOffers(of: id, at: school.now)
        let held = try await school.database.read { try HeldRole.of(id, in: $0) }
        #expect(held.map { "\($0.schoolName): \($0.role.rawValue)" }.sorted() == ["Другая школа: nurse", "Школа «Набережная»: cashier"])
        // Now he is somebody's at another school as well: neither curator may become him by a password.
        await #expect(throws: SetOneTimePassword.Refused.notYours) {
            try await school.give("S3", login: "vera")
            _ = try await SetOneTimePassword(personID: id, by: try await school.id("X1"), now: school.now).run(school.database, school.outbox, school.bench)
        }
    }

    @Test("What was given on a page survives the next complete import, and what was taken there does not come back with it")
    func imports() async throws {
        try await school.open()
        try await give(.kitchen, to: "S3", by: "S1")
        try await take(.cashier, from: "S3", by: "S1")
        try await school.open(complete: true)
        try await expectEqual(roles("S3"), [.kitchen])
        try await give(.cashier, to: "S3", by: "S1")
        try await expectEqual(roles("S3"), [.kitchen, .cashier])
        // A role that the lists had given ends with them, as before.
        let without = School.files.map { $0.name == "staff.csv" ? ($0.name, $0.text.replacing("demo,S2,Орлов,Глеб,Ильич,m,subjectTeacher,,Физика,,\n", with: "")) : $0 }
        try await school.open(without, complete: true)
        try await expectEqual(roles("S2"), [.classTeacher])
    }

    @Test("The last who administers a school cannot be left without a successor")
    func lastOne() async throws {
        try await school.open()
        try await take(.curator, from: "S1", by: "S4")
        try await expect(roles("S1").isEmpty)
        await #expect(throws: AppointmentRefused.oneself) { try await take(.operatorOfSystem, from: "S4", by: "S4") }
    }
}

@Suite("A school begins", .database(School.migrations)) struct FoundSchoolTests {
    let school = School(database: TestDatabase.current.database)

    @Test("A code that is taken founds nothing and gives nobody a role, unless a curator is added on purpose")
    func takenCode() async throws {
        let outbox = school.outbox
        func found(_ name: String, by surname: String, code: String = "s5", addsCurator: Bool = false) async throws {
            var founding = FoundSchool(
                code: code, name: name, zone: .moscow, curator: PersonName(surname: surname, given: "Инна"), gender: .female, now: Date())
            founding.addsCurator = addsCurator
            _ = try await school.database.transaction { [founding] in try founding.run(in: $0, outbox) }
        }
        func curators() async throws -> [String] {
            try await school.database.rows(
                "select surname from role_held r join person p on p.id = r.person_id where role = 'curator' and not r.ended order by 1",
                as: String.self)
        }
        try await found("Школа № 5", by: "Савина")
        for addsCurator in [false, true] {
            await #expect(throws: FoundSchool.Refusal.otherSchool("Школа № 5")) {
                try await found("Лицей", by: "Орлова", addsCurator: addsCurator)
            }
        }
        await #expect(throws: FoundSchool.Refusal.otherCurator) { try await found("Школа № 5", by: "Орлова") }
        await #expect(throws: FoundSchool.Refusal.noSchool) { try await found("Лицей", by: "Орлова", code: "l", addsCurator: true) }
        try await expectEqual(curators(), ["Савина"])

        try await school.database.execute("update role_held set ended = true where role = 'curator'")
        await #expect(throws: FoundSchool.Refusal.otherCurator) { try await found("Школа № 5", by: "Савина") }
        for surname in ["Орлова", "Орлова", "Савина"] { try await found("Школа № 5", by: surname, addsCurator: true) }
        try await expectEqual(curators(), ["Орлова", "Савина"])
    }

    @Test("A curator who is named by his login is one person at both schools, and a name alone makes another")
    func secondSchool() async throws {
        let outbox: Outbox = school.outbox
        func found(_ code: String, by surname: String = "Савина", login: String? = nil) async throws -> (school: UUID, curator: UUID) {
            var founding: FoundSchool = FoundSchool(
                code: code, name: code, zone: .moscow, curator: PersonName(surname: surname, given: "Инна"), gender: .female, now: Date())
            founding.login = login
            return try await school.database.transaction { [founding] in try founding.run(in: $0, outbox) }
        }
        let first: (school: UUID, curator: UUID) = try await found("s5")
        let numbers: [String] = try await school.database.rows(
            "select roster_number from person where id = \(first.curator)", as: String.self)
        let number: String = try #require(numbers.first)
        try await school.give(number, login: "i.savina")
        await #expect(throws: FoundSchool.Refusal.noAccount) { try await found("s7", login: "nobody") }
        await #expect(throws: FoundSchool.Refusal.noAccount) { try await found("s7", by: "Орлова", login: "i.savina") }
        try await expectEqual(school.database.rows("select code from school", as: String.self), ["s5"])

        let second: (school: UUID, curator: UUID) = try await found("s7", login: "I.Savina")
        expectEqual(second.curator, first.curator)
        for login in ["i.savina", nil] { try await expectEqual(found("s7", login: login).curator, first.curator) }
        let roles: [RoleHeld] = try await school.rights(number)?.roles ?? []
        for id in [first.school, second.school] {
            expectEqual(Set(roles.filter { $0.schoolID == id }.map(\.role)), Set(FoundSchool.roles))
            let lines: [Int] = try await school.database.rows(
                "select count(*) from audit where action = \(AuditAction.roleGiven.rawValue) and \(id) = any(schools)", as: Int.self)
            expectEqual(lines, [FoundSchool.roles.count])
        }

        try await expect(found("s9").curator != first.curator)
        await #expect(throws: FoundSchool.Refusal.otherCurator) { try await found("s9", login: "i.savina") }
    }

    @Test("With one person, once, who may then name everybody, a director too; his invitation brings him in")
    func founded() async throws {
        let name = PersonName(surname: "Савина", given: "Инна", patronymic: "Петровна")
        let found = FoundSchool(code: "s5", name: "Школа № 5", zone: .moscow, curator: name, gender: .female, now: Date())
        let outbox = school.outbox
        let (id, curator) = try await school.database.transaction { try found.run(in: $0, outbox) }
        try await expectEqual(school.said(SchoolChanged.name), 1)
        let again = try await school.database.transaction { try found.run(in: $0, outbox) }
        #expect(again == (id, curator))
        try await expectEqual(school.said(SchoolChanged.name), 1)
        let roles = try await school.database.read { try Appointment.of(curator, at: id, about: nil, in: $0).roles }
        #expect(Set(roles) == Set(Role.ofSchools))
        var invitations = IssueInvitations(circle: .staff(school: id), kinds: [.staff], issuedBy: nil, now: Date())
        invitations.only = [curator]
        let code = try #require(try await invitations.run(school.database, school.bench).first?.code.text)
        try await school.withPages { client in
            let browser = Browser(client)
            let form = try await browser.get("/identity/registration?code=\(code)")
            #expect(form.status == .ok && form.body.contains("Савина"))
        }
    }
}
