public import Kernel

/// A blocked card that the family is warned of, because no permanent card has replaced it.
public struct CardBlock: Sendable, Equatable {
    /// What the rule needs to know of a card.
    public struct Card: Codable, Sendable {
        let status: CardStatus
        let validUntil: Day?
        let isBlockedBySchool: Bool?

        public init(status: CardStatus, validUntil: Day?, isBlockedBySchool: Bool) {
            self.status = status
            self.validUntil = validUntil
            self.isBlockedBySchool = isBlockedBySchool
        }
    }

    public let isBySchool: Bool
    /// Whether another card of the holder works on the day.
    public let hasWorkingCard: Bool

    /// Returns nil if no card is blocked, or the blocked one has been replaced.
    ///
    /// - Parameter cards: one person's cards, the one changed last at the end.
    public init?(among cards: [Card], on day: Day) {
        guard let blocked = cards.lastIndex(where: { $0.status == .blocked }),
            !cards[blocked...].contains(where: { $0.status == .active && $0.validUntil == nil })
        else { return nil }
        isBySchool = cards[blocked].isBlockedBySchool == true
        hasWorkingCard = cards.contains { $0.status == .active && ($0.validUntil ?? day) >= day }
    }
}
