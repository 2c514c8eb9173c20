import Foundation
import Kernel
import Support
import Testing

/// Habits that a reader relies on and a compiler cannot keep.
@Suite("Habits") struct HabitsTests {
    static let swift = ["Shared", "Services"].flatMap { SourceTree.files(in: $0, ending: ".swift") }

    @Test("routes are declared in a RouteBook only, so that the walk of strangers meets every one")
    func noRawRoutes() throws {
        for file in SourceTree.files(in: "Services", ending: ".swift") {
            for (number, line) in try SourceTree.code(file, mentioning: "router.").enumerated() {
                #expect(
                    !line.contains(/\brouter\.(get|post|put|patch|delete|head|on|ws|group|add)\(/),
                    "\(file):\(number + 1) adds a route past the RouteBook")
            }
        }
    }

    @Test("what Directory keeps is read through Directory: its tables may change without asking the services")
    func directoryIsAsked() throws {
        for file in SourceTree.files(in: "Services", ending: ".swift") {
            for (number, line) in try SourceTree.code(file, mentioning: "directory_").enumerated() {
                #expect(!line.contains(/\bdirectory_[a-z]/), "\(file):\(number + 1) names a table of Directory's")
            }
        }
    }

    @Test("only Identity, which notes them, and Directory read the days that an order has interrupted") func pupilsDayIsAsked() throws {
        for file in SourceTree.files(in: "Services", ending: ".swift") where !file.hasPrefix("Services/Identity/") {
            let text: String = try SourceTree.text(file)
            for word in ["begunDays", "daysOfMoves", "- 1).month != 8"] where text.mentions(word) {
                Issue.record("\(file) has «\(word)»: ask DayPlaces or DayOfPupil")
            }
        }
    }

    @Test("nothing notifies inside a transaction that others wait for")
    func noNotifyInHotTransactions() throws {
        // A committing NOTIFY takes a lock on the whole database: three quarters of the throughput.
        for file in SourceTree.files(in: "Services", ending: ".sql") + SourceTree.files(in: "Shared", ending: ".sql") {
            let text = try SourceTree.text(file)
            #expect(!text.lowercased().contains("pg_notify"), "\(file): no trigger or function may notify")
        }
        for file in Self.swift {
            let code = try SourceTree.code(file, mentioning: "pg_notify").joined(separator: "\n")
            // `Database.notify` alone knows how: a statement of its own that waits for no disk. A transaction has no `database`.
            let isTheOne = file.hasSuffix("Shared/Postgres/Database.swift")
            #expect(code.matches(of: /pg_notify/).count == (isTheOne ? 1 : 0), "\(file) notifies past Database.notify")
        }
    }

    @Test("a statement gets more time by setStatementTimeout, which moves the deadline on our side too")
    func timeoutsAreSetOnBothSides() throws {
        for file in Self.swift where !file.contains("Shared/Postgres/") {
            for (number, line) in try SourceTree.code(file, mentioning: "statement_timeout").enumerated() {
                #expect(!line.contains("statement_timeout"), "\(file):\(number + 1) sets a timeout at the server alone")
            }
        }
    }

    @Test("whoever switches a check of the compiler off says why beside it")
    func uncheckedIsExplained() throws {
        let unsafe = /@unchecked Sendable|nonisolated\(unsafe\)|unsafeBitCast|\btry!/
        for file in Self.swift {
            // The words that are looked for: no check is switched off here.
            let code = try SourceTree.code(file, mentioning: "@unchecked", "unsafe", "try!")
            guard !code.isEmpty else { continue }
            let lines = try SourceTree.text(file).components(separatedBy: "\n")
            for (number, line) in code.enumerated() where line.contains(unsafe) {
                let around = lines[max(0, number - 4)...number]
                #expect(around.contains { $0.contains("//") }, "\(file):\(number + 1) gives no reason")
            }
        }
    }

