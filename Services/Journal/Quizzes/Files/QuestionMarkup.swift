import Foundation
import JournalCore
import Kernel
import Tables

/// Turns the HTML of one question and its answers into plain text, and collects its pictures.
struct QuestionMarkup {
    /// The pictures that came with the text, by their names.
    var files: [String: Data] = [:]
    /// The pictures that the text shows; a ``marker(_:)`` stands in the text in place of each.
    private(set) var pictures: [Data] = []
    private(set) var guesses: [Sentence] = []
    private(set) var unused: [(text: String, why: Sentence)] = []
    private(set) var refusal: Sentence?

    /// What a question may have as attached files.
    static let maximumPictures = 10
    static let maximumPictureBytes = 10 << 20
    private static let filePrefix = "@@PLUGINFILE@@/"
    private static let markers: ClosedRange<UInt32> = 0xF800...0xF80F

    static func marker(_ picture: Int) -> Character { Character(Unicode.Scalar(markers.lowerBound + UInt32(picture)) ?? " ") }

    static func withoutMarkers(_ text: String) -> String { String(text.unicodeScalars.filter { !markers.contains($0.value) }) }

    /// Extracts inline pictures (`src="data:image/png;base64,…"`) as files, leaving their names in the text.
    static func withoutInlinePictures(_ text: String) -> (text: String, files: [String: Data]) {
        var rest: ArraySlice<UInt8> = Array(text.utf8)[...]
        var kept: [UInt8] = []
        var files: [String: Data] = [:]
        let beginnings = ["data:image/", "data\\:image/"].map { Array($0.utf8) }
        let quotes = Array("\"'".utf8)
        while let quote = rest.firstIndex(where: quotes.contains) {
            kept += rest[...quote]
            rest = rest[(quote + 1)...]
            guard beginnings.contains(where: { rest.starts(with: $0) }), let end = rest.firstIndex(where: quotes.contains),
                let comma = rest[..<end].firstIndex(of: UInt8(ascii: ",")), !rest[..<end].contains(UInt8(ascii: "\n"))
            else { continue }
            let name = "inline-\(files.count + 1)"
            files[name] = Data(base64Encoded: Data(rest[(comma + 1)..<end]), options: .ignoreUnknownCharacters) ?? Data()
            kept += (filePrefix + name).utf8
            rest = rest[end...]
        }
        return files.isEmpty ? (text, [:]) : (String(decoding: kept + rest, as: UTF8.self), files)
    }

    /// Returns the text as plain text, and collects its pictures.
    ///
    /// - Parameter format: Moodle's name of the text's format. Text in the automatic format may only mention HTML, so
    ///   it counts as HTML only if it has complete elements or entities.
    mutating func plain(_ text: String, format: String) -> String {
        if ["$$", "\\(", "\\["].contains(where: { text.contains($0) }) {
            guesses.append(Sentence("Formulas in TeX stay as they are written. Rows: %@."))
        }
        let isHTML = format == "html" || !format.hasPrefix("plain") && Self.looksLikeHTML(text)
        let plain = isHTML ? fromHTML(text, keepsLines: format != "html") : text.trimmed
        guard format == "markdown" else { return plain.isEmpty && format != "html" && unused.isEmpty ? text.trimmed : plain }
        return ["**", "```", "`"].reduce(plain) { text, sign in
            let parts = text.split(separator: sign, omittingEmptySubsequences: false)
            return parts.count % 2 == 1 ? parts.joined() : text
        }
    }

    private static func looksLikeHTML(_ text: String) -> Bool {
        guard text.utf8.contains(UInt8(ascii: "<")) || text.utf8.contains(UInt8(ascii: "&")) else { return false }
        let text = text.lowercased()
        let isClosed = ["p", "b", "i", "u", "em", "strong", "span", "div", "sub", "sup", "li", "td", "pre", "code", "font"].contains {
            text.contains("</\($0)>") && !text.contains("<\($0)></\($0)>")
        }
        return isClosed
            || ["<br>", "<br/>", "<br />", "<img src", "&nbsp;", "&lt;", "&gt;", "&amp;", "&quot;"].contains { text.contains($0) }
    }

