import Foundation
import Kernel
import Web

/// A dish or a product of the buffet.
protocol Food {
    var name: String { get }
    /// The kitchen's label: «молоко, глютен», or «нет» for none. It is empty until somebody has checked the food.
    var allergens: String { get }
}

extension PublishedDish: Food {}
extension Product: Food {}

extension Food {
    var label: FoodLabel { FoodLabel(allergens) }
}

/// What a kitchen says of a food's allergens.
struct FoodLabel: Sendable {
    /// The label of a food without allergens.
    static let none: String = "нет"
    /// The length holds every word of the list, and as many again of the kitchen's own.
    static let maximumLength: Int = 400

    let text: String
    let reading: AllergenWords
    /// Whether the kitchen has checked the food and found no allergen.
    let isFree: Bool

    /// Whether the label has no word. A dash may mean «none» as well as «not filled in».
    var isMissing: Bool { !text.contains { $0.isLetter || $0.isNumber } }
    /// Whether the label says in full which allergens the food has. One that is not understood leaves the food unchecked.
    var isChecked: Bool { isFree || reading.isWhole && !text.contains("?") }

    init(_ text: String) {
        let words: String = text.foldedWords.joined(separator: " ")
        self.text = text
        isFree = Self.denials.contains(words) && !text.contains("?")
        reading = AllergenWords(food: isFree ? "" : text)
    }

    /// Returns a label that warns of all that this one and another warn of.
    func adding(_ other: FoodLabel) -> FoodLabel {
        let added: [String] =
            other.reading.allergens.filter { !reading.allergens.contains($0) }.map(\.word)
            + other.reading.unknown.filter { !reading.unknown.contains($0) }
        guard !added.isEmpty else { return self }
        return isFree || isMissing ? other : FoodLabel(([text] + added).joined(separator: ", "))
    }

    private static let denials: Set<String> = [
        none, "нет аллергенов", "аллергенов нет", "без аллергенов", "не содержит", "отсутствуют", "no", "none",
    ]

    /// Returns «содержит: молоко» or «аллергенов нет»; nil for a missing label.
    ///
    /// - Parameter isWarned: whether the page warns its child of the food. Beside a warning no food is called free of allergens.
    func contents(isWarned: Bool = false, _ visit: Visit) -> String? {
        if isFree { return isWarned ? nil : visit.tr("no allergens") }
        guard !isMissing else { return nil }
        return isChecked ? visit.tr("contains: %@", text) : visit.tr("the label says: %@", text)
    }

    /// Returns what tells the kitchen that the food counts as unchecked, and why; nil for a checked food.
    func flaw(_ visit: Visit) -> String? {
        guard !isChecked else { return nil }
        guard !reading.unknown.isEmpty else { return visit.tr("allergens not checked") }
        return visit.tr("not checked: the list lacks «%@»", reading.unknown.joined(separator: ", "))
    }
}
