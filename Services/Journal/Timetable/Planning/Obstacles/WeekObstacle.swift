import Foundation

/// A reason why no timetable can keep every rule, found by counting before anything is composed (TT-5).
///
/// A week without an obstacle may still be impossible.
struct WeekObstacle: Codable, Sendable, Hashable {
    enum Kind: String, Codable, Sendable, CaseIterable {
        /// A class has more lessons than its bells and daily limits hold.
        case classOverfull
        /// At an hour that some classes must fill, the free teachers cannot take them all.
        case hourUnstaffed
        /// A class needs more lessons on a day than the teachers who come can give it.
        case dayUnfilled
        /// A teacher has more lessons than free hours.
        case teacherOverfull
        /// Some rooms have more lessons than hours.
        case roomsOverfull
        /// A subject needs more days than its teachers have.
        case tooFewDays
        /// No hour suits all classes and teachers of a lesson.
        case noHour
        /// Lessons that must stand at one hour need the same teacher, room or pupils.
        case tiedClash
        /// The pinned lessons break a rule among themselves.
        case pinned
    }

    var kind: Kind
    var classes: [UUID] = []
    var lessons: [Int] = []
    var teacher: UUID?
    var rooms: [String] = []
    var weekday: Int?
    /// The lesson numbers of the hours concerned, by the bells of the first class.
    var numbers: [Int] = []
    /// How many classes, lessons or days are needed.
    var needed: Int = 0
    /// How many of them there can be at most.
    var available: Int = 0
    /// The teachers whose wishes take part.
    var wishes: [UUID] = []
    /// The teachers whose individual lessons or clubs take part.
    var busy: [UUID] = []
    /// The rule that the pinned lessons break.
    var finding: WeekFinding?

    /// Returns the obstacles of a week, in the order of their kinds.
    static func all(in week: SchoolWeek) -> [WeekObstacle] {
        let index: WeekIndex = WeekIndex(week)
        var found: [WeekObstacle] = pins(in: week)
        let matching: StepBudget = StepBudget()
        let counting: StepBudget = StepBudget()
        for cycleWeek in index.cycle {
            let supply: WeekSupply = WeekSupply(index, in: cycleWeek)
            let counted: [WeekObstacle] =
                HourStaffing(supply: supply, steps: matching).obstacles + CapacityCounts(supply: supply, steps: counting).obstacles
            var known: Set<WeekObstacle> = Set(found.map { $0.site(index) })
            found += counted.filter { known.insert($0.site(index)).inserted }
        }
        return Kind.allCases.flatMap { kind in found.filter { $0.kind == kind } }
    }

    /// Returns the obstacle with the teachers of some blocked hours named.
    func blaming(_ blocks: [SchoolWeek.Block]) -> WeekObstacle {
        var named: WeekObstacle = self
        named.wishes = Set(blocks.filter(\.isWish).map(\.teacher)).sorted()
        named.busy = Set(blocks.filter { !$0.isWish }.map(\.teacher)).sorted()
        return named
    }

    /// Returns what stays the same for every lesson of a subject and in every week of a cycle.
    private func site(_ index: WeekIndex) -> WeekObstacle {
        var site: WeekObstacle = self
        (site.lessons, site.needed, site.available) = (lessons.map { index.subjects[$0] }, 0, 0)
        return site
    }

    private static func pins(in week: SchoolWeek) -> [WeekObstacle] {
        guard week.lessons.contains(where: { $0.pinned != nil }) else { return [] }
        return WeekCheck(week, WeekPlacement(places: week.lessons.map(\.pinned))).findings
            .filter { finding in
                finding.kind.isConflict || [.dailyLimit, .subjectRepeated].contains(finding.kind)
                    || finding.kind == .tieBroken && finding.lessons.count > 1
            }
            .map { WeekObstacle(kind: .pinned, classes: $0.classes, lessons: $0.lessons, finding: $0) }
    }
}
