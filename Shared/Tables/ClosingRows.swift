import Kernel

/// Finds the rows at the end of a list that lack what its data rows have: «Директор», «Заказчик:», a place and a date.
///
/// A row with any sign of being a record is never one of them, so that a mistake in the last record is still refused.
public struct ClosingRows: Sendable {
    /// What a list holds, which decides how bare one of its own rows may be.
    public enum Content: Sendable {
        case things
        /// A row that could be a person's is kept: left out of a complete list, it would end that person's enrolment.
        case people
        /// An open question has nothing but its text.
        case questions
    }

    /// The reason for the account.
    public static let why: Sentence = Sentence(
        "It stands at the end and lacks what the other rows have. If it belongs to the list, fill in its cells.")
    private static let maximumCount: Int = 12
    /// How many rows above them show the shape of the list.
    private static let sampleSize: Int = 200

    private let content: Content
    private var profile: ListProfile = ListProfile()

    /// Returns the indices of the closing rows.
    ///
    /// - Parameters:
    ///   - listed: the ascending indices of the rows that would be read as data, without titles and totals.
    ///   - rows: the rows of a sheet.
    ///   - merges: the merged ranges, by the indices of their rows.
    ///   - content: what the list holds.
    /// - Returns: a suffix of `listed` that never includes its first row.
    public static func find(among listed: [Int], of rows: [Sheet.Row], merges: [Int: [Sheet.Merge]], content: Content) -> Set<Int> {
        func isContinued(_ index: Int) -> Bool { merges[index]?.contains { $0.rows.lowerBound < rows[index].number } ?? false }
        let sample: [Int] = listed.suffix(sampleSize + maximumCount).filter { !rows[$0].isEmpty }
        var finder: ClosingRows = ClosingRows(content: content)
        for (place, index) in sample.enumerated() {
            let rest: ArraySlice<Int> = sample[place...]
            if place > 0, rest.count <= maximumCount, rest.allSatisfy({ !isContinued($0) && !finder.mayBeRecord(rows[$0]) }),
                finder.closes(rest.map { rows[$0] }, isApart: rows[index].number > rows[sample[place - 1]].number + 1)
            {
                return Set(rest)
            }
            if !isContinued(index) { finder.profile.add(rows[index]) }
        }
        return []
    }

    private init(content: Content) { self.content = content }

    /// Whether the rows, none of which shows that it is a record, differ enough from those above them.
    private func closes(_ rows: [Sheet.Row], isApart: Bool) -> Bool {
        let captions: [Bool] = rows.map { Self.isCaption($0.cells.first { !$0.isEmpty } ?? "") }
        if content == .questions { return !captions.contains(false) && profile.hasSeveralColumns }
        if captions[0] {
            // «Библиотекарь» by Елизаров М.Ю. is a book where other books have no more than that.
            return isApart || rows[0].cells.count { !$0.isEmpty } == 1 || rows[0].cells.contains { $0.hasSuffix(":") }
                || profile.isLacking(rows[0], share: 0.5)
        }
        let unknown: [Sheet.Row] = zip(rows, captions).filter { !$0.1 }.map(\.0)
        return profile.count >= max(2, unknown.count) && unknown.allSatisfy { profile.isLacking($0, share: isApart ? 0.8 : 1) }
    }

    private func mayBeRecord(_ row: Sheet.Row) -> Bool {
        let filled: [Int] = row.cells.indices.filter { !row[$0].isEmpty }
        guard let first = filled.first else { return false }
        // A form spreads its date over cells, and the year may fall below years or counts.
        if (2...3).contains(filled.count), !profile.holdsFigures(at: first), row[first].first?.isLetter == false,
            ListProfile.isDate(filled.map { row[$0].prefix(60) }.joined(separator: " ")),
            row[first].contains(where: \.isLetter), filled.dropFirst().contains(where: { row[$0].prefix(while: \.isNumber).count == 4 })
        {
            return false
        }
        if filled.count > 6 || filled.contains(where: { profile.fits(row[$0], at: $0) || Sheet.fault(of: row[$0]) != nil }) { return true }
        let hasColon: Bool = row[first].hasSuffix(":")
        if content == .questions, filled.count > 1 || hasColon && row[first].contains(" ") {
            return !filled.dropFirst().contains { SideRow.hasInitials(String(row[$0].prefix(200))) } || hasColon
        }
        if content == .people, mayBePerson(row, filled) { return true }
        let isCaption: Bool = Self.isCaption(row[first])
        if isCaption, hasColon { return false }
        // «Логика, 6 класс» is a textbook.
        if ClassTitle.find(in: row[first]) != nil { return true }
        if !isCaption, filled.contains(where: { profile.has(row[$0], at: $0) }) { return true }
        return !filled.dropFirst().allSatisfy { Self.maySign(row[$0]) }
    }

    private func mayBePerson(_ row: Sheet.Row, _ filled: [Int]) -> Bool {
        let opening: String = String(row[filled[0]].prefix(200))
        if Header.Person(namedIn: opening) != nil { return true }
        // «Заказчик: Иванов И.» names a role, and «Иванов Иван: выбыл» a pupil.
        if let colon = opening.firstIndex(of: ":") { return Self.isName(String(opening[..<colon])) }
        if Self.isCaption(opening), profile.holdsFigures(at: filled[0]) { return false }
        return filled.contains { place in
            let cell: String = String(row[place].prefix(200))
            return cell.first?.isLetter == true && !Self.isCaption(cell) && (cell.foldedWords.count <= 4 || Self.isName(cell))
        }
    }

    /// Whether a cell only announces what is to be written beside it.
    public static func isCaption(_ cell: String) -> Bool {
        cell.utf8.count < 200 && (cell.hasSuffix(":") && cell.foldedWords.count <= 4 || SideRow.isPost(cell))
    }

    /// Whether a cell may stand beside a caption: a name, an organisation, a date, a line or a second caption.
    private static func maySign(_ cell: String) -> Bool {
        guard cell.utf8.count < 400 else { return false }
        let opening: Substring = cell.prefix(while: \.isLetter)
        return isName(cell) || isCaption(cell) || SideRow.hasLine(cell) || ListProfile.isDate(cell) || SideRow([cell]) == .signature
            || (2...5).contains(opening.count) && opening.allSatisfy(\.isUppercase) && cell.contains(" ")
    }

    private static func isName(_ text: String) -> Bool {
        let words: [String] = ClassTitle.words(text)
        guard let first = words.first, words.prefix(2).allSatisfy({ $0.first?.isUppercase == true }) else { return false }
        return words.count > 1 || ["ов", "ев", "ин", "ова", "ева", "ина", "кий", "кая", "ко"].contains(where: first.folded.hasSuffix)
    }
}