    private static let blocks = Set("p div br tr li ul ol table pre blockquote hr h1 h2 h3 h4 h5 h6".split(separator: " ").map(String.init))

    private mutating func fromHTML(_ html: String, keepsLines: Bool) -> String {
        var plain = ""
        var rest = html[...]
        // What stood before an open index; the number of the next item of a numbered list; whether the text is code.
        var before: String? = nil
        var item: Int? = nil
        var isCode = false
        var hasTags = true
        var isInCell = false
        while let next = rest.popFirst() {
            guard plain.utf8.count + (before?.utf8.count ?? 0) <= 10 * QuizQuestion.maximumTextLength else {
                refusal = QuestionDraft.tooLong
                break
            }
            if next == "&", let end = rest.prefix(10).firstIndex(of: ";"), let meant = Self.entity(rest[..<end]) {
                plain += meant
                rest = rest[rest.index(after: end)...]
            } else if next == "<", hasTags, let first = rest.first, first.isASCII, first.isLetter || first == "/" || first == "!" {
                guard let end = rest.firstRange(of: rest.hasPrefix("!--") ? "-->" : ">") else {
                    (plain, hasTags) = (plain + "<", false)
                    continue
                }
                let tag = rest[..<end.lowerBound]
                rest = rest[end.upperBound...]
                let isEnd = tag.first == "/"
                let name = tag.dropFirst(isEnd ? 1 : 0).prefix { $0.isLetter || $0.isNumber }.lowercased()
                if name == "td" || name == "th" || name == "tr" || name == "table" { isInCell = !isEnd && name != "tr" && name != "table" }
                if Self.blocks.contains(name), isInCell ? plain.last?.isWhitespace != true : name == "br" || plain.last != "\n" {
                    plain += isInCell ? " " : "\n"
                }
                switch (name, isEnd) {
                case ("img", false): plain += picture(tag)
                case ("sup", false), ("sub", false): (before, plain) = ((before ?? "") + plain, "")
                case ("sup", true), ("sub", true):
                    if let text = before { (plain, before) = (text + Self.index(plain.trimmed, isRaised: name == "sup"), nil) }
                case ("ol", _), ("ul", _): item = name == "ol" && !isEnd ? 1 : nil
                case ("li", false): (plain, item) = (plain + (item.map { "\($0). " } ?? "• "), item.map { $0 + 1 })
                case ("td", false), ("th", false): if plain.last.map({ $0 != "\n" }) == true { plain += plain.last == " " ? "| " : " | " }
                case ("pre", _): isCode = !isEnd
                case ("style", false), ("script", false): rest = rest.firstRange(of: "</").map { rest[$0.lowerBound...] } ?? ""
                case ("b", false), ("strong", false), ("i", false), ("em", false), ("u", false):
                    guesses.append(Sentence("Bold, italic and underlined words become plain. Rows: %@."))
                case ("a", false), ("audio", false), ("video", false), ("source", false), ("iframe", false):
                    let address = Self.attribute("href", of: tag) ?? Self.attribute("src", of: tag) ?? name
                    unused.append((address, Sentence("Links, sound and video are not kept.")))
                default: break
                }
            } else if next == "p", !isCode, rest.hasPrefix(" { margin"), let end = rest.prefix(300).firstIndex(of: "}"),
                rest[..<end].contains("cm;")
            {
                // Moodle keeps the style sheet of a text that was pasted from an office program, without its tags.
                unused.append(("p" + rest[...end], Sentence("It is markup of a text editor.")))
                rest = rest[end...].dropFirst()
            } else if next.isWhitespace, next != "\u{A0}", !isCode, !(keepsLines && next.isNewline) {
                if plain.last?.isWhitespace != true { plain += " " }
            } else {
                plain.append(next)
            }
        }
        let lines = ((before ?? "") + plain).replacing("\u{A0}", with: " ").split(separator: "\n", omittingEmptySubsequences: false)
        return lines.map { line in line.lastIndex { !$0.isWhitespace }.map { line[...$0] } ?? "" }.joined(separator: "\n").trimmed
    }

