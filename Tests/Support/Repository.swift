public import Foundation

/// The files of the repository, found the same way from a test in any folder.
public enum Repository {
    public static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    /// Returns the file or folder at a path from the root, such as `deploy/topology`.
    public static func file(_ path: String) -> URL { root.appending(path: path) }
}
