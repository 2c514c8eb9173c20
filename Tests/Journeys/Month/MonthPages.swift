import Foundation
import HTTPTypes
import Support
import Testing

/// The pages of a month as programs read them; sums are kopecks.
enum MonthPages {
    struct Row: Decodable, Equatable {
        let title: String
        let address: String?
        let childDays: Int
        let cost: Int64
        let budget: Int64
        let parents: Int64

        var figures: [Int64] { [Int64(childDays), budget, parents] }
    }

    struct Table: Decodable, Equatable {
        let rows: [Row]
        let total: Row?
    }

    struct Agreement: Decodable {
        let state: String
        let differences: [String]
    }

    struct Sheets: Decodable {
        let classes: Table?
        let agreement: Agreement
    }

    struct Sheet: Decodable {
        struct Pupil: Decodable {
            let marks: [String]
            let row: Row
            let account: [String]
        }

        struct Group: Decodable {
            let title: String
            let pupils: [Pupil]
        }

        let groups: [Group]
        let corrections: Table?

        /// With the corrections.
        var rows: [Row] { groups.flatMap(\.pupils).map(\.row) + (corrections?.rows ?? []) }
    }

    struct SheetLines: Decodable {
        struct Line: Decodable { let cost: Int64 }

        let lines: [Line]
    }

    struct Report: Decodable {
        struct Row: Decodable {
            let title: String
            let childDays: Int
            let amount: Int64
            let meanText: String?
            let lines: String?
        }

        let rows: [Row]
        let corrections: [Row]
        let total: Row
    }

    struct ReportLines: Decodable {
        struct Line: Decodable {
            let childDays: Int
            let amount: Int64
        }

        let lines: [Line]
    }

    struct Compensation: Decodable {
        struct Child: Decodable { let id: String }
        let total: Int64
        let children: [Child]
    }

    struct Checks: Decodable {
        struct Item: Decodable {
            let who: String
            let days: String
        }

        struct Check: Decodable {
            let kind: String
            let items: [Item]
        }

        let checks: [Check]

        var lines: [String] {
            checks.flatMap { check in check.items.map { "\(check.kind) \($0.who): \($0.days)".replacing("\u{A0}", with: " ") } }
        }
    }

    /// Every sheet of a workbook, a line a row, by an independent reader.
    fileprivate static let reader = """
        import sys, openpyxl
        for sheet in openpyxl.load_workbook(sys.argv[1]):
            print('#', sheet.title)
            for row in sheet.iter_rows(values_only=True):
                print('|'.join(repr(v) if isinstance(v, (int, float)) else '«%s»' % v for v in row if v not in (None, '')))
        """
}

extension Browser {
    func monthPage<Page: Decodable>(_ path: String, as type: Page.Type) async throws -> Page {
        let seen = try await get(path, accept: "application/json")
        try #require(seen.status == .ok, "\(path): \(seen.body)")
        return try JSONDecoder().decode(type, from: Data(seen.body.utf8))
    }

    /// Numbers stand bare, and texts in quotation marks.
    func monthWorkbook(_ path: String) async throws -> String {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
        defer { try? FileManager.default.removeItem(at: file) }
        try await bytes(path).write(to: file)
        return try await ChildProcess.run(TestServers.python, ["-c", MonthPages.reader, file.path]).replacing("\u{A0}", with: " ")
    }

    func monthPrint(_ path: String) async throws -> String { try await PrintedText.pages(of: bytes(path)).joined() }
}
