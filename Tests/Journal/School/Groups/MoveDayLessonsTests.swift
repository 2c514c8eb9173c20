import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import Web

@Suite("Whose lessons a pupil has on the day of a move", .serialized, .database(JournalService.migrations))
struct MoveDayLessonsTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    @Test("An empty cell in the new class does not make present a pupil who began the day in another") func begunDay() async throws {
        try await open()
        // On Monday only the new class has a lesson.
        let today: Day = try day(16)
        try await write([:], on: 16, in: otherClass, subject: "Химия", homework: "§ 1")
        try await tell(
            school.masha, in: otherClass, since: 16, begun: [BegunDay(day: today, schoolID: school.school, classID: school.schoolClass)])
        let missed: [Bool?] = try await school.database.read { [otherClass] tx in
            let record: ClassRecord = try #require(try Directory.schoolClass(otherClass, in: tx))
            return try ClassToday.of(record, on: today, .moscow, in: tx).pupils.flatMap(\.day.lessons).map(\.isMissed)
        }
        expectEqual(missed, [nil])
    }

    @Test("A lesson missed on the morning of a move into a quarantine is one of that morning's, and can be explained")
    func missedBeforeMove() async throws {
        try await open()
        let today: Day = try day(20)
        try await write([school.masha: "н"], on: 20, number: 3)
        try await tell(school.masha, in: otherClass, since: 20)
        let due: [Int] = try await school.database.read { [school] tx in
            let absences: ClassAbsences = try ClassAbsences(
                school: school.school, [school.schoolClass: today...today], enrolled: [school.schoolClass: [school.egor]],
                dueBy: SchoolStays(ofSchool: school.school, in: tx), in: tx)
            return [school.masha, school.egor].map { absences.tally(of: $0, in: school.schoolClass).due }
        }
        expectEqual(due, [2, 2])
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let form: [String: String] = [
                "kind": "suspended", "first": today.iso, "class": otherClass.text, "reason": "Грипп", "sure": "1",
            ]
            let saved: Browser.Seen = try await head.post("/journal/schools/\(school.school.text)/home-periods", form)
            expectEqual(saved.location?.contains("saved"), true)
            try await school.hearOwnDays()
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            _ = try await mother.post("/journal/children/\(school.masha.text)/absence", ["from": today.iso, "reason": "illness"])
            try await expectEqual(school.database.rows("select from_on from absence_note", as: Day.self), [today])
        }
    }

    @Test("A day of a move within a shift counts once: where it began, unless only the new register names her", arguments: [false, true])
    func morningWithoutAbsence(isNotedInNew: Bool) async throws {
        try await open()
        let today: Day = try day(20)
        try await write([:], on: 20, number: 3, homework: "§ 1")
        try await tell(
            school.masha, in: otherClass, since: 20, begun: [BegunDay(day: today, schoolID: school.school, classID: school.schoolClass)])
        if isNotedInNew { try await write([school.masha: "н"], on: 20, in: otherClass, subject: "Химия") }
        for (home, expected) in zip([school.schoolClass, otherClass], isNotedInNew ? [0, 1] : [2, 0]) {
            let absences: ClassAbsences = try await school.database.read { [school, otherClass] tx in
                try ClassAbsences(
                    school: school.school, [home: today...today], enrolled: [otherClass: [school.masha]],
                    dueBy: SchoolStays(ofSchool: school.school, in: tx), in: tx)
            }
            expectEqual(absences.tally(of: school.masha, in: home).due, expected)
        }
        let watched: [Int] = try await school.database.read { [otherClass] tx in
            let record: ClassRecord = try #require(try Directory.schoolClass(otherClass, in: tx))
            return try ClassToday.of(record, on: today, .moscow, in: tx).pupils.flatMap(\.day.lessons).map(\.number)
        }
        expectEqual(watched, isNotedInNew ? [2] : [3, 4])
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let diary: String = try await plain(mother.get(school.diary).body)
            expectEqual(diary.ranges(of: "в прежнем классе").count, isNotedInNew ? 0 : 2)
            expectEqual(diary.contains(/<th class="su"[^>]*>\s*(<[^>]+>\s*)*Химия/), isNotedInNew)
        }
    }

    @Test("The diary of a day in two shifts gives each lesson its class and that class's bells") func diaryOfTwoShifts() async throws {
        struct Week: Decodable {
            struct Row: Decodable { let bellsAndClass: String? }
            struct Part: Decodable { let lessons: [Row] }
            let left: [Part]
            let right: [Part]
        }
        try await open()
        try await moveToSecondShift()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let week: Week = try await json(mother, school.diary)
            let shown: [String] = (week.left + week.right).flatMap(\.lessons).map { plain($0.bellsAndClass ?? "") }
            // Wednesday's biology is an ordinary lesson.
            expectEqual(shown, ["", "10:30–11:15 · 7 «Б»", "12:20–13:05 · 7 «Б»", "14:30–15:15 · 7 «А»"])
            let page: String = try await plain(mother.get(school.diary).body)
            #expect(page.contains("14:30–15:15 · 7 «А»"))
        }
    }
}
