import Tables
import Support
import Testing

@Suite("Spellings of numbers and pasted texts") struct SpellingsTests {
    private func table(_ text: String, _ value: CellValue) throws -> Table {
        let kind: TableKind = TableKind("things", [.init("title", isRequired: true), .init("figure", value: value)])
        return try Table(try TableFile(text: text), as: [kind])
    }

    @Test("A number is rewritten only if it has one meaning and all its digits") func numbers() throws {
        let cases: [(value: CellValue, read: [String: String], kept: [String])] = [
            (.label, ["101.0": "101", "1001,00": "1001", "1.01E+02": "101", "１０１а": "101а"], ["2.10", "2.00", "101 102", "1E-05"]),
            (.number, ["7.654321E+06": "7654321", "0４12": "0412"], ["7.65432E+06", "12 345", "1.000", "9E+99"]),
            (.count, ["1 200": "1200", "1 200 экз.": "1200", "3E+01": "30"], ["1,200", "12 34"]),
            (.decimal, ["1.250,25": "1250.25", "1,250.25 ₽": "1250.25", "1.25025E+03": "1250.25"], ["1.25E+03", "1.25,25", "1.250.25"]),
            (.text, ["３５．５": "35.5"], ["１月", "101.0"]),
        ]
        for (value, read, kept) in cases {
            for written in Array(read.keys) + kept {
                let found: [String] = try table("title;figure\nГлобус;\(written)", value).rows.map { $0["figure"] }
                expectEqual(found, [read[written] ?? written])
            }
        }
    }

    @Test("A Markdown fence is no row, and quoted code keeps its own") func fences() throws {
        for text in ["```csv\r\ntitle;figure\r\nГлобус;1\r\n```\r\n", "Вот список\ntitle;figure\nГлобус;1\n```\n```"] {
            let read: Table = try table(text, .count)
            expect(read.rows.map(\.line) == [3] && read.damage.isEmpty)
        }
        for text in ["Что выведет код?\n```\nprint(1)\n```", "`", "```"] { expectEqual(CodeFence.removed(from: text), text) }
        expectEqual(CodeFence.removed(from: "```\n```"), "\n")
    }
}
