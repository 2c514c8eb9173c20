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

@Suite("Staff let a pupil go", .serialized, .database(JournalService.migrations)) struct LetGoTests: AbsenceSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private var address: String { base + "/release" }

    private func form(_ who: UUID, from time: String) -> [String: String] {
        ["pupil": who.text, "day": "2026-11-20", "from": time, "reason": "illness"]
    }

    @Test("BY-08: the exit of a pupil whom the nurse has let go raises no alert, unless that is taken back", arguments: [false, true])
    func nurse(takesBack: Bool) async throws {
        try await open()
        try await pass(.entered, minutesAgo: 180)
        let id: UUID = try await hire(.nurse)
        try await school.serve { [self] client in
            let nurse: Browser = try await school.reader(id, client)
            for time in ["10:40", "11:30", "11:30"] {
                try await expectEqual(nurse.post(address, form(school.masha, from: time)).status, .seeOther)
            }
            let told: [AbsenceNoteChanged] = try await notes()
            expectEqual(told.map { "\($0.version) \($0.firstLesson ?? 0) \($0.leavesAt?.text ?? "")" }, ["2 4 11:30"])
            let note: AbsenceNoteChanged = try #require(told.first)
            expect(note.writtenBy == id && note.isByStaff == true)
            let withdrawal: String = "\(address)/\(note.noteID.text)/withdrawal"
            try await expect(nurse.plainPage(address).contains(withdrawal))
            if takesBack { try await expectEqual(nurse.post(withdrawal).status, .seeOther) }
        }
        try await pass(.left, minutesAgo: 70)
        let kinds: Set<DiscrepancyKind> = Set(try await alerts())
        let found: [String] = try await school.database.rows(
            "select kind from discrepancy where person_id = \(school.masha)", as: String.self)
        expectEqual(kinds.contains(.leftEarly) || found.contains("leftEarly"), takesBack)
    }

    @Test("BY-08: one press on the class's page lets go a pupil who has left, from the time of his exit") func afterExit() async throws {
        try await open()
        try await pass(.entered, minutesAgo: 180)
        try await pass(.left, minutesAgo: 70)
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let page: String = try await head.plainPage(base + "/today")
            expect(page.contains("action=\"\(address)?class-page=1\"") && page.contains("name=\"from\" value=\"11:37\""))
            let seen: Browser.Seen = try await head.post(address + "?class-page=1", form(school.masha, from: "11:37"))
            expectEqual(seen.location, base + "/today?done=letGo")
            try await expect(!head.plainPage(base + "/today").contains("?class-page=1"))
        }
    }

    private func restrictFather() async throws -> UUID {
        let father: UUID = .v7()
        let rights: RightsChanged = RightsChanged(
            personID: father, version: 1, roles: [],
            children: [Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true, until: nil)],
            pickupRestrictions: [PickupRestriction(childID: school.masha, from: try day(2))])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        return father
    }

    @Test("AF-6: a restricted parent learns nothing of the other's note for a part of the day, and «she has come» ends his own note")
    func partOfDay() async throws {
        try await open()
        let id: UUID = try await restrictFather()
        try await school.serve { [self] client in
            let text: AbsenceText = AbsenceText(
                term: AbsenceTerm(from: try day(20), until: try day(20), firstLesson: 4), reason: .doctor, words: nil)
            let note: UUID = .v7()
            try await school.database.transaction { [school] tx in
                _ = try SendAbsenceNote(id: note, child: school.masha, schoolClass: school.schoolClass, text: text, by: school.mother)
                    .run(SchoolTimetable.of(school: school.school, in: tx), at: School.noon, in: tx, outbox: school.outbox)
            }
            let father: Browser = try await school.reader(id, client, kids: [school.masha])
            try await expect(!father.get(parentsPage).body.contains(note.text))
            try await expect(!father.get(parentsPage + "-in-short").body.contains("врач"))
            try await expectEqual(father.post("\(parentsPage)/\(note.text)/withdrawal").status, .notFound)

            _ = try await father.post(parentsPage, ["reason": "illness", "from": "2026-11-20", "until": "2026-11-25"])
            let told: [AbsenceNoteChanged] = try await notes()
            let arrival: String = "\(base)/absence-notes/\(try #require(told.last).noteID.text)/arrival"
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            try await expect(teacher.plainPage(base + "/absences").contains(arrival))
            _ = try await teacher.post(arrival)
            try await expect(notes().allSatisfy { $0.mealsUntil == nil })
        }
    }

    @Test("A class is let go and called back by one press each, and a pupil who is ill at home is not let go") func wholeClass()
        async throws
    {
        try await open()
        try await pass(.entered, minutesAgo: 180)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            _ = try await teacher.post(address, form(school.schoolClass, from: "12:40"))
            try await expect(teacher.plainPage(base + "/absences").contains("отпущена с 12:40"))
            let page: String = try await teacher.get(address).body
            let all: String = String(try #require(page.firstMatch(of: /action="([^"]+\?all=1)"/)).1)
            try await expectEqual(teacher.post(all).status, .seeOther)
            try await expectEqual(notes().map { $0.ended }, [true, true])
            _ = try await teacher.post(base + "/reasons", ["pupil": school.egor.text, "reason": "illness", "from": "2026-11-20"])
            try await expectEqual(teacher.post(address, form(school.egor, from: "12:50")).status, .unprocessableContent)
        }
    }

    @Test("AF-6: a parent who may not take the child neither reads nor withdraws it, and the other parent can")
    func parents() async throws {
        try await open()
        let father: UUID = try await restrictFather()
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post(address, form(school.schoolClass, from: "12:51")).status, .seeOther)
            let told: [AbsenceNoteChanged] = try await notes()
            expectEqual(Set(told.map { $0.personID }), [school.masha, school.egor])
            let id: UUID = try #require(told.first { $0.personID == school.masha }).noteID
            for (parent, knows) in [(father, false), (school.mother, true)] {
                let reader: Browser = try await school.reader(parent, client, kids: [school.masha])
                for page in [parentsPage, parentsPage + "-in-short", school.diary, "/journal/children/\(school.masha.text)/kept"] {
                    try await expectEqual(reader.get(page).body.contains("12:51"), knows, "\(page)")
                }
                let correction: [String: String] = ["reason": "other", "from": "2026-11-20"]
                try await expectEqual(reader.post("\(parentsPage)/\(id.text)", correction).status, .notFound)
                try await expectEqual(reader.post("\(parentsPage)/\(id.text)/withdrawal").status, knows ? .seeOther : .notFound)
            }
            try await expect(school.outgoing(AdultChangedAbsenceNote.self).isEmpty)
        }
    }

    @Test("Other staff and other schools let nobody go, and the nurse withdraws no other absence") func strangers() async throws {
        try await open()
        try await school.serve { [self] client in
            let farNurse: UUID = try await hire(.nurse, at: lyceum)
            let neighbour: UUID = try await hire(.classTeacher, leading: otherClass)
            for person in [school.biologist, school.mother, farNurse, neighbour, try await hire(.gateGuard)] {
                let stranger: Browser = try await school.reader(person, client)
                try await expectEqual(stranger.get(address).status, .notFound)
                try await expectEqual(stranger.post(address, form(school.masha, from: "12:50")).status, .notFound)
            }
            let theirs: String = "/journal/classes/\(theirClass.text)/release"
            try await expectEqual(school.reader(farNurse, client).post(theirs, form(school.masha, from: "12:50")).status, .notFound)
            try await expect(notes().isEmpty)

            let teacher: Browser = try await school.reader(school.classTeacher, client)
            _ = try await teacher.post(base + "/reasons", ["pupil": school.egor.text, "reason": "illness", "from": "2026-11-20"])
            _ = try await teacher.post(address, form(school.masha, from: "12:50"))
            let ids: [String] = try await notes().map { $0.noteID.text }
            try #require(ids.count == 2)
            try await expectEqual(school.reader(hire(.nurse), client).post("\(address)/\(ids[0])/withdrawal").status, .notFound)
            try await expectEqual(school.reader(farNurse, client).post("\(theirs)/\(ids[1])/withdrawal").status, .notFound)
        }
    }
}
