public import Foundation

/// The telephone that a school holds for an adult; never one that the adult entered (ID-11).
///
/// Only Journal stores it. Notifier reads from this event whose account a merged one has become.
public struct ListedPhoneChanged: VersionedEvent {
    public static let name: String = "identity.listed-phone.changed.v1"

    /// The account for which the school entered the contacts.
    public let accountID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The same account, or the one into which it was merged. A person's own account outranks those merged into it.
    public let personID: UUID
    /// +7 and ten digits.
    public let phone: String?
    /// True when the school holds no contacts for this account.
    public let ended: Bool

    public init(accountID: UUID, version: Int64, personID: UUID, phone: String?, ended: Bool = false) {
        self.accountID = accountID
        self.version = version
        self.personID = personID
        self.phone = phone
        self.ended = ended
    }

    public var aggregate: UUID { accountID }

    public static var example: ListedPhoneChanged {
        ListedPhoneChanged(accountID: Example.guardian, version: 1, personID: Example.guardian, phone: "+79990000001")
    }
}
