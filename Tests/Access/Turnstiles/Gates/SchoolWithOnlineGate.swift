import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support

@testable import Access

/// The school of `SchoolWithLibrary` with a gate that asks online, a head, and an aunt whom Masha's family has let in to everything.
struct SchoolWithOnlineGate: Sendable {
    let school = SchoolWithLibrary()
    let head = UUID.v7()
    let aunt = UUID.v7()

    var database: Database { school.database }

    static func time(_ text: String) -> TimeOfDay { TimeOfDay(text) ?? .midnight }

    /// A moment of today.
    func at(_ time: String) -> Date { SchoolZone.moscow.date(school.today, Self.time(time)) }

    /// After the school's own `open` or `story`.
    func equip() async throws {
        try await addGate("gate-1", place: "Главный вход", settings: DeviceSettings(keepsList: true, asksOnline: true))
        let grant = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil)
        let rights = [
            RightsChanged(
                personID: head, version: 1, roles: [RoleHeld(schoolID: school.school, role: .director, classID: nil)], children: []),
            RightsChanged(personID: aunt, version: 1, roles: [], children: [grant]),
        ]
        try await database.transaction { try Directory.apply(rights.map { Told($0) }, in: $0) }
    }

    func addGate(_ name: String, place: String, direction: Direction? = nil, settings: DeviceSettings = DeviceSettings()) async throws {
        try await database.transaction { tx in
            _ = try RegisterDevice(school: school.school, name: name, place: place, direction: direction, settings: settings)
                .run(in: tx, outbox: school.outbox)
        }
    }

    func gate(_ name: String = "gate-1") async throws -> Device {
        guard let device = try await database.read({ try Device.named([name], in: $0)[name] }) else { throw CancellationError() }
        return device
    }

    func verdict(_ direction: String?, at time: String, card: String = SchoolWithLibrary.card, gate name: String = "gate-1") async throws
        -> GateVerdict
    {
        let asked = DecideAtGate(
            device: try await gate(name), question: GateQuestion(id: "1", card: card, direction: direction), now: at(time))
        return try await database.read { try asked.decide(in: $0).verdict }
    }

    func setRule(lastGrade: Int?) async throws {
        try await database.transaction { try EarlyLeaveRule.set(lastGrade: lastGrade, at: school.school, in: $0) }
    }

    /// Lesson 1 is from 9:00 to 9:45, lesson 2 from 10:00, and so on.
    static func lesson(_ number: Int, group: UUID? = nil, isCancelled: Bool = false, isClub: Bool = false) -> LessonSlot {
        LessonSlot(
            lessonID: .v7(), number: number, startsAt: time("\(8 + number):00"), endsAt: time("\(8 + number):45"), subject: "Чтение",
            isCancelled: isCancelled, isClub: isClub, groupID: group)
    }

    /// Journal publishes today's lessons of the class, in one batch for several versions.
    func publish(_ versions: [Int64: [LessonSlot]], of schoolClass: UUID? = nil) async throws {
        let days = versions.map { version, lessons in
            Received(
                ClassDayChanged(
                    classDayID: .v7(), classID: schoolClass ?? school.schoolClass, schoolID: school.school, day: school.today,
                    version: version,
                    lessons: lessons), ownersVersion: version)
        }
        try await database.transaction { try WhenHoursChange.store(days, in: $0) }
    }

    /// Journal publishes a note about Masha's absence today.
    func publishNote(_ id: UUID, version: Int64, first: Int?, last: Int?, isWithdrawn: Bool = false) async throws {
        let note = AbsenceNoteChanged(
            noteID: id, version: version, personID: school.masha, schoolID: school.school, classID: school.schoolClass, from: school.today,
            until: school.today, firstLesson: first, lastLesson: last, reason: .doctor, state: isWithdrawn ? .withdrawn : .sent,
            at: school.now, ended: isWithdrawn)
        try await database.transaction { try WhenHoursChange.store([Received(note, ownersVersion: version)], in: $0) }
    }

    func setInside(_ isInside: Bool, _ person: UUID, daysAgo: Int = 0) async throws {
        let gate = try await gate()
        let since = at("8:00") - Double(daysAgo) * 86_400
        try await database.execute("delete from presence where person_id = \(person)")
        try await database.execute(
            """
            insert into presence (person_id, school_id, is_inside, since, day, last_reading_at, last_device_id)
            values (\(person), \(school.school), \(isInside), \(since), \(school.today - daysAgo), \(since), \(gate.id))
            """)
    }

    func blockMashasCard() async throws {
        try await database.execute("update card set status = 'blocked' where person_id = \(school.masha)")
    }

    func count(_ rows: String) async throws -> Int {
        try await database.rows("select count(*) from \(unescaped: rows)", as: Int.self).first ?? 0
    }
}
