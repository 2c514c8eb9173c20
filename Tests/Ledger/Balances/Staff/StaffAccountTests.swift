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

@testable import Ledger

extension SchoolOfTests {
    /// Tells Ledger that somebody teaches at these schools and no others.
    @discardableResult
    func employ(
        _ person: UUID, at schools: [UUID], version: Int64 = 1, parentOf children: [UUID] = []
    ) async throws -> Account? {
        let rights = RightsChanged(
            personID: person, version: version, roles: schools.map { RoleHeld(schoolID: $0, role: .subjectTeacher) },
            children: children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true) })
        try await database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try WhenStaffChange.react(to: [Received(rights)], in: tx, outbox, at: now)
        }
        return try await account(person)
    }
}

@Suite("Accounts of staff", .database(LedgerService.migrations)) struct StaffAccountTests {
    let school = SchoolOfTests()
    let teacher: UUID = .v7()

    @Test("One account follows a teacher through two schools, his leaving and his return; old news changes nothing")
    func career() async throws {
        try await school.open()
        let second: UUID = .v7()
        try await expect(school.employ(teacher, at: []) == nil)
        let opened: Account = try #require(try await school.employ(teacher, at: [school.school], version: 2))
        #expect(opened.isStaff && opened.isOpen)
        try await school.topUp(teacher, 300)
        try await expectEqual(school.employ(teacher, at: [second, school.school], version: 3)?.schoolID, school.school)
        let lunch = Charge(
            chargeID: .v7(), saleID: .v7(), attempt: 1, personID: teacher, amount: .roubles(100), kind: .personal,
            what: "Обед", soldAt: school.now, schoolID: second)
        try await school.database.transaction { [school] in
            try $0.openBooks(of: second, version: 1, zone: .moscow, at: school.now)
        }
        try await school.decide([lunch])
        let month = Month(of: school.today)
        let acts: [Money] = try await school.database.read { [school] in
            try [
                $0.supplierAct(of: school.school, month: month).total,
                $0.supplierAct(of: second, month: month).shares.staff,
            ]
        }
        expectEqual(acts, [.zero, .roubles(100)])

        try await expectEqual(school.employ(teacher, at: [second], version: 4)?.schoolID, second)
        let closed: Account = try #require(try await school.employ(teacher, at: [], version: 5))
        expect(!closed.isOpen && closed.balance == .roubles(200) && closed.schoolID == second)
        try await expectEqual(school.employ(teacher, at: [second], version: 4), closed)
        try await expectEqual(school.decide([school.charge(teacher, 10)]).first??.answer, .ended(.declined, .accountClosed))
        let back: Account = try #require(try await school.employ(teacher, at: [school.school], version: 6))
        expect(back.isOpen && back.balance == .roubles(200) && back.number == opened.number)
        try await expect(school.firstDifference() == nil)
    }

    @Test("A pupil who is given a role keeps the account that his family sees") func pupil() async throws {
        try await school.open()
        let before: Account? = try await school.account(school.masha)
        try await expectEqual(school.employ(school.masha, at: [.v7()]), before)
    }

    @Test("A staff number has ten digits and fails the check of a pupil's", arguments: Seeds.of(UInt64(1)...4))
    func number(_ seed: UInt64) {
        var dice = SeededGenerator(seed: seed)
        for draw in 0..<50 {
            let digits: [Int] = WhenStaffChange.number(of: dice.uuid(), draw: draw).compactMap(\.wholeNumberValue)
            var luhn = 0
            for (place, digit) in digits.enumerated() {
                luhn += place.isMultiple(of: 2) ? digit * 2 / 10 + digit * 2 % 10 : digit
            }
            expect(digits.count == 10 && digits.first != 0 && luhn % 10 == 5)
        }
    }

    @Test("AC-04, AC-05, BY-10: only the teacher and his school's accountant read the account, and she takes his cash")
    func pages() async throws {
        try await Cabinet.story(school) { [teacher] cabinet in
            let school: SchoolOfTests = cabinet.school
            let account: Account = try #require(
                try await school.employ(teacher, at: [school.school], parentOf: [school.timur]))
            try await school.employ(cabinet.classTeacher, at: [school.school])
            let accountant: Browser = try await cabinet.bookkeeper()
            let path = "/ledger/schools/\(school.school.text)/staff-accounts/\(account.number)"
            try await expect(accountant.get("/ledger/desk?code=\(account.number)").body.contains("\(path)/top-ups"))
            let form: [String: String] = ["id": UUID.v7().text, "amount": "500", "receipt": "С-1"]
            for _ in 1...2 { try await expectEqual(accountant.post("\(path)/top-ups", form).status, .seeOther) }
            try await school.decide([school.charge(teacher, 128, what: "Суп с клёцками")])

            let own: Browser = try await cabinet.reader(teacher, sections: ["my-account"])
            for page in try await [own.get("/ledger/my-account"), accountant.get(path)] {
                expect(page.status == .ok && page.body.contains("372<small>") && page.body.contains("Суп с клёцками"))
                #expect(!page.body.contains("[[") && !page.body.contains("/canteen/children/"))
            }
            let topUp = "/ledger/children/\(teacher.text)/top-up"
            try await expect(own.get(topUp).body.contains("/ledger/my-account"))
            try await expect(!own.get(topUp).body.contains("/auto-top-up"))
            try await expectEqual(own.get("/ledger/children/\(teacher.text)/auto-top-up").status, .notFound)
            let family: String = try await own.get("/ledger/money.json").body
            #expect(family.contains("0270000003") && !family.contains(account.number))

            let colleague: Browser = try await cabinet.reader(cabinet.classTeacher)
            for stranger in try await [colleague, cabinet.mother(), cabinet.reader(cabinet.otherAccountant)] {
                try await expectEqual(stranger.get(path).status, .notFound)
                try await expectEqual(stranger.get(topUp).status, .notFound)
                try await expectEqual(stranger.post("\(path)/top-ups", form).status, .notFound)
            }
            let ofPupil = "/ledger/schools/\(school.school.text)/staff-accounts/0270000001"
            try await expectEqual(accountant.get(ofPupil).status, .notFound)
            try await expect(!accountant.get("/ledger/refunds").body.contains("Суп с клёцками"))
            let others: [Account] = try await school.database.read {
                try $0.pupilsAccounts(.typed(account.number), at: school.now)
            }
            #expect(others.isEmpty)
        }
    }

    @Test("AC-12: a teacher asks for an old charge back, the accountant confirms it, and his own file has it") func refund() async throws {
        try await Cabinet.story(school) { [teacher] cabinet in
            let school: SchoolOfTests = cabinet.school
            try await school.employ(teacher, at: [school.school])
            try await school.topUp(teacher, 300, at: school.now - 11 * 86_400)
            let soup: Charge = school.charge(teacher, 128, what: "Суп с клёцками")
            try await school.decide([soup], at: school.now - 10 * 86_400)
            let own: Browser = try await cabinet.reader(teacher, sections: ["my-account"])
            let colleague: Browser = try await cabinet.reader(cabinet.classTeacher)
            let accountant: Browser = try await cabinet.bookkeeper()
            let path = "/ledger/children/\(teacher.text)/charges/\(soup.chargeID.text)/refund"
            let form: [String: String] = ["id": UUID.v7().text, "amount": "128", "reason": "Не брал"]
            try await expect(own.get("/ledger/my-account").body.contains(path))
            try await expectEqual(colleague.post(path, form).status, .notFound)
            try await expectEqual(own.post(path, form).status, .seeOther)
            let atDesk = "/ledger/schools/\(school.school.text)/staff-charges/\(soup.chargeID.text)/refund"
            try await expect(accountant.get(atDesk).body.contains("Не брал"))
            let list: String = try await accountant.get("/ledger/refunds").body
            let confirmation = String(try #require(list.firstMatch(of: /action="([^"]+confirmation)"/)).1)
            for _ in 1...2 { try await expectEqual(accountant.post(confirmation, [:]).status, .seeOther) }
            try await expectEqual(school.account(teacher)?.balance, .roubles(300))
            try await expect(own.get("/ledger/kept").body.contains("Суп с клёцками"))
            try await expect(!colleague.get("/ledger/kept").body.contains("Суп с клёцками"))
            try await expect(school.firstDifference() == nil)
        }
    }

    @Test("BY-04: a former teacher is in no list of pupils, waits for the accountant, and is paid out")
    func leaver() async throws {
        try await Cabinet.story(school) { [teacher] cabinet in
            let school: SchoolOfTests = cabinet.school
            let number: String = try #require(try await school.employ(teacher, at: [school.school])).number
            try await school.topUp(teacher, 250)
            try await school.employ(teacher, at: [], version: 2)
            let accountant: Browser = try await cabinet.bookkeeper()
            for list in ["/ledger/leavers", "/ledger/cash-outs"] {
                try await expect(!accountant.get(list).body.contains(number.spacedNumber), "\(list)")
            }
            let waiting = "Бывшие сотрудники с остатком или долгом"
            try await expect(accountant.get("/ledger/desk").body.contains(waiting))
            try await expect(accountant.get("/ledger/leavers?code=\(number)").body.contains("Выплатить остаток"))
            let paid: Browser.Seen = try await accountant.post(
                "/ledger/schools/\(school.school.text)/leavers/payouts",
                ["id": UUID.v7().text, "code": number, "amount": "250", "way": "cashDesk", "paper": "РКО-1"])
            expectEqual(paid.status, .seeOther)
            try await expectEqual(school.account(teacher)?.balance, .zero)
            try await expect(!accountant.get("/ledger/desk").body.contains(waiting))
            try await expect(school.firstDifference() == nil)
        }
    }
}
