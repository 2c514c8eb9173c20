import Postgres

extension Transaction {
    /// Returns false from a restart, a restore or a failover of the database until `DatabaseWatch` has looked for lost writes.
    ///
    /// A restart counts because a disk that was rolled back to a snapshot shows no other sign.
    func isHistoryChecked() throws -> Bool {
        try first(
            """
            select not exists (
                select from database_history h
                where h.origin <> (select system_identifier from pg_control_system()) || '/' || 'database_history'::regclass::oid
                    or h.timeline <> left(pg_walfile_name(pg_current_wal_lsn()), 8)
                    or h.epoch <> (select epoch from owner_epoch)
                    or pg_postmaster_start_time() between (select max(seen_at) from database_heartbeat) and clock_timestamp())
            """, as: Bool.self) ?? false
    }
}
