/// The wording for a text document, which has tables where a workbook has sheets.
extension CellAccount {
    /// Returns a place, a reason or a guess in the words that fit the file.
    public func worded(_ sentence: Sentence) -> Sentence {
        guard isOfDocument == true else { return sentence }
        let title: String? = sentence.values.first.flatMap(Self.title(ofTable:))
        let last: String = sentence.values.last ?? ""
        switch sentence.text {
        case "Sheet «%@»":
            return title.map { Sentence("Table %@", $0) } ?? Sentence("A table without a title")
        case "Sheet «%@», row %@":
            return title.map { Sentence("Table %@, row %@", $0, last) } ?? Sentence("A table without a title, row %@", last)
        case "Sheet «%@», rows %@":
            return title.map { Sentence("Table %@, rows %@", $0, last) } ?? Sentence("A table without a title, rows %@", last)
        case "Only the sheet «%@» is read. Bring this one as a file of its own.":
            return Sentence("Only one table is read. Upload each of the others as a file of its own.")
        case "The sheet «%@» is read too. Where a message names no sheet, its rows are counted from %@.":
            return Sentence("A further table is read too. Where a message names no table, its rows are counted from %@.", last)
        default:
            return sentence
        }
    }

    /// Names up to three sheets or tables, and counts more.
    func place(ofSheets names: [String]) -> Sentence {
        let count: String = "\(names.count)"
        guard isOfDocument == true else {
            guard names.count <= 3 else { return Sentence("Other sheets: %@", count) }
            return Sentence("Sheets %@", names.map { "«\($0)»" }.joined(separator: ", "))
        }
        let titles: [String] = names.compactMap(Self.title(ofTable:))
        guard names.count <= 3, Set(titles).count == names.count else { return Sentence("Other tables: %@", count) }
        return Sentence("Tables %@", titles.joined(separator: ", "))
    }

    /// Returns the number or the quoted title of a table; nil where the paragraph above it is running text.
    static func title(ofTable name: String) -> String? {
        if let match = name.wholeMatch(of: /Таблица (?:№ ?)?([0-9]+(?:\.[0-9]+)*)\.?/) { return String(match.output.1) }
        guard name.count <= 60, let first = name.first, first.isUppercase || first.isNumber, let last = name.last, !".,;:".contains(last)
        else { return nil }
        return "«\(name)»"
    }
}
