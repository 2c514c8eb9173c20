import Foundation
import Kernel
import Postgres
import Tables

/// The days that a statement covers for one bank account.
struct BankPeriod: Equatable, Codable, Sendable {
    var owner: StatementPayee
    let first: Day
    let last: Day
    /// Both are nil for a statement without balances.
    let opening: Money?
    let closing: Money?
    /// What its documents bring, less what they take.
    let turnover: Money
}

/// An outgoing line of a statement. It names nobody, since it may be a salary.
struct BankDebit: Hashable, Codable, Sendable {
    let account: String
    let document: Int
    let dated: Day
    let amount: Money
    /// The last four digits of the payee's account; empty where the statement lacks it.
    let payeeEnding: String
}

/// What Ledger takes from a bank's statement (EX-9). ``StatementFile`` reads it.
struct BankStatement: PaymentFile, Codable {
    /// An incoming payment.
    struct Line: Codable, Sendable {
        /// The payer's own number of the document, which is not unique.
        let number: String
        let day: Day
        /// Empty unless the purpose names exactly one.
        let account: String
        let amount: Money
        /// The day of the payer's document.
        let dated: Day?
        let words: PayerWords
        let payee: StatementPayee
        /// Empty unless an organisation has paid.
        let payerINN: String
        /// Whether the statement has the same document further up.
        var isRepeat: Bool = false
    }

    let fileName: String
    var lines: [Line] = []
    var periods: [BankPeriod] = []
    var debits: [BankDebit] = []
    /// What the bank says has come in, in all; nil if it does not say.
    var statedIncome: Money?
    var faults: [PartnerRegister.Fault] = []
    var account: CellAccount = CellAccount()

    var listed: [PartnerRegister.Line] { lines.map { .init(number: $0.number, day: $0.day, account: $0.account, amount: $0.amount) } }

    /// By how much its incoming payments exceed the bank's own total; nil if they do not. See ``HeldPayments``.
    var excess: Money? { statedIncome.map { lines.map(\.amount).total - $0 }.flatMap { $0 > .zero ? $0 : nil } }

    /// The statement as it is stored for a preview. A stray line of its file may have a payer's details.
    var withoutExcerpts: BankStatement {
        var bare: BankStatement = self
        bare.account = account.withoutExcerpts
        return bare
    }

    /// Adds the statement to what is known, and returns how many of its payments are new.
    @discardableResult
    func bring(
        of partner: Partner, file: String, by bringer: RegisterBringer = RegisterBringer(), in tx: borrowing Transaction, at now: Date
    ) throws -> Int {
        try tx.lockRegisters()
        let added: Int = try AddStatement(statement: self, partner: partner, file: file, bringer: bringer).run(in: tx, at: now)
        if let school = bringer.school {
            try KeepStatementFacts(periods: periods, debits: debits, school: school).run(in: tx, at: now)
        } else {
            try TendRegisters.placeLines(in: tx)
        }
        return added
    }

    /// The report names the recognised lines as a preview does.
    func bringAndReport(
        of partner: Partner, file: String, days: [Day] = [], by bringer: RegisterBringer, in tx: borrowing Transaction, at now: Date
    ) throws -> CellAccount {
        try tx.lockRegisters()
        // The operator keeps no desk, so his report reads the queue of the school that he names.
        var reader: RegisterBringer = bringer
        reader.desks = bringer.desks ?? bringer.school.map { [$0] }
        let loaded: LoadedStatement = try LoadedStatement(before: self, of: partner, by: reader, in: tx)
        try bring(of: partner, file: file, by: bringer, in: tx, at: now)
        let found: RecognisedLines = try RecognisedLines(of: self, keys: loaded.lineKeys, at: bringer.school, in: tx)
        var report: CellAccount = account
        try report.withdraw(found.withdrawn + loaded.notesSettled(in: self, by: loaded.waiting(in: tx, at: now)))
        if found.matchedDebits > 0 { report.guess(Sentence("Outgoing payments matched to orders: %@.", "\(found.matchedDebits)")) }
        for note in excessRemarks + found.remarks + found.doubts { report.guess(note) }
        return report
    }
}
