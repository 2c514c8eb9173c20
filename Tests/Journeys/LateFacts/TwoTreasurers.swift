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

/// The accountants who enter a `MoneyHistory`, and the bank that carries out the files of their orders.
struct TwoTreasurers: Sendable {
    private typealias Organisation = MoneyHistory.Organisation

    let history: MoneyHistory
    let canteens: TwoCanteens
    let accountants: [AccountantAtWork]
    /// What has moved on each bank account, and what each budget has paid, under the model's names.
    private(set) var sums: [String: Int64]
    private(set) var bank: SimulatedBank = SimulatedBank()
    /// The order for which the bank has paid ten times its sum. `sums` counts what was ordered.
    private(set) var mistake: (number: Int, ordered: Int64)?
    private var number: Int = 100

    var ledger: Database { canteens.site.ledger.database }
    private var outbox: Outbox { canteens.site.ledger.outbox }
    var today: Day { SchoolZone.moscow.day(of: canteens.site.now) }
    private var dayNumber: Int { TwoCanteens.day(0).days(until: today) }

    init(_ history: MoneyHistory, canteens: TwoCanteens, accountants: [AccountantAtWork]) {
        self.history = history
        self.canteens = canteens
        self.accountants = accountants
        sums = Dictionary(history.paidIn.map { ("bank \($0.key)", $0.value) }) { $1 }
        let teacher: SimulatedBank.Party = SimulatedBank.Party(name: "Окладова Нина", account: "40817810000000000002")
        for school in MealHistory.schools {
            for week in SimulatedBank.weeks {
                bank.payments.append(
                    SimulatedBank.Payment(
                        kind: .other, number: 900 + week.lowerBound, day: week.lowerBound, kopecks: 1_234_567,
                        payer: Self.party(ofSchool: school), payee: teacher, purpose: "Заработная плата"))
            }
        }
    }

    static func party(ofSchool school: Int) -> SimulatedBank.Party { party(school == 0 ? .firstSchool : .secondSchool) }

