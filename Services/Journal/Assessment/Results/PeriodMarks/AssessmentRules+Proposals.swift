import Foundation
import Kernel

extension AssessmentRules {
    /// Below this average, in hundredths, a school that gives the mark proposes a 1.
    private static let two = 150

    /// The averages, in hundredths, at which the proposed mark changes.
    var thresholds: [Int] { [five, four, three] + (givesOnes ? [Self.two] : []) }

    /// Returns the mark proposed for an average, by its exact fraction and never by its rounded value.
    func mark(_ average: Average) -> String {
        if average.reaches(three) { return average.reaches(five) ? "5" : average.reaches(four) ? "4" : "3" }
        return givesOnes && !average.reaches(Self.two) ? "1" : "2"
    }

    /// Returns the mark proposed for a period, or «н/а» with too few marks or too many missed lessons.
    ///
    /// - Parameters:
    ///   - held: the number of the subject's lessons in the period.
    ///   - missed: how many of them the pupil missed.
    func proposal(_ average: Average, held: Int, missed: Int) -> String {
        average.count < fewestMarks || missed * 100 > mostMissed * held ? Self.notAssessed : mark(average)
    }

    /// Whether a pupil has missed more lessons than the school allows.
    func isTooMuch(_ absence: SubjectAbsences.Share) -> Bool { absence.missed * 100 > mostMissed * absence.held }

    /// Returns the result proposed for a period in a subject of any kind; nil if the subject needs none.
    ///
    /// «Зач» and «незач» count towards the number of marks that a pupil needs. A subject with passes needs no marks at all.
    func proposal(in kind: SubjectKind, _ marks: [WorkMark], _ absence: SubjectAbsences.Share) -> String? {
        guard kind.grading != .ungraded else { return nil }
        let counted: [String] = marks.filter { $0.owed == nil && !$0.isReplaced && !$0.isHomework }.map { MarkValue.plain($0.value) }
        let verdict: String = counted.count(where: Debt.isPassed) * 2 >= counted.count ? Self.pass : Self.fail
        if kind.isExtracurricular { return verdict == Self.pass && !isTooMuch(absence) ? verdict : nil }
        guard !isTooMuch(absence) else { return Self.notAssessed }
        guard kind.hasAverage else { return verdict }
        let average: Average = Average(marks, by: self)
        let passes: Int = marks.count(where: \.isPassOrFail)
        guard passes > 0, average.count + passes >= fewestMarks else {
            return proposal(average, held: absence.held, missed: absence.missed)
        }
        return average.hundredths == nil ? verdict : mark(average)
    }

    /// Returns the mean of the numeric values, rounded half up; without any, «зач» if it is among them, or else
    /// «осв» or «незач» if that is all they have.
    ///
    /// It gives the year's mark from its periods (FM-5), and the final mark from year and examination after grade 9
    /// (FM-6) or from all half-years and years after grade 11 (FM-7).
    static func mean(_ values: [String]) -> String? {
        let numbers = values.compactMap { Int($0) }
        guard !numbers.isEmpty else {
            return values.contains(pass) ? pass : [Release.sign, fail].first { Set(values) == [$0] }
        }
        return "\((2 * numbers.reduce(0, +) + numbers.count) / (2 * numbers.count))"
    }
}
