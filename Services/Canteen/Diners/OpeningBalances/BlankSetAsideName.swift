import Foundation
import Postgres
import Web

/// Blanks the name and the class of a set-aside row, in every list that has it. Its sum and former number stay.
struct BlankSetAsideName: Inputs {
    static let inputs: BlankSetAsideName = BlankSetAsideName()

    let list: Input<UUID> = .identifier("list")
    let line: Input<Int> = Input.whole("line", in: 1...1_000_000)

    static func blank(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (list, line) = try await visit.formReader().read(inputs.list, inputs.line)
        try await database.transaction { tx in
            let rows: [OpeningList.Row] = try OpeningList.locked(of: school, in: tx).first { $0.id == list }?.setAside ?? []
            guard let id = rows.first(where: { $0.line == line })?.asideID else { throw Problem.notFound }
            try OpeningList.blankNames(at: "\(school)", where: "aside_id = \(id)", in: tx)
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/opening-balances", school, query: ["saved": "1"]))
    }
}
