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
        let advice: String
        /// The page on which the accountant deals with it; nil if there is nothing to do.
        let path: String?
        let needsEntry: Bool
    }

    private struct Lost: Record, Sendable {
        enum Kind: String, Sendable { case topUp, `return`, payout, refund, opening, move }

        let id: UUID
        let kind: Kind
        let method: TopUpMethod?
        let amount: Money
        let number: String
        let details: String
        let madeAt: Date
        let isByCard: Bool
        let isBack: Bool
        /// Whether the comparison with the acquirer has left its payment to the accountant.
        let waitsForDecision: Bool
        let count: Int

        init(row: DatabaseRow) throws {
            id = try row["id"]
            kind = Kind(rawValue: try row["kind"]) ?? .topUp
            method = try row["method", as: String?.self].flatMap(TopUpMethod.init(rawValue:))
            amount = try row["amount"]
            number = try row["account_number"]
            details = try row["details"]
            madeAt = try row["made_at"]
            isByCard = try row["is_by_card"]
            isBack = try row["is_back"]
            waitsForDecision = try row["waits"]
            count = try row["open_lines"]
        }
    }

    static let template: String = "desk/lost-payments"
    static let line: Input<UUID?> = Input.identifier("line").optional
    private static let route: String = "/ledger/schools/{school}/lost-payments"
    /// Of the row `l`: whether its transfer is in the books again, as after a bank's file was loaded anew.
    private static let isBack: SQL = "exists (select from transfer t where t.id = l.id)"
    private static let waits: SQL = """
        exists (select from card_difference d
            where d.school_id = l.school_id and d.ended_at is null and d.kind = 'notCredited' and d.thing = l.acquirer_id)
        """
    private static let needsNoEntry: SQL = "(\(isBack) or l.acquirer_id is not null and not \(waits))"

    let title: String
    let section: String = "desk"
    let address: String
    let lines: [Line]
    /// Whether some of the shown lines need no entry, and can be ticked off together.
    let offersTickingAll: Bool
    /// Says how many wait, when not all are shown.
    let more: String?

    static func address(_ school: UUID) -> String { Routes.address("/ledger/schools/{school}/lost-payments", school) }

    static func addRoutes(to book: inout RouteBook, _ database: Database) {
        book.page(route, .topUpAtDesk, about: .school(parameter: "school")) { try await LostPaymentsPage(for: $0, database) }
        book.post(route, .topUpAtDesk, about: .school(parameter: "school"), inputs: line) { try await tickOff($0, database) }
    }

    /// Ticks off the line that the form names, or else every line that needs no entry.
    private static func tickOff(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID? = try await visit.formReader().read(line)
        let chosen: SQL = id.map { "l.id = \($0)" } ?? needsNoEntry
        try await database.execute(
            """
            update lost_payment l set checked_at = \(visit.now), checked_by = \(visit.viewer.personID)
            where l.school_id = \(school) and l.checked_at is null and \(chosen)
            """)
        return .seeOther(address(school))
    }

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let lost: [Lost] = try await database.read { tx in
            try tx.records(
                """
                select l.id, l.kind, l.method, l.amount, l.account_number, concat_ws(', ', l.receipt, nullif(l.what, '')) as details,
                    l.made_at, l.acquirer_id is not null as is_by_card, \(Self.isBack) as is_back, \(Self.waits) as waits,
                    count(*) over () as open_lines
                from lost_payment l where l.school_id = \(school) and l.checked_at is null
                order by \(Self.needsNoEntry), l.made_at, l.id limit 100
                """, as: Lost.self)
        }
        let count: Int = lost.first?.count ?? 0
        title = visit.tr("Payments that the restore took away")
        address = Self.address(school)
        lines = lost.map { Self.line($0, at: school, visit) }
        offersTickingAll = lines.contains { !$0.needsEntry }
        more = count > lost.count ? visit.tr("The first %@ of %@ are shown.", "\(lost.count)", "\(count)") : nil
    }

    private static func line(_ lost: Lost, at school: UUID, _ visit: Visit) -> Line {
        let (advice, path): (String, String?) = advice(about: lost, at: school, visit)
        return Line(
            id: lost.id, title: title(of: lost, visit), amountText: visit.signed(lost.amount), account: lost.number.spacedNumber,
            when: visit.format.moment(lost.madeAt, now: visit.now), details: lost.details.isEmpty ? nil : lost.details,
            advice: advice, path: path, needsEntry: path != nil)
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
        let account: String = Routes.address("/ledger/desk", query: ["code": lost.number, "school": school])
        return (visit.tr("Enter it again, unless the account already shows it."), account)
    }
}
