import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The subjects in which a class's pupils risk failing a period: the average gives a 2, too many lessons are
/// missed in its second half, or there are too few marks near its end. A subject whose period mark is set has no risk.
package struct TermRisks: Sendable {
    package struct Risk: Sendable, Equatable {
        package let subject: String
        /// How many marks there are.
        package let count: Int
        /// The failing average; nil if the risk is «н/а».
        package let average: Average?
        /// How many lessons were missed, if that is the risk.
        package var missed: Int?
    }

    package let period: StudyPeriods.Period
    /// The risks by pupil; pupils without a risk have no entry.
    package let byPupil: [UUID: [Risk]]

    /// Too few marks count as a risk when the period ends within this many days.
    static let soon = 14

    /// A class whose risks are asked for.
    private struct Question {
        let record: ClassRecord
        let pupils: [UUID]
        let period: StudyPeriods.Period
        let today: Day

        var isSoon: Bool { today + TermRisks.soon >= period.lastDay }
        /// Whether missed lessons count. An illness in the first weeks says nothing of the whole period.
        var isLate: Bool { isSoon || period.firstDay.days(until: today) >= today.days(until: period.lastDay) }

        /// Whether the class can have risks at all.
        var isOpen: Bool {
            // The summer counts to the last period, but from July on the class may hold next year's pupils, and nothing is left to save.
            if today > period.lastDay, today.year > period.year, today.month >= 7 { return false }
            // The first grade has no marks.
            return record.name.grade != 1
        }
    }

    /// What the risks of some classes of one school are found from.
    private struct Records {
        let rules: AssessmentRules
        let snapshot: TimetableSnapshot
        let releases: Releases
        /// Each pupil's marks in the period of his class.
        private(set) var marks: [UUID: [WorkMark]] = [:]
        /// Nil while missed lessons count in none of the classes.
        let absences: SubjectAbsences.Records?
        /// The stays of the pupils whose period ends soon.
        let stays: [UUID: [ClassStay]]

        init(_ questions: [Question], at school: UUID, today: Day, in tx: borrowing Transaction) throws {
            let pupils: [UUID] = questions.flatMap(\.pupils)
            let first: Day = questions.map(\.period.starts).min() ?? today
            let last: Day = max(today, questions.map(\.period.lastDay).max() ?? today)
            try tx.prefetch([AssessmentRules.query(school: school), Releases.query(of: pupils, from: first, to: last)])
            rules = try AssessmentRules.of(school: school, in: tx)
            snapshot = try TimetableSnapshot.of(school: school, in: tx)
            releases = try Releases(of: pupils, from: first, to: last, in: tx)
            let late: [Question] = questions.filter(\.isLate)
            if let from = late.map(\.period.starts).min() {
                absences = try SubjectAbsences.Records(of: late.flatMap(\.pupils), in: late.map(\.record.id), from: from, to: today, in: tx)
            } else {
                absences = nil
            }
            stays = Dictionary(
                grouping: try Directory.stays(ofPupils: questions.filter(\.isSoon).flatMap(\.pupils), in: tx), by: \.personID)
            for (first, alike) in Dictionary(grouping: questions, by: \.period.starts) {
                for mark in try WorkMark.of(alike.flatMap(\.pupils), from: first, to: today, today: today, in: tx) {
                    marks[mark.personID, default: []].append(mark)
                }
            }
        }
    }

    package static func of(
        _ pupils: [UUID], in record: ClassRecord, _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> TermRisks {
        try of([(record, pupils)], calendar, today: today, in: transaction)[0]
    }

    /// Returns the risks of classes of one school, in their order.
    ///
    /// More classes take no more statements, apart from one for each different first day of their periods.
    static func of(
        _ classes: [(record: ClassRecord, pupils: [UUID])], _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> [TermRisks] {
        let questions: [Question] = classes.map { record, pupils in
            let period: StudyPeriods.Period = StudyPeriods(calendar, grade: record.name.grade, today: today).period(on: today)
            return Question(record: record, pupils: pupils, period: period, today: today)
        }
        let open: [Question] = questions.filter(\.isOpen)
        guard let first = open.first else { return questions.map { TermRisks(period: $0.period, byPupil: [:]) } }
        let records: Records = try Records(open, at: first.record.schoolID, today: today, in: transaction)
        let found = questions.map { $0.isOpen ? risks($0, records) : [:] }
        let endangered: [UUID] = found.flatMap(\.keys)
        let part: ResultPart? = open.allSatisfy { $0.period.part == first.period.part } ? first.period.part : nil
        let results: [SubjectResult] =
            try endangered.isEmpty
            ? [] : SubjectResult.of(endangered, years: Set(open.map(\.period.year)).sorted(), part: part, in: transaction)
        return zip(questions, found).map { question, all in
            var standing: [UUID: [Risk]] = all
            for result in results where result.year == question.period.year && result.part == question.period.part {
                standing[result.personID]?.removeAll { $0.subject == result.subject }
            }
            return TermRisks(period: question.period, byPupil: standing.filter { !$0.value.isEmpty })
        }
    }

    /// Returns a class's risks by pupil, including those in subjects whose period mark is set.
    private static func risks(_ question: Question, _ records: Records) -> [UUID: [Risk]] {
        let record: ClassRecord = question.record
        let pupils: [UUID] = question.pupils
        let period: StudyPeriods.Period = question.period
        let today: Day = question.today
        let rules: AssessmentRules = records.rules
        let snapshot: TimetableSnapshot = records.snapshot
        let timetable: SchoolTimetable = snapshot.timetable(only: record.id)
        let curricula: OwnResults = OwnResults(of: pupils, in: record.id, period, timetable, today: today)
        let common: [String] = curricula.courses.isEmpty ? [] : ClassPlan.subjects(of: record.id, timetable, today: today)
        let releases: Releases = Releases(
            all: records.releases.all.filter { period.starts <= $0.until && $0.from <= max(today, period.lastDay) })
        let marks: [WorkMark] = pupils.flatMap { records.marks[$0] ?? [] }
        var bySubject: [String: [UUID: [WorkMark]]] = [:]
        for course in curricula.courses.values { bySubject[course.subject] = [:] }
        for mark in marks { bySubject[mark.subject, default: [:]][mark.personID, default: []].append(mark) }
        let isSoon: Bool = question.isSoon
        let counted: SubjectAbsences.Records? = question.isLate ? records.absences : nil
        let absences: SubjectAbsences =
            counted.map { SubjectAbsences(of: pupils, in: record.id, from: period.starts, $0) } ?? SubjectAbsences()
        let newcomers: Set<UUID> = isSoon ? Self.newcomers(question, stays: pupils.flatMap { records.stays[$0] ?? [] }) : []
        var found: [UUID: [Risk]] = [:]
        for (subject, own) in bySubject.sorted(by: { $0.key < $1.key }) {
            let kind: SubjectKind = snapshot.subjects.kind(of: subject, grade: record.name.grade, year: period.year)
            guard kind.awaitsResult else { continue }
            let inCourses: Set<UUID> = curricula.awaited(in: subject)
            let isCommon: Bool = common.contains(subject) || !curricula.courses.values.contains { $0.subject == subject }
            let taking: Set<UUID> = Set(isCommon ? pupils : []).subtracting(curricula.apart(in: subject)).union(inCourses)
            let counts: [UUID: Int] = own.mapValues { Average($0).count + $0.count(where: \.isPassOrFail) }
            // What hardly anybody is marked in, nobody is assessed in; or it is taught to some of them alone.
            let isAssessed = kind.hasAverage && taking.count { counts[$0] ?? 0 >= rules.fewestMarks } * 2 >= taking.count
            for pupil in taking where releases.release(of: pupil, from: subject, on: today) == nil {
                let average = Average(own[pupil] ?? [], by: rules)
                let count: Int = counts[pupil] ?? 0
                let share: SubjectAbsences.Share = absences.share(of: pupil, in: subject)
                let missed: Int = share.missed
                // What only groups learn is not every pupil's subject.
                let learnsIt: Bool =
                    !absences.ofGroupsAlone.contains(subject) || own[pupil] != nil || missed > 0 || inCourses.contains(pupil)
                let hasJustBegun: Bool = !isCommon && timetable.curricula.own(subject, of: pupil, on: today - soon) == nil
                if average.count > 0, !average.reaches(rules.three) {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: average))
                } else if releases.excuse(pupil, from: subject, in: period, hasMissedTooMuch: rules.isTooMuch(share)) {
                    continue
                } else if missed >= 3, rules.isTooMuch(share) {
                    found[pupil, default: []].append(Risk(subject: subject, count: count, average: nil, missed: missed))
                } else if isSoon, isAssessed, count < rules.fewestMarks, learnsIt, !hasJustBegun, !newcomers.contains(pupil) {
                    found[pupil, default: []].append(Risk(subject: subject, count: count, average: nil))
                }
            }
        }
        return found
    }

    /// Returns the pupils who have had less than ``soon`` days of a period at the school, and so no time to get marks.
    private static func newcomers(_ question: Question, stays: [ClassStay]) -> Set<UUID> {
        let period: StudyPeriods.Period = question.period
        let early: ClosedRange<Day> = period.firstDay...max(period.firstDay, min(question.today, period.lastDay) - soon)
        return Set(question.pupils).subtracting(stays.filter { $0.schoolID == question.record.schoolID && $0.meets(early) }.map(\.personID))
    }
}
