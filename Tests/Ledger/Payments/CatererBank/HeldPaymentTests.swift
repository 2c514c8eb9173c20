import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("A statement that exceeds its own total", .database(LedgerService.migrations)) struct HeldPaymentTests {
    private typealias Paid = CatererBankOfTests.Paid

    let bank: CatererBankOfTests = CatererBankOfTests()

    private static func statement(_ payments: [Paid], total: Int64) -> Data {
        let section: String = """
            СекцияРасчСчет\nРасчСчет=40802810500000000777\nДатаНачала=20.11.2026\nВсегоПоступило=\(total).00\nКонецРасчСчет
            """
        let text: String = String(decoding: CatererBankOfTests.statement(payments), as: UTF8.self)
        return Data(text.replacing("ВерсияФормата=1.03", with: section).utf8)
    }

    @Test("EX-9: nothing is credited until the accountant decides, and a doubled document only by itself", arguments: [false, true])
    func deciding(isCaterer: Bool) async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            let school: SchoolOfTests = bank.home
            if isCaterer { try await bank.open() }
            let reader: Browser =
                try await isCaterer ? cabinet.reader(bank.clerk, sections: [CatererStatementsPage.menuSection]) : cabinet.bookkeeper()
            let root: String =
                isCaterer ? "/ledger/caterers/\(bank.caterer.text)/statement" : "/ledger/schools/\(school.school.text)/register"
            let paid: [Paid] = [Paid(roubles: 300, purpose: "л/с 0270000001"), Paid(number: 2, roubles: 50, purpose: "л/с 0270000001")]
            let upload: Browser.Seen = try await reader.post(
                root + "-lists", isCaterer ? [:] : ["about": SchoolBank.choice], file: "file", named: "kl_to_1c.txt",
                Self.statement(paid + [paid[0]], total: 350))
            let preview: String = try #require(upload.location)
            try await expect(reader.get(preview).body.contains("больше итога самой выписки на 300,00"))
            _ = try await reader.post(preview)
            for form in [[:], ["held": UUID.v7().text]] { _ = try await reader.post(root + "-credits", form) }
            try await expectEqual(school.account(school.masha)?.balance, .zero)
            if !isCaterer {
                let agreement: BankAgreement? = try await school.database.read {
                    try BankAgreement(of: school.school, on: school.today, in: $0)
                }
                expectEqual(agreement?.agrees, false)
            }

            let page: String = try await reader.get(isCaterer ? "/ledger/caterer/statements" : "/ledger/desk/registers").body
            let held: String = try String(#require(page.components(separatedBy: #"name="held" value=""#).dropFirst().first).prefix(36))
            for _ in 1...2 { _ = try await reader.post(root + "-credits", ["held": held]) }
            try await expectEqual(school.account(school.masha)?.balance, Money(roubles: 350))
            try await expectEqual(bank.waiting(at: isCaterer ? bank.caterer : school.school).map(\.isRepeat), [true])
        }
    }

    private func load(_ payments: [Paid], total: Int64, at keeper: UUID) async throws {
        let statement: BankStatement = try .read(Self.statement(payments, total: total))
        let bank: CatererBankOfTests = bank
        try await bank.database.transaction { tx in
            if keeper == bank.caterer {
                _ = try LoadCatererStatement(statement: statement, schools: HeldSchools(of: keeper, in: tx), by: bank.clerk)
                    .run(in: tx, at: bank.home.now)
            } else if let partner = try SchoolBank.open(keeper, in: tx, at: bank.home.now) {
                try statement.bring(of: partner, file: "", by: RegisterBringer(school: keeper), in: tx, at: bank.home.now)
            }
        }
    }

    @Test("EX-9: a corrected statement withdraws the held copy, and one of the morning withdraws nothing", arguments: [false, true])
    func correcting(isCaterer: Bool) async throws {
        try await bank.home.open()
        if isCaterer { try await bank.open() }
        let keeper: UUID = isCaterer ? bank.caterer : bank.home.school
        let paid: [Paid] = [Paid(roubles: 90, purpose: "л/с 0270000001"), Paid(number: 2, roubles: 50, purpose: "л/с 0270000001")]
        try await load(paid + [paid[0]], total: 140, at: keeper)
        try await load([paid[1]], total: 50, at: keeper)
        try await expectEqual(bank.waiting(at: keeper).count, 3)
        try await load(paid, total: 140, at: keeper)
        let left: [ListedPayment] = try await bank.waiting(at: keeper)
        expectEqual(left.map(\.amount).total, Money(roubles: 140))
        expectEqual(left.compactMap(\.excess), [])
    }

    @Test("EX-9: no page proposes to credit a held copy, and the bank does not agree once both copies are credited")
    func creditingBoth() async throws {
        try await Cabinet.story(bank.home) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let paid: Paid = Paid(roubles: 90, purpose: "л/с 0270000001")
            try await load([paid, paid], total: 90, at: school.school)
            let accountant: Browser = try await cabinet.bookkeeper()
            for payment in try await bank.waiting(at: school.school) {
                let address: String = PaymentRow.address(payment.number, of: payment.partnerName, at: school.school)
                try await expectEqual(accountant.get(address).body.contains("/assignment"), !payment.isRepeat)
                let decide: DecidePayment = DecidePayment(
                    partner: payment.partnerName, number: payment.number, school: school.school, decision: .assign("0270000001"),
                    by: school.accountant)
                try await school.database.transaction { try decide.run(in: $0, school.outbox, at: school.now) }
            }
            try await load([paid], total: 90, at: school.school)
            let agreement: BankAgreement? = try await school.database.read {
                try BankAgreement(of: school.school, on: school.today, in: $0)
            }
            expectEqual(agreement?.open.map(\.kind).filter { $0 != .lateStatement }, [.excess])
        }
    }

    @Test("EX-9: the bank does not agree with a doubled transfer of the acquirer until the accountant explains it")
    func setAside() async throws {
        let school: SchoolOfTests = bank.home
        try await school.open()
        let transfer: Paid = Paid(roubles: 300, payer: "ООО НКО ЮМани", purpose: "Перечисление по договору")
        let statement: BankStatement = try .read(Self.statement([transfer, transfer], total: 300))
        func agreement() async throws -> BankAgreement {
            try #require(try await school.database.read { try BankAgreement(of: school.school, on: school.today, in: $0) })
        }
        for _ in 1...2 {
            try await school.database.transaction { tx in
                guard let partner = try SchoolBank.open(school.school, in: tx, at: school.now) else { return }
                try statement.bring(of: partner, file: "", by: RegisterBringer(school: school.school), in: tx, at: school.now)
            }
        }
        let before: BankAgreement = try await agreement()
        expectEqual(before.waitingLines, 0)
        expectEqual(before.open.map(\.kind).filter { $0 != .lateStatement }, [.excess])
        try await school.database.execute(
            """
            insert into bank_explanation (school_id, subject, reason, made_by, made_at)
            values (\(school.school), \(before.open.last?.subject), 'Пришёл один', \(school.accountant), \(school.now))
            """)
        try await expect(agreement().agrees)
    }

    @Test(
        "EX-9: the command credits only what a statement with a sufficient total has, in any order of files",
        arguments: Seeds.of(UInt64(1)...3))
    func inAnyOrder(seed: UInt64) async throws {
        let school: SchoolOfTests = bank.home
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        try await school.open()
        let all: [Paid] = (1...6).map { Paid(number: $0, roubles: 1 << Int64($0), purpose: "л/с 0270000001") }
        var vouched: Set<Int64> = []
        for _ in 1...6 {
            let paid: [Paid] = [all[dice.below(3)]] + all.dropFirst(3).filter { _ in dice.chance(40) }
            let isDoubled: Bool = dice.chance(50)
            let total: Int64 = paid.map(\.roubles).reduce(dice.chance(30) ? 1 : 0, +)
            let statement: BankStatement = try .read(Self.statement(paid + (isDoubled ? [paid[0]] : []), total: total))
            let lines: [CreditByRegister] = try await school.database.transaction { tx in
                guard let partner = try SchoolBank.open(school.school, in: tx, at: school.now) else { return [] }
                try statement.bring(of: partner, file: "", in: tx, at: school.now)
                return try tx.creditableByRegister(of: partner)
                    .map { .init(partner: partner.name, number: $0.number, schoolID: $0.schoolID) }
            }
            for line in lines { _ = try await line.runUnlessRefused(in: school.database, school.outbox, at: school.now) }
            if !isDoubled { vouched.formUnion(paid.map(\.roubles)) }
            try await expectEqual(school.account(school.masha)?.balance, Money(roubles: vouched.reduce(0, +)))
        }
    }
}
