import Crypto
import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// The mother wants marks by letter and on her telephone. Times are seconds after yesterday's noon.
@Suite("A mark's alert waits", .database(NotifierService.migrations)) struct HeldMarkTests {
    private let school = SchoolOfTests()
    private let noon = SchoolZone.moscow.date(SchoolZone.moscow.day(of: Date()) - 1, TimeOfDay(hour: 12, minute: 0) ?? .midnight)
    private let id = UUID.v7()

    private func open() async throws {
        try await school.open()
        let mother = school.mother
        let masha = school.masha
        let key = P256.KeyAgreement.PrivateKey().publicKey.x963Representation
        let keys = try #require(PushDevice.Keys(publicKey: key, secret: Data(count: 16)))
        try await school.database.transaction { tx in
            let wishes = [AlertChannel.email, .push].map { (child: masha, kind: AlertKind.marks, channel: $0, isOn: true) }
            try AlertChoices.choose(wishes, for: mother, in: tx)
            try PushDevice(id: .v7(), personID: mother, address: "https://push.invalid/1", keys: keys, name: "", addedAt: Date())
                .add(session: .v7(), in: tx)
        }
    }

    private func notice(_ id: UUID, _ facts: Notice.Facts, _ topic: Topic, version: Int64, isEnded: Bool = false) -> Notice {
        Notice(
            id: id, childID: school.masha, schoolID: school.school, day: SchoolZone.moscow.day(of: noon), at: noon, audience: .family,
            topic: topic, facts: facts, version: version, isEnded: isEnded)
    }

    private func mark(_ value: String, version: Int64, previous: String? = nil, isEnded: Bool = false) -> Notice {
        notice(
            id, .mark(Notice.Mark(subject: "Алгебра", value: value, previousValue: previous)), .diary, version: version, isEnded: isEnded)
    }

    @Test("a closed school sends no alert, whether or not the notice names it") func closed() async throws {
        try await open()
        let day = SchoolZone.moscow.day(of: noon)
        let unplaced = Notice(
            id: .v7(), childID: school.masha, schoolID: nil, day: day, at: noon, audience: .family, topic: .diary,
            facts: .mark(Notice.Mark(subject: "Алгебра", value: "4", previousValue: nil)), version: 1)
        let closing = SchoolChanged(
            schoolID: school.school, version: 9, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], closedOn: day)
        try await school.database.transaction { try Directory.apply([Told(closing)], in: $0) }
        try await tell(mark("5", version: 1), unplaced, at: 0)
        try await expectEqual(school.database.rows("select count(*) from alert", as: Int.self), [0])
        let people = [school.mother]
        let readers = try await school.database.read { [noon] in try DigestReader.of(people, at: noon, grantsOn: day, in: $0) }
        expectEqual(readers.map(\.zone), [nil])
    }

    private func tell(_ notices: Notice..., at seconds: TimeInterval) async throws {
        let moment = noon + seconds
        try await school.database.transaction { tx in
            try Notice.tell(notices, in: tx)
            try PlanAlerts.plan(notices, at: moment, in: tx)
        }
    }

    /// Runs both senders, each made anew as after a restart; gives all letters and pings so far.
    private func sent(at seconds: TimeInterval) async throws -> [String] {
        let pages = try await school.parts.pages
        let moment = noon + seconds
        let letters = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: pages, publicAddress: "https://school.test")
        _ = try await letters.send(at: moment)
        _ = try await school.database.transaction { try ComposePings(catalogue: pages.catalogue).compose(at: moment, in: $0) }
        return try await school.database.rows(
            "select subject from letter where kind = 'alert' union all select body from ping", as: String.self)
    }

    @Test("BY-13: a mark that is undone alerts nobody, and one given in its place later does") func undone() async throws {
        try await open()
        try await tell(mark("2", version: 1), at: 0)
        let shown = try await school.database.rows("select id from notice where not ended", as: UUID.self)
        expectEqual(shown, [id], "the cabinet has it at once")
        try await expectEqual(sent(at: 179), [])
        try await tell(mark("2", version: 2, isEnded: true), at: 179)
        try await expectEqual(sent(at: 181), [])
        try await tell(mark("2", version: 1), at: 200)
        try await expectEqual(sent(at: 600), [], "a repeated event revives nothing")
        try await tell(mark("5", version: 3), at: 900)
        try await expectEqual(sent(at: 1079), [])
        let told = try await sent(at: 1081)
        expect(told.count == 2 && told.allSatisfy { $0.contains("5") })
    }

    @Test("BY-14: the alert of a lesson's new mark waits as long as the mark can be a slip") func slip() async throws {
        try await open()
        func given(_ value: String, version: Int64) -> Notice {
            notice(id, .mark(Notice.Mark(subject: "Алгебра", lessonNumber: 1, value: value)), .diary, version: version)
        }
        try await tell(given("2", version: 1), at: 0)
        try await expectEqual(sent(at: 599), [])
        try await tell(given("5", version: 2), at: 599)
        try await expectEqual(sent(at: 700), [])
        let told: [String] = try await sent(at: 1200)
        expectEqual(told.map { $0.contains("5") && !$0.contains("исправ") }, [true, true])
    }

    @Test("BY-13: a mark's e-mail waits ten minutes after one about days at home, and is not lost") func afterHomeDays() async throws {
        try await open()
        let day: Day = SchoolZone.moscow.day(of: noon) + 3
        let news: HomeDaysNews = HomeDaysNews(change: .entered, days: HomeDays(kind: .suspended, first: day, last: day), isPressing: false)
        try await tell(notice(id, .mark(Notice.Mark(subject: "Алгебра", lessonNumber: 1, value: "5")), .diary, version: 1), at: 0)
        try await tell(notice(.v7(), .homeDays(news), .diary, version: 1), at: 190)
        for (seconds, letters) in [(190.0, 1), (601, 1), (789, 1), (791, 2)] {
            _ = try await sent(at: seconds)
            try await expectEqual(school.database.rows("select count(*) from letter where kind = 'alert'", as: Int.self), [letters])
        }
    }

    @Test("BY-13: a corrected mark alerts once, with its last value alone", arguments: [false, true])
    func corrected(inOneBatch: Bool) async throws {
        try await open()
        let first = mark("3", version: 1)
        let second = mark("4", version: 2, previous: "3")
        if inOneBatch {
            try await tell(first, second, at: 100)
        } else {
            try await tell(first, at: 0)
            try await tell(second, at: 100)
        }
        try await tell(second, first, at: 250)
        try await expectEqual(sent(at: 279), [])
        let told = try await sent(at: 281)
        expect(told.count == 2 && told.allSatisfy { $0.contains("4") && !$0.contains("3") })
        try await tell(second, at: 300)
        try await expectEqual(sent(at: 2000), told)
    }

    @Test("BY-14: the correction of an old mark names the value that the family knew, and is no alert once undone") func old() async throws
    {
        try await open()
        try await tell(mark("2", version: 2, previous: "4"), at: 0)
        try await tell(mark("4", version: 3, previous: "2"), at: 10)
        try await expectEqual(sent(at: 200), [])
        try await tell(mark("3", version: 4, previous: "4"), at: 300)
        try await tell(mark("5", version: 5, previous: "3"), at: 310)
        let told = try await sent(at: 500)
        expect(told.count == 2 && told.allSatisfy { $0.contains("с 4 на 5") })
    }

    @Test("BY-13: a mark that can still be undone does not go along with the letter of an absence") func notAlong() async throws {
        try await open()
        let absence = Notice.Facts.attendance(Notice.Attendance(subject: "Химия", lessonNumber: 1, state: .absent))
        try await tell(notice(.v7(), absence, .attendance, version: 1), mark("2", version: 1), at: 0)
        let told = try await sent(at: 61)
        expect(told.count == 2 && told.allSatisfy { $0.lowercased().contains("химия") && !$0.lowercased().contains("алгебра") })
        try await expectEqual(sent(at: 700).count { $0.contains("Алгебра") }, 2)
    }
}
