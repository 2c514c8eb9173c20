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

/// It is Thursday, 19 November 2026. Friday has algebra, biology, history and music, which were last taught on Wednesday.
@Suite("Homework for tomorrow", .database(NotifierService.migrations)) struct LateHomeworkTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private var today: Day { school.day - 1 }

    private func at(_ hour: Int, _ minute: Int = 0) -> Date { school.at(hour, minute) - 86_400 }

    private func open(isJournalOld: Bool = false) async throws {
        try await school.open()
        let lessons: [LessonSlot] = ["Алгебра", "Биология", "История", "Музыка"].enumerated().map { index, subject in
            let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: (8 + index) * 60)
            return LessonSlot(
                lessonID: .v7(), number: index + 1, startsAt: starts, endsAt: starts.adding(minutes: 45), subject: subject,
                isCancelled: false, isClub: false, previousDay: isJournalOld ? nil : today - 1,
                expectsHomework: isJournalOld ? nil : subject != "Музыка")
        }
        let day: ClassDayChanged = ClassDayChanged(
            classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: school.day, version: 2, lessons: lessons)
        let now: Date = at(8)
        try await school.database.transaction { try NotifierHearings.remember(days: [Received(day)], at: now, in: $0) }
    }

    private func write(
        _ subject: String, _ homework: String?, version: Int64 = 1, daysAgo: Int = 1, isMajor: Bool = false, isRepublished: Bool = false,
        at moment: Date? = nil
    ) async throws {
        let lesson: LessonRecorded = LessonRecorded(
            lessonID: .derived(from: school.schoolClass, "\(subject) \(daysAgo)"), version: version, classID: school.schoolClass,
            day: today - daysAgo, number: 1, subject: subject, homework: homework, hasMajorWork: isMajor)
        let now: Date = moment ?? at(12)
        try await school.database.transaction {
            try NotifierHearings.remember(lessons: [Received(lesson, isRepublished: isRepublished)], at: now, in: $0)
        }
    }

    /// Returns the daily list, and the subjects that the weekly digest adds to its tasks.
    private func lists() async throws -> (daily: [SubjectHomework], weekly: [SubjectHomework]) {
        try await school.database.read { [self] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            let sharing: Sharing = Sharing(guardianWith: [.diary])
            let material: WeekMaterial = try WeekMaterial(of: [child], week: (today - 6)...today, sentOn: today, to: [], in: tx)
            let week: ChildWeek = ChildWeek(
                LetterMaterial.Child(record: child, sharing: sharing), [], for: school.mother, ConnectedModules([]), at: at(19),
                in: .moscow, from: material)
            return (try ChildDay(child, on: today, for: sharing, at: at(19), in: tx).homeworkSubjects, week.withoutTask?.subjects ?? [])
        }
    }

    private func choose() async throws {
        try await school.database.transaction { [school] tx in
            try AlertChoices.choose([(child: school.masha, kind: .homework, channel: .email, isOn: true)], for: school.mother, in: tx)
        }
    }

    private func writeDigest() async throws {
        try await school.database.execute(
            """
            insert into digest (id, person_id, rhythm, day, state, since, until, email)
            values (\(UUID.v7()), \(school.mother), 'daily', \(today), 'sent', \(at(0)), \(at(19)), 'olga@example.org')
            """)
    }

    private func alerts() async throws -> Int { try await school.database.rows("select kind from alert", as: String.self).count }

    @Test("JR-01: every subject that should have homework is listed; an older Journal blames no teacher", arguments: [false, true])
    func everySubject(isJournalOld: Bool) async throws {
        try await open(isJournalOld: isJournalOld)
        try await write("Алгебра", "№ 317")
        try await write("Биология", "нет")
        let missing: [SubjectHomework] =
            [SubjectHomework(subject: "Биология", state: .nothingSet)]
            + (isJournalOld ? [] : [SubjectHomework(subject: "История", state: .notWritten)])
        try await expectEqual(lists().daily, [SubjectHomework(subject: "Алгебра", state: .task("№ 317"))] + missing)
        try await expectEqual(lists().weekly, missing)
        let home: String = try await school.withClient(at: at(19)) { [school] in try await school.get($0, "/notifier/home", school.mother).1
        }
        expect(home.contains("не задано") && home.contains("учитель ещё не записал") != isJournalOld)
    }

    @Test("an earlier lesson's task is not tomorrow's, and a major work or music is listed only with a task") func omitted() async throws {
        try await open()
        try await write("Алгебра", "№ 300", daysAgo: 3)
        try await write("Биология", nil, isMajor: true)
        try await write("Музыка", "не задано")
        try await expectEqual(lists().daily, ["Алгебра", "История"].map { SubjectHomework(subject: $0, state: .notWritten) })
    }

    @Test("BY-13: homework after the digest is alerted once for each change, to those who chose so") func alert() async throws {
        try await open()
        try await choose()
        try await write("Алгебра", "№ 1", at: at(18))
        try await writeDigest()
        try await write("Алгебра", "№ 1", version: 2, at: at(20))
        try await write("Биология", "§ 3", isRepublished: true, at: at(20))
        try await expectEqual(alerts(), 0)
        for _ in 1...2 { try await write("Алгебра", "№ 2", version: 3, at: at(20)) }
        try await expectEqual(alerts(), 1)
        try await write("Алгебра", "№ 3", version: 4, at: at(20))
        let sender: SendAlerts = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages,
            publicAddress: "https://school.test")
        try await expectEqual(sender.send(at: at(20, 2)).letters, 1)
        let texts: [String] = try await school.database.rows("select body_text from letter", as: String.self)
        expect(texts.allSatisfy { $0.contains("Домашнее задание на") && $0.contains("3") && !$0.contains("№ 2") })
        let forDigests: Int = try await school.database.read { [self] tx in
            try Notice.changes(of: [school.masha], after: at(0) - 400 * 86_400, upTo: Date() + 60, in: tx).count
        }
        expectEqual(forDigests, 0)
    }

    @Test("the alert is off by default, and begins at 17:00 for a reader without a daily digest") func withoutDigest() async throws {
        try await open()
        try await school.database.execute(
            """
            insert into letter_choice (person_id, rhythm, send_at, unsubscribe_token)
            values (\(school.mother), 'weekly', '19:00', \(UUID.v7()))
            """)
        try await write("Алгебра", "№ 1", at: at(18))
        try await choose()
        try await write("Биология", "§ 3", at: at(16, 59))
        try await expectEqual(alerts(), 0)
        try await write("История", "не задано", at: at(17))
        try await expectEqual(alerts(), 1)
    }
}
