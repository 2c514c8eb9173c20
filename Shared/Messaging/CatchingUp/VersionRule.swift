public import Events
public import Postgres

/// Which versions of a state replace its stored copy.
public enum VersionRule: Sendable {
    case newer
    /// The same version replaces it too: a republished state may have fields that the stored copy lacks.
    case newerOrSame

    /// The rule for a batch of a subscription that needs a revision above 1.
    public init(for batch: [Received<some Event>]) {
        self = batch.contains(where: \.isRepublished) ? .newerOrSame : .newer
    }

    /// The operator between the arriving version and the stored one.
    public var comparison: SQL { self == .newer ? ">" : ">=" }
}
