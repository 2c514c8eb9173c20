import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

extension ListDoor {
    /// The import endpoint for a caterer's bank statements.
    static let catererStatements: ListDoor = ListDoor(
        "/ledger/caterers/{caterer}/statement-lists", .keepCatererBank,
        from: [Home(CatererStatementsPage.menuSection, "Statements", "/ledger/caterer/statements")],
        .init(
            title: "Load a statement", field: "The statement's file",
            hint: "One bank's statement for 1C serves all your schools. A payment that is known already is not counted again.",
            steps: Steps(
                look: "Look at the statement", preview: "What the statement would do", loading: "The statement is being loaded",
                loaded: "The statement is loaded")
        ),
        kind: LedgerLists.register, reading: Reading(keepsOnlyKnown: true) { try BankStatement.table(of: $0) }
    ) { table, context, tx, _ in try takeCatererStatement(table, context, in: tx) }

    private static func takeCatererStatement(_ table: Table, _ context: Context, in tx: borrowing Transaction) throws -> ListOutcome {
        defer { context.done.add(table.rows.count) }
        let statement = PartnerRegister(table)
        let schools: HeldSchools = try HeldSchools(of: context.school, in: tx)
        var account: CellAccount = statement.account
        let stored: [ListOutcome.Stored] = statement.lines.map { line in
            ListOutcome.Stored([
                ("Payment", line.number), ("Day", CellValue.day.shown(line.day.iso)), ("Account", line.account),
                ("Sum, ₽", CellValue.decimal.shown("\(line.amount)")),
            ])
        }
        var counts: [ListOutcome.Count] = [.init("payments", statement.lines.count)]
        if let refusal = refusal(of: statement, schools) {
            let bad: [ListOutcome.BadRow] = statement.faults.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
            return ListOutcome(counts, isNews: false, bad: bad, remarks: [refusal], account: account, stored: stored)
        }
        let load = LoadCatererStatement(lines: statement.lines, file: table.name, schools: schools, by: context.viewer.personID)
        let loaded: LoadCatererStatement.Loaded = try load.run(in: tx, at: context.now)
        let keys: Set<StatementNumbers.Key> = Set(loaded.keys)
        let waiting: [ListedPayment] = try ListedPayment.waiting(at: context.school, in: tx).filter { keys.contains($0.statementKey) }
        let queue: CatererQueue = try CatererQueue(of: waiting, schools, in: tx)
        for (payment, doubt) in queue.unclear {
            if let note = note(on: payment, doubt, schools) { account.guess(note) }
        }
        let found: RecognisedLines = try RecognisedLines(of: statement, keys: loaded.keys, at: context.school, in: tx)
        for doubt in found.doubts { account.guess(doubt) }
        counts += [
            .init("not known before", loaded.gained), .init("to be credited", queue.ready.count), .init("unclear", queue.unclear.count),
        ]
        if loaded.creditedBefore > 0 { counts.append(.init("credited before", loaded.creditedBefore)) }
        if loaded.elsewhere > 0 { counts.append(.init("wait at schools", loaded.elsewhere)) }
        let isNews: Bool = loaded.gained > 0 || loaded.recognised > 0
        var outcome = ListOutcome(counts, isNews: isNews, bad: [], remarks: found.remarks, account: account, stored: stored)
        if !queue.ready.isEmpty { outcome.previewRemarks = [Sentence("Loading credits nothing. After it, press «Credit all».")] }
        outcome.rowCount = statement.lines.count
        outcome.withdrawn =
            found.withdrawn
            + zip(statement.lines, loaded.keys).filter { $0.0.account.isEmpty && queue.byFormerNumber[$0.1] != nil }
            .map { PaymentMention($0.0).namesNoAccount }
        let creditAll: String = Routes.address("/ledger/caterers/{caterer}/statement-credits", context.school)
        if !queue.ready.isEmpty { outcome.nextStep = ListOutcome.Step(Sentence("Credit all"), action: creditAll) }
        return outcome
    }

    private static func refusal(of statement: PartnerRegister, _ schools: HeldSchools) -> Sentence? {
        if !statement.isStatement { return Sentence("This is no bank's statement for 1C.") }
        if !statement.faults.isEmpty {
            return Sentence("A statement is loaded whole or not at all: mend the rows below and bring it again.")
        }
        return schools.terms.isEmpty ? Sentence("No school has entered you as the holder of its parents' money.") : nil
    }

    /// The reading of the file has named the payments without an account already.
    private static func note(on payment: ListedPayment, _ doubt: CatererQueue.Doubt, _ schools: HeldSchools) -> Sentence? {
        let number: String = payment.shownNumber
        return switch doubt {
        case .noAccount: nil
        case .notHeld where schools.holdsNone(on: payment.day):
            Sentence("Payment %@ waits: on its day you held no school's money.", number)
        case .notHeld: Sentence("Payment %@ waits: no school whose money you hold on its day has the account %@.", number, payment.account)
        case .closedAccount: Sentence("Payment %@ waits: its account is closed.", number)
        case .sharedFormerNumber: Sentence("Payment %@ waits: its former account number fits several accounts.", number)
        case .beforeOpening: Sentence("Payment %@ waits: the opening balance may contain it.", number)
        case .setAside: Sentence("Payment %@ waits: its number is among the set-aside rows of the opening balances.", number)
        case .maybeCredited: Sentence("Payment %@ waits: its account has got this sum from another source in these days.", number)
        }
    }
}
