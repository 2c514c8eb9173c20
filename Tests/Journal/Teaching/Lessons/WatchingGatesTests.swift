import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("When a gate's silence counts", .serialized, .database(JournalService.migrations)) struct WatchingGatesTests {
    private let school = School()
    private let friday: Day = SchoolZone.moscow.day(of: School.noon)

    /// Whether Masha is called missing, or has a discrepancy, at noon.
    private func isAlarmed() async throws -> Bool {
        let day: PupilDay? = try await school.database.read { [school, friday] tx in
            guard let record = try Directory.schoolClass(school.schoolClass, in: tx) else { return nil }
            return try ClassToday.of(record, on: friday, .moscow, in: tx).pupils.first { $0.child.id == school.masha }?.day
        }
        let (masha, time) = (try #require(day), SchoolZone.moscow.timeOfDay(of: School.noon))
        return masha.place(at: time) == .missing || masha.discrepancy(at: time) != nil
    }

    private func tellSilence(of gate: UUID, since hours: Double, version: Int64) async throws {
        let silence = SilenceChanged(
            silenceID: .v7(), version: version, schoolID: school.school, deviceID: gate, name: "turnstile-1", place: "Вход",
            since: School.noon - hours * 3600, ended: version == 2)
        try await school.database.transaction { try WhenGatesChange.remember(Received(silence), in: $0) }
    }

    @Test("only for a pupil with a valid card; while cards arrive, a passage shows that he has one, and before that all have")
    func cards() async throws {
        try await school.open()
        try await school.tellPassage(of: school.egor)
        try await expect(isAlarmed())
        try await school.tellCard(of: school.egor)
        try await expect(!isAlarmed())
        try await school.tellPassage(of: school.masha, daysAgo: 2)
        try await expect(isAlarmed())
        for (version, status, last, isAlarm) in [
            (2, CardStatus.blocked, nil, false), (1, .active, nil, false), (3, .active, friday, true), (4, .active, friday - 1, false),
            (5, .ended, nil, false),
        ] as [(Int64, CardStatus, Day?, Bool)] {
            try await school.tellCard(of: school.masha, status, validUntil: last, version: version)
            try await expectEqual(isAlarmed(), isAlarm, "version \(version)")
        }
    }

    @Test("only in a building whose gate has read a card today; going out of another building is no early leaving")
    func buildings() async throws {
        try await school.open()
        let annex = UUID.v7()
        let changed = SchoolChanged(
            schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [],
            buildings: [SchoolBuilding(id: annex, name: "Корпус 2", classIDs: [school.schoolClass])], ended: false)
        try await school.database.transaction { try Directory.apply([Told(changed)], in: $0) }
        try await school.tellCard(of: school.masha)
        try await school.tellPassage(of: school.egor)
        try await school.tellPassage(of: school.egor, in: annex, byHand: true)
        try await expect(!isAlarmed())
        try await school.tellPassage(of: school.masha, .left)
        try await expect(!isAlarmed())
        try await school.tellPassage(of: school.egor, in: annex)
        try await expect(isAlarmed())
    }

    @Test("not while the building's gates are silent, nor for a pupil who uses a silent one") func silence() async throws {
        try await school.open()
        let (front, back) = (UUID.v7(), UUID.v7())
        try await school.tellCard(of: school.masha)
        try await school.tellPassage(of: school.egor, through: front)
        try await tellSilence(of: back, since: 20, version: 1)
        try await expect(isAlarmed())
        try await tellSilence(of: front, since: 3, version: 1)
        try await expect(!isAlarmed())
        for version: Int64 in [2, 1] { try await tellSilence(of: front, since: 3, version: version) }
        try await expect(isAlarmed())
        try await school.tellPassage(of: school.masha, through: back, daysAgo: 1)
        try await expect(!isAlarmed())
    }
}
