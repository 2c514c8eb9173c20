import Directory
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

@Suite("A change of year before its day", .database(School.migrations)) struct YearAheadTests {
    let school = School(database: TestDatabase.current.database)

    private var round: DueYearChanges {
        DueYearChanges(context: JobContext(school.database, school.outbox))
    }

    private func order(
        _ kind: OrderKind, _ numbers: [String], to name: String? = nil, reason: LeavingReason? = nil,
        at turning: TurningSchool
    ) async throws {
        var target: UUID?
        if let name { target = try await school.classID(name) }
        let command = IssueOrder(
            schoolID: turning.id, kind: kind, pupils: try await turning.people(numbers), effectiveOn: turning.june,
            toClassID: target, reason: reason, by: turning.curator, now: turning.noon(turning.june), today: turning.june)
        try await school.database.transaction { _ = try command.run(in: $0, school.outbox) }
    }

    /// The coming class of everybody whom the event names, by his number; `-` for one who leaves.
    private func coming(_ places: [ComingPlaces.Place]?) async throws -> [String: String] {
        let all: [ComingPlaces.Place] = places ?? []
        let rows = try await school.database.rows(
            """
            select p.roster_number, coalesce(c.grade || c.letter, '-')
            from unnest(\(all.map(\.personID))::uuid[], \(all.map(\.classID))::uuid[]) as t (person, class)
                join person p on p.id = t.person left join class c on c.id = t.class
            """, as: String.self, String.self)
        return Dictionary(rows) { "\($0) \($1)" }
    }

    private func told(of child: UUID) async throws -> PupilChanged {
        try #require(try await school.database.read { try PeopleFacts.pupils(.ids([child]), in: $0) }.first)
    }

    private func parents(of child: UUID) async throws -> [UUID] {
        try await school.database.rows(
            "select guardian_id from guardianship where child_id = \(child) and not ended", as: UUID.self)
    }

    @Test("MV-11: a scheduled change tells who will be where, and again only when that differs")
    func places() async throws {
        let turning = try await TurningSchool(school, classes: ["7Б": 3, "11А": 1])
        try await turning.hear()
        try await expect(turning.fact().coming == nil)
        try await turning.confirm(on: turning.june)
        let first: YearChangeChanged = try await turning.fact()
        try await expectEqual(coming(first.coming?.pupils), ["7Б-1": "8Б", "7Б-2": "8Б", "7Б-3": "8Б", "11А-1": "-"])
        try await expectEqual(coming(first.coming?.teachers), ["T7Б": "8Б"])
        _ = try await round.round(at: turning.noon(turning.june))
        try await expectEqual(turning.fact().version, first.version)

        try await turning.decide(.repeats, in: "7Б", 1...1)
        try await turning.announce(["1А": 1])
        try await order(.leaving, ["7Б-2"], reason: .familysWish, at: turning)
        _ = try await round.round(at: turning.noon(turning.june))
        let later: YearChangeChanged = try await turning.fact()
        try await expectEqual(coming(later.coming?.pupils), ["7Б-1": "7Б", "7Б-3": "8Б", "11А-1": "-", "N1А-1": "1А"])
        let known: ComingClasses? = try await school.database.read { try Directory.comingYear(at: turning.id, in: $0) }
        expectEqual(known?.classOfPupil.count, 3)
        _ = try await round.round(at: turning.noon(turning.september))
        try await expect(turning.fact().coming == nil)
    }

    @Test("MV-11: newcomers are known with their parents from the scheduling on, until they are struck out or withdrawn")
    func newcomers() async throws {
        let turning = try await TurningSchool(school, classes: ["7Б": 1])
        try await turning.hear()
        try await turning.announce(["1А": 2])
        try await turning.confirm(on: turning.june)
        let child: UUID = try await school.id("N1А-1")
        let struck: UUID = try await school.id("N1А-2")
        let awaited: PupilChanged = try await told(of: child)
        expect(!awaited.ended && awaited.classID == nil && awaited.since == nil)
        let mothers: [UUID] = try await parents(of: child)
        expectEqual(mothers.count, 1)
        let complete = try await school.open([("pupils.csv", TurningSchool.list(["7Б": 1]))], complete: true)
        expectEqual(complete.pupils.ended, 0, "a list of this year's pupils does not miss a newcomer")

        let row: [UUID] = try await school.database.rows(
            "select id from year_change_newcomer where person_id = \(struck)", as: UUID.self)
        try await school.database.transaction { try turning.editor.remove(newcomers: row, in: $0, school.outbox) }
        try await expect(told(of: struck).ended)
        try await expectEqual(parents(of: struck), [])
        try await expectEqual(parents(of: child), mothers)

        let withdrawal = WithdrawYearChange(
            school: turning.id, by: turning.curator, today: turning.june, now: turning.noon(turning.june))
        try await school.database.transaction { try withdrawal.run(in: $0, school.outbox) }
        try await expect(told(of: child).ended)
        try await expectEqual(parents(of: child), [])

        try await turning.confirm(on: turning.june)
        try await expectEqual(parents(of: child), mothers)
        try await expectEqual(round.round(at: turning.noon(turning.september)), 1)
        let come: PupilChanged = try await told(of: child)
        expect(come.since == turning.september && come.pastClasses == [] && come.accountNumber == awaited.accountNumber)
        try await turning.undo()
        try await expectEqual(parents(of: child), [])
    }

    @Test("ID-05: the coming class teacher finds her newcomers, and this year's teacher of that class does not")
    func invitations() async throws {
        let turning = try await TurningSchool(school, classes: ["1А": 1, "11А": 1])
        try await turning.hear()
        try await turning.announce(["1А": 2], withMothers: 1)
        let next: UUID = try await school.id("T11А")
        let present: UUID = try await school.id("T1А")
        try await school.database.transaction { tx in
            try turning.editor.arrange([:], teachers: [ClassName(grade: 1, letter: "А"): next], in: tx, school.outbox)
        }
        try await turning.confirm(on: turning.june)
        var invited: [[Int]] = []
        for viewer in [turning.curator, next, present] {
            let classes = try await school.database.read { try InvitationProgress.newcomers(for: viewer, in: $0) }
            invited.append((classes ?? []).map(\.all))
        }
        expectEqual(invited, [[4], [4], []])

        let first: UUID = try await school.classID("1А")
        let now: Date = turning.noon(turning.day(8, 20))
        let command = IssueInvitations(circle: .newcomers(of: first), issuedBy: next, now: now)
        try await expectEqual(command.run(school.database, HashingBench()).count, 4)
        func codes() async throws -> Int {
            try await school.database.read { try CodeTrail.read(.schoolClass(first), now: now, in: $0) }.count
        }
        try await expectEqual(codes(), 0)
        _ = try await round.round(at: turning.noon(turning.september))
        try await expectEqual(codes(), 4)
    }

    @Test("After June's orders the arriving class brings its teacher", arguments: [false, true])
    func teachers(isTenthPromoted: Bool) async throws {
        let turning = try await TurningSchool(school, classes: ["8А": 2, "9А": 2, "9Б": 1, "10А": 2, "11А": 2])
        try await order(.graduation, ["11А-1", "11А-2", "9А-1", "9А-2"], at: turning)
        if isTenthPromoted { try await order(.promotion, ["10А-1", "10А-2"], to: "11А", at: turning) }
        try await turning.hear()
        try await turning.confirm(on: turning.june)
        let expected: [String: String] = ["T8А": "9А", "T9Б": "10А", "T10А": "11А"]
        try await expectEqual(coming(turning.fact().coming?.teachers), expected)
        _ = try await round.round(at: turning.noon(turning.september))
        let led = try await school.database.rows(
            """
            select p.roster_number, c.grade || c.letter
            from role_held r join person p on p.id = r.person_id join class c on c.id = r.class_id where not r.ended
            """, as: String.self, String.self)
        expectEqual(Dictionary(uniqueKeysWithValues: led), expected)
    }

    @Test("AR-5, MV-9: a summer leaver's line has the council's decision, unless a debt leaves his level unfinished")
    func summerLeavers() async throws {
        let turning = try await TurningSchool(school, classes: ["7Б": 3, "9А": 2, "10А": 1])
        try await order(.leaving, ["7Б-1", "7Б-2", "9А-1"], reason: .familysWish, at: turning)
        try await turning.hear(debts: ["7Б-2", "9А-1"])
        let papers = YearChange.Papers(council: SignedPaper(number: "7", day: turning.june))
        try await turning.confirm(on: turning.june, papers: papers)
        let lines: [String] = try await school.database.rows(
            """
            select concat_ws(' ', p.roster_number, l.year - \(turning.year)::integer, l.council_number, l.is_conditional)
            from order_line l join person p on p.id = l.person_id where l.kind = 'leaving' order by 1
            """, as: String.self)
        expectEqual(lines, ["7Б-1 0 7 f", "7Б-2 0 7 t", "9А-1 f"])
    }
}
