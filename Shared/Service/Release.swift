/// The release that these programs belong to.
public enum Release {
    /// The release's version, by which instances and services tell each other apart.
    ///
    /// Raise it with the first change after a release.
    public static let version = "1.2.0"
}