    mutating func enter(_ fact: MoneyHistory.Fact) async throws {
        switch fact {
        case .opened:
            let sides: [(Int, String, Organisation)] = [
                (0, "payer", .firstSchool), (0, "supplier", .formerSupplier), (1, "payer", .secondSchool), (1, "supplier", .secondSupplier),
            ]
            for (school, side, party) in sides { try await post("supplier/details", at: school, Self.details(party), ["side": side]) }
            for child in [1, 3] { try await payByCard(child) }
        case .holder(let school, let kind, let from):
            try await post(
                "holders", at: school, Self.details(.agent), ["kind": kind, "starts": from.map { TwoCanteens.day($0).iso } ?? ""])
        case .agentCancelled:
            let entry: HolderSetting? = try await accounts(at: 0).terms.holders.last { $0.kind == .agent }
            try await post("holders/cancellation", at: 0, ["entry": #require(entry).id.text])
        case .contract(let from):
            try await post(
                "supplier/contracts", at: 0, Self.details(.newSupplier), ["side": "supplier", "starts": TwoCanteens.day(from).iso])
        case .transfer(let day):
            try await loadStatement(of: TwoCanteens.day(day))
            bank.payments.append(
                SimulatedBank.Payment(
                    kind: .other, number: 1, day: day, kopecks: MoneyHistory.transfer, payer: SimulatedBank.Party(name: "Агеева Мария"),
                    payee: Self.party(history.transferPayee), purpose: "Питание, лицевой счёт 0270000000"))
        case .cashTakenToBank:
            let form: [String: String] = ["id": UUID.v7().text, "amount": "\(history.deposit / 100)", "day": TwoCanteens.day(1).iso]
            for _ in 1...2 { try await post("cash/deposits", at: 0, form) }
            bank.payments.append(
                SimulatedBank.Payment(
                    kind: .other, number: 2, day: 1, kopecks: history.deposit, payer: SimulatedBank.Party(name: "Кассир Нина"),
                    payee: Self.party(.firstSchool), purpose: "Взнос наличных из кассы"))
        case .transferDivided: try await divideTransfer()
        case .chargeback(let child):
            let form: [String: String] = ["id": card(child).text, "taken": "\(MoneyHistory.card / 100)", "notice": "№ 5"]
            try await post("card-payments/\(card(child).text)/chargebacks", at: 1, form)
        case .chargebackUndone(let child):
            let ids: [UUID] = try await ledger.rows("select id from card_refund where payment_id = \(card(child))", as: UUID.self)
            let id: UUID = try #require(ids.first)
            try await post("card-payments/\(card(child).text)/chargebacks/\(id.text)/reversal", at: 1, ["why": "Спор выигран"])
        case .debtsPaid: try await payEverything()
        }
        try await canteens.site.deliver()
    }

    /// Pays the debts between holders, the acts and the compensation, and gets back what late facts have made an overpayment.
    mutating func payEverything() async throws {
        for school in MealHistory.schools {
            try await payHolders(at: school)
            try await paySuppliers(at: school)
            let id: UUID = canteens.school(school)
            for payout in try await ledger.read({ try $0.compensations(of: id) }) where payout.isWaiting {
                try await post("payouts/\(payout.id.text)/payment", at: school, ["paper": "1", "kopecks": "\(payout.amount.kopecks)"])
                sums["paid: compensation \(school)", default: 0] += payout.amount.kopecks
            }
        }
    }

    /// Returns the total of each contract's acts as their pages show it, and checks that no contract has a debt left.
    func contracts() async throws -> [String: Int64] {
        struct Act: Decodable {
            struct Figure: Decodable { let amount: Int64 }
            let total: Figure
        }
        var totals: [String: Int64] = [:]
        for (school, accountant) in accountants.enumerated() {
            let all: SupplierAccounts = try await accounts(at: school)
            for contract in all.terms.contracts {
                expectEqual(all.account(of: contract.id).debt(), .zero)
                for month in AccountantAtWork.months.indices {
                    let address: String = accountant.page("act", of: "ledger", month: month) + "&contract-id=\(contract.id.text)"
                    let act: Act = try await accountant.browser.monthPage(address, as: Act.self)
                    totals["contract \(contract.supplier?.details.name ?? "")", default: 0] += act.total.amount
                }
            }
        }
        return totals
    }

    private mutating func payHolders(at school: Int) async throws {
        let id: UUID = canteens.school(school)
        let debts: [HolderDebt] = try await ledger.read { [today] in
            try HolderDebt.all(under: SupplyTerms(of: id, in: $0), on: today, in: $0)
        }
        for debt in debts where debt.debtor.school == id && debt.left > .zero {
            let payee: Organisation = try #require(Organisation.allCases.first { "\($0)" == debt.creditor.details?.name })
            let orders: String = "holders/debts/\(debt.id.text)/orders"
            let form: [String: String] = order(of: debt.left)
            for _ in 1...2 { try await post(orders, at: school, Self.details(payee), form) }
            for made in try await ledger.read({ try HolderOrder.all(of: id, in: $0) }) where made.number == number {
                try await carryOut("/ledger/schools/\(id.text)/\(orders)/\(made.id.text)", at: school)
                // A school's last orders are left for its statements to mark. Other holders load none.
                let isLast: Bool = dayNumber == MealHistory.lastDay && bank.payments.last?.payer == Self.party(ofSchool: school)
                if !isLast { try await post("\(orders)/\(made.id.text)/payment", at: school) }
            }
        }
    }

    private mutating func paySuppliers(at school: Int) async throws {
        let all: SupplierAccounts = try await accounts(at: school)
        for contract in all.terms.contracts {
            let account: SupplierAccount = all.account(of: contract.id)
            for due in account.dues.open {
                let form: [String: String] = order(of: due.left)
                let named: [String: String] = ["contract-id": contract.id.text, "month": due.month.iso, "source": due.fund.rawValue]
                let page: String = try await post("supplier/payments", at: school, form, named)
                try await carryOut(page, at: school, budget: Self.budget(due.fund, at: school))
                makeMistake(at: school)
            }
            for case (let fund?, let sum) in account.dues.ahead {
                let form: [String: String] = order(of: sum)
                try await post(
                    "supplier/payments", at: school, form, ["contract-id": contract.id.text, "source": fund.rawValue, "returned": "1"])
                let payer: Organisation = fund == .agent ? .agent : school == 0 ? .firstSchool : .secondSchool
                move(-sum.kopecks, from: "\(payer)", to: contract.supplier?.details.name ?? "", budget: Self.budget(fund, at: school))
                bank.payments.append(
                    SimulatedBank.Payment(
                        kind: .unclear, number: number, day: dayNumber, kopecks: sum.kopecks,
                        payer: SimulatedBank.Party(name: contract.supplier?.details.name ?? ""), payee: Self.party(payer),
                        purpose: "Возврат переплаты"))
            }
        }
    }

    /// In every second history, the bank pays ten times the sum of a school's first order to its supplier.
    private mutating func makeMistake(at school: Int) {
        guard history.seed % 2 == 0, mistake == nil, let last = bank.payments.last, last.payer == Self.party(ofSchool: school) else {
            return
        }
        mistake = (last.number, last.kopecks)
        bank.payments[bank.payments.count - 1].kopecks *= 10
    }

    private static func budget(_ fund: Fund, at school: Int) -> String? {
        fund == .accounts || fund == .agent ? nil : "paid: \(fund.rawValue) budget \(school)"
    }

    /// The bank knows nothing but the order's file.
    private mutating func carryOut(_ order: String, at school: Int, budget: String? = nil) async throws {
        let file: Data = try await accountants[school].browser.bytes("\(order)/order.txt")
        let lines: [String] = try #require(TextEncoding.windows1251.decode(Array(file))).components(separatedBy: "\r\n")
        func field(_ name: String) -> String { String(lines.first { $0.hasPrefix("\(name)=") }?.dropFirst(name.count + 1) ?? "") }
        let kopecks: Int64 = try #require(Int64(field("Сумма").replacing(".", with: "")))
        move(kopecks, from: field("Плательщик1"), to: field("Получатель1"), budget: budget)
        func party(_ side: String) -> SimulatedBank.Party {
            SimulatedBank.Party(name: field("\(side)1"), inn: field("\(side)ИНН"), account: field("\(side)Счет"))
        }
        try bank.payments.append(
            SimulatedBank.Payment(
                kind: .order, number: #require(Int(field("Номер"))), day: dayNumber, kopecks: kopecks, payer: party("Плательщик"),
                payee: party("Получатель"), purpose: field("НазначениеПлатежа")))
    }

    private mutating func move(_ kopecks: Int64, from payer: String, to payee: String, budget: String?) {
        sums[budget ?? "bank \(payer)", default: 0] += budget == nil ? -kopecks : kopecks
        sums["bank \(payee)", default: 0] += kopecks
    }

    private mutating func order(of sum: Money) -> [String: String] {
        number += 1
        return ["id": UUID.v7().text, "amount": sum.description, "day": today.iso, "number": "\(number)"]
    }

    private func accounts(at school: Int) async throws -> SupplierAccounts {
        try await ledger.read { try SupplierAccounts(of: canteens.school(school), in: $0) }
    }

    private func card(_ child: Int) -> UUID { .derived(from: canteens.child(child), "card") }

    private func payByCard(_ child: Int) async throws {
        let now: Date = canteens.site.now
        try await ledger.transaction { tx in
            let locked: Account? = try tx.lockedAccount(.child(canteens.child(child)), at: now)
            let account: Account = try #require(locked)
            try tx.execute(
                """
                insert into card_payment (id, account_id, person_id, school_id, by_id, amount, fee, state, acquirer_id, ask_at, made_at)
                values (\(card(child)), \(account.id), \(account.personID), \(account.schoolID), \(canteens.site.mother),
                    \(MoneyHistory.card), 0, 'open', \(card(child).text), \(now), \(now))
                """)
            let stored: CardPayment? = try tx.cardPayment(.id(card(child)))
            let payment: CardPayment = try #require(stored)
            try tx.post(TopUp(id: payment.transferID, amount: payment.amount, method: .bankCard), to: account, outbox, at: now)
            try tx.execute(
                """
                update card_payment set state = 'credited', transfer_id = \(payment.transferID), ask_at = null, ended_at = \(now)
                where id = \(payment.id)
                """)
        }
    }

    private func loadStatement(of day: Day) async throws {
        let school: UUID = canteens.school(0)
        let now: Date = canteens.site.now
        let lines: [String] = [
            "1CClientBankExchange", "СекцияДокумент=Платежное поручение", "Номер=1", "Дата=\(day.dotted)",
            "Сумма=\(MoneyHistory.transfer / 100).00", "Плательщик=Агеева Мария", "НазначениеПлатежа=Питание, лицевой счёт 0270000000",
            "КонецДокумента", "КонецФайла",
        ]
        let register: any PaymentFile = try PaymentFiles.read(Data(lines.joined(separator: "\n").utf8), name: "")
        let ready: [ListedPayment] = try await ledger.transaction { tx in
            guard let bank = try SchoolBank.open(school, in: tx, at: now) else { return [] }
            let bringer: RegisterBringer = RegisterBringer(school: school, desks: [school])
            _ = try register.bringAndReport(of: bank, file: "kl_to_1c.txt", days: [], by: bringer, in: tx, at: now)
            return try PaymentQueue(at: school, in: tx, at: now).ready + PaymentQueue(at: canteens.school(1), in: tx, at: now).ready
        }
        let payment: ListedPayment = try #require(ready.first)
        _ = try await CreditByRegister(partner: payment.partnerName, number: payment.number, schoolID: payment.school)
            .runUnlessRefused(in: ledger, outbox, at: now)
    }

    private func divideTransfer() async throws {
        let rows: [(String, String)] = try await ledger.rows(
            "select p.number, b.name from partner_payment p join partner b on b.id = p.partner_id", as: String.self, String.self)
        let (number, bank) = try #require(rows.first)
        let form: [String: String] = [
            "partner": bank, "account-1": "0270000002", "amount-1": "\(MoneyHistory.added(to: 2) / 100)", "account-2": "0270000004",
            "amount-2": "\(MoneyHistory.added(to: 4) / 100)",
        ]
        let path: String = "registers/\(number)/allocation"
        let preview: Browser.Seen = try await accountants[0].browser.post("/ledger/schools/\(canteens.school(0).text)/\(path)", form)
        let seen: Substring? = preview.body.firstMatch(of: /name="seen" value="([^"]+)"/)?.output.1
        try await post(path, at: 0, form, ["seen": String(#require(seen, "\(preview.status)")), "reason": "Не тот счёт"])
    }

    /// Sends a form of these fields together, and returns the page to which it leads.
    @discardableResult
    private func post(_ path: String, at school: Int, _ fields: [String: String]...) async throws -> String {
        let form: [String: String] = fields.reduce([:]) { $0.merging($1) { $1 } }
        let answer: Browser.Seen = try await accountants[school].browser.post(
            "/ledger/schools/\(canteens.school(school).text)/\(path)", form)
        try #require(answer.status == .seeOther, "\(path) \(form)")
        return String((answer.location ?? "").prefix { $0 != "?" })
    }

    private static func party(_ organisation: Organisation) -> SimulatedBank.Party {
        let inn: String? = (0...9).map { "99010000\(organisation.rawValue)\($0)" }.first(where: CheckDigits.isINN)
        let accounts: [String] = (0...9).map { "40702810\($0)3800001234\(organisation.rawValue)" }
        let account: String? = accounts.first { CheckDigits.isAccount($0, at: "044525225") }
        return SimulatedBank.Party(name: "\(organisation)", inn: inn ?? "", account: account ?? "")
    }

    private static func details(_ organisation: Organisation) -> [String: String] {
        let party: SimulatedBank.Party = party(organisation)
        return [
            "name": party.name, "inn": party.inn, "kpp": "770701001", "account": party.account, "bank": "ПАО Сбербанк",
            "city": "Москва", "bic": "044525225", "correspondent": "30101810400000000225",
        ]
    }
}
