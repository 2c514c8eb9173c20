import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables
import Web

extension ListDoor {
    /// The import endpoint for settlement files of banks and terminals, whose columns of payers are not stored (D-05),
    /// and for banks' statements.
    static func registers(marking mark: @escaping MarkOrders) -> ListDoor {
        ListDoor(
            "/ledger/schools/{school}/register-lists", .topUpAtDesk,
            from: [Home("desk", "Statements", "/ledger/desk/registers")],
            .init(
                title: "Load a statement", field: "The statement's file",
                hint:
                    "A bank's statement for 1C adds to what is known. A table of numbers, days, accounts and sums replaces its days.",
                steps: Steps(
                    look: "Look at the statement", preview: "What the statement would do", loading: "The statement is being loaded",
                    loaded: "The statement is loaded")
            ),
            about: About("Whose statement", nothing: "No terminal and no bank brings money here.") { _, tx in
                try [Choice(SchoolBank.choice, SchoolBank.title)] + tx.partners().map { Choice($0.name, $0.title) }
            }, kind: LedgerLists.register, reading: Reading(keepsOnlyKnown: true),
            documents: ListDocuments(
                reading: { try StatementFile.read($0)?.withoutExcerpts }, take: { try takeStatement($0, $1, in: $2, $3, marking: mark) }),
            example: [("Номер платежа", "100234"), ("Дата", "14.05.2026"), ("Лицевой счёт", "0270000001"), ("Сумма", "1250,00")]
        ) { table, context, tx, _ in try takeRegister(table, context, in: tx) }
    }

    /// The same endpoint for pages that link to it or store a file for its preview.
    static let registers: ListDoor = registers { _, _, _ in 0 }

    /// Marks the school's orders that the bank has paid, and returns their count.
    typealias MarkOrders = @Sendable (Context, borrowing Transaction, Outbox) throws -> Int

    private static func takeRegister(_ table: Table, _ context: Context, in tx: borrowing Transaction) throws -> ListOutcome {
        let partner: Partner = try lockedPartner(context, in: tx)
        let register: PartnerRegister = PartnerRegister(table)
        let schools: [UUID] = try tx.deskSchools(of: context.viewer)
        let bringer: RegisterBringer = RegisterBringer(school: context.school, desks: schools, person: context.viewer.personID)
        defer { context.done.add(table.rows.count) }
        let days: Set<Day> = Set(register.lines.map(\.day))
        let known: [String: UUID] = try bringer.owners(of: register.lines.map(\.account), in: tx)
        let notes: [Sentence] = register.lines.filter { !$0.account.isEmpty && known[$0.account] == nil }
            .map { Sentence("Payment %@ waits: the school has no account %@.", $0.number, $0.account) }
        guard register.faults.isEmpty else { return register.outcome(notes: notes) }
        // A terminal's register under this partner would show as unpaid what the terminal has brought itself.
        if context.about == SchoolBank.choice {
            return register.outcome(remarks: [Sentence("This is no bank's statement for 1C. Choose whose statement it is.")], notes: notes)
        }
        if try tx.speaksOfOthers(register, of: partner, days: Array(days), than: schools) {
            let refusal: Sentence = Sentence("It speaks of accounts of other schools too: the operator brings it in by a command.")
            return register.outcome(remarks: [refusal], notes: notes)
        }
        let before: [String] = try tx.registered(of: partner, on: days, at: schools)
        try register.bring(of: partner, file: table.name, by: bringer, in: tx, at: context.now)
        let isNews: Bool = try tx.registered(of: partner, on: days, at: schools) != before
        let differing: Int = try tx.registerDifferences(schools: schools).count { $0.name == partner.name && days.contains($0.day) }
        return register.outcome([.init("differ from what came here", differing)], isNews: isNews, notes: notes)
    }

