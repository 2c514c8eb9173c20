import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Alerts that prove false", .database(NotifierService.migrations)) struct WithdrawnAlertTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let id: UUID = .v7()

    /// Sends what is due two minutes after a moment, and expects one new letter to the mother with these words, or none.
    private func expectLetter(_ words: String?, after moment: Date) async throws {
        let sender: SendAlerts = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages,
            publicAddress: "https://school.test")
        _ = try await sender.send(at: moment + 120)
        let letters: [String] = try await school.database.rows(
            "delete from letter where person_id = \(school.mother) returning body_text", as: String.self)
        expectEqual(letters.map { $0.contains(words ?? "") }, words == nil ? [] : [true], "\(moment): \(letters)")
    }

    private func home(of reader: UUID) async throws -> String {
        try await school.withClient { [school] in try await school.get($0, "/notifier/home", reader).1 }
    }

    @Test("BY-08: only an alert that was sent and is refuted is withdrawn, once and without delay; a later true one is sent again")
    func gate() async throws {
        try await school.open()
        let alarm: String = "Не было входа в школу"
        let withdrawal: String = "Сообщение об отсутствии 20\u{A0}ноября было ошибочным"
        let steps: [(minute: Double, versions: [Int64], letter: String?)] = [
            (0, [1, 2], nil), (30, [3], alarm), (33, [4], nil), (36, [6, 6], withdrawal), (60, [3, 6], nil), (90, [7], alarm),
            (120, [6], nil), (150, [8], withdrawal),
        ]
        for step in steps {
            let now: Date = school.at(10) + step.minute * 60
            for version in step.versions {
                let change: DiscrepancyChanged = DiscrepancyChanged(
                    discrepancyID: id, version: version, personID: school.masha, schoolID: school.school, day: school.day,
                    kind: .absentWithoutReason, lessons: [], at: now, ended: version.isMultiple(of: 2),
                    refutedAt: [2, 6, 8].contains(version) ? now : nil)
                try await school.database.transaction { try NewsOfAbsences.tell([Received(change)], at: now, in: $0) }
            }
            try await expectLetter(step.letter, after: now)
        }
    }

    @Test("AX-08: a cancelled passage is withdrawn once for whoever was told, and a second touch ends in silence")
    func passage() async throws {
        try await school.open()
        try await school.database.transaction { [school] in
            try AlertChoices.choose([(school.masha, .passages, .email, true)], for: school.mother, in: $0)
        }
        let withdrawal: String = "записан по ошибке, охрана его отменила (20\u{A0}ноября)"
        let steps: [(version: Int64, ended: Bool, isRefuted: Bool, letter: String?)] = [
            (1, false, false, ", время неизвестно"), (2, true, false, nil), (3, false, false, nil), (4, true, true, withdrawal),
            (4, true, true, nil), (5, false, false, "Вошла в школу"),
        ]
        for (index, step) in steps.enumerated() {
            let change: PassageChanged = PassageChanged(
                passageID: id, version: step.version, personID: school.masha, schoolID: school.school, place: "вход", direction: .entered,
                occurredAt: school.at(10), day: school.day, ended: step.ended, isTimeUnknown: true, isRefuted: step.isRefuted)
            let now: Date = school.at(10, index * 7)
            try await school.database.transaction { try WhenPassageChanges.react(to: [Received(change)], at: now, in: $0) }
            try await expectLetter(step.letter, after: now)
        }
        let page: String = try await home(of: school.mother)
        expect(page.contains("в школе, время входа неизвестно") && !page.contains("10:00"))
    }

    @Test("BY-09: a blocked card's entry is told to the guardians, and is not the child's") func blockedCard() async throws {
        try await school.open()
        let use: PassageRecorded = PassageRecorded(
            passageID: id, schoolID: school.school, deviceID: id, place: "Главный вход", direction: .entered, occurredAt: school.at(10),
            receivedAt: school.at(10), day: school.day, repaired: false, blockedCardHolderID: school.masha)
        for words in ["Заблокированная карта открыла турникет 20\u{A0}ноября: вход в", nil] {
            try await school.database.transaction { try NotifierHearings.tell(passages: [Received(use)], at: use.occurredAt, in: $0) }
            try await expectLetter(words, after: use.occurredAt)
        }
        let notices: [Notice] = try await school.notices()
        expectEqual(notices.map(\.kind), [.absence])
        let page: String = try await home(of: school.mother)
        expect(page.contains("Заблокированная карта открыла турникет") && !page.contains("в школе с"))
        expect(page.contains("турникет.</b> Карта может быть у постороннего: позвоните в школу."))
        try await expect(!home(of: school.masha).contains("открыла турникет"))
    }

    @Test("an «н» that the teacher takes back is withdrawn, but not one that becomes a lateness") func register() async throws {
        try await school.open()
        let steps: [(state: AttendanceState, letter: String?)] = [
            (.absent, "изик"), (.late, nil), (.present, "Школа сняла отметку"), (.present, nil),
        ]
        for (index, step) in steps.enumerated() {
            let change: AttendanceChanged = AttendanceChanged(
                attendanceID: id, version: Int64(index + 1), personID: school.masha, classID: school.schoolClass, lessonID: id,
                day: school.day, lessonNumber: 1, subject: "Физика", state: step.state, at: school.at(9 + index))
            try await school.database.transaction { try NewsOfAbsences.tell([Received(change)], at: change.at, in: $0) }
            try await expectLetter(step.letter, after: change.at)
        }
    }
}
