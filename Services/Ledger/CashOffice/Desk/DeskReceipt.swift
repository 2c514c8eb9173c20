import Foundation
import Kernel
import Postgres

/// A receipt for cash paid in at a cash desk, with its reversal if there is one (AC-04).
struct DeskReceipt: Sendable, Equatable {
    /// The ID of the top-up.
    let id: UUID
    let school: UUID
    let zone: SchoolZone
    let number: String
    let child: UUID
    let accountNumber: String
    let pupilCode: String
    let amount: Money
    let takenAt: Date
    /// The cashier's number at this desk; Ledger stores no names (D-05).
    let keeper: Int?
    let reversedAt: Date?
    /// The accounts that have its money; empty if it was never moved.
    let holders: [String]

    /// Returns a top-up's receipt; nil unless this school's desk took it.
    static func of(_ id: UUID, at school: UUID, in tx: borrowing Transaction) throws -> DeskReceipt? {
        try found("b.school_id = \(school) and t.id = \(id)", in: tx).first
    }

    /// The latest receipts of some desks, newest first.
    ///
    /// - Parameters:
    ///   - offset: How many of the latest are left out.
    ///   - number: Only the receipts with this number, in either case.
    ///   - day: Only those taken on this day of the school.
    ///   - account: Only those whose money this account has or had.
    static func latest(
        _ count: Int, after offset: Int = 0, at schools: [UUID], number: String?, day: Day? = nil, account: UUID? = nil,
        in tx: borrowing Transaction
    ) throws -> [DeskReceipt] {
        let numbered: SQL = number.map { "and number = any(\([$0, $0.uppercased(), $0.lowercased()]))" } ?? ""
        let dated: SQL = day.map { "and \(taken(on: $0))" } ?? ""
        let held: SQL? = account.map {
            """
            and transfer_id in (
                select id from transfer where account_id = \($0) and kind = 'topUp'
                union select top_up_id from top_up_part where account_id = \($0))
            """
        }
        return try found(
            among: """
                lateral (
                    select * from receipt where desk_id = b.cash_desk_id \(numbered) \(dated) \(held ?? "")
                    order by taken_at desc, transfer_id limit \(offset + count))
                """, "b.school_id = any(\(schools)) order by t.made_at desc, t.id limit \(count) offset \(offset)", in: tx)
    }

    /// How many receipts these desks wrote on a day, and the sum of those that were not reversed.
    static func total(on day: Day, at schools: [UUID], in tx: borrowing Transaction) throws -> (count: Int, sum: Money) {
        try tx.first(
            """
            select count(*), coalesce(sum(t.amount) filter (where back.id is null), 0)::bigint
            from school_books b join receipt r on r.desk_id = b.cash_desk_id and \(taken(on: day))
            join transfer t on t.id = r.transfer_id and t.kind = 'topUp'
            left join transfer back on back.returns = t.id
            where b.school_id = any(\(schools))
            """, as: Int.self, Money.self) ?? (0, .zero)
    }

    /// Returns the SQL condition that a receipt was taken on a day, in the time zone of `school_books b`.
    private static func taken(on day: Day) -> SQL {
        """
        taken_at >= (\(day)::date::timestamp at time zone b.time_zone)
            and taken_at < (\(day + 1)::date::timestamp at time zone b.time_zone)
        """
    }

    private static func found(among receipts: SQL = "receipt", _ condition: SQL, in tx: borrowing Transaction) throws -> [DeskReceipt] {
        try tx.records(
            """
            select t.id, b.school_id, b.time_zone, r.number, m.person_id, m.number as account_number, m.pupil_code, t.amount, t.made_at,
                k.number as keeper, back.made_at as reversed_at, \(DirectPayment.holders) as holders
            from school_books b join \(receipts) r on r.desk_id = b.cash_desk_id
            join transfer t on t.id = r.transfer_id and t.kind = 'topUp'
            join meals_account m on m.id = t.account_id
            left join desk_keeper k on k.desk_id = r.desk_id and k.person_id = t.by_id
            left join transfer back on back.returns = t.id
            where \(condition)
            """, as: DeskReceipt.self)
    }
}

extension DeskReceipt: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], school: row["school_id"], zone: SchoolZone(row["time_zone", as: String.self]) ?? .moscow, number: row["number"],
            child: row["person_id"], accountNumber: row["account_number"], pupilCode: row["pupil_code"], amount: row["amount"],
            takenAt: row["made_at"], keeper: row["keeper"], reversedAt: row["reversed_at"], holders: row["holders"])
    }
}
