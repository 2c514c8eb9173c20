import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

/// Two schools with one accountant. Timur has moved from the first to the second, and the account 0270000007 was always there.
private struct TwoDesks: Sendable {
    static let bankAccount: String = "40703810100000000102"
    static let inn: String = "7707083893"

    let home: SchoolOfTests
    let other: UUID = .v7()
    let partner: Partner = TerminalOfTests.partner(.osmp, name: "sber", method: .bankRegister)

    /// The payments have 100, 200, 300 and 400 roubles.
    var file: Data {
        let purposes: [String] = ["л/с 0270000001", "л/с 0270000003", "л/с 0270000007", "За обеды"]
        let documents: [String] = purposes.enumerated().map { index, purpose in
            """
            СекцияДокумент=Платежное поручение
            Номер=\(index + 1)
            Дата=20.11.2026
            Сумма=\(index + 1)00.00
            Плательщик=Агеева Мария
            ПолучательСчет=\(Self.bankAccount)
            ПолучательИНН=\(Self.inn)
            НазначениеПлатежа=\(purpose)
            КонецДокумента

            """
        }
        return Data("1CClientBankExchange\nВерсияФормата=1.03\nРасчСчет=\(Self.bankAccount)\n\(documents.joined())КонецФайла\n".utf8)
    }

    /// The first school's books are open already.
    ///
    /// - Parameter paid: the schools whose families pay into the statement's bank account.
    func open(paid: [UUID]) async throws {
        try await home.database.transaction { tx in
            for id in [home.school, other] {
                let told = SchoolChanged(schoolID: id, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
                try Directory.apply([Told(told)], in: tx)
            }
            try tx.openBooks(of: other, version: 1, zone: .moscow, at: home.now)
            try tx.keep(partner, at: home.now)
            let roles: [RoleHeld] = [home.school, other].map { RoleHeld(schoolID: $0, role: .accountant, classID: nil) }
            let rights = RightsChanged(personID: home.accountant, version: 2, roles: roles, children: [], ended: false)
            try Directory.apply([Told(rights)], in: tx)
            for (child, number) in [(home.timur, 3), (UUID.v7(), 7)] {
                let pupil = PupilChanged(
                    personID: child, version: 2, schoolID: other, accountNumber: "027000000\(number)", pupilCode: "I44F2EUE\(number)")
                try WhenPupilAppears(pupil: pupil, version: 2).react(in: tx, home.outbox, at: home.now)
            }
            for id in paid {
                try tx.execute(
                    """
                    insert into bank_details (school_id, payee, account, bank, bic, correspondent, inn, changed_at)
                    values (\(id), 'Школа', \(Self.bankAccount), 'Банк', '044525225', '0', \(Self.inn), \(home.now))
                    """)
            }
        }
    }

    /// Loads the statement at the first school, and returns its preview.
    func load(as accountant: Browser) async throws -> String {
        let upload: Browser.Seen = try await accountant.post(
            "/ledger/schools/\(home.school.text)/register-lists", ["about": SchoolBank.choice], file: "file", named: "kl_to_1c.txt", file)
        let address: String = try #require(upload.location)
        let preview: String = try await accountant.get(address).body
        _ = try await accountant.post(address)
        return preview
    }

    /// Imports a file as the operator's command does.
    func bring(_ content: Data, school: UUID? = nil) async throws {
        let register: any PaymentFile = try PaymentFiles.read(content, name: "")
        try await home.database.transaction { tx in
            _ = try register.bringAndReport(of: partner, file: "", days: [], by: RegisterBringer(school: school), in: tx, at: home.now)
            _ = try TendRegisters.tend(in: tx, at: home.now)
        }
    }

    /// Returns the roubles of the waiting payments of both schools.
    func waiting() async throws -> [[Int64]] {
        try await home.database.read { tx in
            try [home.school, other].map { try ListedPayment.waiting(at: $0, in: tx).map { $0.amount.kopecks / 100 } }
        }
    }

    /// Returns what the first school owes the second.
    func debt() async throws -> Money {
        let claims: [HolderClaim] = try await home.database.read {
            try HolderClaims(terms: SupplyTerms(of: home.school, in: $0), today: home.today).all(in: $0)
        }
        return claims.filter { $0.debtor.school == home.school && $0.creditor.school == other }.map(\.amount).total
    }
}

@Suite("Whose statement it is", .database(LedgerService.migrations)) struct StatementSchoolTests {
    let school = SchoolOfTests()

    @Test("EX-9: an accountant of two schools loads a statement for one, which owes a moved pupil's payment", arguments: [true, false])
    func ownAccount(hasPreview: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let desks = TwoDesks(home: cabinet.school)
            let home: UUID = cabinet.school.school
            try await desks.open(paid: [home])
            let accountant: Browser = try await cabinet.accountant()
            if hasPreview {
                try await expect(desks.load(as: accountant).contains("0270000007"))
            } else {
                _ = try await accountant.post(
                    "/ledger/desk/registers?school=\(home.text)", ["partner": "sber"], file: "file", named: "kl_to_1c.txt", desks.file)
            }
            try await expectEqual(desks.waiting(), [[100, 200, 300, 400], []])
            let root: String = "/ledger/schools/\(home.text)"
            try await expect(accountant.post(root + "/register-credits").location?.contains("credited=2") == true)
            try await expectEqual(desks.waiting(), [[300, 400], []])
            try await expectEqual(desks.debt(), .roubles(200))
            let left: [ListedPayment] = try await cabinet.school.database.read { try ListedPayment.waiting(at: home, in: $0) }
            let bank: String = try #require(left.first).partnerName
            try await expect(accountant.get("\(root)/registers/3?partner=\(bank)").body.contains("пришли не тому получателю"))
        }
    }

