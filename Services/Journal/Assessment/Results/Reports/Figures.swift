import Web

/// The three rates by which schools measure results: passed, quality and degree of learning; always computed.
///
/// A pupil who is released or has no result does not count. A pupil with «н/а» does.
struct Figures: Sendable, Equatable {
    /// The number of pupils with each result value.
    private(set) var counts: [String: Int] = [:]

    init(_ values: some Sequence<String>) { for value in values { counts[value, default: 0] += 1 } }

    init(counts: [String: Int]) { self.counts = counts }

    subscript(value: String) -> Int { counts[value] ?? 0 }

    /// How many pupils count.
    var total: Int { ["5", "4", "3", "2", "1", AssessmentRules.notAssessed].reduce(0) { $0 + self[$1] } }

    /// Returns the lowest of a pupil's results, with «н/а» below every mark; nil if he has neither.
    static func lowest(of values: some Collection<String>) -> String? { ladder.first { values.contains($0) } }

    /// The values that count, from the lowest.
    static let ladder = [AssessmentRules.notAssessed, "1", "2", "3", "4", "5"]

    private func share(_ points: Int) -> Int? { total == 0 ? nil : (points * 200 + total) / (2 * total) }

    /// «Успеваемость»: the share of 5, 4 and 3, in hundredths of a per cent; nil where nobody counts.
    var passed: Int? { share((self["5"] + self["4"] + self["3"]) * 100) }
    /// «Качество знаний»: the share of 5 and 4, in hundredths of a per cent.
    var quality: Int? { share((self["5"] + self["4"]) * 100) }
    /// «СОУ», the degree to which the class has learned the subject; its formula knows no 1 and takes it for a 2.
    var degree: Int? {
        share(100 * self["5"] + 64 * self["4"] + 36 * self["3"] + 16 * (self["2"] + self["1"]) + 7 * self[AssessmentRules.notAssessed])
    }

    /// The mean of the numeric results, in hundredths.
    var mean: Int? {
        var average = Average()
        for mark in 1...5 { average.add(mark, tenths: self["\(mark)"]) }
        return average.hundredths
    }

    static func text(_ hundredths: Int?, _ language: Language) -> String { hundredths.map { Average.text(hundredths: $0, language) } ?? "" }
}

/// A pupil's category by all his results of a period. Reports count a class's pupils in these categories.
enum PupilStanding: String, Sendable, CaseIterable {
    case allFives = "fives"
    case oneFour = "one-four"
    case fours
    case oneThree = "one-three"
    case threes, failing

    /// Finds the category of a pupil's results; nil if he has no marks.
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

    /// The result values that keep a pupil out of the category above; reports list their subjects by his name.
    var tellingValues: [String] {
        switch self {
        case .failing: ["2", "1", AssessmentRules.notAssessed]
        case .oneThree, .threes: ["3"]
        case .oneFour: ["4"]
        case .allFives, .fours: []
        }
    }

    /// Returns the category's title, as a heading over its pupils' names.
    func title(_ visit: Visit) -> String {
        switch self {
        case .allFives: visit.tr("Fives alone")
        case .oneFour: visit.tr("One four")
        case .fours: visit.tr("Fours and fives")
        case .oneThree: visit.tr("One three")
        case .threes: visit.tr("With threes")
        case .failing: visit.tr("Failing or not assessed")
        }
    }
}
