public import Foundation
public import Kernel

/// Which way somebody went.
public enum PassageDirection: String, DescribedEnum {
    case entered
    case left
    /// The device does not tell and nothing around it does.
    case unknown
}

/// What is held to a reader.
public enum CardKind: String, DescribedEnum {
    case serviceCard
    case socialCard
    case bracelet
    case fob
    case temporary
}

/// Whether a carrier opens doors.
public enum CardStatus: String, DescribedEnum {
    case active
    /// By its owner or a guardian: it was lost.
    case blocked
    /// Its owner has a temporary one meanwhile.
    case suspended
    case ended
}

/// Of what a family is reminded when a book of the library is due.
public enum LoanReminder: String, DescribedEnum {
    /// The day comes near.
    case soon
    /// It has passed.
    case overdue
}

/// A card, bracelet or fob and whose it is.
public struct CardChanged: VersionedEvent {
    public static let name = "access.card.changed.v1"

    public let cardID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    /// Canonical notation.
    public let number: String
    public let kind: CardKind
    public let status: CardStatus
    public let validUntil: Day?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool
    /// Whether only the school may unblock it; nil from an older Access.
    public let isBlockedBySchool: Bool?
    /// When it was issued, or its status, number or term last changed; nil from an older Access.
    public let changedAt: Date?

    public init(
        cardID: UUID, version: Int64, personID: UUID, number: String, kind: CardKind, status: CardStatus,
        validUntil: Day? = nil, ended: Bool = false, isBlockedBySchool: Bool? = nil, changedAt: Date? = nil
    ) {
        self.cardID = cardID
        self.version = version
        self.personID = personID
        self.number = number
        self.kind = kind
        self.status = status
        self.validUntil = validUntil
        self.ended = ended
        self.isBlockedBySchool = isBlockedBySchool
        self.changedAt = changedAt
    }

    public var aggregate: UUID { cardID }

    public static var example: CardChanged {
        CardChanged(
            cardID: Example.card, version: 2, personID: Example.child, number: "0004532178", kind: .serviceCard,
            status: .active, validUntil: Example.lastDay, ended: false, isBlockedBySchool: false, changedAt: Example.moment)
    }
}

/// Somebody passed a turnstile.
public struct PassageRecorded: Event {
    public static let name = "access.passage.recorded.v1"

    public let passageID: UUID
    /// None when nobody has this card, or when it is blocked and so may be in anybody's hand.
    public let personID: UUID?
    public let schoolID: UUID
    public let deviceID: UUID
    public let place: String
    public let direction: PassageDirection
    /// By the device’s clock, corrected when it was off.
    public let occurredAt: Date
    public let receivedAt: Date
    public let day: Day
    /// True when time or direction were put right.
    public let repaired: Bool
    /// True when no card was held to anything: a guard has written it down. Nothing for what hardware says.
    public let byHand: Bool?
    /// The building of the gate; nil for the main one, and from an older publisher.
    public let buildingID: UUID?
    /// True when the device's clock was lost. ``occurredAt`` then only orders the passage, and is the latest moment that it can have.
    public let isTimeUnknown: Bool?
    /// Whose blocked card opened the gate; it counts only without ``personID``. It says nothing of where the holder is.
    public let blockedCardHolderID: UUID?

    public init(
        passageID: UUID, personID: UUID? = nil, schoolID: UUID, deviceID: UUID, place: String,
        direction: PassageDirection, occurredAt: Date, receivedAt: Date, day: Day, repaired: Bool, byHand: Bool? = nil,
        buildingID: UUID? = nil, isTimeUnknown: Bool? = nil, blockedCardHolderID: UUID? = nil
    ) {
        self.passageID = passageID
        self.personID = personID
        self.schoolID = schoolID
        self.deviceID = deviceID
        self.place = place
        self.direction = direction
        self.occurredAt = occurredAt
        self.receivedAt = receivedAt
        self.day = day
        self.repaired = repaired
        self.byHand = byHand
        self.buildingID = buildingID
        self.isTimeUnknown = isTimeUnknown
        self.blockedCardHolderID = blockedCardHolderID
    }

    public var aggregate: UUID { deviceID }

    public static var example: PassageRecorded {
        PassageRecorded(
            passageID: Example.passage, personID: Example.child, schoolID: Example.school, deviceID: Example.device,
            place: "Главный вход", direction: .entered, occurredAt: Example.moment, receivedAt: Example.later,
            day: Example.day, repaired: false, byHand: false, buildingID: Example.building, isTimeUnknown: false,
            blockedCardHolderID: Example.child)
    }
}

/// A passage that was recorded is different now, or did not happen: a guard says so, or a reading has arrived late.
///
/// It is the whole state, and may arrive before the `access.passage.recorded.v1` that it replaces, which counts as version 0.
public struct PassageChanged: VersionedEvent {
    public static let name = "access.passage.changed.v1"

    public let passageID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    public let place: String
    public let direction: PassageDirection
    public let occurredAt: Date
    public let day: Day
    /// True when it was taken back, or has turned out to be a second touch of another; the other fields then say what was last known.
    public let ended: Bool
    /// As in `access.passage.recorded.v1`.
    public let isTimeUnknown: Bool?
    /// True when it has ended because nothing shows that this person passed, so that news of it was false. A second touch is not refuted.
    public let isRefuted: Bool?

