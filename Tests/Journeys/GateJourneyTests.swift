import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Identity
@testable import Notifier

/// Children touch the gate, and their mother's telephone tells her: through two services, the broker and a push service.
@Suite("Journey from the gate to a telephone") struct GateJourneyTests {
    private static let children = ["Анна", "Вера", "Дина"]

    private static var files: [(name: String, text: String)] {
        let pupils = children.enumerated().map { "demo,7Б,P\($0),Ветрова,\($1),,f,2013-03-07\n" }
        let guardians = children.indices.map { "P\($0),G1,мать,Ветрова,Ольга,Игоревна,f,+79160000001,olga@example.org\n" }
        return [
            ("school.csv", "school,name,time_zone,modules\ndemo,Школа «Набережная»,Europe/Moscow,\n"),
            ("classes.csv", "school,class\ndemo,7Б\n"),
            ("pupils.csv", "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n" + pupils.joined()),
            (
                "guardians.csv",
                "pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email\n" + guardians.joined()
            ),
        ]
    }

    @Test("BY-13: «пришла в школу» goes from the gate to the mother's telephone without waiting for a timer")
    func arrivals() async throws {
        let server = try await PushServer()
        try await SixServices.with(hears: { $0.hasSuffix(".directory") || $0 == "notifier.feed" }) { six in
            let identity = six.member("identity")
            let access = six.member("access")
            let notifier = six.member("notifier")
            _ = try await ImportRoster(roster: try Roster(files: Self.files), isComplete: false, batch: 50).run(
                identity.database, identity.outbox)
            let today = SchoolZone.moscow.day(of: Date())
            try await eventually("the gate knows the children") {
                try await access.database.rows("select count(*) from directory_pupil", as: Int.self) == [Self.children.count]
            }
            try await eventually("Notifier knows whose children they are") {
                let people = try await notifier.database.rows("select person_id from contact", as: UUID.self)
                return try await notifier.database.read { tx in
                    let children = try Directory.grants(of: people, on: today, in: tx).map(\.childID)
                    return try Directory.children(children, in: tx).compactMap(\.name).count == Self.children.count
                }
            }
            let mother = try #require(try await notifier.database.rows("select person_id from contact", as: UUID.self).first)
            let browser = server.subscriptions[0]
            try await notifier.database.transaction { tx in
                // She may be told at any hour.
                try tx.execute("insert into alert_reader (person_id, quiet_from, quiet_until) values (\(mother), '00:00', '00:00')")
                try tx.execute(
                    """
                    insert into push_device (id, person_id, session_id, address, public_key, secret, name, added_at)
                    values (\(UUID.v7()), \(mother), \(UUID.v7()), \(browser.address),
                        decode(translate(\(browser.key), '-_', '+/') || '=', 'base64'),
                        decode(translate(\(browser.secret), '-_', '+/') || '==', 'base64'), 'Chrome, Android', now())
                    """)
            }
            let school = try #require(try await access.database.rows("select school_id from directory_pupil", as: UUID.self).first)
            let children = try await access.database.rows("select id from directory_pupil order by pupil_code", as: UUID.self)
            try await access.database.transaction { [outbox = access.outbox] tx in
                _ = try RegisterDevice(school: school, name: "hall", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            }
            let parts = try await NotifierService.parts(database: notifier.database, settings: server.settings)
            let sender = SendPings(parts)
            let waiting: SQL = "select count(*) from alert where channel = 'push' and state = 'waiting'"
            for (number, child) in children.enumerated() {
                // This takes the signal that the previous ping has left.
                await SendPings.asked.wait(upTo: .zero)
                let moment = Date()
                let reading = Reading(
                    device: "hall", key: "\(number)", deviceTime: moment, card: nil, cardText: "1", direction: .entered, person: child)
                try await access.database.transaction { [outbox = access.outbox] tx in
                    let arrival = RecordReadings.Arrival(reading: reading, receivedAt: moment, sentAt: moment, isStored: false)
                    let recorded = try RecordReadings(arrivals: [arrival]).run(in: tx, outbox: outbox)
                    expectEqual(recorded.passages, 1)
                }
                try await eventually("Notifier has heard of child \(number + 1)") {
                    try await notifier.database.rows(waiting, as: Int.self) == [1]
                }
                await expect(SendPings.asked.wait(upTo: .seconds(90)), "the sender is woken")
                try await expectEqual(sender.round(at: Date()), 1, "the alert is due at once")
                await sender.finish()
                try await eventually("she is told of child \(number + 1)") { try server.told.count == number + 1 }
            }
            expectEqual(Set(try server.told.map(\.content.title)), Set(Self.children))
            try expect(server.told.allSatisfy { $0.content.text.hasPrefix("Вошла в школу (главный вход), ") })
        }
    }
}
