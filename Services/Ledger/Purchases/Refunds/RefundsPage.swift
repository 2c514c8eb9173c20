import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Mistaken charges at a school: staff decide what waits for them, a cashier finds the sale and asks (AC-12).
///
/// Names are never shown here (D-05).
struct RefundsPage: Page {
    struct Waiting: Encodable, Sendable, Equatable {
        let id: UUID
        let accountNumber: String
        let pupilCode: String
        let what: String
        let charged: String
        let asked: String
        let reason: String
        let amountText: String
        let askedBy: String
        let mayDecide: Bool
        let confirmPath: String
        let refusePath: String
        let answer: Field
        let isOfStaff: Bool
        /// The pupil's last day at the deciding school, if he has left it or will.
        let lastDay: String?
    }

    struct Decided: Encodable, Sendable, Equatable {
        let id: UUID
        let accountNumber: String
        let what: String
        let text: String
        let reason: String
        let answer: String?
    }

    struct Sale: Encodable, Sendable, Equatable {
        let id: UUID
        let time: String
        let accountNumber: String
        let pupilCode: String
        let what: String
        let amountText: String
        let askPath: String
    }

    static let template = "refund/list"
    let title: String
    let section = "refunds"
    let waiting: [Waiting]
    let decided: [Decided]
    /// Sales of today and yesterday, for who may ask.
    let sales: [Sale]
    let maySell: Bool
    /// Whether he may look at what the children of a class have (AC-15).
    let mayWatch: Bool
    let wrong: String?
    let search: Field
    /// How many sales there are over all pages.
    let salesCount: Int
    let pages: Pager?
    /// The request that the reader has just decided.
    let done: Decided?
    /// The accountant's requests that are decided together; only staff of the whole school see them.
    let groups: [RefundGroupView]
    /// What became of the group that the reader has just decided.
    let groupDone: String?
    /// The addresses at which the reader can ask to charge a refunded meal again, one for each of his schools.
    let recharges: [String]

    static let decidedID = Input.identifier("decided").optional
}

extension RefundsPage {
    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let refusedForm = try await FormRenderer(for: visit, errors: wrong)
        let wrongID = wrong.messages.isEmpty ? nil : try? visit.uuid("refund")
        let (search, latest) = (AccountSearch(for: visit), LatestRows(for: visit))
        let read = try await database.read { tx -> Reading in
            let seen = Self.reach(try Directory.places(of: visit.viewer, .seeRefunds, in: tx))
            let decides = Self.reach(try Directory.places(of: visit.viewer, .confirmRefund, in: tx))
            let sells = Set(try Directory.places(of: visit.viewer, .sellAtTill, in: tx).filter { $0.classID == nil }.map(\.schoolID))
            let requests = try tx.refundRequests(.schools(Array(Set(seen.map(\.school))), since: visit.now - 7 * 86_400))
            let children = try Directory.children(Array(Set(requests.map(\.child))), in: tx)
            let classes = Dictionary(
                children.filter { !$0.hasLeft }.compactMap { child in child.classID.map { (child.id, $0) } }, uniquingKeysWith: { $1 })
            func covers(_ places: [Place], _ request: RefundRequest) -> Bool {
                places.contains { $0.school == request.schoolID && ($0.schoolClass == nil || $0.schoolClass == classes[request.child]) }
            }
            let held = try Directory.roles(of: Set(requests.map(\.askedBy)), in: tx)
            var roles: [UUID: Role] = [:]
            for request in requests {
                roles[request.askedBy] = held[request.askedBy]?.first { $0.schoolID == request.schoolID }?.role
            }
            let stays: [Departure.Stay] = requests.filter { $0.state == .asked && covers(seen, $0) }.map(\.stay)
            return Reading(
                requests: requests.filter { covers(seen, $0) },
                decidable: Set(requests.filter { covers(decides, $0) && $0.askedBy != visit.viewer.personID }.map(\.id)), roles: roles,
                sales: sells.isEmpty ? [] : try tx.salesToRefund(of: Array(sells), search, latest, at: visit.now), maySell: !sells.isEmpty,
                mayWatch: try !Directory.places(of: visit.viewer, .watchBalances, in: tx).isEmpty,
                leavers: Set(
                    requests.filter { asked in
                        asked.isOfStaff || children.contains { $0.id == asked.child && ($0.hasLeft || $0.schoolID != asked.schoolID) }
                    }.map(\.id)),
                groups: try RefundGroup.waiting(at: seen.filter { $0.schoolClass == nil }.map(\.school), in: tx),
                decidingSchools: Set(decides.filter { $0.schoolClass == nil }.map(\.school)),
                recountingSchools: Set(Self.reach(try Directory.places(of: visit.viewer, .closeMealMonth, in: tx)).map(\.school)).sorted(),
                lastDays: try Departure.lastDays(of: Set(stays), at: visit.now, in: tx))
        }
        let waiting = read.requests.filter { $0.state == .asked }.map { request in
            return Waiting(
                id: request.id, accountNumber: request.accountNumber.spacedNumber, pupilCode: request.pupilCode,
                what: request.what, charged: visit.tr("%@ charged, %@", visit.money(request.chargeAmount), visit.format.moment(request.chargedAt, now: visit.now)),
                asked: visit.format.moment(request.askedAt, now: visit.now), reason: request.reason,
                amountText: visit.sum(of: request),
                askedBy: request.askedBy == visit.viewer.personID
                    ? visit.tr("you") : read.roles[request.askedBy].map { visit.words($0) }
                        ?? (request.isOfStaff ? visit.tr("staff of the school") : visit.tr("a guardian")),
                mayDecide: read.decidable.contains(request.id),
                confirmPath: read.leavers.contains(request.id)
                    ? Routes.address("/ledger/schools/{school}/refunds/{refund}/confirmation", request.schoolID, request.id)
                    : Routes.address("/ledger/children/{child}/refunds/{refund}/confirmation", request.child, request.id),
                refusePath: read.leavers.contains(request.id)
                    ? Routes.address("/ledger/schools/{school}/refunds/{refund}/refusal", request.schoolID, request.id)
                    : Routes.address("/ledger/children/{child}/refunds/{refund}/refusal", request.child, request.id),
                answer: (request.id == wrongID ? refusedForm : FormRenderer(for: visit, typed: nil))
                    .field(RefundInputs.answer.or(""), id: "answer-\(request.id.text)"), isOfStaff: request.isOfStaff,
                lastDay: read.lastDays[request.stay].map { visit.date($0) })
        }
        let decided = read.requests.filter { $0.state != .asked }.map { request in
            let words = visit.words(request)
            return Decided(
                id: request.id, accountNumber: request.accountNumber.spacedNumber, what: request.what, text: words.text,
                reason: words.reason, answer: words.answer)
        }
        let sales = read.sales.map { sale in
            Sale(
                id: sale.id, time: visit.format.moment(sale.at, now: visit.now), accountNumber: sale.number.spacedNumber,
                pupilCode: sale.code, what: sale.what, amountText: visit.plain(sale.amount),
                askPath: Routes.address("/ledger/children/{child}/charges/{charge}/refund", sale.child, sale.id))
        }
        let count = read.sales.first?.among ?? 0
        self.init(
            title: visit.tr("Mistaken charges"), waiting: waiting, decided: decided,
            sales: sales, maySell: read.maySell, mayWatch: read.mayWatch,
            wrong: wrong["amount"] ?? wrong["id"] ?? wrong["group"] ?? wrong["seen"],
            search: search.field(hasFound: !sales.isEmpty, visit), salesCount: count,
            pages: latest.pager(hasMore: latest.offset + sales.count < count, visit) {
                Routes.address("/ledger/refunds", query: ["code": search.code, "page": $0], fragment: "sales")
            }, done: decided.first { $0.id == visit.query(Self.decidedID) },
            groups: read.groups.map { RefundGroupView($0, decides: read.decidingSchools.contains($0.schoolID), refusedForm) },
            groupDone: try await Self.outcomeOfGroup(at: read.decidingSchools, visit, database),
            recharges: read.recountingSchools.map { Routes.address("/ledger/schools/{school}/recount", $0, fragment: "recharge") })
    }

    private static func outcomeOfGroup(at schools: Set<UUID>, _ visit: Visit, _ database: Database) async throws -> String? {
        guard let id = visit.query(decidedID) else { return nil }
        return try await database.read { try RefundGroup.outcome(of: id, at: Array(schools), visit, in: $0) }
    }

    private struct Place {
        let school: UUID
        let schoolClass: UUID?
    }

    private static func reach(_ roles: [RoleHeld]) -> [Place] { roles.map { Place(school: $0.schoolID, schoolClass: $0.classID) } }

    private struct Reading: Sendable {
        let requests: [RefundRequest]
        let decidable: Set<UUID>
        let roles: [UUID: Role]
        let sales: [SaleToRefund]
        let maySell: Bool
        let mayWatch: Bool
        /// The requests of employees, and of pupils who have left or moved since.
        let leavers: Set<UUID>
        let groups: [RefundGroup]
        let decidingSchools: Set<UUID>
        let recountingSchools: [UUID]
        let lastDays: [Departure.Stay: Day]
    }
}

