public import Events
public import Foundation
public import Kernel
public import Postgres

/// How long the money on a child's account lasts. Every page, alert and letter that says so gets it from here.
///
/// A school day costs the larger of its ordered meals and his usual meals, plus his usual buffet. The money first pays the dues and
/// what is left of today's orders, and then the school days from tomorrow on.
public struct MoneyForecast: Sendable, Equatable {
    /// Something bought at the canteen.
    public struct Purchase: Sendable, Equatable {
        fileprivate let day: Day
        fileprivate let isClassMeal: Bool
        /// What the family paid for the meals in it, before any refund.
        fileprivate let charged: Money
        fileprivate let meals: Money
        fileprivate let buffet: Money

        /// - Parameters:
        ///   - share: what the family paid, without the budget's part and subsidies.
        ///   - buffet: the price of the buffet's goods in it.
        ///   - refunded: what the family got back.
        public init(day: Day, share: Money, buffet: Money = .zero, refunded: Money = .zero, isClassMeal: Bool) {
            let paid: Money = MoneyForecast.possible(share)
            let left: Money = max(.zero, paid - MoneyForecast.possible(refunded))
            self.day = day
            self.isClassMeal = isClassMeal
            self.buffet = min(left, MoneyForecast.possible(buffet))
            charged = max(.zero, paid - MoneyForecast.possible(buffet))
            meals = left - self.buffet
        }
    }

    /// What a child has lately bought, what is ordered for him, and on which days he eats at school.
    public struct Diner: Sendable {
        fileprivate let purchases: [Purchase]
        fileprivate let orders: [OrderedMeals]
        fileprivate let eats: @Sendable (Day) -> Bool

        /// By default he has bought and ordered nothing, and his school has no calendar.
        public init(
            purchases: [Purchase] = [], orders: [OrderedMeals] = [], calendar: SchoolDays = SchoolDays(), schoolClass: UUID? = nil,
            pupil: UUID? = nil
        ) {
            self.purchases = purchases
            self.orders = orders
            eats = { calendar.eats(on: $0, in: schoolClass, pupil: pupil) && orders.holding(on: $0)?.isAway != true }
        }

        /// Reads his school's calendar, unless he has neither bought nor ordered anything.
        ///
        /// - Parameter purchases: prices his latest purchases by the rights to free meals of a day, which is his next one at school.
        public init(
            pupil: UUID, of schoolClass: UUID?, at school: UUID, orders: [OrderedMeals], today: Day, in tx: borrowing Transaction,
            purchases: (Day) -> [Purchase]
        ) throws {
            let asOfTomorrow: [Purchase] = purchases(today + 1)
            guard !asOfTomorrow.isEmpty || orders.contains(where: { $0.share > .zero }) else {
                self.init()
                return
            }
            let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
            let ahead: ClosedRange<Day> = (today + 1)...(today + MoneyForecast.horizon)
            let next: Day = ahead.first { calendar.eats(on: $0, in: schoolClass, pupil: pupil) } ?? today + 1
            self.init(
                purchases: next == today + 1 ? asOfTomorrow : purchases(next), orders: orders, calendar: calendar, schoolClass: schoolClass,
                pupil: pupil)
        }

        fileprivate func ordered(on day: Day) -> Money { MoneyForecast.possible(orders.holding(on: day)?.share ?? .zero) }
    }

    /// A coming school day that the money pays for.
    public struct PaidDay: Sendable, Equatable {
        public let day: Day
        /// What is left at its end.
        public let left: Money
    }

    /// How many of the latest days with purchases are averaged.
    public static let countedDays: Int = 5
    /// Purchases of this many days ago, and older ones, say nothing about today's habits.
    public static let horizon: Int = 30
    /// Of money that lasts more school days than this, neither their number nor a date is told.
    private static let mostSchoolDays: Int = 100

    /// What the family pays for the next school day that costs anything. Always above zero.
    public let dailyCost: Money
    /// The whole school days that the money pays for; at most one more than a hundred.
    public let paidDays: [PaidDay]
    /// Whether the money lasts for months, so that no last day is told.
    public let lastsLong: Bool
    /// What is lacking for the next school day's ordered meals or those with the class; nil if nothing is.
    public let shortfall: Money?

