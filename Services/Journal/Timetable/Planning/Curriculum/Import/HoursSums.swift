import Kernel

/// Adds up one class's hours from the top of a table, to compare them with its totals and to find those without a subject.
///
/// A total may begin at any heading or total above it. It may count subgroups once or each, and may leave out unnamed hours.
struct HoursSums {
    /// The hours that a heading states, and those that the rows below it have taken.
    private struct Part {
        let label: HoursLabel
        let line: Int
        let stated: Double
        var taken: Double = 0
    }

    private let schoolClass: String
    /// The sums so far: for a pupil and for all subgroups, and both again with the unnamed hours.
    private var sums: [Double] = [0, 0, 0, 0]
    /// The values that each sum had where a total may begin.
    private var starts: [Set<Double>] = [[0], [0], [0], [0]]
    private var part: Part?
    /// A row such as «Курсы по выбору», which is a heading if the next rows make its hours.
    private var choice: Part?
    /// The hours of each subgroup in the subjects whose subgroups have a row each.
    private var subgroups: [String: [String: Double]] = [:]
    private(set) var remainder: Double = 0
    private(set) var differences: [HoursDifference] = []

    init(of schoolClass: String) { self.schoolClass = schoolClass }

    /// - Parameter hours: of the class, or of each of its subgroups.
    mutating func add(_ hours: [Double], of subject: String, group: String = "") {
        var own: Double = hours.max() ?? 0
        if !group.isEmpty {
            let before: Double = subgroups[subject]?.values.max() ?? 0
            subgroups[subject, default: [:]][group, default: 0] += own
            own = max(0, (subgroups[subject]?[group] ?? 0) - before)
        }
        let all: Double = hours.reduce(0, +)
        sums = zip(sums, [own, all, own, all]).map { $0 + $1 }
        part?.taken += own
        choice?.taken += own
        if choice?.taken == choice?.stated { choice = nil }
    }

    /// Takes a row that is no subject.
    ///
    /// - Parameter hours: what its cell holds. A first grade's total may have one figure for each half of the year.
    mutating func pass(_ label: HoursLabel, hours: [Double], line: Int) {
        guard label != .note, label != .subject else { return }
        // A greater figure is a year's.
        let hours: [Double] = hours.filter { $0 > 0 && $0 < 200 }
        if label == .unnamed { endChoice() } else { endPart() }
        let isSum: Bool = hours.contains(where: agrees)
        if label == .total, let stated = hours.first, !isSum {
            let read: Double = starts[2].count > 64 ? sums[2] : nearest(to: stated)
            differences.append(HoursDifference(line: line, schoolClass: schoolClass, stated: stated, read: read))
        }
        beginSection()
        guard label != .total, let stated = hours.max(), !(label == .obligatory && isSum) else { return }
        if label == .unnamed {
            choice = Part(label: label, line: line, stated: stated)
        } else {
            part = Part(label: label, line: line, stated: stated)
        }
    }

    /// Lets a total begin here.
    mutating func beginSection() {
        for index in sums.indices { starts[index].insert(sums[index]) }
    }

    /// Whether the rows above make a figure.
    func agrees(_ stated: Double) -> Bool { sums.indices.contains { starts[$0].contains(sums[$0] - stated) } }

    /// Ends the part of the last heading, which a table's last row must do too.
    mutating func endPart() {
        endChoice()
        guard let ended = part else { return }
        part = nil
        let left: Double = ended.stated - ended.taken
        if ended.label == .extracurricular {
            addUnnamed(max(0, left))
        } else if ended.label == .ownPart, left >= 0, left <= Double(CurriculumItem.maximumHours) {
            addUnnamed(left)
            remainder += left
        } else if left != 0 {
            differences.append(HoursDifference(line: ended.line, schoolClass: schoolClass, stated: ended.stated, read: ended.taken))
        }
    }

    private func nearest(to stated: Double) -> Double {
        starts[2].map { sums[2] - $0 }.min { (abs($0 - stated), $0) < (abs($1 - stated), $1) } ?? 0
    }

    private mutating func endChoice() {
        guard let ended = choice else { return }
        choice = nil
        // The hours of a heading's part bound those that are left to choose.
        let left: Double = part.map { min(ended.stated, max(0, $0.stated - $0.taken)) } ?? ended.stated
        part?.taken += left
        addUnnamed(left)
        remainder += left
    }

    private mutating func addUnnamed(_ hours: Double) {
        sums[2] += hours
        sums[3] += hours
    }
}
