import Events
import Foundation
import Kernel

/// A cell that says whose each of its phone numbers is: «8 916 000-01-01 (мама), 8 916 000-01-02 (папа)».
struct NamedPhones {
    enum Owner: String, CaseIterable {
        case mother, father, grandmother, grandfather, custodian, other

        private var words: [String] {
            switch self {
            case .mother: ["мама", "мать", "мамы", "матери", "мам", "мамин"]
            case .father: ["папа", "отец", "папы", "отца", "пап", "папин"]
            case .grandmother: ["бабушка", "бабушки", "баб"]
            case .grandfather: ["дедушка", "дедушки", "дед"]
            case .custodian: ["опекун", "опекуна", "попечитель"]
            case .other: ["тетя", "дядя", "сестра", "брат", "отчим", "мачеха", "няня", "ребенок", "ученик"]
            }
        }

        /// - Returns: nil where the text names nobody; `other` where it names several.
        init?(namedIn text: some StringProtocol) {
            let words: [String] = String(text).foldedWords
            let named: [Owner] = Self.allCases.filter { $0.words.contains(where: words.contains) }
            guard let first = named.first else { return nil }
            self = named.count == 1 ? first : .other
        }

        /// An adult whose relation a list leaves out is the mother or the father.
        init(relation: String, gender: Gender) {
            let isParent: Bool = relation.isEmpty || relation.folded.hasPrefix("родител")
            self = isParent ? (gender == .female ? .mother : .father) : Owner(namedIn: relation) ?? .other
        }
    }

    let phones: [(number: PhoneNumber, owner: Owner?)]

    /// - Returns: nil where the cell names nobody, or has digits that are no phone number.
    init?(_ cell: String) {
        guard cell.count <= 200, cell.contains(where: \.isLetter), Owner(namedIn: cell) != nil else { return nil }
        var numbers: [PhoneNumber] = []
        // What stands before each number, and behind the last.
        var gaps: [Substring] = []
        var rest: Substring = cell[...]
        while let found = rest.firstMatch(of: /\+?\d[\d ().–-]{6,}\d/) {
            guard let number = PhoneNumber(String(found.output)) else { return nil }
            numbers.append(number)
            gaps.append(rest[..<found.range.lowerBound])
            rest = rest[found.range.upperBound...]
        }
        guard !numbers.isEmpty else { return nil }
        var before: [Owner?] = [Owner(namedIn: gaps[0])]
        var behind: [Owner?] = []
        for gap in gaps.dropFirst() {
            if let cut = gap.firstIndex(where: ",;/".contains) {
                behind.append(Owner(namedIn: gap[..<cut]))
                before.append(Owner(namedIn: gap[cut...]))
            } else {
                // Without a comma, the cell's ends show on which side of its number a word stands.
                let leads: Bool = before[0] != nil
                let trails: Bool = Owner(namedIn: rest) != nil
                behind.append(trails && !leads ? Owner(namedIn: gap) : nil)
                before.append(leads && !trails ? Owner(namedIn: gap) : nil)
            }
        }
        behind.append(Owner(namedIn: rest))
        phones = numbers.indices.map { index in
            let named: Set<Owner> = Set([before[index], behind[index]].compactMap(\.self))
            return (numbers[index], named.count > 1 ? Owner.other : named.first)
        }
    }

    /// Returns the first number that is said to be this adult's.
    func number(of owner: Owner) -> PhoneNumber? { owner == .other ? nil : phones.first { $0.owner == owner }?.number }
}
