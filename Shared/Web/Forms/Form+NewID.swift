public import Foundation
import Kernel

extension Form {
    /// The identifier of what a form makes: the same whenever that form is sent, and another one for every owner.
    ///
    /// What a form brings along is a token and never the identifier itself. Its sender can write anything there, and identifiers
    /// are keys in other tables and services too: that of another school's lesson, or of the school.
    ///
    /// - Parameters:
    ///   - kind: what is made: `"group"`.
    ///   - owner: the school or child that the route was allowed for.
    ///   - field: where the token stands; a form without one makes something new each time.
    public func newID(_ kind: String, of owner: UUID, token field: String = "id", at now: Date) -> UUID {
        guard let token = self[field].flatMap({ UUID(uuidString: $0) }) else { return .v7(at: now) }
        return .derived(from: owner, "\(kind) of form \(token.text)")
    }
}
