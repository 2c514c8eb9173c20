import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Identity

/// A school on its way into another year. That year lies ahead of the real clock, by which the database dates what no order does.
struct TurningSchool: Sendable {
    let school: School
    let id: UUID
    let curator: UUID
    /// The one that ends.
    let year: Int

    var database: Database { school.database }
    var june: Day { day(6, 10) }
    var september: Day { day(9, 1) }

    /// - Parameter classes: how many pupils each has; the pupils of 7Б have the numbers `7Б-1`, `7Б-2` …
    init(_ school: School, classes: KeyValuePairs<String, Int>) async throws {
        self.school = school
        year = SchoolZone.moscow.day(of: Date()).year + 1
        let files = [
            School.files[0], ("classes.csv", "school,class\n" + classes.map { "demo,\($0.key)\n" }.joined()),
            ("pupils.csv", Self.list(classes)),
            ("staff.csv", Self.staff(classes)),
        ]
        let report = try await ImportRoster(roster: try Roster(files: files)).run(school.database, school.outbox)
        try #require(report.badLines == [])
        id = try #require(try await school.database.rows("select id from school", as: UUID.self).first)
        curator = try await school.id("S1")
    }

    static func list(_ classes: KeyValuePairs<String, Int>, given: String = "Иван") -> String {
        let rows = classes.flatMap { name, count in (0..<count).map { "demo,\(name),\(name)-\($0 + 1),Лосев,\(given),,m,2008-03-07\n" } }
        return "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n" + rows.joined()
    }

    /// The class teacher of 7Б has the number `T7Б`.
    static func staff(_ classes: KeyValuePairs<String, Int>) -> String {
        let rows = classes.map { "demo,T\($0.key),Орлов,Глеб,,m,classTeacher,\($0.key)\ndemo,T\($0.key),Орлов,Глеб,,m,subjectTeacher,\n" }
        return "school,staff_number,surname,given_name,patronymic,gender,role,class\ndemo,S1,Савина,Инна,,f,curator,\n" + rows.joined()
    }

    func day(_ month: Int, _ day: Int) -> Day { Day(year: year + 1, month: month, day: day) ?? Day.range.upperBound }

    func noon(_ day: Day) -> Date { SchoolZone.moscow.start(of: day) + 12 * 3600 }

    func people(_ numbers: [String]) async throws -> [UUID] {
        try await database.rows("select id from person where roster_number = any(\(numbers))", as: UUID.self)
    }

    /// Begins the change, and Journal says who has debts.
    func hear(debts: [String] = [], hasNewMarks: Bool = false, version: Int64 = 1) async throws {
        let standings = try await people(debts).map { YearStanding(personID: $0, debts: ["Алгебра"]) }
        try await database.transaction { tx in
            let change = try YearChange.begin(at: id, on: june, in: tx, school.outbox)
            let results = YearResultsChanged(
                changeID: change.id, version: version, schoolID: id, standings: standings, hasNewMarks: hasNewMarks)
            try WhenYearIsFollowed.remember(Received(results), at: noon(june), in: tx, school.outbox)
        }
    }

    var editor: EditYearPlan { EditYearPlan(school: id, by: curator, today: june, now: noon(june)) }

    func decide(_ decision: YearDecision, _ reason: LeavingReason? = nil, in name: String, _ places: ClosedRange<Int>) async throws {
        let pupils = try await people(places.map { "\(name)-\($0)" })
        let classID = try await school.classID(name)
        try await database.transaction {
            try editor.decide(YearPlan.Choice(decision: decision, reason: reason), about: pupils, of: classID, in: $0, school.outbox)
        }
    }

    /// Children with the numbers `N1А-1` …, the first `withMothers` of each class with a mother who has none.
    @discardableResult
    func announce(_ classes: KeyValuePairs<String, Int>, withMothers: Int = 2) async throws -> ImportRoster.Report {
        var roster = try Roster(files: [])
        for (name, count) in classes {
            let className = try #require(ClassName(name))
            for place in 0..<count {
                let row = roster.pupils.count + 1
                let born = day(1, 1) - 3000 - roster.pupils.count
                let child = RosterPerson(number: "N\(name)-\(place + 1)", name: PersonName(surname: "Зуева", given: "Ада"), gender: .female)
                roster.pupils.append(
                    .init(content: PupilLine(school: "", className: className, person: child, birthDate: born), file: "", number: row))
                guard place < withMothers else { continue }
                let mother = RosterPerson(number: "", name: PersonName(surname: "Зуева", given: "Вера"), gender: .female)
                let line = GuardianLine(child: .line(row), person: mother, relation: "мать", contact: RosterContact())
                roster.guardians.append(.init(content: line, file: "", number: row))
            }
        }
        let command = ExpectNewcomers(roster: roster, school: id, by: curator, today: june, now: noon(june))
        return try await database.transaction { try command.run(in: $0, school.outbox).report }
    }

    func confirm(for first: Day? = nil, on today: Day, papers: YearChange.Papers = YearChange.Papers()) async throws {
        let command = ConfirmYearChange(school: id, day: first ?? september, papers: papers, by: curator, today: today, now: noon(today))
        try await database.transaction { try command.run(in: $0, school.outbox) }
    }

    @discardableResult
    func undo() async throws -> Int {
        let command = UndoYearChange(school: id, by: curator, today: september + 1, now: noon(september + 1))
        return try await database.transaction { try command.run(in: $0, school.outbox) }
    }

    func plan() async throws -> YearPlan {
        try await database.read { try YearPlan.read(YearChange.current(at: id, on: june, in: $0), in: $0) }
    }

    func fact() async throws -> YearChangeChanged {
        try #require(try await database.read { try YearChangeFacts.page(KeysetPage(limit: 1), in: $0) }.first)
    }

    /// The class of everybody who learns at the school, by his number.
    func places() async throws -> [String: String] {
        Dictionary(
            uniqueKeysWithValues: try await database.rows(
                """
                select p.roster_number, c.grade || c.letter from pupil u join person p on p.id = u.person_id join class c on c.id = u.class_id
                where not u.ended
                """, as: String.self, String.self))
    }

    /// All that an undo has to restore: places, stays, who may sign in, roles, families, classes and orders.
    func everything() async throws -> [String] {
        try await database.rows(
            """
            select concat_ws(' ', 'place', p.roster_number, u.class_id, u.since_on, u.account_number, p.ended)
                from pupil u join person p on p.id = u.person_id where not u.ended or not p.ended
            union all select concat_ws(' ', 'stay', person_id, class_id, from_on, until_on) from past_class
            union all select concat_ws(' ', 'role', person_id, role, class_id, source) from role_held where not ended
            union all select concat_ws(' ', 'family', guardian_id, child_id, is_primary) from guardianship where not ended
            union all select concat_ws(' ', 'class', id) from class where not ended
            union all select concat_ws(' ', 'line', person_id, kind, from_class_id, to_class_id) from order_line where state <> 'cancelled'
            order by 1
            """, as: String.self)
    }
}
