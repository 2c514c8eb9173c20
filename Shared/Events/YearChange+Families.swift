public import Foundation

// What a change of year means for each child's meals and paid services. Notifier writes the families' letter from it.

/// What changes in one child's meals; each list holds meals such as breakfast or lunch, in the order of the day.
public struct ChildMealsChange: Codable, Sendable, Hashable {
    public let personID: UUID
    /// The budget paid for them in the old year, and does not when the new year's lessons begin.
    public let noLongerFree: [String]
    /// The budget pays for them when the new year's lessons begin, and did not before.
    public let newlyFree: [String]
    /// Those that are no longer free and that the class has ordered anew, at the family's expense.
    public let orderedAsPaid: [String]

    public init(personID: UUID, noLongerFree: [String] = [], newlyFree: [String] = [], orderedAsPaid: [String] = []) {
        self.personID = personID
        self.noLongerFree = noLongerFree
        self.newlyFree = newlyFree
        self.orderedAsPaid = orderedAsPaid
    }
}

/// What a scheduled or applied change of year does to the children's meals. It is published whenever it differs.
public struct NewYearMealsChanged: VersionedEvent {
    public static let name = "canteen.new-year-meals.changed.v1"

    public let changeID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    /// The version of the change from which it was worked out, with its owner's epoch.
    public let changeVersion: Int64
    /// Only the children for whom something changes.
    public let children: [ChildMealsChange]
    public let ended: Bool

    public init(
        changeID: UUID, version: Int64, schoolID: UUID, changeVersion: Int64, children: [ChildMealsChange],
        ended: Bool = false
    ) {
        self.changeID = changeID
        self.version = version
        self.schoolID = schoolID
        self.changeVersion = changeVersion
        self.children = children
        self.ended = ended
    }

    public var aggregate: UUID { changeID }

    public static var example: NewYearMealsChanged {
        NewYearMealsChanged(
            changeID: Example.yearChange, version: 2, schoolID: Example.school, changeVersion: 4,
            children: [
                ChildMealsChange(
                    personID: Example.child, noLongerFree: ["breakfast"], newlyFree: ["lunch"],
                    orderedAsPaid: ["breakfast"])
            ])
    }
}

/// What changes in one child's paid services.
public struct ChildServicesChange: Codable, Sendable, Hashable {
    public let personID: UUID
    /// The titles of the services whose subscriptions end with the old class.
    public let ending: [String]
    /// The titles of the monthly services that go on, and so are charged in the new year.
    public let continuing: [String]

    public init(personID: UUID, ending: [String] = [], continuing: [String] = []) {
        self.personID = personID
        self.ending = ending
        self.continuing = continuing
    }
}

/// What a scheduled or applied change of year does to the children's subscriptions; published whenever it differs.
public struct NewYearServicesChanged: VersionedEvent {
    public static let name = "ledger.new-year-services.changed.v1"

    public let changeID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    /// The version of the change from which it was worked out, with its owner's epoch.
    public let changeVersion: Int64
    /// Only the children who stay at the school and have such a subscription.
    public let children: [ChildServicesChange]
    public let ended: Bool

    public init(
        changeID: UUID, version: Int64, schoolID: UUID, changeVersion: Int64, children: [ChildServicesChange],
        ended: Bool = false
    ) {
        self.changeID = changeID
        self.version = version
        self.schoolID = schoolID
        self.changeVersion = changeVersion
        self.children = children
        self.ended = ended
    }

    public var aggregate: UUID { changeID }

    public static var example: NewYearServicesChanged {
        NewYearServicesChanged(
            changeID: Example.yearChange, version: 2, schoolID: Example.school, changeVersion: 4,
            children: [
                ChildServicesChange(
                    personID: Example.child, ending: ["Продлёнка"], continuing: ["Кружок робототехники"])
            ])
    }
}