    public init(
        passageID: UUID, version: Int64, personID: UUID, schoolID: UUID, place: String, direction: PassageDirection, occurredAt: Date,
        day: Day, ended: Bool = false, isTimeUnknown: Bool? = nil, isRefuted: Bool? = nil
    ) {
        self.passageID = passageID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.place = place
        self.direction = direction
        self.occurredAt = occurredAt
        self.day = day
        self.ended = ended
        self.isTimeUnknown = isTimeUnknown
        self.isRefuted = isRefuted
    }

    public var aggregate: UUID { passageID }

    public static var example: PassageChanged {
        PassageChanged(
            passageID: Example.passage, version: 1, personID: Example.child, schoolID: Example.school, place: "Главный вход",
            direction: .left, occurredAt: Example.moment, day: Example.day, ended: false, isTimeUnknown: false, isRefuted: false)
    }
}

/// Somebody who does not belong to the school has come to one of its people, or has gone again.
public struct VisitChanged: VersionedEvent {
    public static let name = "access.visit.changed.v1"

    public let visitID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    /// Whom he comes to.
    public let hostID: UUID
    /// What he is called, as it was written down; empty when he has gone: then nobody needs it.
    public let visitor: String
    /// When he was let in.
    public let at: Date
    public let day: Day
    /// True when he has gone, or the day is over.
    public let ended: Bool

    public init(
        visitID: UUID, version: Int64, schoolID: UUID, hostID: UUID, visitor: String, at: Date, day: Day, ended: Bool = false
    ) {
        self.visitID = visitID
        self.version = version
        self.schoolID = schoolID
        self.hostID = hostID
        self.visitor = visitor
        self.at = at
        self.day = day
        self.ended = ended
    }

    public var aggregate: UUID { visitID }

    public static var example: VisitChanged {
        VisitChanged(
            visitID: Example.visit, version: 1, schoolID: Example.school, hostID: Example.teacher, visitor: "Лосев Фёдор Ильич",
            at: Example.moment, day: Example.day, ended: false)
    }
}

/// A turnstile, gate or reader of a school.
public struct DeviceChanged: VersionedEvent {
    public static let name = "access.device.changed.v1"

    public let deviceID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let name: String
    public let place: String
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        deviceID: UUID, version: Int64, schoolID: UUID, name: String, place: String, ended: Bool = false
    ) {
        self.deviceID = deviceID
        self.version = version
        self.schoolID = schoolID
        self.name = name
        self.place = place
        self.ended = ended
    }

    public var aggregate: UUID { deviceID }

    public static var example: DeviceChanged {
        DeviceChanged(
            deviceID: Example.device, version: 1, schoolID: Example.school, name: "turnstile-1", place: "Главный вход",
            ended: false)
    }
}

/// A device says nothing at a time when it should, or speaks again.
public struct SilenceChanged: VersionedEvent {
    public static let name = "access.silence.changed.v1"

    /// A device that falls silent again has a new one.
    public let silenceID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let deviceID: UUID
    public let name: String
    public let place: String
    /// When it was last heard.
    public let since: Date
    /// True when it speaks again, or is out of service.
    public let ended: Bool

    public init(
        silenceID: UUID, version: Int64, schoolID: UUID, deviceID: UUID, name: String, place: String, since: Date, ended: Bool = false
    ) {
        self.silenceID = silenceID
        self.version = version
        self.schoolID = schoolID
        self.deviceID = deviceID
        self.name = name
        self.place = place
        self.since = since
        self.ended = ended
    }

    public var aggregate: UUID { silenceID }

    public static var example: SilenceChanged {
        SilenceChanged(
            silenceID: Example.silence, version: 1, schoolID: Example.school, deviceID: Example.device, name: "turnstile-1",
            place: "Главный вход", since: Example.moment, ended: false)
    }
}

/// A book of the school’s library that somebody has at home: lent, due on another day, asked for, come back.
public struct LoanChanged: VersionedEvent {
    public static let name = "access.loan.changed.v1"

    public let loanID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    /// What the book is called.
    public let title: String
    /// The last day on which it comes back in time.
    public let dueOn: Day
    /// The last reminder about this day; none until there was one.
    public let reminder: LoanReminder?
    /// When the family was reminded; when it was lent, before that.
    public let at: Date
    /// The day of it, by the clock of the school.
    public let day: Day
    /// True when the book is back, or written off; the other fields then say what was last known.
    public let ended: Bool

    public init(
        loanID: UUID, version: Int64, personID: UUID, schoolID: UUID, title: String, dueOn: Day, reminder: LoanReminder? = nil, at: Date,
        day: Day, ended: Bool = false
    ) {
        self.loanID = loanID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.title = title
        self.dueOn = dueOn
        self.reminder = reminder
        self.at = at
        self.day = day
        self.ended = ended
    }

    public var aggregate: UUID { loanID }

    public static var example: LoanChanged {
        LoanChanged(
            loanID: Example.loan, version: 2, personID: Example.child, schoolID: Example.school, title: "Капитанская дочка",
            dueOn: Example.lastDay, reminder: .soon, at: Example.moment, day: Example.day, ended: false)
    }
}
