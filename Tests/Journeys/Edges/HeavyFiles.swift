import Foundation
import Tables

/// Small files that would become hundreds of megabytes, each in another way.
enum HeavyFiles {
    struct File: Sendable {
        let name: String
        let content: Data
    }

    private static let long = "a".times(100_000)

    /// For any reader of tables.
    static func tables() async throws -> [File] {
        let repeated = "<table><table-row number-rows-repeated='60000'><table-cell><p>\(long)</p></table-cell></table-row></table>"
        let merged = "<row><c t='s'><v>0</v></c></row>" + "<row><c r='B1'><v>1</v></c></row>".times(6000) + "<mergeCell ref='A1:A6000'/>"
        let downwards: String =
            "<tr><tc><p><t>\(long)</t></p></tc></tr>" + "<tr><tc><vMerge/></tc><tc><p><t>1</t></p></tc></tr>".times(6000)
        let shared = "<si><t> \(long)</t></si>"
        return [
            try await workbook("nested", texts: "<a>".times(6_000_000)),
            try await workbook("shared text", texts: shared, rows: "<row><c t='s'><v>0</v></c></row>".times(60_000)),
            try await workbook("merged text", texts: shared, rows: merged),
            try await workbook("long text", texts: "<si><t>" + long.times(100)),
            try await workbook("long tag", texts: "<si a='" + long.times(100)),
            try await workbook("many names", texts: (0..<10_000).map { "<a\($0)/>" }.joined()),
            try await workbook("wide rows", rows: "<row><c r='IV1'><v>1</v></c></row>".times(30_000)),
            try await zip("repeated rows.ods", ["content.xml": repeated]),
            try await zip("repeated rows.odt", ["mimetype": "application/vnd.oasis.opendocument.text", "content.xml": repeated]),
            try await zip("merged text.docx", ["word/document.xml": "<document><tbl>\(downwards)</tbl></document>"]),
        ]
    }

    /// For the doors whose address has these words.
    static func ofDoors() async throws -> [String: [File]] {
        let lesson = "<class id='c' name='\("a".times(8000))'/><lesson id='l' classids='\("c,".times(4000))'/>"
        let event = "<Event Id='e'>" + "<Resource Reference='r'/>".times(999) + "</Event>"
        let placed = "<Event Reference='e'><Time Reference='t'/><Resource Reference='r'/></Event>".times(40_000)
        let archive = "<Times><Time Id='t'/></Times>\(event)<Solution>\(placed)</Solution>"
        let users = "sourcedId,givenName,familyName,role,agentSourcedIds\n1,a,b,parent,\"\("1,".times(900_000))\"\n"
        return [
            "timetable": [
                text("asc.xml", "<timetable>" + lesson + "<card lessonid='l'/>".times(100) + "</timetable>"),
                text("xhstt.xml", "<HighSchoolTimetableArchive>\(archive)</HighSchoolTimetableArchive>"),
            ],
            "register": [text("wide.csv", "a" + ";".times(1_000_100))],
            "/lists": [try await zip("agents.zip", ["manifest.csv": "propertyName,value\noneroster.version,1.1\n", "users.csv": users])],
        ]
    }

    /// A list with as many rows as a page takes. `#` in a cell stands for the row's number.
    static func full(_ cells: [(title: String, value: String)], bytes: Int) -> File {
        let row = cells.map(\.value).joined(separator: "\t") + "\n"
        let count = min(49_900, 990_000 / cells.count, (bytes - 10_000) / (row.utf8.count + 12))
        let rows = (0..<count).map { row.replacingOccurrences(of: "#", with: "\($0 + 100)") }
        return text("\(count) rows.csv", cells.map(\.title).joined(separator: "\t") + "\n" + rows.joined())
    }

    private static func text(_ name: String, _ text: String) -> File { File(name: name, content: Data(text.utf8)) }

    private static func zip(_ name: String, _ parts: [String: String]) async throws -> File {
        File(name: name, content: try await ZipWriter.zip(parts.map { ($0.key, Data($0.value.utf8)) }))
    }

    private static func workbook(_ name: String, texts: String = "", rows: String = "") async throws -> File {
        let parts = [
            "xl/workbook.xml": "<workbook><sheet name='1' id='a'/></workbook>",
            "xl/_rels/workbook.xml.rels": "<Relationships><Relationship Id='a' Target='s.xml'/></Relationships>",
            "xl/sharedStrings.xml": "<sst>\(texts)</sst>", "xl/s.xml": "<worksheet>\(rows)</worksheet>",
        ]
        return try await zip(name + ".xlsx", parts)
    }
}

extension String {
    fileprivate func times(_ count: Int) -> String { String(repeating: self, count: count) }
}
