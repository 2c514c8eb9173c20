import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November 2026, 12:47; biology was the third lesson, and the second on Wednesday.
@Suite("Presses that come in one request", .serialized, .database(JournalService.migrations)) struct PressBatchTests {
    private typealias Press = [String: String]

    private struct Cell: Decodable, Equatable {
        let text: String
        let average: String?
    }

    private struct Outcome: Decodable {
        let token: String?
        let status: Int
        let cell: Cell?
    }

    private struct Reply: Decodable {
        let results: [Outcome]?
        let cells: [Cell]?
    }

    private let school: School = School()
    private var keypad: String { school.lesson + "/keypad" }

    private func typed(_ text: String, for pupil: UUID, place: Int = 1, _ more: Press = [:]) -> Press {
        let field: String = PressKey.inputs.cells.cell(pupil, place: place).name
        return ["key": "typed", "press": UUID.v7().text, "pupil": pupil.text, "work": "\(place)", field: text].merging(more) { $1 }
    }

    private func undo(_ press: Press) -> Press { ["key": "undo", "press": UUID.v7().text, "undone": press["press"] ?? ""] }

    private func post(_ presses: [Press], to address: String? = nil, by teacher: Browser) async throws -> (status: Int, results: [Outcome])
    {
        let forms: [String] = presses.map { press in
            press.map { "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")" }.joined(separator: "&")
        }
        let answer: Browser.Seen = try await teacher.post(address ?? keypad, fields: forms.map { ("presses", $0) })
        return (answer.status.code, (try? JSONDecoder().decode(Reply.self, from: Data(answer.body.utf8)))?.results ?? [])
    }

    private func cells(at address: String, by teacher: Browser) async throws -> [Cell] {
        let body: String = try await teacher.get(address + ".json?cells=1").body
        return try #require(try JSONDecoder().decode(Reply.self, from: Data(body.utf8)).cells)
    }

    @Test("a batch does what its presses do one by one, and nothing more when it is repeated", arguments: Seeds.of(1...8))
    func likeSinglePresses(seed: Int) async throws {
        try await school.story { client in
            var random: SeededGenerator = SeededGenerator(seed: seed)
            let teacher: Browser = try await school.reader(school.biologist, client)
            let alone: String = keypad.replacing("2026-11-20/3", with: "2026-11-18/2")
            for address in [keypad, alone] { _ = try await teacher.post(address, ["key": "4", "pupil": school.masha.text, "work": "Д"]) }
            let texts: [String] = ["", "4", "5", "5-", "н", "3 у доски", ".", "7"]
            var presses: [Press] = []
            var statuses: [Int] = []
            for _ in 1...16 {
                let pupil: UUID = Bool.random(using: &random) ? school.masha : school.egor
                var press: Press = typed(
                    texts.randomElement(using: &random) ?? "", for: pupil, place: Int.random(in: 1...2, using: &random))
                let earlier: Press? = presses.last { $0["pupil"] == pupil.text && $0["work"] == press["work"] }
                press["after"] = earlier?["undone"] ?? earlier?["press"]
                press["seen"] = texts[Int.random(in: 0...3, using: &random) / 3]
                if let earlier, Int.random(in: 0...3, using: &random) == 0 { press.merge(undo(earlier)) { $1 } }
                presses.append(press)
                let status: Int = try await teacher.post(alone, press).status.code
                statuses.append(status == 303 ? 200 : status)
            }
            try await expectEqual(post(presses, by: teacher).results.map(\.status), statuses)
            let versions: SQL = "select version from mark union all select version from attendance order by 1"
            let written: [Int64] = try await school.database.rows(versions, as: Int64.self)
            try await expectEqual(post(presses, by: teacher).results.map(\.token), presses.map { $0["press"] })
            try await expectEqual(school.database.rows(versions, as: Int64.self), written)
            try await expectEqual(cells(at: keypad, by: teacher), cells(at: alone, by: teacher))
        }
    }

    @Test("a refused press refuses no other, each is undone alone, and a cell typed twice has both steps in its history")
    func ownOutcomes() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let five: Press = typed("5", for: school.egor)
            // The conflict would be none in the repeated batch, where the cell holds «4».
            let presses: [Press] = [
                typed("2", for: school.masha, ["seen": "4"]), typed("5", for: school.mother), ["key": "present"],
                typed("7", for: school.egor),
                five, typed("3", for: school.masha), typed("4", for: school.masha, ["seen": "3"]), five,
            ]
            let results: [Outcome] = try await post(presses, by: teacher).results
            expectEqual(results.map(\.status), [409, 404, 400, 422, 200, 200, 200, 200])
            expectEqual(results.prefix(2).map(\.cell), [Cell(text: "4", average: "4,00"), nil])
            try await expectEqual(school.database.rows("select value from mark_change order by changed_at", as: String.self), ["3", "4"])
            _ = try await post(presses + [undo(five)], by: teacher)
            try await expectEqual(post([typed("5", for: school.egor, ["teacher": school.director.text])], by: teacher).status, 404)
            try await expectEqual(post(Array(repeating: five, count: PressBatch.mostPresses + 1), by: teacher).status, 400)
            try await expectEqual(cells(at: keypad, by: teacher).map(\.text), ["", "4"])
        }
    }

    private func field(_ name: String, _ text: String, _ more: Press = [:]) -> Press {
        ["key": "field", "press": UUID.v7().text, "field": name, "text": text].merging(more) { $1 }
    }

    @Test("topic, homework and points come as presses, count once, and are not written over somebody else's")
    func fields() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let stored: SQL = "select concat_ws(', ', topic, homework, maximum_points) from lesson"
            let presses: [Press] = [
                field("topic", "Клетка"), typed("5", for: school.masha), field("homework", "§ 1"), field("points", "25"),
                field("homework", "§ 2", ["earlier": "§ 1"]), field("points", "1", ["earlier": "25"]),
            ]
            try await expectEqual(post(presses, by: teacher).results.map(\.status), [200, 200, 200, 200, 200, 422])
            let versions: [Int64] = try await school.database.rows("select version from lesson", as: Int64.self)
            _ = try await post(presses, by: teacher)
            try await expectEqual(school.database.rows("select version from lesson", as: Int64.self), versions)
            try await expectEqual(post([field("topic", "Ткани")], by: teacher).results.map(\.status), [409])
            try await expectEqual(school.database.rows(stored, as: String.self), ["Клетка, § 2, 25"])
            try await expectEqual(teacher.post(keypad, field("homework", "", ["seen": "§ 2"])).status, .seeOther)
            try await expectEqual(school.database.rows(stored, as: String.self), ["Клетка, 25"])
        }
    }

    @Test("a number is points in a form that has the column's maximum, and a mark in any other")
    func points() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let masha: String = "cell-\(school.masha.text)"
            let egor: String = "cell-\(school.egor.text)"
            try await expectEqual(teacher.post(school.lesson, ["points": "6", masha: "7"]).status, .unprocessableContent)
            try await expectEqual(teacher.post(school.lesson, ["points": "6", masha: "н 4", egor: "=4"]).status, .seeOther)
            try await expectEqual(cells(at: keypad, by: teacher).map(\.text), ["4", "н 3 4 из 6"])
            try await expectEqual(teacher.post(school.lesson, [masha: "4"]).status, .seeOther)
            try await expectEqual(teacher.post(school.lesson, ["points": "6", "spelled": "1", egor: "5"]).status, .seeOther)
            try await expectEqual(cells(at: keypad, by: teacher).map(\.text), ["5", "4"])
            try await expectEqual(school.database.rows("select maximum_points from lesson", as: Int.self), [6])
        }
    }

    @Test("FM-2: term marks come as presses; a refused one refuses no other, and a repeat changes nothing")
    func termMarks() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let sheet: String = "/journal/classes/\(school.schoolClass.text)/results"
            func result(_ text: String, for pupil: UUID, _ more: Press = [:]) -> Press {
                let own: Press = ["press": UUID.v7().text, "teacher": school.biologist.text, "pupil": pupil.text, "text": text]
                return own.merging(["subject": "Биология", "year": "2026", "part": "1"]) { $1 }.merging(more) { $1 }
            }
            let presses: [Press] = [result("на", for: school.masha), result("7", for: school.egor), result("5", for: school.mother)]
            for _ in 1...2 {
                let results: [Outcome] = try await post(presses, to: sheet, by: teacher).results
                expectEqual(results.map(\.status), [200, 422, 422])
                expectEqual(results.map(\.cell?.text), ["н/а", "", nil])
            }
            try await expectEqual(school.database.rows("select version::integer from result", as: Int.self), [1])
            try await expectEqual(post([result("осв", for: school.masha)], to: sheet, by: teacher).results.map(\.status), [409])
            let later: [Press] = [result("осв", for: school.masha, ["earlier": "на"])]
            try await expectEqual(post(later, to: sheet, by: teacher).results.map(\.cell?.text), ["осв"])
            for strange in [["teacher": school.director.text], ["year": "2040"]] {
                try await expectEqual(post([result("5", for: school.egor, strange)], to: sheet, by: teacher).status, 404)
            }
            _ = try await post([typed("5-", for: school.masha)], by: teacher)
            try await expect(teacher.get(sheet + School.biology).body.contains("<td class=\"sum behind\">5-</td>"))
        }
    }

    @Test("marks for several pupils take as many statements as a mark for one")
    func sharedWork() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            var counts: [Int] = []
            var seen: String = ""
            for (mark, pupils) in [("3", [school.masha, school.egor]), ("4", [school.masha, school.egor]), ("5", [school.masha])] {
                let log: StatementLog = StatementLog()
                let presses: [Press] = pupils.map { typed(mark, for: $0, ["seen": seen]) }
                let results: [Outcome] = try await log.noting { try await post(presses, by: teacher).results }
                expectEqual(results.map(\.cell?.text), pupils.map { _ in mark })
                counts.append(log.statements.count)
                seen = mark
            }
            expect(counts[1] == counts[2] && counts[2] > 0)
        }
    }
}
