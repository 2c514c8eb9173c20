import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Journal
@testable import Messaging
@testable import Notifier

@Suite("History that is overtaken undoes no correction and no erasure") struct OvertakenTests {
    /// The events of one record, and the table in which a consumer keeps it.
    private struct Copy {
        let table: SQL
        let changed: any Event.Type
        /// The event that counts as version 0.
        var recorded: (any Event.Type)?
    }

    private static func passage(in table: SQL) -> Copy { Copy(table: table, changed: PassageChanged.self, recorded: PassageRecorded.self) }

    @Test(.database(NotifierService.migrations), arguments: Seeds.of(1...8)) func notifier(seed: Int) async throws {
        let kinds: [any Event.Type] = [
            MarkChanged.self, AttendanceChanged.self, RemarkChanged.self, CommentChanged.self, ResultChanged.self,
        ]
        try await play(NotifierService.self, kinds.map { Copy(table: "notice", changed: $0) } + [Self.passage(in: "notice")], seed: seed)
    }

    @Test(.database(CanteenService.migrations), arguments: Seeds.of(1...8)) func canteen(seed: Int) async throws {
        let copies: [Copy] = [Copy(table: "noted_lesson", changed: AttendanceChanged.self), Self.passage(in: "gate_day")]
        try await play(CanteenService.self, copies, seed: seed)
    }

    @Test(.database(JournalService.migrations), arguments: Seeds.of(1...8)) func journal(seed: Int) async throws {
        try await play(JournalService.self, [Self.passage(in: "gate_passage")], seed: seed)
    }

    @Test(.database(AccessService.migrations), arguments: Seeds.of(1...8)) func access(seed: Int) async throws {
        try await play(AccessService.self, [Copy(table: "noted_attendance", changed: AttendanceChanged.self)], seed: seed)
    }

    @Test("no consumer ends the states that a replay leaves out as archived", .database(NotifierService.migrations))
    func archived() async throws {
        let omitted: Set<String> = Set(JournalService.republications.filter(\.omitsArchived).map(\.name))
        expectEqual(omitted, [MarkChanged.name, LessonRecorded.name, HomeworkChanged.name])
        let readers: [String] = EventCatalogue.listeners.filter { $0.facts.contains { omitted.contains($0.name) } }.map(\.service)
        expectEqual(readers, ["notifier"])
        let parts: Parts = try await NotifierService.parts(database: TestDatabase.current.database)
        for subscription in NotifierService.hearings(parts).flatMap(\.subscriptions) where omitted.contains(subscription.name) {
            expect(subscription.endUnnamed == nil && subscription.table == nil, "\(subscription.name)")
        }
    }

    @Test("a replay leaves out the lessons of an archived year, and only those", .database(JournalService.migrations))
    func archivedLessons() async throws {
        let database: Database = TestDatabase.current.database
        let parts: Parts = try await JournalService.parts(database: database)
        try await deliver(Self.message(ClassChanged.self), ClassChanged.name, to: JournalService.hearings(parts), parts)
        try await database.execute(
            """
            insert into lesson (id, school_id, class_id, day, number, subject)
            select gen_random_uuid(), school_id, id, day, 1, 'Алгебра'
            from directory_class, unnest(array['2024-05-20', '2024-09-02', '2025-05-20', '2025-09-01']::date[]) as day
            """)
        try await database.execute(
            """
            insert into closed_year (school_id, year, closed_at, is_archived)
            select school_id, year, now(), year = 2024 from directory_class, generate_series(2023, 2024) as year
            union all select gen_random_uuid(), 2023, now(), true
            """)
        let lessons: [Republication] = JournalService.republications.filter { $0.name == LessonRecorded.name }
        _ = try await Republication.broadcast(lessons, occasion: "restore", outbox: parts.outbox, database: database)
        let days: [String] = try await database.rows(
            "select convert_from(body, 'UTF8')::jsonb #>> '{data,day}' from outbox where type = \(LessonRecorded.name) order by 1",
            as: String.self)
        expectEqual(days, ["2024-05-20", "2025-09-01"])
    }

    /// Delivers the versions of each record in a random order, as history or live, then the erasure, and then all as history again.
    private func play<S: SchoolService>(_ service: S.Type, _ copies: [Copy], seed: Int) async throws {
        var chance: SeededGenerator = SeededGenerator(seed: seed)
        let parts: Parts = try await S.parts(database: TestDatabase.current.database)
        let hearings: [Hearing] = S.hearings(parts)
        try await deliver(Self.message(SchoolChanged.self), SchoolChanged.name, to: hearings, parts)
        try await deliver(Self.message(ClassChanged.self), ClassChanged.name, to: hearings, parts)
        try await deliver(Self.message(PupilChanged.self), PupilChanged.name, to: hearings, parts)
        var late: [(body: [UInt8], name: String)] = []
        for copy in copies {
            try await parts.database.execute("delete from \(copy.table)")
            var newest: Int = 0
            for version in (0...3).shuffled(using: &chance) {
                guard let type = version == 0 ? copy.recorded : copy.changed else { continue }
                let body: [UInt8] = try Self.message(type, version: version, isHistory: version == 0 || chance.chance(50))
                try await deliver(body, type.name, to: hearings, parts)
                late.append((try Self.message(type, version: version, isHistory: true), type.name))
                newest = max(newest, version)
                try await expectEqual(versions(in: copy, parts), [newest], "\(type.name), seed \(seed)")
            }
        }
        try await deliver(Self.message(PersonErased.self), PersonErased.name, to: hearings, parts)
        for message in late.shuffled(using: &chance) { try await deliver(message.body, message.name, to: hearings, parts) }
        for copy in copies { try await expectEqual(versions(in: copy, parts), [], "\(copy.changed.name) after the erasure") }
    }

    private func versions(in copy: Copy, _ parts: Parts) async throws -> [Int] {
        try await parts.database.rows("select distinct version % (1::bigint << 40) from \(copy.table)", as: Int.self)
    }

    private func deliver(_ body: [UInt8], _ name: String, to hearings: [Hearing], _ parts: Parts) async throws {
        for subscription in hearings.flatMap(\.subscriptions) where subscription.name == name {
            try await parts.database.transaction { try subscription.deliver(body, in: $0, parts.outbox) }
        }
    }

    /// Returns the example of an event. With a version it is a record of yesterday, which every consumer still keeps.
    private static func message<E: Event>(_ type: E.Type, version: Int? = nil, isHistory: Bool = false) throws -> [UInt8] {
        var event: E = type.example
        if let version {
            var fields: [String: Any] = try #require(
                JSONSerialization.jsonObject(with: EventCoding.encoder.encode(event)) as? [String: Any])
            fields["version"] = version
            fields["day"] = (SchoolZone.moscow.day(of: Date()) - 1).iso
            event = try EventCoding.decoder.decode(type, from: JSONSerialization.data(withJSONObject: fields))
        }
        return try Envelope.encode(
            event, id: .v7(), service: "test", epoch: 1, at: Date(), cause: nil, isRepublished: isHistory, with: EventCoding.encoder)
    }
}
