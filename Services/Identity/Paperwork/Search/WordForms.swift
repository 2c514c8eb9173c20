/// Recognises the inflected forms of words and names. All texts are folded.
enum WordForms {
    private static let vowels: Set<Character> = Set("аеиоуыэюяьй")
    /// What may follow the vowels of a case's ending, the longest first.
    private static let caseEndings: [String] = ["му", "го", "ми", "м", "х"]
    /// The given names that lose or change a letter before an ending, with the stems that they have then.
    private static let changedStems: [String: String] = ["павел": "павл", "лев": "льв"]
    private static let englishEndings: Set<String> = ["s", "es", "d", "ed", "ing"]

    /// Returns whether a typed word is a form of a name: «иванову» of «иванов», «марья» of «мария».
    static func isForm(_ typed: String, ofName name: String) -> Bool {
        ending(of: typed, after: name).map { isCaseEnding($0, among: caseEndings) } ?? (changedName(in: typed) == name)
    }

    /// Returns the name of which a typed word is a form with a changed stem: «павел» for «павла», but not for «павлов».
    static func changedName(in typed: String) -> String? {
        changedStems.first { _, stem in ["а", "у", "е", "ом"].contains { typed == stem + $0 } }?.key
    }

    /// Returns whether a typed word is a form of a common word: «звонков» of «звонки», «cards» of «card».
    static func isForm(_ typed: String, ofWord word: String) -> Bool {
        guard let ending = ending(of: typed, after: word) else { return false }
        // «Иванов» is no form of «Иван», so only common words have the plural's «-ов».
        return englishEndings.contains(ending) || isCaseEnding(ending, among: caseEndings + ["в"])
    }

    /// Returns the beginning that a typed word shares with every name of which it is a regular form or a beginning.
    static func root(of typed: String) -> String {
        let bare: Substring = typed.dropLast(caseEndings.first(where: typed.hasSuffix)?.count ?? 0)
        return stem(of: bare.count < 2 ? typed : String(bare))
    }

    private static func stem(of word: String) -> String {
        var stem: Substring = word[...]
        while stem.count > 2, let last = stem.last, vowels.contains(last) { stem.removeLast() }
        return String(stem)
    }

    private static func ending(of typed: String, after word: String) -> String? {
        guard typed.unicodeScalars.first == word.unicodeScalars.first else { return nil }
        let stem: String = stem(of: word)
        return typed.hasPrefix(stem) ? String(typed.dropFirst(stem.count)) : nil
    }

    private static func isCaseEnding(_ ending: String, among closings: [String]) -> Bool {
        let rest: Substring = ending.drop(while: vowels.contains)
        let count: Int = ending.count - rest.count
        return count <= 3 && (rest.isEmpty || count > 0 && closings.contains(String(rest)))
    }
}
