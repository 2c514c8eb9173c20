import Support

/// October and November 2026 at two schools: what happened, and when each fact could first be known.
///
/// Days are counted from 1 October, which is day 0. Sums are kopecks; schools and children are indexes.
struct MealHistory: Sendable {
    enum Goods: Sendable, CaseIterable {
        case breakfast, lunch, juice

        func price(at school: Int) -> Int64 {
            switch self {
            case .breakfast: [7_500, 6_850][school]
            case .lunch: [11_000, 12_400][school]
            case .juice: [3_000, 3_550][school]
            }
        }
    }

    /// Every school has each, and a different budget pays each of those that cover meals.
    enum Category: String, Sendable, CaseIterable {
        case primary, disabled, poor, atHome

        var budget: String { self == .primary ? "federal" : self == .poor ? "municipal" : "regional" }
        var firstRate: Int64 { self == .primary ? 7_109 : self == .poor ? 8_800 : 16_804 }

        func meals(at school: Int) -> [Goods] {
            switch self {
            case .primary: school == 0 ? [.breakfast] : [.breakfast, .lunch]
            case .disabled: [.breakfast, .lunch]
            case .poor: [.lunch]
            case .atHome: []
            }
        }
    }

    struct Document: Sendable, Hashable {
        let child: Int
        let school: Int
        let category: Category
    }

    struct Sale: Sendable, Hashable {
        enum Way: Sendable {
            case withClass, offline
            /// A second till has sold the same lunch.
            case repeated
        }

        let child: Int
        let school: Int
        let day: Int
        let hour: Int
        /// In the order of the day, with the juice last.
        let goods: [Goods]
        let way: Way
    }

    enum Fact: Sendable {
        case entered(Document, days: ClosedRange<Int>)
        case ended(Document, lastDay: Int)
        case withdrawn(Document)
        case rate(Category, school: Int, from: Int, kopecks: Int64)
        /// To the other school.
        case moved(child: Int, firstDay: Int)
        case inHospital(child: Int, days: ClosedRange<Int>)
        case sold(Sale)
        /// Without goods it names only a sum.
        case refunded(Sale, Goods?, kopecks: Int64)
        case closed(school: Int, month: Int)
    }

    struct Entry: Sendable {
        let fact: Fact
        /// Counted from the start of day 0.
        let hour: Int
        /// The places of the entries without which the product cannot be told this one.
        let needs: [Int]
    }

    static let schools: Range<Int> = 0..<2
    static let grades: [Int] = [4, 4, 4, 6, 6, 4, 6, 6]
    /// One at each school; they are taught at home.
    static let atHome: [Int] = [6, 7]
    static let months: [ClosedRange<Int>] = [0...30, 31...60]
    /// In December. Every fact has come by then.
    static let lastDay = 80
    /// The schools' calendars have no day off, not even 4 November.
    static let weekdays: [Int] = (0...60).filter { ($0 + 3) % 7 < 5 }
    static let unityDay = 34

    private(set) var entries: [Entry] = []
    private var dice: SeededGenerator

    static func firstSchool(of child: Int) -> Int { child % 2 }

    init(seed: Int) {
        dice = SeededGenerator(seed: seed)
        let days: [Int] = Self.months.flatMap { month in
            Self.weekdays.filter { month.contains($0) && $0 != Self.unityDay }.shuffled(using: &dice).prefix(4).sorted()
        }
        for school in Self.schools {
            for category in Category.allCases {
                let kopecks: Int64 = category.firstRate + Int64(dice.below(6_000) - 3_000)
                let from: Int = 1 + dice.below(50)
                add(.rate(category, school: school, from: from, kopecks: kopecks), day: from, hour: 6)
            }
            for (month, own) in Self.months.enumerated() {
                add(.closed(school: school, month: month), day: own.upperBound + 2 + 3 * school, hour: 18)
            }
        }
        for child in Self.grades.indices {
            if Self.atHome.contains(child) {
                teachAtHome(child)
            } else {
                feed(child, on: days, movingOn: [0, 1, 3].contains(child) ? days[1 + dice.below(6)] : nil)
            }
        }
    }

    /// The entries as they come when nobody is late.
    var onTime: [Entry] { ordered(by: entries.map(\.hour)) }

    /// The same, up to six weeks late each. Closings keep their days, and a tutor confirms a meal within its week.
    func late(seed: Int) -> [Entry] {
        var delays = SeededGenerator(seed: ~seed)
        var hours: [Int] = []
        for entry in entries {
            var most: Int = min(42 * 24, Self.lastDay * 24 - entry.hour)
            if case .closed = entry.fact { most = 1 }
            if case .sold(let sale) = entry.fact, sale.way == .withClass { most = 6 * 24 }
            hours.append(entry.needs.map { hours[$0] }.reduce(entry.hour + delays.below(most), max))
        }
        return ordered(by: hours)
    }

