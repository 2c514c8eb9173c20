import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The payments, refunds and opening balances that restores have taken away from a school's books. It names nobody (D-05).
struct LostPaymentsPage: Page {
    struct Line: Encodable, Sendable {
        let id: UUID
        let title: String
        let amountText: String
        let account: String
        let when: String
        /// The number of the receipt, the name of the bank or what was bought.
        let details: String?
        /// Says that the account was lost too, and whose it was.
        let lostAccount: String?
        let advice: String
        /// The page on which the accountant deals with it; nil if there is none.
        let path: String?
        let needsEntry: Bool
        /// Whether it is a payout that she can book from the line.
        let offersBooking: Bool
        let offersUndo: Bool
    }

    private struct Lost: Record, Sendable {
        enum Kind: String, Sendable { case topUp, `return`, payout, refund, opening, move }

        let id: UUID
        let kind: Kind
        let method: TopUpMethod?
        let amount: Money
        let number: String
        /// The number under which the restored books have the account; nil if they lack it.
        let presentNumber: String?
        let rosterNumber: String?
        let className: String?
        let isAccountLost: Bool
        let receipt: String?
        let what: String
        let isTicked: Bool
        let madeAt: Date
        let isByCard: Bool
        let isBack: Bool
        /// Whether the comparison with the acquirer has left its payment to the accountant.
        let waitsForDecision: Bool
        /// How many lines are open, or ticked off if this one is.
        let count: Int

        init(row: DatabaseRow) throws {
            id = try row["id"]
            kind = Kind(rawValue: try row["kind"]) ?? .topUp
            method = try row["method", as: String?.self].flatMap(TopUpMethod.init(rawValue:))
            amount = try row["amount"]
            number = try row["account_number"]
            presentNumber = try row["present_number"]
            rosterNumber = try row["roster_number"]
            className = try row["class_name"]
            isAccountLost = try row["is_account_lost"]
            receipt = try row["receipt"]
            what = try row["what"]
            isTicked = try row["is_ticked"]
            madeAt = try row["made_at"]
            isByCard = try row["is_by_card"]
            isBack = try row["is_back"]
            waitsForDecision = try row["waits"]
            count = try row["lines"]
        }
    }

    static let template: String = "desk/lost-payments"
    static let route: String = "/ledger/schools/{school}/lost-payments"
    /// Of the row `l`: whether its transfer is in the books again, as after a bank's file was loaded anew.
    static let isBack: SQL = "exists (select from transfer t where t.id = l.id)"
    private static let waits: SQL = """
        exists (select from card_difference d
            where d.school_id = l.school_id and d.ended_at is null and d.kind = 'notCredited' and d.thing = l.acquirer_id)
        """
    static let needsNoEntry: SQL = "(\(isBack) or l.acquirer_id is not null and not \(waits))"

    let title: String
    let section: String = "desk"
    let address: String
    let lines: [Line]
    /// The latest lines that are ticked off.
    let ticked: [Line]
    /// Why a payout was not booked.
    let alarm: String?
    /// Whether some of the shown lines need no entry, and can be ticked off together.
    let offersTickingAll: Bool
    /// Says how many wait, when not all are shown.
    let more: String?

