import Events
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
        var meals: [String: Int] = [:]
        var ofClass: [Money] = []
        var buffet: [Notice.Bill] = []
        var services: [(title: String?, amount: Money)] = []
        var topUps: [Money] = []
        for notice in notices where !notice.isEnded {
            switch notice.facts {
            case .purchase(let bill, .collective, let meal):
                meals[meal.flatMap { Self.meals.contains($0) ? $0 : nil } ?? "", default: 0] += 1
                ofClass.append(bill.amount)
            case .purchase(let bill, _, _): buffet.append(bill)
            case .service(.charged(let amount), let title):
                services.append((told.contains(notice) ? nil : title, amount))
            case .topUp(let amount, _): topUps.append(amount)
            default: break
            }
        }
        let eaten: String = words.list(
            (Self.meals + [""]).compactMap { name in meals[name].map { Self.count($0, of: name, words) } })
        let goods: [String] =
            namesGoods ? buffet.flatMap(\.items).map { words.subjectInSentence($0.name) }.withoutRepeats : []
        let named: String = goods.isEmpty ? "" : " (\(goods.joined(separator: ", ")))"
        var parts: [String] = []
        if !ofClass.isEmpty {
            parts.append(ofClass.total == .zero ? eaten : words.tr("%@ for %@", eaten, format.money(ofClass.total)))
        }
        if !buffet.isEmpty {
            parts.append(words.tr("the buffet for %@", format.money(buffet.map(\.amount).total)) + named)
        }
        if !services.isEmpty {
            let titles: String = services.compactMap(\.title).withoutRepeats.joined(separator: "; ")
            let sum: String = words.tr("paid services for %@", format.money(services.map(\.amount).total))
            parts.append(titles.isEmpty ? sum : "\(sum) (\(titles))")
        }
        if !topUps.isEmpty { parts.append(words.tr("topped up by %@", format.money(topUps.total))) }
        text = parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    private static func count(_ count: Int, of meal: String, _ words: Words) -> String {
        guard count > 1 else { return words.meal(meal) }
        return switch meal {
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
