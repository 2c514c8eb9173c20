import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The outcome of a school year for the pupils who were in the school's classes on its last day.
struct YearResults {
    /// The grades with pupils whose year is not closed; none for a year without terms, which has nothing to close.
    let openGrades: [Int]
    /// The standing of each pupil who has debts or missing results, sorted by the pupil's identifier.
    let standings: [YearStanding]

    init(of year: Int, _ timetable: SchoolTimetable, today: Day, in tx: borrowing Transaction) throws {
        // A school that keeps its marks elsewhere closes no year here, and its hidden results hold no pupil back.
        guard try OutsideMarks.school(timetable.school, nil, in: tx) == nil else {
            openGrades = []
            standings = []
            return
        }
        let classes = try Directory.classes(ofSchool: timetable.school, in: tx)
        let stays = try SchoolStays(school: timetable.school, Directory.stays(inClasses: classes.map(\.id), in: tx))
        let questions = classes.compactMap { record -> MissingResults.Question? in
            let plan = ClassPlan(record, timetable, today: today)
            guard !timetable.calendar.terms.isEmpty, let days = plan.periods.period("\(year)") else { return nil }
            let pupils = stays.pupils(of: record.id, on: days.countingDay(today: today))
            return pupils.isEmpty ? nil : MissingResults.Question(plan: plan, pupils: pupils, part: .year, days: days)
        }
        let locks = try SchoolLocks(of: timetable.school, years: [year], today: today, in: tx)
        openGrades = Set(questions.map(\.plan.record).filter { !locks.lock($0, year: year, .year).isCorrected }.map(\.name.grade)).sorted()
        var missing: [UUID: Int] = [:]
        for one in try MissingResults.of(questions, today: today, in: tx).values {
            for pupil in one.lacking.values.joined() { missing[pupil, default: 0] += 1 }
        }
        let debts = try Self.debts(of: year, at: timetable.school, in: tx)
        standings = Set(missing.keys).union(debts.keys).sorted().map {
            YearStanding(personID: $0, debts: debts[$0] ?? [], missingResults: missing[$0] ?? 0)
        }
    }

    /// By pupil, the subjects that he has not passed: by the final result, or by the year's where there is none.
    ///
    /// A debt of an earlier year counts until it is made good or its grade is repeated, and is named with its year.
    private static func debts(of year: Int, at school: UUID, in tx: borrowing Transaction) throws -> [UUID: [String]] {
        let rows = try tx.rows(
            """
            select r.person_id, r.subject, r.year, r.grade from result r
            where r.school_id = \(school) and r.year <= \(year) and r.part in ('year', 'final') and not r.ended
                and r.subject <> \(Behaviour.subject) and r.value in \(Debt.failingList)
                and not exists (
                    select from result f
                    where f.person_id = r.person_id and f.school_id = r.school_id and f.year = r.year
                        and f.subject = r.subject and f.part = 'final' and r.part = 'year' and not f.ended)
                and not exists (
                    select from result again
                    where again.person_id = r.person_id and again.year > r.year and again.year <= \(year)
                        and again.grade <= r.grade and not again.ended)
            order by r.person_id, r.year, r.subject
            """, as: UUID.self, String.self, Int.self, Int.self)
        let settings: SubjectSettings = try SubjectSettings.of(school: school, in: tx)
        let owed = rows.filter { _, subject, failed, grade in settings.kind(of: subject, grade: grade, year: failed).awaitsResult }
        return Dictionary(grouping: owed, by: \.0).mapValues { debts in
            debts.map { _, subject, failed, _ in
                failed == year ? subject : "\(subject) (\(failed)/\(String(failed + 1).suffix(2)))"
            }
        }
    }
}
