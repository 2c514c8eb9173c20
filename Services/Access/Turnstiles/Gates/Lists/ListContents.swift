import Foundation
import Kernel

/// What an allow-list should hold on a day: `Admission`, asked about each card as a reader of one format sees it.
struct ListContents: Sendable, Equatable {
    /// The cards that open, keyed by their number as the reader writes it.
    private(set) var opening: [String: Card] = [:]
    /// Good cards that the reader cannot tell from another person's, or from one that does not open.
    private(set) var alike: [UUID] = []
    /// Good cards whose numbers lack bits that the reader sees.
    private(set) var tooShort: [UUID] = []
    /// Cards in the list that open only if the bits that their numbers lack are zeros.
    private(set) var doubtful: [UUID] = []

    /// Computes the list for a reader's format from all the cards of a school.
    init(of cards: [Card], as reader: CardFormat, withShortCodes: Bool = false, on day: Day) {
        for group in Dictionary(grouping: cards, by: \.number.low16).values {
            for card in group where Admission.fault(of: card, on: day) == nil {
                let format = withShortCodes ? reader.wholeOrShort(for: card.number) : reader
                // Reading a text back takes time, and matters only where another card could be meant.
                guard let text = format.write(card.number),
                    let seen = group.count == 1 ? card.number : format.read(text, as: format.notation ?? .hex)
                else {
                    tooShort.append(card.id)
                    continue
                }
                if case .opens(let meant) = Admission.of(seen, among: group, on: day) {
                    opening[text] = meant
                    if format.guessesZeros(of: card.number) { doubtful.append(card.id) }
                } else {
                    alike.append(card.id)
                }
            }
        }
        alike.sort()
        tooShort.sort()
        doubtful.sort()
    }
}
