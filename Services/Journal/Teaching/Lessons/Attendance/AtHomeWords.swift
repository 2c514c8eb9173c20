import Directory
import Events
import Foundation
import Kernel
import Web

/// The sentences that tell families and teachers that a class or a pupil is at home, why and until when (HM-5).
package enum AtHomeWords {
    /// Returns the sentence for one of the period's days: «Уроки идут дистанционно по 27 ноября. Карантин».
    package static func sentence(_ period: HomePeriod, _ visit: Visit) -> String {
        let title: String = HomePeriodNames.title(of: period.kind, visit)
        let last: String = visit.format.date(period.last, thisYear: visit.today.year)
        return joined([period.first == period.last ? title : visit.tr("%@ through %@", title, last), period.reason])
    }

    /// Returns the sentence with all of the period's days, its reason and its order.
    static func inFull(_ period: HomePeriod, _ visit: Visit) -> String {
        let days: String = HomePeriodNames.text(of: period.first...period.last, visit)
        let order: String? = period.order.map { visit.tr("The school's order: %@", $0) }
        return joined(["\(HomePeriodNames.title(of: period.kind, visit)): \(days)", period.reason, order])
    }

    private static func joined(_ parts: [String?]) -> String {
        parts.compactMap(\.self).reduce("") { text, part in
            guard let last = text.last else { return part }
            // A reason is often typed without a capital.
            return "\(text)\(".!?".contains(last) ? "" : ".") \(part.prefix(1).uppercased())\(part.dropFirst())"
        }
    }
}

extension LearningDay {
    /// The period that a page names on this day. A weekend or a day off within a period is a free day like any other.
    package var namedPeriod: HomePeriod? { homePeriod.flatMap { isSchoolDay || $0.kind == .holidays ? $0 : nil } }
}
