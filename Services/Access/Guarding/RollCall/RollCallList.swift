import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a phone caches for an alarm: the school's people and the running roll call. Times are Unix milliseconds.
///
/// At a school with several buildings, the list's own fields describe the viewer's usual building.
struct RollCallList: Codable, Sendable {
    struct Somebody: Codable, Sendable {
        let id: String
        let name: String
        let isInside: Bool
        let leftAt: Int64?
        /// True if the viewer may not know where this person is; `isInside` means nothing then.
        var isWithheld: Bool?
        /// The hours in which lessons place the person here, where no gate can tell.
        var hours: [Hours]?
        /// The hours in which a sighting or a doubt places the person here, or those of the roll call that he has begun.
        var seen: Hours?
        /// The evidence by which the person is expected.
        var reason: String?
        /// True if `leftAt` must not be shown, because the exit's time is unknown.
        var isExitUntimed: Bool?
    }

    struct Hours: Codable, Sendable {
        let from: Int64
        /// The end, which is not included.
        let until: Int64
    }

    struct Group: Codable, Sendable {
        let id: String
        let name: String
        let people: [Somebody]
    }

    /// A lesson or meeting of the viewer. It has either `group` or `people`.
    struct Taught: Codable, Sendable {
        let from: Int64
        /// The end, which is not included.
        let until: Int64
        let name: String
        /// The ID of the group of a whole class.
        let group: String?
        /// The IDs of the members of a subgroup, a club or an extended-day group.
        let people: [String]?
    }

    struct Tick: Codable, Sendable {
        let id: String
        let person: String
        /// The typed name of somebody who is on no list.
        let name: String?
    }

    struct Call: Codable, Sendable {
        let start: String
        /// The IDs of all the roll call's starts; a phone may have ticks for any of them.
        let starts: [String]
        let beganAt: Int64
        let ticks: [Tick]
        /// The URL of the roll call's result.
        let address: String
        /// True if gates and lessons knew of nobody at the start; a phone then expects everybody until the end.
        var expectsEverybody: Bool?
    }

    /// A roll call that has just been ended.
    struct Ended: Codable, Sendable {
        let endedAt: Int64
        let address: String
    }

    /// The people and the roll call of one building.
    struct Building: Codable, Sendable {
        let building: String
        let buildingName: String?
        let groups: [Group]
        var call: Call?
        var ended: Ended?
        /// True if no working gate counts the people, so that only lessons say who is expected.
        var isByLessons: Bool?
        /// The viewer's lessons and meetings of today in this building; nil for none.
        var taught: [Taught]?
    }

    let school: String
    let reader: String
    /// The viewer's session and its expiry, by which a phone decides how long it may keep the list.
    let session: String
    let sessionEnds: Int64?
    let now: Int64
    /// `RollCall.longest` and `RollCall.lead`, which a phone applies by itself while it is offline.
    let longest: Int64
    let lead: Int64
    let mayEnd: Bool
    /// The ID of the group of the viewer's own class.
    let own: String?
    let groups: [Group]
    let call: Call?
    let ended: Ended?
    let isByLessons: Bool?
    let taught: [Taught]?
    /// The ID of the building; nil, like the next two fields, at a school with one.
    let building: String?
    let buildingName: String?
    let otherBuildings: [Building]?
}

extension RollCallList {
    /// Converts to Unix milliseconds, rounded up so that a start made after learning of an end is never before it.
    private static func milliseconds(_ date: Date) -> Int64 { Int64((date.timeIntervalSince1970 * 1000).rounded(.up)) }

