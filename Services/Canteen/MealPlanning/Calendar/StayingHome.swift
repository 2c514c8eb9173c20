import Directory
import Events
import Kernel
import Web

/// What a period at home, or the cancelling of all lessons, does to the meals of a class or a pupil on a day (HM-2 to HM-4).
struct StayingHome: Sendable, Equatable {
    /// For whom the kitchen cooks. The raw values are stored, and grow as fewer pupils eat.
    enum Cooking: Int, Codable, Sendable, Comparable {
        case asOrdered, forThoseWhoCome, forNobody

        init(_ day: LearningDay) {
            let mayCome: Bool = day.homePeriod?.kind == .mayStayHome && day.lessons != .cancelled
            self = !day.areMealsOff ? .asOrdered : mayCome ? .forThoseWhoCome : .forNobody
        }

        /// Whether an order holds, given whether the family or the teacher has said that the child comes.
        func keepsOrder(comes: Bool) -> Bool { self == .asOrdered || self == .forThoseWhoCome && comes }

        static func < (one: Cooking, other: Cooking) -> Bool { one.rawValue < other.rawValue }
    }

    let day: LearningDay
    /// What the kitchen knew when ordering closed; until then it equals `cooking`.
    let atDeadline: Cooking

    var cooking: Cooking { Cooking(day) }
    /// Whether the meals went off when the kitchen was cooking already.
    var isLate: Bool { atDeadline < cooking }

    /// Returns why the pupils are not at school, as words inside a sentence, with the school's own reason.
    func why(_ visit: Visit) -> String {
        let kind: HomePeriodKind? = day.homePeriod?.kind
        if day.lessons == .cancelled, kind != .suspended { return visit.tr("all lessons are cancelled") }
        let words: String =
            switch kind {
            case .holidays: visit.tr("school holidays")
            case .suspended: visit.tr("lessons are suspended")
            case .remote: visit.tr("remote lessons")
            case .mayStayHome: visit.tr("children may stay at home")
            case .taughtAtHome: visit.tr("taught at home")
            case nil: visit.tr("called back to school after ordering had closed")
            }
        guard let reason = day.homePeriod?.reason, !reason.isEmpty else { return words }
        return "\(words) (\(reason.hasSuffix(".") ? String(reason.dropLast()) : reason))"
    }

    /// Returns whole sentences on what becomes of the meals, and why.
    func sentence(_ visit: Visit) -> String {
        if isLate { return visit.tr("The kitchen was told after cooking had started: %@.", why(visit)) }
        if atDeadline == .forThoseWhoCome { return visit.tr("Meals only by a separate order for this day: %@.", why(visit)) }
        return visit.tr("No meals: %@.", why(visit))
    }
}
