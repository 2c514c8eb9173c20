import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Everything that a teacher looks at when he sets the results of a class, or of his group of it, in a subject (LS-2).
struct SubjectResults: Sendable {
    struct Standing: Sendable {
        let average: Average
        let absence: SubjectAbsences.Share
        let proposal: String?
    }

    /// The class, also where a part of it learns by itself.
    let record: ClassRecord
    /// The group's identifier; nil for the whole class.
    let group: UUID?
    /// The name of the class or group: `7 «Б»`; `7 «Б», 1 группа`.
    let title: String
    let subject: String
    let parts: ResultParts
    let part: ResultPart
    /// Every part of every year in the school's calendar, in order, for the pager.
    let sequence: [(year: Int, part: ResultPart)]
    let pupils: [ChildRecord]
    let results: [UUID: [ResultPart: SubjectResult]]
    let standings: [UUID: Standing]
    /// The school's scale of behaviour marks if the results are for behaviour; nil for a subject (FM-9).
    let behaviour: Behaviour?
    /// Whether the page is about a whole class and the user may set its behaviour marks.
    let setsBehaviour: Bool
    let lock: PeriodLock
    /// The pupils whose result can only be corrected, with a reason that families read (BY-14).
    let corrected: Set<UUID>
    /// When teachers set the marks of the part.
    let window: ResultWindow
    /// Whether today is within `window`, or the deputy head has opened the period.
    let isTime: Bool
    let rules: AssessmentRules
    /// Whether the user is a head, who may close periods, correct results and enter examinations.
    let isHead: Bool

    /// Whether only others teach the subject. A class teacher reads such results and does not set them (FM-2).
    let isAnothers: Bool

    /// Whether the user may set these results now.
    var mayWrite: Bool { isHead || !isAnothers && !lock.isShut && !part.isForHeads && isTime }

    /// Returns the proposal with which a pupil's empty cell is filled; never «н/а», which the teacher must type.
    func filling(_ pupil: UUID) -> String? { standings[pupil]?.proposal.flatMap { $0 == AssessmentRules.notAssessed ? nil : $0 } }

    var year: Int { parts.year.year }

    /// Reads the results of the class or group that the request's path names.
    init(subject: String?, year: Int?, part: ResultPart?, _ visit: Visit, in tx: borrowing Transaction) throws {
        let learners = try Learners(visit, in: tx)
        let record = try learners.schoolClass()
        self.record = record
        let group = learners.part
        self.group = group
        title = learners.title
        let plan = ClassPlan(record, learners.timetable, today: visit.today)
        let may = try MayWrite(visit.viewer, learners.id, on: visit.today, in: tx)
        let then = plan.during(year ?? plan.periods.period(on: visit.today).year)
        let subjects = (group.map { then.subjects(of: $0) } ?? then.subjects).filter(may.allows(subject:))
        let (chosen, isAnothers) = try Self.choose(subject, among: subjects, of: learners, may, visit, in: tx)
        self.subject = chosen
        self.isAnothers = isAnothers
        let grade = record.name.grade
        let periods = plan.periods
        let now = periods.period(on: visit.today)
        let years = Set(periods.all.map(\.year)).sorted()
        let chosenYear = year.flatMap { years.contains($0) ? $0 : nil } ?? now.year
        let parts = ResultParts(periods, year: chosenYear, grade: grade)
        self.parts = parts
        let present = now.part
        let chosenPart = part.flatMap { parts.all.contains($0) ? $0 : nil } ?? (chosenYear == now.year ? present : .year)
        self.part = chosenPart
        sequence = years.flatMap { year in ResultParts(periods, year: year, grade: grade).all.map { (year: year, part: $0) } }
        let lock = try PeriodLock.of(record, year: chosenYear, chosenPart.isForHeads ? .year : chosenPart, today: visit.today, in: tx)
        self.lock = lock
        isHead =
            try Directory.decide(visit.viewer, .closePeriods, about: .schoolClass(record.id), on: visit.today, in: tx) == .allowed

        let days = parts.days(of: chosenPart)
        let assessed = try learners.assessed(for: days, of: parts.year, today: visit.today, in: tx)
        let pupils = assessed.pupils
        self.pupils = pupils
        // Only the final mark after grade 11 counts the year before.
        let counted: [Int] = chosenPart == .final ? [chosenYear - 1, chosenYear] : [chosenYear]
        let all = try SubjectResult.of(pupils.map(\.id), years: counted, subject: chosen, in: tx)
        let results = Dictionary(grouping: all.filter { $0.year == chosenYear }, by: \.personID).mapValues { own in
            Dictionary(own.map { ($0.part, $0) }, uniquingKeysWith: { first, _ in first })
        }
        self.results = results
        corrected = try Self.corrected(pupils.map(\.id), in: chosen, year: chosenYear, chosenPart, lock, in: tx)
        let marks = try assessed.marks(in: chosen, of: days, today: visit.today, in: tx)
        let absences = try SubjectAbsences(of: pupils.map(\.id), in: record.id, from: days.starts, to: days.ends, in: tx)
        let rules = try AssessmentRules.of(school: record.schoolID, in: tx)
        self.rules = rules
        let window = ResultWindow(rules, ofPeriodEnding: days.lastDay)
        self.window = window
        isTime = lock.openUntil != nil || window.isOpen(on: visit.today)
        let isBehaviour = chosen == Behaviour.subject
        behaviour = isBehaviour ? rules.behaviour : nil
        setsBehaviour = group == nil && may.allows(subject: Behaviour.subject)
        standings = Dictionary(
            pupils.map { pupil in
                let average = Average(marks[pupil.id] ?? [], by: rules)
                let absence = absences.share(of: pupil.id, in: chosen)
                let proposal: String? =
                    switch chosenPart {
                    // The first grade has no marks.
                    case _ where isBehaviour || grade == 1: nil
                    case .period: rules.proposal(average, held: absence.held, missed: absence.missed)
                    case .year: AssessmentRules.mean(parts.periods.compactMap { results[pupil.id]?[.period($0.number)]?.value })
                    case .exam: nil
                    case .final: Self.final(all.filter { $0.personID == pupil.id }, grade: grade, year: chosenYear)
                    }
                return (pupil.id, Standing(average: average, absence: absence, proposal: proposal))
            }, uniquingKeysWith: { first, _ in first })
    }

