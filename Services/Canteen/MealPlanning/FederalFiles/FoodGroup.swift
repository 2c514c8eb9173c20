import Kernel

/// The group of pupils that a federal menu file is for. The end of the file's name tells the group.
enum FoodGroup: String, Sendable, CaseIterable {
    case primary = "-sm"
    case main = ""
    case senior = "-ss"

    init(grade: Int) { self = grade <= 4 ? .primary : grade <= 9 ? .main : .senior }

    /// A grade in the middle of the group, used to choose its meals.
    var grade: Int {
        switch self {
        case .primary: 3
        case .main: 6
        case .senior: 10
        }
    }

    /// The group's age range, as the federal form of a cyclic menu words it.
    var ages: String {
        switch self {
        case .primary: "7-11 лет"
        case .main: "11-15 лет"
        case .senior: "15-18 лет"
        }
    }

    /// The served meals that pupils of this group eat.
    func meals(of served: [MenuOfDay.Served]) -> [PublishedMeal] { Eater(grade: grade).meals(of: served).map(\.meal) }
}
