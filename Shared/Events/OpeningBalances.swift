public import Foundation
public import Kernel

/// The balances that a school's pupils had in its former system, as a head has sent them to the accountant (IN-1).
///
/// A sent list never changes; a later list corrects it. Ledger posts nothing until the accountant confirms.
public struct OpeningListSent: VersionedEvent {
    public static let name: String = "canteen.opening-list.sent.v1"

    public struct Balance: Codable, Sendable, Equatable {
        public let personID: UUID
        /// Below zero for a debt.
        public let amount: Money
        /// The digits of the account's number in the former system.
        public let formerNumber: String?

        public init(personID: UUID, amount: Money, formerNumber: String? = nil) {
            self.personID = personID
            self.amount = amount
            self.formerNumber = formerNumber
        }
    }

    /// A row that matches no pupil, or that matched none in an earlier list.
    public struct SetAsideRow: Codable, Sendable, Equatable {
        /// The same in every list of the school that has the row.
        public let id: UUID
        public let amount: Money
        public let formerNumber: String?
        /// Whether this list has the row among its `balances`.
        public let isPosted: Bool

        public init(id: UUID, amount: Money, formerNumber: String? = nil, isPosted: Bool = false) {
            self.id = id
            self.amount = amount
            self.formerNumber = formerNumber
            self.isPosted = isPosted
        }
    }

    public let listID: UUID
    public let version: Int64
    public let schoolID: UUID
    /// The day of the former operator's act.
    public let day: Day
    /// One for each pupil of the list.
    public let balances: [Balance]
    /// The sum of the rows that match no pupil. With the balances it makes the act's total.
    public let setAside: Money
    /// The former account numbers of those rows; nil from a Canteen that does not tell them.
    public let setAsideNumbers: [String]?
    /// Those rows, and the earlier lists' rows that this one posts; nil from a Canteen that does not tell them.
    public let setAsideRows: [SetAsideRow]?
    /// True for a list that corrects earlier ones without an act of its own.
    public let isCorrection: Bool?
    public let sentBy: UUID
    public let sentAt: Date
    public let ended: Bool

    public init(
        listID: UUID, schoolID: UUID, day: Day, balances: [Balance], setAside: Money = .zero, setAsideNumbers: [String]? = nil,
        setAsideRows: [SetAsideRow]? = nil, isCorrection: Bool? = nil, sentBy: UUID, sentAt: Date
    ) {
        self.listID = listID
        version = 1
        self.schoolID = schoolID
        self.day = day
        self.balances = balances
        self.setAside = setAside
        self.setAsideNumbers = setAsideNumbers
        self.setAsideRows = setAsideRows
        self.isCorrection = isCorrection
        self.sentBy = sentBy
        self.sentAt = sentAt
        ended = false
    }

    public var aggregate: UUID { listID }

    public static var example: OpeningListSent {
        OpeningListSent(
            listID: Example.request, schoolID: Example.school, day: Example.day,
            balances: [Balance(personID: Example.child, amount: Money(kopecks: 35_000), formerNumber: "0041200731")],
            setAside: Money(kopecks: 1_200), setAsideNumbers: ["0041200739"],
            setAsideRows: [.init(id: .derived(from: Example.request, "2"), amount: Money(kopecks: 1_200), formerNumber: "0041200739")],
            isCorrection: false, sentBy: Example.teacher, sentAt: Example.moment)
    }
}

/// Where a list of opening balances stands with the accountant. It names no pupil.
public struct OpeningReviewChanged: VersionedEvent {
    public static let name: String = "ledger.opening-review.changed.v1"

    public struct Decision: Codable, Sendable, Equatable {
        /// False if the accountant has declined the list.
        public let isConfirmed: Bool
        public let by: UUID
        public let at: Date

        public init(isConfirmed: Bool, by: UUID, at: Date) {
            self.isConfirmed = isConfirmed
            self.by = by
            self.at = at
        }
    }

    public let listID: UUID
    public let version: Int64
    public let schoolID: UUID
    /// The day and the total of the former operator's act.
    public let day: Day
    public let total: Money
    public let sentBy: UUID
    public let sentAt: Date
    /// Nil while the list waits.
    public let decision: Decision?
    /// Its set-aside rows that are paid out; nil while Ledger does not know its rows.
    public let paidOut: [UUID]?
    public let ended: Bool

    public init(
        listID: UUID, schoolID: UUID, day: Day, total: Money, sentBy: UUID, sentAt: Date, decision: Decision? = nil, paidOut: [UUID]? = nil
    ) {
        self.listID = listID
        version = decision == nil ? 1 : 2 + Int64(paidOut?.count ?? 0)
        self.schoolID = schoolID
        self.day = day
        self.total = total
        self.sentBy = sentBy
        self.sentAt = sentAt
        self.decision = decision
        self.paidOut = paidOut
        ended = false
    }

    public var aggregate: UUID { listID }

    public static var example: OpeningReviewChanged {
        OpeningReviewChanged(
            listID: Example.request, schoolID: Example.school, day: Example.day, total: Money(kopecks: 36_200), sentBy: Example.teacher,
            sentAt: Example.moment, decision: Decision(isConfirmed: true, by: Example.accountant, at: Example.later),
            paidOut: [.derived(from: Example.request, "2")])
    }
}
