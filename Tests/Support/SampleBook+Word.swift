public import Foundation

extension SampleBook {
    /// The book as a Word document: a table for each visible sheet. Merged and hidden cells are not carried over.
    public var docx: Data { Self.docx(sheets.filter { !$0.isHidden }.map { Self.wordTable($0.rows) }.joined()) }

    /// A Word document with this XML as its body.
    public static func docx(_ body: String) -> Data {
        let space = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
        return zip([("word/document.xml", "<w:document xmlns:w=\"\(space)\"><w:body>\(body)</w:body></w:document>")])
    }

    /// A paragraph in two runs, as Word leaves a text that was edited.
    public static func wordParagraph(_ text: String) -> String {
        let halves: [String] = [String(text.prefix(text.count / 2)), String(text.dropFirst(text.count / 2))]
        return "<w:p>" + halves.map { "<w:r><w:t xml:space=\"preserve\">\(escaped($0))</w:t></w:r>" }.joined() + "</w:p>"
    }

    /// - Parameter rows: texts. One that begins with `<` is the XML inside its cell.
    public static func wordTable(_ rows: [[String]]) -> String {
        let width: Int = rows.map(\.count).max() ?? 0
        let lines: [String] = rows.map { row in
            let cells: [String] = row + repeatElement("", count: width - row.count)
            return "<w:tr>" + cells.map { "<w:tc>\($0.hasPrefix("<") ? $0 : wordParagraph($0))</w:tc>" }.joined() + "</w:tr>"
        }
        return "<w:tbl>\(lines.joined())</w:tbl>"
    }
}
