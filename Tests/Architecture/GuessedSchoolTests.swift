import Foundation
import Support
import Testing

@Suite("The school is never guessed") struct GuessedSchoolTests {
    /// The files that take any one of a user's schools, each with its reason.
    private static let excused: [String: String] = [
        "Services/Journal/Quizzes/Files/QuestionImporter.swift": "a test belongs to its author, and no page shows that school",
        "Services/Journal/Timetable/Looking/TimetableReading.swift": "a family's timetable opens at its first child's school",
    ]

    /// Returns the lines that take the first of a viewer's schools, from the call itself or from a name that holds its result.
    static func guesses(in lines: [String]) throws -> [Int] {
        let call =
            #"(?:Directory\.(?:schools|workplaces|places)\(of: (?:visit\.)?viewer|[a-z]+Schools\(of: (?:visit|viewer)|SchoolsOf\.keeper\()"#
        let taking = #"(?:\.sorted\(\))?(?:\.first\b(?!\(where| \{)|\.min\(\)|\[0\])"#
        let (direct, holder) = (try Regex(call + #".*\)"# + taking), try Regex(#"(\w+)(?:: [^=]+)? = try .*"# + call))
        var found: [Int] = []
        var held: (name: String, line: Int)?
        for (index, line) in lines.enumerated() {
            if line.contains("chools") || line.contains("places(") {
                if line.contains(direct) { found.append(index + 1) }
                if let name = line.firstMatch(of: holder)?[1].substring { held = (String(name), index) }
            }
            guard let held, (1...12).contains(index - held.line), line.contains(held.name), !line.contains("count == 1") else { continue }
            if line.contains(try Regex(#"\b"# + held.name + taking).wordBoundaryKind(.simple)) { found.append(index + 1) }
        }
        return found
    }

    @Test("no service takes the first of a viewer's schools") func services() throws {
        for file in SourceTree.files(in: "Services", ending: ".swift") where Self.excused[file] == nil {
            for line in try Self.guesses(in: SourceTree.code(file, mentioning: "chools(of: vi", "places(of: vi", "SchoolsOf.keeper")) {
                Issue.record("\(file):\(line) guesses the school: ask Visit.school")
            }
        }
    }

    @Test("the search finds a guess, and lets a search by identifier pass") func search() throws {
        let lines = [
            "let school = try Directory.schools(of: visit.viewer, .editMenu, in: tx).first",
            "let own = try await database.read { try Directory.schools(of: viewer, .editMenu, in: $0) }",
            "guard let one = own.first else { return }", "let named = own.first { $0.id == asked }",
        ]
        expectEqual(try Self.guesses(in: lines), [1, 3])
    }
}
