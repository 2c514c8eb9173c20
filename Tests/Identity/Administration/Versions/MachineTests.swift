import CoreMetrics
import Foundation
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("The state of the server", .database(School.migrations)) struct MachineTests {
    let school: School = School(database: TestDatabase.current.database)

    private func measured() async throws -> [Double?] {
        let metrics: NotedMetrics = NotedMetrics()
        _ = try await withMetricsFactory(metrics) {
            try await MeasureMachines(context: JobContext(school.database, Outbox(service: "identity"))).round()
        }
        let failed: [String] = ["proxy", "disk", "certificate", "remote", "archive"].map { "machine_check_failed{check=\($0)}" }
        return (failed + ["disk_free_ratio", "certificate_end_timestamp_seconds"]).map { metrics.last("zvonok_\($0)") }
    }

    @Test("page and metrics show the worst of the machines, without a replaced one; an old check is called old") func worst() async throws {
        try await school.open()
        try await school.give("S1", login: "savina")
        try await expectEqual(measured(), [0, 0, 0, 0, 0, 0, 0])
        try await school.withPages { [school] client in
            let curator: Browser = Browser(client)
            _ = try await curator.post("/identity/sign-in", ["login": "savina", "password": "gz7mtk4q"])
            try await expect(curator.get("/identity/versions").body.contains("ещё не проверялся"))
            try await school.database.execute(
                """
                insert into machine_check values
                    ('first', 'proxy', true, null, now()), ('replaced', 'proxy', false, null, now() - interval '1 hour'),
                    ('first', 'disk', true, 0.5, now()), ('second', 'disk', false, 0.0625, now()),
                    ('first', 'certificate', false, 1600000000, now()), ('first', 'remote', false, 0, now()),
                    ('first', 'of newer tools', false, null, now())
                """)
            let page: String = try await curator.get("/identity/versions").body
            for words in ["отдаёт страницы", "свободно 6\u{a0}%", "истёк 13", "полной копии нет"] { #expect(page.contains(words)) }
            expectEqual(page.ranges(of: ">требует внимания<").count, 3)
            #expect(!page.contains("Архив изменений") && !page.contains("давно не проверялся"))
            try await school.database.execute("update machine_check set checked_at = checked_at - interval '3000 days'")
            try await expect(curator.get("/identity/versions").body.contains("давно не проверялся"))
        }
        try await expectEqual(measured(), [0, 1, 1, 1, 0, 0.0625, 1_600_000_000])
    }
}
