import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// The accountant decides the ticked rows of one group of contradicted charges, and a second person decides its refunds.
struct MealDecisionForm {
    struct Fields: Inputs {
        let group: Input<String> = Input<String>.line("group", maximumLength: 36)
        let rows: Input<[String]> = Input<String>.line("row", maximumLength: 36).many
        let choice: Input<MealChoice> = Input<MealChoice>.choice("choice", of: MealChoice.allCases).explained(.tr("Choose one."))
        let reason: Input<String> = CorrectionPreview.inputs.reason
        /// A decision that debits families first comes back with its sum and this value.
        let agreement: Input<String> = Input<String>.line("agreement", maximumLength: 36).or("")
    }

    static let inputs: Fields = Fields()

    let database: Database
    let outbox: Outbox

    /// Returns the value that agrees to one choice for exactly these rows.
    static func agreement(to choice: MealChoice, rows: Set<String>) -> String {
        CorrectionPreview.digest(of: [choice.rawValue] + rows.sorted())
    }

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        book.form(
            "/ledger/schools/{school}/recount/decisions", .closeMealMonth, about: school,
            inputs: Self.inputs.and(RecountRoutes.month.inQuery), again: { try await RecountPage(for: $0, database, errors: $1) }
        ) { try await decide($0) }
        book.form(
            "/ledger/schools/{school}/refund-group/confirmation", .confirmRefund, about: school,
            inputs: RefundGroup.idInput.and(RefundGroup.seenInput), again: { try await RefundsPage(for: $0, database, wrong: $1) }
        ) { try await decideRefunds(refusal: nil, $0) }
        book.form(
            "/ledger/schools/{school}/refund-group/refusal", .confirmRefund, about: school,
            inputs: RefundGroup.idInput.and(RefundGroup.seenInput, RefundGroup.answerInput),
            again: { try await RefundsPage(for: $0, database, wrong: $1) }
        ) { try await decideRefunds(refusal: $0.formReader().read(RefundGroup.answerInput), $0) }
    }

    private func decide(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let inputs: Fields = Self.inputs
        let reader: FormReader = try await visit.formReader()
        let (groupID, ticked, choice, reason) = try reader.read(inputs.group, inputs.rows, inputs.choice, inputs.reason)
        guard !ticked.isEmpty else { throw FieldErrors(inputs.rows, visit.tr("Tick at least one row.")) }
        let id: UUID = reader.form.newID("meal decision \(groupID)", of: school, token: "once", at: visit.now)
        let month: Month = RecountRoutes.month(askedIn: visit)
        let recount: Recount = try await database.read { try Recount(of: school, month: month, today: visit.today, in: $0) }
        let isRepeated: Bool = try await database.read { tx in
            try tx.first("select exists (select from meal_decision where id = \(id))", as: Bool.self) ?? false
        }
        let group: ContradictionGroup? = ContradictionGroup.all(in: recount).first { $0.id == groupID }
        let wanted: Set<String> = Set(ticked)
        let rows: [ContradictionGroup.Row] = group?.rows.filter { wanted.contains($0.id) } ?? []
        // A form that is sent again decides the rows that its first attempt did not reach.
        guard isRepeated || rows.count == wanted.count else {
            throw FieldErrors(inputs.rows, visit.tr("Nothing was recounted: the differences have changed. Look at them again."))
        }
        guard rows.isEmpty || group?.choices.contains(choice) == true else { throw FieldErrors(inputs.choice, visit.tr("Choose one.")) }
        let children: [[ContradictedDay]] = ContradictionGroup.byAccount(rows.flatMap(\.days))
        let debits: [Money] = children.map { own in own.map { $0.gain(by: choice) }.total }.filter { $0 < .zero }
        guard debits.isEmpty || reader[inputs.agreement] == Self.agreement(to: choice, rows: wanted) else {
            let question: String = visit.tr(
                "Nothing is posted yet. This decision charges families %@ (%@). To agree, press «Apply the decision» again.",
                visit.money(-debits.total), visit.trn(debits.count, "%d account", "%d accounts"))
            throw FieldErrors(inputs.agreement, question)
        }
        for days in children {
            let decision = DecideMeals(id: id, school: school, seen: days, choice: choice, reason: reason, by: visit.viewer.personID)
            _ = try await database.transaction { [outbox] in try decision.run(in: $0, outbox, at: visit.now) }
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/recount", school, query: ["month": month.iso, "decided": id]))
    }

    private func decideRefunds(refusal: String?, _ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (id, seen) = try await visit.formReader().read(RefundGroup.idInput, RefundGroup.seenInput)
        let groups: [RefundGroup] = try await database.read { try RefundGroup.waiting(at: [school], in: $0) }
        guard let group = groups.first(where: { $0.id == id }) else { return .seeOther("/ledger/refunds") }
        guard group.askedBy != visit.viewer.personID else {
            throw FieldErrors(RefundGroup.idInput, visit.tr("A tutor, an accountant or the director decides, but not who has asked."))
        }
        guard group.fingerprint == seen else {
            throw FieldErrors(RefundGroup.idInput, visit.tr("Nothing was decided: the group has changed. Look at it again."))
        }
        let decided: Answer = .seeOther(Routes.address("/ledger/refunds", query: ["decided": id]))
        guard !group.isRecharge else {
            try await database.transaction { [outbox] tx in
                try Recharge.decide(group.requests.map(\.id), refusal: refusal, by: visit.viewer.personID, in: tx, outbox, at: visit.now)
            }
            return decided
        }
        let outdated: String = visit.tr("The charge was taken back or refunded meanwhile.")
        for (child, requests) in Dictionary(grouping: group.requests, by: \.child).sorted(by: { $0.key < $1.key }) {
            try await database.transaction { [outbox] tx in
                for request in requests {
                    let by: UUID = visit.viewer.personID
                    do {
                        try DecideRefund(id: request.id, child: child, refusal: refusal, by: by).run(in: tx, outbox, at: visit.now)
                    } catch RefundRefused.noCharge, RefundRefused.tooMuch {
                        try DecideRefund(id: request.id, child: child, refusal: outdated, by: by).run(in: tx, outbox, at: visit.now)
                    }
                }
                let first: Day = requests.map(\.day).min() ?? visit.today
                try WhenRightsChange.note(.accounts([Account.id(of: child): first]), at: school, today: visit.today, in: tx)
            }
        }
        return decided
    }
}