    init(of school: SchoolRecord, for visit: Visit, in tx: borrowing Transaction) throws {
        self.school = school.id.text
        reader = visit.viewer.personID.text
        session = visit.viewer.sessionID.text
        sessionEnds = visit.sessionEnds.map(Self.milliseconds)
        now = Self.milliseconds(visit.now)
        (longest, lead) = (Int64(RollCall.longest * 1000), Int64(RollCall.lead * 1000))
        mayEnd = try Directory.workplaces(of: visit.viewer, .endRollCall, in: tx).contains(school.id)
        let classes = try Directory.roles(of: visit.viewer.personID, in: tx).filter { $0.schoolID == school.id }.compactMap(\.classID)
        own = try Directory.classes(classes, in: tx).filter { !$0.hasEnded }.map(\.name).min().map(Roll.id(of:))
        try tx.prefetch([
            RollCall.query(at: school.id), FireMode.isOnQuery(school: school.id), ExpectedByLessons.gatesQuery(of: school, at: visit.now),
        ])
        let calls: [RollCall] = try RollCall.all(at: school.id, in: tx)
        let isAlarm: Bool = try FireMode.isOn(school: school.id, in: tx) || calls.contains { $0.isRunning(at: visit.now) }
        let sight = try RollSight(of: visit.viewer, at: school.id, on: school.zone.day(of: visit.now), isAlarm: isAlarm, in: tx)
        let unwatched: [UUID: ExpectedByLessons.Reason] = try ExpectedByLessons.unwatchedBuildings(of: school, at: visit.now, in: tx)
        let usual: UUID = try RollCallSchool.usualBuilding(of: visit.viewer.personID, at: school, now: visit.now, in: tx)
        var taughtToday: [TaughtGroup]?
        var today: ExpectedByLessons?
        var seenToday: ExpectedBySightings?
        var parts: [Building] = []
        for id in [usual] + school.buildings.map(\.id).filter({ $0 != usual }) {
            let last: RollCall? = calls.last { $0.concerns(id, of: school) && visit.now < $0.beganAt + RollCall.longest }
            let running: RollCall? = last?.endedAt == nil ? last : nil
            if running == nil, today == nil {
                today = try ExpectedByLessons(at: school, visit.now, in: tx)
                seenToday = try ExpectedBySightings(at: school, visit.now, in: tx)
            }
            let byLessons: [UUID: ExpectedByLessons.Entry] = try running?.expected(at: school.id, in: tx) ?? today?.people[id] ?? [:]
            let ticks: [RollCallTick] = try running?.ticks(at: school.id, in: tx) ?? []
            let roll: Roll = try Roll(
                of: school, building: school.buildings.isEmpty ? nil : running.map(\.building) ?? id, byLessons: byLessons,
                sighted: running?.sighted(at: school, now: visit.now, in: tx) ?? seenToday?.people[id] ?? [:],
                call: running, ticked: Set(ticks.filter { $0.typedName == nil }.map(\.person)), for: visit, in: tx)
            var part: Building = Building(
                building: id.text, buildingName: school.nameOfBuilding(id), groups: Self.groups(of: roll, sight, school.zone, for: visit))
            if unwatched[id] != nil || byLessons.values.contains(where: { $0.reason != .noCard }) { part.isByLessons = true }
            // The roll has read the staff by now, and the teacher among them.
            taughtToday = try taughtToday ?? TaughtGroup.today(of: visit.viewer.personID, at: school, now: visit.now, in: tx)
            // Where a working gate would have shown her entry, the timetable does not lead her phone into another building.
            if id == usual || unwatched[id] != nil { part.taught = Self.taught(taughtToday?.filter { $0.building == id } ?? []) }
            if let last {
                let address: String = Routes.address("/access/roll-calls/{call}", last.id)
                if let endedAt = last.endedAt {
                    part.ended = Ended(endedAt: Self.milliseconds(endedAt), address: address)
                } else {
                    let isUnknown: Bool = try byLessons.isEmpty && Roll.wasEmpty(at: last, of: school, in: tx)
                    part.call = Call(
                        start: last.id.text, starts: last.starts.map(\.text), beganAt: Self.milliseconds(last.beganAt),
                        ticks: ticks.map { Tick(id: $0.id.text, person: $0.person.text, name: $0.typedName) }, address: address,
                        expectsEverybody: isUnknown ? true : nil)
                }
            }
            parts.append(part)
        }
        (groups, call, ended, isByLessons) = (parts[0].groups, parts[0].call, parts[0].ended, parts[0].isByLessons)
        taught = parts[0].taught
        building = parts.count > 1 ? parts[0].building : nil
        buildingName = parts[0].buildingName
        otherBuildings = parts.count > 1 ? Array(parts.dropFirst()) : nil
    }

    private static func taught(_ groups: [TaughtGroup]) -> [Taught]? {
        guard !groups.isEmpty else { return nil }
        return groups.map { group in
            Taught(
                from: milliseconds(group.hours.lowerBound), until: milliseconds(group.hours.upperBound), name: group.name,
                group: group.wholeClass.map { Roll.id(of: $0) }, people: group.wholeClass == nil ? group.pupils.map(\.text) : nil)
        }
    }

    private static func groups(of roll: Roll, _ sight: RollSight, _ zone: SchoolZone, for visit: Visit) -> [Group] {
        func hours(_ range: Range<Date>) -> Hours { Hours(from: milliseconds(range.lowerBound), until: milliseconds(range.upperBound)) }
        return roll.groups.compactMap { group in
            let people = group.people.compactMap { one -> Somebody? in
                guard sight.includes(one.id) else {
                    return one.isGuest ? nil : Somebody(id: one.id.text, name: one.name, isInside: false, leftAt: nil, isWithheld: true)
                }
                return Somebody(
                    id: one.id.text, name: one.name, isInside: one.isInside, leftAt: one.leftAt.map(milliseconds),
                    hours: one.byLessons?.hours.map(hours), seen: (one.doubt?.hours ?? one.bySighting?.hours ?? one.begunCall).map(hours),
                    reason: one.reason(for: visit, zone), isExitUntimed: one.isExitUntimed ? true : nil)
            }
            return people.isEmpty ? nil : Group(id: group.id, name: group.name, people: people)
        }
    }
}