extension RefundRequest {
    fileprivate var stay: Departure.Stay { Departure.Stay(child: child, school: schoolID) }
}

/// A sale that a cashier may find again, without a name.
struct SaleToRefund: Equatable {
    let id: UUID
    let child: UUID
    let at: Date
    let number: String
    let code: String
    let what: String
    let amount: Money
    /// How many sales were found with it, on all pages.
    let among: Int
}

extension Transaction {
    /// What was sold at the tills of these schools today and yesterday and was not given back yet, newest first.
    ///
    /// The cashier's page also sells in a school that has registered no till; such a sale has no device.
    fileprivate func salesToRefund(of schools: [UUID], _ search: AccountSearch, _ rows: LatestRows, at now: Date) throws -> [SaleToRefund] {
        let since = now - 2 * 86_400
        let ofAccount: SQL =
            search.code.map { "and (m.number = \($0.groupedDigits ?? $0) or m.pupil_code = any(\(RussianTyping.latinSpellings(of: $0))))" } ?? ""
        return try records(
            """
            select k.id, k.person_id, coalesce(k.sold_at, k.decided_at) as charged_at, m.number, m.pupil_code, k.what,
                k.amount - k.refunded as refundable, count(*) over () as among
            from meals_account m cross join lateral (
                -- Account by account: by their time alone, every school's charges would be read.
                select * from charge
                where account_id = m.id and payee_id is not null and position = any(array(
                    select position from charge where account_id = m.id and payee_id is not null and decided_at >= \(since)))
                union all
                select * from charge where account_id = m.id and payee_id is null and decided_at >= \(since)
                offset 0
            ) k
            where m.school_id = any(\(schools)) \(ofAccount) and not m.is_staff and k.state = 'posted'
                and k.amount > k.refunded and (k.device_id is not null or k.purchase = 'personal')
            order by 3 desc, k.id limit \(rows.count) offset \(rows.offset)
            """
        ) { row in
            try SaleToRefund(
                id: row["id"], child: row["person_id"], at: row["charged_at"], number: row["number"], code: row["pupil_code"],
                what: row["what"], amount: row["refundable"], among: row["among"])
        }
    }
}
