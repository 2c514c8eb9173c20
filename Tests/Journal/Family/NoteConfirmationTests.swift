import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import Web

@Suite("Who confirms a note, and what that settles", .serialized, .database(JournalService.migrations))
struct NoteConfirmationTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private var classPath: String { "/journal/classes/\(school.schoolClass.text)" }

    /// Stores the mother's note for one lesson.
    private func send(on date: Int, lesson: Int) async throws -> UUID {
        let term: AbsenceTerm = AbsenceTerm(from: try day(date), until: try day(date), firstLesson: lesson, lastLesson: lesson)
        let text: AbsenceText = AbsenceText(term: term, reason: .illness, words: nil)
        let id: UUID = .v7()
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: school.schoolClass, text: text, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        return id
    }

    @Test("BY-08: confirming a note for a lesson missed inside the school ends the alert") func missedInside() async throws {
        try await open()
        let entered: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: school.masha, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: .entered,
            occurredAt: School.noon.addingTimeInterval(-3600 * 4), receivedAt: School.noon, day: try day(20), repaired: false)
        try await school.database.transaction { tx in try WhenSomebodyPasses.remember([entered], in: tx) }
        try await write([school.masha: "н"], on: 20, number: 3)
        let id: UUID = try await send(on: 20, lesson: 3)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let round: DiscrepancyRound = DiscrepancyRound(context: JobContext(school.database, school.outbox))
            try await round.round(at: School.noon)
            try await round.round(at: School.noon.addingTimeInterval(3600))
            let page: String = try await teacher.get(classPath + "/today").body
            expect(page.contains("но отмечено отсутствие") && !page.contains("Записка была отправлена"))
            try await expectEqual(teacher.post("\(classPath)/absence-notes/\(id.text)/confirmation").status, .seeOther)
            try await expect(!teacher.get(classPath + "/today").body.contains("но отмечено отсутствие"))
            try await round.round(at: School.noon.addingTimeInterval(3900))
        }
        let all: [DiscrepancyChanged] = try await school.outgoing(DiscrepancyChanged.self)
        let told: [DiscrepancyChanged] = all.filter { $0.personID == school.masha }
        expectEqual(told.map { $0.ended }, [false, true])
        #expect(told.allSatisfy { $0.kind == .markedAbsent && $0.refutedAt == nil })
    }

    private func waiting(in home: UUID) async throws -> [UUID] {
        let today: Day = try day(20)
        return try await school.database.transaction { tx -> [UUID] in
            guard let record = try Directory.schoolClass(home, in: tx) else { throw Problem.notFound }
            let zone: SchoolZone = try Directory.zone(of: record.schoolID, in: tx)
            return try ClassToday.of(record, on: today, zone, in: tx).waiting.map { $0.id }
        }
    }

    @Test("JR-18: the present class teacher does not confirm a note of the pupil's next school") func nextSchool() async throws {
        try await open()
        try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: lyceum, classID: theirClass)])
        let own: UUID = try await send(on: 20, lesson: 4)
        let theirs: UUID = try await send(on: 23, lesson: 2)
        try await expectEqual(waiting(in: school.schoolClass), [own])
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post("\(classPath)/absence-notes/\(theirs.text)/confirmation").status, .notFound)
            try await expectEqual(teacher.post("\(classPath)/absence-notes/confirmation").status, .seeOther)
        }
        // The transfer is cancelled.
        try await tell(school.masha, version: 3)
        try await expectEqual(waiting(in: school.schoolClass), [theirs])
    }

    /// Stores the mother's note for whole days.
    private func send(from first: Int, until last: Int) async throws -> UUID {
        let text: AbsenceText = AbsenceText(term: AbsenceTerm(from: try day(first), until: try day(last)), reason: .illness, words: nil)
        let id: UUID = .v7()
        try await school.database.transaction { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            _ = try SendAbsenceNote(id: id, child: school.masha, schoolClass: school.schoolClass, text: text, by: school.mother)
                .run(timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        return id
    }

    @Test("JR-18: a note that was sent before the transfer was accepted waits for the school of its days", arguments: [false, true])
    func sentBeforeTransfer(isCancelled: Bool) async throws {
        try await open()
        let across: UUID = try await send(from: 20, until: 23)
        let part: UUID = try await send(on: 25, lesson: 2)
        let whole: UUID = try await send(from: 26, until: 27)
        let all: Set<UUID> = [across, part, whole]
        let since: Day = try day(23)
        // A move within the school defers nothing.
        try await tell(school.masha, coming: [ComingMove(day: since, schoolID: school.school, classID: otherClass)])
        let before: [UUID] = try await waiting(in: school.schoolClass)
        expectEqual(Set(before), all)
        try await tell(school.masha, version: 3, coming: [ComingMove(day: since, schoolID: lyceum, classID: theirClass)])
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            for id in [part, whole] {
                try await expectEqual(teacher.post("\(classPath)/absence-notes/\(id.text)/confirmation").status, .notFound)
            }
        }
        try await expectEqual(waiting(in: school.schoolClass), [across])
        if isCancelled {
            try await tell(school.masha, version: 4)
        } else {
            let event: PupilChanged = PupilChanged(
                personID: school.masha, version: 4, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
                pupilCode: school.masha.text, since: since,
                pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: since - 1)])
            try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
        }
        let after: [UUID] = try await waiting(in: isCancelled ? school.schoolClass : theirClass)
        expectEqual(Set(after), all)
    }

    @Test("JR-18: after a transfer the new class confirms the old school's notes, for its register too") func formerSchool() async throws {
        try await open()
        try await write([school.masha: "н"], on: 18)
        let past: UUID = try await send(on: 18, lesson: 2)
        let coming: UUID = try await send(on: 25, lesson: 2)
        let since: Day = try day(19)
        let event: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
            pupilCode: school.masha.text, since: since,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: since - 1)])
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
        let listed: [UUID] = try await waiting(in: theirClass)
        expectEqual(Set(listed), Set([past, coming]))
        try await school.setOnlyRole(.director, of: school.stranger, at: lyceum)
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.stranger, client)
            let page: String = try await School.opened("/journal/classes/\(theirClass.text)/today", by: head)
            expectEqual(page.ranges(of: "Записка была отправлена").count, 2)
        }
        try await school.database.transaction { [self] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: lyceum, only: theirClass, in: tx)
            guard let note = try AbsenceNote.locked(past, of: school.masha, in: tx) else { throw Problem.notFound }
            try note.confirm(by: school.classTeacher, timetable, at: School.noon, in: tx, outbox: school.outbox)
        }
        let reasons: [String] = try await school.database.rows("select reason from attendance where reason is not null", as: String.self)
        expectEqual(reasons, ["illness"])
    }
}
