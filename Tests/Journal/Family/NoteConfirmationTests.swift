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
            try await expect(teacher.get(classPath + "/today").body.contains("но отмечено отсутствие"))
            try await expectEqual(teacher.post("\(classPath)/absence-notes/\(id.text)/confirmation").status, .seeOther)
            try await expect(!teacher.get(classPath + "/today").body.contains("но отмечено отсутствие"))
            try await round.round(at: School.noon.addingTimeInterval(3900))
        }
        let all: [DiscrepancyChanged] = try await school.outgoing(DiscrepancyChanged.self)
        let told: [DiscrepancyChanged] = all.filter { $0.personID == school.masha }
        #expect(told.map { $0.ended } == [false, true])
        #expect(told.allSatisfy { $0.kind == .markedAbsent && $0.refutedAt == nil })
    }
}
