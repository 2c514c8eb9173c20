public import Foundation

/// All of somebody's sessions were ended at once, or all but the one in which he did it: by himself, or with a new password.
///
/// Whatever was handed out in his name to work without a session is worth nothing any more.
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
