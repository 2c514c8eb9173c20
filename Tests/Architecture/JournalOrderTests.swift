import Support
import Testing

/// Journal is one module, so the compiler lets any folder use any other. This keeps them in the order that its README describes.
@Suite("Journal's folders point one way") struct JournalOrderTests {
    /// From the lowest to the highest; the files beside the folders stand above all of them.
    static let order = [
        "PageParts", "Groups", "People", "Timetable", "Lessons", "Substitutions", "Plans", "Results", "Gradebook", "Papers", "Archive",
        "Clubs", "Family",
        "Portfolio",
        "MyClass", "SchoolToday", "Quizzes", "Courses", "Supplementary", "GroupPages", "NewYear", "Moves", "Lists",
        "Exchange",
    ]
    private static let root = "Services/Journal/"

    /// The Swift files by their paths below the service's folder.
    private static func sources() throws -> [String: [SwiftToken]] {
        let files = try SwiftFile.product.get().filter { $0.path.hasPrefix(root) }
        return Dictionary(uniqueKeysWithValues: files.map { (String($0.path.dropFirst(root.count)), $0.tokens) })
    }

    private static func folder(of path: String) -> String? { path.firstIndex(of: "/").map { String(path[..<$0]) } }

    /// Every use of a top-level type that a higher folder declares.
    private static func upwardUses(in sources: [String: [SwiftToken]]) -> [String] {
        func height(_ path: String) -> Int { folder(of: path).flatMap { order.firstIndex(of: $0) } ?? order.count }
        let files = sources.mapValues(TypeNames.init)
        var homes: [String: String] = [:]
        for (path, names) in files { for name in names.topLevel { homes[name] = path } }
        return files.flatMap { path, names in
            names.used.subtracting(names.declared).compactMap { name -> String? in
                guard let home = homes[name], height(home) > height(path) else { return nil }
                return "\(path) uses \(name) of \(home)"
            }
        }.sorted()
    }

    @Test("a file names only types of its own folder and of lower ones") func foldersPointOneWay() throws {
        #expect(Self.upwardUses(in: try Self.sources()) == [])
    }

    @Test("every folder has its place in the order, and the README lists them in it") func orderIsComplete() throws {
        #expect(Set(try Self.sources().keys.compactMap(Self.folder)) == Set(Self.order))
        let rows = try SourceTree.text(Self.root + "README.md").split(separator: "\n")
        #expect(rows.compactMap { $0.prefixMatch(of: /\| `(\w+)\/` \|/).map { String($0.1) } } == Self.order)
    }

    @Test("a use is found in code and interpolations, not in comments, texts or nested names") func findsUpwardUses() {
        let sources = [
            "Results/Average.swift": "struct Average { let lesson: Lesson }\nprivate struct Hidden {}",
            "Service.swift": "final class Service {}",
            "Lessons/Lesson.swift": "struct Lesson { let average: Average }",
            "Lessons/Interpolation.swift": #"let text = "(\(max(1, 2) + Service.count))""#,
            "Lessons/Comment.swift": "// Average\nlet hidden: Hidden",
            "Lessons/Text.swift": #"let text = "\"Average \(f("Average")) Average""# + "\nlet long = \"\"\"\n\"Average\n\"\"\"",
            "Lessons/Nested.swift": "struct Page {\n    struct Average {}\n    let average: Average\n}",
            "Lessons/Qualified.swift": "let average: Page.Average",
        ]
        #expect(
            Self.upwardUses(in: sources.mapValues(SwiftToken.all)) == [
                "Lessons/Interpolation.swift uses Service of Service.swift", "Lessons/Lesson.swift uses Average of Results/Average.swift",
            ])
    }
}

/// The names of types in a Swift file.
private struct TypeNames {
    private static let keywords: Set = ["struct", "enum", "class", "actor", "protocol", "typealias"]

    /// Declared at the top level and visible to other files.
    private(set) var topLevel: Set<String> = []
    /// Declared at any depth.
    private(set) var declared: Set<String> = []
    /// Every word that is not a member of what stands before it.
    private(set) var used: Set<String> = []

    init(_ file: [SwiftToken]) {
        for index in file.indices {
            guard let name = Self.declaration(at: index, in: file) else { continue }
            let modifiers = file[..<index].suffix(3).filter { $0.line == file[index].line }.compactMap(\.word)
            if !modifiers.contains("private"), !modifiers.contains("fileprivate") { topLevel.insert(name) }
        }
        file.walk { tokens, index in
            if let name = Self.declaration(at: index, in: tokens) { declared.insert(name) }
            let isMember = tokens.at(index - 1)?.isSign(".") == true && tokens.at(index - 2)?.isSign(".") != true
            if let word = tokens[index].word, !isMember { used.insert(word) }
        }
    }

    /// The word at an index, if it is the name in the declaration of a type.
    private static func declaration(at index: Int, in tokens: [SwiftToken]) -> String? {
        tokens.at(index - 1)?.word.map(keywords.contains) == true ? tokens[index].word : nil
    }
}
