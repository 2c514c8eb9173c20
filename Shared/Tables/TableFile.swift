public import Foundation

/// A file that somebody brings, whatever program has made it: its sheets, or its text with the separators that may be meant.
public struct TableFile: Sendable {
    /// What kind of file it is.
    public enum Form: String, Sendable {
        case text, xlsx, ods, xls
    }

    /// As the sender calls it.
    public let name: String
    public let form: Form
    /// The ways in which it can be read: each sheet of a workbook, a text by each separator.
    let sheets: [Sheet]
    /// A text by a separator, to its end.
    private let text: SeparatedText?
    private let separators: [UInt8]

    /// Reads a file.
    ///
    /// It blocks its thread for a time that grows with the file; in a request handler use ``read(_:name:)``.
    /// - Throws: ``FileRefused`` with what to do about it.
    public init(_ data: Data, name: String) throws(FileRefused) {
        self.name = name
        guard !data.isEmpty else { throw FileRefused(Sentence("The file is empty.")) }
        guard data.count <= TableLimits.bytes else { throw TableLimits.tooLarge }
        switch data.prefix(4) {
        case Data([0x50, 0x4B, 3, 4]):
            guard let archive = Archive(data) else { throw Archive.damaged }
            if archive.contains("xl/workbook.xml") {
                form = .xlsx
                sheets = try XLSXWorkbook.sheets(archive)
            } else if archive.contains("content.xml") {
                form = .ods
                sheets = try ODSWorkbook.sheets(archive)
            } else {
                throw FileRefused(Sentence("This is an archive or a document and no table: unpack it, or save the list as XLSX or CSV."))
            }
            (text, separators) = (nil, [])
        case Data([0xD0, 0xCF, 0x11, 0xE0]):
            form = .xls
            sheets = try XLSWorkbook.sheets(data)
            (text, separators) = (nil, [])
        default:
            if let foreign = Self.foreign(data) { throw foreign }
            form = .text
            let separated = SeparatedText(try TextBytes.decode(data).text)
            var looks: [Sheet] = []
            for separator in separated.candidates { looks.append(try separated.sheet(by: separator, maximumRows: 60)) }
            (text, separators, sheets) = (separated, separated.candidates, looks)
        }
    }

    /// A text as if it were a file.
    public init(text: String, name: String = "") throws(FileRefused) { try self.init(Data(text.utf8), name: name) }

    /// Reads a file on a background thread.
    public static func read(_ data: Data, name: String) async throws -> TableFile {
        try await withCheckedThrowingContinuation { continuation in
            DispatchQueue.global().async { continuation.resume(with: Result { try TableFile(data, name: name) }) }
        }
    }

    private init(_ file: TableFile, sheets: [Sheet]) {
        (name, form, text, separators) = (file.name, file.form, nil, [])
        self.sheets = sheets
    }

    /// The same file with names of columns above it, for programs that write none: terminals and turnstiles.
    public func titled(_ titles: [String]) throws(FileRefused) -> TableFile {
        let header = Sheet.Row(number: 0, cells: titles)
        return TableFile(self, sheets: try grids().map { Sheet(name: $0.name, rows: [header] + $0.rows, damage: $0.damage) })
    }

    /// What a text file says, whatever its encoding; nil for a workbook.
    public var plainText: String? { text?.whole }

    /// A sheet to its end: of a text only the beginning was looked at.
    func whole(_ index: Int) throws(FileRefused) -> Sheet {
        guard let text else { return sheets[index] }
        return try text.sheet(by: separators[index])
    }

    /// All of it as rows of cells, for what is no list below a header: each sheet that is to be seen, a text by its likeliest separator.
    public func grids() throws(FileRefused) -> [Sheet] { text == nil ? sheets.filter { !$0.isHidden } : [try whole(0)] }

    /// Files that are no tables though their names may say so.
    private static func foreign(_ data: Data) -> FileRefused? {
        let beginning = String(decoding: data.prefix(1000), as: UTF8.self).lowercased()
        if beginning.hasPrefix("%pdf") || beginning.hasPrefix("{\\rtf") {
            return FileRefused(
                Sentence("This is a document for reading and printing. The list itself is needed: as XLSX, ODS, XLS or CSV."))
        }
        let text = beginning.drop { $0.isWhitespace || $0 == "\u{feff}" }
        if text.hasPrefix("<!doctype html") || text.hasPrefix("<html") || text.hasPrefix("<table") || text.hasPrefix("<?xml")
            || text.hasPrefix("<meta")
        {
            return FileRefused(
                Sentence(
                    "This is a web page or XML, which some programs save under the name of a table: open it in Excel or LibreOffice and save it as XLSX."
                ))
        }
        return nil
    }
}