    private mutating func picture(_ tag: Substring) -> String {
        let source = Self.attribute("src", of: tag) ?? ""
        let path = source.hasPrefix(Self.filePrefix) ? source.dropFirst(Self.filePrefix.count) : source[...]
        let name = String(path.prefix { $0 != "?" }.split(separator: "/").last ?? "img")
        guard let content = files[name.removingPercentEncoding ?? name], PictureType(of: content) != nil else {
            let why = Sentence("The picture is not in the file, or is no PNG, JPEG, GIF or WebP: add it to the question afterwards.")
            unused.append((name.removingPercentEncoding ?? name, why))
            return ""
        }
        if let known = pictures.firstIndex(of: content) { return String(Self.marker(known)) }
        guard pictures.count < Self.maximumPictures, content.count <= Self.maximumPictureBytes else {
            refusal = Sentence("A question may have %@ pictures of %@ MB.", "\(Self.maximumPictures)", "\(Self.maximumPictureBytes >> 20)")
            return ""
        }
        pictures.append(content)
        return String(Self.marker(pictures.count - 1))
    }

    private static func attribute(_ name: String, of tag: Substring) -> String? {
        guard let found = String(tag).oneLine.split(separator: " \(name)=").dropFirst().first, let quote = found.first else { return nil }
        return String("\"'".contains(quote) ? found.dropFirst().prefix { $0 != quote } : found.prefix { $0 != " " })
    }

    /// Returns a superscript or subscript as plain text: `x²`, `H₂O`, or where Unicode lacks it `x^(n+1)`, `a_n`.
    private static func index(_ text: String, isRaised: Bool) -> String {
        let signs = Dictionary(zip("0123456789+-−", isRaised ? "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻" : "₀₁₂₃₄₅₆₇₈₉₊₋₋"), uniquingKeysWith: { $1 })
        if text.allSatisfy({ signs[$0] != nil }) { return String(text.compactMap { signs[$0] }) }
        return (isRaised ? "^" : "_") + (text.count == 1 ? text : "(\(text))")
    }

    private static let entities: [Substring: Character] = {
        let named = """
            amp& lt< gt> quot" apos' nbsp\u{A0} laquo« raquo» ldquo“ rdquo” bdquo„ lsquo‘ rsquo’ ndash– mdash— hellip… minus− \
            times× divide÷ plusmn± middot· sdot⋅ deg° le≤ ge≥ ne≠ asymp≈ equiv≡ infin∞ radic√ sum∑ int∫ isin∈ cap∩ cup∪ ang∠ \
            perp⊥ rarr→ larr← harr↔ uarr↑ darr↓ rArr⇒ sup2² sup3³ frac12½ frac14¼ frac34¾ bull• sect§ copy© reg® euro€ prime′ \
            permil‰ microµ alphaα betaβ gammaγ deltaδ epsilonε etaη thetaθ lambdaλ muμ nuν piπ rhoρ sigmaσ tauτ phiφ omegaω \
            DeltaΔ SigmaΣ OmegaΩ aumlä oumlö uumlü AumlÄ OumlÖ UumlÜ szligß eacuteé egraveè ecircê agraveà acircâ ccedilç \
            aacuteá iacuteí oacuteó uacuteú ntildeñ
            """
        return Dictionary(
            named.split(separator: " ").compactMap { word in word.last.map { (word.dropLast(), $0) } }, uniquingKeysWith: { $1 })
    }()

    private static func entity(_ name: Substring) -> String? {
        guard name.first == "#" else { return name == "shy" ? "" : entities[name].map { String($0) } }
        let isHex = name.dropFirst().first?.lowercased() == "x"
        guard let value = UInt32(name.dropFirst(isHex ? 2 : 1), radix: isHex ? 16 : 10), let scalar = Unicode.Scalar(value) else {
            return nil
        }
        return scalar.properties.generalCategory == .control ? " " : String(scalar)
    }
}
