import Foundation
import Kernel

/// A food that diets commonly exclude. Its fixed words name nobody, so a caterer's office may read them (CT-10).
struct KnownFood: Sendable {
    /// How an allergy to it is written.
    let name: String
    /// How a diet that excludes it is written.
    let without: String
    let beginnings: [String]

    private static let all: [KnownFood] = [
        KnownFood(name: "молоко", without: "без молока", beginnings: ["молок", "молоч"]),
        KnownFood(name: "лактоза", without: "без лактозы", beginnings: ["лактоз"]),
        KnownFood(name: "глютен", without: "без глютена", beginnings: ["глютен", "клейковин", "целиак"]),
        KnownFood(name: "яйца", without: "без яиц", beginnings: ["яйц", "яиц", "яич"]),
        KnownFood(name: "орехи", without: "без орехов", beginnings: ["орех"]),
        KnownFood(name: "арахис", without: "без арахиса", beginnings: ["арахис"]),
        KnownFood(name: "рыба", without: "без рыбы", beginnings: ["рыб"]),
        KnownFood(name: "цитрусовые", without: "без цитрусовых", beginnings: ["цитрус"]),
        KnownFood(name: "сахар", without: "без сахара", beginnings: ["сахар"]),
        KnownFood(name: "свинина", without: "без свинины", beginnings: ["свинин"]),
        KnownFood(name: "мясо", without: "без мяса", beginnings: ["мяс"]),
    ]
    private static let denials: Set<String> = ["без", "нельзя", "непереносимость", "аллергия", "исключить"]
    private static let fillers: Set<String> = ["и", "или", "на", "у", "все", "любые", "продукты", "диета", "питание"]

    /// Returns the fixed words for the foods that a text excludes, and whether the text says nothing else.
    ///
    /// A diet may also name what is allowed. So its food counts only after a denial, with no unknown word between them.
    static func excluded(by words: [String], isAllergy: Bool) -> (names: [String], isWhole: Bool) {
        var names: [String] = []
        var isWhole: Bool = true
        var isDenied: Bool = false
        for word in words where !fillers.contains(word) {
            if denials.contains(word) {
                isDenied = true
                continue
            }
            let isPrefixed: Bool = word.hasPrefix("без")
            let root: String = isPrefixed ? String(word.dropFirst(3)) : word
            let food: KnownFood? = all.first { $0.beginnings.contains { root.hasPrefix($0) } }
            if let food, isAllergy || isDenied || isPrefixed || root.hasPrefix("целиак") {
                names.append(isAllergy ? food.name : food.without)
            } else {
                isWhole = false
                isDenied = false
            }
        }
        return (names, isWhole && !names.isEmpty)
    }
}
