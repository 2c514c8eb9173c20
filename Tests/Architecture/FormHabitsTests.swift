import Foundation
import Testing

/// How forms are written, in all files but those that stood before the checks.
@Suite("Habits of forms") struct FormHabitsTests {
    private let files: [String]

    init() throws {
        let earlier = Set(try SourceTree.text("deploy/checks/earlier.txt").components(separatedBy: "\n"))
        files = ["Services", "Shared/Lists", "Shared/Files"].flatMap { SourceTree.files(in: $0, ending: ".swift") }
            .filter { !earlier.contains($0) }
    }

    @Test("a field or a parameter is read through its Input, never by a name written in place") func declared() throws {
        // `once` is the token that every form may have.
        let byName = /(?:form|form\(\)|typed|queries)\??(?:\["(?!once")|\.(?:all|file)\(")|visit\.(?:query|day)\("/
        for file in files {
            for (number, line) in try SourceTree.code(file).enumerated() where line.mentions("[\"") || line.mentions("(\"") {
                #expect(!line.contains(byName), "\(file):\(number + 1) reads a field that no Input declares")
            }
        }
    }

    @Test("a page only reads: what a form changes stands in a file of its own") func pagesOnlyRead() throws {
        for file in files where file.hasSuffix("Page.swift") || file.hasSuffix("Pages.swift") {
            for (number, line) in try SourceTree.code(file).enumerated() {
                let writes = ["database.transaction", "database.once", "database.execute", "tx.execute"].contains { line.mentions($0) }
                #expect(!writes, "\(file):\(number + 1) writes")
            }
        }
    }
}
