import Foundation

/// What a letter is for.
enum LetterKind: String, Sendable, CaseIterable {
    /// Somebody's own way into the cabinet: he waits for it before his screen.
    case access
    /// Something that has just happened to somebody's children.
    case alert
    /// What the school announced, and a copy of what somebody wrote to him.
    case announcement, message
    /// The day or the week of somebody's children.
    case digest

    /// The smaller goes first.
    var urgency: Int {
        switch self {
        case .access: 0
        case .alert: 3
        case .announcement: 4
        case .message: 5
        case .digest: 10
        }
    }

    /// How long a letter waits that was not taken: twice as long each time, up to a bound.
    func pause(after attempts: Int) -> TimeInterval {
        let (first, maximum): (Double, Double) =
            switch self {
            case .access, .alert: (30, 600)
            case .announcement, .message, .digest: (60, 3600)
            }
        return min(maximum, first * Double(1 << min(6, max(0, attempts - 1))))
    }

    /// How long letters wait after a refusal that may pass. Relays block for up to a day, and asking meanwhile may prolong it.
    func longPause(after refusals: Int) -> TimeInterval {
        let (first, maximum): (Double, Double) = self == .access ? (600, 3600) : (3600, 86_400)
        return min(maximum, first * Double(1 << min(6, max(0, refusals - 1))))
    }
}

/// A letter on its way: its words are frozen, so that every repeat is the same.
struct QueuedLetter: Sendable, Equatable, Identifiable {
    let id: UUID
    let personID: UUID
    let kind: LetterKind
    let email: String
    let subject: String
    let text: String
    let html: String
    /// What stands before the @ of the Message-ID: mail programs show a repeat once.
    let name: String
    /// In the one-click address (RFC 8058); nil for letters that nobody can end.
    var unsubscribeToken: UUID?
    /// From then on nobody needs it.
    var expiresAt: Date?
    var attempts = 0
    /// Not sent before: its reader sleeps.
    var notBefore: Date?
    /// In the address to which it comes back when it cannot be delivered.
    var returnToken = UUID()
}
