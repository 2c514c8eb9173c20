import Testing

/// Journal is one module, so the compiler lets any folder use any other. This keeps them in the order that its README describes.
@Suite("Journal's folders point one way") struct JournalOrderTests {
    /// From the lowest to the highest; the files beside the folders stand above all of them.
    static let order = [
        "PageParts", "Groups", "People", "Timetable", "Lessons", "Substitutions", "Results", "Gradebook", "Clubs", "Family", "Portfolio",
        "MyClass", "Quizzes", "Courses", "Supplementary", "GroupPages", "Moves", "Lists",
    ]
    private static let root = "Services/Journal/"

    /// The Swift files by their paths below the service's folder.
    private static func sources() throws -> [String: String] {
        let paths = SourceTree.files(in: root, ending: ".swift")
        return Dictionary(uniqueKeysWithValues: try paths.map { (String($0.dropFirst(root.count)), try SourceTree.text($0)) })
    }

    private static func folder(of path: String) -> String? { path.firstIndex(of: "/").map { String(path[..<$0]) } }

    /// Every use of a top-level type that a higher folder declares.
    private static func upwardUses(in sources: [String: String]) -> [String] {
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
            Self.upwardUses(in: sources) == [
                "Lessons/Interpolation.swift uses Service of Service.swift", "Lessons/Lesson.swift uses Average of Results/Average.swift",
            ])
    }
}

/// The names of types in a Swift file, outside its comments and the text of its string literals.
private struct TypeNames {
    private static let keywords: Set = ["struct", "enum", "class", "actor", "protocol", "typealias"]

    /// Declared at the top level and visible to other files.
    private(set) var topLevel: Set<String> = []
    /// Declared at any depth.
    private(set) var declared: Set<String> = []
    /// Capitalized names that do not follow a dot.
    private(set) var used: Set<String> = []

    init(_ source: String) {
        for line in Self.code(Array(source.utf8)).split(separator: UInt8(ascii: "\n")) {
            let isTopLevel = line.first != UInt8(ascii: " ")
            var before: [String] = []
            for slice in line.split(whereSeparator: { !Self.isInName($0) }) {
                let word = String(decoding: slice, as: UTF8.self)
                defer { before.append(word) }
                guard word.first?.isUppercase == true else { continue }
                if let keyword = before.last, Self.keywords.contains(keyword) {
                    declared.insert(word)
                    if isTopLevel, !before.contains("private"), !before.contains("fileprivate") { topLevel.insert(word) }
                } else if !line[..<slice.startIndex].reversed().starts(with: ".".utf8) || Self.endsInRange(line[..<slice.startIndex]) {
                    used.insert(word)
                }
            }
        }
    }

    private static func endsInRange(_ code: ArraySlice<UInt8>) -> Bool { code.reversed().starts(with: "...".utf8) }

    private static func isInName(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "_": true
        default: false
        }
    }

    private enum Context: Equatable { case text, longText, parentheses }

    /// The source without comments and without the text of string literals; their interpolations stay.
    private static func code(_ source: [UInt8]) -> [UInt8] {
        var (rest, code, open) = (source[...], [UInt8](), [Context]())
        func take(_ sign: String) -> Bool {
            guard rest.starts(with: sign.utf8) else { return false }
            rest = rest.dropFirst(sign.utf8.count)
            return true
        }
        while let byte = rest.first {
            let isText = open.last == .text || open.last == .longText
            switch (Unicode.Scalar(byte), isText) {
            case ("\\", true):
                if take("\\(") {
                    open.append(.parentheses)
                    code.append(UInt8(ascii: " "))
                } else {
                    rest = rest.dropFirst(2)
                }
            case ("\"", true):
                if take(open.last == .text ? "\"" : "\"\"\"") { open.removeLast() } else { rest = rest.dropFirst() }
            // A quote in a regular expression opens no literal that could go on in the next line.
            case ("\n", true) where open.last == .text: open.removeLast()
            case (_, true): rest = rest.dropFirst()
            case ("\"", false):
                if take("\"\"\"") { open.append(.longText) } else if take("\"") { open.append(.text) }
            case ("/", false) where rest.starts(with: "//".utf8): rest = rest.drop { $0 != UInt8(ascii: "\n") }
            case (let sign, false):
                if sign == "(", !open.isEmpty { open.append(.parentheses) }
                if sign == ")", !open.isEmpty { open.removeLast() }
                code.append(rest.removeFirst())
            }
        }
        return code
    }
}
