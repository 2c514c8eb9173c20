import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("The change of year", .database(School.migrations)) struct YearChangeTests {
    let school = School(database: TestDatabase.current.database)

    private var round: DueYearChanges { DueYearChanges(context: JobContext(school.database, school.outbox)) }

    @Test("MV-11, MV-12: 612 pupils become 616, on the school's day, once, and by statements whose number does not grow with them")
    func example() async throws {
        let turning = try await TurningSchool(school, classes: ["1А": 250, "7Б": 238, "9А": 30, "9Б": 25, "10А": 25, "11А": 44])
        try await turning.hear(debts: ["7Б-1", "7Б-2", "7Б-3", "7Б-4"])
        try await turning.decide(.repeats, in: "7Б", 5...5)
        try await turning.decide(.leaves, .familysWish, in: "7Б", 6...11)
        try await turning.decide(.leaves, .finished, in: "9А", 1...25)
        try await expectEqual(turning.announce(["1А": 70, "8Б": 9]).badLines, [])
        let tally = YearTally(try await turning.plan())
        let sums: [Int] = [tally.before, tally.graduates, tally.finished, tally.leavers, tally.staying]
        expectEqual(sums, [612, 44, 25, 6, 537])
        let parts: [Int] = [tally.promoted, tally.conditional, tally.repeating, tally.firstGraders, tally.arrivals, tally.after]
        expectEqual(parts, [532, 4, 1, 70, 9, 616])

        let before = try await turning.places()
        let papers = YearChange.Papers(
            numbers: ["promotion": "41", "graduation": "42"], signedOn: turning.june, council: SignedPaper(number: "7", day: turning.june))
        try await turning.confirm(on: turning.june, papers: papers)
        let midnight = SchoolZone.moscow.start(of: turning.september)
        try await expectEqual(round.round(at: midnight - 1), 0)
        try await expectEqual(turning.places(), before)

        let log = StatementLog()
        let applied = try await log.noting { [round] in
            async let other = round.round(at: midnight)
            return try await round.round(at: midnight) + other
        }
        expectEqual(applied, 1)
        #expect(log.statements.count < 200)
        let unled = try await school.database.read { try YearDesk(of: turning.id, on: turning.september, in: $0).classesWithoutTeacher }
        #expect(unled.contains(ClassName(grade: 1, letter: "А")) && !unled.contains(ClassName(grade: 8, letter: "Б")))
        try await turning.confirm(on: turning.september)

        let places = try await turning.places()
        expectEqual(
            Dictionary(grouping: places.values) { $0 }.mapValues(\.count),
            [
                "1А": 70, "2А": 250, "7Б": 1, "8Б": 240, "10А": 30, "11А": 25,
            ])
        let fact = try await turning.fact()
        expect(fact.state == .applied && fact.timesApplied == 1 && fact.day == turning.september && fact.pupils.count == 691)
        let lines = try await school.database.rows(
            """
            select concat_ws(' ', l.kind, o.number, l.council_number, count(*)) from order_line l left join pupil_order o on o.id = l.order_id
            where l.state = 'done' and l.change_id is not null group by l.kind, o.number, l.council_number order by 1
            """, as: String.self)
        expectEqual(lines, ["enrolment 79", "graduation 42 7 44", "leaving 7 31", "promotion 41 7 536", "repeating 41 7 1"])
        try await expectEqual(school.rights("T7Б")?.roles.compactMap(\.classID), [try await school.classID("8Б")])
        try await expectEqual(school.rights("T11А")?.roles.compactMap(\.classID), [])
    }

    @Test(
        "MV-12: whatever is decided, nobody is lost or doubled, twice is once, and an undo restores everything",
        arguments: [UInt64(1), 2, 3])
    func generated(_ seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let turning = try await TurningSchool(school, classes: ["1А": 3, "4А": 3, "5А": 3, "7Б": 3, "9А": 3, "9Б": 3, "10А": 3, "11А": 3])
        let before = try await turning.places()
        try await turning.hear(debts: before.keys.sorted().filter { _ in Int.random(in: 0..<4, using: &random) == 0 })
        for (number, name) in before.sorted(by: { $0.key < $1.key }) where Bool.random(using: &random) {
            let place = try #require(number.last?.wholeNumberValue)
            let decision = try #require(YearDecision.allCases.randomElement(using: &random))
            do {
                try await turning.decide(decision, LeavingReason.allCases.randomElement(using: &random), in: name, place...place)
            } catch is EditYearPlan.Refused {
                continue
            }
        }
        try await turning.announce(["1А": Int.random(in: 1...3, using: &random), "6В": 1])
        let plan = try await turning.plan()
        let untouched = try await turning.everything()
        var expected: [UUID: ClassName] = [:]
        for move in plan.moves {
            expected[move.pupil.id] = move.to
            expect(move.pupil.debts.isEmpty || move.to?.grade == move.from.grade || ![5, 10].contains(move.to?.grade))
        }

        var afterwards: [String] = []
        for times in 1...2 {
            if Bool.random(using: &random) { try await turning.confirm(on: turning.june) }
            try await turning.confirm(on: turning.september)
            let applied = try await turning.everything()
            try await turning.confirm(on: turning.september)
            try await expectEqual(round.round(at: turning.noon(turning.september)), 0)
            try await expectEqual(turning.everything(), applied)
            expect(times == 1 || applied == afterwards, "the same people come again")
            afterwards = applied

            let present = try await school.database.rows(
                "select u.person_id, c.grade, c.letter from pupil u join class c on c.id = u.class_id where not u.ended",
                as: UUID.self, Int.self, String.self)
            expectEqual(present.count, YearTally(plan).after)
            expectEqual(present.count { expected[$0.0] == ClassName(grade: $0.1, letter: $0.2) }, expected.count)
            try await expectEqual(turning.fact().timesApplied, times)

            try await expectEqual(turning.undo(), 0)
            try await expectEqual(turning.undo(), 0)
            try await expectEqual(turning.everything(), untouched)
            try await expectEqual(turning.fact().state, .undone)
        }
    }

    @Test("Whoever comes, goes or moves between scheduling and the day is neither lost nor moved twice") func meanwhile() async throws {
        let turning = try await TurningSchool(school, classes: ["7Б": 4, "7В": 1, "8Б": 1])
        try await turning.hear()
        try await turning.announce(["1А": 2])
        try await turning.confirm(on: turning.june)
        let seventh = try await school.classID("7Б")
        let other = try await school.classID("7В")
        let eighth = try await school.classID("8Б")
        let july = turning.day(7, 10)
        func line(_ number: String, _ kind: OrderKind, to: UUID?, on day: Day) async throws -> OrderLine {
            OrderLine(
                schoolID: turning.id, personID: try await school.id(number), kind: kind, effectiveOn: day, fromClassID: seventh,
                toClassID: to)
        }
        let lines = [
            try await line("7Б-1", .leaving, to: nil, on: july), try await line("7Б-2", .otherClass, to: other, on: july),
            try await line("7Б-3", .otherClass, to: eighth, on: turning.september),
            // One of the newcomers is taken in before his day, into another class.
            try await line("N1А-2", .enrolment, to: seventh, on: july),
        ]
        try await school.database.transaction { try Orders.write(lines, school.outbox, in: $0) }
        try await turning.hear(debts: ["7Б-4"], version: 2)
        try await expectEqual(round.round(at: turning.noon(turning.september + 2)), 1)
        let places = ["7Б-2": "8В", "7Б-3": "8Б", "7Б-4": "8Б", "7В-1": "8В", "8Б-1": "9Б", "N1А-1": "1А", "N1А-2": "7Б"]
        try await expectEqual(turning.places(), places)
        let late = try await school.id("7Б-4")
        let stay = try await school.database.rows(
            """
            select u.since_on, l.is_conditional from pupil u join order_line l on l.person_id = u.person_id and l.state = 'done'
            where u.person_id = \(late)
            """, as: Day.self, Bool.self)
        expect(stay.map(\.0) == [turning.september] && stay.map(\.1) == [true])
    }

    @Test("A first-grader's mother who has a child at the school stays one person, with her name and address") func sibling() async throws {
        let turning = try await TurningSchool(school, classes: ["7Б": 1])
        let head = "pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email\n"
        try await school.open([("guardians.csv", head + "7Б-1,G1,мать,Лосева,Инна,Марковна,f,+79160000001,inna@example.org\n")])
        try await turning.hear()
        let list = "Фамилия;Имя;Дата рождения;Класс;ФИО матери;Телефон матери\nЛосева;Анна;02.02.2020;1А;Лосева Инна;8 916 000-00-01\n"
        let command = ExpectNewcomers(
            roster: try Roster(files: [("new.csv", list)]), school: turning.id, by: turning.curator, today: turning.june, now: Date())
        try await expectEqual(school.database.transaction { try command.run(in: $0, school.outbox).report }.pupils.added, 1)
        try await turning.confirm(on: turning.september)
        let parents = try await school.database.rows(
            "select concat_ws(' ', p.patronymic, c.email) from person p left join contact c on c.person_id = p.id where p.kind = 'guardian'",
            as: String.self)
        expectEqual(parents, ["Марковна inna@example.org"])
        try await expectEqual(school.rights("G1")?.children.count, 2)
        try await turning.undo()
        try await expectEqual(school.rights("G1")?.children.count, 1)
    }

    @Test("BY-10: lists of newcomers that count from 1 again overwrite no child, and give none to a present mother")
    func numberedAnew() async throws {
        let turning = try await TurningSchool(school, classes: ["7Б": 1])
        let pupils = "class,pupil_number,surname,given_name,gender,birth_date\n"
        let parents = "pupil_number,guardian_number,surname,given_name,gender\n"
        try await school.open([("guardians.csv", parents + "7Б-1,G1,Лосева,Инна,f\n")])
        try await turning.hear()
        var refused: [Int] = []
        for list in [pupils + "1А,1,Котова,Анна,f,2020-02-02\n", pupils + "1Б,1,Носов,Ян,m,2020-03-03\n", parents + "1,G1,Котова,Зоя,f\n"] {
            let command = ExpectNewcomers(
                roster: try Roster(files: [("new.csv", list)]), school: turning.id, by: turning.curator, today: turning.june, now: Date())
            refused.append(try await school.database.transaction { try command.run(in: $0, school.outbox).report }.badLines.count)
        }
        expectEqual(refused, [0, 1, 1])
        try await turning.confirm(on: turning.september)
        try await expectEqual(school.database.rows("select surname from person where roster_number = '1'", as: String.self), ["Котова"])
        try await expectEqual(school.rights("G1")?.children.count, 1)
    }

    @Test("Last year's lists move nobody back, bring no graduate in and send no newcomer away, and say so") func staleLists() async throws {
        let classes: KeyValuePairs<String, Int> = ["7Б": 2, "11А": 1]
        let turning = try await TurningSchool(school, classes: classes)
        try await turning.hear()
        try await turning.decide(.repeats, in: "7Б", 2...2)
        try await turning.announce(["1А": 1])
        try await turning.confirm(on: turning.september)
        let applied = try await turning.everything()
        for given in ["Иван", "Иоанн"] {
            let files = [("pupils.csv", TurningSchool.list(classes, given: given)), ("staff.csv", TurningSchool.staff(classes))]
            let report = try await school.open(files, complete: true)
            expect(report.badLines.map(\.line) == [2, 4] && report.badLines.allSatisfy { $0.reason.contains("last year's list") })
            try await expectEqual(turning.everything(), applied)
        }
    }

    @Test("MV-12: a change waits for Journal and for its season, and the new year's first mark ends the undo") func refusals() async throws
    {
        let turning = try await TurningSchool(school, classes: ["7Б": 1, "9А": 1, "10А": 1])
        await #expect(throws: YearRefused.resultsUnknown) { try await turning.confirm(on: turning.june) }
        try await turning.hear(debts: ["9А-1"])
        for (first, today) in [
            (turning.june, turning.june), (turning.day(11, 1), turning.june), (turning.september, turning.september + 1),
        ] {
            await #expect(throws: YearRefused.outOfSeason) { try await turning.confirm(for: first, on: today) }
        }
        let untouched = try await turning.everything()
        try await turning.confirm(on: turning.june)
        let withdrawal = WithdrawYearChange(school: turning.id, by: turning.curator, today: turning.june, now: turning.noon(turning.june))
        try await school.database.transaction { try withdrawal.run(in: $0, school.outbox) }
        try await expectEqual(round.round(at: turning.noon(turning.september)), 0)
        try await expectEqual(turning.everything(), untouched)

        try await turning.confirm(on: turning.september)
        await #expect(throws: YearRefused.isApplied) { try await turning.decide(.repeats, in: "8Б", 1...1) }
        try await expectEqual(school.database.read { try AwaitingPupil.all(at: turning.id, in: $0) }.map(\.className.compact), ["9А"])
        try await turning.hear(hasNewMarks: true, version: 3)
        try await turning.hear(version: 2)
        await #expect(throws: YearRefused.hasNewMarks) { try await turning.undo() }
    }

    @Test("MV-13: a service is done when it has answered the last application or undoing, also after it was asked again") func answers()
        async throws
    {
        let turning = try await TurningSchool(school, classes: ["7Б": 1])
        try await turning.hear()
        try await turning.confirm(on: turning.september)
        let fact = try await turning.fact()
        let answer = YearPart(changeID: fact.changeID, changeVersion: Received(fact, epoch: school.outbox.epoch).version)
        func done() async throws -> Set<YearPartner> {
            try await school.database.transaction { tx in
                try WhenYearIsFollowed.note(answer, of: .ledger, in: tx)
                return try YearPartner.done(with: YearChange(schoolID: turning.id, year: turning.year), in: tx)
            }
        }
        try await expectEqual(done(), [.ledger])
        let again = AskYearPartsAgain(school: turning.id, today: turning.september, now: turning.noon(turning.september) + 60)
        for _ in 1...2 { try await school.database.transaction { try again.run(in: $0, school.outbox) } }
        try await expectEqual(turning.fact().version, fact.version + 1)
        try await expectEqual(done(), [.ledger])
        try await turning.undo()
        try await expectEqual(done(), [])
    }
}
