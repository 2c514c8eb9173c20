import ArgumentParser
import Foundation
import Postgres

struct PostgresRows: AsyncParsableCommand {
    static let configuration = CommandConfiguration(abstract: "Reads a thousand rows of four columns at a time.")
    @OptionGroup var load: StatementLoad
    @Flag(help: "Read the columns by their names instead of their positions.") var byName = false

    func run() async throws {
        try await load.run { [byName] database, _ in
            let sql: SQL = "select n as number, n::text as title, now() as made_at, n > 5 as is_late from generate_series(1, 1000) n"
            let rows: [(Int, String, Date, Bool)] =
                if byName {
                    try await database.records(sql) { row in try (row["number"], row["title"], row["made_at"], row["is_late"]) }
                } else {
                    try await database.rows(sql, as: Int.self, String.self, Date.self, Bool.self)
                }
            guard rows.count == 1000 else { throw Stuck(description: "\(rows.count) rows came instead of 1000") }
        }.show()
    }
}
