import Support
import Testing

/// Keeps sources easy to read. The files named in deploy/checks/earlier.txt are left as they are.
@Suite("Reading") struct ReadingTests {
    private func checkedFiles() throws -> [SwiftFile] {
        let earlier = Set(try SourceTree.text("deploy/checks/earlier.txt").split(separator: "\n").map(String.init))
        return try SwiftFile.product.get().filter { !earlier.contains($0.path) }
    }

    @Test("no initialiser has more than 70 lines") func initialisers() throws {
        for file in try checkedFiles() {
            for line in file.longInitialisers {
                Issue.record("\(file.path):\(line) is too long: split it into reading and presenting")
            }
        }
    }

    @Test("an initialiser is measured from its first line to its closing brace") func initialiserExamples() {
        func found(_ head: String, lines: Int) -> [Int] {
            SwiftFile("Example.swift", head + " {" + String(repeating: "\n", count: lines - 1) + "}").longInitialisers
        }
        expectEqual(found("init(a: Int) throws", lines: 70), [])
        expectEqual(found("init(a: Int) throws", lines: 71), [1])
        expectEqual(found("init?(\na: () -> Int = { 1 })", lines: 70), [1])
        expectEqual(found("self.init(a: 1)", lines: 71), [])
    }

    @Test("values are declared one by one") func declarations() throws {
        for file in try checkedFiles() {
            for line in file.packedDeclarations {
                Issue.record("\(file.path):\(line) packs values into a tuple: declare each on a line of its own")
            }
        }
    }

    @Test("a packed declaration is told from taking one result apart") func declarationExamples() {
        let source = """
            let (a, b) = (x, y)
            var (c, d): (Int, Int) = try await (x(), y())
            let (e, f) =
                (x, y)
            let (g, h) = try pair(x, y)
            let (i, j) = isFirst ? (x, y) : (y, x)
            let (k, l) = (try? pair()) ?? (x, y)
            """
        expectEqual(SwiftFile("Example.swift", source).packedDeclarations, [1, 2, 3])
    }
}
