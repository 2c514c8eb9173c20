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
