import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the accountant's forms for a leaver's account: payout, transfer to a sibling, or paying off a debt (BY-04).
///
/// The movements are the ones that a family's own forms and the cash desk make.
struct SettleLeaver {
    struct Payout: Inputs {
        let token = FormKey.token
        let code = SettleLeaver.code
        let amount = SettleLeaver.amount
        let way = Input.choice("way", .tr("How"), of: CashOutWay.allCases)
        let details = Input.text(
            "details", .tr("For a bank: whose account, its number and the bank's code (БИК)"), maximumLength: AskCashOut.longestDetails
        ).optional
        let paper = Input.line(
            "paper", .tr("Number of the order"), maximumLength: 40,
            hint: .tr("For a bank leave it empty, to make the payment order here.")
        ).or("")
    }

    struct Transfer: Inputs {
        let token = FormKey.token
        let code = SettleLeaver.code
        let to = Input.identifier("to", .tr("To the account"))
        let amount = SettleLeaver.amount
    }

    struct Debt: Inputs {
        let token = FormKey.token
        let code = SettleLeaver.code
        let amount = SettleLeaver.amount
        let receipt = Input.line("receipt", .tr("Receipt number"), maximumLength: 40)
    }

    /// The account's number or the pupil's code.
    static let code = Input.line("code", maximumLength: 40)
    static let amount = Input.sum("amount", .tr("Sum"), upTo: TransferInFamily.most)
    static let payout = Payout()
    static let transfer = Transfer()
    static let debt = Debt()
    let database: Database
    let outbox: Outbox

    func payOut(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.payout
        let (amount, way, details, paper) = try reader.read(inputs.amount, inputs.way, inputs.details, inputs.paper)
        let isToBeOrdered: Bool = way == .bank && paper.isEmpty
        do {
            let paid: Answer = try await settle(visit, reader) { [outbox] account, id, tx in
                let by = visit.viewer.personID
                try AskCashOut(
                    id: id, child: account.personID, amount: amount, way: way, details: way == .bank ? details ?? "" : "", by: by
                )
                .run(in: tx, outbox, at: visit.now)
                guard !isToBeOrdered else { return }
                try EndCashOut(id: id, end: .paid(paper: paper), by: by, school: account.schoolID).run(in: tx, outbox, at: visit.now)
            }
            guard isToBeOrdered else { return paid }
            return .seeOther(Routes.address("/ledger/schools/{school}/payouts", try visit.uuid("school")))
        } catch let refusal as CashOutRefused {
            throw try CashOutForm.errors(refusal == .hasEnded ? .repeatedWithOtherContents : refusal, visit)
        }
    }

    func move(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.transfer
        let (to, amount) = try reader.read(inputs.to, inputs.amount)
        let stranger = FieldErrors(inputs.to, visit.tr("Money moves only to an open account of the same family at this school."))
        do {
            return try await settle(visit, reader, with: to) { [outbox] account, id, tx in
                guard try Leaver.siblings(of: account, at: visit.now, in: tx).contains(where: { $0.personID == to }) else { throw stranger }
                try TransferInFamily(id: id, from: account.personID, to: to, amount: amount, by: visit.viewer.personID)
                    .run(in: tx, outbox, at: visit.now)
            }
        } catch let refusal as TransferRefused {
            throw [.sameChild, .noAccount, .receiverClosed].contains(refusal) ? stranger : TransferForm.errors(refusal, visit)
        }
    }

    func takeDebt(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.debt
        let (amount, receipt) = try reader.read(inputs.amount, inputs.receipt)
        do {
            return try await settle(visit, reader) { [outbox] account, id, tx in
                _ = try TopUpAtDesk(id: id, child: account.personID, amount: amount, receipt: receipt, by: visit.viewer.personID)
                    .run(in: tx, outbox, at: visit.now)
                try tx.payMonths(ofLeaver: account, outbox, at: visit.now)
            }
        } catch let refusal as TopUpRefused {
            switch refusal {
            case .noAccount: throw Problem.notFound
            case .notAnAmount, .accountClosed, .schoolClosed:
                throw FieldErrors(inputs.amount, visit.tr("A closed account takes no more than its debt."))
            case .receiptUsed: throw FieldErrors(inputs.receipt, visit.tr("This desk has already given a receipt with this number."))
            case .dayClosed:
                throw FieldErrors(
                    inputs.receipt,
                    visit.tr("The day of this desk is closed already. What is taken now counts for tomorrow: enter it then."))
            case .repeatedWithOtherContents:
                throw FieldErrors(
                    inputs.token, visit.tr("This form was already sent with other contents. Nothing was posted a second time."))
            }
        }
    }

    /// Runs `act` with the account locked, and only while it is a closed one of the route's school.
    private func settle(
        _ visit: Visit, _ reader: FormReader, with other: UUID? = nil,
        _ act: @escaping @Sendable (Account, UUID, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school = try visit.uuid("school")
        let code = try reader.read(Self.code)
        let id = FormKey.derived(from: reader.form, at: school, visit.now)
        let back = FieldErrors(FormKey.token, visit.tr("This pupil is at school again. Nothing was posted."))
        let number = try await database.once { tx -> String in
            guard let found = try tx.accounts(.typed(code), at: visit.now).first(where: { $0.schoolID == school }) else {
                throw Problem.notFound
            }
            // The desk before the account, as every movement of cash takes them.
            if other == nil { try tx.numberAtDesk(visit.viewer.personID, of: OrganisationAccount.cashDesk.id(of: school)) }
            _ = try tx.lock(accounts: [found.id] + (other.map { [Account.id(of: $0)] } ?? []))
            guard let account = try tx.account(of: found.personID, at: visit.now), !account.isOpen else { throw back }
            try act(account, id, tx)
            return account.number
        }
        return .seeOther(Routes.address("/ledger/leavers", query: ["code": number, "saved": 1]))
    }
}
