import Directory
import Foundation
import Kernel
import Postgres

/// Each pupil's averages by subject in a period, as his report card has them.
///
/// For a year, an examination and a final mark, the average is the mean of his period marks (FM-5).
struct PeriodAverages: Sendable {
    struct Averages: Sendable, Equatable {
        let weighted: Average
        /// The unweighted average, in hundredths.
        let plain: Int?
        /// The mark that follows from the average.
        let mark: String?
        /// Whether the pupil has fewer marks than the school's rules require.
        let isThin: Bool
    }

    private let byPupil: [UUID: [String: Averages]]
    private let none: Averages

    subscript(pupil: UUID, subject: String) -> Averages { byPupil[pupil]?[subject] ?? none }

    /// - Parameter subject: nil for all.
    init(of classes: [ReportClass], subject: String?, _ scope: ReportScope, in tx: borrowing Transaction) throws {
        let rules = try AssessmentRules.of(school: scope.school.id, in: tx)
        let isYear = scope.days.isYear
        let fewest = isYear ? 1 : rules.fewestMarks
        var byPupil: [UUID: [String: Averages]] = [:]
        // Quarters and half-years are asked apart.
        for (days, some) in Dictionary(grouping: classes.filter { $0.markedPart != nil }, by: { $0.days.starts...$0.days.ends }) {
            let pupils = some.flatMap(\.pupils)
            let marks = isYear ? Self.periodMarks(of: pupils, year: scope.year) : Self.marks(of: some, subject, days, today: scope.today)
            _ = try tx.records(
                """
                select person_id, subject collate "C" as subject, sum(number * sixths)::bigint as weighted, sum(sixths)::bigint as sixths,
                    sum(number)::bigint as plain, count(*) as attempts, count(*) filter (where is_first) as marks
                from (\(marks)) counted where sixths > 0 group by 1, 2
                """
            ) { row in
                let by = isYear ? AssessmentRules() : rules
                let weighted = try Average(sum: row["weighted"], sixths: row["sixths"], count: row["marks"], by: by)
                let plain = try Average(sum: row["plain"], sixths: row["attempts"], count: row["marks"], by: by)
                let mark = isYear ? "\((2 * weighted.sum + weighted.weights) / (2 * max(weighted.weights, 1)))" : rules.mark(weighted)
                let averages = Averages(weighted: weighted, plain: plain.hundredths, mark: mark, isThin: weighted.count < fewest)
                try byPupil[row["person_id", as: UUID.self], default: [:]][row["subject", as: String.self]] = averages
            }
        }
        self.byPupil = byPupil
        none = Averages(weighted: Average(), plain: nil, mark: nil, isThin: fewest > 0)
    }

    /// Returns the query for the marks that ``WorkMark/countedNumber`` counts: given, owed and from another school.
    ///
    /// Its weights are in sixths of a tenth.
    private static func marks(of classes: [ReportClass], _ subject: String?, _ days: ClosedRange<Day>, today: Day) -> SQL {
        let pupils = classes.flatMap(\.pupils)
        let from = days.lowerBound
        let to = days.upperBound
        let own: SQL = "person_id = any(\(pupils)) and lesson_day between \(from) and \(to) and not ended"
        let inSubject: SQL = subject.map { "and lesson_subject = \($0)" } ?? ""
        let ofSubject: SQL = subject.map { "and subject = \($0)" } ?? ""
        let owed = PupilEntries.marks(in: "owed_mark", where: "due_on < \(today)", of: pupils, subject: subject, from: from, to: to)
        // A school has too many marks to look up the lesson of each, or a second attempt. Most are of lessons with the weight 1.
        let isPlain: SQL = """
            mark.place = 1 and mark.lesson_id not in (select lesson_id from mark where \(own) and attempt > 1) and mark.lesson_id in (
                select id from lesson where class_id = any(\(classes.map(\.id))) and day between \(from) and \(to) \(ofSubject)
                    and coalesce(tenths, weight * 10) = 10 and number <> \(ClubLessons.number))
            """
        let itsLesson: SQL = """
            (select * from lesson where id = mark.lesson_id and number <> \(ClubLessons.number) offset 0) lesson
            \(LessonWork.joined) left join assessment_rule on assessment_rule.school_id = lesson.school_id
            """
        return """
            select * from (
                select mark.person_id, lesson_subject as subject, mark.value::integer as number,
                    case when \(isPlain) then 60 else (
                        select \(LessonWork.joinedTenths) * 6 / \(WorkMark.sharers) from \(itsLesson) where not \(WorkMark.isReplaced))
                    end as sixths,
                    case when mark.attempt = 1 then true else (select \(WorkMark.sharers) = 1 from \(itsLesson)) end as is_first
                from mark where \(own) \(inSubject) and value in \(WorkMark.numbers) offset 0) given
            union all
            select mark.person_id, subject, case when gives_ones then 1 else 2 end, \(LessonWork.joinedTenths) * 6, true
            from \(owed) join assessment_rule on assessment_rule.school_id = lesson.school_id where counts_owed
            union all
            select person_id, subject, brought::integer, 60, true
            from (select person_id, subject, marks from \(EarlierMarks.rows(of: pupils, subject: subject, from: from, to: to))) earlier
            cross join unnest(marks) as brought where brought in \(WorkMark.numbers)
            """
    }

    private static func periodMarks(of pupils: [UUID], year: Int) -> SQL {
        """
        select person_id, subject, value::integer as number, 1 as sixths, true as is_first from result
        where person_id = any(\(pupils)) and year = \(year) and part ~ '^[1-9]$' and not ended and value in \(WorkMark.numbers)
        """
    }
}
