import Web

/// Shortens a subject's lesson topics by dropping repeats, as in «Дроби. Устный счёт», «Дроби. Решение задач».
enum TopicLine {
    /// The number of lessons with one first sentence from which only their shared beginning is shown.
    private static let many = 3

    /// - Parameter topics: one for each lesson, in their order.
    static func shortened(_ topics: [String], _ words: Words) -> [String] {
        let lessons = topics.map(sentences).filter { !$0.isEmpty }
        return lessons.map { $0[0] }.withoutRepeats.map { first in
            let own = lessons.filter { $0[0] == first }
            guard own.count >= many else { return own.flatMap(\.self).withoutRepeats.joined(separator: ". ") }
            let shared = own[0].prefix { sentence in own.allSatisfy { $0.contains(sentence) } }
            return "\(shared.joined(separator: ". ")) (\(words.trn(own.count, "%d lesson", "%d lessons")))"
        }
    }

    /// Splits a topic into sentences, but not after an initial, a number or a short abbreviation, or within quotes.
    private static func sentences(_ topic: String) -> [String] {
        let all = topic.split(separator: " ")
        var found = [String]()
        var open = [Substring]()
        for (place, word) in all.enumerated() {
            open.append(word)
            let sentence = open.joined(separator: " ")
            let isQuoted = sentence.count { $0 == "«" } > sentence.count { $0 == "»" }
            let ends =
                place + 1 == all.count
                || word.hasSuffix(".") && word.split(separator: ".").last?.count(where: \.isLetter) ?? 0 > 2 && !isQuoted
                    && all[place + 1].first?.isUppercase == true
            guard ends else { continue }
            found.append(sentence.hasSuffix(".") && !sentence.hasSuffix("..") ? String(sentence.dropLast()) : sentence)
            open = []
        }
        return found
    }
}
