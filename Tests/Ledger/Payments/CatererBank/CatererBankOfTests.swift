import Directory
import Events
import Foundation
import Kernel
import Postgres
import Support

@testable import Ledger

/// A caterer who holds the money of two schools, and held that of a third until 19 November. Each school has one payer's child.
struct CatererBankOfTests: Sendable {
    /// An incoming payment of November 2026.
    struct Paid: Sendable {
        var number: Int = 1
        var day: Int = 20
        let roubles: Int64
        var payer: String = "Агеева Мария"
        let purpose: String
        var payeeINN: String = ""
        var payerINN: String = ""
    }

    static let accounts: [String] = ["0270000001", "0270000004", "0270000005"]
    let home = SchoolOfTests()
    let caterer: UUID = .v7()
    let clerk: UUID = .v7()
    private let others: [UUID] = [.v7(), .v7()]
    private let pupils: [UUID] = [.v7(), .v7()]

    var schools: [UUID] { [home.school] + others }
    var database: Database { home.database }

    static func statement(_ payments: [Paid]) -> Data {
        let documents: [String] = payments.map {
            """
            СекцияДокумент=Платежное поручение
            Номер=\($0.number)
            Дата=\($0.day).11.2026
            Сумма=\($0.roubles).00
            Плательщик=\($0.payer)
            ПлательщикИНН=\($0.payerINN)
            ПолучательИНН=\($0.payeeINN)
            НазначениеПлатежа=\($0.purpose)
            КонецДокумента

            """
        }
        return Data("1CClientBankExchange\nВерсияФормата=1.03\n\(documents.joined())КонецФайла\n".utf8)
    }

    /// The first school's books are open already.
    func open() async throws {
        try await database.transaction { tx in
            let office = SchoolChanged(
                schoolID: caterer, version: 1, name: "Комбинат", timeZone: "Europe/Moscow", modules: [], contacts: [], isCaterer: true)
            try Directory.apply([Told(office)], in: tx)
            let role = RoleHeld(schoolID: caterer, role: .catererAccountant, classID: nil)
            try Directory.apply([Told(RightsChanged(personID: clerk, version: 1, roles: [role], children: [], ended: false))], in: tx)
            for (index, school) in schools.enumerated() { try link(school, named: "Школа \(index + 1)", in: tx) }
            for (index, school) in others.enumerated() {
                try tx.openBooks(of: school, version: 1, zone: .moscow, at: home.now)
                let pupil = PupilChanged(
                    personID: pupils[index], version: 1, schoolID: school, accountNumber: Self.accounts[index + 1],
                    pupilCode: "I44F2EUE\(index + 4)", ended: false)
                try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, home.outbox, at: home.now)
            }
            try tx.execute(
                """
                insert into money_holder (id, school_id, starts_on, kind, made_by, made_at)
                values (gen_random_uuid(), \(schools[2]), '2026-11-20', 'school', \(home.accountant), \(home.now))
                """)
        }
    }

    /// Enters a school that has always admitted him.
    func admit(at school: UUID, named name: String, in tx: borrowing Transaction) throws {
        let told: SchoolChanged = SchoolChanged(
            schoolID: school, version: 1, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [],
            admissions: [CatererAdmission(catererID: caterer, first: SupplyTerms.beginning)])
        try Directory.apply([Told(told)], in: tx)
    }

    /// Makes him the supplier of a school, and the holder of its money from the beginning.
    func link(_ school: UUID, named name: String, in tx: borrowing Transaction) throws {
        try admit(at: school, named: name, in: tx)
        try tx.execute("insert into supply_contract (id, school_id, caterer_id) values (\(school), \(school), \(caterer))")
        try tx.execute(
            """
            insert into supply_party (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, signer, contract,
                changed_by, changed_at, contract_id)
            values (\(school), 'supplier', 'Комбинат', '7707083893', '', '40702810400000000001', 'Банк', '', '044525225', '', '', '1',
                \(home.accountant), \(home.now), \(school))
            """)
        try tx.execute(
            """
            insert into money_holder (id, school_id, kind, made_by, made_at)
            values (gen_random_uuid(), \(school), 'supplier', \(home.accountant), \(home.now))
            """)
    }

    /// Loads a statement as the caterer's accountant or as a school's.
    func load(_ payments: [Paid], at keeper: UUID) async throws {
        let register: BankStatement = try BankStatement.read(Self.statement(payments))
        try await database.transaction { tx in
            if keeper == caterer {
                _ = try LoadCatererStatement(statement: register, schools: HeldSchools(of: caterer, in: tx), by: clerk)
                    .run(in: tx, at: home.now)
            } else if let bank = try SchoolBank.open(keeper, in: tx, at: home.now) {
                try register.bring(of: bank, file: "", by: RegisterBringer(school: keeper, desks: [keeper]), in: tx, at: home.now)
            }
        }
    }

    func waiting(at keeper: UUID) async throws -> [ListedPayment] {
        try await database.read { try ListedPayment.waiting(at: keeper, in: $0) }
    }

    /// Decides as the caterer's accountant, and returns the refusal.
    @discardableResult
    func settle(_ payment: ListedPayment, _ decision: SettleCatererPayment.Decision) async throws -> SettleCatererPayment.Refusal? {
        let settle = SettleCatererPayment(
            partner: payment.partnerName, number: payment.number, caterer: caterer, decision: decision, by: clerk)
        do {
            try await database.transaction { try settle.run(in: $0, home.outbox, at: home.now) }
            return nil
        } catch let refusal as SettleCatererPayment.Refusal {
            return refusal
        }
    }

    /// Decides as the accountant of the payment's school. One that somebody has settled meanwhile is passed over.
    func decide(_ payment: ListedPayment, _ decision: DecidePayment.Decision) async throws {
        let decide = DecidePayment(
            partner: payment.partnerName, number: payment.number, school: payment.school, decision: decision, by: home.accountant)
        do {
            try await database.transaction { try decide.run(in: $0, home.outbox, at: home.now) }
        } catch is DecidePayment.Refusal {
            return
        }
    }

    /// The balances of the three children.
    func roubles() async throws -> [Int64] {
        var sums: [Int64] = []
        for child in [home.masha] + pupils { sums.append((try await home.account(child)?.balance.kopecks ?? 0) / 100) }
        return sums
    }
}
