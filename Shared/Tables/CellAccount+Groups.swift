extension CellAccount {
    /// The rows or the columns that are unused for one reason.
    public struct Group: Sendable {
        /// «Rows 4, 9»; the entry's own place where there is one entry.
        public let place: Sentence
        public let entries: [Entry]
    }

    /// A guess, and the further rows of which the same is said.
    public struct Repeated: Sendable, Equatable {
        public let sentence: Sentence
        public internal(set) var rows: [String] = []

        /// The sentence that names the further rows; nil where there are none.
        public var likewise: Sentence? {
            rows.isEmpty ? nil : Sentence("The same holds for rows: %@.", CellAccount.list(rows))
        }
    }

    /// The unused parts with equal warnings joined, in the order of their first entries.
    public var groups: [Group] {
        var joined: [[Entry]] = []
        var places: [[Sentence]: Int] = [:]
        for entry in unused {
            guard let kind = Self.plural(of: entry.place, names: "") else {
                joined.append([entry])
                continue
            }
            let index: Int = places[[kind, entry.why]] ?? joined.count
            places[[kind, entry.why]] = index
            if index == joined.count { joined.append([]) }
            joined[index].append(entry)
        }
        return joined.map { Group(place: worded(place(of: $0)), entries: $0) }
    }

    /// The guesses, of which those that differ only in their row are one. Totals that disagree come first.
    public var repeatedGuesses: [Repeated] {
        var joined: [Repeated] = []
        var places: [Sentence: Int] = [:]
        for guess in guesses {
            let before: [Substring] = guess.text.split(separator: "%@", omittingEmptySubsequences: false)
            guard let row = before.firstIndex(where: { $0.hasSuffix("Row ") || $0.hasSuffix(" row ") }),
                row < guess.values.count
            else {
                joined.append(Repeated(sentence: guess))
                continue
            }
            var others: [String] = guess.values
            others.remove(at: row)
            let key = Sentence(guess.text, all: others)
            if let index = places[key] {
                joined[index].rows.append(guess.values[row])
            } else {
                places[key] = joined.count
                joined.append(Repeated(sentence: guess))
            }
        }
        let totals: [Repeated] = joined.filter { $0.sentence.text == Self.differingTotal }
        return totals + joined.filter { $0.sentence.text != Self.differingTotal }
    }

    /// Names each place of a group once, and the sheet once where all of its rows are on one.
    private func place(of entries: [Entry]) -> Sentence {
        if entries.count > 1, entries[0].place.text == "Sheet «%@»" { return place(ofSheets: entries.flatMap(\.place.values)) }
        var seen: Set<Sentence> = []
        let places: [Sentence] = entries.map(\.place).filter { seen.insert($0).inserted }
        let first: Sentence = places[0]
        guard places.count > 1 else { return first }
        if places.allSatisfy({ $0.values.count == 2 && $0.values.first == first.values.first }) {
            return Sentence("Sheet «%@», rows %@", first.values[0], Self.list(places.map { $0.values[1] }))
        }
        if isOfDocument == true, places.contains(where: { $0.values.count == 2 && Self.title(ofTable: $0.values[0]) == nil }) {
            return Sentence("Rows in several tables: %@", "\(places.count)")
        }
        return Self.plural(of: first, names: Self.list(places.map(Self.name(of:)))) ?? first
    }

    /// Names several places of one kind; nil for a kind that is never joined.
    private static func plural(of place: Sentence, names: String) -> Sentence? {
        switch place.text {
        case "Row %@", "Sheet «%@», row %@": Sentence("Rows %@", names)
        case "Column %@", "Column «%@»": Sentence("Columns %@", names)
        case "Sheet «%@»": Sentence("Sheets %@", names)
        default: nil
        }
    }

    private static func name(of place: Sentence) -> String {
        place.text.hasSuffix("»") ? "«\(place.values.joined())»" : RowNames.name(of: place)
    }

    private static func list(_ names: [String]) -> String {
        names.prefix(12).joined(separator: ", ") + (names.count > 12 ? " …" : "")
    }
}
