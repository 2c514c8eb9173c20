extension Format {
    /// The name of a term as the reader says it. Schools write names in Russian; the usual ones («2 четверть», «Первое полугодие») have
    /// an English one, others stay as they are. In Russian a bare number gets its ending: «2-я четверть».
    public func term(_ name: String) -> String {
        guard language == .english else { return Self.withOrdinalEnding(name) }
        let words = name.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
        let kinds = ["четверть": "Quarter", "полугодие": "Half-year", "триместр": "Trimester", "модуль": "Module"]
        let ordinals = ["перв", "втор", "трет", "четвёрт", "четверт", "пят", "шест"]
        guard words.count == 2, let kind = words.compactMap({ kinds[$0] }).first, let other = words.first(where: { kinds[$0] == nil })
        else { return name }
        let written = ordinals.firstIndex { other.hasPrefix($0) }.map { $0 < 4 ? $0 + 1 : $0 }
        guard let number = Int(other) ?? written else { return name }
        return "\(kind) \(number)"
    }

    private static func withOrdinalEnding(_ name: String) -> String {
        let endings = ["четверть": "-я", "полугодие": "-е", "триместр": "-й", "модуль": "-й", "семестр": "-й"]
        let words = name.split(separator: " ")
        guard words.count == 2, Int(words[0]) != nil, let ending = endings[words[1].lowercased()] else { return name }
        return "\(words[0])\(ending) \(words[1])"
    }
}
