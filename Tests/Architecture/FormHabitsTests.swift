import Foundation
import Testing

/// How forms are written.
@Suite("Habits of forms") struct FormHabitsTests {
    private let files = ["Services", "Shared/Lists", "Shared/Files"]
        .flatMap { SourceTree.files(in: $0, ending: ".swift") }

    @Test("a field or a parameter is read through its Input, never by a name written in place") func declared() throws {
        // `once` is the token that every form may have.
        let byName = /(?:form|typed)\??(?:\.values|\.files)?(?:\["(?!once")|\.(?:all|file)\(")/
        for file in files {
            for (number, line) in try SourceTree.code(file).enumerated() where line.mentions("[\"") || line.mentions("(\"") {
                #expect(!line.contains(byName), "\(file):\(number + 1) reads a field that no Input declares")
            }
        }
    }

    @Test("Web gives other modules no way to read a request's form or query but a FormReader") func oneWay() throws {
        let byName = /public (?:func (?:form\(\)|query\(_ \w+: String)|(?:var|let) quer\w+: Form\b)/
        for file in SourceTree.files(in: "Shared/Web", ending: ".swift") {
            for line in try SourceTree.code(file) where line.mentions("form(") || line.mentions("quer") {
                #expect(!line.contains(byName), "\(file) offers a second way: \(line)")
            }
        }
    }

    @Test("a page only reads: what a form changes stands in a file of its own") func pagesOnlyRead() throws {
        let earlier = Set(try SourceTree.text("deploy/checks/earlier.txt").components(separatedBy: "\n"))
        let pages = files.filter { $0.hasSuffix("Page.swift") || $0.hasSuffix("Pages.swift") }
        for file in pages where !earlier.contains(file) {
            for (number, line) in try SourceTree.code(file).enumerated() {
                let writes = ["database.transaction", "database.once", "database.execute", "tx.execute"].contains { line.mentions($0) }
                #expect(!writes, "\(file):\(number + 1) writes")
            }
        }
    }
}
