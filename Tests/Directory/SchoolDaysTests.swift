import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@Suite("School days", .database(Migrations.messaging, DirectoryParts.migrations)) struct SchoolDaysTests {
    private let school = UUID.v7()
    private let juniors = UUID.v7()
    private let seniors = UUID.v7()

    private func day(_ text: String) throws -> Day { try #require(Day(text)) }

    private func terms(_ edges: (String, String)...) throws -> [TermDays] { try edges.map { try TermDays(first: day($0), last: day($1)) } }

    @Test("Weekdays of a term, working days and a class's own Saturdays are school days; holidays and days off are not")
    func days() throws {
        let days = try SchoolDays(
            SchoolDaysChanged(
                schoolID: school, version: 1, terms: terms(("2026-09-01", "2026-10-25"), ("2026-11-02", "2027-05-26")),
                daysOff: [day("2026-11-04")], workingDays: [day("2026-10-31")],
                classDays: [DaysOfClasses(classIDs: [seniors], days: [day("2026-11-07")])]))
        let expected: [String: Bool?] = [
            "2026-08-31": nil, "2026-09-01": true, "2026-09-05": false, "2026-10-26": false, "2026-10-31": true, "2026-11-04": false,
            "2026-11-07": false, "2027-05-26": true, "2027-05-27": false, "2027-08-31": false, "2027-09-01": nil,
        ]
        for (text, answer) in expected { expectEqual(days.byCalendar(try day(text), for: juniors), answer, "\(text)") }
        let saturday = try day("2026-11-07")
        #expect(days.isSchoolDay(saturday, for: seniors) && days.isSchoolDay(saturday))
    }

    @Test("Terms that have not been entered are no holidays: such days fall back to Monday to Friday")
    func unfinished() throws {
        let entered = try terms(("2026-09-01", "2026-10-25"), ("2027-03-30", "2027-05-31"))
        let monday = try day("2026-11-23")
        for days in [SchoolDays(), SchoolDays(SchoolDaysChanged(schoolID: school, version: 1, terms: entered))] {
            expectNil(days.byCalendar(monday))
            expectEqual((0...6).map { days.isSchoolDay(monday + $0) }, [true, true, true, true, true, false, false])
        }
    }

    @Test("Public holidays and an uncovered summer have no meals, unless the school enters a working day")
    func mealDays() throws {
        let entered: SchoolDays = try SchoolDays(
            SchoolDaysChanged(
                schoolID: school, version: 1, terms: terms(("2026-09-01", "2027-05-26")),
                workingDays: [day("2027-02-23"), day("2027-07-05")]))
        let days: [Day] = try ["2026-11-03", "2026-11-04", "2027-02-23", "2027-06-15", "2027-07-05", "2027-07-06"].map { try day($0) }
        expectEqual(days.map { entered.isMealDay($0, for: juniors) }, [true, false, true, false, true, false])
        expectEqual(days.map { SchoolDays().isMealDay($0) }, [true, false, false, true, false, false])
    }

    @Test("A late or repeated calendar changes nothing, and a higher epoch outranks the version")
    func order() async throws {
        let database = TestDatabase.current.database
        let school = school
        let monday = try day("2026-11-23")
        var answers: [String] = []
        for (epoch, version, isOff) in [(1, 5, true), (1, 4, false), (1, 5, false), (2, 1, false)] {
            let event = SchoolDaysChanged(schoolID: school, version: Int64(version), terms: [], daysOff: isOff ? [monday] : [])
            let written = try await database.transaction { try Directory.apply([Told(event, epoch: Int64(epoch))], in: $0) }
            let days = try await database.read { try Directory.schoolDays(of: school, in: $0) }
            answers.append("\(written.count) \(days.isSchoolDay(monday))")
        }
        expectEqual(answers, ["1 false", "0 false", "0 false", "1 true"])
    }
}
