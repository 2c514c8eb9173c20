import Foundation
import Kernel

extension Diet {
    /// Whether a dish has in it what this child must not eat, as far as its name and the kitchen's words tell.
    ///
    /// Words are compared by their beginnings, so that «орехи» finds «ореховый». Rather one dish too many is looked at than one too few: it is a
    /// hint to the cook and the family, and decides nothing.
    func isTouched(by dish: ImportMenu.Dish) -> Bool { isTouched(by: dish.name, dish.allergens) }

    /// The same of what the buffet sells, of which only the name is known.
    func isTouched(by name: String, _ allergens: String = "") -> Bool {
        guard kind == .allergy else { return false }
        let known = Self.stems(allergens) + Self.stems(name)
        return Self.stems(what).contains { stem in known.contains { $0.hasPrefix(stem) || stem.hasPrefix($0) } }
    }

    /// Words that name no allergen and are ignored.
    private static let fillers: Set<String> = [
        "все", "без", "или", "для", "при", "любые", "аллергия", "непереносимость", "нельзя", "продукты",
    ]

    private static func stems(_ text: String) -> [String] {
        text.folded.split { !$0.isLetter }.map(String.init)
            .filter { $0.count > 2 && !fillers.contains($0) }
            // Endings change: «рыба», «рыбы», «рыбный».
            .map { String($0.prefix(max(3, $0.count - ($0.count > 5 ? 2 : 1)))) }
    }
}
