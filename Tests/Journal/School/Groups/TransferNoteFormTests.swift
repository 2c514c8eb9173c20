import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore
@testable import Postgres
@testable import Web

@Suite("Sending and correcting a note around a transfer", .serialized, .database(JournalService.migrations))
struct TransferNoteFormTests: MoveNoteSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    @Test("JR-17: a note that is corrected after a transfer goes by the school of its day", arguments: [20, 23], ["2", ""])
    func correctedAfterTransfer(sentFor date: Int, lesson: String) async throws {
        try await open()
        let id: UUID = try await sendPart(on: date)
        try await transfer(on: 20, hasBegunDay: true)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            var form: [String: String] = ["from": "2026-11-23", "reason": "illness"]
            if !lesson.isEmpty { form["first"] = lesson }
            try await expectEqual(mother.post("\(notesPath)/\(id.text)", form).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        let starts: TimeOfDay? = lesson.isEmpty ? nil : TimeOfDay("09:00")
        expectEqual(told.map { $0.awayFrom }, [TimeOfDay("09:25"), starts])
        expectEqual(told.map { $0.schoolID }, [school.school, lyceum])
        expectEqual(told.last?.classID, theirClass)
        let stored: [UUID] = try await school.database.rows("select school_id from absence_note", as: UUID.self)
        expectEqual(stored, [lyceum])
    }

    @Test("JR-17: a note for the day of a transfer stays with the school in which she began it") func dayOfTransfer() async throws {
        try await open()
        let id: UUID = try await sendPart(on: 20)
        try await transfer(on: 20, hasBegunDay: true)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let page: MoveNotePage = try await json(mother, "\(notesPath)?correct=\(id.text)")
            #expect(page.form.shown.contains("3/10:30/11:15"))
            let form: [String: String] = ["from": "2026-11-20", "last": "3", "shown": page.form.shown]
            try await expectEqual(mother.post("\(notesPath)/\(id.text)", form).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.schoolID }, [school.school, school.school])
        expectEqual(told.last?.awayUntil, TimeOfDay("11:15"))
    }

    @Test("JR-17: a note for a day after a coming transfer goes by the new school") func beforeTransfer() async throws {
        try await open()
        try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: lyceum, classID: theirClass)])
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let page: MoveNotePage = try await json(mother, notesPath + "?day=2026-11-23")
            #expect(page.form.shown.hasPrefix("2/") && page.form.shown.hasSuffix("9:45"))
            try await expectEqual(mother.post(notesPath, ["from": "2026-11-23", "first": "2", "shown": page.form.shown]).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.schoolID }, [lyceum])
        expectEqual(told.map { $0.awayFrom }, [TimeOfDay("09:00")])
    }

    private func addFirstBell() async throws {
        let text: String = "number,starts,ends\n1,8:30,9:15\n2,9:25,10:10\n3,10:30,11:15\n4,12:20,13:05\n"
        try await school.database.transaction { [school] tx in
            _ = try ImportBells(table: NamedRows(text: text)).run(school: school.school, in: tx)
        }
    }

    // The first lesson of 7 «Б» overlaps the lyceum's second, which is at 9:00–9:45, and the third does not.
    @Test("JR-17: after a transfer the old school's note excuses the new school's lessons in its hours", arguments: [1, 3])
    func hoursAtOtherSchool(lesson: Int) async throws {
        try await open()
        try await addFirstBell()
        let id: UUID = try await sendPart(on: 20, first: lesson, last: lesson)
        try await transfer(on: 18, hasBegunDay: false)
        try await write([school.masha: "н"], on: 20, in: theirClass, subject: "Химия")
        let key: LessonKey = LessonKey(classID: theirClass, day: try day(20), number: 2)
        let found: [Bool] = try await school.database.transaction { [school, lyceum] tx -> [Bool] in
            let excused: SQL = "select id from attendance where reason is not null"
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: lyceum, in: tx)
            let note: AbsenceNote = try #require(try AbsenceNote.locked(id, of: school.masha, in: tx))
            try note.confirm(by: school.classTeacher, timetable, at: School.noon, in: tx, outbox: school.outbox)
            let given: [UUID] = try tx.rows(excused, as: UUID.self)
            let confirmed: AbsenceNote = try #require(try AbsenceNote.locked(id, of: school.masha, in: tx))
            try confirmed.withdraw(by: school.mother, timetable, at: School.noon, in: tx, outbox: school.outbox)
            let left: [UUID] = try tx.rows(excused, as: UUID.self)
            return [note.takesIn(key, timetable), !given.isEmpty, left.isEmpty]
        }
        expectEqual(found, [lesson == 1, lesson == 1, true])
    }

    // The lyceum's second lesson is at 9:00–9:45. In 7 «Б» the first lesson overlaps it, and the second is made to begin later.
    @Test("JR-17: on the day of a transfer the new school excuses the old school's lessons by hours", arguments: [true, false])
    func newSchoolOnDayOfTransfer(isByNote: Bool) async throws {
        try await open()
        let bells: String = "number,starts,ends\n1,8:30,9:15\n2,9:50,10:25\n3,10:30,11:15\n4,12:20,13:05\n"
        try await school.database.transaction { [school] tx in
            _ = try ImportBells(table: NamedRows(text: bells)).run(school: school.school, in: tx)
        }
        for number in [1, 2] { try await write([school.masha: "н"], on: 20, number: number) }
        try await transfer(on: 20, hasBegunDay: true)
        try await write([school.masha: "н"], on: 20, in: theirClass, subject: "Химия")
        let term: AbsenceTerm = AbsenceTerm(from: try day(20), until: try day(20), firstLesson: 2, lastLesson: 2)
        let id: UUID = .v7()
        let excused: [Int] = try await school.database.transaction { [school, lyceum, theirClass] tx -> [Int] in
            if isByNote {
                let timetable: SchoolTimetable = try SchoolTimetable.of(school: lyceum, in: tx)
                let text: AbsenceText = AbsenceText(term: term, reason: .illness, words: nil)
                _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: theirClass, text: text, by: school.mother)
                    .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
                let note: AbsenceNote = try #require(try AbsenceNote.locked(id, of: school.masha, in: tx))
                let former: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
                let keys: [LessonKey] = [1, 2].map { LessonKey(classID: school.schoolClass, day: term.from, number: $0) }
                expectEqual(keys.map { note.takesIn($0, former) }, [true, false])
                try note.confirm(by: school.classTeacher, timetable, at: School.noon, in: tx, outbox: school.outbox)
            } else {
                var giving: GiveReason = GiveReason(person: school.masha, term: term, reason: .illness, replaces: false)
                giving.numberedIn = theirClass
                try giving.run(in: tx, outbox: school.outbox)
            }
            return try tx.rows(
                """
                select number from attendance join lesson on lesson.id = lesson_id where reason is not null
                order by class_id = \(theirClass)
                """, as: Int.self)
        }
        // They are the first lesson of 7 «Б» and the lyceum's second.
        expectEqual(excused, [1, 2])
    }

    // The lyceum's second lesson is at 9:00–9:45.
    @Test("JR-17: after a transfer the form preselects the new school's lessons only if they give the note's hours", arguments: 0...2)
    func preselected(variant: Int) async throws {
        let hours: [(String, String)] = [("09:00", "09:45"), ("08:30", "09:45"), ("09:00", "09:15")]
        let starts: String = hours[variant].0
        let ends: String = hours[variant].1
        let isExact: Bool = variant == 0
        let pick: String = isExact ? "2" : "kept-1"
        try await open()
        let bells: String = "number,starts,ends\n1,\(starts),\(ends)\n2,9:50,10:25\n3,10:30,11:15\n4,12:20,13:05\n"
        try await school.database.transaction { [school] tx in
            _ = try ImportBells(table: NamedRows(text: bells)).run(school: school.school, in: tx)
        }
        let id: UUID = try await sendPart(on: 23, first: 1, last: 1)
        try await transfer(on: 20, hasBegunDay: true)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let address: String = "\(notesPath)?correct=\(id.text)"
            let body: String = try await plain(mother.get(address).body)
            let named: String = "\(starts.dropFirst()) до"
            expect(body.contains("другого класса") && body.contains(named) && !body.contains("понедельник, 1-й урок"))
            expectEqual(body.components(separatedBy: "value=\"\(pick)\" selected").count, 3)
            #expect(body.contains("value=\"2\""))
            expectEqual(body.contains("выберите уроки нового класса"), !isExact)
            let page: MoveNotePage = try await json(mother, address)
            let form: [String: String] = ["from": "2026-11-23", "reason": "doctor", "first": pick, "last": pick, "shown": page.form.shown]
            try await expectEqual(mother.post("\(notesPath)/\(id.text)", form).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        let saved: AbsenceNoteChanged = try #require(told.last)
        let home: UUID = isExact ? lyceum : school.school
        expectEqual(told.count, 2)
        expectEqual(saved.awayFrom, TimeOfDay(starts))
        expectEqual(saved.awayUntil, TimeOfDay(ends))
        expectEqual(saved.schoolID, home)
    }

    @Test("JR-17: a new note for the day of a transfer goes by the class in which she began it") func newOnDayOfTransfer() async throws {
        try await open()
        try await write([school.masha: "н"], on: 20, number: 3)
        try await transfer(on: 20, hasBegunDay: true)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let page: MoveNotePage = try await json(mother, notesPath + "?day=2026-11-20")
            expectEqual(page.form.shown, "3/10:30/11:15 4/12:20/13:05")
            let part: [String: String] = ["from": "2026-11-20", "first": "4", "shown": page.form.shown]
            for form in [part, ["from": "2026-11-20"]] { try await expectEqual(mother.post(notesPath, form).status, .seeOther) }
            let ids: [UUID] = try await school.database.rows("select id from absence_note where first_lesson is null", as: UUID.self)
            let id: UUID = try #require(ids.first)
            try await expectEqual(mother.post("\(notesPath)/\(id.text)", ["from": "2026-11-20", "until": "2026-11-23"]).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.schoolID }, [school.school, school.school, lyceum])
        expectEqual(told.first?.awayFrom, TimeOfDay("12:20"))
    }

    @Test("JR-17: on the day of a transfer an absence at the new school is explained by a note for the whole day")
    func missedAtNewSchool() async throws {
        try await open()
        let bells: String = "number,starts,ends\n2,9:50,10:25\n3,10:30,11:15\n4,12:20,13:05\n"
        try await school.database.transaction { [school] tx in
            _ = try ImportBells(table: NamedRows(text: bells)).run(school: school.school, in: tx)
        }
        try await write([school.masha: "5"], on: 20, number: 3)
        try await write([school.masha: "н"], on: 20, number: 4, subject: "История")
        _ = try await sendPart(on: 20, first: 2, last: 4)
        try await transfer(on: 20, hasBegunDay: true)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let address: String = notesPath + "?day=2026-11-20"
            let before: String = try await mother.get(address).body
            #expect(before.contains("value=\"4\" selected"))
            try await write([school.masha: "н"], on: 20, in: theirClass, subject: "Химия")
            let after: String = try await mother.get(address).body
            #expect(after.contains("value=\"4\"") && !after.contains("value=\"4\" selected"))
        }
    }
}
