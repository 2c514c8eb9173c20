import Events
import Foundation
import Kernel
import Web

/// The news that an alert about a child's attendance was false.
struct WithdrawnAlert: Sendable, Equatable, Codable {
    /// What the gates were taken to show; nil for a teacher's entry in the register.
    var kind: DiscrepancyKind?
    /// The subject of such an entry.
    var subject: String?
}

extension Notice {
    var withdrawsAlert: Bool {
        switch facts {
        case .withdrawnAlert, .withdrawnPassage: true
        default: false
        }
    }
}

extension Words {
    /// The day is named, because the withdrawal may come on a later one.
    func line(_ withdrawn: WithdrawnAlert, on day: Day) -> String {
        let date: String = format.date(day)
        return switch withdrawn.kind {
        case .absentWithoutReason: tr("The alert of an absence on %@ was false: the child had entered the school", date)
        case .leftEarly: tr("The alert of leaving early on %@ was false: the child was at school when it was sent", date)
        case .markedAbsent: tr("The alert that the child was at school during a missed lesson on %@ was false", date)
        case nil: tr("The school has withdrawn the entry of absence or lateness on %@", date) + inBrackets(withdrawn.subject)
        }
    }
}
