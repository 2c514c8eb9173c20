public import Foundation
import Kernel

extension Form {
    /// Returns the id for what a form creates: the same whenever that form is sent, and different for every owner.
    ///
    /// The form carries a token and never the id itself. Its sender can write anything there, and ids are keys in other
    /// tables and services too: that of another school's lesson, or of the school.
    ///
    /// - Parameters:
    ///   - kind: what is created: `"group"`.
    ///   - owner: the school or child that the route was allowed for.
    ///   - field: the token's field; a form without a token gets a new id each time.
    public func newID(_ kind: String, of owner: UUID, token field: String = "id", at now: Date) -> UUID {
        guard let token = self[field].flatMap({ UUID(uuidString: $0) }) else { return .v7(at: now) }
        return .derived(from: owner, "\(kind) of form \(token.text)")
    }
}
