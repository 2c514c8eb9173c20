import Foundation
import Postgres
import Support
import Testing

extension AdvisoryLock {
    fileprivate static let numbering: AdvisoryLock = AdvisoryLock("numbering")
    fileprivate static let closing: AdvisoryLock = AdvisoryLock("closing")
}

@Suite("Advisory locks", .database([])) struct AdvisoryLockTests {
    private let database = TestDatabase.current.database
    private static let held: SQL = """
        select count(*) from pg_locks where locktype = 'advisory' and mode = 'ExclusiveLock'
            and database = (select oid from pg_database where datname = current_database())
        """

    @Test("each name, subject and schema has a lock of its own, which ends with the transaction") func keys() async throws {
        let school = UUID()
        let counts: [Int] = try await database.transaction { tx in
            var counts: [Int] = []
            for (lock, subject) in [(AdvisoryLock.numbering, school), (.numbering, school), (.numbering, UUID()), (.closing, school)] {
                try tx.lock(lock, of: subject)
                counts += try tx.rows(Self.held, as: Int.self)
            }
            try tx.lock(.closing)
            try tx.execute("set local search_path = pg_catalog")
            try tx.lock(.closing)
            return try counts + tx.rows(Self.held, as: Int.self)
        }
        expectEqual(counts, [1, 1, 2, 3, 5])
        try await expectEqual(database.rows(Self.held, as: Int.self), [0])
    }
}
