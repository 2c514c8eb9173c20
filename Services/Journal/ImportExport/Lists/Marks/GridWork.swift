import Kernel
import Tables

/// What a file says that a mark is for: «к/р», «Диктант (вес 2)», «×3».
struct GridWork: Sendable, Equatable {
    /// With an abbreviation written out.
    var title: String?
    /// The weight in tenths, if the file gives one.
    var tenths: Int?

    private static let abbreviations: [String: WorkKind] = [
        "кр": .control, "контр": .control, "контрраб": .control, "ср": .independent, "сам": .independent,
        "самраб": .independent, "лр": .laboratory, "лаб": .laboratory, "лабраб": .laboratory, "пр": .practical,
        "прр": .practical, "прраб": .practical, "дз": .homework, "др": .homework, "дикт": .dictation, "соч": .essay,
        "изл": .retelling, "ответ": .answer, "отв": .answer,
    ]
    private static let weightWords: Set<String> = ["вес", "весом", "коэф", "коэфф", "коэффициент", "x", "х", "×", "*"]
    private static let punctuation: String = ",;:=-–—()"

    /// The work as it is stored. Without a weight it has the one that the gradebook gives its kind.
    var stored: LessonWork { LessonWork(title: title, tenths: tenths ?? kind?.tenths ?? LessonWork().tenths) }

    /// Whether it has nothing but a known kind and a weight.
    var isKnown: Bool { title == nil || kind != nil }

    private var kind: WorkKind? {
        guard let title else { return nil }
        // «Итоговая к/р», «Словарный диктант».
        let first: Substring = title.prefix { $0 != " " }
        let hasAdjective: Bool = ["ая", "ый", "ой", "ое", "ий"].contains(where: first.hasSuffix)
        return WorkKind(of: title) ?? (hasAdjective ? WorkKind(of: String(title.dropFirst(first.count + 1))) : nil)
    }

    /// Returns this work, completed by what its column says. Another kind does not take the column's weight.
    func over(_ other: GridWork?) -> GridWork {
        guard let other, title == nil || other.title == nil || kind == other.kind else { return self }
        return GridWork(title: title ?? other.title, tenths: tenths ?? other.tenths)
    }

    /// Whether a work of the gradebook is this one, perhaps under a longer title.
    func isMeant(by work: LessonWork) -> Bool {
        guard LessonWork.isTelling(title) else {
            return work.tenths == stored.tenths && (stored.tenths != 10 || !LessonWork.isTelling(work.title))
        }
        return (work.title?.folded == title?.folded || kind != nil && work.kind == kind)
            && work.tenths == tenths ?? work.tenths
    }
}

extension GridWork {
    /// Reads a title, a weight or both; nil where the text has neither, or a weight that no work can have.
    init?(_ text: String) {
        guard text.count <= 100, text.canBeKept, Sheet.fault(of: text) == nil else { return nil }
        var rest: Substring = Self.bare(text[...])
        let number: Substring = rest.suffix(rest.reversed().prefix { $0.isNumber || ".,".contains($0) }.count)
        let before: Substring = Self.bare(rest.dropLast(number.count))
        let word: Substring = before.suffix(before.reversed().prefix { $0.isLetter || $0 == "." }.count)
        let sign: Substring = word.isEmpty ? before.suffix(1) : word
        if !number.isEmpty, Self.weightWords.contains(sign.lowercased().filter { $0 != "." }) {
            guard let weight = Self.weight(String(number)) else { return nil }
            tenths = weight
            rest = Self.bare(before.dropLast(sign.count))
        }
        guard rest.isEmpty ? tenths != nil : rest.contains(where: \.isLetter) else { return nil }
        if !rest.isEmpty { title = Self.title(rest.filter { !"()".contains($0) }.split(whereSeparator: \.isWhitespace)) }
    }

