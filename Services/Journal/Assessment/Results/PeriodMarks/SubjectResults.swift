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
        /// The number of marks, with «зач» and «незач».
        let count: Int
        let absence: SubjectAbsences.Share
        let proposal: String?
        /// The marks that count, as the teacher typed them: `5- 4(×3) зач`.
        let marks: String
        /// Those of a former class or school, which `marks` leaves out; nil for none.
        let brought: String?
    }

    let place: ResultPlace
    /// The class, also where a part of it learns by itself.
    let record: ClassRecord
    /// The group's identifier; nil for the whole class.
    let group: UUID?
    /// The name of the class or group: `7 «Б»`; `7 «Б», 1 группа`.
    let title: String
    let subject: String
    let kind: SubjectKind
    let parts: ResultParts
    let part: ResultPart
    /// Every part of every year in the school's calendar, in order, for the pager.
    let sequence: [(year: Int, part: ResultPart)]
    let pupils: [ChildRecord]
    let results: [UUID: [ResultPart: SubjectResult]]
    /// The listed pupils who take the subject elsewhere or not at all; they have no standing here (HM-8).
    let apart: [UUID: StudyWay]
    private(set) var standings: [UUID: Standing] = [:]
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

    /// The class whose sheet of a course this is; nil for a class or its part.
    var sheet: UUID? { place.learners == nil ? record.id : nil }

    /// Whether a pupil's cell is this sheet's to set. A result in a subject that he no longer takes can still be cleared here.
    func sets(_ pupil: UUID) -> Bool { apart[pupil].map { $0 == .notStudied && results[pupil]?[part] != nil } ?? true }

    init(of place: ResultPlace, subject: String?, year: Int?, part: ResultPart?, _ visit: Visit, in tx: borrowing Transaction) throws {
        self.place = place
        let record = place.record
        self.record = record
        group = place.group.kind == .wholeClass ? nil : place.group.id
        title = place.title
        let plan = ClassPlan(record, place.timetable, today: visit.today)
        let then = plan.during(year ?? plan.periods.period(on: visit.today).year)
        let subjects = (group.map { then.subjects(of: $0) } ?? then.subjects).filter(place.may.allows(subject:))
        let asked: String? = place.learners == nil ? place.group.subject : subject
        let (chosen, isAnothers) = try Self.choose(asked, among: subjects, of: place.group.id, place.may, visit, in: tx)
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
        let (pupils, marks) = try place.pupils(in: chosen, days, of: parts.year, today: visit.today, in: tx)
        self.pupils = pupils
        // Only the final mark after grade 11 counts the year before.
        let counted: [Int] = chosenPart == .final ? [chosenYear - 1, chosenYear] : [chosenYear]
        let all = try SubjectResult.of(pupils.map(\.id), years: counted, subject: chosen, in: tx)
        let results = Dictionary(grouping: all.filter { $0.year == chosenYear }, by: \.personID).mapValues { own in
            Dictionary(own.map { ($0.part, $0) }, uniquingKeysWith: { first, _ in first })
        }
        self.results = results
        corrected = try Self.corrected(pupils.map(\.id), in: chosen, year: chosenYear, chosenPart, lock, in: tx)
        let absences = try SubjectAbsences(of: pupils.map(\.id), in: record.id, from: days.starts, to: days.ends, in: tx)
        let rules = try AssessmentRules.of(school: record.schoolID, in: tx)
        self.rules = rules
        let window = ResultWindow(rules, ofPeriodEnding: days.lastDay)
        self.window = window
        isTime = lock.openUntil != nil || window.isOpen(on: visit.today)
        let isBehaviour = chosen == Behaviour.subject
        behaviour = isBehaviour ? rules.behaviour : nil
        setsBehaviour = group == nil && place.may.allows(subject: Behaviour.subject)
        kind = try SubjectSettings.of(school: record.schoolID, in: tx).kind(of: chosen, grade: grade, year: chosenYear)
        apart = Self.apart(pupils.map(\.id), in: chosen, of: place, on: days.countingDay(today: visit.today))
        let releases: Releases = try Releases(of: pupils.map(\.id), from: days.firstDay, to: days.lastDay, in: tx)
        for pupil in pupils.map(\.id) where apart[pupil] == nil {
            let own: [WorkMark] = marks[pupil] ?? []
            let absence = absences.share(of: pupil, in: chosen)
            let isExcused: Bool = releases.excuse(pupil, from: chosen, in: days, hasMissedTooMuch: rules.isTooMuch(absence))
            let proposed: String? = proposal(own, absence, all.filter { $0.personID == pupil }, isExcused: isExcused)
            let average: Average = Average(own, by: rules)
            let (here, brought) = Self.written(own, in: place.journals, visit.language)
            standings[pupil] = Standing(
                average: average, count: average.count + own.count(where: \.isPassOrFail), absence: absence, proposal: proposed,
                marks: here, brought: brought)
        }
    }

    /// Returns the marks that count, apart by whether they stand in some journals.
    private static func written(_ marks: [WorkMark], in journals: Set<UUID>, _ language: Language) -> (here: String, brought: String?) {
        func list(isHere: Bool) -> String {
            marks.filter { ($0.journal.map(journals.contains) ?? false) == isHere }.compactMap { written($0, language) }.joined(
                separator: " ")
        }
        let brought: String = list(isHere: false)
        return (list(isHere: true), brought.isEmpty ? nil : brought)
    }

    /// Returns a mark with its weight unless that is 1; nil if the mark does not count.
    private static func written(_ mark: WorkMark, _ language: Language) -> String? {
        guard let addend = mark.addend, addend.tenths > 0 else { return mark.isPassOrFail ? mark.value : nil }
        let value: String = mark.owed == nil ? mark.value : "•\(addend.number)"
        guard addend.tenths != 10 * addend.sharers else { return value }
        return "\(value)(×\(Average.weight(addend.tenths, by: addend.sharers, language)))"
    }

    /// Returns what is proposed for a pupil with these marks, absences and earlier results.
    ///
    /// - Parameter isExcused: whether a release explains a lack of marks.
    private func proposal(_ marks: [WorkMark], _ absence: SubjectAbsences.Share, _ set: [SubjectResult], isExcused: Bool) -> String? {
        // The first grade has no marks.
        guard behaviour == nil, kind.grading != .ungraded, record.name.grade != 1 || kind.isExtracurricular else { return nil }
        let ofPeriods: [String] = set.filter { $0.part < .year && parts.all.contains($0.part) }.map(\.value)
        let proposed: String?
        switch part {
        case .exam: return nil
        case .final: return Self.final(set, grade: record.name.grade, year: year).flatMap { kind.accepts($0) ? $0 : nil }
        case .year where kind.hasAverage: proposed = AssessmentRules.mean(ofPeriods)
        case .year where kind.awaitsResult:
            // Marks that were set before the subject lost them stand for passes and fails.
            proposed = AssessmentRules.mean(ofPeriods.map { Int($0).map { $0 > 2 ? AssessmentRules.pass : AssessmentRules.fail } ?? $0 })
        case .year, .period: proposed = rules.proposal(in: kind, marks, absence)
        }
        let lacksMarks: Bool =
            part == .year && kind.awaitsResult ? ofPeriods.isEmpty : marks.isEmpty || proposed == AssessmentRules.notAssessed
        guard isExcused, lacksMarks else { return proposed }
        return kind.isExtracurricular ? nil : Release.sign
    }

    /// Returns how those pupils take a subject on a day who do not take it in this place.
    private static func apart(_ pupils: [UUID], in subject: String, of place: ResultPlace, on day: Day) -> [UUID: StudyWay] {
        pupils.reduce(into: [:]) { found, pupil in
            guard let own = place.timetable.curricula.own(subject, of: pupil, on: day), own.groupID != place.group.id else { return }
            found[pupil] = own.way
        }
    }

    /// Returns the subject asked for, or else the reader's own, or else the first; and whether only others teach it.
    private static func choose(
        _ asked: String?, among subjects: [String], of group: UUID, _ may: MayWrite, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws -> (subject: String, isAnothers: Bool) {
        let teachers = try Directory.teachers(of: [group], on: visit.today, in: tx)[group] ?? []
        let own = Set(teachers.filter { $0.personID == visit.viewer.personID }.map(\.subject))
        // A subject that is no longer taught still has its results.
        guard let chosen = asked ?? subjects.first(where: own.contains) ?? subjects.first, !chosen.isEmpty, may.allows(subject: chosen)
        else { throw Problem.notFound }
        let isAnothers =
            try !own.contains(chosen) && Directory.teachers(ofPlace: group, on: visit.today, in: tx).contains { $0.subject == chosen }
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
