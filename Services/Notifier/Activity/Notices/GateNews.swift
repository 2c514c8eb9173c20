import Events
import Foundation
import Kernel
import Web

/// The news that a blocked card has opened a gate. It says nothing of where the child is.
struct BlockedCardUse: Sendable, Equatable, Codable {
    var place: String
    var direction: PassageDirection
    /// Nil if it is unknown.
    var time: TimeOfDay?
}

/// The news that an alert of an entry or an exit was false.
struct WithdrawnPassage: Sendable, Equatable, Codable {
    var isEntry: Bool
    /// Nil if it is unknown.
    var time: TimeOfDay?
}

extension Notice {
    /// Whether it is a passage whose `at` only keeps its order, and must not be shown.
    var isTimeUnknown: Bool {
        switch facts {
        case .entered(_, let isUnknown), .left(_, let isUnknown): isUnknown
        default: false
        }
    }

    var blockedCardUse: BlockedCardUse? { if case .blockedCardUse(let use) = facts { use } else { nil } }
}

extension Words {
    /// «Заблокированная карта открыла турникет 20 ноября: вход в 8:10 (главный вход). Карта может быть у постороннего: …».
    func line(_ use: BlockedCardUse, on day: Day) -> String {
        let what: String = passage(use.direction, at: use.time) + inBrackets(use.place)
        return tr("The blocked card opened a gate on %@: %@.", format.date(day), what) + " " + adviceOnBlockedCard
    }

    var adviceOnBlockedCard: String { tr("A stranger may have the card: ring the school.") }

    /// The day is named, because the withdrawal may come on a later one.
    func line(_ withdrawn: WithdrawnPassage, on day: Day) -> String {
        let way: String = withdrawn.isEntry ? tr("The entry") : tr("The exit")
        let what: String = withdrawn.time.map { tr("%@ at %@", way, $0.text) } ?? way
        // Access itself withdraws an exit that a finder of the card may have made.
        return withdrawn.isEntry
            ? tr("%@ was recorded by mistake, and the guard has cancelled it (%@)", what, format.date(day))
            : tr("%@ was recorded by mistake, and is cancelled (%@)", what, format.date(day))
    }

    private func passage(_ direction: PassageDirection, at time: TimeOfDay?) -> String {
        let way: String = direction == .entered ? tr("the entry") : direction == .left ? tr("the exit") : tr("the passage")
        return time.map { tr("%@ at %@", way, $0.text) } ?? tr("%@, time unknown", way)
    }
}
