import Foundation
import Kernel

/// What a pupil has typed, as it is compared: ё and е, case, blanks, a full stop at the end and the sign of decimals make no difference.
struct TypedAnswer: Sendable, Hashable {
    private let key: String

    private static let alike: [Character: Character] = ["−": "-", "–": "-", "—": "-", "‑": "-"]

    init(_ text: String) {
        var plain = String(text.folded.filter { !$0.isWhitespace }.map { Self.alike[$0] ?? $0 })
        if plain.hasSuffix("."), plain.count > 1 { plain.removeLast() }
        key = Self.number(plain) ?? plain
    }

    var isEmpty: Bool { key.isEmpty }

    /// `3,50` and `03.5` are one number; nil for what is none.
    private static func number(_ text: String) -> String? {
        guard let found = text.wholeMatch(of: /(-?)([0-9]+)(?:[.,]([0-9]+))?/) else { return nil }
        let whole = String(found.output.2.drop { $0 == "0" })
        var rest = String(found.output.3 ?? "")
        while rest.last == "0" { rest.removeLast() }
        let size = (whole.isEmpty ? "0" : whole) + (rest.isEmpty ? "" : ",\(rest)")
        return size == "0" ? size : "\(found.output.1)\(size)"
    }
}
