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
        kind: LedgerLists.register, reading: Reading(keepsOnlyKnown: true),
        documents: ListDocuments(
            reading: { try StatementFile.read($0)?.withoutExcerpts },
            take: { statement, context, tx, _ in try takeCatererStatement(statement, context, in: tx) })
    ) { _, _, _, _ in ListOutcome([], isNews: false, bad: [], remarks: [Sentence("This is no bank's statement for 1C.")], stored: []) }

    private static func takeCatererStatement(_ statement: BankStatement, _ context: Context, in tx: borrowing Transaction) throws
        -> ListOutcome
    {
        let schools: HeldSchools = try HeldSchools(of: context.school, in: tx)
        guard statement.faults.isEmpty, !schools.terms.isEmpty else {
            let removed: Sentence? = statement.lines.compactMap { schools.withoutAdmission(on: $0.day) }.first.map {
                Sentence("A school has removed your admission (%@). Send your statement to its accountant, who credits its payments.", $0)
            }
            return statement.outcome(remarks: [removed ?? Sentence("No school has entered you as the holder of its parents' money.")])
        }
        let load = LoadCatererStatement(statement: statement, schools: schools, by: context.viewer.personID)
        let loaded: LoadCatererStatement.Loaded = try load.run(in: tx, at: context.now)
        let keys: Set<StatementNumbers.Key> = Set(loaded.keys)
        let waiting: [ListedPayment] = try ListedPayment.waiting(at: context.school, in: tx).filter { keys.contains($0.statementKey) }
        let queue: CatererQueue = try CatererQueue(of: waiting, schools, in: tx)
        let found: RecognisedLines = try RecognisedLines(of: statement, keys: loaded.keys, at: context.school, in: tx)
        let notes: [Sentence] = queue.unclear.compactMap { note(on: $0.payment, $0.doubt, schools) } + found.doubts
        var counts: [ListOutcome.Count] = [
            .init("not known before", loaded.gained), .init("to be credited", queue.ready.count), .init("unclear", queue.unclear.count),
        ]
        if loaded.creditedBefore > 0 { counts.append(.init("credited before", loaded.creditedBefore)) }
        if loaded.elsewhere > 0 { counts.append(.init("wait at schools", loaded.elsewhere)) }
        let isNews: Bool = loaded.gained > 0 || loaded.changed > 0
        var outcome: ListOutcome = statement.outcome(counts, isNews: isNews, remarks: statement.excessRemarks + found.remarks, notes: notes)
        outcome.withdrawn =
            found.withdrawn
            + zip(statement.lines, loaded.keys).filter { $0.0.account.isEmpty && queue.byFormerNumber[$0.1] != nil }
            .map { PaymentMention($0.0).namesNoAccount }
        let creditAll: String = Routes.address("/ledger/caterers/{caterer}/statement-credits", context.school)
        if !queue.ready.isEmpty { outcome.offerCredit(at: creditAll) }
        return outcome
    }

    /// The reading of the file has named the payments without an account, and the excess, already.
    private static func note(on payment: ListedPayment, _ doubt: CatererQueue.Doubt, _ schools: HeldSchools) -> Sentence? {
        let number: String = payment.shownNumber
        return switch doubt {
        case .noAccount, .beyondTotal: nil
        case .notHeld where schools.withoutAdmission(on: payment.day) != nil:
            Sentence("Payment %@ waits: it may be for a school that has removed your admission.", number)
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
