import Events

/// The physical kind of a card or token. The raw values appear in the database and in imported lists of cards.
enum Carrier: String, CaseIterable, Sendable {
    case serviceCard
    case socialCard
    /// «УЭК» (AC-16).
    case universalCard
    /// A debit card of a bank (AC-16): known by what a reader sees of it, never by the number that pays.
    case bankCard
    case bracelet
    case fob
    /// A card that the school lends to someone who has forgotten their own (AX-04).
    case temporary

    /// The kinds that are issued permanently.
    static let own = allCases.filter { $0 != .temporary }

    /// The kind as it is published in events, which know fewer kinds than Access does.
    var told: CardKind {
        switch self {
        case .serviceCard, .universalCard, .bankCard: .serviceCard
        case .socialCard: .socialCard
        case .bracelet: .bracelet
        case .fob: .fob
        case .temporary: .temporary
        }
    }

    /// Its name in English, which `ru.po` translates.
    var english: String {
        switch self {
        case .serviceCard: "service card"
        case .socialCard: "social card"
        case .universalCard: "universal electronic card"
        case .bankCard: "bank card"
        case .bracelet: "bracelet"
        case .fob: "key fob"
        case .temporary: "temporary card"
        }
    }
}

extension CardStatus {
    /// Its name in English, which `ru.po` translates.
    var english: String {
        switch self {
        case .active: "active"
        case .blocked: "blocked"
        case .suspended: "suspended"
        case .ended: "given back"
        }
    }
}
