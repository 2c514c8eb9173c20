import Foundation
import Postgres

/// Readings that are past their term, remembered by a fingerprint of their key.
///
/// A repeat cannot be told by its time: a device whose clock lost power sends new readings with old times. Without the fingerprint a
/// late repeat would count as a passage of this moment.
enum SweptReadings {
    /// The first eight bytes of SHA-256 over the column `key`. Stored values depend on it: it must never change.
    private static let fingerprint: SQL = "('x' || left(encode(sha256(convert_to(key, 'UTF8')), 'hex'), 16))::bit(64)::bigint"

    /// Replaces readings that were received before a moment by their fingerprints.
    ///
    /// - Returns: how many readings went, at most `limit`.
    static func sweep(before cutoff: Date, limit: Int, in transaction: borrowing Transaction) throws -> Int {
        // Buckets are written in one order, so that two copies never deadlock.
        try transaction.first(
            """
            with gone as (
                delete from reading where (device_id, key) in (
                    select device_id, key from reading where received_at < \(cutoff)
                    order by received_at limit \(limit) for update skip locked)
                returning device_id, \(fingerprint) as fingerprint
            ), remembered as (
                insert into swept_reading as known (device_id, bucket, fingerprints)
                select device_id, fingerprint & 1023, array_agg(fingerprint) from gone group by 1, 2 order by 1, 2
                on conflict (device_id, bucket) do update set fingerprints = known.fingerprints || excluded.fingerprints
            )
            select count(*) from gone
            """, as: Int.self) ?? 0
    }

    /// Deletes the just-inserted readings whose fingerprints show that they were received and swept before.
    ///
    /// It must be a statement of its own after the insert:
    /// an insert that waited for a sweep does not see what the sweep committed.
    ///
    /// - Returns: device and key of each repeat.
    static func removeRepeats(among inserted: [ReadingKey], in transaction: borrowing Transaction) throws -> [ReadingKey] {
        guard !inserted.isEmpty else { return [] }
        return try transaction.records(
            """
            delete from reading where (device_id, key) in (
                select arrived.device_id, arrived.key
                from (
                    select device_id, key, \(fingerprint) as fingerprint
                    from unnest(\(inserted.map(\.device)), \(inserted.map(\.key))) as sent (device_id, key)) arrived
                join swept_reading swept on swept.device_id = arrived.device_id and swept.bucket = arrived.fingerprint & 1023
                where arrived.fingerprint = any(swept.fingerprints))
            returning device_id, key
            """, as: ReadingKey.self)
    }
}
