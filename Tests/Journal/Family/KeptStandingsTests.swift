import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Standings that are kept ready", .serialized, .database(JournalService.migrations)) struct KeptStandingsTests {
    private let school = School()
    private static let day: TimeInterval = 86_400
    private static let cells = ["5", "4", "3", "2", "2-4", "5-3", "4/3", "2-3-5", "зач", ".", ""]

    /// Rewrites one of a few lessons, of which the first is in the year before.
    private func teach(_ pupils: [UUID], in classes: [UUID], from: Day, at moment: Date, _ dice: inout SeededGenerator) async throws {
        let index = Int.random(in: 0..<4, using: &dice)
        var works: [Int: RecordLesson.Work] = [:]
        for place in 1...Int.random(in: 1...2, using: &dice) {
            var work = RecordLesson.Work(work: LessonWork(title: "Работа", tenths: Int.random(in: 0...3, using: &dice) * 5))
            for pupil in pupils where Bool.random(using: &dice) {
                work.cells[pupil] = try CellEntry(try #require(Self.cells.randomElement(using: &dice)))
            }
            works[place] = work
        }
        let key = LessonKey(classID: try #require(classes.randomElement(using: &dice)), day: from + (index == 0 ? -300 : index), number: 2)
        let lesson = RecordLesson(
            slot: key, school: school.school, subject: index == 1 ? "Алгебра" : "Биология", topic: nil, homework: nil, works: works,
            teacher: nil, teacherName: "А. П. Ветрова")
        _ = try await school.database.transaction { [school] in try lesson.run(at: moment, in: $0, outbox: school.outbox) }
    }

    /// From each pupil's own marks, as his report card counts them.
    private static func plain(_ marks: [WorkMark], before moment: Date) -> [UUID: Double] {
        Dictionary(grouping: marks.filter { $0.at < moment }, by: \.personID).compactMapValues { own in
            let average = Average(own)
            return average.weights > 0 ? Double(average.sum) / Double(average.weights) : nil
        }
    }

    private static func places(_ averages: [UUID: Double]) -> [UUID: Int] {
        averages.mapValues { own in 1 + averages.values.count { $0 > own } }
    }

    @Test("JR-19: whatever is given, corrected, reweighed or moved, two copies show the places that the marks give", arguments: 0..<2)
    func histories(seed: Int) async throws {
        try await school.open()
        var dice = SeededGenerator(seed: seed)
        let database = school.database
        let place = school.school
        // Everybody has marks in both classes, as a pupil who moved has.
        let pupils = [school.masha, school.egor, .v7(), .v7()]
        let classes = [school.schoolClass, .v7()]
        let from = try #require(Day("2026-11-02"))
        let to = try #require(Day("2026-11-20"))
        let copies = [RecentStandings(), RecentStandings()]
        var moment = School.noon
        for step in 0..<60 {
            switch step % 6 {
            case 1:
                var rules = AssessmentRules()
                rules.retakes = try #require(AssessmentRules.Retakes.allCases.randomElement(using: &dice))
                try await database.transaction { [rules] in try rules.save(school: place, in: $0) }
            case 2: moment += Double(Int.random(in: 1...5, using: &dice)) * Self.day
            case 3:
                // Out of the term, and later back into it.
                let shift = step % 12 == 3 ? 30 : -30
                try await database.execute(
                    "update lesson set day = day + \(shift)::int where class_id = \(classes[0]) and subject = 'Алгебра'")
            case 4: try await database.execute("update further_work set tenths = (tenths + 15) % 40")
            default: try await teach(pupils, in: classes, from: from, at: moment + Double(Int.random(in: -1...2, using: &dice)), &dice)
            }
            moment += 1
            let now = moment
            let copy = copies[step % 5 == 0 ? 1 : 0]
            let (kept, fresh, marks) = try await database.read { tx in
                try (
                    copy.weeks(of: classes, school: place, from: from, to: to, at: now, in: tx),
                    StandingWeeks(of: classes, from: from, to: to, at: now, in: tx), WorkMark.of(pupils, from: from, to: to, in: tx)
                )
            }
            let averages = Self.plain(marks, before: now)
            let earlier = Self.plain(marks, before: now - 7 * Self.day)
            expectEqual(kept.pupils, fresh.pupils, "step \(step)")
            expectEqual(kept.pupils.mapValues { Double($0.all.marks) / Double($0.all.weights) }, averages, "step \(step)")
            expectEqual(kept.pupils.mapValues(\.place), Self.places(averages), "step \(step)")
            expectEqual(kept.pupils.compactMapValues(\.earlierPlace), Self.places(earlier), "step \(step)")
        }
        let copied = try await database.rows(
            """
            select (lesson_day, lesson_subject) = (day, subject) from mark join lesson on lesson.id = lesson_id
            union select (lesson_day, lesson_subject, lesson_school_id) = (day, subject, school_id)
            from owed_mark join lesson on lesson.id = lesson_id
            """, as: Bool.self)
        expectEqual(copied, [true])

        // While nothing changes, only the stamps are read.
        let log = StatementLog()
        let now = moment
        _ = try await log.noting {
            try await database.read { try copies[0].weeks(of: classes, school: place, from: from, to: to, at: now, in: $0) }
        }
        expectEqual(log.statements.count, 1)
    }

    @Test("JR-19: equal averages share a place in the region, and a grade that one school alone has gets none") func region() async throws {
        let people = (0..<5).map { _ in UUID.v7() }
        let other = UUID.v7()
        let schools = [school.school, other, other, school.school, school.school]
        let found = try await school.database.transaction { tx in
            try tx.execute(
                """
                insert into term_standing (person_id, week, school_id, grade, marks, weights, counted_at)
                select person, '2026-11-16', school, grade, marks, weights, \(School.noon)
                from unnest(\(people), \(schools), \([5, 5, 5, 5, 6]), \([100, 100_000, 50, 99, 50]), \([30, 30_000, 10, 30, 10]))
                    as sums (person, school, grade, marks, weights)
                """)
            for grade in 5...6 { try RegionStanding.rank(grade: grade, in: tx) }
            return try people.map { try RegionStanding.of($0, in: tx) }
        }
        expect(found.map { $0?.place } == [2, 2, 1, 4, nil] && found[0]?.among == 4)
    }
}
