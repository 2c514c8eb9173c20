import Crypto
import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier
@testable import Web

/// A school in Kamchatka at 7:30, when it is still yesterday in Moscow. Маша is in the first group of a class, and Егор in the second.
/// Their mother may read the diary; the aunt, who has a telephone too, may not.
@Suite("Alerts of changed lessons", .database(NotifierService.migrations)) struct LessonAlertTests {
    private let school = SchoolOfTests()
    private let group = UUID.v7()
    private let otherGroup = UUID.v7()
    private let zone = SchoolZone("Asia/Kamchatka") ?? .moscow
    private let today = Day("2026-11-24") ?? Day(daysSince1970: 0)

    private func at(_ hour: Int, _ minute: Int) -> Date { zone.date(today, TimeOfDay(hour: hour, minute: minute) ?? .midnight) }

    private func open(isEgorPlaced: Bool = true) async throws {
        try await school.open()
        let key = P256.KeyAgreement.PrivateKey().publicKey.x963Representation
        try await school.database.transaction { [school, group] tx in
            let east = SchoolChanged(
                schoolID: school.school, version: 2, name: "Восточная", timeZone: "Asia/Kamchatka", modules: [], contacts: [])
            try Directory.apply([Told(east)], in: tx)
            let part = GroupChanged(
                groupID: group, schoolID: school.school, version: 1, kind: .subgroup, title: "1 группа", subject: "Английский",
                classIDs: [school.schoolClass], members: [GroupMember(personID: school.masha)])
            let second: GroupChanged = GroupChanged(
                groupID: otherGroup, schoolID: school.school, version: 1, kind: .subgroup, title: "2 группа", subject: "Английский",
                classIDs: [school.schoolClass], members: isEgorPlaced ? [GroupMember(personID: school.egor)] : [])
            try Directory.apply([Told(part), Told(second)], in: tx)
            for person in [school.mother, school.aunt] {
                let keys = try #require(PushDevice.Keys(publicKey: key, secret: Data(count: 16)))
                try PushDevice(
                    id: .v7(), personID: person, address: "https://push.invalid/\(person)", keys: keys, name: "", addedAt: Date()
                )
                .add(session: .v7(), in: tx)
            }
        }
        for ahead in 0...2 { try await publish(today + ahead, 1) }
    }

    /// Lesson 1 ends at 9:15, lesson 2 at 10:15.
    private func hour(_ day: Day, _ number: Int) -> LessonMove.Hour {
        LessonMove.Hour(day: day, number: number, endsAt: TimeOfDay(hour: 8 + number, minute: 15))
    }

    private func id(_ day: Day, _ number: Int) -> UUID { .derived(from: school.schoolClass, "\(day) \(number)") }

    private func move(_ day: Day, to other: Day, _ number: Int) -> LessonMove {
        LessonMove(lessonID: id(day, 2), subject: "Английский", groupID: group, from: hour(day, 2), to: hour(other, number))
    }

    /// A day with algebra for all, and then English for the first group.
    private func publish(
        _ day: Day, _ version: Int64, cancelled: Set<Int> = [], move: LessonMove? = nil, isFree: Bool = false, isRepublished: Bool = false,
        at now: Date? = nil
    ) async throws {
        func slot(_ id: UUID, _ number: Int, isEnglish: Bool) -> LessonSlot {
            let ends = hour(day, number).endsAt ?? .midnight
            return LessonSlot(
                lessonID: id, number: number, startsAt: ends.adding(minutes: -45), endsAt: ends,
                subject: isEnglish ? "Английский" : "Алгебра", isCancelled: cancelled.contains(number), isClub: false,
                groupID: isEnglish ? group : nil)
        }
        var lessons = isFree ? [] : [1, 2].map { slot(id(day, $0), $0, isEnglish: $0 == 2) }.filter { $0.lessonID != move?.lessonID }
        if let move, move.to.day == day { lessons.append(slot(move.lessonID, move.to.number, isEnglish: true)) }
        let event = ClassDayChanged(
            classDayID: id(day, 0), classID: school.schoolClass, schoolID: school.school, day: day, version: version, lessons: lessons,
            termName: "2-я четверть", moves: move.map { [$0] })
        let moment = now ?? at(7, 30)
        try await school.database.transaction {
            try NotifierHearings.remember(days: [Received(event, isRepublished: isRepublished)], at: moment, in: $0)
        }
    }

    /// What telephones are told that they were not told before.
    private func told(at now: Date? = nil) async throws -> [String] {
        let composing = ComposePings(catalogue: try await school.parts.pages.catalogue)
        let moment = now ?? at(7, 32)
        _ = try await school.database.transaction { try composing.compose(at: moment, in: $0) }
        let pings = try await school.database.rows(
            "delete from ping returning person_id, is_urgent, title || ': ' || body", as: UUID.self, Bool.self, String.self)
        #expect(pings.allSatisfy { person, isUrgent, _ in person == school.mother && isUrgent })
        return pings.map { _, _, text in text.replacing("\u{A0}", with: " ") }.sorted()
    }

    @Test("BY-13: a cancellation for the school's today or tomorrow is told once, for a child's own groups, and so is its end")
    func cancelled() async throws {
        try await open()
        try await publish(today + 2, 2, cancelled: [1])
        try await expectEqual(told(), [], "the day after tomorrow")
        for _ in 1...2 { try await publish(today + 1, 2, cancelled: [2]) }
        try await expectEqual(told(), ["Маша: Отменён 2-й урок 25 ноября: Английский"])
        try await publish(today + 1, 3, cancelled: [1, 2])
        try await publish(today + 1, 1)
        try await expectEqual(told(), ["Егор: Отменён 1-й урок 25 ноября: Алгебра", "Маша: Отменён 1-й урок 25 ноября: Алгебра"])
        try await publish(today + 1, 4, cancelled: [1])
        try await expectEqual(told(), ["Маша: 2-й урок 25 ноября снова по расписанию: Английский"])
        try await publish(today + 1, 5, cancelled: [1, 2])
        try await expectEqual(told(), ["Маша: Отменён 2-й урок 25 ноября: Английский"])
        try await publish(today + 1, 6, cancelled: [1])
        try await publish(today + 1, 7, cancelled: [1, 2])
        try await expectEqual(told(), [], "she knows that already")
        let byMail = try await school.database.rows("select distinct person_id from alert where channel = 'email'", as: UUID.self)
        expectEqual(byMail, [school.mother])
    }

    @Test("BY-13: a pupil who is in no subgroup yet is told of the lessons of all subgroups") func unplaced() async throws {
        try await open(isEgorPlaced: false)
        try await publish(today + 1, 2, cancelled: [2])
        try await expectEqual(
            told(), ["Егор: Отменён 2-й урок 25 ноября: Английский, 1 группа", "Маша: Отменён 2-й урок 25 ноября: Английский"])
    }

    @Test("tomorrow's changes and the week ahead name the subgroup only to a pupil who is in none") func subgroupAhead() async throws {
        try await open(isEgorPlaced: false)
        try await publish(today + 1, 2, cancelled: [2])
        for (id, expected) in [(school.egor, "Английский, 1 группа"), (school.masha, "Английский")] {
            let subjects: [String] = try await school.database.read { [today] tx -> [String] in
                let child: ChildRecord = try #require(try Directory.child(id, in: tx))
                let material: LessonMaterial = try LessonMaterial(of: [child], on: today, in: tx)
                let week: WeekMaterial = try WeekMaterial(of: [child], week: (today - 6)...today, sentOn: today, to: [], in: tx)
                let comes: WhatComes = WhatComes(child, for: Sharing(guardianWith: [.diary]), ConnectedModules([]), from: material)
                return comes.changes.map(\.subject) + week.cancelled(of: child, on: today + 1).map(\.subject)
            }
            expectEqual(subjects, [expected, expected])
        }
    }

    @Test("BY-13: changes that follow an e-mail come in the next one, ten minutes after it") func secondChange() async throws {
        try await open(isEgorPlaced: false)
        let parts: Parts = try await school.parts
        let sender: SendAlerts = SendAlerts(context: JobContext(parts), pages: parts.pages, publicAddress: parts.publicAddress)
        try await publish(today + 1, 2, cancelled: [2])
        try await expectEqual(sender.send(at: at(7, 32)).letters, 1)
        let moved: LessonMove = LessonMove(
            lessonID: .v7(), subject: "Английский", groupID: otherGroup, from: hour(today + 1, 2), to: hour(today + 2, 3))
        try await publish(today + 1, 3, cancelled: [1, 2], move: moved, at: at(7, 34))
        try await expectEqual(sender.send(at: at(7, 36)).letters, 0)
        try await expectEqual(sender.send(at: at(7, 42)).letters, 1)
        let ids: [UUID] = try await school.database.rows(
            "select notice_id from alert where channel = 'email' and state = 'told'", as: UUID.self)
        let sent: [Notice] = try await school.database.read { try Notice.these(ids, in: $0) }
        let ofEgor: [String] = sent.filter { $0.childID == school.egor }.compactMap(\.lesson?.subject).sorted()
        let ofMasha: [String] = sent.filter { $0.childID == school.masha }.compactMap(\.lesson?.subject).sorted()
        expectEqual(ofEgor, ["Алгебра", "Английский, 1 группа", "Английский, 2 группа"])
        expectEqual(ofMasha, ["Алгебра", "Английский"])
    }

    @Test("BY-13: nothing is told that was taken back in time, is over, was republished or came with the first import")
    func silence() async throws {
        try await open()
        try await publish(today, 2, cancelled: [1])
        try await publish(today, 3)
        try await expectEqual(told(), [], "taken back within the minute")
        try await publish(today, 4, cancelled: [1], at: at(9, 16))
        try await expectEqual(told(at: at(9, 18)), [], "over when it was cancelled")
        try await publish(today, 5, cancelled: [1, 2], at: at(9, 20))
        try await expectEqual(told(at: at(10, 16)), [], "over before it could be told")
        try await publish(today + 1, 2, cancelled: [1], isRepublished: true)
        try await publish(today + 1, 3, cancelled: [1])
        try await expectEqual(told(), [], "republished")
        try await publish(today + 1, 4, cancelled: [1, 2])
        try await publish(today + 1, 5, cancelled: [1], isRepublished: true)
        try await expectEqual(told(), [], "a republished day says that it is not true")
        try await school.database.execute("delete from class_day where day = \(today + 1)")
        try await publish(today + 1, 1, cancelled: [1, 2])
        try await expectEqual(told(), [], "heard of for the first time")
    }

    @Test("BY-13: a move is told once, whichever of its two days comes first") func moved() async throws {
        try await open()
        try await publish(today, 2, move: move(today, to: today, 4))
        try await expectEqual(told(), ["Маша: 2-й урок 24 ноября перенесён на 4-й: Английский"])
        try await publish(today + 1, 2, move: move(today, to: today + 1, 3))
        try await expectEqual(told(), ["Маша: 2-й урок 24 ноября перенесён на 25 ноября, 3-й урок: Английский"])
        try await publish(today, 3, move: move(today, to: today + 1, 3))
        try await expectEqual(told(), [])
        try await publish(today + 1, 3)
        try await publish(today, 4)
        try await expectEqual(told(), ["Маша: 2-й урок 24 ноября снова по расписанию: Английский"])
        // Into a day that had no lessons and so was never published, from one that is not published yet.
        try await school.database.execute("delete from class_day where day = \(today + 1)")
        try await publish(today + 1, 1, move: move(today + 10, to: today + 1, 1), isFree: true)
        try await expectEqual(told(), ["Маша: 2-й урок 4 декабря перенесён на 25 ноября, 1-й урок: Английский"])
        let standing = try await school.database.read { [school, today] in try Notice.of([school.masha], on: today, in: $0) }
        expectEqual(standing.count, 2, "one for each lesson")
    }
}
