import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Services of different versions", .database(School.migrations)) struct VersionsTests {
    let school = School(database: TestDatabase.current.database)

    @Test("the operator sees who is old and who waits; the year is not changed while a service is old") func oldService() async throws {
        try await school.open()
        try await school.give("S1", login: "savina")
        try await school.database.transaction { tx in
            try Peer.expectAll(in: tx)
            try tx.execute("update peer set version = '0.6.0' where service <> 'ledger'")
            try tx.execute("update peer set waits_for = '{ledger}' where service = 'canteen'")
        }
        let id = try #require(try await school.database.rows("select id from school", as: UUID.self).first)
        let change = "/identity/schools/\(id.text)/year-change"
        try await school.withPages { [school] client in
            let curator = Browser(client)
            _ = try await curator.post("/identity/sign-in", ["login": "savina", "password": "gz7mtk4q"])
            let page = try await curator.get("/identity/versions").body
            expectEqual([">0.6.0<", "не обновлена", "ждёт данные"].map { page.ranges(of: $0).count }, [5, 1, 1])

            _ = try await curator.post(change)
            try await expect(curator.get(change + "/preview").body.contains("обновит службы: Ledger."))
            let refused = try await curator.post(change + "/preview")
            expect(refused.status == .serviceUnavailable && refused.body.contains("обновит службы: Ledger."))
            #expect(!refused.body.contains("state-page"), "the form's own page comes back")

            try await school.database.execute("update peer set version = '0.10.0' where service = 'ledger'")
            try await expect(!curator.get(change + "/preview").body.contains("обновит службы"))
            try await expect(curator.post(change + "/preview").status != .serviceUnavailable)
        }
    }
}
