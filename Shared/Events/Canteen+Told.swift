public import Foundation
public import Kernel

/// The canteen has answered a family's complaint about a purchase.
public struct ComplaintAnswered: Event {
    public static let name = "canteen.complaint.answered.v1"

    public let complaintID: UUID
    public let saleID: UUID
    public let personID: UUID
    /// The school where the purchase was made.
    public let schoolID: UUID
    public let items: [SoldItem]
    public let answer: String
    public let at: Date
    /// The day of the answer.
    public let day: Day

    public init(
        complaintID: UUID, saleID: UUID, personID: UUID, schoolID: UUID, items: [SoldItem], answer: String, at: Date, day: Day
    ) {
        self.complaintID = complaintID
        self.saleID = saleID
        self.personID = personID
        self.schoolID = schoolID
        self.items = items
        self.answer = answer
        self.at = at
        self.day = day
    }

    public var aggregate: UUID { complaintID }

    public static var example: ComplaintAnswered {
        ComplaintAnswered(
            complaintID: Example.complaint, saleID: Example.sale, personID: Example.child, schoolID: Example.school,
            items: [
                SoldItem(
                    name: "Обед № 2", quantity: 1, price: Money(kopecks: 10_450),
                    parts: [SoldPart(name: "Борщ с капустой и картофелем", quantity: 1)])
            ], answer: "Обед пробил не тот класс, деньги вернём.", at: Example.moment, day: Example.day)
    }
}

/// The next day with meals has no menu, and the federal monitoring waits for it (BY-19).
public struct MenuDue: VersionedEvent {
    public static let name = "canteen.menu.due.v1"

    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The day that has no menu.
    public let day: Day
    /// The deadline for the menu.
    public let until: Date
    /// True when the menu exists, or nobody eats on that day.
    public let ended: Bool

    public init(schoolID: UUID, version: Int64, day: Day, until: Date, ended: Bool = false) {
        self.schoolID = schoolID
        self.version = version
        self.day = day
        self.until = until
        self.ended = ended
    }

    public var aggregate: UUID { schoolID }

    public static var example: MenuDue {
        MenuDue(schoolID: Example.school, version: 2, day: Example.day + 3, until: Example.later, ended: false)
    }
}
