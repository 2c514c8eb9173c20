import Kernel

/// A first name in the two Russian cases that the home page needs: «Весь день Маши», «Егору, на понедельник».
///
/// A case is nil where the spelling does not settle it; the sentence is then built without it.
struct GivenName: Equatable {
    private(set) var genitive: String?
    private(set) var dative: String?

    /// Stems that lose or change a letter.
    private static let stems = ["Пётр": "Петр", "Павел": "Павл", "Лев": "Льв"]
    /// The names in «-ия» whose dative ends in «-ии». Others may stress the ending: «Алие», not «Алии».
    private static let unstressedInIya: Set<String> = [
        "Агния", "Амалия", "Амелия", "Анастасия", "Аполлинария", "Валерия", "Виктория", "Виталия", "Евгения", "Евдокия", "Есения",
        "Клавдия", "Ксения", "Лидия", "Лилия", "Мария", "Мелания", "Наталия", "Оливия", "София", "Стефания", "Таисия", "Эмилия", "Юлия",
    ]
    private static let letters = Set("абвгдеёжзийклмнопрстуфхцчшщъыьэюя")
    private static let consonants = Set("бвгджзклмнпрстфхцчшщ")

    init(_ name: String, _ gender: Gender?) {
        let word = Array(name.lowercased())
        // One Russian word with one capital: the parts of a double name follow rules of their own.
        guard word.count > 2, word.allSatisfy(Self.letters.contains), name.dropFirst().allSatisfy(\.isLowercase) else { return }
        let last = word[word.count - 1]
        let before = word[word.count - 2]
        let stem = String(name.dropLast())
        switch last {
        case "а" where Self.consonants.contains(before):
            (genitive, dative) = (stem + ("гкхжшчщ".contains(before) ? "и" : "ы"), stem + "е")
        case "я" where before == "и":
            (genitive, dative) = (stem + "и", Self.unstressedInIya.contains(name) ? stem + "и" : nil)
        case "я": (genitive, dative) = (stem + "и", stem + "е")
        case "ь" where name == "Любовь": (genitive, dative) = (stem + "и", stem + "и")
        case "й" where gender == .male, "ь" where gender == .male: (genitive, dative) = (stem + "я", stem + "ю")
        case _ where gender == .male && Self.consonants.contains(last):
            // «Санёк» loses a vowel and «Айбек» keeps it.
            guard !["ёк", "ек", "ок", "ец"].contains(where: name.hasSuffix) else { return }
            let stem = Self.stems[name] ?? name
            (genitive, dative) = (stem + "а", stem + "у")
        default: break
        }
    }
}
