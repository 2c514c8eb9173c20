/// How long the money on a child's account lasts, by what the family has lately paid for a school day.
///
/// Every page, alert and letter that says so gets it from here.
public struct MoneyForecast: Sendable, Equatable {
    /// Something bought at the canteen; several of one day and kind may be added up.
    public struct Purchase: Codable, Sendable, Equatable {
        public let day: Day
        /// What the family paid, without the budget's part and subsidies.
        public let share: Money
        public let isClassMeal: Bool

        public init(day: Day, share: Money, isClassMeal: Bool) {
            self.day = day
            self.share = share
            self.isClassMeal = isClassMeal
        }
    }

    /// How many of the latest days with purchases are averaged.
    public static let countedDays = 5
    /// Purchases of this many days ago, and older ones, say nothing about today's habits.
    public static let horizon = 30

    /// What the family pays for a school day: its share of the meals, and the buffet. Always above zero.
    public let dailyCost: Money
    /// The whole school days that the money pays for.
    public let schoolDays: Int
    /// What is lacking for the next day's meals with the class; nil if nothing is, or the family pays for none.
    public let shortfall: Money?

    /// Nil where the family has lately paid nothing.
    ///
    /// - Parameter free: what of the balance can be spent.
    public init?(free: Money, purchases: [Purchase], today: Day) {
        let recent: [Purchase] = purchases.filter {
            $0.day <= today && $0.day > today - Self.horizon && $0.share >= .zero && $0.share <= .mostWritten
        }
        var days: [[Purchase]] = Dictionary(grouping: recent, by: \.day).sorted { $0.key > $1.key }.map(\.value)
        // A today that has cost less than usual may not be over: a breakfast alone must not pass for a day.
        if let latest = days.first, latest.first?.day == today,
            latest.map(\.share).total < Self.average(of: days.dropFirst().prefix(Self.countedDays))
        {
            days.removeFirst()
        }
        let counted: ArraySlice<[Purchase]> = days.prefix(Self.countedDays)
        let classMeals: Money =
            counted.map { $0.filter(\.isClassMeal) }.first { !$0.isEmpty }?.map(\.share).total ?? .zero
        dailyCost = max(Self.average(of: counted), classMeals)
        guard dailyCost > .zero else { return nil }
        schoolDays = Int(max(.zero, free).kopecks / dailyCost.kopecks)
        shortfall = classMeals > .zero && free < classMeals ? classMeals - free : nil
    }

    private static func average(of days: ArraySlice<[Purchase]>) -> Money {
        guard !days.isEmpty else { return .zero }
        return Money(kopecks: days.joined().map(\.share).total.kopecks / Int64(days.count))
    }
}
