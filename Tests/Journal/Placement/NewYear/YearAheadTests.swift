import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Synchronization
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("The new year, prepared ahead", .serialized, .database(JournalService.migrations)) struct YearAheadTests {
    private static let first: Day = TurningSchool.day("2026-09-01")
    private static let eve: Date = TurningSchool.noon(TurningSchool.day("2026-08-31"))

    /// Identity schedules the change; `others` replaces the usual next class of some pupils.
    private func schedule(
        _ turning: TurningSchool, version: Int64, on day: Day = first, others: [UUID: UUID] = [:]
    ) async throws {
        let school: School = turning.school
        let steps: [([UUID], UUID?)] = [
            ([school.masha, school.egor], turning.eighth), (turning.younger, turning.seventh), (turning.graduates, nil),
        ]
        let places: [ComingPlaces.Place] = steps.flatMap { pupils, next in
            pupils.map { ComingPlaces.Place(personID: $0, classID: others[$0] ?? next) }
        }
        let event = YearChangeChanged(
            changeID: turning.change, version: version, schoolID: school.school, year: 2025, state: .scheduled,
            day: day, coming: ComingPlaces(pupils: places))
        try await school.database.transaction {
            try WhenYearChanges.react(to: Received(event), at: Self.eve, in: $0, school.outbox)
        }
    }

    private func acceptAll(_ turning: TurningSchool) async throws {
        try await turning.school.serve(at: Self.eve) { client in
            let head = try await turning.school.reader(turning.school.director, client)
            for address in [turning.page, turning.page + "/week"] {
                try await expectEqual(head.post(address, [:]).status, .seeOther)
            }
        }
    }

    /// The classes of the subgroups that a pupil is given by the change, each with its first day.
    private func prepared(for pupil: UUID, _ turning: TurningSchool) async throws -> [String] {
        try await turning.school.database.rows(
            """
            select concat_ws(' ', c.title, m.from_on) from study_group_member m
            join study_group g on g.id = m.group_id join study_group c on c.id = g.class_ids[1]
            where m.person_id = \(pupil) and m.taken_with_change is not null
            """, as: String.self)
    }

    @Test("MV-11: what is accepted in August is in the diaries at once, and gives teachers their classes on its day")
    func firstMorning() async throws {
        let turning = TurningSchool()
        let school: School = turning.school
        let people = "/journal/classes/\(turning.eighth.text)/people"
        try await turning.open()
        try await schedule(turning, version: 1)
        try await acceptAll(turning)
        try await school.serve(at: Self.eve) { client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let diary: String = try await mother.get("/journal/children/\(school.masha.text)/diary").body
            expect(diary.contains("Биология") && diary.contains("Каникулы по 31") && !diary.contains("История"))
            let family = try await school.reader(school.otherMother, client, kids: [turning.graduates[0]])
            let gone = try await family.get("/journal/children/\(turning.graduates[0].text)/diary")
            expect(gone.status == .ok && !gone.body.contains("Биология"))
            let biologist = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.get(people).status, .notFound)
            try await expect(biologist.get("/journal/gradebook").body.contains("Мои уроки завтра"))
        }
        try await expectEqual(prepared(for: turning.younger[0], turning), ["7Б 2026-09-01"])

        try await turning.move(on: Self.first, version: 2)
        try await turning.hear(.applied, version: 2, times: 1, on: Self.first)
        try await school.serve(at: TurningSchool.noon(Self.first)) { client in
            let biologist = try await school.reader(school.biologist, client)
            let stranger = try await school.reader(school.stranger, client)
            let own = try await biologist.get(people)
            let other = try await stranger.get(people)
            expect(own.status == .ok && other.status == .notFound)
        }
        try await school.database.read { tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            let teachers: [[UUID]] = timetable.slots(of: turning.eighth, on: Self.first).map(\.teachers)
            expectEqual(teachers, [[school.biologist]])
            let unplaced: Int = try UnplacedPupils(timetable, today: Self.first, in: tx).count
            expectEqual(unplaced, 0)
        }
    }

    @Test("MV-12: what is prepared follows the day and the plan, and goes with a withdrawal")
    func followsThePlan() async throws {
        let turning = TurningSchool()
        let school: School = turning.school
        try await turning.open()
        let untouched: [String] = try await turning.state()
        try await schedule(turning, version: 1)
        try await acceptAll(turning)
        // Identity tells of a pupil again, who is still in her old class.
        try await school.database.transaction { tx in
            try WhenPlacesChange.react(to: .init(classes: [], pupils: [school.masha]), in: tx, school.outbox)
        }
        try await expectEqual(prepared(for: school.masha, turning), ["8Б 2026-09-01"])

        let others: [UUID: UUID] = [school.egor: turning.seventh, turning.younger[0]: turning.eighth]
        try await schedule(turning, version: 2, on: Self.first + 2, others: others)
        try await expectEqual(prepared(for: school.masha, turning), ["8Б 2026-09-03"])
        try await expectEqual(prepared(for: school.egor, turning), [])
        try await expectEqual(prepared(for: turning.younger[0], turning), ["8Б 2026-09-03"])
        let begins: [Day] = try await school.database.rows(
            "select distinct from_on from timetable_line where taken_with_change = \(turning.change)", as: Day.self)
        expectEqual(begins, [Self.first + 2])

        try await turning.hear(.prepared, version: 3, on: Self.first - 1)
        try await expectEqual(turning.state(), untouched)
    }

    @Test("MV-11: a class with a new letter borrows the week of its grade, with subgroups of its own")
    func newLetter() async throws {
        let turning = TurningSchool()
        let school: School = turning.school
        let fresh: UUID = .v7()
        try await turning.open()
        try await school.database.transaction { tx in
            let opened = ClassChanged(classID: fresh, schoolID: school.school, version: 1, grade: 8, letter: "В")
            try Directory.apply([Told(opened)], in: tx)
        }
        try await schedule(turning, version: 1, others: [school.masha: fresh, school.egor: fresh])
        try await acceptAll(turning)
        let subjects: [String] = try await school.database.read { tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            return [Self.first, Self.first + 2].flatMap { timetable.slots(of: fresh, on: $0).map(\.subject) }
        }
        expectEqual(subjects, ["Биология", "Английский", "Английский"])
        try await expectEqual(prepared(for: school.masha, turning), ["8В 2026-09-01"])
    }

    @Test("TI-1: a file for the new year is compared with that year's week, not with last year's") func file()
        async throws
    {
        let turning = TurningSchool()
        let school: School = turning.school
        try await turning.open()
        try await schedule(turning, version: 1)
        let asLastYear = ReplaceLines.NewLine(
            group: turning.eighth, weekday: 2, number: 2, subject: "Биология", rooms: [], teachers: [school.stranger])
        let file = ReplaceLines(school: school.school, homes: [:], newLines: [asLastYear], from: Self.first)
        let first = try await school.database.transaction { try file.run(at: Self.first - 1, in: $0) }
        expect(first.added.count == 1 && first.ended.isEmpty && first.kept.isEmpty && first.outgoing.count == 3)
        let again = try await school.database.transaction { try file.run(at: Self.first - 1, in: $0) }
        expect(again.kept.count == 1 && again.added.isEmpty && again.ended.isEmpty && again.outgoing.isEmpty)

        // One lesson of three is a short week, on the heads' first page as on that of the new year.
        try await school.database.read { tx in
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school.school, in: tx)
            let gaps: NewYearGaps? = try NewYearGaps(at: school.school, snapshot, in: tx)
            let proposal: NewYearProposal? = try NewYearProposal.latest(at: school.school, in: tx)
            let hasWeek: Bool? = proposal?.classes.first { $0.record.id == turning.eighth }?.hasWeek
            expect(gaps?.withShortWeek == 1 && hasWeek == false)
        }
    }

    @Test("LS-12: a kept week's clash is named, and mended by exchanging two lessons of one class") func clash()
        async throws
    {
        let turning = TurningSchool()
        let school: School = turning.school
        try await turning.open()
        func line(_ home: UUID, _ number: Int, _ subject: String, _ teacher: UUID) -> TimetableLine {
            TimetableLine(
                id: .v7(), group: home, weekday: 1, number: number, subject: subject, rooms: [], teachers: [teacher])
        }
        let timetable: SchoolTimetable = try await school.database.read {
            try SchoolTimetable.of(school: school.school, in: $0)
        }
        var week = PlannedWeek(
            entered: [line(turning.sixth, 2, "Биология", school.biologist)],
            kept: [
                line(turning.eighth, 2, "Биология", school.biologist),
                line(turning.eighth, 3, "Химия", school.stranger),
            ],
            timetable, from: SchoolZone.moscow.day(of: School.noon), classes: { [$0] })
        let named: [UUID?] = week.clashes.map(\.teacher)
        expectEqual(named, [school.biologist])
        week.resolve()
        let numbers: [Int] = week.kept.map(\.number)
        expect(week.clashes.isEmpty && numbers == [3, 2])
    }

    @Test("MV-11: the heads read what is unready, and a term without a timetable is no holidays") func unready()
        async throws
    {
        let turning = TurningSchool()
        let school: School = turning.school
        let needs: String = turning.page + "/needs"
        @Sendable func read(_ address: String) async throws -> String {
            let kept = Mutex<String>("")
            try await school.serve(at: Self.eve) { client in
                let isDiary: Bool = address.hasSuffix("diary")
                let reader = try await school.reader(
                    isDiary ? school.mother : school.director, client, kids: isDiary ? [school.masha] : [])
                let body: String = try await reader.get(address).body
                kept.withLock { $0 = body }
            }
            return kept.withLock { $0 }
        }
        try await turning.open()
        try await expect(read("/journal/schools/\(school.school.text)/today").contains(needs))
        try await expect(read(needs).contains("Назначьте день"))
        try await schedule(turning, version: 1)
        try await expect(read(needs).contains("2 класса ждут учителей"))
        try await expect(read("/journal/children/\(school.masha.text)/diary").contains("Расписания ещё нет"))
        try await acceptAll(turning)
        let ready: String = try await read(needs)
        for key in ["yearChange", "newTimetable", "newGroups"] {
            expect(ready.contains(try Regex("data-need=\"\(key)\" data-place=\"[0-9]+\" data-done")), "\(key)")
        }
    }
}