    /// Returns the subject asked for, or else the reader's own, or else the first; and whether only others teach it.
    private static func choose(
        _ asked: String?, among subjects: [String], of learners: Learners, _ may: MayWrite, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws -> (subject: String, isAnothers: Bool) {
        let teachers = try Directory.teachers(of: [learners.id], on: visit.today, in: tx)[learners.id] ?? []
        let own = Set(teachers.filter { $0.personID == visit.viewer.personID }.map(\.subject))
        // A subject that is no longer taught still has its results.
        guard let chosen = asked ?? subjects.first(where: own.contains) ?? subjects.first, !chosen.isEmpty, may.allows(subject: chosen)
        else { throw Problem.notFound }
        let isAnothers =
            try !own.contains(chosen) && Directory.teachers(ofPlace: learners.id, on: visit.today, in: tx).contains { $0.subject == chosen }
        return (chosen, isAnothers)
    }

    /// Returns the pupils whose result can only be corrected.
    /// After a closing was taken back, those who had a result by then.
    private static func corrected(
        _ pupils: [UUID], in subject: String, year: Int, _ part: ResultPart, _ lock: PeriodLock,
        in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        guard let moment = lock.takenBackAt else { return lock.isCorrected ? Set(pupils) : [] }
        let ids = pupils.map { SubjectResult.id($0, year, part, subject) }
        return Set(
            try tx.rows(
                """
                select person_id from result where id = any(\(ids)) and not ended
                    and exists (select from result_change where result_id = result.id and changed_at <= \(moment))
                """, as: UUID.self))
    }

    /// How the names of Russian and of the mathematical subjects begin.
    private static let subjectsWithMean = ["русский", "математика", "алгебра", "геометрия", "вероятность"]

    /// Returns the final mark to propose.
    ///
    /// After grade 9 it is the mean of year and examination in Russian and mathematics, and the year's mark in other
    /// subjects (FM-6). After grade 11 it is the mean of all half-years and years of the last two grades (FM-7).
    static func final(_ results: [SubjectResult], grade: Int, year: Int) -> String? {
        let own = results.filter { $0.year == year }
        guard let ofYear = own.first(where: { $0.part == .year }) else { return nil }
        guard grade == 11 else {
            let countsExam = subjectsWithMean.contains { ofYear.subject.lowercased().hasPrefix($0) }
            return AssessmentRules.mean([ofYear.value] + own.filter { countsExam && $0.part == .exam }.map(\.value))
        }
        return AssessmentRules.mean(results.filter { $0.grade >= 10 && $0.year >= year - 1 && !$0.part.isForHeads }.map(\.value))
    }
}
