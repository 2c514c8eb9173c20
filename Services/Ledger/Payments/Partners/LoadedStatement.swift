import Foundation
import Kernel
import Postgres
import Tables

/// Tells what a statement leaves in its accountant's queues, so that its preview and the queues agree.
struct LoadedStatement {
    struct Waiting {
        var ready = 0
        /// One for each unclear payment; nil if the reading of the file has told its doubt already.
        var notes: [Sentence?] = []
        /// How many were another school's until this loading.
        var takenOver = 0
        /// How many wait at the accountant's other schools. They are in neither `ready` nor `notes`.
        var elsewhere: Int = 0
        /// The payments that a former account number lets be credited.
        var byFormerNumber: Set<StatementNumbers.Key> = []
    }

    /// The keys of its lines, in their order.
    let lineKeys: [StatementNumbers.Key]
    private let loadingSchool: UUID?
    private let schools: [UUID]
    private let keys: Set<StatementNumbers.Key>
    private let ofOthers: Set<StatementNumbers.Key>

    /// Reads what is known of a statement's payments before it is brought in.
    init(
        before statement: BankStatement, of partner: Partner, by bringer: RegisterBringer,
        in tx: borrowing Transaction
    ) throws {
        let all: [StatementNumbers.Key] = try StatementNumbers(statement.lines, of: partner, at: bringer.school, in: tx)
            .keys()
        let desks: [UUID] = bringer.desks ?? []
        let others: [(UUID, String)] = try tx.rows(
            """
            select partner_id, number
            from unnest(\(all.map(\.partnerID)), \(all.map(\.number))) as known(partner_id, number)
            join statement_payment s using (partner_id, number) join register_line l using (partner_id, number)
            where l.school_id <> all(\(desks))
            """, as: UUID.self, String.self)
        loadingSchool = bringer.school
        schools = desks
        lineKeys = all
        keys = Set(all)
        ofOthers = Set(others.map { StatementNumbers.Key(partnerID: $0.0, number: $0.1) })
    }

    /// Returns what waits of it, once it is brought in.
    func waiting(in tx: borrowing Transaction, at now: Date) throws -> Waiting {
        var waiting = Waiting()
        for school in schools {
            let queue = try PaymentQueue(at: school, in: tx, at: now)
            let ready: Int = queue.ready.count { keys.contains(Self.key(of: $0)) }
            waiting.byFormerNumber.formUnion(queue.ready.filter(\.isByFormerNumber).map(Self.key(of:)))
            let notes: [Sentence?] = queue.unclear.filter { keys.contains(Self.key(of: $0.payment)) }
                .map { Self.note(on: $0.payment, $0.doubt) }
            if school == loadingSchool {
                waiting.ready = ready
                waiting.notes = notes
            } else {
                waiting.elsewhere += ready + notes.count
            }
            waiting.takenOver += (queue.ready + queue.unclear.map(\.payment)).count {
                ofOthers.contains(Self.key(of: $0))
            }
        }
        return waiting
    }

    /// Returns the reader's notes that a line names no account, for the lines that a former account number settles.
    func notesSettled(in statement: BankStatement, by waiting: Waiting) -> [Sentence] {
        zip(statement.lines, lineKeys).filter { $0.0.account.isEmpty && waiting.byFormerNumber.contains($0.1) }
            .map { PaymentMention($0.0).namesNoAccount }
    }

    private static func key(of payment: ListedPayment) -> StatementNumbers.Key {
        StatementNumbers.Key(partnerID: payment.partnerID, number: payment.number)
    }

    private static func note(on payment: ListedPayment, _ doubt: PaymentQueue.Doubt) -> Sentence? {
        let number: String = payment.shownNumber
        return switch doubt {
        case .noAccount, .beyondTotal: nil
        case .unknownAccount: Sentence("Payment %@ waits: the school has no account %@.", number, payment.account)
        case .closedAccount: Sentence("Payment %@ waits: the pupil has left, and owes less than this.", number)
        case .writtenOff: Sentence("Payment %@ waits: the pupil has left, and his debt was written off.", number)
        case .sharedFormerNumber: Sentence("Payment %@ waits: its former account number fits several accounts.", number)
        case .beforeOpening: Sentence("Payment %@ waits: the opening balance may contain it.", number)
        case .setAside: Sentence("Payment %@ waits: its number is among the set-aside rows of the opening balances.", number)
        case .maybeCredited: Sentence("Payment %@ waits: its account has got this sum from another source in these days.", number)
        }
    }
}
