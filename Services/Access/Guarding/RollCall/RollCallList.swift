import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a phone caches for an alarm: the school's people and the running roll call. Times are Unix milliseconds.
struct RollCallList: Codable, Sendable {
    struct Somebody: Codable, Sendable {
        let id: String
        let name: String
        let isInside: Bool
        let leftAt: Int64?
        /// True if the viewer may not know where this person is; `isInside` means nothing then.
        var isWithheld: Bool?
    }

    struct Group: Codable, Sendable {
        let id: String
        let name: String
        let people: [Somebody]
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
        /// True if the gates knew of nobody at the start; a phone then expects everybody until the end.
        var expectsEverybody: Bool?
    }

    /// A roll call that has just been ended.
    struct Ended: Codable, Sendable {
        let endedAt: Int64
        let address: String
    }

    let school: String
    let reader: String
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
}

extension RollCallList {
    init(of school: SchoolRecord, for visit: Visit, in tx: borrowing Transaction) throws {
        /// Converts to Unix milliseconds, rounded up so that a start made after learning of an end is never before it.
        func milliseconds(_ date: Date) -> Int64 { Int64((date.timeIntervalSince1970 * 1000).rounded(.up)) }
        self.school = school.id.text
        reader = visit.viewer.personID.text
        now = milliseconds(visit.now)
        (longest, lead) = (Int64(RollCall.longest * 1000), Int64(RollCall.lead * 1000))
        mayEnd = try Directory.workplaces(of: visit.viewer, .endRollCall, in: tx).contains(school.id)
        let classes = try Directory.roles(of: visit.viewer.personID, in: tx).filter { $0.schoolID == school.id }.compactMap(\.classID)
        own = try Directory.classes(classes, in: tx).filter { !$0.hasEnded }.map(\.name).min().map(Roll.id(of:))
        let last = try RollCall.all(at: school.id, in: tx).last
        let isAlarm = try FireMode.isOn(school: school.id, in: tx) || last?.isRunning(at: visit.now) == true
        let sight = try RollSight(of: visit.viewer, at: school.id, on: school.zone.day(of: visit.now), isAlarm: isAlarm, in: tx)
        groups = try Roll(of: school, for: visit, in: tx).groups.compactMap { group in
            let people = group.people.compactMap { one -> Somebody? in
                guard sight.includes(one.id) else {
                    return one.isGuest ? nil : Somebody(id: one.id.text, name: one.name, isInside: false, leftAt: nil, isWithheld: true)
                }
                return Somebody(id: one.id.text, name: one.name, isInside: one.isInside, leftAt: one.leftAt.map(milliseconds))
            }
            return people.isEmpty ? nil : Group(id: group.id, name: group.name, people: people)
        }
        guard let last, visit.now < last.beganAt + RollCall.longest else {
            (call, ended) = (nil, nil)
            return
        }
        let address = Routes.address("/access/roll-calls/{call}", last.id)
        if let endedAt = last.endedAt {
            (call, ended) = (nil, Ended(endedAt: milliseconds(endedAt), address: address))
        } else {
            let ticks = try last.ticks(at: school.id, in: tx).map { Tick(id: $0.id.text, person: $0.person.text, name: $0.typedName) }
            call = Call(
                start: last.id.text, starts: last.starts.map(\.text), beganAt: milliseconds(last.beganAt), ticks: ticks,
                address: address, expectsEverybody: try Roll.wasEmpty(at: last, of: school, in: tx) ? true : nil)
            ended = nil
        }
    }
}
