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

/// What children's families read of homework that is not for everybody.
@Suite("Homework for some", .serialized, .database(NotifierService.migrations)) struct HomeworkTests {
    private let school = SchoolOfTests()

    private func task(_ id: UUID, _ text: String, for people: [UUID], version: Int64 = 1) -> Received<HomeworkChanged> {
        Received(
            HomeworkChanged(
                homeworkID: id, version: version, classID: school.schoolClass, subject: "Биология", text: text, due: school.day,
                isForAll: people.isEmpty, personIDs: people, ended: version > 1))
    }

    /// What a child has to do for the next school day, as his letter and his page say it the evening before.
    private func homework(of child: UUID) async throws -> [String] {
        try await school.database.read { [school] tx in
            let record = try #require(try Directory.child(child, in: tx))
            let evening = school.at(19).addingTimeInterval(-86_400)
            let day = try ChildDay(record, on: school.day - 1, for: Sharing(guardianWith: [.diary]), at: evening, in: tx)
            return day.homework.map { "\($0.subject): \($0.text)" }
        }
    }

    @Test("JR-01: homework is for the subject's next lesson, also when that one is not written down") func forTheNextLesson() async throws {
        try await school.open()
        try await school.database.execute(
            """
            insert into lesson_record (lesson_id, class_id, day, number, subject, homework, version)
            values (\(UUID.v7()), \(school.schoolClass), \(school.day - 2), 1, 'Алгебра', '№ 317', 1)
            """)
        #expect(try await homework(of: school.masha) == ["Алгебра: № 317"])
        let algebra = LessonSlot(
            lessonID: .v7(), number: 1, startsAt: .midnight, endsAt: .midnight, subject: "Алгебра", room: nil, teacher: nil,
            isCancelled: false, isClub: false)
        let eve = ClassDayChanged(
            classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: school.day - 1, version: 1, lessons: [algebra],
            termName: nil, termStarts: nil, ended: false)
        try await school.database.transaction { try NotifierHearings.remember(days: [Received(eve)], in: $0) }
        #expect(try await homework(of: school.masha) == [])
    }

    @Test("JR-01: what everybody has to do and what is his alone reach a child's letter; no other child's does") func eachHisOwn()
        async throws
    {
        try await school.open()
        let all = UUID.v7(at: school.at(8))
        let own = UUID.v7(at: school.at(9))
        let told = [task(all, "Доклад", for: []), task(own, "Рабочий лист", for: [school.masha])]
        for _ in 1...2 { try await school.database.transaction { try NotifierHearings.remember(tasks: told, in: $0) } }
        #expect(try await homework(of: school.masha) == ["Биология: Доклад; Рабочий лист"])
        #expect(try await homework(of: school.egor) == ["Биология: Доклад"])
        // Taken back, and said late again.
        let back = task(own, "Рабочий лист", for: [school.masha], version: 2)
        for one in [back, told[1]] { try await school.database.transaction { try NotifierHearings.remember(tasks: [one], in: $0) } }
        #expect(try await homework(of: school.masha) == ["Биология: Доклад"])
    }
}
