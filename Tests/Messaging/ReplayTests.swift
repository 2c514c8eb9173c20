import Events
import Foundation
import Kernel
import Postgres
import RabbitMQ
import Support
import Testing

@testable import Messaging

/// A replay goes on after an interruption, and a large one is closed in steps.
@Suite(.database(.messaging, School.table)) struct ReplayTests {
    private struct Interrupted: Error {}

    private let database: Database = TestDatabase.current.database
    private let outbox: Outbox = Outbox(service: "school")
    private let named: [UUID] = (0..<6).map { UUID.v7(at: Date(timeIntervalSince1970: 1_790_000_000 + Double($0))) }

    private func count(_ query: SQL) async throws -> Int { try await database.rows(query, as: Int.self)[0] }

    /// Returns bells in pages of two. Reading the page that begins at `failingAt` fails, and the first `archived` bells are left out.
    private func states(failingAt: Int? = nil, archived: Int = 0) -> Republication {
        let named: [UUID] = named
        return Republication.of(
            BellRang.self, unarchived: { bells, _ in bells.filter { !named.prefix(archived).contains($0.bell) } },
            { page, _ in
                let from: Int = page.after.flatMap { named.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
                if from == failingAt { throw Interrupted() }
                return named[from...].prefix(2).map { BellRang(bell: $0, version: 1) }
            })
    }

    private func broadcast(_ states: Republication, for occasion: String = "restore") async throws -> Int {
        try await Republication.broadcast([states], occasion: occasion, outbox: outbox, database: database)
    }

    private func closedCounts() async throws -> [Int] {
        try await database.rows(
            """
            select (convert_from(body, 'UTF8')::jsonb #>> '{data,count}')::bigint from outbox
            where type = \(RepublicationClosed.name) order by seq
            """, as: Int.self)
    }

    @Test("an interrupted replay goes on from its cursor, with one run and one closing marker") func resumes() async throws {
        await #expect(throws: Interrupted.self) { try await broadcast(states(failingAt: 4)) }
        try await expectEqual(closedCounts(), [])
        try await expectEqual(broadcast(states()), 4)
        try await expectEqual(broadcast(states()), 0)
        try await expectEqual(closedCounts(), [6])
        try await expectEqual(count("select count(*) from outbox"), 8)
        try await expectEqual(count("select count(distinct correlation_id) from outbox"), 1)
    }

    @Test("another occasion or epoch starts from the beginning") func anew() async throws {
        try await expectEqual(broadcast(states()), 6)
        try await expectEqual(broadcast(states(), for: "failover"), 6)
        outbox.adopt(epoch: 2)
        try await expectEqual(broadcast(states(), for: "failover"), 6)
        try await expectEqual(count("select count(*) from replay_cursor"), 1)
    }

    @Test("archived states, even a whole page of them, are left out for all readers but not for one queue") func archived() async throws {
        try await expectEqual(broadcast(states(archived: 3)), 3)
        _ = try await Republication.run([states(archived: 3)], to: "school.bells", outbox: outbox, database: database)
        try await expectEqual(closedCounts(), [3, 6])
    }

    private func catchUp(_ hearing: Hearing) -> CatchUp {
        CatchUp(hearings: [hearing], republications: [], version: "1", database: database, outbox: outbox, logger: NotedLog().logger)
    }

    /// Notes so many names of a run, and applies its closing marker.
    private func close(_ run: UUID, noted: Int, of count: Int, in hearing: Hearing) async throws {
        try await note(noted, of: run)
        let marker: Received<RepublicationClosed> = Received(RepublicationClosed(run: run, event: BellRang.name, count: count), epoch: 2)
        try await database.transaction { try Republication.close(marker, hearing: hearing, in: $0) }
    }

    private func note(_ count: Int, of run: UUID) async throws {
        let key: String = "school.bells/" + BellRang.name
        try await database.execute(
            """
            insert into republished (run_id, queue, aggregate_id)
            select \(run), \(key), gen_random_uuid() from generate_series(1, \(count))
            """
        )
    }

    @Test("what a run did not name is ended a batch at a time") func endsInBatches() async throws {
        let lost: Int = 2 * ClosedRun.limit + 5
        try await database.execute("insert into state select gen_random_uuid(), 1, false from generate_series(1, \(lost))")
        try await close(.v7(), noted: 1, of: 1, in: bells())
        try await expectEqual(count("select count(*) from state where ended"), ClosedRun.limit)
        try await expectEqual(catchUp(bells()).closeRuns(), 2)
        try await expectEqual(count("select count(*) from state where ended"), lost)
        try await expectEqual(count("select (select count(*) from run_closing) + (select count(*) from republished)"), 0)
    }

    @Test("copies of earlier epochs are deleted a batch at a time") func dropsInBatches() async throws {
        let hearing: Hearing = Hearing(queue: "school.bells", [Subscription.each(BellRang.self) { _, _, _ in }.kept(in: "state")])
        try await database.execute(
            """
            insert into state select gen_random_uuid(), case when n <= 3 then 2 else 1 end::bigint << 40, false
            from generate_series(1, \(ClosedRun.limit + 10)) n
            """)
        try await close(.v7(), noted: 3, of: 3, in: hearing)
        try await expectEqual(count("select count(*) from state"), 10)
        try await expectEqual(catchUp(hearing).closeRuns(), 1)
        try await expectEqual(count("select count(*) from state"), 3)
    }

    @Test("a large run ends nothing while a name is missing, and is given up after a day", arguments: [true, false])
    func countsInBatches(arrives: Bool) async throws {
        let run: UUID = .v7()
        try await database.execute("insert into state values (gen_random_uuid(), 1, false)")
        try await close(run, noted: RunClosing.countedAtOnce + 1, of: RunClosing.countedAtOnce + 2, in: bells())
        try await expectEqual(catchUp(bells()).closeRuns(), 1)
        try await expectEqual(count("select count(*) from state where ended"), 0)
        if arrives { try await note(1, of: run) }
        try await database.execute("update run_closing set try_after = now(), marker_at = marker_at - interval '25 hours'")
        try await expectEqual(catchUp(bells()).closeRuns(), 2)
        try await expectEqual(count("select count(*) from state where ended"), arrives ? 1 : 0)
        try await expectEqual(count("select count(*) from run_closing"), 0)
    }
}
