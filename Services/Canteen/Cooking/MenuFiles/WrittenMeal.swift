import Kernel
import Tables

/// A meal as kitchens write it: «Обед», «2 завтрак», «Завтрак II», «Обед (1 смена)».
struct WrittenMeal: Sendable, Equatable {
    let kind: MealKind
    /// The shift, such as «1 смена»; empty if the text names none.
    let shift: String

    private static let ordinals = [
        "1": 1, "i": 1, "первый": 1, "первая": 1, "первой": 1, "2": 2, "ii": 2, "второй": 2, "вторая": 2, "3": 3, "iii": 3, "третья": 3,
    ]
    private static let fillers = ["й", "я", "ой", "ый", "ая", "для", "горячий", "комплексный", "уплотненный", "школьный"]

    init?(_ text: String) {
        // «2-й» and «1см» are a number and a word.
        var words = text.prefix(100).reduce(into: "") { $0 += $1.isNumber ? " \($1) " : String($1) }.foldedWords
            .filter { !Self.fillers.contains($0) }
        var shift = ""
        if let at = words.firstIndex(where: ["смена", "смены", "см"].contains) {
            let place = [at - 1, at + 1].first { words.indices.contains($0) && Self.ordinals[words[$0]] != nil }
            guard let place, let number = Self.ordinals[words[place]] else { return nil }
            shift = "\(number) смена"
            words.removeSubrange(min(at, place)...max(at, place))
        }
        let numbers = words.compactMap { Self.ordinals[$0] }
        guard numbers.count <= 1 else { return nil }
        switch (words.filter { Self.ordinals[$0] == nil }.joined(separator: " "), numbers.first ?? 1) {
        case ("завтрак", 1): kind = .breakfast
        case ("завтрак", 2): kind = .secondBreakfast
        case ("обед", 1): kind = .lunch
        case ("полдник", 1): kind = .snack
        case ("ужин", 1): kind = .dinner
        case ("ужин", 2), ("сонник", 1), ("поздний ужин", 1): kind = .secondDinner
        default: return nil
        }
        self.shift = shift
    }

    static func refusal(of text: String) -> Sentence {
        Sentence("«%@» is no meal: Завтрак, Второй завтрак, Обед, Полдник, Ужин or Второй ужин.", text)
    }
}

extension [DraftMeal] {
    /// Adds a dish to its meal, or begins the meal with it.
    mutating func add(_ dish: DraftDish, to kind: MealKind, ration: String, shift: String) {
        if let at = firstIndex(where: { ($0.kind, $0.ration, $0.shift) == (kind, ration, shift) }) {
            self[at].dishes.append(dish)
        } else {
            append(DraftMeal(kind: kind, ration: ration, shift: shift, dishes: [dish]))
        }
    }

    /// Returns the meals with each one that names no shift copied into every shift of its ration.
    ///
    /// A child eats the meals of one shift, so beside «Обед (1 смена)» a plain «Завтрак» must belong to that shift too.
    /// A kind of meal that some shift already has is not copied.
    func spreadOverShifts(noting account: inout CellAccount) -> [DraftMeal] {
        flatMap { meal -> [DraftMeal] in
            let others = filter { $0.ration == meal.ration && !$0.shift.isEmpty }
            guard meal.shift.isEmpty, !others.isEmpty, !others.contains(where: { $0.kind == meal.kind }) else { return [meal] }
            let shifts = Set(others.map(\.shift)).sorted()
            account.guess(Sentence("A meal that names no shift is served in: %@.", shifts.joined(separator: ", ")))
            return shifts.map { DraftMeal(kind: meal.kind, ration: meal.ration, shift: $0, dishes: meal.dishes) }
        }
    }
}
