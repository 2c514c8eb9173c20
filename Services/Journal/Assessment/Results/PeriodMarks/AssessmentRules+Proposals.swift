import Foundation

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

    /// Returns the mean of the numeric values, rounded half up; without any, «зач» if it is among them, else nil.
    ///
    /// It gives the year's mark from its periods (FM-5), and the final mark from year and examination after grade 9
    /// (FM-6) or from all half-years and years after grade 11 (FM-7).
    static func mean(_ values: [String]) -> String? {
        let numbers = values.compactMap { Int($0) }
        guard !numbers.isEmpty else { return values.contains("зач") ? "зач" : nil }
        return "\((2 * numbers.reduce(0, +) + numbers.count) / (2 * numbers.count))"
    }
}
