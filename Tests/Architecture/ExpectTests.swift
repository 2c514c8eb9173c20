import Support
import Synchronization
import Testing

/// Half of all assertions go through these functions, so one that stayed silent would make thousands of tests pass for nothing.
@Suite("Plain expectations") struct ExpectTests {
    @Test("what holds records nothing, and its comment is not even made") func holding() {
        func comment() -> Comment {
            Issue.record("the comment was made")
            return ""
        }
        expect(true, comment())
        expectEqual("a", "a", comment())
        expectEqual([1, 2], [1, 2], comment())
        expectNil(Int("a"), comment())
    }

    @Test("what fails records an issue at its own line, with the source, the values and the comment", .filterIssues(Self.intercept))
    func failing() {
        let two = 2
        expect(two < 1, "why")
        expectEqual(two, 3)
        expectEqual([two], [])
        expectNil([two].first)
        let said = [
            #"expect(two < 1, "why"): why"#, "expectEqual(two, 3): 2 is not 3", "expectEqual([two], []): [2] is not []",
            "expectNil([two].first): 2 is not nil",
        ]
        #expect(Self.intercepted.withLock { $0 } == said.map { "Expectation failed: \($0)" })
    }

    private static let intercepted = Mutex<[String]>([])

    /// Notes what the plain functions record in this file, and lets only other issues fail the test.
    @Sendable private static func intercept(_ issue: Issue) -> Bool {
        guard case .unconditional = issue.kind, issue.severity == .error, issue.sourceLocation?.fileID == #fileID else { return true }
        intercepted.withLock { $0 += issue.comments.map(\.rawValue) }
        return false
    }
}