    static func address(_ school: UUID) -> String { Routes.address("/ledger/schools/{school}/lost-payments", school) }

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school: UUID = try visit.uuid("school")
        let lost: [Lost] = try await database.read { tx in
            try tx.records(
                """
                select l.id, l.kind, l.method, l.amount, l.account_number, a.number as present_number, l.roster_number, l.class_name,
                    a.id is distinct from l.account_id as is_account_lost, l.receipt, l.what, l.checked_at is not null as is_ticked,
                    l.made_at, l.acquirer_id is not null as is_by_card, \(Self.isBack) as is_back, \(Self.waits) as waits, l.lines
                from (
                    select l.*, count(*) over (partition by l.checked_at is null) as lines, row_number() over (
                        partition by l.checked_at is null order by l.checked_at desc, \(Self.needsNoEntry), l.made_at, l.id) as place
                    from lost_payment l where l.school_id = \(school)) l
                left join meals_account a on a.id = \(BookLostPayout.account)
                where l.place <= 100 order by l.place
                """, as: Lost.self)
        }
        let open: [Lost] = lost.filter { !$0.isTicked }
        let count: Int = open.first?.count ?? 0
        title = visit.tr("Payments that the restore took away")
        address = Self.address(school)
        lines = open.map { Self.line($0, at: school, visit) }
        ticked = lost.filter(\.isTicked).map { Self.line($0, at: school, visit) }
        alarm = errors["form"]
        offersTickingAll = lines.contains { !$0.needsEntry }
        more = count > open.count ? visit.tr("The first %@ of %@ are shown.", "\(open.count)", "\(count)") : nil
    }

    private static func line(_ lost: Lost, at school: UUID, _ visit: Visit) -> Line {
        let (advice, path): (String, String?) = advice(about: lost, at: school, visit)
        let isPayout: Bool = lost.kind == .payout
        let paper: String? = lost.receipt.map { isPayout ? visit.tr("order no. %@", $0) : visit.tr("receipt no. %@", $0) }
        let details: [String] = [paper ?? "", lost.what].filter { !$0.isEmpty }
        return Line(
            id: lost.id, title: title(of: lost, visit), amountText: visit.format.signed(lost.amount), account: lost.number.spacedNumber,
            when: visit.format.moment(lost.madeAt, now: visit.now), details: details.isEmpty ? nil : details.joined(separator: ", "),
            lostAccount: lost.isAccountLost ? lostAccount(of: lost, visit) : nil, advice: advice, path: path,
            needsEntry: !lost.isBack && (!lost.isByCard || lost.waitsForDecision),
            offersBooking: isPayout && !lost.isBack && lost.presentNumber != nil, offersUndo: !(isPayout && lost.isBack))
    }

    private static func lostAccount(of lost: Lost, _ visit: Visit) -> String {
        let sentences: [String?] = [
            visit.tr("The account was lost too."), lost.rosterNumber.map { visit.tr("The pupil's roster number: %@.", $0) },
            lost.className.map { visit.tr("Class: %@.", $0) },
            lost.presentNumber.map { visit.tr("The pupil with this number now has account %@.", $0.spacedNumber) },
        ]
        return sentences.compactMap { $0 }.joined(separator: " ")
    }

    private static func title(of lost: Lost, _ visit: Visit) -> String {
        switch (lost.kind, lost.method) {
        case (.topUp, .cashDesk): visit.tr("Cash payment")
        case (.topUp, .bankCard): visit.tr("Card payment")
        case (.topUp, _): visit.tr("Payment through a bank")
        case (.return, _): visit.tr("Return of a payment")
        case (.payout, _): visit.tr("Payout of a balance")
        case (.refund, _): visit.tr("Refund of a charge")
        case (.opening, _): visit.tr("Balance from the former system")
        case (.move, _): visit.tr("Correction of a payment")
        }
    }

    private static func advice(about lost: Lost, at school: UUID, _ visit: Visit) -> (String, String?) {
        if lost.isBack { return (visit.tr("Needs no entry: it is in the books again."), nil) }
        if lost.waitsForDecision {
            return (visit.tr("Decide it among the differences with ЮKassa."), CardDifferencesPage.address(school))
        }
        if lost.isByCard { return (visit.tr("Needs no entry: the comparison with ЮKassa finds it."), nil) }
        if lost.kind == .opening {
            let opening: String = Routes.address("/ledger/schools/{school}/opening-balances", school)
            return (visit.tr("Have the opening balances loaded and confirmed again."), opening)
        }
        if lost.kind == .topUp, lost.method == .terminal || lost.method == .bankRegister {
            return (visit.tr("Load the bank's file of that day again."), "/ledger/desk/registers")
        }
        guard let number: String = lost.presentNumber else {
            return (visit.tr("Ask the office to enrol the pupil again, and then enter it."), nil)
        }
        return entry(of: lost, on: number, at: school, visit)
    }

    /// Says how a line is entered again on the account with this number, and on which page.
    private static func entry(of lost: Lost, on number: String, at school: UUID, _ visit: Visit) -> (String, String?) {
        let again: String = visit.tr("Enter it again, unless the account already shows it.")
        let receipt: String = Routes.address("/ledger/desk/receipts", query: ["number": lost.receipt])
        switch (lost.kind, lost.method) {
        case (.payout, _):
            return (visit.tr("The family has received this money. Book the payout, and do not pay it again."), nil)
        case (.refund, _):
            return (again, Routes.address("/ledger/refunds", query: ["code": number], fragment: "sales"))
        case (_, .bankCard):
            return (again, Routes.address("/ledger/desk/cards", query: ["code": number]))
        case (.return, .cashDesk):
            return (visit.tr("Open the receipt and reverse it again."), receipt)
        case (.return, _):
            return (visit.tr("Ask the bank to send its cancellation of the payment again."), nil)
        case (.move, _):
            // The payment is listed under the account that lost the money.
            let payments: String = Routes.address("/ledger/desk/bank-payments", query: ["code": lost.amount < .zero ? number : nil])
            return (visit.tr("Open the payment and move it again."), lost.method == .cashDesk ? receipt : payments)
        case (.topUp, _), (.opening, _):
            return (again, Routes.address("/ledger/desk", query: ["code": number, "school": school]))
        }
    }
}
