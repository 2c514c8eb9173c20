import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("The keys of forms", .database(LedgerService.migrations)) struct FormKeyTests {
    let school = SchoolOfTests()

    @Test("BY-01: a form takes no id that it names, and one that the version before has done under its token is not done again")
    func tokens() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let path = "/ledger/children/\(school.masha.text)/transfers"
            let mother = try await cabinet.mother()
            try await school.topUp(school.masha, 500)
            let old = UUID.v7()
            let new = UUID.derived(from: .v7(), "what another school's books will post")
            let before = TransferInFamily(id: old, from: school.masha, to: school.egor, amount: .roubles(10), by: school.mother)
            try await school.database.transaction { try before.run(in: $0, school.outbox, at: school.now) }
            for token in [old, new, old, new] {
                try await expectEqual(mother.post(path, ["id": token.text, "to": school.egor.text, "amount": "10"]).status, .seeOther)
            }
            try await expectEqual(school.account(school.egor)?.balance, .roubles(20))
            try await expect(school.database.rows("select id from transfer where id = \(new)", as: UUID.self).isEmpty)
        }
    }
}