    private static func takeStatement(
        _ statement: BankStatement, _ context: Context, in tx: borrowing Transaction, _ outbox: Outbox, marking mark: MarkOrders
    ) throws -> ListOutcome {
        let partner: Partner = try lockedPartner(context, in: tx)
        let desks: [UUID] = try tx.deskSchools(of: context.viewer)
        let schools: [UUID] = try statement.reach(from: context.school, among: desks, in: tx)
        let bringer: RegisterBringer = RegisterBringer(school: context.school, desks: schools, person: context.viewer.personID)
        if let refusal = try statement.refusalAsCaterers(at: desks, in: tx) {
            return ListOutcome([], isNews: false, bad: [], remarks: [refusal], stored: [])
        }
        guard statement.faults.isEmpty else { return statement.outcome() }
        let days: Set<Day> = Set(statement.lines.map(\.day))
        let before: [String] = try tx.registered(of: partner, on: days, at: schools)
        let loaded: LoadedStatement = try LoadedStatement(before: statement, of: partner, by: bringer, in: tx)
        let today: Day = try Directory.zone(of: context.school, in: tx).day(of: context.now)
        let review: StatementReview = try StatementReview(before: statement, at: context.school, on: today, in: tx)
        let added: Int = try statement.bring(of: partner, file: statement.fileName, by: bringer, in: tx, at: context.now)
        let hasChangedLines: Bool = try added > 0 || tx.registered(of: partner, on: days, at: schools) != before
        let marked: Int = try mark(context, tx, outbox)
        let left: LoadedStatement.Waiting = try loaded.waiting(in: tx, at: context.now)
        let found: RecognisedLines = try RecognisedLines(of: statement, keys: loaded.lineKeys, at: context.school, in: tx)
        var counts: [ListOutcome.Count] = [
            .init("not known before", added + left.takenOver), .init("to be credited", left.ready), .init("unclear", left.notes.count),
        ]
        if found.matchedDebits > 0 { counts.append(.init("outgoing payments matched to orders", found.matchedDebits)) }
        if marked > 0 { counts.append(.init("orders marked as paid", marked)) }
        var remarks: [Sentence] = try statement.excessRemarks + review.remarks(paying: found.orders, in: tx) + found.remarks
        if left.elsewhere > 0 {
            remarks.append(Sentence("Payments that wait at your other schools with this bank account: %@.", "\(left.elsewhere)"))
        }
        let isNews: Bool = try hasChangedLines || marked > 0 || review.hasAddedFacts(in: tx)
        let notes: [Sentence] = left.notes.compactMap(\.self) + found.doubts
        var outcome: ListOutcome = statement.outcome(counts, isNews: isNews, remarks: remarks, notes: notes)
        outcome.withdrawn = found.withdrawn + loaded.notesSettled(in: statement, by: left)
        if left.ready > 0 { outcome.offerCredit(at: Routes.address("/ledger/schools/{school}/register-credits", context.school)) }
        return outcome
    }

    /// Takes the lock of the registers, and returns the partner that was chosen with the file.
    private static func lockedPartner(_ context: Context, in tx: borrowing Transaction) throws -> Partner {
        try tx.lockRegisters()
        let chosen: Partner? =
            try context.about == SchoolBank.choice
            ? SchoolBank.open(context.school, in: tx, at: context.now) : tx.partners().first { $0.name == context.about }
        guard let chosen else { throw Problem.notFound }
        return chosen
    }
}

extension PaymentFile {
    /// Returns the file's preview, or its refusal if it has faults.
    ///
    /// - Parameter notes: what the importer adds to the reader's guesses.
    func outcome(_ more: [ListOutcome.Count] = [], isNews: Bool = false, remarks: [Sentence] = [], notes: [Sentence] = []) -> ListOutcome {
        var report: CellAccount = account
        for note in notes { report.guess(note) }
        let stored: [ListOutcome.Stored] = listed.map { line in
            ListOutcome.Stored([
                ("Payment", line.number), ("Day", CellValue.day.shown(line.day.iso)), ("Account", line.account),
                ("Sum, ₽", CellValue.decimal.shown("\(line.amount)")),
            ])
        }
        let refusal: Sentence = Sentence("A statement is loaded whole or not at all: mend the rows below and bring it again.")
        return ListOutcome(
            [.init("payments", stored.count), .init("days", Set(listed.map(\.day)).count)] + more, isNews: isNews,
            bad: faults.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }, remarks: faults.isEmpty ? remarks : [refusal],
            account: report, stored: stored)
    }
}

extension ListOutcome {
    mutating func offerCredit(at address: String) {
        previewRemarks = [Sentence("Loading credits nothing. After it, press «Credit all».")]
        nextStep = Step(Sentence("Credit all"), action: address)
    }
}

extension Transaction {
    /// Returns a partner's stored days, and these schools' lines of those days, as texts for comparing.
    fileprivate func registered(of partner: Partner, on days: Set<Day>, at schools: [UUID]) throws -> [String] {
        try rows(
            """
            select day::text from register_day where partner_id = \(partner.id) and day = any(\(Array(days)))
            union all
            select concat_ws(' ', day, partner_id, number, account_number, amount,
                (select \(HeldPayments.isHeld) from statement_payment s where s.partner_id = l.partner_id and s.number = l.number))
            from register_line l
            where school_id = any(\(schools)) and day = any(\(Array(days)))
            order by 1
            """, as: String.self)
    }
}