    /// Reads a weight in tenths, which a spreadsheet may write as `1,50`.
    static func weight(_ text: String) -> Int? {
        let isPadded: Bool = text.hasSuffix("0") && text.dropLast(2).last.map(".,".contains) == true
        return LessonWork.tenths(isPadded ? String(text.dropLast()) : text)
    }

    /// Returns a header's cells with «СР» as «с/р», unless the header names the weekdays of its days.
    static func withoutWednesdays(_ cells: [String]) -> [String] {
        let dated: [[String]] = cells.filter { $0.utf8.count < 240 && $0.first?.isNumber == true && GridHeading($0)?.isPart != true }
            .map { $0.foldedWords.filter(GridHeading.isWeekday) }
        guard dated.contains([]), Set(dated.joined()) == ["ср"] else { return cells }
        return cells.map { cell in
            guard cell.utf8.count < 240, cell.first?.isNumber == true, cell.foldedWords.last == "ср" else { return cell }
            return cell.lowercased().replacing("ср", with: "с/р")
        }
    }

    /// Takes a column's title apart into its day and its work: «15.12 к/р», «Диктант 15 дек», «15 (с/р)».
    ///
    /// - Parameter isSurelyTitle: whether any words behind a whole day may be taken for its work.
    static func split(title cell: String, isSurelyTitle: Bool) -> (day: String, work: GridWork?)? {
        guard (4..<240).contains(cell.utf8.count), cell.contains(where: \.isNumber), GridHeading(cell) == nil,
            !cell.foldedWords.contains("балл")
        else { return nil }
        let pairs: [(Character, String.Index)] = Array(zip(cell, cell.indices.dropFirst()))
        let cuts: [String.Index] = pairs.filter { before, index in
            cell[index].isWhitespace || cell[index] == "(" || before.isNumber && cell[index].isLetter
        }.map(\.1)
        for cut in cuts.prefix(6).reversed() {
            let day = String(bare(cell[..<cut]))
            let rest = String(cell[cut...])
            let isWhole: Bool = GridHeading(day)?.isPart == false
            guard isWhole || Int(day) != nil, let work = GridWork(rest) else { continue }
            if isWhole, rest.foldedWords.filter({ Int($0) == nil }) == ["урок"] { return (day, nil) }
            if GridHeading.isWeekday(rest) { return (day, nil) }
            let isRange: Bool = rest.foldedWords.first.map { Int($0) != nil || $0 == "по" || $0 == "до" } == true
            let isFree: Bool = isWhole && isSurelyTitle && !isRange && !GridHeader.isSummary(rest) && GridHeading(rest) == nil
            return work.isKnown || isFree ? (day, work) : nil
        }
        for cut in cuts.suffix(6) where GridHeading(String(cell[cut...]))?.isPart == false {
            if let work = GridWork(String(cell[..<cut])), work.isKnown { return (String(bare(cell[cut...])), work) }
        }
        return nil
    }

    private static func bare(_ text: Substring) -> Substring {
        func isEdge(_ character: Character) -> Bool { character.isWhitespace || punctuation.contains(character) }
        let rest: Substring = text.drop(while: isEdge)
        return rest.dropLast(rest.reversed().prefix(while: isEdge).count)
    }

    private static func title(_ words: [Substring]) -> String {
        let text: String = words.joined(separator: " ")
        if let kind = WorkKind(rawValue: text) { return kind.title }
        for count in [2, 1] {
            let start: Substring = words.prefix(count).joined(separator: " ").prefix { !$0.isNumber && $0 != "№" }
            let rest: Substring = bare(text.dropFirst(start.count))
            // «Ср. балл» is an average.
            guard let kind = abbreviations[start.lowercased().filter(\.isLetter)],
                rest.first?.isLowercase != true || start.contains("/")
            else { continue }
            return rest.isEmpty ? kind.title : "\(kind.title) \(rest)"
        }
        return text.prefix(1).uppercased() + text.dropFirst()
    }
}
