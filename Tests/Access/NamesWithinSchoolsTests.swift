import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access

@Suite("Two schools name and number alike", .database(AccessService.migrations)) struct NamesWithinSchoolsTests {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    let first = UUID.v7()
    let second = UUID.v7()

    @discardableResult
    private func register(_ name: String, at school: UUID, _ settings: DeviceSettings = DeviceSettings()) async throws -> Device {
        let device = try await database.transaction { tx in
            let new = RegisterDevice(school: school, name: name, place: "Вход", direction: nil, settings: settings)
            let credentials = try new.run(in: tx, outbox: outbox)
            let name = String(credentials.routingKey.split(separator: ".")[1])
            return try Device.named([name], in: tx)[name]
        }
        return try #require(device)
    }

    private func rename(_ device: Device, to name: String) async throws -> Device? {
        try await database.transaction { tx in
            try ChangeDevice(device: device.id, name: name, place: "Двор", direction: nil, settings: device.settings)
                .run(in: tx, outbox: outbox)
            return try Device.device(device.id, in: tx)
        }
    }

    private func person(_ number: String, at school: UUID, isPupil: Bool) async throws -> UUID {
        let person = PersonChanged(
            personID: .v7(), version: 1, name: PersonName(surname: "Ёлкина", given: "Маша"), gender: .female, accent: .sea,
            rosterNumber: number, listNumbers: [ListNumber(schoolID: school, number: number)], schoolID: isPupil ? school : nil,
            isPupil: isPupil)
        try await database.transaction { try Directory.apply([Told(person)], in: $0) }
        return person.personID
    }

    @Test("Each school has its gate-1, with a key and a user of its own") func sameName() async throws {
        let one = try await register("gate-1", at: first)
        let two = try await register("gate-1", at: second)
        expect(one.name == "gate-1" && one.schoolID == first)
        expect(two.ownName == "gate-1" && two.schoolID == second && two.brokerUser != one.brokerUser)
        for school in [first, second] {
            await #expect(throws: RegisterDevice.Refused.nameTaken) { try await register("gate-1", at: school) }
        }
        try await expectEqual(rename(two, to: "gate-1")?.name, two.name)
        try await expectEqual(rename(one, to: "yard")?.name, "yard")
        try await expect(register("gate-1", at: .v7()).name != "gate-1")
        let renamed = try #require(try await rename(two, to: "yard"))
        expect(renamed.ownName == "yard" && renamed.name != "yard")
    }

    @Test("An access point signs in through the server of its own school") func server() async throws {
        try await register("sigur", at: first, DeviceSettings(make: .sigur))
        let own = try await register("sigur", at: second, DeviceSettings(make: .sigur))
        let point = try await register("point", at: second, DeviceSettings(make: .sigur, serial: "2", server: "sigur"))
        expectEqual(point.settings.server, own.name)
    }

    @Test("A log asks for the school of an ambiguous device, and its numbers are that school's") func log() async throws {
        var pupils: [UUID] = []
        for school in [first, second] {
            try await register("wall", at: school)
            pupils.append(try await person("1", at: school, isPupil: true))
        }
        let users = try NamedRows(Data("user,person_number\n901,1\n".utf8), name: "users.csv", as: CardList.users)
        let log = ImportLog(TerminalLog("      901\t2026-12-17 08:05:11\t1\t0\t1\t0\n"), device: "wall", users: users)
        let evening = SchoolZone.moscow.date(try #require(Day("2026-12-17")), try #require(TimeOfDay("20:00")))
        await #expect(throws: Device.Ambiguous(name: "wall")) { try await log.run(database, outbox, at: evening) }
        _ = try await log.run(database, outbox, at: evening, school: second)
        try await expectEqual(database.rows("select person_id from passage", as: UUID.self), [pupils[1]])
    }

    @Test("A parent's number finds her at her own school only") func parent() async throws {
        let mother = try await person("7", at: first, isPupil: false)
        try await expectEqual(database.read { try Directory.people(rosterNumbers: ["7"], school: first, in: $0) }, ["7": mother])
        try await expect(database.read { try Directory.people(rosterNumbers: ["7"], school: second, in: $0) }.isEmpty)
    }
}
