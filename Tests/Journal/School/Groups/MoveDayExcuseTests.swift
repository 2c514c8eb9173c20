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

@Suite("What notes and trips excuse on the day of a move", .serialized, .database(JournalService.migrations))
struct MoveDayExcuseTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    @Test(
        "JR-17: on the day of a move a note covers the hours that its form showed, in both classes",
        arguments: [(true, 4, 0, [2, 4]), (true, 0, 3, [3]), (false, 2, 0, [2]), (false, 0, 2, [2, 3, 4])])
    func partOfMoveDay(isBeforeOrder: Bool, first: Int, last: Int, expected: [Int]) async throws {
        try await open()
        let today: Day = try day(20)
        try await write([school.masha: "н"], on: 20, number: 3)
        try await write([school.masha: "н"], on: 20, number: 4, subject: "История")
        try await moveToSecondShift()
        try await write([school.masha: "н"], on: 20, in: otherClass, subject: "Химия")
        let term: AbsenceTerm = AbsenceTerm(
            from: today, until: today, firstLesson: first == 0 ? nil : first, lastLesson: last == 0 ? nil : last)
        let id: UUID = .v7()
        let home: UUID = isBeforeOrder ? school.schoolClass : otherClass
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            let text: AbsenceText = AbsenceText(term: term, reason: .doctor, words: nil)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: home, text: text, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
            try AbsenceNote.locked(id, of: school.masha, in: tx)?
                .confirm(by: school.classTeacher, timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        let excused: SQL = "select number from attendance join lesson on lesson.id = lesson_id where reason is not null order by number"
        try await expectEqual(school.database.rows(excused, as: Int.self), expected)
        let covered: [Int] = try await school.database.read { [otherClass] tx in
            let record: ClassRecord = try #require(try Directory.schoolClass(otherClass, in: tx))
            let pupil: PupilDay = try #require(try ClassToday.of(record, on: today, .moscow, in: tx).pupils.first?.day)
            return pupil.lessons.filter { pupil.note(for: $0) != nil }.map(\.number).sorted()
        }
        expectEqual(covered, expected)
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            let note: AbsenceNote? = try AbsenceNote.locked(id, of: school.masha, in: tx)
            try note?.withdraw(by: school.mother, timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        try await expect(school.database.rows(excused, as: Int.self).isEmpty)
    }

    @Test(
        "JR-17: a note keeps the hours that its form showed when the order is cancelled",
        arguments: [(20, false, true), (20, false, false), (18, false, false), (18, true, false)])
    func cancelledOrder(movedOn date: Int, isAhead: Bool, isUntil: Bool) async throws {
        try await open()
        let today: Day = try day(20)
        try await write([school.masha: "н"], on: 20, number: 3)
        try await moveToSecondShift(on: date)
        if isAhead {
            try await tell(school.masha, version: 3, coming: [ComingMove(day: today, schoolID: school.school, classID: otherClass)])
        }
        // The lesson is at 14:30–15:15, so hours and numbers disagree about the third lesson of 7 «Б».
        let term: AbsenceTerm = AbsenceTerm(from: today, until: today, firstLesson: isUntil ? nil : 2, lastLesson: isUntil ? 2 : nil)
        let text: AbsenceText = AbsenceText(term: term, reason: .doctor, words: nil)
        let id: UUID = .v7()
        let present: UUID = isAhead ? school.schoolClass : otherClass
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: present, in: tx)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: present, text: text, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        try await tell(school.masha, version: 4)
        let key: LessonKey = LessonKey(classID: school.schoolClass, day: today, number: 3)
        let covers: [Bool] = try await school.database.transaction { [school] tx -> [Bool] in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            let note: AbsenceNote = try #require(try AbsenceNote.locked(id, of: school.masha, in: tx))
            try note.confirm(by: school.classTeacher, timetable, at: School.noon, in: tx, outbox: school.outbox)
            let excused: [UUID] = try tx.rows("select id from attendance where reason is not null", as: UUID.self)
            // Saved again, it names the lesson of the class that she has.
            let confirmed: AbsenceNote = try #require(try AbsenceNote.locked(id, of: school.masha, in: tx))
            try confirmed.change(to: text, by: school.mother, timetable, at: School.noon, in: tx, outbox: school.outbox)
            let corrected: AbsenceNote = try #require(try AbsenceNote.locked(id, of: school.masha, in: tx))
            return [note.takesIn(key, timetable), !excused.isEmpty, corrected.takesIn(key, timetable), corrected.state == .sent]
        }
        expectEqual(covers, [isUntil, isUntil, !isUntil, true])
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        let shown: TimeOfDay? = isUntil ? TimeOfDay("15:15") : TimeOfDay("14:30")
        let hours: [TimeOfDay?] = told.prefix(2).map { $0.awayFrom ?? $0.awayUntil }
        expectEqual(hours, [shown, shown])
    }

    @Test("BY-08: a note for one class's lesson does not explain the other class's lesson of that number") func sameNumber() async throws {
        try await open()
        let today: Day = try day(18)
        try await moveToSecondShift(on: 18)
        let text: AbsenceText = AbsenceText(term: AbsenceTerm(from: today, until: today, lastLesson: 2), reason: .doctor, words: nil)
        let explained: [Bool] = try await school.database.transaction { [school, otherClass] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            _ = try SendAbsenceNote(id: .v7(), child: school.masha, schoolClass: school.schoolClass, text: text, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
            let record: ClassRecord = try #require(try Directory.schoolClass(otherClass, in: tx))
            let pupil: PupilDay = try #require(try ClassToday.of(record, on: today, .moscow, in: tx).pupils.first?.day)
            return pupil.lessons.map { pupil.isExplained($0) }
        }
        expectEqual(explained, [true, false])
    }

    @Test("BY-08: releasing a pupil who left the former class's lessons covers them and the second shift") func released() async throws {
        try await open()
        let today: Day = try day(20)
        try await moveToSecondShift()
        // She leaves at 11:47, between the third lesson and the fourth.
        let passages: [PassageRecorded] = [(PassageDirection.entered, -3.0), (PassageDirection.left, -1.0)].map { direction, hours in
            let moment: Date = School.noon.addingTimeInterval(hours * 3600)
            return PassageRecorded(
                passageID: .v7(), personID: school.masha, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: direction,
                occurredAt: moment, receivedAt: moment, day: today, repaired: false)
        }
        let explained: [Bool] = try await school.database.transaction { [school, otherClass] tx in
            try WhenSomebodyPasses.remember(passages, in: tx)
            let record: ClassRecord = try #require(try Directory.schoolClass(otherClass, in: tx))
            let left: TimeOfDay = SchoolZone.moscow.timeOfDay(of: School.noon - 3600)
            try LetPupilsGo([school.masha], of: record, on: today, from: left, reason: .other, by: school.director)
                .run(at: School.noon, .moscow, in: tx, outbox: school.outbox)
            let pupil: PupilDay = try #require(try ClassToday.of(record, on: today, .moscow, in: tx).pupils.first?.day)
            return pupil.lessons.map { pupil.isExplained($0) }
        }
        expectEqual(explained, [false, true, true])
    }

    @Test("A trip that is cut to the morning of a move no longer excuses the second shift's lesson") func shortenedTrip() async throws {
        try await open()
        let today: Day = try day(18)
        try await write([school.masha: "н"], on: 18)
        try await moveToSecondShift(on: 18)
        try await write([school.masha: "н"], on: 18, in: otherClass, subject: "Химия")
        let id: UUID = .v7()
        let excused: SQL = "select subject from attendance join lesson on lesson.id = lesson_id where reason is not null order by subject"
        let steps: [(Int64, Int, [String])] = [(1, 16, ["Биология", "Химия"]), (2, 12, ["Биология"])]
        for (version, hour, expected) in steps {
            let place: TripPlaceChanged = TripPlaceChanged(
                placeID: id, version: version, tripID: id, schoolID: school.school, personID: school.masha, title: "Планетарий",
                destination: "Садовая, 5", from: today, until: today, leavesAt: TimeOfDay.midnight.adding(minutes: 9 * 60),
                returnsAt: TimeOfDay.midnight.adding(minutes: hour * 60), owed: Money(kopecks: 45_000), cancelsMeals: false,
                leaderID: school.classTeacher, at: School.noon - 86_400, ended: false)
            try await school.database.transaction { [outbox = school.outbox] in
                try WhenTripPlaceChanges.react(to: Received(place), in: $0, outbox)
            }
            try await expectEqual(school.database.rows(excused, as: String.self), expected)
        }
    }
}
