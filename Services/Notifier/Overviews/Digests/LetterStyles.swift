import Foundation
import Web

/// Inlines the rules of `letter.css` into `style` attributes for mail programs; the portal links to the sheet.
///
/// Outside `@media` the sheet has only single-class rules; of two that set one property, the later wins.
struct LetterStyles: Sendable {
    static let shared = Result { LetterStyles(try Assets.sheet("letter.css", in: .module)) }

    private typealias Declaration = (property: Substring, value: Substring)

    /// The `@media` rules, for the letter's head: a program that ignores them shows the light letter at its full width.
    let conditional: String
    private let rules: [(name: Substring, declarations: [Declaration])]
    /// The classes that `conditional` names; the letter needs no others.
    private let kept: Set<Substring>

    /// - Parameter sheet: as ``Assets/sheet(_:in:)`` gives it, with its rules in one layer and `@media` at the end.
    init(_ sheet: String) {
        let layer = sheet.drop { $0 != "{" }.dropFirst().dropLast()
        let media = layer.firstRange(of: "@media")?.lowerBound ?? layer.endIndex
        conditional = String(layer[media...])
        kept = Set(layer[media...].matches(of: /\.(z-[\w-]+)/).map(\.output.1))
        rules = layer[..<media].matches(of: /\.([\w-]+)\{([^}]*)\}/).map { rule in
            (rule.output.1, rule.output.2.matches(of: /([\w-]+):([^;]+)/).map { ($0.output.1, $0.output.2.replacing("\"", with: "'")) })
        }
    }

    /// Gives every element the styles of its classes, and the head the conditional rules.
    ///
    /// People's words cannot be taken for an attribute or a tag, because templates escape their quotation marks and brackets.
    func inlined(_ html: String) -> String {
        let quote = UInt8(ascii: "\"")
        let opening = Array("class=".utf8)
        var known: [ArraySlice<UInt8>: [UInt8]] = [:]
        var styled: [UInt8] = []
        var isClass = false
        for (index, piece) in Array(html.utf8).split(separator: quote, omittingEmptySubsequences: false).enumerated() {
            if isClass {
                let attributes = known[piece] ?? Array(attributes(for: String(decoding: piece, as: UTF8.self)).utf8)
                known[piece] = attributes
                styled += attributes
                isClass = false
                continue
            }
            if index > 0 { styled.append(quote) }
            isClass = index.isMultiple(of: 2) && piece.suffix(opening.count).elementsEqual(opening)
            styled += isClass ? piece.dropLast(opening.count) : piece
        }
        let end = styled.firstRange(of: "</head>".utf8)?.lowerBound ?? 0
        styled.insert(contentsOf: "<style>\(conditional)</style>".utf8, at: end)
        return String(decoding: styled, as: UTF8.self)
    }

    /// Returns the attributes for these classes, as `class="z-1" style="color:#16233d` without the last quotation mark.
    private func attributes(for classes: String) -> String {
        let names = classes.split(separator: " ")
        var declarations: [Declaration] = []
        for declaration in rules.filter({ names.contains($0.name) }).flatMap(\.declarations) {
            declarations.removeAll { $0.property == declaration.property }
            declarations.append(declaration)
        }
        let needed = names.filter(kept.contains).joined(separator: " ")
        return (needed.isEmpty ? "" : "class=\"\(needed)\" ") + "style=\"" + declarations.map { "\($0):\($1)" }.joined(separator: ";")
    }
}
