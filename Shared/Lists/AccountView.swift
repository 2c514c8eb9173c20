public import Tables
public import Web

/// The unused and the guessed parts of a file, for the partial `lists/account`: the first few shown, the rest folded.
public struct AccountView: Encodable, Sendable {
    struct Item: Encodable, Sendable {
        let place: String?
        let excerpt: String?
        let why: String
    }

    struct Part: Encodable, Sendable {
        let heading: String
        let items: Folded<Item>
    }

    let parts: [Part]
    let beyond: String?

    public init(_ account: CellAccount, _ visit: Visit) {
        let unused = account.unused.map {
            Item(place: visit.tr($0.place), excerpt: $0.excerpt.isEmpty ? nil : $0.excerpt, why: visit.tr($0.why))
        }
        let guesses = account.guesses.map { Item(place: nil, excerpt: nil, why: visit.tr($0)) }
        parts = [
            Part(heading: visit.tr("Not used from the file"), items: Folded(unused, shown: 3, visit)),
            Part(heading: visit.tr("Check that this is understood rightly"), items: Folded(guesses, shown: 3, visit)),
        ].filter { !$0.items.first.isEmpty }
        beyond = account.more > 0 ? visit.tr("Further places that were not used or were guessed: %@.", account.more) : nil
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
