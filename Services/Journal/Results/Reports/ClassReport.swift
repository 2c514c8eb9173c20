import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A class's results for a part of a year, pupils by subjects, with the figures derived from them.
struct ClassReport: Sendable {
    struct Row: Sendable {
        let pupil: ChildRecord
        /// By subject.
        let values: [String: String]
        let standing: PupilStanding?
        let missed: Int
        let excused: Int
    }

    let record: ClassRecord
    let parts: ResultParts
    let part: ResultPart
    let sequence: [(year: Int, part: ResultPart)]
    let subjects: [String]
    /// Who was in the class at the end of the part; who left before it does not count.
    let rows: [Row]
    let atStart: Int
    let arrived: Int
    let left: Int
    /// Whether a 1 has its own column: the school gives it, or somebody has one.
    let hasOnes: Bool
    let missing: MissingResults

    /// Of the class as a whole: each pupil counts with his lowest mark.
    var figures: Figures { Figures(rows.compactMap { Figures.lowest(of: $0.values.values) }) }

    func figures(of subject: String) -> Figures { Figures(rows.compactMap { $0.values[subject] }) }

    init(_ schoolClass: UUID, year: Int?, part askedPart: ResultPart?, today: Day, in tx: borrowing Transaction) throws {
        guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
        self.record = record
        let grade = record.name.grade
        let plan = try ClassPlan(record, today: today, in: tx)
        let periods = plan.periods
        let now = periods.period(on: today)
        let years = Set(periods.all.map(\.year)).sorted()
        let chosenYear = year.flatMap { years.contains($0) ? $0 : nil } ?? now.year
        let parts = ResultParts(periods, year: chosenYear, grade: grade)
        let part = askedPart.flatMap { parts.all.contains($0) ? $0 : nil } ?? now.part
        self.parts = parts
        self.part = part
        sequence = years.flatMap { year in ResultParts(periods, year: year, grade: grade).all.map { (year: year, part: $0) } }
        let days = parts.days(of: part)
        let (roll, end) = (try Roll(ofClass: schoolClass, in: tx), days.countingDay(today: today))
        let pupils = try Directory.childrenBySurname(Array(roll.pupils(from: end, to: end)), in: tx)
        atStart = roll.pupils(from: days.firstDay, to: days.firstDay).count
        (arrived, left) = roll.movement(after: days.firstDay, through: end)
        let results = Dictionary(
            grouping: try SubjectResult.of(pupils.map(\.id), years: [chosenYear], part: part, in: tx).filter {
                $0.subject != Behaviour.subject
            },
            by: \.personID)
        subjects = Set(results.values.joined().map(\.subject)).sorted()
        let absences = try tx.rows(
            """
            select person_id, count(*), count(*) filter (where state = 'excused')
            from \(PupilEntries.absences(of: pupils.map(\.id), from: days.starts, to: days.ends))
            where state in ('absent', 'excused')
            group by person_id
            """, as: UUID.self, Int.self, Int.self)
        let missed = Dictionary(
            absences.map { person, all, excused in (person, (all: all, excused: excused)) }, uniquingKeysWith: { first, _ in first })
        let rows = pupils.map { pupil in
            let own = results[pupil.id] ?? []
            return Row(
                pupil: pupil, values: Dictionary(own.map { ($0.subject, $0.value) }, uniquingKeysWith: { first, _ in first }),
                standing: PupilStanding(own.map(\.value)), missed: missed[pupil.id]?.all ?? 0, excused: missed[pupil.id]?.excused ?? 0)
        }
        self.rows = rows
        let asked = MissingResults.Question(plan: plan, pupils: pupils.map(\.id), part: part, days: days)
        missing = try MissingResults.of([asked], today: today, in: tx)[schoolClass] ?? MissingResults()
        let rules = try AssessmentRules.of(school: record.schoolID, in: tx)
        hasOnes = rules.givesOnes || rows.contains { $0.values.values.contains("1") }
    }
}
