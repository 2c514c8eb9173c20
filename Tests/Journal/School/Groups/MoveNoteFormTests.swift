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
struct MoveNoteFormTests: MoveNoteSuite {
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

    @Test("JR-17: after the order a note names a lesson of either class, and a bare number the new class's") func bothShifts() async throws
    {
        try await open()
        try await moveToSecondShift()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let body: String = try await plain(mother.get(notesPath).body)
            #expect(body.contains("10:30 · 7 «Б»") && body.contains("14:30 · 7 «А»"))
            let page: MoveNotePage = try await json(mother, notesPath)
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
            let page: MoveNotePage = try await json(mother, notesPath + "?day=2026-11-20")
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
                let page: MoveNotePage = try await json(mother, notesPath + "?day=" + date)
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
