import Foundation
import Glibc
import Synchronization

/// A workbook of Excel before 2007. Debian's python3-xlrd reads it, as a program of its own with little time and memory: the format is old, and
/// its readers were not written for strangers' files. The tables of a web page are read there too, by Python's own parser of HTML.
enum XLSWorkbook {
    static let seconds = 30
    /// One interpreter runs at a time, for its memory counts as the service's.
    private static let interpreter = Mutex(())

    private struct Workbook: Decodable {
        struct Sheet: Decodable {
            let name: String
            let isHidden: Bool
            let hiddenRows: [Int]
            let hiddenColumns: [Int]
            /// First and last row, first and last column, from 0.
            let merges: [[Int32]]
            /// A text, or a number and the code of its format.
            let rows: [[[String]]]
        }
        let startsIn1904: Bool
        let sheets: [Sheet]
    }

    private static let missing = FileRefused(
        Sentence("Old Excel files (XLS) cannot be read on this server: save the file as XLSX and bring it again."))

    private static let missingPython = FileRefused(
        Sentence("Web pages cannot be read on this server: open the file in Excel or LibreOffice and save it as XLSX."))

    /// The exit statuses by which `xls.py` refuses a file.
    private static func refusals(_ budget: TableBudget) -> [Int32: FileRefused] { [3: Archive.locked, 4: budget.refusal] }

    static func sheets(_ data: Data, within budget: TableBudget) throws(FileRefused) -> [Sheet] {
        // A workbook of today with a password lies in a container of the old format.
        let name = Data("EncryptedPackage".utf8.flatMap { [$0, 0] })
        guard data.range(of: name) == nil else { throw Archive.locked }
        return try sheets(data, form: "xls", needing: "/usr/lib/python3/dist-packages/xlrd/__init__.py", else: missing, budget)
    }

    /// All tables of a web page, one below the other, as a spreadsheet opens it.
    static func sheets(html: String, within budget: TableBudget) throws(FileRefused) -> [Sheet] {
        try sheets(Data(html.utf8), form: "html", needing: "/usr/bin/python3", else: missingPython, budget)
    }

    private static func sheets(
        _ data: Data, form: String, needing path: String, else missing: FileRefused, _ budget: TableBudget
    ) throws(FileRefused) -> [Sheet] {
        let folder = FileManager.default.temporaryDirectory
        let file = folder.appending(path: "\(UUID().uuidString).xls")
        let output = folder.appending(path: "\(UUID().uuidString).json")
        defer { for path in [file, output] { try? FileManager.default.removeItem(at: path) } }
        guard let program = Bundle.module.path(forResource: "xls", ofType: "py"),
            FileManager.default.createFile(atPath: file.path, contents: data, attributes: [.posixPermissions: 0o600])
        else { throw missing }
        let command = [
            "/usr/bin/prlimit", "--as=\(budget.interpreterMemory)", "--cpu=\(seconds)", "--fsize=\(2 * budget.text)", "--core=0",
            "/usr/bin/timeout", "--signal=KILL", "\(seconds * 2)", "/usr/bin/python3", "-I", "-B", program, form, file.path,
            "\(budget.rows)", "\(budget.cells)",
        ]
        let status = interpreter.withLock { _ in run(command, output: output.path) }
        if let refused = refusals(budget)[status >> 8] { throw refused }
        guard status == 0, let said = try? Data(contentsOf: output), let book = try? JSONDecoder().decode(Workbook.self, from: said) else {
            // Without the package the interpreter itself says so, at once and with a status of its own.
            throw FileManager.default.fileExists(atPath: path) ? Archive.damaged : missing
        }
        var sheets: [Sheet] = []
        var builder = SheetBuilder(budget)
        for sheet in book.sheets {
            let hidden = Set(sheet.hiddenRows)
            for (number, row) in sheet.rows.enumerated() {
                builder.beginRow(number + 1, isHidden: hidden.contains(number))
                for cell in row {
                    let text =
                        cell.count == 2
                        ? WrittenNumber.text(cell[0], .init(code: cell[1]), startsIn1904: book.startsIn1904) : cell.first ?? ""
                    try builder.add(text)
                }
                try builder.endRow()
            }
            for column in sheet.hiddenColumns { try builder.hide(columns: column, count: 1) }
            for ends in sheet.merges.map({ $0.map(Int.init) }) where ends.count == 4 && ends[0] <= ends[1] && ends[2] <= ends[3] {
                try builder.merge(rows: (ends[0] + 1)...(ends[1] + 1), columns: ends[2]...ends[3])
            }
            sheets.append(try builder.finish(sheet.name, isHidden: sheet.isHidden))
        }
        return sheets
    }

    /// Runs a program with its output in a file and none of our descriptors or environment; returns its wait status.
    private static func run(_ words: [String], output: String) -> Int32 {
        guard let child = ExternalProgram.start(words, output: output) else { return -1 }
        var status: Int32 = 0
        while waitpid(child, &status, 0) == -1, errno == EINTR {}
        return status
    }
}
