import Kernel

/// The class that a title or the name of a sheet speaks of.
public enum ClassTitle {
    private static let classWords: Set<String> = ["класс", "класса", "классе", "кл"]
    /// Words behind which a number is no class.
    private static let otherWords: Set<String> = ["№", "каб", "кабинет", "д", "дом", "корпус", "школа", "сош", "лист", "приложение"]

    /// Reads «7Б», «Список 7 «Б» класса», «5 «А» класс, кл. рук. Учёнова В. П.»; nil for «1-4 классы», «2 смена» and a title of two classes.
    public static func find(in title: String) -> ClassName? {
        guard title.utf8.count < 600 else { return nil }
        let words = words(title)
        let lower = words.map { $0.lowercased() }
        if let whole = ClassName(lower.first == "класс" ? String(title.drop { !$0.isNumber }) : title), !whole.letter.isEmpty,
            whole.letter.count <= 2 || lower.contains(where: classWords.contains) && words.count == 3,
            !["Й", "ГО", "Е", "ЫЙ"].contains(whole.letter) || words.contains("Е") || !title.contains("-")
        {
            return whole
        }
        func word(_ index: Int) -> String { lower.indices.contains(index) ? lower[index] : "" }
        var found: Set<ClassName> = []
        for index in words.indices where words[index].count <= 2 && Int(words[index]) != nil {
            guard Int(word(index - 1)).map({ $0 > 13 }) ?? true, !otherWords.contains(word(index - 1)) else { continue }
            // «7Б класс (9 чел.)» names no ninth grade.
            if word(index + 1).hasPrefix("чел") || ["учащихся", "обучающихся", "учеников"].contains(word(index + 1)) { continue }
            let isOrdinal = ["й", "го", "ый"].contains(word(index + 1))
            let hasLetter = !isOrdinal && word(index + 1).count == 1 && word(index + 1).allSatisfy(\.isLetter)
            let isCalledSo = classWords.contains(word(index - 1)) || classWords.contains(word(index + (hasLetter || isOrdinal ? 2 : 1)))
            guard isCalledSo || hasLetter && words[index + 1].allSatisfy(\.isUppercase) else { continue }
            if let name = ClassName(words[index] + (hasLetter ? words[index + 1] : "")) { found.insert(name) }
        }
        return found.count == 1 ? found.first : nil
    }

    private static let pluralWords: Set<String> = ["классы", "классов"]
    private static let fillers: Set<String> = ["й", "го", "е", "х", "для", "список", "перечень", "учебники", "учебников"]

    /// The grades of a title that says nothing else: «5 класс», «Учебники для 10-11 классов». «Математика, 5 класс» is a book.
    static func grades(onlyIn title: String) -> String? {
        guard title.utf8.count < 200 else { return nil }
        let words = words(title.lowercased()).filter { !fillers.contains($0) }
        let numbers = words.compactMap { Int($0) }
        guard (1...2).contains(numbers.count), numbers.allSatisfy((1...12).contains), words.count == numbers.count + 1,
            words.contains(where: { classWords.contains($0) || pluralWords.contains($0) })
        else { return nil }
        return numbers.map(String.init).joined(separator: "-")
    }

    /// The grades that the title of a whole list, or the name of a sheet, speaks of.
    static func grades(in title: String) -> String? { grades(onlyIn: title) ?? find(in: title).map { "\($0.grade)" } }

    /// Runs of letters and runs of digits.
    static func words(_ text: String) -> [String] {
        var words: [String] = []
        var last: Character = " "
        for character in text {
            if character.isLetter && last.isLetter || character.isNumber && last.isNumber {
                words[words.count - 1].append(character)
            } else if character.isLetter || character.isNumber || character == "№" {
                words.append(String(character))
            }
            last = character
        }
        return words
    }
}