    @Test("no test waits for another program on a thread that all tests share")
    func nobodyBlocksThePool() throws {
        // The pool has few threads: when each of them waits for what another test has to do, all stand still for ever.
        let blocking = /\bProcess\(\)|processExitsWith|waitUntilExit|readDataToEndOfFile|\.readToEnd\(|\busleep\(|Thread\.sleep/
        // A closure within a transaction has a thread of its own.
        let allowed = ["Tests/Postgres/FailureTests.swift", "Tests/Messaging/OutageTests.swift", "Tests/Architecture/HabitsTests.swift"]
        for file in SourceTree.files(in: "Tests", ending: ".swift") where !allowed.contains(where: file.hasSuffix) {
            let code = try SourceTree.code(file, mentioning: "Process()", "processExitsWith", "waitUntilExit", "ToEnd", "sleep")
            for (number, line) in code.enumerated() {
                #expect(!line.contains(blocking), "\(file):\(number + 1) blocks; ChildProcess and eventually do not")
            }
        }
    }

    @Test("a condition that begins with try or await goes to expect or expectEqual, which compile quicker and say more than the macro")
    func plainExpectations() throws {
        let macro = TextPattern(#"#expect\(\s*(?:try|await)\b"#)
        for file in SourceTree.files(in: "Tests", ending: ".swift") {
            try expect(macro.matches(in: SourceTree.text(file)).isEmpty, "\(file): see Tests/Support/Expect.swift")
        }
    }

    @Test("in new files an equality or a chain of conditions goes to expectEqual, expectNil or expect, which compile quicker than the macro")
    func plainEqualities() throws {
        // An `==` within brackets or a text is not the condition's own. Only the macro can report at its caller's `sourceLocation`.
        let macro = TextPattern(#"#expect\((?!.*sourceLocation)(?:[^(){}\[\]",]|\([^()]*+\)|\[[^\[\]]*+\]|\{[^{}]*+\}|"[^"]*+")*? == "#)
        let exempt = Set(try SourceTree.text("deploy/checks/earlier.txt").components(separatedBy: "\n") + ["Tests/Architecture/ExpectTests.swift"])
        // Swift 6.3 can give the operands of a chain in the macro the symbols of other operands in the same closure.
        let chain = TextPattern(#"#expect\((?!.*sourceLocation)\s*.*(?:&&|\|\|).*(?:\n\s*)?(?:&&|\|\|)"#)
        for file in SourceTree.files(in: "Tests", ending: ".swift") where !exempt.contains(file) {
            let text = try SourceTree.text(file)
            expect(macro.matches(in: text).isEmpty && chain.matches(in: text).isEmpty, "\(file): see Tests/Support/Expect.swift")
        }
    }

    @Test("no file names a machine's own folders")
    func noMachinePaths() throws {
        let folders = ["Shared", "Services", "Tests", "deploy", ".ci"]
        // Put together here, so that this file does not find itself.
        let forbidden = ["/wo" + "rk/", "/ro" + "ot/", "/ho" + "me/", "/tm" + "p/z"]
        for folder in folders {
            for ending in [".swift", ".py", ".sh", ".md", ".mustache", ".sql", ".conf", ".service", ".txt", ".yaml"] {
                for file in SourceTree.files(in: folder, ending: ending) where !file.hasSuffix("/requirements.txt") {
                    let text = try SourceTree.text(file)
                    for path in forbidden {
                        #expect(!text.mentions(path), "\(file) names \(path)")
                    }
                }
            }
        }
    }

    @Test("every template has its page, every page its template", arguments: SourceTree.services)
    func templatesAndPagesMatch(_ service: String) throws {
        let views = "Services/\(service)/Views/"
        let templates = Set(
            SourceTree.files(in: views, ending: ".mustache").map { String($0.dropFirst(views.count).dropLast(".mustache".count)) })
        var named: Set<String> = []
        let naming = TextPattern(#"static (?:let|var) template(?:: String)?\s*(?:=|\{)\s*"([^"]+)""#)
        for file in SourceTree.files(in: "Services/\(service)", ending: ".swift") {
            for match in naming.matches(in: try SourceTree.text(file)) {
                named.insert(match[1])
                #expect(templates.contains(match[1]), "\(file) names the template \(match[1]), which is not there")
            }
        }
        var included: Set<String> = []
        for template in templates {
            let text = try SourceTree.text(views + template + ".mustache")
            for match in text.matches(of: /\{\{[><]\s*([\w\/.-]+)/) { included.insert(String(match.1)) }
        }
        // A letter or a fragment may be rendered by name in code instead of by a page.
        let code = try SourceTree.files(in: "Services/\(service)", ending: ".swift").map(SourceTree.text).joined()
        for template in templates.subtracting(named).subtracting(included) {
            #expect(code.mentions("\"\(template)\""), "\(views)\(template).mustache is shown by no page")
        }
    }

    @Test("no file is longer than a sitting") func filesAreShort() throws {
        for file in Self.swift {
            let lines = try SourceTree.text(file).count { $0 == "\n" }
            #expect(lines <= 450, "\(file) has \(lines) lines")
        }
    }
}
