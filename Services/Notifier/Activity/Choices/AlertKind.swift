import Events
import Foundation

/// The kinds of instant alert that a user can switch on and off (NT-03, NT-05).
enum AlertKind: String, Sendable, CaseIterable {
    case passages, absences, marks, remarks, meals, money, books
    /// What organisations of supplementary education do with the child's certificate (BY-20).
    case contracts
    /// Lessons that are cancelled or moved up to the next school day; changed bells, holidays, the first day back and days at home.
    /// A period at risk and returned work are among them, because they are read with the diary and cannot wait as a mark can.
    case lessons
    /// Homework for the next school day that comes after the reader's daily digest.
    case homework
    /// Top-ups, and what the reader has done himself (`OwnDeeds`).
    case confirmations
    /// These concern the reader himself and no child of his.
    case messages, announcements
    /// The code that confirms a telephone number (TX-1). Only a ping has this kind, and nobody can switch it on or off.
    case code

    static let ofChildren: [AlertKind] = [
        .passages, .absences, .lessons, .homework, .marks, .remarks, .meals, .money, .confirmations, .books, .contracts,
    ]
    static let ofOneself: [AlertKind] = [.messages, .announcements]

    /// Creates the alert kind for a kind of notice; nil for one that appears only in the digest.
    init?(_ notice: Notice.Kind) {
        switch notice {
        case .entered, .left, .pickup: self = .passages
        case .absence, .late: self = .absences
        case .lesson, .unusualDay, .termRisk, .returnedWork: self = .lessons
        case .mark: self = .marks
        case .remark, .comment: self = .remarks
        case .purchase, .refusal, .answer: self = .meals
        case .lowBalance, .topUp, .service, .movement: self = .money
        case .loan: self = .books
        case .enrolment: self = .contracts
        case .transfer, .course: return nil
        }
    }

    /// Creates the alert kind for a notice. An unpaid or refused meal counts as `money`, which is e-mailed by default, and so does
    /// a meal that the pupil has changed for good. The meals that a note has cancelled are no news to its writer, and count as `meals`.
    init?(_ notice: Notice) {
        if case .mealChangedByPupil(_, _, let isStanding, _) = notice.facts {
            self = isStanding ? .money : .meals
        } else if notice.pickup?.goesWithAbsences == true {
            self = .absences
        } else if notice.lateHomework != nil {
            self = .homework
        } else if notice.isUnpaidMeal || notice.isRefusedMeal {
            self = .money
        } else if case .withdrawnPassage = notice.facts {
            self = .passages
        } else if case .topUp = notice.facts {
            self = .confirmations
        } else if case .mealsCancelled = notice.facts {
            self = .meals
        } else {
            self.init(notice.kind)
        }
    }

    /// An alert older than this is dropped (BY-13); the evening letter still tells of it.
    var lifetime: TimeInterval {
        switch self {
        case .code: 600
        case .passages, .meals: 3600
        case .absences: 4 * 3600
        case .lessons: 48 * 3600
        case .homework, .marks, .remarks, .money, .confirmations, .books, .contracts, .messages, .announcements: 24 * 3600
        }
    }

    /// When an alert of this notice is no longer worth sending. A withdrawal and the use of a blocked card outlast a night's quiet hours.
    func expiry(of notice: Notice) -> Date {
        let staleAt: Date? = notice.lesson?.staleAt ?? notice.lateHomework?.staleAt
        let outlastsNight: Bool = notice.withdrawsAlert || notice.blockedCardUse != nil
        return min(notice.at.addingTimeInterval(outlastsNight ? 24 * 3600 : lifetime), staleAt ?? .distantFuture)
    }

    /// Whether it goes before other pings and wakes a sleeping telephone.
    var isUrgent: Bool { [.passages, .absences, .lessons, .code].contains(self) }

    /// Whether it goes to telephones without gathering. The others wait (``PlanAlerts``), so that a wrong entry can be taken back.
    var isImmediate: Bool { self == .passages }

    /// The default until the reader chooses. Mail is on only for what cannot wait for the evening letter.
    func isOn(by channel: AlertChannel) -> Bool {
        switch channel {
        case .cabinet: true
        case .email: [.absences, .lessons, .money, .books, .contracts, .announcements].contains(self)
        // Who asks on a telephone to be told wants to know whether his child has come.
        case .push: [.passages, .absences, .lessons, .money, .confirmations, .books, .contracts, .messages, .announcements].contains(self)
        // It may cost the school money.
        case .gateway: false
        }
    }
}

/// The channel by which an alert is delivered (NT-06).
enum AlertChannel: String, Sendable, CaseIterable {
    case cabinet, email
    /// Web push to the browser of a phone or computer, even while it is closed.
    case push
    /// The operator's gateway, which forwards texts as SMS or to a messenger.
    case gateway

    /// The channels that actually send something: all but the portal itself.
    static let sending: [AlertChannel] = [.email, .push, .gateway]
}
