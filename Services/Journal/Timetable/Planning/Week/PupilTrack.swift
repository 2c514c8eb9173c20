import Foundation

/// The lessons of those pupils of a class who attend the same subgroups.
struct PupilTrack: Sendable, Hashable {
    /// The lessons that they attend for certain.
    private var certain: Set<Int> = []
    /// The lessons of divisions in which their group is unknown.
    private var possible: Set<Int> = []

    /// Returns the distinct tracks of a class; a single one while nobody is placed in a subgroup.
    static func all(of schoolClass: SchoolWeek.SchoolClass, _ index: WeekIndex) -> [PupilTrack] {
        let divided: [Int?: [Int]] = Dictionary(grouping: index.lessonsOfClass[schoolClass.id] ?? []) { index.divisions[$0] }
        var found: [PupilTrack] = []
        for own in schoolClass.pupilSets.isEmpty ? [[]] : schoolClass.pupilSets {
            var track: PupilTrack = PupilTrack(certain: Set(divided[nil] ?? []))
            for (division, lessons) in divided where division != nil {
                let groups: Set<UUID> = Set(lessons.map { index[$0].group })
                if !groups.isDisjoint(with: own) {
                    track.certain.formUnion(lessons.filter { own.contains(index[$0].group) })
                } else if groups.count > 1 || groups.isDisjoint(with: index.filledGroups) {
                    track.possible.formUnion(lessons)
                }
            }
            if !found.contains(track) { found.append(track) }
        }
        return found
    }

    func mayAttend(_ lesson: Int) -> Bool { certain.contains(lesson) || possible.contains(lesson) }

    /// Adds up what one of these pupils has of some hours. A pupil has one lesson in a slot, and one group of each division.
    ///
    /// - Parameter weight: what one hour of a lesson adds.
    func load<Slot: Hashable>(of hours: [(lesson: Int, slot: Slot)], _ index: WeekIndex, weight: (Int) -> Int = { _ in 1 }) -> Int {
        var bySlot: [Slot: Int] = [:]
        var byDivision: [Int?: [UUID: Int]] = [:]
        var sum: Int = 0
        for (lesson, slot) in hours where mayAttend(lesson) {
            let added: Int = weight(lesson)
            bySlot[slot] = max(bySlot[slot] ?? 0, added)
            if certain.contains(lesson) {
                sum += added
            } else {
                byDivision[index.divisions[lesson], default: [:]][index[lesson].group, default: 0] += added
            }
        }
        return min(bySlot.values.reduce(0, +), byDivision.values.reduce(sum) { $0 + ($1.values.max() ?? 0) })
    }
}
