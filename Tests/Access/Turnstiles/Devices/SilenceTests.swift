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

@Suite("Silent devices", .database(AccessService.migrations)) struct SilenceTests {
    private let database = TestDatabase.current.database
    private let outbox = Outbox(service: "access")
    private let school = UUID.v7()
    /// Friday, 20 November 2026, nine in the morning in Moscow.
    private let morning = Date(timeIntervalSince1970: 1_795_154_400)
    private let week: TimeInterval = 7 * 86_400

    private func register(_ name: String, _ settings: DeviceSettings = DeviceSettings(), in tx: borrowing Transaction) throws -> UUID {
        try RegisterDevice(school: school, name: name, place: "Вход", direction: nil, settings: settings).run(in: tx, outbox: outbox)
            .deviceID
    }

    private func hear(_ name: String, at time: Date, fault: DeviceMessage.Fault? = nil, in tx: borrowing Transaction) throws {
        try DeviceMessage.note([DeviceMessage(device: name, kind: .status, receivedAt: time, body: [], fault: fault)], in: tx)
    }

    private func crowd(_ device: UUID, at time: Date, delay: TimeInterval = 0, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into passage (id, school_id, device_id, person_id, direction, occurred_at, received_at, day, repaired)
            select gen_random_uuid(), \(school), \(device), gen_random_uuid(), 'entered', \(time), \(time + delay),
                \(SchoolZone.moscow.day(of: time)), false
            from generate_series(1, 20)
            """)
    }

    private func calendar(_ version: Int64, daysOff: [Day], in tx: borrowing Transaction) throws {
        let today = SchoolZone.moscow.day(of: morning)
        let terms = [TermDays(first: today - 30, last: today)]
        try Directory.apply([Told(SchoolDaysChanged(schoolID: school, version: version, terms: terms, daysOff: daysOff))], in: tx)
    }

    /// Who is silent after both rounds at a time.
    private func silent(at time: Date, in tx: borrowing Transaction) throws -> [String] {
        _ = try Silence.end(in: tx, outbox: outbox) + Silence.begin(at: time, in: tx, outbox: outbox)
        return try Silence.page(KeysetPage(limit: 100), in: tx).filter { !$0.ended }.map(\.name).sorted()
    }

    @Test("a device that sends signs of life is told once when they stop, at any hour, and withdrawn when it speaks or leaves")
    func signsOfLife() async throws {
        try await database.transaction { [self] tx in
            let night = morning - 6 * 3600
            let controller = try register("controller", DeviceSettings(make: .ironLogic), in: tx)
            _ = try register("new", DeviceSettings(sendsSignsOfLife: true), in: tx)
            _ = try register("plain", in: tx)
            for name in ["controller", "plain"] { try hear(name, at: night, in: tx) }
            var seen = [try silent(at: night + 840, in: tx), try silent(at: night + 960, in: tx)]
            try hear("controller", at: night + 1000, fault: .wrongPassword, in: tx)
            seen.append(try silent(at: night + 7200, in: tx))
            let health = try DeviceHealth.all(of: school, at: night + 7200, in: tx)[controller]
            expectEqual(health, DeviceHealth(heardAt: night, isSilent: true, fault: .wrongPassword))
            try hear("controller", at: night + 7300, in: tx)
            seen += [try silent(at: night + 7400, in: tx), try silent(at: night + 9000, in: tx)]
            _ = try RetireDevice(device: controller).run(in: tx, outbox: outbox)
            seen.append(try silent(at: night + 9100, in: tx))
            expectEqual(seen, [[], ["controller"], ["controller"], [], ["controller"], []])
        }
        try await expectEqual(database.rows("select count(*) from outbox where type = \(SilenceChanged.name)", as: Int.self), [4])
    }

    @Test("any other is silent only in an hour that is usually busy, on a day when the school works", arguments: [false, true])
    func busyHours(byCalendar: Bool) async throws {
        try await database.transaction { [self] tx in
            let (entrance, exit, wall) = try (register("entrance", in: tx), register("exit", in: tx), register("wall", in: tx))
            try crowd(entrance, at: morning - week - 1800, in: tx)
            try crowd(exit, at: morning - week + 5 * 3600, in: tx)
            try crowd(wall, at: morning - week - 1800, delay: 86_400, in: tx)
            for name in ["entrance", "exit", "wall"] { try hear(name, at: morning - 86_400, in: tx) }
            let today = SchoolZone.moscow.day(of: morning)
            try calendar(1, daysOff: [today], in: tx)
            var seen = [try silent(at: morning, in: tx)]
            if byCalendar { try calendar(2, daysOff: [], in: tx) } else { try crowd(register("side", in: tx), at: morning - 600, in: tx) }
            seen += [try silent(at: morning - 5 * 3600, in: tx), try silent(at: morning, in: tx)]
            expectEqual(seen, [[], [], ["entrance"]])
        }
    }
}
