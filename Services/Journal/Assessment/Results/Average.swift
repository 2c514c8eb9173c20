import Web

/// The weighted average of some marks as an exact fraction (FM-1).
///
/// Proposals compare the fraction; only the shown number is rounded.
package struct Average: Sendable, Equatable {
    /// What one mark adds to an average.
    struct Addend: Sendable {
        let number: Int
        let tenths: Int
        /// How many attempts share the weight, and which of them this is.
        var sharers = 1
        var attempt = 1
    }

    /// The sum of each mark times its weight in tenths; this and `weights` are scaled by ``unit``.
    private(set) var sum = 0
    /// The weights, in tenths.
    private(set) var weights = 0
    /// The scale of `sum` and `weights`: 1, or 6 once attempts share a weight, so that shares stay whole numbers.
    private(set) var unit = 1
    /// How many marks count.
    private(set) var count = 0

    /// The averages, in hundredths, from which the school proposes a better mark.
    private var thresholds: [Int] = []

    /// An average from which no mark is proposed.
    init() {}

    init(_ marks: some Sequence<WorkMark>, by rules: AssessmentRules = AssessmentRules()) {
        thresholds = rules.thresholds
        for mark in marks { add(mark) }
    }

    init(of addends: [Addend], by rules: AssessmentRules) {
        thresholds = rules.thresholds
        for addend in addends { add(addend) }
    }

    /// Creates an average from totals that a SQL query computed, with weights in sixths of a tenth.
    init(sum: Int, sixths: Int, count: Int, by rules: AssessmentRules) {
        (self.sum, weights, unit, self.count, thresholds) = (sum, sixths, 6, count, rules.thresholds)
    }

    mutating func add(_ mark: WorkMark) {
        if let addend = mark.addend { add(addend) }
    }

    private mutating func add(_ addend: Addend) {
        add(addend.number, tenths: addend.tenths, sharedBy: addend.sharers)
        // All attempts together are one mark.
        if addend.sharers > 1, addend.attempt > 1, addend.tenths > 0 { count -= 1 }
    }

    /// Adds a mark with a weight in tenths.
    ///
    /// - Parameter sharers: how many marks, one to three, share that weight equally.
    mutating func add(_ mark: Int, tenths: Int, sharedBy sharers: Int = 1) {
        guard tenths > 0 else { return }
        if sharers > 1, unit == 1 { (sum, weights, unit) = (sum * 6, weights * 6, 6) }
        sum += mark * tenths * unit / sharers
        weights += tenths * unit / sharers
        count += 1
    }

    /// The exact average as text, sum over weights in tenths: `170/40`.
    var fraction: String { unit == 1 ? "\(sum)/\(weights)" : "\(Double(sum) / Double(unit))/\(Double(weights) / Double(unit))" }

    /// The average in hundredths; nil if no mark counts.
    ///
    /// It is rounded half up, but never up to a threshold that the fraction does not reach: 4.495 is 4.49.
    var hundredths: Int? {
        guard weights > 0 else { return nil }
        let rounded = (sum * 200 + weights) / (2 * weights)
        return thresholds.contains(rounded) && !reaches(rounded) ? rounded - 1 : rounded
    }

    /// Returns whether the exact, unrounded average is at least `hundredths`.
    func reaches(_ hundredths: Int) -> Bool { weights > 0 && sum * 100 >= hundredths * weights }

    /// Returns the rounded average as text, `4,25`; nil if no mark counts.
    package func text(_ language: Language) -> String? { hundredths.map { Self.text(hundredths: $0, language) } }

    static func text(hundredths: Int, _ language: Language) -> String {
        let (whole, rest) = hundredths.quotientAndRemainder(dividingBy: 100)
        return "\(whole)\(language == .russian ? "," : ".")\(rest < 10 ? "0" : "")\(rest)"
    }
}

extension Average {

    /// A weight divided into equal parts, as text: `1,5`, `0,33`.
    static func weight(_ tenths: Int, by parts: Int, _ language: Language) -> String {
        tenths % parts == 0
            ? language.text(tenths: tenths / parts) : text(hundredths: (tenths * 20 + parts) / (2 * parts), language)
    }

    /// The calculation written out: `(5 + 4 × 3) : (1 + 3) = 17 : 4 = 4,25`; nil where nothing counts.
    static func explanation(_ marks: [WorkMark], _ language: Language, by rules: AssessmentRules = AssessmentRules()) -> String? {
        explanation(of: marks.compactMap(\.addend), language, by: rules)
    }

    static func explanation(of addends: [Addend], _ language: Language, by rules: AssessmentRules) -> String? {
        let average = Average(of: addends, by: rules)
        guard let result = average.text(language) else { return nil }
        let counted: [Addend] = addends.filter { $0.tenths > 0 }
        if counted.count == 1 { return "\(counted[0].number)" }
        let shares: [String] = counted.map {
            $0.tenths == 10 * $0.sharers ? "1" : Self.weight($0.tenths, by: $0.sharers, language)
        }
        func weight(_ tenths: Int) -> String { Self.weight(tenths, by: average.unit, language) }
        let top: String = zip(counted, shares).map { $1 == "1" ? String($0.number) : "\($0.number) × \($1)" }
            .joined(separator: " + ")
        let bottom: String =
            shares.allSatisfy { $0 == "1" } ? "\(counted.count)" : "(" + shares.joined(separator: " + ") + ")"
        return "(\(top)) : \(bottom) = \(weight(average.sum)) : \(weight(average.weights)) = \(result)"
    }
}
