/// What a history has to come to, by «Who pays a meal» in Ledger's README and by SM-9 and SM-10.
///
/// It knows all facts at once, and uses no code of the product.
struct MealModel: Sendable {
    typealias Category = MealHistory.Category
    typealias Goods = MealHistory.Goods
    typealias Sale = MealHistory.Sale

    struct ChildDay: Sendable, Hashable {
        let child: Int
        let day: Int
    }

    /// A sale less its refund.
    private struct Kept: Sendable {
        var lines: [Goods: Int64]
        var sum: Int64
    }

    /// The days with a refund or a meal sold twice. Only these may need a recount when nothing is late.
    private(set) var unsettled: Set<ChildDay> = []
    private var documents: [MealHistory.Document: ClosedRange<Int>] = [:]
    private var rates: [(category: Category, school: Int, from: Int, kopecks: Int64)] = []
    private var moves: [Int: Int] = [:]
    private var inHospital: Set<ChildDay> = []
    private var sales: [Sale: Kept] = [:]

    init(_ history: MealHistory) {
        for entry in history.onTime { learn(entry.fact) }
    }

    /// What each family, budget and supplier has paid or got, and each school's compensation at home.
    var sums: [String: Int64] {
        var sums: [String: Int64] = [:]
        for (sale, kept) in sales {
            sums["supplier \(sale.school)", default: 0] += kept.sum
            sums["family \(sale.child)", default: 0] += kept.sum
        }
        for day in Dictionary(grouping: sales.keys, by: { [$0.child, $0.day, $0.school] }).values {
            for (category, kopecks) in owedByBudget(for: day.sorted { $0.hour < $1.hour }) {
                sums["\(category.budget) budget \(day[0].school)", default: 0] += kopecks
                sums["family \(day[0].child)", default: 0] -= kopecks
            }
        }
        for child in MealHistory.atHome {
            sums["compensation \(MealHistory.firstSchool(of: child))"] = compensation(of: child)
        }
        return sums.filter { $0.value != 0 }
    }

    /// The same once every debt is paid: a bank account has what its owner has cooked, and the balances that he holds in the end.
    func sums(with money: MoneyHistory) -> [String: Int64] {
        var all: [String: Int64] = sums
        for (sale, kept) in sales {
            let supplier: MoneyHistory.Organisation = money.supplier(of: sale.school, on: sale.day)
            for name in ["contract", "bank"] { all["\(name) \(supplier)", default: 0] += kept.sum }
        }
        for child in MealHistory.grades.indices {
            let isAtFirst: Bool = (MealHistory.firstSchool(of: child) == 0) == (moves[child] == nil)
            let holder: MoneyHistory.Organisation = isAtFirst ? .newSupplier : .secondSchool
            let balance: Int64 = TwoCanteens.paidIn(for: child) + MoneyHistory.added(to: child) - all["family \(child)", default: 0]
            all["bank \(holder)", default: 0] += balance
        }
        for school in MealHistory.schools {
            for name in ["compensation", "federal budget", "regional budget", "municipal budget"] {
                all["paid: \(name) \(school)"] = all["\(name) \(school)"]
            }
        }
        return all.filter { $0.value != 0 }
    }

    private mutating func learn(_ fact: MealHistory.Fact) {
        switch fact {
        case .entered(let document, let days): documents[document] = days
        case .ended(let document, let lastDay):
            documents[document] = documents[document].map { $0.lowerBound...lastDay }
        case .withdrawn(let document): documents[document] = nil
        case .rate(let category, let school, let from, let kopecks): rates.append((category, school, from, kopecks))
        case .moved(let child, let firstDay): moves[child] = firstDay
        case .inHospital(let child, let days): inHospital.formUnion(days.map { ChildDay(child: child, day: $0) })
        case .sold(let sale):
            let eaten: [Goods] = sale.goods.filter { sale.way != .repeated || $0 != .lunch }
            let lines: [Goods: Int64] = Dictionary(uniqueKeysWithValues: eaten.map { ($0, $0.price(at: sale.school)) })
            sales[sale] = Kept(lines: lines, sum: lines.values.reduce(0, +))
            if sale.way == .repeated { unsettled.insert(ChildDay(child: sale.child, day: sale.day)) }
        case .refunded(let sale, let goods, let kopecks):
            sales[sale]?.sum -= kopecks
            if let goods { sales[sale]?.lines[goods, default: 0] -= kopecks }
            unsettled.insert(ChildDay(child: sale.child, day: sale.day))
        case .closed: break
        }
    }

    /// The daily rates of the categories that a child has at a school on a day.
    private func rates(of child: Int, at school: Int, on day: Int) -> [Category: Int64] {
        let hasMoved: Bool = moves[child].map { $0 <= day } ?? false
        // The day of the move belongs to both schools.
        guard moves[child] == day || hasMoved == (school != MealHistory.firstSchool(of: child)) else { return [:] }
        var held: [Category: Int64] = [:]
        for category in Category.allCases {
            let term: ClosedRange<Int>? = documents[
                MealHistory.Document(child: child, school: school, category: category)]
            guard category == .primary ? MealHistory.grades[child] <= 4 : term?.contains(day) == true else { continue }
            held[category] =
                rates.last { $0.category == category && $0.school == school && $0.from <= day }?.kopecks
                ?? category.firstRate
        }
        return held
    }

    /// - Parameter day: the sales of one child, day and school, earliest first.
    private func owedByBudget(for day: [Sale]) -> [Category: Int64] {
        let school: Int = day[0].school
        let rates: [Category: Int64] = rates(of: day[0].child, at: school, on: day[0].day)
        var owed: [Category: Int64] = [:]
        var left: [Int64] = day.map { sales[$0]?.sum ?? 0 }
        for meal in [Goods.breakfast, .lunch] {
            let prices: [Int64] = zip(day, left).map { min(sales[$0]?.lines[meal] ?? 0, $1) }
            guard let sale = prices.firstIndex(where: { $0 > 0 }) else { continue }
            // Of equals the one by grade pays, then the one with fewer meals.
            let offers: [(category: Category, kopecks: Int64)] = [Category.primary, .poor, .disabled]
                .filter { $0.meals(at: school).contains(meal) }
                .map { ($0, min(prices[sale], rates[$0, default: 0] - owed[$0, default: 0])) }
                .filter { $0.kopecks > 0 }
            let most: Int64? = offers.map(\.kopecks).max()
            guard
                let payer = offers.first(where: { $0.category == .primary && owed[.primary] == nil })
                    ?? offers.first(where: { $0.kopecks == most })
            else { continue }
            owed[payer.category, default: 0] += payer.kopecks
            left[sale] -= payer.kopecks
        }
        return owed
    }

    private func compensation(of child: Int) -> Int64 {
        let fed: [Int] = sales.filter { $0.key.child == child && $0.value.sum > 0 && $0.value.lines[.lunch] != nil }
            .map(\.key.day)
        let days: [Int] = MealHistory.weekdays.filter {
            $0 != MealHistory.unityDay && !fed.contains($0) && !inHospital.contains(ChildDay(child: child, day: $0))
        }
        return days.reduce(0) {
            $0 + rates(of: child, at: MealHistory.firstSchool(of: child), on: $1)[.atHome, default: 0]
        }
    }
}
