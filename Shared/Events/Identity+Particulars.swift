public import Foundation

/// The details that a guardian has saved for filing applications for one child (ID-39). Only Journal consumes it.
public struct ParticularsChanged: VersionedEvent {
    public static let name = "identity.particulars.changed.v1"

    public let particularsID: UUID
    public let guardianID: UUID
    public let childID: UUID
    /// Grows with every change for this guardian and child, also when particulars that had ended come back.
    public let version: Int64
    /// The convenient address for lessons, as it was typed.
    public let address: String?
    /// The series and number of the guardian's passport.
    public let passport: String?
    /// By whom and when the passport was issued.
    public let passportIssued: String?
    /// The guardian's registered address.
    public let registeredAt: String?
    /// The child's document: kind, series and number.
    public let childDocument: String?
    /// True, with no texts, when guardian or child is erased, or the guardian is merged or may store details no longer.
    public let ended: Bool

    public init(
        particularsID: UUID, guardianID: UUID, childID: UUID, version: Int64, address: String? = nil, passport: String? = nil,
        passportIssued: String? = nil, registeredAt: String? = nil, childDocument: String? = nil, ended: Bool = false
    ) {
        self.particularsID = particularsID
        self.guardianID = guardianID
        self.childID = childID
        self.version = version
        self.address = address
        self.passport = passport
        self.passportIssued = passportIssued
        self.registeredAt = registeredAt
        self.childDocument = childDocument
        self.ended = ended
    }

    public var aggregate: UUID { particularsID }

    public static var example: ParticularsChanged {
        ParticularsChanged(
            particularsID: Example.request, guardianID: Example.guardian, childID: Example.child, version: 1, address: "Набережная, 7",
            passport: "4510 123456", passportIssued: "ОВД района Сокол, 12.03.2010", registeredAt: "Москва, Набережная, 7, кв. 12",
            childDocument: "Свидетельство о рождении IV-МЮ 654321", ended: false)
    }
}
