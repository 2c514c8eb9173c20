import Foundation
import Postgres
import Service

/// Erases what statements have said of payers when its time is over, and gives a school to lines that have none.
struct TendRegisters: ScheduledJob {
    static let name = "registers tended"
    let context: JobContext
    var pause: Duration = .seconds(300)

    func round(at now: Date) async throws -> Int {
        try await Batches().run { limit in try await database.transaction { try Self.tend(in: $0, at: now, limit: limit) } }
    }

    /// Changes at most `limit` rows in each statement.
    ///
    /// - Returns: how many rows changed; fewer than `limit` when nothing is left.
    static func tend(in tx: borrowing Transaction, at now: Date, limit: Int = Batches.defaultSize) throws -> Int {
        try tx.lockRegisters()
        let words: Int = try tx.execute(
            .updateBatch(
                "statement_payment", set: "payer = null, purpose = null, words_until = null", where: "words_until <= \(now)",
                orderedBy: "words_until", limit: limit))
        let digests: Int = try tx.execute(
            .updateBatch(
                "statement_payment", set: "payer_digest = '', purpose_digest = ''",
                where: "(payer_digest <> '' or purpose_digest <> '') and brought_at <= \(now - PayerWords.longestLife)",
                orderedBy: "brought_at", limit: limit))
        return try words + digests + placeLines(in: tx, limit: limit)
    }

    /// Gives a line without a school to its account's. If nobody has the account, a register's line goes to the school with most
    /// lines in that register, else with most payments by that partner, else to the only school there is.
    ///
    /// A statement's line shows its payer, so its school is never guessed. It goes to the school whose bank account it has reached,
    /// or to the only school there is, and otherwise waits until its statement is loaded for a school.
    ///
    /// - Parameter limit: the most lines that one statement changes; nil for all.
    @discardableResult
    static func placeLines(in tx: borrowing Transaction, limit: Int? = nil) throws -> Int {
        let ofAccounts: Int = try tx.execute(
            """
            update register_line l set school_id = known.school_id from (
                select o.partner_id, o.number, m.school_id from register_line o join meals_account m on m.number = o.account_number
                where o.school_id is null limit \(limit)) known
            where l.school_id is null and (l.partner_id, l.number) = (known.partner_id, known.number)
            """)
        // No school is guessed while a line of a known account may be left.
        guard ofAccounts != limit else { return ofAccounts }
        let guessed: Int = try tx.execute(
            """
            with only_school as materialized (
                select mode() within group (order by school_id) as id from meals_account having count(distinct school_id) = 1
            ), guess as materialized (
                select d.partner_id, d.day, coalesce(
                    (select mode() within group (order by o.school_id) from register_line o
                        where o.partner_id = d.partner_id and o.day = d.day),
                    (select mode() within group (order by m.school_id)
                        from partner_payment p join meals_account m on m.id = p.account_id
                        where p.partner_id = d.partner_id),
                    (select id from only_school)) as school_id
                from (select distinct partner_id, day from register_line where school_id is null) d
            )
            update register_line l set school_id = guessed.school_id from (
                select * from (
                    select o.partner_id, o.number,
                        case when s.number is null then g.school_id
                            else coalesce(s.school_id, (select id from only_school)) end as school_id
                    from register_line o join guess g using (partner_id, day)
                    left join statement_payment s on s.partner_id = o.partner_id and s.number = o.number
                    where o.school_id is null
                ) found where school_id is not null limit \(limit)) guessed
            where l.school_id is null and (l.partner_id, l.number) = (guessed.partner_id, guessed.number)
            """)
        return ofAccounts + guessed
    }
}
