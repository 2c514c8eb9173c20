import Directory
import Foundation
import Kernel
import Postgres

/// Reads the period's marks that the keypad shows beside each pupil.
///
/// Most pupils have only first attempts in this gradebook's lessons, which come as one short row each. The others' marks are read
/// in full, because the school's rules decide about them.
struct KeypadMarks {
    /// A pupil's marks in the order of the lessons, without those of the homework journal.
    struct Summary: Sendable, Equatable {
        let values: [String]
        let average: Average
    }

    private let learners: Learners
    private let subject: String
    private let period: StudyPeriods.Period
    private let today: Day
    /// The queries for the gradebook's own marks and for the pupils who have others; nil if all marks are read in full.
    private var short: (own: SQL, others: SQL)?

    var queries: [SQL] { short.map { [$0.others, $0.own] } ?? [] }

    init(_ learners: Learners, _ subject: String, on day: Day, today: Day) {
        let period: StudyPeriods.Period = learners.period(on: day, today: today)
        self.learners = learners
        self.subject = subject
        self.period = period
        self.today = today
        guard learners.only == nil, learners.journal == nil,
            [period.starts, period.ends].allSatisfy({ learners.subjects.kind(of: subject, grade: learners.grade, on: $0).hasAverage })
        else { return }
        let lessons: SQL = """
            lesson where class_id = \(learners.classID) and group_id is not distinct from \(learners.part) and subject = \(subject)
                and day between \(period.starts) and \(period.ends)
            """
        let own: SQL = """
            select person_id, array_agg(value) as marks, array_agg(shown) as signed_marks, array_agg(tenths) as weights
            from (
                select mark.person_id, mark.value, mark.shown,
                    case when mark.attempt = 1 then \(LessonWork.joinedTenths) else 0 end::bigint as tenths
                from (select id, day, number, tenths, weight from \(lessons) offset 0) lesson
                cross join lateral (select * from mark where lesson_id = lesson.id and not ended offset 0) mark \(LessonWork.joined)
                order by mark.person_id, lesson.day, lesson.number, mark.place, mark.part, mark.id) given
            group by person_id
            """
        short = (own, learners.otherMarksQuery(in: subject, of: period, besidesLessons: "select id from \(lessons)"))
    }

    /// Returns every pupil's summary, and the whole marks of at least the `chosen` pupils. A substitute gets neither.
    func read(inFull chosen: [UUID], in tx: borrowing Transaction) throws -> (summaries: [UUID: Summary], whole: [UUID: [WorkMark]]) {
        guard learners.only == nil else { return ([:], [:]) }
        var summaries: [UUID: Summary] = [:]
        var inFull: Set<UUID> = Set(learners.pupils.map(\.id))
        if let short {
            var unusual: Set<UUID> = Set(try tx.rows(short.others, as: UUID.self) + chosen)
            for (pupil, marks, signed, tenths) in try tx.rows(short.own, as: UUID.self, [String].self, [String?].self, [Int].self) {
                // A retake comes without a weight, as a mark of the homework journal does.
                if tenths.contains(0) { unusual.insert(pupil) }
                guard !unusual.contains(pupil) else { continue }
                let addends: [Average.Addend] = zip(marks, tenths).compactMap { mark, weight in
                    WorkMark.number(of: mark).map { Average.Addend(number: $0, tenths: weight) }
                }
                summaries[pupil] = Summary(
                    values: zip(marks, signed).map { CellMarks.shown($0, $1) }, average: Average(of: addends, by: learners.rules))
            }
            inFull.formIntersection(unusual)
        }
        let whole: [UUID: [WorkMark]] = try learners.listing(inFull, in: tx).marks(in: subject, of: period, today: today, in: tx)
        for (pupil, all) in whole {
            let marks: [WorkMark] = all.filter { !$0.isHomework }
            summaries[pupil] = Summary(values: marks.map(\.value), average: Average(marks, by: learners.rules))
        }
        return (summaries, whole)
    }
}
