import Kernel

/// The name of a column, however it was written: case, blanks, ё, hyphens, points and the order of words do not matter.
struct HeaderName: Hashable, Sendable {
    /// The name's sorted words as bytes: a header is looked for among many names, and Russian letters compare slowly.
    private let key: [UInt8]

    init(_ text: String) {
        var words: [String] = []
        var word = ""
        for character in text.folded {
            switch character {
            // «№» alone counts the rows and names nobody.
            case "№": words.append("№")
            case _ where character.isLetter || character.isNumber: word.append(character)
            default:
                if !word.isEmpty { words.append(word) }
                word = ""
            }
        }
        if !word.isEmpty { words.append(word) }
        key = Array(Self.joiningInitials(words).sorted().joined(separator: " ").utf8)
    }

    /// «Ф.И.О.» and «Ф. И. О.» are «ФИО».
    private static func joiningInitials(_ words: [String]) -> [String] {
        var joined: [String] = []
        var initials = ""
        for word in words {
            if word.count == 1, word != "№" {
                initials += word
                continue
            }
            if !initials.isEmpty { joined.append(initials) }
            initials = ""
            joined.append(word)
        }
        return initials.isEmpty ? joined : joined + [initials]
    }

    var isEmpty: Bool { key.isEmpty }
}
