public import ArgumentParser
import Foundation

/// How every import command ends.
public enum RefusedLines {
    /// The exit status of an import that has taken the good lines and refused others: `EX_DATAERR` of sysexits.h.
    public static let status: ExitCode = ExitCode(65)

    /// Prints the refused lines on standard error, and their number on standard output.
    ///
    /// - Parameter consequence: what else the import has left undone because of them.
    /// - Throws: ``status``, if there is any such line.
    public static func report(_ lines: [String], consequence: String? = nil) throws {
        guard !lines.isEmpty else { return }
        for line in lines { FileHandle.standardError.write(Data("\(line)\n".utf8)) }
        print("\(lines.count) lines were not taken.")
        if let consequence { print(consequence) }
        throw status
    }
}
