import Kernel

extension Money {
    /// As Russian documents spell a sum: «Пять тысяч семьсот девяносто три рубля 03 копейки».
    var inRussianWords: String {
        guard isPossible else { return description }
        let (roubles, rest) = absolute.kopecks.quotientAndRemainder(dividingBy: 100)
        var words = [Self.form(roubles, ("рубль", "рубля", "рублей"))]
        var left = roubles
        if roubles == 0 { words.insert("ноль", at: 0) }
        for (place, scale) in Self.scales.enumerated() {
            let group = left % 1000
            left /= 1000
            if group > 0 { words = Self.words(Int(group), isFeminine: place == 1) + [Self.form(group, scale)] + words }
        }
        let kopecks = ["\(rest < 10 ? "0" : "")\(rest)", Self.form(rest, ("копейка", "копейки", "копеек"))]
        let text = ((self < .zero ? ["минус"] : []) + words + kopecks).filter { !$0.isEmpty }.joined(separator: " ")
        return text.prefix(1).uppercased() + text.dropFirst()
    }

    private static let scales: [(String, String, String)] = [
        ("", "", ""), ("тысяча", "тысячи", "тысяч"), ("миллион", "миллиона", "миллионов"), ("миллиард", "миллиарда", "миллиардов"),
        ("триллион", "триллиона", "триллионов"),
    ]
    private static let units: [String] = [
        "", "один", "два", "три", "четыре", "пять", "шесть", "семь", "восемь", "девять", "десять", "одиннадцать", "двенадцать",
        "тринадцать", "четырнадцать", "пятнадцать", "шестнадцать", "семнадцать", "восемнадцать", "девятнадцать",
    ]
    private static let tens: [String] = [
        "", "", "двадцать", "тридцать", "сорок", "пятьдесят", "шестьдесят", "семьдесят", "восемьдесят", "девяносто",
    ]
    private static let hundreds: [String] = [
        "", "сто", "двести", "триста", "четыреста", "пятьсот", "шестьсот", "семьсот", "восемьсот", "девятьсот",
    ]

    /// Returns the Russian words for a number from 1 to 999.
    private static func words(_ number: Int, isFeminine: Bool) -> [String] {
        let last = number % 100 < 20 ? number % 100 : number % 10
        let unit = isFeminine && last == 1 ? "одна" : isFeminine && last == 2 ? "две" : units[last]
        return [hundreds[number / 100], tens[number % 100 / 10], unit]
    }

    private static func form(_ number: Int64, _ forms: (one: String, few: String, many: String)) -> String {
        if (11...14).contains(number % 100) { return forms.many }
        return number % 10 == 1 ? forms.one : (2...4).contains(number % 10) ? forms.few : forms.many
    }
}
