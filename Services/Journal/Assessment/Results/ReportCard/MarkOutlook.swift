import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What the school's rule proposes for a running period in one subject, and which further marks would raise that.
///
/// It is found by trying marks on `AssessmentRules.proposal(in:_:_:)`, which also makes the teacher's proposal.
enum MarkOutlook: Sendable, Equatable {
    /// The fewest further marks of weight 1 that give a better result.
    struct Raise: Sendable, Equatable {
        /// «5», or «зач» where no average counts.
        let mark: String
        let count: Int
        let result: String
    }

    /// The rule proposes `result`. `raise` is nil for the best result, and beyond `mostMarks`.
    case gives(result: String, raise: Raise?)
    /// The rule proposes «н/а» until so many more marks come. `byAverage` is nil without an average.
    /// `raise` gives a result above `byAverage`, so it never names fewer marks than `count`.
    case lacksMarks(count: Int, byAverage: String?, raise: Raise?)
    /// The rule proposes «н/а», whatever marks come, while the pupil has missed so many lessons.
    case missedTooMuch(byAverage: String?)

    /// No family is told to collect more marks than this.
    static let mostMarks: Int = 20

    /// Returns nil if the subject needs no result, or has no mark that counts.
    init?(_ marks: [WorkMark], in kind: SubjectKind, _ absence: SubjectAbsences.Share, by rules: AssessmentRules) {
        let average: Average = Average(marks, by: rules)
        let hasCounted: Bool =
            kind.hasAverage ? average.count > 0 || marks.contains(where: \.isPassOrFail) : marks.contains { $0.owed == nil }
        guard kind.awaitsResult, hasCounted, let sample = marks.last, let result = rules.proposal(in: kind, marks, absence) else {
            return nil
        }
        let byAverage: String? = kind.hasAverage && average.count > 0 ? rules.mark(average) : nil
        guard !rules.isTooMuch(absence) else {
            self = .missedTooMuch(byAverage: byAverage)
            return
        }
        let best: String = byAverage == nil ? AssessmentRules.pass : "5"
        let further: WorkMark = WorkMark(
            personID: sample.personID, lessonID: sample.lessonID, day: sample.day, number: sample.number, subject: sample.subject,
            value: best, tenths: 10, work: nil, comment: nil, previous: nil, reason: nil, by: sample.by, at: sample.at)
        // The best mark never lowers a result, so the first different one is better.
        func raise(above known: [String]) -> Raise? {
            guard !known.contains(best) else { return nil }
            var tried: [WorkMark] = marks
            for count in 1...max(Self.mostMarks, rules.fewestMarks) {
                tried.append(further)
                guard let next = rules.proposal(in: kind, tried, absence), !known.contains(next) else { continue }
                return Raise(mark: best, count: count, result: next)
            }
            return nil
        }
        if result == AssessmentRules.notAssessed {
            guard let first = raise(above: [result]) else { return nil }
            self = .lacksMarks(count: first.count, byAverage: byAverage, raise: byAverage.flatMap { raise(above: [result, $0]) })
        } else {
            self = .gives(result: result, raise: raise(above: [result]))
        }
    }
}

extension MarkOutlook {
    /// Returns the outlooks of a card by subject; none unless its period is running and still open.
    ///
    /// A subject has none once its result is set, if the pupil no longer takes it, or if a release replaces its «н/а».
    static func all(on card: ReportCard, today: Day, in tx: borrowing Transaction) throws -> [String: MarkOutlook] {
        let child: ChildRecord = card.child
        let period: StudyPeriods.Period = card.period
        let awaited: [ReportCard.Subject] = card.subjects.filter { $0.result == nil && !$0.marks.isEmpty }
        // The year's result is the mean of the periods' results, and the first grade has no marks.
        guard !period.isYear, today <= period.lastDay, !child.hasLeft, !awaited.isEmpty, let home = child.classID,
            let name = child.className, name.grade != 1
        else { return [:] }
        try tx.prefetch(
            SubjectAbsences.smallQueries(of: child.id, from: period.starts, to: period.ends) + [
                Releases.query(of: [child.id], from: period.firstDay, to: period.lastDay),
                SchoolLocks.query(of: child.schoolID, years: [period.year], today: today),
            ])
        let locks: SchoolLocks = try SchoolLocks(of: child.schoolID, years: [period.year], today: today, in: tx)
        guard !locks.lock(home, grade: name.grade, year: period.year, period.part).isShut else { return [:] }
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: child.schoolID, in: tx)
        let own: OwnResults = OwnResults(of: [child.id], in: home, period, snapshot.timetable(only: home), today: today)
        let releases: Releases = try Releases(of: [child.id], from: period.firstDay, to: period.lastDay, in: tx)
        let absences: SubjectAbsences = try SubjectAbsences.of(child.id, in: home, from: period.starts, to: period.ends, in: tx)
        var found: [String: MarkOutlook] = [:]
        for subject in awaited where own.subjects(of: child.id, inClassWith: [subject.name]).contains(subject.name) {
            let kind: SubjectKind = snapshot.subjects.kind(of: subject.name, grade: name.grade, year: period.year)
            let absence: SubjectAbsences.Share = absences.share(of: child.id, in: subject.name)
            guard let outlook = MarkOutlook(subject.marks, in: kind, absence, by: card.rules) else { continue }
            let isExcused: Bool = releases.excuse(child.id, from: subject.name, in: period, hasMissedTooMuch: card.rules.isTooMuch(absence))
            if outlook.isAssessed || !isExcused { found[subject.name] = outlook }
        }
        return found
    }

    private var isAssessed: Bool { if case .gives = self { true } else { false } }

    /// Returns the line for the family: «Выходит 4. Ещё две пятёрки — и выйдет 5.»
    ///
    /// - Parameter seesAttendance: whether the reader may know of missed lessons. If not, an outlook that rests on them is nil.
    func words(seesAttendance: Bool, _ visit: Visit) -> String? {
        switch self {
        case .gives(let result, let raise):
            return [visit.tr("Heading for %@.", Self.quoted(result)), raise?.words(visit)].compactMap(\.self).joined(separator: " ")
        case .lacksMarks(let count, let byAverage, let raise):
            let needed: String = visit.trn(count, "A result needs %d more mark.", "A result needs %d more marks.")
            return [byAverage.map { visit.tr("So far %@.", $0) }, raise?.words(visit), needed].compactMap(\.self).joined(separator: " ")
        case .missedTooMuch(let byAverage):
            guard seesAttendance else { return nil }
            let warning: String = visit.tr("Many lessons are missed, so there may be no result.")
            return byAverage.map { visit.tr("The average gives %@.", $0) + " " + warning } ?? warning
        }
    }

    fileprivate static func quoted(_ result: String) -> String { Int(result) == nil ? "«\(result)»" : result }
}

extension MarkOutlook.Raise {
    /// Small numbers are written as words, so that nobody takes them for marks.
    fileprivate func words(_ visit: Visit) -> String {
        let marks: String =
            switch count {
            case _ where mark == AssessmentRules.pass: visit.trn(count, "%d more pass", "%d more passes")
            case 1: visit.tr("One more five")
            case 2: visit.tr("Two more fives")
            case 3: visit.tr("Three more fives")
            case 4: visit.tr("Four more fives")
            case 5: visit.tr("Five more fives")
            default: visit.trn(count, "%d more five", "%d more fives")
            }
        return visit.tr("%@ would make it %@.", marks, MarkOutlook.quoted(result))
    }
}
