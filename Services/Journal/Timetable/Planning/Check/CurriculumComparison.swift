import Foundation

/// Compares the hours that a timetable gives each group with those of the curriculum.
///
/// A class's hours may be held in subgroups or with another class, and a subgroup's hours with its whole class.
struct CurriculumComparison {
    let index: WeekIndex
    let placement: WeekPlacement

    var findings: [WeekFinding] {
        index.week.classes.flatMap { schoolClass -> [WeekFinding] in
            let own: [SchoolWeek.Demand] = index.week.demands.filter { $0.classes.contains(schoolClass.id) }
            guard !own.isEmpty else { return [] }
            let demands: [String: [SchoolWeek.Demand]] = Dictionary(grouping: own, by: \.subject)
            let placed: [Int] = (index.lessonsOfClass[schoolClass.id] ?? []).filter { placement[$0] != nil }
            let lessons: [String: [Int]] = Dictionary(grouping: placed) { index[$0].subject }
            return Set(demands.keys).union(lessons.keys).sorted().flatMap { compare(lessons[$0] ?? [], with: demands[$0] ?? [], in: $0) }
        }
    }

    private func compare(_ lessons: [Int], with demands: [SchoolWeek.Demand], in subject: String) -> [WeekFinding] {
        let demanded: [UUID: [SchoolWeek.Demand]] = Dictionary(grouping: demands, by: \.group)
        let others: [Int] = lessons.filter { demanded[index[$0].group] == nil }
        let common: [Int] = others.filter { index[$0].division == nil }
        let parts: [[Int]] = Array(Dictionary(grouping: others.filter { index[$0].division != nil }) { index[$0].group }.values)
        func finding(_ held: [Int], _ classes: [UUID], expected: Double) -> WeekFinding? {
            let actual: Double = held.map { index[$0].weeklyHours }.reduce(0, +)
            guard abs(actual - expected) > 0.01 else { return nil }
            return WeekFinding(
                kind: .curriculumHours, lessons: held, classes: classes, subject: subject, actual: actual, expected: expected)
        }
        var found: [WeekFinding] = []
        var unplanned: [[Int]] = demands.isEmpty && !common.isEmpty ? parts + [common] : parts
        for (group, same) in demanded.sorted(by: { $0.key < $1.key }) {
            let held: [Int] = lessons.filter { index[$0].group == group } + common
            let isDivided: Bool = same[0].classes.contains(group) && !parts.isEmpty
            if isDivided { unplanned = [] }
            let hours: Double = same.map(\.hours).reduce(0, +)
            found += (isDivided ? parts : [[]]).compactMap { finding($0 + held, same[0].classes, expected: hours) }
        }
        return found + unplanned.filter { index[$0[0]].counts }.compactMap { finding($0, index[$0[0]].classes, expected: 0) }
    }
}
