import Directory
import Foundation
import Kernel

/// Finds the classes that a cell of a curriculum names.
struct ListedClasses {
    let classes: [ClassRecord]

    /// Returns the sets of classes that learn together; nil if the school lacks one of them.
    ///
    /// «5А, 5Б», «5абв», the grade «5» and the grades «5-9» name classes that learn apart, and «10А+10Б» some that learn together.
    func read(_ cell: String) -> [[UUID]]? {
        guard cell.utf8.count < 1000 else { return nil }
        var found: [[UUID]] = []
        var grade: Substring = ""
        for part in CurriculumItem.names(in: cell) {
            // In «5а, б» the letter belongs to the grade before it.
            let text: String = part.first?.isNumber == true ? part : grade + part
            grade = text.prefix(while: \.isNumber)
            let joined: [[UUID]] = text.split(separator: "+").map { named(String($0)) }
            guard !joined.isEmpty, !joined.contains([]) else { return nil }
            found += joined.count > 1 ? [joined.flatMap(\.self).withoutRepeats] : joined[0].map { [$0] }
        }
        return found.isEmpty ? nil : found.withoutRepeats
    }

    private func named(_ text: String) -> [UUID] {
        let name: ClassName? = ClassName(text)
        if let exact = classes.first(where: { $0.name == name }) { return [exact.id] }
        let words: [String] = text.foldedWords.filter { !$0.hasPrefix("кл") }
        let grades: [Int] = words.compactMap { Int($0) }
        let isNumbered: Bool = classes.contains { $0.name.letter.first?.isNumber == true }
        if grades.count == words.count, grades.count == 1 || grades.count == 2 && !isNumbered, let last = grades.last {
            return classes.filter { grades[0] <= $0.name.grade && $0.name.grade <= last }.map(\.id)
        }
        guard let name else { return [] }
        let letters: String = name.letter.replacing("\(name.grade)", with: "")
        let each: [UUID] = letters.compactMap { letter in classes.first { $0.name == ClassName(grade: name.grade, letter: "\(letter)") }?.id
        }
        return each.count == letters.count ? each : []
    }
}
