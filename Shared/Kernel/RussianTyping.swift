/// Short Russian words as they are typed in a hurry: with the other keyboard layout on, or in Latin letters that look the same.
public enum RussianTyping {
    /// The first reading of a word that is one of those expected, in lower case; nil when none is.
    ///
    /// `Н`, Latin `H` and `n`, and `y` (where «н» is on the keyboard) are all «н»; `З` is `3`.
    ///
    /// - Parameter isKnown: whether a reading, in lower case, is a word that is expected.
    public static func read(_ word: String, where isKnown: (String) -> Bool) -> String? {
        let typed = word.lowercased()
        let readings = [typed] + [twins, keys, sounds].map { table in String(typed.map { table[$0] ?? $0 }) }
        return readings.first(where: isKnown)
    }

    /// A code of Latin letters and digits as it may have been meant, in upper case and without spaces or a leading «№».
    ///
    /// First as typed, then by the keys that were pressed in the Russian layout, then with Latin letters for Cyrillic look-alikes.
    public static func latinSpellings(of code: String) -> [String] {
        let typed = code.drop { $0.isWhitespace || "№#".contains($0) }.filter { !$0.isWhitespace }.uppercased()
        var spellings: [String] = []
        for spelling in [typed, onLatinKeys(typed).uppercased(), withLatinTwins(typed)] where !spellings.contains(spelling) {
            spellings.append(spelling)
        }
        return spellings
    }

    /// What the same keys give in the Latin layout, in lower case: «Ф-12» is «a-12».
    public static func onLatinKeys(_ text: String) -> String { String(text.lowercased().map { latinKeys[$0] ?? $0 }) }

    /// What the same keys give in the Russian layout, in lower case: «<-12» and «,-12» are «б-12».
    public static func onRussianKeys(_ text: String) -> String { String(text.lowercased().map { keys[$0] ?? shiftedKeys[$0] ?? $0 }) }

    /// The text in upper case, with a Latin letter for every Cyrillic one that looks the same.
    public static func withLatinTwins(_ text: String) -> String { String(text.uppercased().map { latinTwins[$0] ?? $0 }) }

    private static let latinTwins = Dictionary(uniqueKeysWithValues: zip("АВЕКМНОРСТУХ", "ABEKMHOPCTYX"))
    private static let latinKeys = Dictionary(uniqueKeysWithValues: keys.map { ($0.value, $0.key) })
    /// The Latin signs on the keys of six capital Russian letters, and of «Ё».
    private static let shiftedKeys = Dictionary(uniqueKeysWithValues: zip("{}:\"<>~", "хъжэбюё"))

    /// Letters of the one alphabet that look like signs of the other, in either case.
    private static let twins: [Character: Character] = [
        "a": "а", "b": "в", "c": "с", "e": "е", "h": "н", "k": "к", "m": "м", "o": "о", "p": "р", "t": "т", "x": "х", "y": "у", "з": "3",
        "0": "о", "n": "п",
    ]
    /// The Russian letter on the same key as each Latin character.
    private static let keys = Dictionary(
        uniqueKeysWithValues: zip("qwertyuiop[]asdfghjkl;'zxcvbnm,.`", "йцукенгшщзхъфывапролджэячсмитьбюё"))
    /// The Russian letter that sounds like each Latin one.
    private static let sounds: [Character: Character] = [
        "a": "а", "b": "б", "c": "ц", "d": "д", "e": "е", "f": "ф", "g": "г", "h": "х", "i": "и", "k": "к", "l": "л", "m": "м", "n": "н",
        "o": "о", "p": "п", "r": "р", "s": "с", "t": "т", "u": "у", "v": "в", "z": "з",
    ]
}
