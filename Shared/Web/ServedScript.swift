import Foundation
import Kernel

/// A script as browsers get it: without the comments that fill whole lines and without indentation.
///
/// Every line keeps its number, so an error in a browser names the line of the source. No script of ours has a template literal of
/// several lines, whose text this would change; `deploy/test Checks` refuses one.
struct ServedScript {
    private static let comment = TextPattern(#"(?m)^[ \t]*(?://.*|/\*(?:[^*]|\*(?!/))*+\*/$)"#)
    private static let indentation = TextPattern(#"(?m)^[ \t]+"#)
    private static let staticImport = TextPattern(#"(?m)^((?:import|export) [^"();=]*?from |import )"(\.[^"]+)";"#)
    private static let sharedFolder = "Shared/Web/Assets/"

    private let name: String
    private let text: String

    /// - Parameter name: the script's path below its folder of assets.
    init(_ source: String, name: String) {
        self.name = name
        let code = Self.comment.replacingMatches(in: source) { $0[0].filter(\.isNewline) }
        text = Self.indentation.replacingMatches(in: code) { _ in "" }
    }

    /// The names of the assets that the script imports.
    var imports: [String] { Self.staticImport.matches(in: text).map { asset(at: $0[2]) } }

    /// Returns the text in which each import names the file that is served for it. Chromium 87 has no import maps.
    func linked(to files: [String: String]) -> String {
        Self.staticImport.replacingMatches(in: text) { "\($0[1])\"./\(files[asset(at: $0[2])] ?? $0[2])\";" }
    }

    /// An import names a file by its relative path in the repository, where the type checker finds it too.
    private func asset(at path: String) -> String {
        if let shared = path.range(of: Self.sharedFolder) { return String(path[shared.upperBound...]) }
        var steps = name.split(separator: "/").dropLast()
        for step in path.split(separator: "/") where step != "." {
            if step == "..", steps.last.map({ $0 != ".." }) == true { steps.removeLast() } else { steps.append(step) }
        }
        return steps.joined(separator: "/")
    }
}
