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

@Suite("A class teacher's record of a whole day's absence", .serialized, .database(JournalService.migrations))
struct DayAbsenceTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private var address: String { "/journal/classes/\(school.schoolClass.text)/day-absences" }

    private func tick(_ pupil: UUID, on day: String = "2026-11-20") -> [String: String] {
        ["day": day, "reason": "illness", "pupil": pupil.text]
    }

    private func notes() async throws -> [AbsenceNoteChanged] { try await school.outgoing(AbsenceNoteChanged.self) }

    private func reasons() async throws -> [String] {
        try await school.database.rows("select coalesce(reason, '') from attendance where person_id = \(school.masha)", as: String.self)
    }

    @Test("BS-4: one tick stores one confirmed note and explains the missed lessons, and undoing takes both back")
    func recordAndUndo() async throws {
        try await open()
        try await write([school.masha: "н"], on: 20)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let box: String = "value=\"\(school.masha.text)\""
            try await expect(teacher.get(address).body.contains(box))
            let back: String? = try await teacher.post(address, tick(school.masha)).location
            try await expectEqual(teacher.post(address, tick(school.masha)).status, .seeOther)
            let told: [AbsenceNoteChanged] = try await notes()
            expectEqual(told.map { $0.state }, [.confirmed])
            let note: AbsenceNoteChanged = try #require(told.first)
            expect(note.isWholeDays && note.reason == .illness && note.from == note.until)
            expectEqual(back, "/canteen/classes/\(school.schoolClass.text)/meals?day=2026-11-20&absence=recorded&note=\(note.noteID.text)")
            try await expectEqual(reasons(), [AbsenceReason.illness.rawValue])
            let undo: String = "\(address)/\(note.noteID.text)/withdrawal"
            let shown: String = try await teacher.get(address).body
            expect(shown.contains("болеет") && shown.contains(undo) && !shown.contains(box))
            for _ in 1...2 { try await expectEqual(teacher.post(undo).status, .seeOther) }
            try await expectEqual(notes().map { $0.ended }, [false, true])
            try await expectEqual(reasons(), [""])
            try await expect(teacher.get(address).body.contains(box))
        }
    }

    @Test("BS-4: a parent's note is shown, and a tick neither repeats, confirms nor withdraws it") func parentsNote() async throws {
        try await open()
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let sent: [String: String] = ["reason": "family", "from": "2026-11-20", "until": ""]
            try await expectEqual(mother.post("/journal/children/\(school.masha.text)/absence", sent).status, .seeOther)
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let shown: String = try await teacher.get(address).body
            expect(shown.contains("по записке родителя") && !shown.contains("/withdrawal"))
            try await expectEqual(teacher.post(address, tick(school.masha)).status, .seeOther)
            let before: [AbsenceNoteChanged] = try await notes()
            let note: UUID = try #require(before.first).noteID
            try await expectEqual(teacher.post("\(address)/\(note.text)/withdrawal").status, .notFound)
            try await expectEqual(notes().map { $0.state }, [.sent])
        }
    }

    @Test("BS-4: nothing is recorded for a day off, a distant day, a day in another class, or by a subject's teacher")
    func refusals() async throws {
        try await open()
        try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: school.school, classID: otherClass)])
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            for day in ["2026-11-22", "2026-09-01"] {
                try await expectEqual(teacher.post(address, tick(school.egor, on: day)).status, .unprocessableContent, "\(day)")
                try await expect(!teacher.get("\(address)?day=\(day)").body.contains("<form"), "\(day)")
            }
            try await expectEqual(teacher.post(address, tick(school.masha, on: "2026-11-23")).status, .notFound)
            let nobody: String? = try await teacher.post(address, ["day": "2026-11-20", "reason": "illness"]).location
            expectEqual(nobody?.hasSuffix("absence=unchanged"), true)
            let biologist: Browser = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.post(address, tick(school.masha)).status, .notFound)
        }
        try await expect(notes().isEmpty)
    }
}
