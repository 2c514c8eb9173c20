import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Recording cash that was taken to the bank, naming its line of a statement, and cancelling the record.
struct DepositForm: Inputs {
    enum Line: String, CaseIterable, Sendable {
        case expected, absent
    }

    static let inputs: DepositForm = DepositForm()
    static let deposit: Input<UUID> = .identifier("deposit")
    static let partner: Input<UUID> = .identifier("partner-id")
    static let number: Input<String> = .line("line", maximumLength: 20)

    let id: Input<UUID?> = FormKey.token
    let amount: Input<Money> = .sum("amount", .tr("Sum"), upTo: Money(roubles: 100_000_000))
    let day: Input<Day> = Input.day("day", .tr("When it left the desk")).within(days: -366...0)
    let line: Input<Line> = Input.choice("statement", .tr("Will a statement show it"), of: Line.allCases).or(.expected)
    /// The key of a ``CashPassage``; nil if the cash went to its owner's account.
    let passage: Input<String?> = Input.line("passage", .tr("Where the cash went"), maximumLength: 40).optional

    static func addRoutes(to book: inout RouteBook, _ database: Database) {
        let school: RouteSubject = .school(parameter: "school")
        book.page("/ledger/schools/{school}/cash", .topUpAtDesk, about: school, inputs: DeskCashPage.query) {
            try await DeskCashPage(for: $0, database)
        }
        book.form(
            "/ledger/schools/{school}/cash/deposits", .topUpAtDesk, about: school, inputs: inputs,
            again: { try await DeskCashPage(for: $0, database, errors: $1) }
        ) { try await record($0, database) }
        book.form(
            "/ledger/schools/{school}/cash/deposits/line", .topUpAtDesk, about: school, inputs: deposit.and(partner).and(number),
            again: { try await DeskCashPage(for: $0, database, errors: $1) }
        ) { try await match($0, database) }
        book.post("/ledger/schools/{school}/cash/deposits/cancellation", .topUpAtDesk, about: school, inputs: deposit) {
            try await cancel($0, database)
        }
    }

    /// Returns the passages that can be true on a day: those of an owner for whom the desk has taken cash by then.
    static func passages(until day: Day, under terms: SupplyTerms, in tx: borrowing Transaction) throws -> [CashPassage] {
        let all: [CashPassage] = CashPassage.all(under: terms)
        guard !all.isEmpty else { return [] }
        let entries: [DeskOwner] = try DeskOwner.all(of: terms.school, in: tx)
        let days: [DeskBalance.Change] = try DeskBalance.changes(from: SupplyTerms.beginning, before: day + 1, at: terms.school, in: tx)
        let owners: [MoneyHolder] = days.filter { $0.came != .zero }.map { DeskOwner.owner(on: $0.day, by: entries, under: terms) }
        // A holder who is entered as the school's payer stands for the school.
        let hasSchool: Bool = owners.contains { $0.kind == .school || $0.inn != nil && $0.inn == terms.itself.inn }
        return all.filter { passage in
            passage.isToSchool ? owners.contains { $0.organisation == passage.holder.organisation } : hasSchool
        }
    }

    /// Returns the sentence for a line that has reached another account than a deposit's record says.
    static func contradiction(_ line: ListedPayment, _ visit: Visit) -> String {
        visit.tr(
            "Payment %@ reached another account than this entry says. If it is this cash, cancel the entry and enter the right account.",
            line.shownNumber)
    }

    private static func record(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let (amount, day, line, key) = try reader.read(inputs.amount, inputs.day, inputs.line, inputs.passage)
        let id: UUID = reader.form.newID("cash deposit", of: school, at: visit.now)
        try await database.transaction { tx in
            try tx.lockRegisters()
            let recorded: [(Money, Day, String?)] = try tx.records(
                "select amount, day, holder, is_to_school from cash_deposit where id = \(id)"
            ) { row in try (row["amount", as: Money.self], row["day", as: Day.self], CashPassage.read(row)?.key) }
            if let known = recorded.first {
                guard known.0 != amount || known.1 != day || known.2 != key else { return }
                throw FieldErrors(inputs.amount, visit.tr("This form has recorded another sum, day or account. Look at the list first."))
            }
            let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
            let passage: CashPassage? = CashPassage.all(under: terms).first { $0.key == key }
            guard key == nil || passage != nil else {
                throw FieldErrors(inputs.passage, visit.tr("This organisation is not entered as a receiver of the parents' money."))
            }
            if let passage, try !passages(until: day, under: terms, in: tx).contains(passage) {
                throw FieldErrors(inputs.passage, visit.tr("The desk had taken no cash of this owner by that day."))
            }
            let holder: JSON<MoneyHolder>? = passage.map { JSON($0.holder) }
            // No later day may fall below zero either.
            var balance: Money = try DeskBalance.after(day, at: school, in: tx)
            var least: Money = balance
            for change in try DeskBalance.changes(from: day + 1, before: visit.today + 1, at: school, in: tx) {
                balance += change.total
                least = min(least, balance)
            }
            guard amount <= least else {
                throw FieldErrors(inputs.amount, visit.tr("By the books, the desk could give at most %@.", visit.money(max(least, .zero))))
            }
            try tx.execute(
                """
                insert into cash_deposit (id, school_id, day, amount, needs_line, holder, is_to_school, made_by, made_at)
                values (\(id), \(school), \(day), \(amount), \(line == .expected), \(holder), \(passage?.isToSchool == true),
                    \(visit.viewer.personID), \(visit.now))
                """)
            try CashDeposit.claimLines(at: school, in: tx, at: visit.now) { deposit, _ in deposit.id == id }
            for caterer in Set(terms.contracts.compactMap(\.caterer)) {
                try HeldSchools(of: caterer, in: tx).claimDeposits(in: tx, at: visit.now) { deposit, _ in deposit.id == id }
            }
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/cash", school, query: ["month": Month(of: day).iso, "saved": 1]))
    }

    private static func match(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (id, partnerID, number) = try await visit.formReader().read(deposit, partner, Self.number)
        try await database.transaction { tx in
            try tx.lockRegisters()
            let isDone: Bool? = try tx.first(
                """
                select exists (
                    select from register_decision d where d.deposit_id = c.id and d.partner_id = \(partnerID) and d.number = \(number))
                from cash_deposit c where c.id = \(id) and c.school_id = \(school)
                """, as: Bool.self)
            guard let isDone else { throw Problem.notFound }
            guard !isDone else { return }
            let waiting: [CashDeposit] = try CashDeposit.unmatched(at: school, in: tx).filter { $0.id == id }
            let lines: [ListedPayment] = try CashDeposit.lines(for: waiting, in: tx)
            guard let found = waiting.first, let chosen = lines.first(where: { $0.partnerID == partnerID && $0.number == number }),
                found.mayBe(chosen)
            else { throw FieldErrors(Self.number, visit.tr("This payment is settled already. Nothing was changed.")) }
            let owners: CashOwners = try CashOwners(of: waiting, under: SupplyTerms(of: school, in: tx), in: tx)
            guard !found.contradicts(chosen, among: owners) else {
                throw FieldErrors(Self.number, contradiction(chosen, visit))
            }
            try found.claim(chosen, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/cash", school, query: ["saved": 1]))
    }

    private static func cancel(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try await visit.formReader().read(deposit)
        let isFound: Bool = try await database.transaction {
            try CashDeposit.cancel(id, at: school, by: visit.viewer.personID, in: $0, at: visit.now)
        }
        guard isFound else { throw Problem.notFound }
        return .seeOther(Routes.address("/ledger/schools/{school}/cash", school, query: ["saved": 1]))
    }
}