    @Test("EX-9: schools with one bank account get their own pupils' payments from one loading, and the preview says so")
    func sharedAccount() async throws {
        try await Cabinet.story(school) { cabinet in
            let desks = TwoDesks(home: cabinet.school)
            try await desks.open(paid: [cabinet.school.school, desks.other])
            let accountant: Browser = try await cabinet.accountant()
            try await expect(desks.load(as: accountant).contains("в других ваших школах с этим банковским счётом: 2"))
            try await expectEqual(desks.waiting(), [[100, 400], [200, 300]])
        }
    }

    @Test("EX-9: the school whose bank account the operator's statement names gets its unclear payments, and owes the others'")
    func operatorsStatement() async throws {
        try await school.open()
        let school: SchoolOfTests = school
        let desks = TwoDesks(home: school)
        try await desks.open(paid: [school.school])
        try await desks.bring(desks.file)
        try await expectEqual(desks.waiting(), [[100, 400], [200, 300]])
        try await school.database.transaction { tx in
            for (number, id) in try tx.creditableByRegister(of: desks.partner) {
                _ = try CreditByRegister(partner: "sber", number: number, schoolID: id).run(in: tx, school.outbox, at: school.now)
            }
        }
        try await expectEqual(desks.debt(), .roubles(500))
    }

    @Test(
        "D-05: no school gets a statement's payer by a guess, even if a register's guess has given it the line", arguments: [false, true])
    func noGuess(afterRegister: Bool) async throws {
        try await school.open()
        let desks = TwoDesks(home: school)
        try await desks.open(paid: [])
        if afterRegister {
            try await desks.bring(Data("txn_id,date,account,sum\n3,2026-11-20,0270000007,300.00\n4,2026-11-20,,400.00\n".utf8))
            try await expectEqual(desks.waiting(), [[], [300, 400]])
        }
        try await desks.bring(desks.file)
        try await expectEqual(desks.waiting(), [[100], [200, 300]])
        try await desks.bring(desks.file, school: school.school)
        try await expectEqual(desks.waiting(), [[100, 400], [200, 300]])
    }
}
