/// Russian nouns whose last «о» or «е» comes and goes with the ending: «танец» and «танцы», «кружок» and «кружки».
///
/// Postgres's stemmer only cuts endings off, so it gives such a noun two stems. A search asks for the other one as well.
enum FleetingVowels {
    private static let vowels = Set("аеиоуыэюя")
    /// The case endings of nouns, the longest first.
    private static let endings = [
        "ами", "ями", "ах", "ях", "ам", "ям", "ов", "ев", "ей", "ом", "ем", "ой", "а", "я", "у", "ю", "ы", "и", "е", "о",
    ]
    /// The letters that end a stem with a fleeting vowel. «Т» is left out: «карты» would find «карета».
    private static let finals = Set("кцнлмр")
    /// Nouns of one syllable, with the stem of their other forms. No rule tells them from «хор» or «дом».
    private static let short = [
        "день": "дн", "лев": "льв", "лед": "льд", "лен": "льн", "лоб": "лб", "мох": "мх", "пень": "пн", "пес": "пс", "рот": "рт",
        "сон": "сн", "шов": "шв",
    ]

    /// Terms of a `tsquery` that find the forms of a folded word with its other stem; empty where it can have none.
    static func otherForms(of word: String) -> [String] {
        // The stemmer leaves a word of one syllable whole, so each form is named.
        if let stem = short[word] { return endings.map { stem + $0 } }
        guard let ending = endings.first(where: word.hasSuffix) else { return withoutVowel(Array(word)) }
        let stem = String(word.dropLast(ending.count))
        if let noun = short.first(where: { $0.value == stem }) { return [noun.key] + endings.map { stem + $0 } }
        return withVowel(Array(stem))
    }

    /// Returns a word's stems without its fleeting vowel: «танец» gives «танц», «конек» also «коньк», «боец» «бойц».
    private static func withoutVowel(_ word: [Character]) -> [String] {
        let letters = word.last == "ь" ? word.dropLast() : word[...]
        guard let final = letters.last, finals.contains(final), let vowel = letters.dropLast().last else { return [] }
        let root = letters.dropLast(2)
        guard "оея".contains(vowel), let before = root.last, root.contains(where: vowels.contains) else { return [] }
        let links = vowels.contains(before) ? ["й"] : vowel == "е" ? ["", "ь"] : vowel == "о" ? [""] : []
        // Words grow from the suffixes «-ок» and «-ец»: «танцевальный». Another short stem begins strangers: «набор», «наброски».
        let rest = "кц".contains(final) ? ":*" : ""
        return links.map { "\(String(root))\($0)\(final)\(rest)" }
    }

    /// Returns a stem's forms with a fleeting vowel: «кружк» gives «кружок» and «кружек», «огн» also «огонь».
    private static func withVowel(_ stem: [Character]) -> [String] {
        guard let final = stem.last, finals.contains(final), let before = stem.dropLast().last, !vowels.contains(before) else { return [] }
        let isLinked = "ьй".contains(before)
        let root = String(stem.dropLast(isLinked ? 2 : 1))
        guard root.contains(where: vowels.contains) else { return [] }
        // No «о» before «р»: «игры» would find «Игорь».
        let fleeting = before == "й" ? ["е", "я"] : isLinked || final == "р" ? ["е"] : ["е", "о"]
        let forms = fleeting.map { "\(root)\($0)\(final)" }
        return "нл".contains(final) ? forms + forms.map { $0 + "ь" } : forms
    }
}
