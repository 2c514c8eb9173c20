import Events
import Foundation
import Kernel

/// A category of free meals as a list writes it: in full, in another case, or abbreviated.
struct WrittenCategory {
    /// The stems of its telling words. Words for the same ground have one stem.
    private let stems: Set<String>
    private let words: [String]
    private let text: String

    /// Abbreviations and phrases, as folded words; a longer one stands before its beginning.
    private static let phrases: [(words: String, stem: String)] = [
        ("м д с", "многод"), ("м д", "многод"), ("мд", "многод"), ("мн дет", "многод"), ("мн д", "многод"),
        ("мнд", "многод"), ("м дет", "многод"), ("мн семья", "многод"), ("м о", "малоим"), ("м об", "малоим"),
        ("м обесп", "малоим"), ("м и", "малоим"), ("м им", "малоим"), ("инв", "инвали"),
        ("ограниченными возможностями здоровья", "овз"), ("ограниченные возможности здоровья", "овз"),
        ("специальной военной операции", "сво"), ("трудной жизненной ситуации", "тжс"),
        ("трудная жизненная ситуация", "тжс"), ("социально опасном положении", "соп"),
    ]
    private static let beginnings: [(beginning: String, stem: String)] = [
        ("малооб", "малоим"), ("сирот", "сирот"), ("опек", "опек"), ("подопечн", "опек"),
    ]
    private static let grounds: Set<String> = Set(phrases.map(\.stem) + beginnings.map(\.stem))
    /// Beginnings of the words that tell no two categories apart.
    private static let fillers: [String] = [
        "сем", "дет", "реб", "обуча", "учащ", "учени", "категор", "списо", "класс", "чел", "льгот", "питан", "бесплат",
    ]
    private static let negations: Set<String> = ["не", "без", "нет", "кроме"]

    init(_ text: String) {
        self.text = text
        words = String(text.prefix(400)).foldedWords
        var line: String = " " + words.joined(separator: " ") + " "
        for phrase in Self.phrases {
            line = line.replacingOccurrences(of: " \(phrase.words) ", with: " \(phrase.stem) ")
        }
        let telling: [String] = line.split(separator: " ").map(String.init).filter { word in
            guard !Self.negations.contains(word) else { return true }
            return word.count > 2 && Int(word) == nil && !Self.fillers.contains(where: word.hasPrefix)
        }
        stems = Set(
            telling.map { word in Self.beginnings.first { word.hasPrefix($0.beginning) }?.stem ?? String(word.prefix(6))
            })
    }

    /// Whether it says that there is no category: nothing, a dash, «нет», «платно».
    var meansNone: Bool {
        guard !words.isEmpty else { return text.allSatisfy { "-–— ".contains($0) } }
        return meansPaying || ["нет", "0", "не имеет", "отсутствует"].contains(words.joined(separator: " "))
    }

    /// Whether it says that the family pays, under whatever title it stands.
    var meansPaying: Bool {
        let phrases: [String] = [
            "нет льготы", "нет льгот", "без льготы", "без льгот", "без категории", "платно", "платное", "платник",
            "платники", "платное питание", "родительская плата", "за родительскую плату",
        ]
        return phrases.contains(words.joined(separator: " "))
    }

    /// Whether it says that there is a category, but not which.
    var meansYes: Bool { ["+", "да", "есть", "имеется"].contains(text.foldedLine) }

    /// Whether it has no word that could name a category, like «5 класс» or «Список детей».
    var tellsNothing: Bool { stems.isEmpty }

    /// Whether it only divides the school: «1-4 классы», «2 смена».
    var namesGradesOnly: Bool {
        words.allSatisfy { Int($0) != nil || $0 == "е" || $0 == "смена" || $0.hasPrefix("класс") }
    }

    /// Whether it has one of the usual grounds, whether the school has a category for it or not.
    var namesGround: Bool { !stems.isDisjoint(with: Self.grounds) }

    /// Whether it is nothing but such grounds: «опека», but not «Справка органа опеки».
    var isGround: Bool { !stems.isEmpty && stems.isSubset(of: Self.grounds) }

    /// Whether it is denied or asked about: «не многодетная», «ОВЗ?».
    var isDoubted: Bool { text.contains("?") || !stems.isDisjoint(with: Self.negations) }

    /// Returns the only category that has all of its words; nil where that is not sure.
    ///
    /// For example, «многодетная семья» and «м/д» find «Дети из многодетных семей».
    func one(of categories: [MealCategory]) -> MealCategory? {
        guard !text.contains("?") else { return nil }
        if let exact = categories.first(where: { $0.title.foldedWords == words }) { return exact }
        guard !stems.isEmpty else { return nil }
        var fitting: [MealCategory] = categories.filter { WrittenCategory($0.title).stems == stems }
        if fitting.isEmpty {
            fitting = categories.filter { category in
                let title = WrittenCategory(category.title)
                // «ОВЗ» is not «ОВЗ на дому», and «инвалиды» are not «ОВЗ, кроме инвалидов».
                return category.kind == .document && !title.isDoubted && stems.isSubset(of: title.stems)
            }
        }
        return fitting.count == 1 ? fitting.first : nil
    }

    /// Returns the categories whose titles it has among other words, as the title of a whole list may.
    func mentioned(of categories: [MealCategory]) -> [MealCategory] {
        categories.filter { category in
            let own: Set<String> = WrittenCategory(category.title).stems
            return !own.isEmpty && own.isSubset(of: stems)
        }
    }
}
