import Web

/// The points of a class's days as a small bar chart, in the coordinates of the partial `planning/difficulty`.
struct DifficultyChart: Encodable, Sendable, Equatable {
    struct Bar: Encodable, Sendable, Equatable {
        let day: String
        let points: Int
        let middle: Int
        let top: Int
        let height: Int
        let isLight: Bool
    }

    private static let width: Int = 120
    private static let baseline: Int = 48
    private static let tallest: Double = 33

    let name: String
    let address: String?
    /// The weekly lessons against their limit: `29 из 29 ч`.
    let hours: String
    let hasLightDay: Bool
    let bars: [Bar]
    /// What the bars show, for a screen reader.
    let label: String

    init(_ measures: ClassMeasures, _ words: WeekWords, address: String? = nil) {
        let visit: Visit = words.visit
        let most: Double = max(1, measures.days.map(\.points).max() ?? 0)
        self.address = address
        name = words.classes([measures.id])
        hours = visit.tr("%@ of %@ h", measures.weeklyLessons, measures.weeklyLimit)
        hasLightDay = measures.hasLightDay
        bars = measures.days.enumerated().map { place, day in
            let height: Int = Int((day.points / most * Self.tallest).rounded())
            return Bar(
                day: visit.format.shortWeekday(day.weekday), points: Int(day.points.rounded()),
                middle: Self.width * (2 * place + 1) / (2 * measures.days.count), top: Self.baseline - height, height: height,
                isLight: day.isLight)
        }
        let days: [String] = zip(measures.days, bars).map { "\(visit.format.weekday(number: $0.weekday)) \($1.points)" }
        label = visit.tr("Points of difficulty: %@", days.joined(separator: ", "))
    }
}
