import Foundation
import Kernel

/// The files of the repository as the tests read them.
enum SourceTree {
    /// The repository's root: three folders above this file.
    static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    static let services = ["Access", "Canteen", "Identity", "Journal", "Ledger", "Notifier"]

    /// Paths below `folder`, relative to the root, that end in `ending`.
    static func files(in folder: String, ending: String) -> [String] {
        let all = (try? FileManager.default.subpathsOfDirectory(atPath: root.appending(path: folder).path)) ?? []
        return all.map { folder + (folder.hasSuffix("/") ? "" : "/") + $0 }
            .filter { $0.hasSuffix(ending) && !$0.contains("/.") && !$0.hasPrefix(".") && !$0.contains("__pycache__") }
            .sorted()
    }

    static func text(_ path: String) throws -> String {
        try String(contentsOf: root.appending(path: path), encoding: .utf8)
    }

    /// What a Swift file imports, without the members of a scoped import.
    static func imports(_ path: String) throws -> Set<String> {
        Set(importLine.matches(in: try text(path)).map { $0[1] })
    }

    private static let importLine = TextPattern(
        #"(?m)^(?:public |internal |package |private |@testable |@preconcurrency |@_exported )*import (?:struct |enum |class |func |protocol |typealias )?(\w+)"#)

    /// A Swift file without its comments, line by line; a line keeps its place.
    static func code(_ path: String) throws -> [String] {
        let slashes = /(^|\s)\/\//
        return try text(path).lines.map { line in
            guard line.mentions("//"), let comment = line.firstRange(of: slashes) else { return line }
            return String(line[..<comment.lowerBound])
        }
    }

    /// A file's code if it has one of these words, and no line otherwise: a regular expression over every file takes half a minute.
    static func code(_ path: String, mentioning words: String...) throws -> [String] {
        try words.contains(where: text(path).mentions) ? code(path) : []
    }
}

extension String {
    fileprivate var lines: [String] { utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map { String(Substring($0)) } }

    /// `contains` by bytes, which is many times quicker than by characters.
    func mentions(_ word: String) -> Bool { withCString { strstr($0, word) != nil } }
}
