import Foundation
import Kernel
import Web

/// A dish or a product of the buffet.
protocol Food {
    var name: String { get }
    /// The allergens as the kitchen wrote them: «молоко, глютен», or «нет» for none. Empty until checked.
    var allergens: String { get }
}

extension PublishedDish: Food {}
extension Product: Food {}

extension Food {
    var isChecked: Bool { !allergens.allSatisfy { $0.isWhitespace || $0 == "?" } }

    /// Whether the kitchen has checked the food and found no allergen.
    var isFreeOfAllergens: Bool {
        isChecked
            && ["", "нет", "нет аллергенов", "без аллергенов", "отсутствуют", "no", "none"].contains(
                allergens.foldedWords.joined(separator: " "))
    }

    /// Returns the allergens as a phrase, «содержит: молоко» or «аллергенов нет»; nil if they were never checked.
    func contents(_ visit: Visit) -> String? {
        guard isChecked else { return nil }
        return isFreeOfAllergens ? visit.tr("no allergens") : visit.tr("contains: %@", allergens)
    }
}

/// A warning about a dish or product for a child with allergies.
///
/// It is a hint to the cook, the cashier and the family, and blocks no sale.
enum AllergyWarning: Sendable, Equatable {
    /// The food's name or allergens match these allergies of the child.
    case matches([String])
    /// No allergy matches, but nobody has checked the food's allergens.
    case notChecked

    /// Nil for a child without allergies, and for food that was checked and matches none.
    init?(_ food: some Food, for diets: [Diet]) {
        guard diets.contains(where: { $0.kind == .allergy }) else { return nil }
        let matching = diets.filter { $0.isTouched(by: food) }.map(\.what)
        guard !matching.isEmpty || !food.isChecked else { return nil }
        self = matching.isEmpty ? .notChecked : .matches(matching)
    }

    func tag(_ visit: Visit) -> Tag {
        switch self {
        case .matches(let allergies): .alarm(visit.tr("allergy: %@", allergies.joined(separator: ", ")))
        case .notChecked: .wait(visit.tr("allergens not checked"))
        }
    }
}

/// The meals and products that a till marks for one child, by the identifiers under which they are sold.
struct AllergyMarks: Sendable, Equatable {
    /// The products that match an allergy, and the meals with such a dish.
    private(set) var allergic: [UUID] = []
    /// The products, and the meals with a dish, that match no allergy but were never checked.
    private(set) var unchecked: [UUID] = []

    init(for diets: [Diet], meals: [MenuOfDay.Served], products: [Product]) {
        guard diets.contains(where: { $0.kind == .allergy }) else { return }
        for one in meals { note(one.id, one.meal.dishes.compactMap { AllergyWarning($0, for: diets) }) }
        for product in products { note(product.id, [AllergyWarning(product, for: diets)].compactMap(\.self)) }
    }

    private mutating func note(_ id: UUID, _ warnings: [AllergyWarning]) {
        if warnings.contains(where: { $0 != .notChecked }) { allergic.append(id) }
        if warnings.contains(.notChecked) { unchecked.append(id) }
    }
}

extension Diet {
    /// Whether a dish or product matches this allergy, judging by its name and its listed allergens.
    ///
    /// Words are compared by their beginnings, so that «орехи» finds «ореховый». It errs towards one warning too many.
    func isTouched(by food: some Food) -> Bool {
        guard kind == .allergy else { return false }
        let own = Self.words(what)
        let its = Self.words(food.name) + (food.isFreeOfAllergens ? [] : Self.words(food.allergens))
        let known = its.map(Self.stem)
        if own.map(Self.stem).contains(where: { stem in known.contains { $0.hasPrefix(stem) || stem.hasPrefix($0) } }) { return true }
        func has(_ words: [String], anyOf beginnings: [String]) -> Bool {
            words.contains { word in beginnings.contains { word.hasPrefix($0) } }
        }
        return Self.families.contains { has(own, anyOf: $0.names) && has(its, anyOf: $0.names + $0.foods) }
    }

    /// The commonest allergens: the beginnings of their names, and of foods that are made of them.
    private static let families: [(names: [String], foods: [String])] = [
        (
            ["молок", "молоч", "лактоз", "казеин"],
            ["кисломол", "йогурт", "сыр", "кефир", "творо", "сметан", "сливк", "сливоч", "ряженк", "сгущ", "морожен"]
        ),
        (
            ["глютен", "клейковин", "целиак"],
            ["пшени", "ржан", "ячме", "ячне", "перлов", "манн", "хлеб", "батон", "булк", "булоч", "макарон"]
        ),
        (["яйц", "яиц", "яич"], ["омлет", "майонез"]),
        (["орех"], ["арахис", "миндал", "фундук", "кешью", "фисташ"]),
        (["рыб"], ["минта", "треск", "горбуш", "сельдь", "сельди", "лосос", "хек"]),
        (["цитрус"], ["апельсин", "мандарин", "лимон", "грейпфрут"]),
    ]

    /// Words that name no allergen and are ignored.
    private static let fillers: Set<String> = [
        "все", "без", "или", "для", "при", "любые", "аллергия", "непереносимость", "нельзя", "продукты",
    ]

    private static func words(_ text: String) -> [String] {
        text.folded.split { !$0.isLetter }.map(String.init).filter { $0.count > 2 && !fillers.contains($0) }
    }

    /// A word without its ending, which changes: «рыба», «рыбы», «рыбный».
    private static func stem(_ word: String) -> String { String(word.prefix(max(3, word.count - (word.count > 5 ? 2 : 1)))) }
}
