import Events
import Foundation
import Kernel
import Postgres
import Web

/// The scope `money` of the API: personal accounts and their movements.
///
/// Subsidies' accounts and the subjects of corrections are left out, because they tell who gets a benefit, and why.
enum MoneyAPI {
    struct Account: APIRow {
        let id: UUID
        let personID: UUID
        let isPupil: Bool
        let number: String
        let isOpen: Bool
        let balance: Money
        let held: Money

        static let fields: [APIField<Self>] = [
            APIField("id", "The account's identifier, as in events. The account goes with its holder to another school.") { $0.id },
            APIField("person_id", "The pupil or member of staff who holds the account.") { $0.personID },
            APIField("is_pupil", "False for a member of staff, whom the roster does not list.") { $0.isPupil },
            APIField("number", "The account's number, as on payment slips.") { $0.number },
            APIField("is_open", "False once the holder has left. A closed account keeps its balance.") { $0.isOpen },
            APIField("balance", "The present balance in kopecks; below zero it is a debt.") { $0.balance },
            APIField("held", "The kopecks of the balance that are reserved for offline sales, a payout or a refund.") { $0.held },
        ]

        var cursor: APICursor { APICursor(id: id) }
    }

    enum MovementKind: String, APIChoice {
        case topUp, charge, reversal, refund, `return`, payout, familyTransfer, correction
    }

    enum PurchaseKind: String, APIChoice {
        case personal, collective, service
    }

    enum PaymentMethod: String, APIChoice {
        case cashDesk, bankCard, terminal, bankRegister
    }

    struct Movement: APIRow {
        let id: UUID
        let movementID: UUID
        let accountID: UUID
        let personID: UUID
        let isPupil: Bool
        let position: Int64
        let day: Day
        let postedAt: Date
        let kind: MovementKind
        let amount: Money
        let balance: Money
        let purchase: PurchaseKind?
        let method: PaymentMethod?
        let saleID: UUID?

        static let fields: [APIField<Self>] = [
            APIField("id", "The identifier of this line of the account.") { $0.id },
            APIField("movement_id", "The movement's identifier, as in events. A transfer has a line on each account.") { $0.movementID },
            APIField("account_id", "The account.") { $0.accountID },
            APIField("person_id", "The account's holder.") { $0.personID },
            APIField("is_pupil", "False for a member of staff, whom the roster does not list.") { $0.isPupil },
            APIField("position", "The line's number in its account. A moved account's lines may begin above 1.") { $0.position },
            APIField("day", "The school's day of the posting. An offline sale may have been made earlier.") { $0.day },
            APIField("posted_at", "When the movement was posted.") { $0.postedAt },
            APIField("kind", "A reversal cancels a charge, a refund gives some or all of it back, and a return undoes a top-up.") {
                $0.kind
            },
            APIField("amount", "The kopecks that the account gained; below zero what it lost.") { $0.amount },
            APIField("balance", "The account's balance after the movement, in kopecks.") { $0.balance },
            APIField("purchase", "What was paid for: a purchase at a till, a class's meal or a paid service.") { $0.purchase },
            APIField("method", "How money was paid in or returned.") { $0.method },
            APIField("sale_id", "The canteen's sale that was charged or refunded. The list of meals omits a buffet's sale.") { $0.saleID },
        ]

        var cursor: APICursor { APICursor(number: position, id: accountID) }
    }

    static func add(to book: inout RouteBook) {
        book.list(
            "/ledger/api/v1/schools/{school}/accounts", .money, operation: "list_accounts",
            summary: "The accounts that the school holds now, with their balances, by identifier. A moved pupil's is at his new school.",
            rows: { try accounts($0, in: $1) })
        book.list(
            "/ledger/api/v1/schools/{school}/movements", .money, operation: "list_movements",
            summary: """
                The movements that were posted in a period while the school held their account, by account and position. \
                A movement never changes; another movement corrects it.
                """,
            parameters: [.period, .id("account_id", about: "Lists only this account's movements; 404 unless the school has held it.")],
            rows: { try movements($0, in: $1) })
    }

    private static func accounts(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Account] {
        try tx.records(
            """
            select id, person_id, is_staff, number, is_open, balance, held
            from (select * from meals_account where school_id = \(request.schoolID) offset 0) own
            where \(KeysetPage(after: request.after?.id, limit: request.rowLimit).rows(by: "id"))
            """
        ) { row in
            try Account(
                id: row["id"], personID: row["person_id"], isPupil: !row["is_staff", as: Bool.self], number: row["number"],
                isOpen: row["is_open"], balance: row["balance"], held: row["held"])
        }
    }

    /// Reads one account after another until the page is full. An outer `order by` with the position could read all accounts first.
    private static func movements(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Movement] {
        let school: UUID = request.schoolID
        if let account: UUID = request.id("account_id") {
            let isOwn: SQL = "select true from \(EarlierAccounts.of(school, since: .distantPast)) own where id = \(account)"
            guard try tx.first(isOwn, as: Bool.self) != nil else { throw Problem.notFound }
        }
        let period: Range<Date> = request.moments
        let isAsked: SQL = request.id("account_id").map { "id = \($0)" } ?? "true"
        let isAhead: SQL = request.after.map { "id >= \($0.id)" } ?? "true"
        let read: SQL = request.after.map { "case when m.id = \($0.id) then \($0.number)::bigint end" } ?? "null"
        return try tx.records(
            """
            select md5(l.id::text || m.id::text)::uuid as id, l.id as movement_id, m.id as account_id, m.person_id, m.is_staff, l.position,
                l.made_at, l.kind, l.moved, l.balance, l.purchase, l.method, l.sale_id
            from (
                select * from \(EarlierAccounts.of(school, since: period.lowerBound)) own
                where \(isAsked) and \(isAhead) order by id offset 0
            ) m
            cross join lateral (
                select coalesce(\(read), \(EarlierPlace.ofLines(of: "m.id", before: period.lowerBound))) as position offset 0) earlier
            cross join lateral (
                select * from (
                    select id, position, made_at, kind, moved, balance, purchase, method, sale_id from account_line
                    where line_of = m.id and position > earlier.position
                        and made_at >= \(period.lowerBound) and made_at < \(period.upperBound) offset 0
                ) line
                where \(EarlierAccounts.school(of: "m", at: "line.made_at")) = \(school) order by position limit \(request.rowLimit)
            ) l
            order by m.id limit \(request.rowLimit)
            """
        ) { row in
            guard let kind = try MovementKind(rawValue: row["kind"]) else {
                throw ColumnMismatch("a personal account has no such movement")
            }
            let postedAt: Date = try row["made_at"]
            let purchase: PurchaseKind? = try row["purchase", as: String?.self].flatMap(PurchaseKind.init)
            return try Movement(
                id: row["id"], movementID: row["movement_id"], accountID: row["account_id"], personID: row["person_id"],
                isPupil: !row["is_staff", as: Bool.self], position: row["position"], day: request.zone.day(of: postedAt),
                postedAt: postedAt, kind: kind, amount: row["moved"], balance: row["balance"], purchase: purchase,
                method: row["method", as: String?.self].flatMap(PaymentMethod.init), saleID: purchase == .service ? nil : row["sale_id"])
        }
    }
}
