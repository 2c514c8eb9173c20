import Foundation

/// What a letter is for.
enum LetterKind: String, Sendable, CaseIterable {
    /// A sign-in or account e-mail, for which the user is waiting at the screen.
    case access
    /// An instant alert about the recipient's children.
    case alert
    /// A copy of a school's announcement, or of a personal message.
    case announcement, message
    /// A daily or weekly summary about the recipient's children.
    case digest

    /// The priority in the queue; lower values are sent first.
    var urgency: Int {
        switch self {
        case .access: 0
        case .alert: 3
        case .announcement: 4
        case .message: 5
        case .digest: 10
        }
    }

    /// Returns the delay before retrying a failed e-mail, which doubles with each attempt up to a cap.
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

/// A queued e-mail, already rendered so that every attempt sends the same content.
struct QueuedLetter: Sendable, Equatable, Identifiable {
    let id: UUID
    let personID: UUID
    let kind: LetterKind
    let email: String
    let subject: String
    let text: String
    let html: String
    /// The local part of the Message-ID, by which mail programs show a repeat only once.
    let name: String
    /// The token of the one-click unsubscribe link (RFC 8058); nil for e-mails that cannot be unsubscribed from.
    var unsubscribeToken: UUID?
    /// When the e-mail is dropped if it is still unsent.
    var expiresAt: Date?
    var attempts = 0
    /// The earliest time to send: the end of the recipient's quiet hours.
    var notBefore: Date?
    /// The token in the return address, by which a bounce is matched to this e-mail.
    var returnToken = UUID()
    /// The rights that the recipient must still have when it is sent. A sign-in e-mail needs none, whatever stands here.
    var grounds: DeliveryGrounds = .presentRights
    /// The page on which the recipient can answer the message that this e-mail tells of; nil for other e-mails.
    var replyPath: String?
    /// Only in an automatic answer: the Message-ID of the reply that it answers, or an empty text if that had none.
    var inReplyTo: String?
}
