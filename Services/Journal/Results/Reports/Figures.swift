import Web

/// The three figures by which schools measure themselves, reckoned from results and never typed in.
///
/// A pupil who is released or has no result does not count. A pupil with «н/а» does.
struct Figures: Sendable, Equatable {
    /// How many have each value.
    private(set) var counts: [String: Int] = [:]

    init(_ values: some Sequence<String>) { for value in values { counts[value, default: 0] += 1 } }

    subscript(value: String) -> Int { counts[value] ?? 0 }

    /// How many pupils count.
    var total: Int { ["5", "4", "3", "2", "1", AssessmentRules.notAssessed].reduce(0) { $0 + self[$1] } }

    /// What a pupil with these results counts as in the figures of his class. «Н/а» is below every mark; nil if he has neither.
    static func lowest(of values: some Collection<String>) -> String? {
        [AssessmentRules.notAssessed, "1", "2", "3", "4", "5"].first { values.contains($0) }
    }

    private func share(_ points: Int) -> Int? { total == 0 ? nil : (points * 200 + total) / (2 * total) }

    /// «Успеваемость», in hundredths of a per cent; nil where nobody counts.
    var passed: Int? { share((self["5"] + self["4"] + self["3"]) * 100) }
    /// «Качество знаний».
    var quality: Int? { share((self["5"] + self["4"]) * 100) }
    /// «СОУ», the degree to which the class has learned the subject; its formula knows no 1 and takes it for a 2.
    var degree: Int? {
        share(100 * self["5"] + 64 * self["4"] + 36 * self["3"] + 16 * (self["2"] + self["1"]) + 7 * self[AssessmentRules.notAssessed])
    }

    /// The mean of the marks among them, in hundredths.
    var mean: Int? {
        var average = Average()
        for mark in 1...5 { for _ in 0..<self["\(mark)"] { average.add(mark, tenths: 10) } }
        return average.hundredths
    }

    static func text(_ hundredths: Int?, _ language: Language) -> String { hundredths.map { Average.text(hundredths: $0, language) } ?? "" }
}

/// A pupil's category by all his results of a period. Reports count a class's pupils in these categories.
enum PupilStanding: Sendable, Equatable, CaseIterable {
    case allFives, oneFour, fours, oneThree, threes, failing

    /// - Returns: nil for who has no marks.
    init?(_ values: [String]) {
        let marks = values.filter { Int($0) != nil || $0 == AssessmentRules.notAssessed }
        func count(_ value: String) -> Int { marks.count { $0 == value } }
        let threes = count("3")
        guard !marks.isEmpty else { return nil }
        if marks.contains(where: { $0 == "2" || $0 == "1" || $0 == AssessmentRules.notAssessed }) {
            self = .failing
        } else if threes > 0 {
            self = threes == 1 && marks.count > 1 ? .oneThree : .threes
        } else {
            self = count("4") == 0 ? .allFives : count("4") == 1 && marks.count > 1 ? .oneFour : .fours
        }
    }
}
