public import Foundation
public import Kernel

/// A pupil without a name: place in the school and the numbers of the contract (ID-14).
public struct PupilChanged: VersionedEvent {
    public static let name: String = "identity.pupil.changed.v1"

    public let personID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let classID: UUID?
    /// Ten digits (лицевой счёт).
    public let accountNumber: String
    /// ИДН.
    public let pupilCode: String
    public let rosterNumber: String?
    /// The first day in his class; nil when he has left, or was there before the school's records began.
    public let since: Day?
    /// The classes that he has left, oldest first; nil from a publisher that keeps no dates.
    public let pastClasses: [PastClass]?
    /// The moves that are ordered for later days, but for a change of year, earliest first; nil from a publisher that tells no future.
    public let comingMoves: [ComingMove]?
    /// The days on which an order moved him after the day had begun; nil from a publisher that keeps no such days.
    public let begunDays: [BegunDay]?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        personID: UUID, version: Int64, schoolID: UUID, classID: UUID? = nil, accountNumber: String, pupilCode: String,
        rosterNumber: String? = nil, since: Day? = nil, pastClasses: [PastClass]? = nil, comingMoves: [ComingMove]? = nil,
        begunDays: [BegunDay]? = nil, ended: Bool = false
    ) {
        self.personID = personID
        self.version = version
        self.schoolID = schoolID
        self.classID = classID
        self.accountNumber = accountNumber
        self.pupilCode = pupilCode
        self.rosterNumber = rosterNumber
        self.since = since
        self.pastClasses = pastClasses
        self.comingMoves = comingMoves
        self.begunDays = begunDays
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    /// The latest day on which an order moved him after the day had begun.
    public var lastDayOfMove: Day? { begunDays?.map(\.day).max() }

    public static var example: PupilChanged {
        PupilChanged(
            personID: Example.child, version: 4, schoolID: Example.school, classID: Example.schoolClass,
            accountNumber: "4071000714", pupilCode: "ИДН-0714-26", rosterNumber: "У-0714", since: Example.day,
            pastClasses: [PastClass(schoolID: Example.school, classID: Example.otherClass, from: Example.day - 80, until: Example.day - 1)],
            comingMoves: [ComingMove(day: Example.day + 30, schoolID: Example.school, classID: Example.otherClass)],
            begunDays: [BegunDay(day: Example.day, schoolID: Example.school, classID: Example.otherClass)], ended: false)
    }
}
