import Foundation

/// One thing that a timetable breaks, and where.
struct WeekFinding: Codable, Sendable, Hashable {
    /// What is broken, the gravest first.
    enum Kind: String, Codable, Sendable, CaseIterable {
        case unplaced, teacherClash, roomClash, pupilClash, teacherBusy, blockedHour, travel, noBell, wrongRoom, pinMoved, tieBroken
        case dailyLimit, pupilWindow, lateStart, subjectRepeated
        case weeklyLimit, curriculumHours, outsideSchoolHours

        /// Whether a composed timetable must be free of it (TT-3). The others follow from the curriculum and the bells.
        var isRule: Bool { ![.weeklyLimit, .curriculumHours, .outsideSchoolHours].contains(self) }
    }

    var kind: Kind
    /// The indices of the lessons concerned.
    var lessons: [Int] = []
    var classes: [UUID] = []
    var teacher: UUID?
    var room: String?
    var subject: String?
    var weekday: Int?
    var number: Int?
    /// The lessons or minutes that the timetable has, where the finding compares two figures.
    var actual: Double = 0
    /// The figure that the norm or the curriculum gives.
    var expected: Double = 0
}

extension WeekFinding {
    /// What is broken and where, without the figures and lessons, which may differ from week to week and from pupil to pupil.
    var site: WeekFinding {
        var site: WeekFinding = self
        site.actual = 0
        if ![.unplaced, .pinMoved, .wrongRoom, .curriculumHours].contains(kind) { site.lessons = [] }
        return site
    }

    /// Keeps the worst finding of each site, and sorts them by gravity and then in the order of the week's lessons.
    static func merged(_ findings: [WeekFinding]) -> [WeekFinding] {
        let ranks: [Kind: Int] = Dictionary(zip(Kind.allCases, 0...)) { first, _ in first }
        func order(_ finding: WeekFinding) -> [Int] {
            [ranks[finding.kind] ?? 0, finding.weekday ?? 0, finding.number ?? 0] + finding.lessons
        }
        var places: [WeekFinding: Int] = [:]
        var kept: [WeekFinding] = []
        for (_, finding) in findings.map({ (order($0), $0) }).sorted(by: { $0.0.lexicographicallyPrecedes($1.0) }) {
            if let place = places[finding.site] {
                kept[place].actual = max(kept[place].actual, finding.actual)
                kept[place].lessons += Set(finding.lessons).subtracting(kept[place].lessons).sorted()
            } else {
                places[finding.site] = kept.count
                kept.append(finding)
            }
        }
        return kept
    }
}

extension WeekIndex {
    /// Returns a finding about some lessons and all their classes.
    func finding(
        _ kind: WeekFinding.Kind, _ lessons: [Int], at hour: SchoolWeek.Hour?, teacher: UUID? = nil, room: String? = nil
    ) -> WeekFinding {
        var seen: Set<UUID> = []
        let classes: [UUID] = lessons.sorted().flatMap { self[$0].classes }.filter { seen.insert($0).inserted }
        return WeekFinding(
            kind: kind, lessons: lessons.sorted(), classes: classes, teacher: teacher, room: room, weekday: hour?.weekday,
            number: hour?.number)
    }
}
