import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Staff enter, shorten and end absences", .serialized, .database(JournalService.migrations))
struct StaffAbsenceTests: AbsenceSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private func entry(from: Int = 20, until: Int? = nil, reason: String = "illness") throws -> [String: String] {
        try ["pupil": school.masha.text, "reason": reason, "from": day(from).iso, "until": until.map(day)?.iso ?? ""]
    }

    private func address(_ note: UUID, _ step: String) -> String { "\(base)/absence-notes/\(note.text)/\(step)" }

    @Test("BS-4: the meal order's form stores one confirmed note and explains the missed lessons, and undoing takes both back")
    func recordAndUndo() async throws {
        try await open()
        try await write([school.masha: "н"], on: 18)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let fragment: String = base + "/day-absences?day=2026-11-18"
            let form: String = base + "/reasons?meals=2026-11-18"
            try await expect(teacher.get(fragment).body.contains("action=\"\(form)\""))
            try await expectEqual(teacher.post(form, entry(from: 18, reason: "doctor")).status, .seeOther)
            let back: String? = try await teacher.post(form, entry(from: 18)).location
            let told: [AbsenceNoteChanged] = try await notes()
            expectEqual(told.map { $0.reason }, [.illness], "the second form corrects the reason")
            let note: AbsenceNoteChanged = try #require(told.first)
            expect(note.isWholeDays && note.state == .confirmed && note.from == note.until)
            let query: String = "day=2026-11-18&absence=recorded&note=\(note.noteID.text)&last=2026-11-18"
            expectEqual(back, "/canteen/classes/\(school.schoolClass.text)/meals?\(query)")
            try await expectEqual(reasons(), ["illness"])
            let undo: String = address(note.noteID, "withdrawal")
            for page in [fragment, base + "/absences"] { try await expect(teacher.get(page).body.contains(undo), "\(page)") }
            for _ in 1...2 { try await expectEqual(teacher.post(undo).status, .seeOther) }
            try await expectEqual(notes().map { [$0.ended, $0.version == 3] }, [[true, true]])
            try await expectEqual(reasons(), [""])
        }
    }

    @Test("AB-1: after any entries, shortenings and withdrawals, notes and register say the same", arguments: Seeds.of(UInt64(1)...6))
    func generated(seed: UInt64) async throws {
        try await open()
        let missed: [Int] = [11, 18]
        for date in missed { try await write([school.masha: "н"], on: date) }
        try await school.serve { [self] client in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let staff: [Browser] = [try await school.reader(school.classTeacher, client), try await school.reader(school.director, client)]
            // The days of each standing entry.
            var model: [UUID: ClosedRange<Int>] = [:]
            for step in 1...14 {
                let author: Browser = staff[dice.below(2)]
                let ids: [UUID] = try await notes().map { $0.noteID }
                let picked: UUID? = dice.chance(60) ? ids.filter { model[$0] != nil }.randomElement(using: &dice) : nil
                if let picked, dice.chance(40) {
                    for _ in 0...dice.below(2) { try await expectEqual(author.post(address(picked, "withdrawal")).status, .seeOther) }
                    model[picked] = nil
                } else if let picked, let days = model[picked] {
                    let last: Int = days.lowerBound - 1 + dice.below(days.count + 2)
                    let seen: Browser.Seen = try await author.post(address(picked, "last-day"), ["until": day(last).iso])
                    expectEqual(seen.status, days.contains(last) ? .seeOther : .unprocessableContent, "step \(step)")
                    if days.contains(last) { model[picked] = days.lowerBound...last }
                } else {
                    let first: Int = 9 + dice.below(14)
                    let last: Int = max(first, 20) + dice.below(6)
                    try await expectEqual(author.post(base + "/reasons", entry(from: first, until: last)).status, .seeOther)
                    if !model.values.contains(where: { $0.contains(first) && $0.contains(last) }) {
                        let added: [AbsenceNoteChanged] = try await notes()
                        model[try #require(added.last).noteID] = first...last
                    }
                }
                let standing: [AbsenceNoteChanged] = try await notes().filter { !$0.ended }
                let told: [UUID: ClosedRange<Day>] = Dictionary(uniqueKeysWithValues: standing.map { ($0.noteID, $0.from...$0.until) })
                expectEqual(told, try model.mapValues { try day($0.lowerBound)...day($0.upperBound) }, "step \(step)")
                expect(standing.allSatisfy { $0.isByStaff == true && $0.state == .confirmed }, "step \(step)")
                let excused: [String] = missed.map { date in model.values.contains { $0.contains(date) } ? "illness" : "" }
                try await expectEqual(reasons(), excused, "step \(step)")
            }
        }
    }

    @Test("JR-18: «she has come» ends a parent's note, tells the parent, keeps the missed lesson excused and raises no alert")
    func arrival() async throws {
        try await open()
        try await school.tellCard(of: school.masha)
        try await write([school.masha: "н"], on: 20, number: 3)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let sent: [String: String] = ["reason": "illness", "from": "2026-11-18", "until": "2026-11-25"]
            try await expectEqual(mother.post(parentsPage, sent).status, .seeOther)
            let head: Browser = try await school.reader(school.director, client)
            try await expectEqual(head.post(base + "/absence-notes/confirmation").status, .seeOther)
            let before: [AbsenceNoteChanged] = try await notes()
            let id: UUID = try #require(before.first).noteID
            let page: String = try await head.plainPage(base + "/today")
            expect(page.contains("Она пришла") && page.contains("по записке родителя") && !page.contains(address(id, "withdrawal")))
            try await expectEqual(head.post(address(id, "withdrawal")).status, .notFound)
            try await expectEqual(head.post(address(id, "last-day"), ["until": "2026-11-19"]).status, .notFound)

            for _ in 1...2 { try await expectEqual(head.post(address(id, "arrival")).status, .seeOther) }
            let after: [AbsenceNoteChanged] = try await notes()
            let terms: [String] = after.map { "\($0.from) \($0.until) \($0.lastLesson ?? 0)" }
            expectEqual(terms, ["2026-11-18 2026-11-19 0", "2026-11-20 2026-11-20 3"])
            expectEqual(after.first?.writtenBy, school.mother)
            let told: [AdultChangedAbsenceNote] = try await school.outgoing(AdultChangedAbsenceNote.self)
            expectEqual(told.map { $0.cameOn }, [nil, try day(20)])
            try await expectEqual(reasons(), ["illness"])
        }
        try await expectEqual(alerts(), [])
    }

    @Test("«She has come» ends the entries that continue the running one, names their days and fills the form in") func chain() async throws
    {
        try await open()
        try await pass(.entered, minutesAgo: 180)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let recorded: String = try await teacher.post(base + "/reasons", entry(until: 22)).location ?? ""
            try await expect(teacher.plainPage(recorded).contains("Белова Маша: в школе с 9:47"))
            for (from, until) in [(21, 25), (26, 27), (30, 30)] {
                _ = try await teacher.post(base + "/reasons", entry(from: from, until: until))
            }
            let told: [AbsenceNoteChanged] = try await notes()
            let answer: String = try await teacher.post(address(#require(told.first).noteID, "arrival")).location ?? ""
            try await expectEqual(notes().map { $0.ended }, [true, true, true, false])
            let page: String = try await teacher.plainPage(answer)
            for text in ["Сняты дни: 20", "value=\"\(school.masha.text)\" checked"] { expect(page.contains(text), "\(text)") }
            expect(answer.contains("dropped=2026-11-27") && !page.contains("/arrival"))
        }
    }

    @Test("«She has come» gives the missed lesson the reason of an unconfirmed note, and a later entry names only that lesson")
    func unconfirmed() async throws {
        try await open()
        try await write([school.masha: "н"], on: 20, number: 3)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            _ = try await mother.post(parentsPage, ["reason": "illness", "from": "2026-11-20", "until": "2026-11-25"])
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let told: [AbsenceNoteChanged] = try await notes()
            _ = try await teacher.post(address(#require(told.first).noteID, "arrival"))
            try await expectEqual(reasons(), ["illness"])
            try await expect(mother.plainPage(parentsPage).contains("закрыта школой"))
            _ = try await teacher.post(base + "/reasons", entry())
            try await expectEqual(notes().filter { !$0.ended }.map { $0.lastLesson }, [3])
        }
    }

    @Test("The teacher of a pupil's coming class lists and ends an entry that reaches into his days there") func coming() async throws {
        try await open()
        try await school.serve { [self] client in
            _ = try await school.reader(school.classTeacher, client).post(base + "/reasons", entry(from: 23, until: 25))
            try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: school.school, classID: otherClass)])
            let next: Browser = try await school.reader(hire(.classTeacher, leading: otherClass), client)
            let told: [AbsenceNoteChanged] = try await notes()
            let hers: String = "/journal/classes/\(otherClass.text)"
            let undo: String = "\(hers)/absence-notes/\(try #require(told.first).noteID.text)/withdrawal"
            for page in ["/absences", "/day-absences?day=2026-11-24"] {
                try await expect(next.get(hers + page).body.contains(undo), "\(page)")
            }
            try await expectEqual(next.post(undo).status, .seeOther)
            try await expectEqual(notes().map { $0.ended }, [true])
        }
    }

    @Test("BY-08: «is ill» about a pupil who has come since covers the missed lesson alone, and can be undone") func late() async throws {
        try await open()
        try await write([school.masha: "н"], on: 20, number: 3)
        try await pass(.entered, minutesAgo: 40)
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let absent: String = try await head.plainPage("/journal/schools/\(school.school.text)/absent")
            expect(absent.contains("href=\"\(base)/today#troubles\""))
            try await expect(head.plainPage(base + "/today").contains("<input type=\"hidden\" name=\"reason\" value=\"illness\">"))
            try await expectEqual(head.post(base + "/reasons", entry()).status, .seeOther)
            let told: [AbsenceNoteChanged] = try await notes()
            expectEqual(told.map { [$0.firstLesson, $0.lastLesson] }, [[nil, 3]])
            try await expectEqual(reasons(), ["illness"])
            try await expectEqual(head.post(address(#require(told.first).noteID, "withdrawal")).status, .seeOther)
            try await expectEqual(reasons(), [""])
        }
    }

    @Test("AB-1: a reason for past days on which the pupil was at school too stands only in the register") func past() async throws {
        try await open()
        try await write([school.masha: "5"], on: 11)
        try await write([school.masha: "н"], on: 18)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let form: [String: String] = try entry(from: 9, until: 19, reason: "family")
            try await expectEqual(teacher.post(base + "/reasons", form).location, base + "/today?done=reason")
        }
        try await expectEqual(reasons(), ["valid"])
        try await expect(notes().isEmpty)
    }

    @Test("Whoever holds the absent class teacher's lesson keeps the class's absences on that day alone") func substitute() async throws {
        try await open()
        let roles: [RoleHeld] = [
            RoleHeld(schoolID: school.school, role: .classTeacher, classID: school.schoolClass),
            RoleHeld(schoolID: school.school, role: .subjectTeacher, classID: nil),
        ]
        let rights: RightsChanged = RightsChanged(personID: school.classTeacher, version: 2, roles: roles, children: [])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let substitute: Browser = try await school.reader(school.stranger, client)
            let away: [String: String] = ["teacher": school.classTeacher.text, "from": "2026-11-20", "until": "2026-11-27"]
            let absence: String? = try await head.post("/journal/schools/\(school.school.text)/absent-teachers", away).location
            try await expectEqual(substitute.get(base + "/absences").status, .notFound)
            let lesson: UUID = LessonKey(classID: school.schoolClass, day: try day(20), number: 4, groupID: nil).lessonID
            try await expectEqual(head.post(absence ?? "", ["do-\(lesson.text)": "teacher-\(school.stranger.text)"]).status, .seeOther)
            try await expect(substitute.plainPage("/journal/gradebook").contains(base + "/absences"))
            try await expect(substitute.plainPage(base + "/absences").contains("Белова Маша"))
            let answer: String = base + "/absences?done=recorded&about=\(school.masha.text)"
            try await expectEqual(substitute.post(base + "/reasons?list=1", entry(until: 25)).location, answer)
            let told: [AbsenceNoteChanged] = try await notes()
            try await expectEqual(substitute.post(address(#require(told.first).noteID, "withdrawal")).status, .seeOther)
            try await expectEqual(substitute.get(base + "/today").status, .notFound)
        }
        try await school.serve(at: School.noon + 3 * 86_400) { [self] client in
            try await expectEqual(school.reader(school.stranger, client).get(base + "/absences").status, .notFound)
        }
    }

    @Test("Strangers, other classes and other schools neither read, enter nor end an absence") func strangers() async throws {
        try await open()
        try await tell(school.egor, coming: [ComingMove(day: day(23), schoolID: school.school, classID: otherClass)])
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post(base + "/reasons", entry(until: 25)).status, .seeOther)
            let before: [AbsenceNoteChanged] = try await notes()
            let id: UUID = try #require(before.first).noteID
            let neighbour: UUID = try await hire(.classTeacher, leading: otherClass)
            let farHead: UUID = try await hire(.director, at: lyceum)
            let others: [UUID] = [school.biologist, school.mother, neighbour, farHead, try await hire(.nurse), try await hire(.secretary)]
            let steps: [String] = ["withdrawal", "last-day", "arrival"]
            for person in others {
                let stranger: Browser = try await school.reader(person, client)
                for page in ["/absences", "/day-absences"] { try await expectEqual(stranger.get(base + page).status, .notFound) }
                for form in [base + "/reasons"] + steps.map({ address(id, $0) }) {
                    try await expectEqual(stranger.post(form, entry(until: 20)).status, .notFound, "\(form)")
                }
            }
            for (person, own) in [(neighbour, otherClass), (farHead, theirClass)] {
                let stranger: Browser = try await school.reader(person, client)
                for form in ["reasons"] + steps.map({ "absence-notes/\(id.text)/\($0)" }) {
                    let path: String = "/journal/classes/\(own.text)/\(form)"
                    try await expectEqual(stranger.post(path, entry(until: 20)).status, .notFound, "\(form)")
                }
            }
            let moved: [String: String] = ["pupil": school.egor.text, "reason": "illness", "from": "2026-11-23"]
            for wrong in [moved, try entry(reason: "valid"), try entry(until: 19)] {
                try await expectEqual(teacher.post(base + "/reasons", wrong).status, .unprocessableContent)
            }
            try await expectEqual(notes(), before)
        }
    }
}