    public var schoolDays: Int { lastsLong ? Self.mostSchoolDays + 1 : paidDays.count }
    /// The last school day that the money pays for; nil if it pays for none, or lasts long.
    public var lastDay: Day? { lastsLong ? nil : paidDays.last?.day }

    /// Nil where no coming school day costs the family anything.
    ///
    /// - Parameters:
    ///   - free: what of the balance can be spent.
    ///   - dues: the trips and services that wait for money.
    public init?(free: Money, dues: [UnpaidDue] = [], of diner: Diner, today: Day) {
        guard !diner.purchases.isEmpty || !diner.orders.isEmpty else { return nil }
        let usual: Habit = Habit(diner.purchases, today: today)
        let eatenToday: Money = diner.purchases.filter { $0.day == today }.map(\.charged).total
        let restOfToday: Money = diner.eats(today) ? max(.zero, diner.ordered(on: today) - eatenToday) : .zero
        let days: [Day] = Array(((today + 1)...(today + 366)).lazy.filter(diner.eats).prefix(Self.mostSchoolDays + 1))
        let costs: [Money] = days.map { max(diner.ordered(on: $0), usual.meals) + usual.buffet }
        guard let next = days.first, let firstCost = costs.first(where: { $0 > .zero }) else { return nil }
        let owed: [UnpaidDue] = dues.filter { $0.isOwed(on: today) }
        var left: Money = max(.zero, free - owed.map(\.amount).total - restOfToday)
        var paid: [PaidDay] = []
        for (day, cost) in zip(days, costs) {
            guard cost <= left else { break }
            left -= cost
            paid.append(PaidDay(day: day, left: left))
        }
        dailyCost = firstCost
        paidDays = paid
        lastsLong = paid.count == days.count
        // A due is charged only when its whole sum is there, so a larger one takes nothing from the meals.
        let forMeals: Money = owed.filter(\.isAutomatic).reduce(free) { $1.amount <= $0 ? $0 - $1.amount : $0 }
        let nextMeals: Money = max(diner.ordered(on: next), usual.classMeals)
        shortfall = nextMeals > .zero && forMeals < restOfToday + nextMeals ? restOfToday + nextMeals - forMeals : nil
    }

    /// A damaged sum counts as none, so that no sum overflows.
    private static func possible(_ sum: Money) -> Money { sum >= .zero && sum <= .mostWritten ? sum : .zero }

    /// What a child usually costs on a school day, by his latest days with purchases.
    private struct Habit {
        /// The meals with the class on the latest day that had any, so that a risen price counts at once.
        let classMeals: Money
        let meals: Money
        let buffet: Money

        init(_ purchases: [Purchase], today: Day) {
            let recent: [Purchase] = purchases.filter { $0.day <= today && $0.day > today - horizon }
            var days: [[Purchase]] = Dictionary(grouping: recent, by: \.day).sorted { $0.key > $1.key }.map(\.value)
            // A today that has cost less than usual may not be over: a breakfast alone must not pass for a day.
            if days.first?.first?.day == today {
                let earlier: Money = Self.average(of: days.dropFirst().prefix(countedDays)) { $0.meals + $0.buffet }
                if Self.average(of: days.prefix(1), { $0.meals + $0.buffet }) < earlier { days.removeFirst() }
            }
            let counted: ArraySlice<[Purchase]> = days.prefix(countedDays)
            classMeals = counted.map { $0.filter(\.isClassMeal) }.first { !$0.isEmpty }?.map(\.meals).total ?? .zero
            meals = max(classMeals, Self.average(of: counted, \.meals))
            buffet = Self.average(of: counted, \.buffet)
        }

        private static func average(of days: ArraySlice<[Purchase]>, _ part: (Purchase) -> Money) -> Money {
            guard !days.isEmpty else { return .zero }
            return Money(kopecks: days.joined().map(part).total.kopecks / Int64(days.count))
        }
    }
}
