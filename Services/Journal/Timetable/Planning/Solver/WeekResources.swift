import Foundation

/// Which activities compete for the same pupils, teachers and rooms.
///
/// FET knows one week. Where weeks alternate, each of these therefore appears once for every week in which its activities differ.
struct WeekResources: Sendable {
    /// The activities of the pupils of a class who attend the same subgroups.
    struct Track: Sendable, Hashable {
        let counted: [Int]
        let uncounted: [Int]
    }

    struct ClassActivities: Sendable {
        let schoolClass: SchoolWeek.SchoolClass
        let members: [Int]
        let tracks: [Track]
        /// The activities of one subject that one group attends.
        let subjects: [[Int]]
    }

    /// A teacher, or a room that takes one lesson at a time.
    struct Exclusive: Sendable, Hashable {
        let teacher: UUID?
        let members: [Int]
    }

    /// Rooms of which some activities need any one.
    struct RoomPool: Sendable, Hashable {
        let capacity: Int
        /// An activity is listed once for each room that it needs.
        let members: [Int]
    }

    let classes: [ClassActivities]
    let exclusives: [Exclusive]
    let pools: [RoomPool]

    init(_ activities: WeekActivities) {
        let index: WeekIndex = activities.index
        classes = index.week.classes.map { Self.activities(of: $0, activities) }
        var teachers: [Exclusive] = []
        var rooms: [RoomPool] = []
        for week in index.cycle {
            let held: [[Int]] = activities.all.map { $0.taught.filter { week.holds[$0] } }
            var own: [UUID: [Int]] = [:]
            for (activity, lessons) in held.enumerated() {
                for teacher in Set(lessons.flatMap { index[$0].teachers }) { own[teacher, default: []].append(activity) }
            }
            teachers += own.sorted { $0.key < $1.key }.map { Exclusive(teacher: $0.key, members: $0.value) }
            rooms += Self.pools(of: held, activities)
        }
        let single: [Exclusive] = rooms.filter { $0.capacity <= 1 }.map { Exclusive(teacher: nil, members: $0.members.withoutRepeats) }
        exclusives = (teachers + single).withoutRepeats
        pools = rooms.filter { $0.capacity > 1 }.withoutRepeats
    }

    private static func activities(of schoolClass: SchoolWeek.SchoolClass, _ activities: WeekActivities) -> ClassActivities {
        let index: WeekIndex = activities.index
        let members: [Int] = activities.all.indices.filter { activities[$0].classes.contains(schoolClass.id) }
        let pupils: [PupilTrack] = PupilTrack.all(of: schoolClass, index)
        func holding(_ lessons: [Int]) -> [Int] { members.filter { activities[$0].lessons.contains(where: lessons.contains) } }
        var tracks: [Track] = []
        var subjects: [[Int]] = []
        for week in index.cycle {
            let held: [Int] = (index.lessonsOfClass[schoolClass.id] ?? []).filter { week.holds[$0] }
            // A group that none of the class's pupils attends must still keep clear of its other lessons.
            let unattended: [Int] = held.filter { lesson in !pupils.contains { $0.mayAttend(lesson) } }
            for track in pupils {
                let attended: [Int] = held.filter(track.mayAttend)
                let counted: [Int] = holding(attended.filter { index[$0].counts })
                tracks.append(Track(counted: counted, uncounted: holding(attended + unattended).filter { !counted.contains($0) }))
            }
            for same in held.grouped(by: { index.subjects[$0] }) {
                let common: [Int] = same.filter { index.divisions[$0] == nil }
                subjects += same.grouped { index[$0].group }.map { holding($0 + common) }
            }
        }
        return ClassActivities(schoolClass: schoolClass, members: members, tracks: tracks.withoutRepeats, subjects: subjects.withoutRepeats)
    }

    /// Returns a pool for each choice of rooms, and one for each choice joined with those that overlap it.
    private static func pools(of held: [[Int]], _ activities: WeekActivities) -> [RoomPool] {
        let index: WeekIndex = activities.index
        func needs(_ lesson: Int) -> [Set<String>] {
            let given: [Set<String>] = (activities.fixed[lesson]?.rooms ?? []).map { [$0] }
            return given.isEmpty && !index[lesson].roomChoices.isEmpty ? [Set(index[lesson].roomChoices)] : given
        }
        var claims: [Set<String>: [Int]] = [:]
        for (activity, lessons) in held.enumerated() {
            for meeting in lessons.grouped(by: { index[$0].meeting == nil ? [$0, nil] : [nil, index[$0].meeting] }) {
                for rooms in Set(meeting.flatMap(needs)) { claims[rooms, default: []].append(activity) }
            }
        }
        let choices: [Set<String>] = claims.keys.sorted { $0.sorted().lexicographicallyPrecedes($1.sorted()) }
        let joined: [Set<String>] = choices.map { rooms in Set(choices.filter { !$0.isDisjoint(with: rooms) }.joined()) }
        return (choices + joined).withoutRepeats.map { rooms in
            RoomPool(
                capacity: rooms.map { index.week.roomCapacities[$0] ?? 1 }.reduce(0, +),
                members: claims.filter { $0.key.isSubset(of: rooms) }.flatMap(\.value).sorted())
        }
    }
}
