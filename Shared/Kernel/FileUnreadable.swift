import Foundation

/// The error for a file that an operator has named and that cannot be read. It prints as one line with the path and the cause.
public struct FileUnreadable: Error, Sendable, CustomStringConvertible {
    public let description: String

    /// Finds out why reading a file has failed, which Foundation's errors do not say in plain words.
    ///
    /// - Parameter error: what the reading threw; it is given as the cause if the path itself has no fault.
    public init(_ path: String, after error: any Error) {
        description = "\(path): \(Self.fault(of: path) ?? "\(error)")"
    }

    private static func fault(of path: String) -> String? {
        var facts: stat = stat()
        let isFound: Bool = stat(path, &facts) == 0
        if isFound, facts.st_mode & S_IFMT == S_IFDIR { return "this is a folder, not a file" }
        if isFound, access(path, R_OK) == 0 { return nil }
        let code: Int32 = errno
        switch code {
        case ENOENT, ENOTDIR: return "there is no such file"
        case EACCES: return "this user has no permission to read the file"
        default: return String(cString: strerror(code))
        }
    }
}
