import Foundation
import Kernel
import Postgres
import Support
import Testing

private let noTables = [Migrations("names", files: [("001-nothing", "select 1")])]

@Suite("The order of people", .database(noTables)) struct NameOrderTests {
    let database = TestDatabase.current.database

    /// Few signs, so that names often begin alike.
    private static let common = Array("аеёЕЁи -".unicodeScalars)
    /// All that the order knows, separate accents, and signs that it does not know.
    private static let rare = Array((NameOrder.translation.from + "\u{306}\u{308}.,7—ßΩաӽ李😀").unicodeScalars)

    private static func word(_ dice: inout SeededGenerator) -> String {
        var word = String.UnicodeScalarView()
        for _ in 0...dice.below(4) {
            let signs = dice.chance(60) ? common : rare
            word.append(signs[dice.below(signs.count)])
        }
        return String(word)
    }

    @Test(
        "a statement orders people as Swift does, whatever the collation of their names",
        arguments: Seeds.of(0..<4 as Range<UInt64>))
    func agreement(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 5600 + seed)
        let people: [(id: UUID, name: PersonName)] = (0..<1000).map { _ in
            let patronymic = dice.chance(50) ? Self.word(&dice) : nil
            return (dice.uuid(), PersonName(surname: Self.word(&dice), given: Self.word(&dice), patronymic: patronymic))
        }
        let expected = people.sortedByName { NameOrder($0.name, id: $0.id) }.map(\.id)
        for collation in ["default", "C", "und-x-icu"] {
            let found = try await database.rows(
                """
                select p.id from (
                    select id, surname collate "\(unescaped: collation)" as surname, given_name, patronymic
                    from unnest(
                        \(people.map(\.id))::uuid[], \(people.map(\.name.surname))::text[],
                        \(people.map(\.name.given))::text[], \(people.map(\.name.patronymic))::text[]
                    ) as given (id, surname, given_name, patronymic)) p
                order by \(SQL.nameOrder(of: "p")), p.id
                """, as: UUID.self)
            expectEqual(found, expected, "seed \(seed), \(collation)")
        }
    }
}
