/// Lets a test hear of a mistake that a debug build finds in its own code, and that does not make the request fail.
public enum SelfCheck {
    /// Receives a description of each mistake. Where it is nil, the mistake is logged as an error.
    @TaskLocal public static var report: (@Sendable (String) -> Void)?
}
