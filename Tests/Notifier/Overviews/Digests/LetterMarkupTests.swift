import Events
import Foundation
import Service
import Support
import Testing
import Web

@testable import Notifier

/// Holds the letters to what Gmail, Outlook, Mail.ru and Apple Mail understand, by the tables of `hteumeuleu/caniemail` (commit 6b086a3,
/// MIT licence). Look a new tag or property up there before you add it here.
@Suite("The markup of letters", .database(NotifierService.migrations)) struct LetterMarkupTests {
    private static let tags: Set<Substring> = [
        "html", "head", "meta", "title", "style", "body", "table", "tr", "td", "div", "span", "a", "b", "i", "br", "h1", "h2", "h3",
    ]
    private static let attributes: Set<Substring> = [
        "lang", "charset", "name", "content", "class", "style", "role", "href", "width", "align", "valign", "colspan", "cellpadding",
        "cellspacing",
    ]
    /// Known to all four, on any element.
    private static let everywhere: Set<Substring> = [
        "color", "background-color", "font-family", "font-size", "font-weight", "line-height", "margin", "text-decoration",
    ]
    /// Outlook for Windows honours these on some elements only.
    private static let only: [Substring: Set<Substring>] = [
        "padding": ["td"], "border": ["td"], "border-top": ["td"], "border-left": ["td"], "border-color": ["td"], "width": ["table"],
        "max-width": ["table"], "border-collapse": ["table"],
    ]
    /// Some ignore these, and the letter reads as well: square corners, a value on two lines, the preview's line above the letter.
    private static let optional: Set<Substring> = [
        "border-radius", "white-space", "word-break", "table-layout", "mso-line-height-rule", "display", "max-height", "overflow",
    ]

    @Test("both letters keep to what the four mail programs know, and within what Gmail shows uncut") func markup() async throws {
        let week = WeekOfTests(school: SchoolOfTests())
        try await week.tell(isImported: false)
        try await week.play()
        for kind in DigestKind.allCases {
            let html = try #require(try await week.letter(kind, to: week.school.mother)).html
            // Gmail cuts a letter at about 100 KB, and this family may have a third child.
            #expect(html.utf8.count < 66_000, "\(kind): \(html.utf8.count)")
            let sheet = try #require(html.firstMatch(of: /<style>(@media.*)<\/style><\/head>/)?.output.1)
            #expect(sheet.utf8.count < 16_000 && sheet.contains("prefers-color-scheme:dark"))
            for tag in html.matches(of: /<(\w+)([^>]*)>/) { check(tag.output.1, tag.output.2, dark: sheet) }
        }
    }

    private func check(_ tag: Substring, _ rest: Substring, dark sheet: Substring) {
        #expect(Self.tags.contains(tag))
        let attributes = Dictionary(rest.matches(of: /([\w-]+)="([^"]*)"/).map { ($0.output.1, $0.output.2) }) { $1 }
        #expect(Self.attributes.isSuperset(of: attributes.keys), "\(rest)")
        if tag == "table" { expectEqual(attributes["role"], "presentation") }
        if let address = attributes["href"] { #expect(address.hasPrefix("https://school.test/")) }
        for declaration in (attributes["style"] ?? "").split(separator: ";") {
            let property = declaration.prefix { $0 != ":" }
            expect(
                Self.everywhere.contains(property) || Self.optional.contains(property) || Self.only[property]?.contains(tag) == true,
                "\(property) on \(tag)")
            expect(!declaration.contains("(") && !declaration.contains("em") && !declaration.contains("!"), "\(declaration)")
            // A colour without a class would stay as it is by night; only the brass dot does.
            if property.hasSuffix("color"), !declaration.contains("#c8912a") { #expect(attributes["class"] != nil, "\(rest)") }
        }
    }

    @Test("every class that a letter's template names has a rule") func classes() throws {
        let folder = NotifierService.bundle.bundleURL.appendingPathComponent("Views/letter")
        let sheet = try Assets.sheet("letter.css", in: NotifierService.bundle)
        for name in try FileManager.default.contentsOfDirectory(atPath: folder.path) {
            for match in try String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8).matches(of: /\bz-[\w-]+/) {
                #expect(sheet.contains(".\(match.output)"), "\(match.output) in \(name)")
            }
        }
    }

    @Test("rules are copied in the sheet's order, and words that look like a class stay words") func inlining() {
        let styles = LetterStyles("@layer a,b;@layer b{.z-a{color:#111;margin:0}.z-b{color:#222}@media (x){.z-b{color:#333 !important}}}")
        expectEqual(
            styles.inlined(#"<head></head><td class="z-b z-a" align="right">class=&quot;z-a&quot;</td><a href="?class=" class="z-a">"#),
            "<head><style>@media (x){.z-b{color:#333 !important}}</style></head>"
                + #"<td class="z-b" style="margin:0;color:#222" align="right">class=&quot;z-a&quot;</td>"#
                + #"<a href="?class=" style="color:#111;margin:0">"#)
    }
}
