import Foundation
import Spreadsheet
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("A report's table as kept copies store it") struct StoredReportTests {
    @Test("a stored table is read, and written again with the same fields") func storedForm() throws {
        let stored = """
            {"columns":[{"isTurned":false,"kind":"text","title":"Pupil"},\
            {"group":"Term","isTurned":true,"kind":"mark","title":"Algebra"}],"isFolded":false,"isNumbered":true,\
            "rows":[{"cells":[{"words":"All"},{"whole":5}],"isTotal":true}],"title":"Marks"}
            """
        let table = try JSONDecoder().decode(ReportTable.self, from: Data(stored.utf8))
        expectEqual(table.columns, [TableColumn("Pupil"), TableColumn("Algebra", .mark, group: "Term", isTurned: true)])
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        expectEqual(String(decoding: try encoder.encode(table), as: UTF8.self), stored)
    }
}
