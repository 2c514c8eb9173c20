public import Foundation

extension WebHost {
    /// Somebody looked at what concerns a child, who is neither the child nor answers for it (BY-10). Tills and turnstiles are devices:
    /// what they ask is no look.
    public struct Look: Sendable {
        public let viewer: UUID
        public let child: UUID
        /// What was looked at, by the name of its permission.
        public let permission: String
        public let at: Date
        /// Whether a guardian looked with whom the first one shares the child; staff otherwise.
        public let asGuardian: Bool

        public init(viewer: UUID, child: UUID, permission: String, at: Date, asGuardian: Bool) {
            self.viewer = viewer
            self.child = child
            self.permission = permission
            self.at = at
            self.asGuardian = asGuardian
        }
    }
}
