import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Retention of notices", .database(NotifierService.migrations)) struct NoticeRetentionTests {
    let school = SchoolOfTests()
    let now = Date()

    private func daysAgo(_ days: Int) -> Date { now - Double(days) * 86_400 }

    private func sweeper(days: Int?, batch: Int = 1000) async throws -> SweepNotices {
        let settings = days.map { ["retention.noticeDays": "\($0)"] } ?? [:]
        return SweepNotices(
            try await NotifierService.parts(database: school.database, settings: settings), batches: Batches(size: batch))
    }

    private func mark(_ value: String) -> Notice.Facts { .mark(Notice.Mark(subject: "Алгебра", value: value)) }

    /// Notices that were written so many days ago and have not changed since.
    private func write(_ facts: Notice.Facts, daysAgo days: Int, isEnded: Bool = false, count: Int = 1) async throws {
        let time = daysAgo(days)
        let notices = (0..<count).map { _ in
            Notice(
                id: .v7(), childID: school.masha, schoolID: school.school, day: SchoolZone.moscow.day(of: time), at: time,
                audience: .family, topic: .diary, facts: facts, version: 1, isEnded: isEnded)
        }
        try await school.database.transaction { tx in
            try Notice.tell(notices, in: tx)
            try tx.execute("update notice set changed_at = happened_at where id = any(\(notices.map(\.id)))")
        }
    }

    private func values() async throws -> [String] {
        try await school.database.rows("select facts ->> 'value' from notice order by 1", as: String.self)
    }

    /// A mark of a hundred days ago arrives in a message of the given age.
    private func hearOldMark(_ id: UUID, _ value: String, version: Int64, saidDaysAgo: Int) async throws {
        let then = daysAgo(100)
        let mark = MarkChanged(
            markID: id, version: version, personID: school.masha, classID: school.schoolClass, lessonID: .v7(),
            day: SchoolZone.moscow.day(of: then), lessonNumber: 1, subject: "Алгебра", value: value, weight: 1, work: "контрольная",
            comment: nil, previous: nil, by: "А. М. Ветрова", at: then, ended: false)
        let received = Received(mark, time: daysAgo(saidDaysAgo))
        try await school.database.transaction { tx in
            try NotifierHearings.tell([received], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        }
    }

    /// The letters that are due this evening.
    private func letters() async throws -> [QueuedLetter] {
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let evening = school.evening
        return try await school.database.transaction { try digests.build(at: evening, in: $0) }.letters
    }

    @Test("without a term nothing goes") func noTerm() async throws {
        try await write(mark("5"), daysAgo: 3000)
        try await expectEqual(sweeper(days: nil).round(at: now), 0)
    }

    @Test("the shortest term is longer than what a letter looks back") func shortestTerm() async throws {
        #expect(Double(SweepNotices.minimumDays) * 86_400 > Digests.remembered)
        await #expect(throws: ConfigurationRefused.self) { try await sweeper(days: SweepNotices.minimumDays - 1) }
    }

    @Test("old notices go, but not a book that is still out or a place that is still offered") func term() async throws {
        try await write(mark("old"), daysAgo: 62)
        try await write(mark("recent"), daysAgo: 60)
        try await write(.loanReminder(.overdue, title: "Муму", dueOn: school.day), daysAgo: 100)
        try await write(.loanReminder(.soon, title: "Муму", dueOn: school.day), daysAgo: 100, isEnded: true)
        try await write(.course(.offered, title: "Шахматы", answerBy: nil), daysAgo: 100)
        try await write(.course(.admitted, title: "Шахматы", answerBy: nil), daysAgo: 100)
        try await school.database.execute(
            """
            insert into staff_notice (id, school_id, roles, child_id, transfer_id, kind, happened_at, changed_at)
            select gen_random_uuid(), \(school.school), '{}', \(school.masha), gen_random_uuid(), 'comes', at, at
            from unnest(\([daysAgo(61), daysAgo(59)])) as at
            """)
        try await expectEqual(sweeper(days: 60).round(at: now), 4)
        try await expectEqual(values(), ["offered", "overdue", "recent"])
        try await expectEqual(
            school.database.rows("select count(*) from staff_notice where changed_at > \(daysAgo(60))", as: Int.self), [1])
    }

    @Test("today's correction of an old mark is kept for its letter") func correction() async throws {
        try await school.open()
        try await hearOldMark(.v7(), "5", version: 2, saidDaysAgo: 0)
        try await expectEqual(sweeper(days: 60).round(at: now), 0)
        try await expectEqual(letters().map { $0.text.contains("Алгебра") }, [true])
    }

    @Test("a late repeat of a swept notice is in no letter, and goes again") func lateRepeat() async throws {
        try await school.open()
        let mark = UUID.v7()
        let sweeper = try await sweeper(days: 60)
        try await hearOldMark(mark, "2", version: 1, saidDaysAgo: 0)
        try await school.database.execute("update notice set changed_at = happened_at")
        try await expectEqual(sweeper.round(at: now), 1)
        try await hearOldMark(mark, "2", version: 1, saidDaysAgo: 100)
        try await expect(letters().isEmpty)
        try await expectEqual(sweeper.round(at: now), 1)
    }

    @Test("two copies share the work in small batches") func twoCopies() async throws {
        try await write(mark("old"), daysAgo: 100, count: 200)
        let sweeper = try await sweeper(days: 60, batch: 30)
        async let first = sweeper.round(at: now)
        async let second = sweeper.round(at: now)
        try await expectEqual(first + second, 200)
        try await expect(values().isEmpty)
    }
}
