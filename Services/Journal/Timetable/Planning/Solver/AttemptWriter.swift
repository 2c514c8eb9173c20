import Foundation

/// Writes an attempt as a file for FET.
///
/// FET refuses a whole file in which it can count a contradiction. So pinned lessons widen the limits that they break, and lessons for
/// which there are too few hours are left out.
struct AttemptWriter {
    /// The weight of what FET should give up only after many tries.
    static let reluctance: Double = 99
    /// The weight of what FET should give up after a few tries.
    static let preference: Double = 95

    let activities: WeekActivities
    let resources: WeekResources
    /// The slots of the days that the file has.
    let shown: Set<Int>
    /// The weekday of each activity's accepted slot, whether or not the file has that day.
    let acceptedWeekdays: [Int?]
    var attempt: ComposerAttempt
    var random: ComposerRandom
    var file: FETFile
    /// The slots at which each activity could begin, whether or not it is free in this attempt.
    var starts: [Set<Int>]
    /// Those of them that need no concession.
    var strictStarts: [Set<Int>]
    /// The starts that would give pupils a drawback. They stay open to the teachers, so that FET counts them as windows.
    var barred: [Int: Set<Int>] = [:]
    /// The slots that the teachers and pupils of each activity leave open in the file.
    private var implied: [Int: Set<Int>] = [:]

    var grid: SlotGrid { activities.grid }
    var norms: WeekNorms { activities.index.week.norms }

    init(_ asked: ComposerAttempt, _ activities: WeekActivities, _ resources: WeekResources, seed: UInt64) {
        self.activities = activities
        self.resources = resources
        attempt = asked
        random = ComposerRandom(state: seed)
        let grid: SlotGrid = activities.grid
        let days: [Int] = grid.weekdays.indices.filter { asked.weekdays?.contains(grid.weekdays[$0]) ?? true }
        shown = Set(days.flatMap { $0 * grid.width..<($0 + 1) * grid.width })
        acceptedWeekdays = zip(activities.all, asked.accepted).map { ($0.pinned ?? $1).map(grid.weekday) }
        file = FETFile(days: days, width: grid.width)
        strictStarts = activities.all.map(\.wishedStarts)
        starts = asked.concessions.contains(.wishes) ? activities.all.map(\.starts) : strictStarts
        for tie in activities.ties where !attempt.free.isDisjoint(with: tie) { attempt.free.formUnion(tie) }
        for (member, activity) in activities.all.enumerated() where activity.pinned != nil {
            attempt.accepted[member] = activity.pinned
            attempt.free.remove(member)
        }
        attempt.accepted = attempt.accepted.map { $0.flatMap { shown.contains($0) ? $0 : nil } }
        let tracks: [OpenTrack] = resources.classes.flatMap { openTracks(of: $0) }
        for case (let member, let slot?) in attempt.accepted.enumerated() { starts[member].insert(slot) }
        leaveOutSurplus(of: tracks.flatMap { [$0.counted, $0.counted + $0.uncounted] } + resources.exclusives.map(\.members))
        let members: [Int] = included(Array(starts.indices))
        for member in members { file.addActivity(member, length: activities[member].length) }
        for track in tracks { write(track) }
        for own in resources.classes { spreadSubjects(of: own) }
        for own in resources.classes where asked.sparedClasses.contains(own.schoolClass.id) { writeOrder(of: own) }
        for day in attempt.lightDays where days.count > 1 && asked.weekdays?.contains(day.weekday) != false {
            for (members, most) in day.limits {
                let slots: [Int] = usableSlots(of: included(members)).filter { grid.weekday(of: $0) == day.weekday }.sorted()
                limit(members, in: slots, to: most, isNew: day.aim == .certain)
            }
        }
        for exclusive in resources.exclusives { write(exclusive) }
        writeRoomPools()
        separateVacancies()
        hastenClassTeachers()
        for tie in activities.ties.map(included) where tie.count > 1 { file.startTogether(tie) }
        for member in members { writeStarts(of: member) }
    }

    /// Returns those of some activities that are in the file.
    func included(_ members: [Int]) -> [Int] { members.filter { attempt.accepted[$0] != nil || attempt.free.contains($0) } }

    func hours(of members: [Int]) -> Int { members.reduce(0) { $0 + activities[$1].length } }

    func acceptedSlots(of members: [Int]) -> Set<Int> { Set(members.flatMap { activities.filled(by: $0, from: attempt.accepted[$0]) }) }

    /// Returns every slot that one of some activities could fill.
    func usableSlots(of members: [Int]) -> Set<Int> {
        members.reduce(into: []) { found, member in
            found.formUnion(starts[member])
            if activities[member].length > 1 { found.formUnion(starts[member].flatMap { activities.filled(by: member, from: $0) }) }
        }
    }

    /// Returns the included activities without the fixed ones that clash with another fixed one; none if all are fixed.
    func competing(_ members: [Int]) -> [Int] {
        guard !attempt.free.isDisjoint(with: members) else { return [] }
        var taken: Set<Int> = []
        return included(members).sorted { activities[$0].length > activities[$1].length }.filter { member in
            attempt.free.contains(member)
                || activities.filled(by: member, from: attempt.accepted[member]).allSatisfy { taken.insert($0).inserted }
        }
    }

    /// Notes that the file keeps some activities within some slots, which spares most activities a long list of their own.
    mutating func noteOpen(_ open: Set<Int>, for members: [Int]) {
        for member in members where attempt.free.contains(member) { implied[member] = implied[member]?.intersection(open) ?? open }
    }

    /// Limits how many of some slots some activities fill. Only those that cannot move widen a new limit.
    mutating func limit(_ members: [Int], in slots: [Int], to most: Int, isNew: Bool = false) {
        guard most < min(slots.count, hours(of: included(members))), !slots.isEmpty, !attempt.free.isDisjoint(with: members) else { return }
        let taken: Set<Int> = acceptedSlots(of: members.filter { !isNew || !attempt.free.contains($0) })
        file.limit(included(members), in: slots, toSlots: max(most, taken.intersection(slots).count))
    }

    private mutating func leaveOutSurplus(of rivals: [[Int]]) {
        attempt.free = attempt.free.filter { !starts[$0].isEmpty }
        for members in rivals {
            for member in members.filter({ attempt.accepted[$0] == nil }).shuffled(using: &random) {
                let own: [Int] = competing(members)
                guard hours(of: own) > usableSlots(of: own).count else { break }
                attempt.free.remove(member)
            }
        }
    }

    private mutating func writeStarts(of member: Int) {
        guard attempt.free.contains(member) else {
            if let slot = attempt.accepted[member] { file.start(member, in: [slot]) }
            return
        }
        var own: Set<Int> = starts[member]
        let good: Set<Int> = own.subtracting(barred[member] ?? [])
        if !good.isEmpty, good != own {
            if attempt.accepted[member] == nil { file.start(member, in: good.sorted(), weight: Self.preference) } else { own = good }
        }
        let strict: Set<Int> = own.intersection(strictStarts[member])
        if implied[member] != own { file.start(member, in: own.sorted()) }
        if !strict.isEmpty, strict != own, attempt.accepted[member] == nil {
            file.start(member, in: strict.sorted(), weight: Self.reluctance)
        }
        if member < attempt.preferred.count, let slot = attempt.preferred[member], own.contains(slot), own.count > 1 {
            file.start(member, in: [slot], weight: Self.preference)
        }
    }
}
