import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("A slip of a mark", .database(NotifierService.migrations)) struct SlipTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let id: UUID = .v7()

    /// Tells a state of the mark, one minute after the version before, and returns the value from which the notice says it was corrected.
    private func tell(_ value: String, _ version: Int64, isEnded: Bool = false, isRepublished: Bool = false) async throws -> String? {
        let mark: MarkChanged = MarkChanged(
            markID: id, version: version, personID: school.masha, classID: school.schoolClass, lessonID: id, day: school.day,
            lessonNumber: 1, subject: "Алгебра", value: value, weight: 1, by: "А. М. Ветрова", at: school.at(9) + Double(version) * 60,
            ended: isEnded)
        try await school.tell(mark, isRepublished: isRepublished)
        let notice: UUID = .derived(from: id, "notice")
        let stored: [Notice] = try await school.database.read { try Notice.these([notice], in: $0) }
        return try #require(stored.first?.mark).previousValue
    }

    private func sendDigest() async throws {
        try await school.database.execute(
            """
            insert into digest (id, person_id, rhythm, day, since, email, state, until)
            values (\(UUID.v7()), \(school.mother), 'daily', \(school.day), now() - interval '1 day', 'olga@example.org', 'sent', now())
            """)
    }

    /// Returns the marks that the mother's digest withdraws, if her previous one ended at a moment.
    private func withdrawn(since: Date) async throws -> [String] {
        let notice: UUID = .derived(from: id, "notice")
        return try await school.database.read { tx -> [String] in
            let stored: [Notice] = try Notice.these([notice], in: tx)
            let states: [EarlierState] = try EarlierState.all(of: stored, in: tx)[notice] ?? []
            return stored.compactMap { $0.withdrawal(after: since, states)?.mark?.value }
        }
    }

    @Test("BY-14: a digest withdraws an erased mark with the value that the previous digest carried") func erased() async throws {
        try await school.open()
        let steps: [(value: String, isEnded: Bool)] = [("2", false), ("4+", false), ("4+", true), ("5", false), ("5", true)]
        for (index, step) in steps.enumerated() {
            _ = try await tell(step.value, Int64(index + 1), isEnded: step.isEnded)
            try await school.database.execute("update notice set changed_at = \(school.at(9) + Double(index + 1) * 60)")
        }
        let expected: [[String]] = [[], ["2"], ["4+"], [], ["5"]]
        for (minute, marks) in expected.enumerated() {
            try await expectEqual(withdrawn(since: school.at(9) + Double(minute) * 60 + 30), marks)
        }
    }

    @Test("BY-14: what replaces a slip is a correction only if a digest has carried the slip", arguments: [false, true], [false, true])
    func replaced(isCarried: Bool, isErasedFirst: Bool) async throws {
        try await school.open()
        if !isCarried { try await sendDigest() }
        try await expectNil(tell("2", 1))
        if isCarried { try await sendDigest() }
        if isErasedFirst { try await expectNil(tell("2", 2, isEnded: true)) }
        let known: String? = isCarried ? "2" : nil
        try await expectEqual(tell("4", 3), known)
        try await expectEqual(tell("5", 4), known, "nobody was sent the 4")
        try await expectEqual(tell("5", 4, isRepublished: true), known)
        try await expectEqual(tell("4", 3), known, "a late event")
        try await expectNil(tell("2", 5))
    }
}
