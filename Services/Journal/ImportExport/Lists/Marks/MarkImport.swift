import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables

/// What a file of marks would add to a school's gradebooks. Making it only reads.
struct MarkImport: Sendable {
    let outcome: ListOutcome
    let questions: [MarkQuestion]
    private let lessons: WriteLessons
    private let results: ListedResults

    private static let adding = "missing lessons"

    /// - Parameter answers: what the school has answered to ``questions``, by their keys.
    init(_ file: MarkFile, answers: [String: String], school: UUID, at now: Date, in tx: borrowing Transaction) throws {
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let time = try ListedTime(now, timetable, in: tx)
        let known = try MatchedMarks.Known(
            subjects: Self.subjects(of: school, in: tx), pupils: GridPupils(of: school, in: tx),
            classes: Directory.classes(ofSchool: school, in: tx), calendar: timetable.calendar, today: time.today)
        let matched = MatchedMarks(file, known, answers: answers)
        let pupils: [UUID] = Array(Set(matched.entries.map(\.pupil.id)))
        let places = try ListedPlaces(of: pupils, timetable, today: time.today, in: tx)
        let adds: Bool = answers[Self.adding] == "add"
        var tally = MarkTally()
        let marks = try NewMarks(
            matched.entries, timetable, places, today: time.today, addsLessons: adds, tally: &tally, in: tx)
        results = try NewResults(matched.entries, timetable, places, today: time.today, tally: &tally, in: tx).results
        lessons = WriteLessons(school: school, lessons: Array(marks.lessons.values), time: time, onlyAdds: true)
        outcome = tally.outcome(of: matched)
        let question = MarkQuestion(
            key: Self.adding, label: Sentence("Marks of school days without such a lesson"), value: adds ? "add" : "",
            choices: [.worded("", Sentence("leave out")), .worded("add", Sentence("add the lesson: it was held"))],
            isOpen: !adds)
        questions = matched.questions + (adds || marks.lacksLessons ? [question] : [])
    }

    /// The subjects that the school's timetable has or had.
    static func subjects(of school: UUID, in tx: borrowing Transaction) throws -> GridSubjects {
        let all: [String] = try tx.rows(
            "select distinct subject from timetable_line where school_id = \(school)", as: String.self)
        return GridSubjects(Set(all))
    }

    func write(in tx: borrowing Transaction, outbox: Outbox) throws {
        try lessons.run(in: tx, outbox: outbox)
        try results.write(school: lessons.school, zone: lessons.time.zone, at: lessons.time.now, in: tx, outbox: outbox)
    }
}
