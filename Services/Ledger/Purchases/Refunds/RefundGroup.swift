import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The waiting requests for refunds, or for undoing them, that the accountant made with one form. A second person decides them at once
/// (AC-12).
struct RefundGroup: Sendable {
    struct Request: Record, Sendable {
        let id: UUID
        let groupID: UUID
        let schoolID: UUID
        let child: UUID
        let accountNumber: String
        let day: Day
        let amount: Money
        let reason: String
        let askedBy: UUID
        /// Whether it asks to charge a refunded meal again (`Recharge`).
        let isRecharge: Bool

        init(row: DatabaseRow) throws {
            id = try row["id"]
            groupID = try row["group_id"]
            schoolID = try row["school_id"]
            child = try row["person_id"]
            accountNumber = try row["number"]
            day = try row["day"]
            amount = try row["amount"]
            reason = try row["reason"]
            askedBy = try row["asked_by"]
            isRecharge = try row["is_recharge"]
        }
    }

    static let idInput: Input<UUID> = Input<UUID>.identifier("group")
    /// The fingerprint of the requests that the page showed.
    static let seenInput: Input<String> = Input<String>.line("seen", maximumLength: 36)
    static let answerInput: Input<String> = Input<String>.line("why", .tr("Why not"), maximumLength: AskRefund.longestReason)
        .ifEmpty(.tr("Say in a sentence why you refuse."))

    let id: UUID
    let schoolID: UUID
    let askedBy: UUID
    /// By account number and day.
    let requests: [Request]

    var isRecharge: Bool { requests.contains(where: \.isRecharge) }

    var fingerprint: String { CorrectionPreview.digest(of: requests.map(\.id.text)) }

    /// Returns what was decided about a group of one of these schools; nil if nothing was.
    static func outcome(of id: UUID, at schools: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws -> String? {
        let ends: [(Bool, String, Int, Money)] = try tx.rows(
            """
            select false, state, count(*), sum(amount)::bigint from refund_request
            where account_id = any(array(select account_id from meal_decision where id = \(id) and school_id = any(\(schools))))
                and group_id = \(id) and state <> 'asked'
            group by state
            union all
            select true, state, count(*), sum(amount)::bigint from recharge_request
            where school_id = any(\(schools)) and group_id = \(id) and state <> 'asked'
            group by state order by state
            """, as: Bool.self, String.self, Int.self, Money.self)
        let sentences: [String] = ends.map { isRecharge, state, count, amount in
            let charges: String = visit.trn(count, "%d charge", "%d charges")
            return switch (isRecharge, state == RefundState.confirmed.rawValue) {
            case (false, true): visit.tr("Refunded: %@, for %@.", charges, visit.money(amount))
            case (false, false): visit.tr("The refund is refused: %@, for %@.", charges, visit.money(amount))
            case (true, true): visit.tr("Sent to be charged again: %@, for %@.", charges, visit.money(amount))
            case (true, false): visit.tr("The refund stands: %@, for %@.", charges, visit.money(amount))
            }
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    static func waiting(at schools: [UUID], in tx: borrowing Transaction) throws -> [RefundGroup] {
        guard !schools.isEmpty else { return [] }
        let requests: [Request] = try tx.records(
            """
            select r.id, r.group_id, r.school_id, m.person_id, m.number, coalesce(k.meal_on, k.business_on) as day, r.amount, r.reason,
                r.asked_by, r.is_recharge
            from (
                select id, group_id, school_id, account_id, charge_id, amount, reason, asked_by, false as is_recharge from refund_request
                where school_id = any(\(schools)) and state = 'asked' and group_id is not null
                union all
                select a.id, a.group_id, a.school_id, a.account_id, (select charge_id from refund_request where id = a.refund_id), a.amount,
                    a.reason, a.asked_by, true
                from recharge_request a where a.school_id = any(\(schools)) and a.state = 'asked'
            ) r
            cross join lateral (select meal_on, business_on from charge where id = r.charge_id offset 0) k
            cross join lateral (select person_id, number from meals_account where id = r.account_id offset 0) m
            order by m.number, day, r.id
            """, as: Request.self)
        return Dictionary(grouping: requests, by: \.groupID).sorted { $0.key < $1.key }
            .map { RefundGroup(id: $0.key, schoolID: $0.value[0].schoolID, askedBy: $0.value[0].askedBy, requests: $0.value) }
    }
}

/// A group of refunds on the page of mistaken charges.
struct RefundGroupView: Encodable, Sendable {
    let id: UUID
    let heading: String
    let reasons: [String]
    /// One line for each account.
    let lines: [String]
    let seen: String
    let mayDecide: Bool
    let isRecharge: Bool
    let confirmPath: String
    let refusePath: String
    let answer: Field

    /// - Parameter decides: whether the reader may confirm refunds of the whole school.
    init(_ group: RefundGroup, decides: Bool, _ form: FormRenderer) {
        let visit: Visit = form.visit
        id = group.id
        isRecharge = group.isRecharge
        let sum: String = visit.money(group.requests.map(\.amount).total)
        heading =
            group.isRecharge
            ? visit.tr("Refunded meals to charge again: %@, for %@", group.requests.count, sum)
            : visit.tr("Meals that were not eaten: %@, for %@", group.requests.count, sum)
        reasons = Set(group.requests.map(\.reason)).sorted()
        lines = Dictionary(grouping: group.requests, by: \.accountNumber).sorted { $0.key < $1.key }.map { number, own in
            let days: String = Set(own.map(\.day)).sorted().map { visit.date($0) }.joined(separator: ", ")
            return "\(number.spacedNumber): \(days) · \(visit.money(own.map(\.amount).total))"
        }
        seen = group.fingerprint
        mayDecide = decides && group.askedBy != visit.viewer.personID
        confirmPath = Routes.address("/ledger/schools/{school}/refund-group/confirmation", group.schoolID)
        refusePath = Routes.address("/ledger/schools/{school}/refund-group/refusal", group.schoolID)
        let isSent: Bool = form.reader?[RefundGroup.idInput] == group.id
        answer = form.ifSent(isSent).field(RefundGroup.answerInput, id: "why-\(group.id.text)")
    }
}
