/// The kinds of meal a school serves, in the order of a day.
enum MealKind: String, Sendable, CaseIterable, Codable {
    case breakfast, secondBreakfast, lunch, snack, dinner, secondDinner

    /// English; shown through the catalogue.
    var title: String {
        switch self {
        case .breakfast: "Breakfast"
        case .secondBreakfast: "Second breakfast"
        case .lunch: "Lunch"
        case .snack: "Afternoon snack"
        case .dinner: "Dinner"
        case .secondDinner: "Second dinner"
        }
    }

    var position: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}
