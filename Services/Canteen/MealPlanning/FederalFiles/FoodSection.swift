import Foundation

/// The column «Раздел» of the federal forms of a menu.
enum FoodSection {
    /// Keywords by section: the first entry that matches a dish's name wins, and no match means the main course.
    private static let words: [(words: [String], section: String, atBreakfast: String)] = [
        (["хлеб", "батон"], "хлеб бел.", "хлеб"), (["ржан", "черн"], "хлеб черн.", "хлеб"),
        (["чай", "кофе", "какао", "кисель", "компот", "сок", "напиток", "морс", "вода"], "напиток", "гор.напиток"),
        (["йогурт", "кефир", "ряженка", "снежок"], "кисломол.", "кисломол."),
        (["яблок", "груш", "банан", "мандарин", "апельсин", "фрукт"], "фрукты", "фрукты"),
        (["салат", "винегрет", "огур", "помидор", "икра"], "закуска", "закуска"),
        (["суп", "борщ", "щи", "рассольник", "уха", "солянка", "свекольник"], "1 блюдо", "гор.блюдо"),
        (["рассыпчат", "макарон", "пюре", "рис отварной", "гарнир", "картофель отварной"], "гарнир", "гарнир"),
        (["булоч", "пирог", "пирож", "печенье", "вафл", "кекс"], "булочное", "булочное"),
        (["сгущ", "джем", "повидл", "мёд", "мед", "конфет"], "сладкое", "сладкое"),
    ]

    /// The sections of the federal forms, offered while the kitchen types.
    static let usual = Set(words.flatMap { [$0.section, $0.atBreakfast] } + ["2 блюдо"]).sorted()

    /// The school's own section, or else a guess from the dish's name.
    static func of(_ dish: PublishedDish, in meal: MealKind) -> String { dish.section.isEmpty ? of(dish.name, in: meal) : dish.section }

    static func of(_ dish: String, in meal: MealKind) -> String {
        let dish = dish.lowercased()
        if dish.contains("хлеб"), dish.contains("ржан") { return meal == .breakfast ? "хлеб" : "хлеб черн." }
        let isMorning = meal == .breakfast
        let first = words.first { entry in
            entry.words.contains { word in
                dish.split(whereSeparator: { !$0.isLetter }).contains { $0.hasPrefix(word) } || word.contains(" ") && dish.contains(word)
            }
        }
        return first.map { isMorning ? $0.atBreakfast : $0.section } ?? (isMorning ? "гор.блюдо" : "2 блюдо")
    }
}
