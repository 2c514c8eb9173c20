import Events
import Foundation

/// What somebody can be told at once (NT-03, NT-05): kinds of happenings, as parents tell them apart.
enum AlertKind: String, Sendable, CaseIterable {
    case passages, absences, marks, remarks, meals, money, books
    /// What organisations of supplementary education do with the child's certificate (BY-20).
    case contracts
    /// Lessons of today and tomorrow that are cancelled or moved.
    case lessons
    /// These concern the reader himself and no child of his.
    case messages, announcements

    static let ofChildren: [AlertKind] = [.passages, .absences, .lessons, .marks, .remarks, .meals, .money, .books, .contracts]
    static let ofOneself: [AlertKind] = [.messages, .announcements]

    /// Nil for what is only told in the evening.
    init?(_ notice: Notice.Kind) {
        switch notice {
        case .entered, .left: self = .passages
        case .absence, .late: self = .absences
        case .lesson: self = .lessons
        case .mark: self = .marks
        case .remark, .comment: self = .remarks
        case .purchase, .refusal, .answer: self = .meals
        case .lowBalance, .topUp, .service, .movement: self = .money
        case .loan: self = .books
        case .enrolment: self = .contracts
        case .transfer, .course: return nil
        }
    }

    /// A meal that is eaten and not paid is about money: that comes by letter, as long as nobody has chosen otherwise.
    init?(_ notice: Notice) {
        if notice.isUnpaidMeal { self = .money } else { self.init(notice.kind) }
    }

    /// An alert older than this is dropped (BY-13); the evening letter still tells of it.
    var lifetime: TimeInterval {
        switch self {
        case .passages, .meals: 3600
        case .absences: 4 * 3600
        case .lessons: 48 * 3600
        case .marks, .remarks, .money, .books, .contracts, .messages, .announcements: 24 * 3600
        }
    }

    /// When an alert of this notice is no longer worth sending.
    func expiry(of notice: Notice) -> Date { min(notice.at.addingTimeInterval(lifetime), notice.lesson?.staleAt ?? .distantFuture) }

    /// Whether it goes before other pings and wakes a sleeping telephone.
    var isUrgent: Bool { [.passages, .absences, .lessons].contains(self) }

    /// Whether it goes to telephones without gathering. The others wait (``PlanAlerts``), so that a wrong entry can be taken back.
    var isImmediate: Bool { self == .passages }

    /// The default until the reader chooses. Mail is on only for what cannot wait for the evening letter.
    func isOn(by channel: AlertChannel) -> Bool {
        switch channel {
        case .cabinet: true
        case .email: [.absences, .lessons, .money, .books, .contracts, .announcements].contains(self)
        // Who asks on a telephone to be told wants to know whether his child has come.
        case .push: [.passages, .absences, .lessons, .money, .books, .contracts, .messages, .announcements].contains(self)
        // It may cost the school money.
        case .gateway: false
        }
    }
}

/// How somebody is told (NT-06).
enum AlertChannel: String, Sendable, CaseIterable {
    case cabinet, email
    /// By the browser of a telephone or computer, closed or not.
    case push
    /// By what the operator has behind his gateway: SMS, or a messenger.
    case gateway

    /// Those that something is sent by.
    static let sending: [AlertChannel] = [.email, .push, .gateway]
}
