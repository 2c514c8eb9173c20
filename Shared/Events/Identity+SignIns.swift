public import Foundation

/// All of a person's sessions, or all but the current one, were ended at his request or by a new password.
///
/// Whatever was issued in his name to work without a session is no longer valid.
public struct SignInsEnded: Event {
    public static let name = "identity.sign-ins.ended.v1"

    public let personID: UUID
    /// The sessions that were open until then; there may have been none.
    public let sessionIDs: [UUID]
    public let at: Date

    public init(personID: UUID, sessionIDs: [UUID], at: Date) {
        self.personID = personID
        self.sessionIDs = sessionIDs
        self.at = at
    }

    public var aggregate: UUID { personID }

    public static var example: SignInsEnded { SignInsEnded(personID: Example.guardian, sessionIDs: [Example.session], at: Example.moment) }
}
