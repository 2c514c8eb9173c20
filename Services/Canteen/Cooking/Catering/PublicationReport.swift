import Kernel
import Web

/// What one publication of a caterer's menu has done.
struct PublicationReport: Encodable, Sendable {
    let done: String
    /// A line for each reason why schools were left as they are.
    let leftOut: [String]

    init(_ results: PublishCateredDays.Results, on day: Day, _ visit: Visit) {
        let names: [PublishCateredDays.Outcome: [String]] = results[day] ?? [:]
        done = visit.tr("%@. Schools at which your menu is published: %@.", visit.format.longDate(day), names[.published]?.count ?? 0)
        leftOut = PublishCateredDays.Outcome.allCases.compactMap { outcome in names[outcome].flatMap { outcome.line(naming: $0, visit) } }
    }

    /// A school is named once for each reason, with its days. Days without meals are usual in a week, and are not reported.
    init(ofWeek results: PublishCateredDays.Results, _ visit: Visit) {
        let days: [Day] = results.keys.sorted()
        let counts: [String] = days.compactMap { day in results[day]?[.published].map { "\(visit.format.date(day)) – \($0.count)" } }
        done = visit.tr("Schools at which your menu is published: %@.", counts.isEmpty ? "0" : counts.joined(separator: ", "))
        let reasons: [PublishCateredDays.Outcome] = [.changedBySchool, .ofOtherCaterer, .sold]
        leftOut = reasons.compactMap { reason in
            var dates: [String: [String]] = [:]
            for day in days {
                for name in results[day]?[reason] ?? [] { dates[name, default: []].append(visit.format.date(day)) }
            }
            let named: [String] = dates.sorted { $0.key < $1.key }.map { "\($0.key) (\($0.value.joined(separator: ", ")))" }
            return named.isEmpty ? nil : reason.line(naming: named, visit)
        }
    }
}

extension PublishCateredDays.Outcome {
    /// Says why these schools are left as they are; nil for those that have the caterer's menu.
    func line(naming schools: [String], _ visit: Visit) -> String? {
        let names: String = schools.joined(separator: "; ")
        switch self {
        case .published: return nil
        case .changedBySchool: return visit.tr("The school's own menu stays: %@.", names)
        case .ofOtherCaterer: return visit.tr("Published by another caterer, and kept: %@.", names)
        case .sold: return visit.tr("Meals are already sold, so only the school's kitchen can correct the menu: %@.", names)
        case .dayOff: return visit.tr("No meals on this day: %@.", names)
        case .isOver: return visit.tr("The day is over: %@.", names)
        }
    }
}