    private func ordered(by hours: [Int]) -> [Entry] {
        entries.indices.sorted { (hours[$0], $0) < (hours[$1], $1) }.map {
            Entry(fact: entries[$0].fact, hour: hours[$0], needs: [])
        }
    }

    @discardableResult
    private mutating func add(_ fact: Fact, day: Int, hour: Int, needs: [Int] = []) -> Int {
        entries.append(Entry(fact: fact, hour: day * 24 + hour, needs: needs))
        return entries.count - 1
    }

    private mutating func feed(_ child: Int, on days: [Int], movingOn move: Int?) {
        let first: Int = Self.firstSchool(of: child)
        // A school enters documents only for its present pupils.
        let documents: [Int] = enterDocuments(of: child, at: first, within: 0..<(move ?? 45), needs: [])
        var arrival: [Int] = []
        if let move {
            arrival = [add(.moved(child: child, firstDay: move), day: move, hour: 6, needs: documents)]
            enterDocuments(of: child, at: 1 - first, within: move..<(move + 3), needs: arrival)
            // The till of his former school still knows him.
            sell(Sale(child: child, school: first, day: move, hour: 9, goods: [.breakfast], way: .offline), needs: [])
            sell(
                Sale(child: child, school: 1 - first, day: move, hour: 12, goods: [.lunch], way: .offline),
                needs: arrival)
        }
        let menus: [[[Goods]]] = [
            [[.breakfast], [.lunch]], [[.breakfast], [.lunch, .juice]], [[.breakfast, .lunch, .juice]], [[.lunch]],
        ]
        // On the other days he is ill.
        for day in days where day != move && dice.chance(85) {
            let hasMoved: Bool = day > move ?? day
            for goods in menus[dice.below(menus.count)] {
                let sale = Sale(
                    child: child, school: hasMoved ? 1 - first : first, day: day, hour: goods[0] == .lunch ? 12 : 9,
                    goods: goods, way: goods.count == 1 && !hasMoved && dice.chance(40) ? .withClass : .offline)
                sell(sale, needs: hasMoved ? arrival : [])
            }
        }
    }

    /// Returns the places of the documents' entering.
    @discardableResult
    private mutating func enterDocuments(
        of child: Int, at school: Int, within days: Range<Int>, needs: [Int]
    ) -> [Int] {
        dice.some(of: [Category.disabled, .poor], percent: 70).map { category in
            let document = Document(child: child, school: school, category: category)
            let from: Int = dice.chance(50) ? days.lowerBound : days.lowerBound + dice.below(days.count)
            let entering: Int = add(.entered(document, days: from...Self.lastDay), day: from, hour: 7, needs: needs)
            let lastDay: Int = max(from, min(60, from + dice.below(30)))
            switch dice.below(5) {
            case 0: add(.withdrawn(document), day: from, hour: 8, needs: [entering])
            case 1: add(.ended(document, lastDay: lastDay), day: lastDay, hour: 17, needs: [entering])
            default: break
            }
            return entering
        }
    }

    /// Adds a sale, and sometimes its refund or a second till's sale of its lunch.
    private mutating func sell(_ sale: Sale, needs: [Int]) {
        let selling: Int = add(.sold(sale), day: sale.day, hour: sale.hour, needs: needs)
        if sale.way == .offline, sale.goods.contains(.lunch), dice.chance(20) {
            let again = Sale(
                child: sale.child, school: sale.school, day: sale.day, hour: 13,
                goods: dice.chance(50) ? [.lunch] : [.lunch, .juice], way: .repeated)
            add(.sold(again), day: again.day, hour: again.hour, needs: needs)
        } else if dice.chance(25) {
            let goods: Goods? = dice.chance(80) ? sale.goods[dice.below(sale.goods.count)] : nil
            let whole: Int64 = (goods.map { [$0] } ?? sale.goods).reduce(0) { $0 + $1.price(at: sale.school) }
            let kopecks: Int64 = dice.chance(60) ? whole : Int64(1 + dice.below(Int(whole)))
            add(.refunded(sale, goods, kopecks: kopecks), day: sale.day, hour: 15, needs: [selling])
        }
    }

    /// In each month he is in hospital once, and comes to one lunch, which may turn out to be a mistake.
    private mutating func teachAtHome(_ child: Int) {
        let school: Int = Self.firstSchool(of: child)
        let document = Document(child: child, school: school, category: .atHome)
        let from: Int = dice.below(6)
        let entering: Int = add(.entered(document, days: from...60), day: from, hour: 7)
        let lastDay: Int = 50 + dice.below(10)
        add(.ended(document, lastDay: lastDay), day: lastDay, hour: 17, needs: [entering])
        for month in Self.months {
            let first: Int = month.lowerBound + 6 + dice.below(5)
            add(.inHospital(child: child, days: first...(first + 3)), day: first + 3, hour: 16, needs: [entering])
            let day: Int = Self.weekdays.filter { $0 > month.lowerBound + 15 }[dice.below(8)]
            sell(Sale(child: child, school: school, day: day, hour: 12, goods: [.lunch], way: .offline), needs: [])
        }
    }
}
