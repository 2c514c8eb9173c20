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

/// The page of a pupil's absence notes, as far as the tests read it.
struct MoveNotePage: Decodable {
    struct Fields: Decodable { let shown: String }
    let form: Fields
}

/// A suite about the absence notes of a pupil who changes class or school.
protocol MoveNoteSuite: ClassChangeSuite {}

extension MoveNoteSuite {
    var notesPath: String { "/journal/children/\(school.masha.text)/absence" }

    /// Transfers Маша to the lyceum, whose second lesson begins at 9:00.
    func transfer(on date: Int, hasBegunDay: Bool) async throws {
        let since: Day = try day(date)
        let begun: [BegunDay] = hasBegunDay ? [BegunDay(day: since, schoolID: school.school, classID: school.schoolClass)] : []
        let event: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
            pupilCode: school.masha.text, since: since,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: since - 1)], begunDays: begun)
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    /// Stores a note of 7 «Б» for a part of a day.
    func sendPart(on date: Int, first: Int = 2, last: Int? = nil) async throws -> UUID {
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
}
