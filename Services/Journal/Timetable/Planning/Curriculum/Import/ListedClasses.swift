import Directory
import Foundation
import Kernel

/// Finds the classes that a cell of a curriculum names.
struct ListedClasses {
    struct Found {
        /// The sets of classes that learn together.
        var sets: [[UUID]] = []
        /// The classes and grades that the school lacks.
        var absent: [String] = []
    }

    let classes: [ClassRecord]

    /// Returns nil for a cell that names no classes, or a joint lesson with one that the school lacks.
    ///
    /// «5А, 5Б», «5абв», the grade «5» and the grades «5-9» name classes that learn apart, and «10А+10Б» some that learn together.
    func read(_ cell: String) -> Found? {
        guard cell.utf8.count < 1000 else { return nil }
        var found: Found = Found()
        var grade: Substring = ""
        for part in CurriculumItem.names(in: cell) {
            // In «5а, б» the letter belongs to the grade before it.
            let text: String = part.first?.isNumber == true ? part : grade + part
            grade = text.prefix(while: \.isNumber)
            let names: [Substring] = text.split(separator: "+")
            let joined: [Found] = names.compactMap { named(String($0)) }
            let ids: [UUID] = joined.flatMap { $0.sets.joined() }.withoutRepeats
            let absent: [String] = joined.flatMap(\.absent)
            guard !joined.isEmpty, joined.count == names.count, joined.count == 1 || ids.isEmpty || absent.isEmpty else { return nil }
            found.sets += joined.count > 1 && !ids.isEmpty ? [ids] : ids.map { [$0] }
            found.absent += absent
        }
        found.sets = found.sets.withoutRepeats
        return found.sets.isEmpty && found.absent.isEmpty ? nil : found
    }

    private func named(_ text: String) -> Found? {
        let name: ClassName? = ClassName(text)
        if let exact = classes.first(where: { $0.name == name }) { return Found(sets: [[exact.id]]) }
        let words: [String] = text.foldedWords.filter { !$0.hasPrefix("кл") }
        let grades: [Int] = words.compactMap { Int($0) }
        let isNumbered: Bool = classes.contains { $0.name.letter.first?.isNumber == true }
        if grades.count == words.count, grades.count == 1 || grades.count == 2 && !isNumbered, let last = grades.last {
            guard grades[0] <= last, grades.allSatisfy((0...13).contains) else { return nil }
            let sets: [[UUID]] = classes.filter { grades[0] <= $0.name.grade && $0.name.grade <= last }.map { [$0.id] }
            return Found(sets: sets, absent: sets.isEmpty ? [words.joined(separator: "-")] : [])
        }
        guard let name else { return nil }
        let letters: String = name.letter.replacing("\(name.grade)", with: "")
        var found: Found = Found()
        for letter in letters {
            if let own = classes.first(where: { $0.name == ClassName(grade: name.grade, letter: "\(letter)") }) {
                found.sets.append([own.id])
            } else {
                found.absent.append("\(name.grade)\(letter)")
            }
        }
        // «10ИНЖ» is one class, also in a school that has a 10И.
        let areSeveral: Bool = !letters.isEmpty && (found.absent.isEmpty || HoursHeader.areLetters(letters[...]))
        return areSeveral ? found : Found(absent: [name.compact])
    }
}
