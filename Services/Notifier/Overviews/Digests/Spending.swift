import Events
import Foundation
import Kernel
import Web

/// Sums up meals, purchases, charges and top-ups: «5 завтраков и 5 обедов на 1185 ₽, буфет на 135 ₽».
struct Spending {
    private static let meals: [String] = ["breakfast", "secondBreakfast", "lunch", "snack", "dinner", "secondDinner"]

    /// Nil without any.
    let text: String?

    /// - Parameters:
    ///   - report: a service that has a line there is not named again.
    ///   - namesGoods: whether to say what was bought at the buffet.
    init(_ notices: [Notice], beside report: ChildReport, namesGoods: Bool, _ words: Words) {
        let told: [Notice] = report.matters.filter { !$0.weight.isRoutine }.flatMap(\.notices)
        let format: Format = words.format
        let entries: [Entry] = Self.net(notices)
        var meals: [String: Int] = [:]
        var ofClass: [Money] = []
        var buffet: [(items: [SoldItem], amount: Money)] = []
        var services: [(title: String?, amount: Money)] = []
        var topUps: [Money] = []
        for (notice, amount) in entries {
            switch notice.facts {
            case .purchase(_, .collective, let meal):
                meals[meal.flatMap { Self.meals.contains($0) ? $0 : nil } ?? "", default: 0] += 1
                ofClass.append(amount)
            case .purchase(let bill, _, let meal?) where Self.meals.contains(meal):
                // A set meal at the till is the same lunch as one with the class. Its items have dishes, and the buffet's have none.
                let extras: [SoldItem] = bill.items.contains { !$0.parts.isEmpty } ? bill.items.filter(\.parts.isEmpty) : []
                let extra: Money = min(amount, extras.map { $0.price * $0.quantity }.total)
                meals[meal, default: 0] += 1
                ofClass.append(amount - extra)
                if !extras.isEmpty { buffet.append((extras, extra)) }
            case .purchase(let bill, _, _): buffet.append((bill.items, amount))
            case .service(_, let title): services.append((told.contains(notice) ? nil : title, amount))
            default: topUps.append(amount)
            }
        }
        let eaten: String = words.list(
            (Self.meals + [""]).compactMap { name in meals[name].map { Self.count($0, of: name, words) } })
        let items: [SoldItem] = namesGoods && buffet.allSatisfy { !$0.items.isEmpty } ? buffet.flatMap(\.items) : []
        let goods: [String] = items.sorted { $0.price > $1.price }.map { words.subjectInSentence($0.name) }.withoutRepeats
        var parts: [String] = []
        if !ofClass.isEmpty {
            let sum: String = format.money(ofClass.total)
            parts.append(ofClass.total == .zero ? eaten : goods.isEmpty ? words.tr("%@ for %@", eaten, sum) : "\(eaten) — \(sum)")
        }
        if !buffet.isEmpty {
            let sum: String = format.money(buffet.map(\.amount).total)
            parts.append(goods.isEmpty ? words.tr("the buffet for %@", sum) : "\(words.list(goods)) — \(sum)")
        }
        if !services.isEmpty {
            let titles: String = services.compactMap(\.title).map(format.dueTitle).withoutRepeats.joined(separator: "; ")
            let sum: String = words.tr("paid services for %@", format.money(services.map(\.amount).total))
            parts.append(titles.isEmpty ? sum : "\(sum) (\(titles))")
        }
        if !topUps.isEmpty { parts.append(words.tr("topped up by %@", format.money(topUps.total))) }
        text = parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    /// A purchase, a charge or a top-up, with the part of it that has not gone back.
    private typealias Entry = (notice: Notice, amount: Money)

    /// Subtracts each refund from what it returns, the latest first. The refund of an earlier period's payment changes no sum.
    private static func net(_ notices: [Notice]) -> [Entry] {
        let standing: [Notice] = notices.withoutOutdatedSteps.filter { !$0.isEnded }
        var entries: [Entry] = standing.compactMap { notice in
            switch notice.facts {
            case .purchase(let bill, _, _): (notice, bill.amount)
            case .service(.charged(let amount), _), .topUp(let amount, _): (notice, amount)
            default: nil
            }
        }
        for refund in standing {
            var applied: Money = .zero
            for place in entries.indices.reversed() where entries[place].notice.at <= refund.at {
                guard let whole = sum(of: refund, returning: entries[place].notice) else { continue }
                let part: Money = min(whole - applied, entries[place].amount)
                guard part > .zero else { continue }
                applied += part
                entries[place].amount -= part
                if entries[place].amount == .zero { entries.remove(at: place) }
            }
        }
        return entries
    }

    /// Returns the sum of a notice if it is a refund of that payment.
    private static func sum(of refund: Notice, returning payment: Notice) -> Money? {
        switch (refund.facts, payment.facts) {
        case (.service(.refunded(let amount), let returned), .service(_, let title)) where returned == title: amount
        case (.refund(let amount, _, let sale?), .purchase) where payment.id == WhenSomethingHappens.purchase(of: sale): amount
        // A refund stored without its sale is matched by the goods.
        case (.refund(let amount, let goods, nil), .purchase(let bill, _, _)) where bill.items.contains { goods.contains($0.name) }: amount
        case (.movement(.cancelledTopUp, let amount, _, _), .topUp(let paid, _)) where paid == -amount: paid
        case (.movement(.cardReturn, let amount, _, _), .topUp(let paid, .bankCard)) where paid >= -amount: -amount
        default: nil
        }
    }

    /// Returns «5 завтраков» and «1 обед» for the set meals that were not refunded.
    static func mealCounts(in notices: [Notice], _ words: Words) -> [String] {
        let eaten: [String] = net(notices).compactMap { notice, _ -> String? in
            guard case .purchase(_, let kind, let meal) = notice.facts else { return nil }
            return meals.first { $0 == meal } ?? (kind == .collective ? "" : nil)
        }
        return (meals + [""]).filter(eaten.contains).map { meal in numbered(eaten.count { $0 == meal }, of: meal, words) }
    }

    private static func count(_ count: Int, of meal: String, _ words: Words) -> String {
        count > 1 ? numbered(count, of: meal, words) : words.meal(meal)
    }

    private static func numbered(_ count: Int, of meal: String, _ words: Words) -> String {
        switch meal {
        case "breakfast": words.trn(count, "%d breakfast", "%d breakfasts")
        case "secondBreakfast": words.trn(count, "%d second breakfast", "%d second breakfasts")
        case "lunch": words.trn(count, "%d lunch", "%d lunches")
        case "snack": words.trn(count, "%d afternoon snack", "%d afternoon snacks")
        case "dinner": words.trn(count, "%d dinner", "%d dinners")
        case "secondDinner": words.trn(count, "%d second dinner", "%d second dinners")
        default: words.trn(count, "%d meal", "%d meals")
        }
    }
}
