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
            }, kind: LedgerLists.register, reading: Reading(keepsOnlyKnown: true) { try BankStatement.table(of: $0) },
            example: [("Номер платежа", "100234"), ("Дата", "14.05.2026"), ("Лицевой счёт", "0270000001"), ("Сумма", "1250,00")]
        ) { try takeRegister($0, $1, in: $2, $3, marking: mark) }
    }

    /// The same endpoint for pages that link to it or store a file for its preview.
    static let registers: ListDoor = registers { _, _, _ in 0 }

    /// Marks the school's orders that the bank has paid, and returns their count.
    typealias MarkOrders = @Sendable (Context, borrowing Transaction, Outbox) throws -> Int

    private static func takeRegister(
        _ table: Table, _ context: Context, in tx: borrowing Transaction, _ outbox: Outbox, marking mark: MarkOrders
    ) throws -> ListOutcome {
        try tx.lockRegisters()
        let isOwnBank: Bool = context.about == SchoolBank.choice
        let chosen: Partner? =
            try isOwnBank
            ? SchoolBank.open(context.school, in: tx, at: context.now)
            : tx.partners().first { $0.name == context.about }
        guard let partner = chosen else { throw Problem.notFound }
        let register = PartnerRegister(table)
        let desks: [UUID] = try tx.deskSchools(of: context.viewer)
        let schools: [UUID] = try register.reach(from: context.school, among: desks, in: tx)
        let bringer = RegisterBringer(school: context.school, desks: schools, person: context.viewer.personID)
        defer { context.done.add(table.rows.count) }
        if let refusal = try register.refusalAsCaterers(at: desks, in: tx) {
            return ListOutcome([], isNews: false, bad: [], remarks: [refusal], stored: [])
        }
        let days = Set(register.lines.map(\.day))
        var own = register.account
        let known: [String: UUID] = try bringer.owners(of: register.lines.map(\.account), in: tx)
        // A statement's are named below, by what its loading leaves waiting.
        let ofRegister: [PartnerRegister.Line] = register.isStatement ? [] : register.lines
        for line in ofRegister where !line.account.isEmpty && known[line.account] == nil {
            own.guess(Sentence("Payment %@ waits: the school has no account %@.", line.number, line.account))
        }
        let stored = register.lines.map { line in
            ListOutcome.Stored([
                ("Payment", line.number), ("Day", CellValue.day.shown(line.day.iso)), ("Account", line.account),
                ("Sum, ₽", CellValue.decimal.shown("\(line.amount)")),
            ])
        }
        func answer(_ more: [ListOutcome.Count] = [], isNews: Bool = false, _ remarks: [Sentence] = []) -> ListOutcome {
            let bad = register.faults.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
            return ListOutcome(
                [.init("payments", register.lines.count), .init("days", days.count)] + more, isNews: isNews, bad: bad, remarks: remarks,
                account: own, stored: stored)
        }
        guard register.faults.isEmpty else {
            return answer([], [Sentence("A statement is loaded whole or not at all: mend the rows below and bring it again.")])
        }
        // A terminal's register under this partner would show as unpaid what the terminal has brought itself.
        if isOwnBank, !register.isStatement {
            return answer([], [Sentence("This is no bank's statement for 1C. Choose whose statement it is.")])
        }
        if try tx.speaksOfOthers(register, of: partner, days: Array(days), than: schools) {
            return answer([], [Sentence("It speaks of accounts of other schools too: the operator brings it in by a command.")])
        }
        let before: [String] = try tx.registered(of: partner, on: days, at: schools)
        let statement: LoadedStatement? =
            try register.isStatement ? LoadedStatement(before: register, of: partner, by: bringer, in: tx) : nil
        let today: Day = try Directory.zone(of: context.school, in: tx).day(of: context.now)
        let review: StatementReview? =
            try register.isStatement ? StatementReview(before: register, at: context.school, on: today, in: tx) : nil
        let added: Int = try register.bring(of: partner, file: table.name, by: bringer, in: tx, at: context.now)
        let isNews: Bool = try added > 0 || tx.registered(of: partner, on: days, at: schools) != before
        if let statement, let review {
            let marked: Int = try mark(context, tx, outbox)
            let left: LoadedStatement.Waiting = try statement.waiting(in: tx, at: context.now)
            for case let note? in left.notes { own.guess(note) }
            let found: RecognisedLines = try RecognisedLines(of: register, keys: statement.lineKeys, at: context.school, in: tx)
            for doubt in found.doubts { own.guess(doubt) }
            var counts: [ListOutcome.Count] = [
                .init("not known before", added + left.takenOver), .init("to be credited", left.ready),
                .init("unclear", left.notes.count),
            ]
            if found.matchedDebits > 0 { counts.append(.init("outgoing payments matched to orders", found.matchedDebits)) }
            if marked > 0 { counts.append(.init("orders marked as paid", marked)) }
            var remarks: [Sentence] = try review.remarks(paying: found.orders, in: tx) + found.remarks
            if left.elsewhere > 0 {
                remarks.append(Sentence("Payments that wait at your other schools with this bank account: %@.", "\(left.elsewhere)"))
            }
            var outcome: ListOutcome = try answer(counts, isNews: isNews || marked > 0 || review.hasAddedFacts(in: tx), remarks)
            if left.ready > 0 { outcome.previewRemarks = [Sentence("Loading credits nothing. After it, press «Credit all».")] }
            outcome.rowCount = register.lines.count + register.debits.count
            outcome.withdrawn = found.withdrawn + statement.notesSettled(in: register, by: left)
            let creditAll: String = Routes.address("/ledger/schools/{school}/register-credits", context.school)
            if left.ready > 0 { outcome.nextStep = ListOutcome.Step(Sentence("Credit all"), action: creditAll) }
            return outcome
        }
        let differing = try tx.registerDifferences(schools: schools).count { $0.name == partner.name && days.contains($0.day) }
        return answer([.init("differ from what came here", differing)], isNews: isNews)
    }
}

extension Transaction {
    /// Returns a partner's stored days, and these schools' lines of those days, as texts for comparing.
    fileprivate func registered(of partner: Partner, on days: Set<Day>, at schools: [UUID]) throws -> [String] {
        try rows(
            """
            select day::text from register_day where partner_id = \(partner.id) and day = any(\(Array(days)))
            union all
            select concat_ws(' ', day, partner_id, number, account_number, amount) from register_line
            where school_id = any(\(schools)) and day = any(\(Array(days)))
            order by 1
            """, as: String.self)
    }
}
