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

@Suite("Sending and correcting a note around a move", .serialized, .database(JournalService.migrations))
struct MoveNoteFormTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    @Test("An absence note goes by the lessons of the class that the pupil has on its day") func noteAhead() async throws {
        try await open()
        try await tell(
            school.masha,
            coming: [
                ComingMove(day: day(23), schoolID: school.school, classID: otherClass),
                ComingMove(day: day(26), schoolID: school.school, classID: nil),
            ])
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            // Only 7 «А» has lessons on Monday, and by Friday she has left.
            for (date, status) in [("2026-11-23", HTTPResponse.Status.seeOther), ("2026-11-27", .unprocessableContent)] {
                let form: [String: String] = ["reason": "illness", "from": date]
                try await expectEqual(mother.post("/journal/children/\(school.masha.text)/absence", form).status, status, "\(date)")
            }
            let notes: String = "/journal/children/\(school.masha.text)/absence"
            try await expect(!mother.get(notes).body.contains("в школе уже не учится"))
            try await tell(school.masha, version: 3, since: 20)
            try await expect(mother.get(notes).body.contains("в школе уже не учится"))
        }
    }

    @Test("JR-17: a note that is corrected to a part of the day of a move names the lessons that its form showed", arguments: [20, 23])
    func correctedToMoveDay(sentFor date: Int) async throws {
        try await open()
        try await moveToSecondShift()
        let (today, first): (Day, Day) = (try day(20), try day(date))
        let sent: AbsenceText = AbsenceText(term: AbsenceTerm(from: first, until: first), reason: .doctor, words: nil)
        let part: AbsenceText = AbsenceText(term: AbsenceTerm(from: today, until: today, firstLesson: 2), reason: .doctor, words: nil)
        let id: UUID = .v7()
        let numbered: UUID? = try await school.database.transaction { [school] tx -> UUID? in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: school.schoolClass, text: sent, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
            let note: AbsenceNote? = try AbsenceNote.locked(id, of: school.masha, in: tx)
            try note?.change(to: part, by: school.mother, timetable, at: School.noon, in: tx, outbox: school.outbox)
            return try AbsenceNote.locked(id, of: school.masha, in: tx)?.numberedIn
        }
        expectEqual(numbered, date == 20 ? school.schoolClass : otherClass)
    }

    @Test("JR-17: a note of the day of a move that is corrected to a later day has the new class's bells") func laterDay() async throws {
        try await open()
        let (today, monday): (Day, Day) = (try day(20), try day(23))
        let sent: AbsenceText = AbsenceText(term: AbsenceTerm(from: today, until: today, firstLesson: 2), reason: .doctor, words: nil)
        let later: AbsenceText = AbsenceText(term: AbsenceTerm(from: monday, until: monday, firstLesson: 2), reason: .doctor, words: nil)
        let id: UUID = .v7()
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: school.schoolClass, text: sent, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        try await moveToSecondShift()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let own: String = "/journal/children/\(school.masha.text)/absence/\(id.text)"
            for date in ["2026-11-20", "2026-11-23"] {
                // The last day is too early, so the form comes back.
                let page: String = try await mother.post(own, ["note": id.text, "from": date, "until": "2026-11-19"]).body
                expect(page.contains("14:30") && page.contains("former-3") == (date == "2026-11-20"))
            }
        }
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            let note: AbsenceNote? = try AbsenceNote.locked(id, of: school.masha, in: tx)
            try note?.change(to: later, by: school.mother, timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.awayFrom }, [TimeOfDay("09:25"), TimeOfDay("14:30")])
    }

    /// Transfers Маша to the lyceum, whose second lesson begins at 9:00.
    private func transfer(on date: Int, hasBegunDay: Bool) async throws {
        let since: Day = try day(date)
        let begun: [BegunDay] = hasBegunDay ? [BegunDay(day: since, schoolID: school.school, classID: school.schoolClass)] : []
        let event: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
            pupilCode: school.masha.text, since: since,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: since - 1)], begunDays: begun)
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    /// Stores a note of 7 «Б» for a part of a day.
    private func sendPart(on date: Int, first: Int = 2, last: Int? = nil) async throws -> UUID {
        let term: AbsenceTerm = AbsenceTerm(from: try day(date), until: try day(date), firstLesson: first, lastLesson: last)
        let text: AbsenceText = AbsenceText(term: term, reason: .illness, words: nil)
        let id: UUID = .v7()
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: school.schoolClass, text: text, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        return id
    }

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
            let page: NotePage = try await json(mother, "\(notesPath)?correct=\(id.text)")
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
            let page: NotePage = try await json(mother, notesPath + "?day=2026-11-23")
            #expect(page.form.shown.hasPrefix("2/") && page.form.shown.hasSuffix("9:45"))
            try await expectEqual(mother.post(notesPath, ["from": "2026-11-23", "first": "2", "shown": page.form.shown]).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.schoolID }, [lyceum])
        expectEqual(told.map { $0.awayFrom }, [TimeOfDay("09:00")])
    }

    @Test("JR-17: after the upgrade a stored note names the lessons of the class that she has on its day", arguments: [false, true])
    func storedNotes(isAhead: Bool) async throws {
        try await open()
        for date in [13, 20, 23] { _ = try await sendPart(on: date) }
        if isAhead {
            try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: school.school, classID: otherClass)])
        } else {
            try await moveToSecondShift()
        }
        let series: Migrations = try #require(JournalService.migrations.first { $0.name == "journal" })
        let script: String = try #require(series.files.first { $0.name.contains("classes-of-notes") }).text
        let notes: [AbsenceNote] = try await school.database.transaction { tx -> [AbsenceNote] in
            try tx.script(script)
            return try AbsenceNote.rows("true order by from_on", in: tx)
        }
        expectEqual(notes.map { $0.classID }, [school.schoolClass, school.schoolClass, otherClass])
        expectEqual(notes.map { $0.namesOtherClass }, [false, false, false])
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

    @Test("JR-17: a note keeps its hours when only its text is corrected and the pupil's class has no lesson in them")
    func keptHours() async throws {
        try await open()
        try await moveToSecondShift()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(mother.post(notesPath, ["from": "2026-11-20", "first": "new-2", "last": "new-2"]).status, .seeOther)
            try await tell(school.masha, version: 3)
            let ids: [UUID] = try await school.database.rows("select id from absence_note", as: UUID.self)
            let id: UUID = try #require(ids.first)
            let body: String = try await plain(mother.get("\(notesPath)?correct=\(id.text)").body)
            #expect(body.contains("другого класса: сегодня, с 14:30 до 15:15") && !body.contains("выберите уроки нового класса"))
            expectEqual(body.components(separatedBy: "value=\"kept-2\" selected").count, 3)
            let own: String = "\(notesPath)/\(id.text)"
            let wrong: [(String, String, String)] = [(own, "25", "kept-2"), (own, "20", "kept-3"), (notesPath, "20", "kept-2")]
            for (path, date, lesson) in wrong {
                try await expectEqual(mother.post(path, ["from": "2026-11-" + date, "first": lesson]).status, .unprocessableContent)
            }
            let form: [String: String] = ["from": "2026-11-20", "first": "kept-2", "last": "kept-2", "words": "К врачу"]
            try await expectEqual(mother.post(own, form).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.awayFrom }, [TimeOfDay("14:30"), TimeOfDay("14:30")])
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
            let page: NotePage = try await json(mother, address)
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
            let page: NotePage = try await json(mother, notesPath + "?day=2026-11-20")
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

    private struct NotePage: Decodable {
        struct Fields: Decodable { let shown: String }
        let form: Fields
    }

    private var notesPath: String { "/journal/children/\(school.masha.text)/absence" }

    @Test("JR-17: after the order a note names a lesson of either class, and a bare number the new class's") func bothShifts() async throws
    {
        try await open()
        try await moveToSecondShift()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let body: String = try await plain(mother.get(notesPath).body)
            #expect(body.contains("10:30 · 7 «Б»") && body.contains("14:30 · 7 «А»"))
            let page: NotePage = try await json(mother, notesPath)
            expectEqual(page.form.shown, "former-3/10:30/11:15 former-4/12:20/13:05 new-2/14:30/15:15")
            let mixed: [String: String] = ["from": "2026-11-20", "first": "former-3", "last": "new-2"]
            try await expect(plain(mother.post(notesPath, mixed).body).contains("оба урока"))
            for (date, lesson) in [("2026-11-20", "former-15"), ("2026-11-20", "-3"), ("2026-11-23", "former-2")] {
                try await expectEqual(mother.post(notesPath, ["from": date, "first": lesson]).status, .unprocessableContent)
            }
            let morning: [String: String] = ["from": "2026-11-20", "first": "former-3", "shown": page.form.shown]
            try await expectEqual(mother.post(notesPath, morning).status, .seeOther)
            let ids: [UUID] = try await school.database.rows("select id from absence_note", as: UUID.self)
            let id: UUID = try #require(ids.first)
            try await expect(mother.get("\(notesPath)?correct=\(id.text)").body.contains("value=\"former-3\" selected"))
            try await expectEqual(mother.post(notesPath, ["from": "2026-11-20", "first": "2"]).status, .seeOther)
            // The two corrections differ only in the class.
            for lesson in ["former-2", "new-2"] {
                try await expectEqual(mother.post("\(notesPath)/\(id.text)", ["from": "2026-11-20", "first": lesson]).status, .seeOther)
            }
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        let expected: [TimeOfDay?] = [TimeOfDay("10:30"), TimeOfDay("14:30"), TimeOfDay("09:25"), TimeOfDay("14:30")]
        expectEqual(told.map { $0.awayFrom }, expected)
    }

    @Test("JR-17: pages give the hours of a note for a part of the day of a move, and lesson numbers on other days")
    func wordedByHours() async throws {
        try await open()
        try await moveToSecondShift()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let head: Browser = try await school.reader(school.director, client)
            let forms: [[String: String]] = [
                ["from": "2026-11-20", "first": "former-3", "last": "former-3"], ["from": "2026-11-20", "last": "former-4"],
                ["from": "2026-11-20", "first": "new-2"], ["from": "2026-11-23", "first": "2"],
            ]
            for form in forms { try await expectEqual(mother.post(notesPath, form).status, .seeOther, "\(form)") }
            let list: String = try await plain(mother.get(notesPath).body)
            let short: String = try await plain(mother.get(notesPath + "-in-short").body)
            let diary: String = try await plain(mother.get("/journal/children/\(school.masha.text)/diary").body)
            let waiting: String = try await plain(head.get("/journal/classes/\(otherClass.text)/today").body)
            for words in ["сегодня, с 10:30 до 11:15", "сегодня, до 13:05", "сегодня, с 14:30"] {
                let found: [Bool] = [list, short, diary, waiting].map { $0.contains(words) }
                expectEqual(found, [true, true, true, true], "\(words)")
            }
            #expect(list.contains("понедельник, со 2-го урока") && waiting.contains("понедельник, со 2-го урока"))
        }
    }

    @Test("The form sends at most 15 statements on the day of a move or transfer", arguments: [false, true])
    func statements(isTransfer: Bool) async throws {
        try await open()
        try await write([school.masha: "н"], on: 20, number: 3)
        let id: UUID = try await sendPart(on: 20)
        if isTransfer { try await transfer(on: 20, hasBegunDay: true) } else { try await moveToSecondShift() }
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            for address in ["\(notesPath)?day=2026-11-20", "\(notesPath)?correct=\(id.text)"] {
                // The first request fills the cache of the timetable.
                try await expect(mother.get(address).body.contains(isTransfer ? "3/10:30" : "former-3"))
                let log: StatementLog = StatementLog()
                _ = try await log.noting { try await mother.get(address) }
                #expect(log.statements.count <= 15, "\(log.statements.map { $0.text.prefix(50) })")
            }
        }
    }

    @Test("JR-17: after a move within a shift the form lists the former class's lessons alone") func sameShift() async throws {
        try await open()
        let begun: BegunDay = BegunDay(day: try day(20), schoolID: school.school, classID: school.schoolClass)
        try await tell(school.masha, in: otherClass, since: 20, begun: [begun])
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let page: NotePage = try await json(mother, notesPath + "?day=2026-11-20")
            expectEqual(page.form.shown, "former-3/10:30/11:15 former-4/12:20/13:05")
        }
    }

    @Test("JR-17: a form comes back unsaved if the typed day has other bells than it showed") func otherBells() async throws {
        try await open()
        try await moveToSecondShift(on: 18)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            var lists: [String] = []
            for date in ["2026-11-11", "2026-11-18", "2026-11-20"] {
                let page: NotePage = try await json(mother, notesPath + "?day=" + date)
                lists.append(page.form.shown)
            }
            for (date, lesson, list) in [("2026-11-23", "2", 0), ("2026-11-23", "former-2", 1), ("2026-11-18", "2", 2)] {
                let refused: Browser.Seen = try await mother.post(notesPath, ["from": date, "first": lesson, "shown": lists[list]])
                expect(refused.status == .unprocessableContent && plain(refused.body).contains("другие уроки"))
                // Sent again as it stands, the form must not mean the whole day.
                #expect(refused.body.contains("14:30") && refused.body.contains("value=\"\(lesson)\" selected"))
            }
            // Friday and Monday have the same bells.
            try await expectEqual(mother.post(notesPath, ["from": "2026-11-23", "first": "2", "shown": lists[2]]).status, .seeOther)
        }
        let told: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        expectEqual(told.map { $0.awayFrom }, [TimeOfDay("14:30")])
    }
}
