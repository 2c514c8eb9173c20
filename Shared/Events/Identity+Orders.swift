public import Foundation
public import Kernel

/// What an order does with a pupil (MV-3).
public enum OrderKind: String, DescribedEnum {
    case enrolment
    case leaving
    case otherClass
    case promotion
    case repeating
    case graduation
}

/// Why a pupil leaves (MV-4).
public enum LeavingReason: String, DescribedEnum {
    case finished
    /// The family's wish, which includes a transfer to another school.
    case familysWish
    case familyEducation
    case expulsion
    case unlawfulAdmission
    case outsideCauses
}

/// The number and date of an order or of a council's minutes.
public struct SignedPaper: Codable, Sendable, Hashable {
    /// As the school writes it: «114-у».
    public let number: String
    public let day: Day

    public init(number: String, day: Day) {
        self.number = number
        self.day = day
    }
}

/// One pupil's line in an order (приказ). It explains a movement and makes none: `PupilChanged` says where he is.
public struct PupilOrderChanged: VersionedEvent {
    public static let name = "identity.pupil-order.changed.v1"

    public let lineID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let personID: UUID
    public let kind: OrderKind
    /// The pupil's first day in the new class, or away from the school. It may be in the future.
    public let effectiveOn: Day
    /// Nil while the line waits for its order's number.
    public let order: SignedPaper?
    public let fromClassID: UUID?
    public let toClassID: UUID?
    public let reason: LeavingReason?
    /// Where the pupil comes from or goes to: a school, or only a place and region (MV-5).
    public let elsewhere: String?
    /// The school year that a promotion, repeating or graduation concludes: 2026 for 2026/27.
    public let year: Int?
    /// The minutes of the council (педсовет) that decided it.
    public let council: SignedPaper?
    /// A promotion with academic debts (MV-8).
    public let isConditional: Bool
    /// The number of the pupil's personal file in the alphabetical book: «К-42» (MV-1).
    public let fileNumber: String?
    /// True when it is cancelled.
    public let ended: Bool

    public init(
        lineID: UUID, version: Int64, schoolID: UUID, personID: UUID, kind: OrderKind, effectiveOn: Day, order: SignedPaper? = nil,
        fromClassID: UUID? = nil, toClassID: UUID? = nil, reason: LeavingReason? = nil, elsewhere: String? = nil, year: Int? = nil,
        council: SignedPaper? = nil, isConditional: Bool = false, fileNumber: String? = nil, ended: Bool = false
    ) {
        self.lineID = lineID
        self.version = version
        self.schoolID = schoolID
        self.personID = personID
        self.kind = kind
        self.effectiveOn = effectiveOn
        self.order = order
        self.fromClassID = fromClassID
        self.toClassID = toClassID
        self.reason = reason
        self.elsewhere = elsewhere
        self.year = year
        self.council = council
        self.isConditional = isConditional
        self.fileNumber = fileNumber
        self.ended = ended
    }

    public var aggregate: UUID { lineID }

    public static var example: PupilOrderChanged {
        PupilOrderChanged(
            lineID: .derived(from: Example.child, "order"), version: 2, schoolID: Example.school, personID: Example.child, kind: .leaving,
            effectiveOn: Example.lastDay + 31, order: SignedPaper(number: "114-у", day: Example.lastDay), fromClassID: Example.schoolClass,
            toClassID: Example.otherClass, reason: .familysWish, elsewhere: "Тверь, школа № 12", year: 2026,
            council: SignedPaper(number: "7", day: Example.lastDay - 4), fileNumber: "В-14")
    }
}
