import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The accountant asks to charge meals again that were refunded as not eaten.
struct RechargeForm {
    struct Fields: Inputs {
        let refunds: Input<[UUID]> = Input<UUID>.identifier("refund").many
        let reason: Input<String> = Input<String>.line("why", .tr("Why they are charged again"), maximumLength: AskRefund.longestReason)
    }

    static let inputs: Fields = Fields()

    let database: Database

    func add(to book: inout RouteBook) {
        let database: Database = database
        book.form(
            "/ledger/schools/{school}/recount/recharges", .closeMealMonth, about: .school(parameter: "school"),
            inputs: Self.inputs.and(RecountRoutes.month.inQuery), again: { try await RecountPage(for: $0, database, errors: $1) }
        ) { try await ask($0) }
    }

    private func ask(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let (ticked, reason) = try reader.read(Self.inputs.refunds, Self.inputs.reason)
        guard !ticked.isEmpty else { throw FieldErrors(Self.inputs.refunds, visit.tr("Tick at least one row.")) }
        let group: UUID = reader.form.newID("meal recharge", of: school, token: "once", at: visit.now)
        let month: Month = RecountRoutes.month(askedIn: visit)
        let wanted: Set<UUID> = Set(ticked)
        try await database.transaction { tx in
            let refunds: [UneatenRefund] = try RefundedMeals(at: school, month: month, today: visit.today, in: tx).all
                .filter { wanted.contains($0.id) }
            guard refunds.count == wanted.count else {
                throw FieldErrors(Self.inputs.refunds, visit.tr("Nothing was decided: the group has changed. Look at it again."))
            }
            try Recharge.ask(
                for: refunds.map { ($0.id, $0.chargeID) }, group: group, reason: reason, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther(RecountPage.address(school, month))
    }
}

/// The refunds that the recount of a month offers to charge again.
struct RefundedMeals: Sendable {
    /// Those since the second month before it whose order or period no longer covers their day.
    let withoutCause: [UneatenRefund]
    /// Those, and then the month's other refunds.
    let all: [UneatenRefund]

    init(at school: UUID, month: Month, today: Day, in tx: borrowing Transaction) throws {
        let found: [UneatenRefund] = try UneatenRefund.all(at: school, from: month.previous.previous.first, through: today, in: tx)
        let causeless: [UneatenRefund] = try UneatenRefund.withoutCause(among: found, at: school, in: tx)
        let listed: Set<UUID> = Set(causeless.map(\.id))
        withoutCause = causeless
        all = causeless + found.filter { Month(of: $0.day) == month && !listed.contains($0.id) }
    }
}

/// The form «Charge again» on the page of the recount.
struct RechargeView: Encodable, Sendable {
    struct Row: Encodable, Sendable {
        let id: UUID
        let text: String
        let isWithoutCause: Bool
        let isTicked: Bool
    }

    /// How many rows one form holds; the next ones follow when these are asked for.
    private static let mostRows: Int = 1_000

    let heading: String
    /// Counts the refunds whose order or period no longer holds; nil if there are none.
    let withoutCause: String?
    let isOpen: Bool
    let action: String
    let rows: [Row]
    let wrong: String?
    let reason: Field

    /// Nil if no refund can be asked about.
    init?(_ refunded: RefundedMeals, at school: UUID, month: Month, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let inputs: RechargeForm.Fields = RechargeForm.inputs
        let open: [UneatenRefund] = refunded.all.filter { !$0.isAskedAgain }
        guard !open.isEmpty else { return nil }
        let causeless: [UneatenRefund] = refunded.withoutCause.filter { !$0.isAskedAgain }
        func counted(_ refunds: [UneatenRefund]) -> String { visit.trn(refunds.count, "%d charge", "%d charges") }
        heading = visit.tr("Refunded as not eaten: %@, for %@", counted(open), visit.money(open.map(\.amount).total))
        withoutCause =
            causeless.isEmpty
            ? nil
            : visit.tr(
                "Refunded because of an order or days at home that no longer hold: %@, for %@", counted(causeless),
                visit.money(causeless.map(\.amount).total))
        wrong = form.errors[inputs.refunds]
        let isSent: Bool = wrong != nil || form.errors[inputs.reason] != nil
        isOpen = isSent || !causeless.isEmpty
        action = Routes.address("/ledger/schools/{school}/recount/recharges", school, query: ["month": month.iso])
        let lapsed: Set<UUID> = Set(causeless.map(\.id))
        let ticked: Set<UUID> = isSent ? Set(form.reader?[inputs.refunds] ?? []) : lapsed
        rows = open.prefix(Self.mostRows).map {
            Row(
                id: $0.id, text: "\($0.accountNumber.spacedNumber): \(visit.date($0.day)) · \(visit.money($0.amount))",
                isWithoutCause: lapsed.contains($0.id), isTicked: ticked.contains($0.id))
        }
        reason = form.ifSent(isSent).field(inputs.reason)
    }
}
