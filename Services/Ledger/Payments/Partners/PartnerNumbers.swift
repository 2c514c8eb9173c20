import Postgres

/// The numbers by which payment partners know our payments: `prv_txn`, `EXT_ID` or `authcode`.
enum PartnerNumbers {
    /// Skips every number that a lost payment may have had.
    ///
    /// The database cannot know how many it has lost, and one backup may be restored twice. The counter therefore jumps to the
    /// milliseconds since 2025, which grow faster than payments arrive.
    static func jump(in transaction: borrowing Transaction) throws {
        // Of two jumps at once, the slower would set the counter back.
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(current_schema() || '.partner_numbers', 0))")
        _ = try transaction.first(
            """
            select setval(counter, greatest(nextval(counter), (extract(epoch from clock_timestamp() - '2025-01-01Z') * 1000)::bigint))
            from pg_get_serial_sequence('partner_payment', 'own_number') counter
            """, as: Int64.self)
    }
}
