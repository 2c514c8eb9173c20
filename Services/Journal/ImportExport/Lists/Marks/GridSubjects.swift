import Kernel

/// Finds the school's subjects in the labels and titles of a table of marks.
struct GridSubjects: Sendable {
    let all: [String]
    private let words: [[String]]

    init(_ subjects: Set<String>) {
        all = subjects.sorted()
        words = all.map(\.foldedWords)
    }

    /// Returns the subject that a label names, also shortened with points: «Рус. яз.».
    func named(_ label: String) -> String? {
        guard (4..<300).contains(label.utf8.count), label.first?.isLetter == true else { return nil }
        let written: [String] = label.foldedWords
        if let exact = words.firstIndex(of: written) { return all[exact] }
        guard label.contains("."), written.first?.count ?? 0 >= 3 else { return nil }
        let found: [Int] = words.indices.filter { index in
            words[index].count == written.count && zip(words[index], written).allSatisfy { $0.hasPrefix($1) }
        }
        return found.count == 1 ? all[found[0]] : nil
    }

    /// Returns the one subject that a title speaks of: «Журнал 7Б по русскому языку».
    func found(in title: String) -> String? {
        if let whole = named(title) { return whole }
        let written: [String] = title.foldedWords
        let found: [Int] = words.indices.filter { index in
            let own: [String] = words[index]
            return !own.isEmpty
                && written.indices.contains { start in
                    start + own.count <= written.count && zip(own, written[start...]).allSatisfy(Self.isForm)
                }
        }
        // «Родная литература» also has «Литература» in it.
        guard let longest = found.max(by: { words[$0].count < words[$1].count }),
            found.allSatisfy({ Set(words[$0]).isSubset(of: words[longest]) })
        else { return nil }
        return all[longest]
    }

    /// Whether a written word is a subject's word, perhaps in another case.
    private static func isForm(_ word: String, _ written: String) -> Bool {
        guard word != written else { return true }
        let endings: Set<Substring> = ["", "а", "е", "и", "ы", "у", "ю", "ой", "ей", "ого", "ому", "ему"]
        let stem: Substring = word.dropLast(word.reversed().prefix(2).prefix(while: "аеийоыья".contains).count)
        guard stem.count >= 3, written.hasPrefix(stem) else { return false }
        let ending: Substring = written.dropFirst(stem.count)
        return endings.contains(ending) || ending == "ии" || ending == "ию"
    }
}
