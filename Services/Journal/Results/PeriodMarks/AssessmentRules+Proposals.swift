import Foundation

extension AssessmentRules {
    /// Below this average, in hundredths, a school that gives the mark proposes a 1.
    private static let two = 150

    /// The averages, in hundredths, at which the proposed mark changes.
    var thresholds: [Int] { [five, four, three] + (givesOnes ? [Self.two] : []) }

    /// The mark of an average: by the exact fraction, never by what is shown of it.
    func mark(_ average: Average) -> String {
        if average.reaches(three) { return average.reaches(five) ? "5" : average.reaches(four) ? "4" : "3" }
        return givesOnes && !average.reaches(Self.two) ? "1" : "2"
    }

    /// What is proposed for a period.
    ///
    /// - Parameters:
    ///   - held: the lessons of the subject in the period.
    ///   - missed: those in which the pupil was not.
    func proposal(_ average: Average, held: Int, missed: Int) -> String {
        average.count < fewestMarks || missed * 100 > mostMissed * held ? Self.notAssessed : mark(average)
    }

    /// The mean of whole marks, half up: for the year that of its periods (FM-5), finally that of year and examination after the ninth
    /// grade (FM-6) and of all half-years and years after the eleventh (FM-7). What is no number does not count; nil where nothing does.
    static func mean(_ values: [String]) -> String? {
        let numbers = values.compactMap { Int($0) }
        guard !numbers.isEmpty else { return values.contains("зач") ? "зач" : nil }
        return "\((2 * numbers.reduce(0, +) + numbers.count) / (2 * numbers.count))"
    }
}
