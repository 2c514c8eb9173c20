/// The release that these programs belong to.
public enum Release {
    /// Raise it with the first change after a release: copies and services tell each other apart by it.
    public static let version: String = "0.4.0"
}
