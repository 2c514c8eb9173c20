import Testing

/// What has a shared piece is not written again by hand.
@Suite("One of each") struct OneOfEachTests {
    @Test("«ё» is folded in one place in Swift, and in at most one helper for the statements of each module") func folding() throws {
        let files = try SwiftFile.product.get()
        // Stored logins and hashed code words keep their own form: `folded` also joins letters with accents, and they would stop matching.
        let stored = ["Services/Identity/Registration/LoginName.swift", "Services/Journal/Supplementary/Certificates/CodeWord.swift"]
        let places = files.flatMap { file in file.foldsInSwift.map { _ in file.path } }
        #expect(places == stored + ["Shared/Kernel/String+Folded.swift"])
        for files in Dictionary(grouping: files, by: \.module).values {
            let places = files.flatMap { file in file.foldsInSQL.map { "\(file.path):\($0)" } }
            #expect(places.count <= 1, "«ё» is folded at \(places)")
        }
    }

    @Test("uploads are stored by Lists, XML is read by XMLReader, and files are read on BackgroundThread")
    func imports() throws {
        let files = ["Services", "Shared"].flatMap { SourceTree.files(in: $0, ending: ".swift") }
        let texts = try files.map { (path: $0, text: try SourceTree.text($0)) }
        func places(_ word: String) -> [String] { texts.filter { $0.text.mentions(word) }.map(\.path) }
        #expect(places("insert into list_upload") + places("insert into timetable_file") == [])
        #expect(places("XML_ParserCreate") + places("XMLParser(") == ["Shared/Tables/XMLReader.swift"])
        #expect(places("DispatchQueue.global()") == ["Shared/Tables/BackgroundThread.swift"])
    }

    @Test("no new flag says that a list is not empty: a template asks the list by {{?list}}") func flags() throws {
        let released = Set(try SourceTree.text("Tests/Architecture/released-flags.txt").split(separator: "\n").map(String.init))
        for file in try SwiftFile.product.get() {
            for flag in file.notEmptyFlags where !released.contains("\(file.module).\(flag)") {
                Issue.record("\(file.path): \(flag) is a new flag for «not empty»")
            }
        }
    }

    @Test("a flag for «not empty» is told from one that says more") func flagExamples() {
        let source = """
            struct Shelf {
                let hasBooks: Bool
                let hasLoans: Bool
                let hasWork: Bool
                init() {
                    hasBooks = !read.books.isEmpty
                    hasWork = !loans.isEmpty && isOpen
                    self.init(hasLoans: !loans.isEmpty)
                }
            }
            """
        #expect(SwiftFile("Example.swift", source).notEmptyFlags == ["Shelf.hasBooks", "Shelf.hasLoans"])
    }
}
