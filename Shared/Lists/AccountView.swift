public import Tables
public import Web

/// The unused and the guessed parts of a file, for the partial `lists/account`: the first few shown, the rest folded.
///
/// Equal warnings are one line.
public struct AccountView: Encodable, Sendable {
    struct Item: Encodable, Sendable {
        let place: String?
        let excerpt: String?
        let why: String
        /// Each of the places that share this line, with what stands there; nil for a single place.
        var each: Each?
    }

    struct Each: Encodable, Sendable {
        struct Place: Encodable, Sendable {
            let name: String
            let content: String
        }

        let summary: String
        let places: [Place]
    }

    struct Part: Encodable, Sendable {
        let heading: String
        let items: Folded<Item>
    }

    let parts: [Part]
    let beyond: String?

    public init(_ account: CellAccount, _ visit: Visit) {
        let unused: [Item] = account.groups.map { Self.item($0, of: account, visit) }
        let guesses: [Item] = account.repeatedGuesses.map { guess in
            let sentences: [Sentence] = [account.worded(guess.sentence), guess.likewise].compactMap(\.self)
            return Item(place: nil, excerpt: nil, why: sentences.map { visit.tr($0) }.joined(separator: " "))
        }
        parts = [
            Part(heading: visit.tr("Not used from the file"), items: Folded(unused, shown: 3, visit)),
            Part(heading: visit.tr("Check that this is understood rightly"), items: Folded(guesses, shown: 3, visit)),
        ].filter { !$0.items.first.isEmpty }
        beyond = account.more > 0 ? visit.tr("Further places that were not used or were guessed: %@.", account.more) : nil
    }

    private static func item(_ group: CellAccount.Group, of account: CellAccount, _ visit: Visit) -> Item {
        let first: CellAccount.Entry = group.entries[0]
        let excerpt: String? = first.excerpt.isEmpty ? nil : first.excerpt
        guard group.entries.count > 1 else {
            return Item(place: visit.tr(group.place), excerpt: excerpt, why: visit.tr(account.worded(first.why)))
        }
        let places: [Each.Place] = group.entries.map { Each.Place(name: visit.tr(account.worded($0.place)), content: $0.excerpt) }
        return Item(
            place: visit.tr(group.place), excerpt: nil, why: visit.tr(account.worded(first.why)),
            each: Each(summary: visit.tr("What stands there"), places: places))
    }
}

/// A list of which a page shows the beginning and folds the rest.
public struct Folded<Item: Encodable & Sendable>: Encodable, Sendable {
    let first: [Item]
    let rest: [Item]
    /// The label of the control that unfolds the rest; nil where nothing is folded.
    let opener: String?

    public init(_ all: [Item], shown: Int, _ visit: Visit) {
        (first, rest) = (Array(all.prefix(shown)), Array(all.dropFirst(shown)))
        opener = rest.isEmpty ? nil : visit.tr("Show the other %@", rest.count)
    }
}
