import Foundation
import Kernel
import Postgres

extension TerminalLog {
    /// Returns the log's users that were numbered by the device's allow-list.
    ///
    /// Only a ZKTeco terminal keeps them apart from its own:
    /// at any other, its user 901 would be taken for the child who is 901 in the list.
    func listUsers(at device: Device, in tx: borrowing Transaction) throws -> Set<String> {
        guard device.settings.make == .zkTeco else { return [] }
        let numbered = Set(marks.map(\.user)).compactMap { user in device.listUser(user).map { (user: user, number: $0) } }
        let cards = try AllowList.cards(ofUsers: numbered.map(\.number), school: device.schoolID, in: tx)
        return Set(numbered.filter { cards[$0.number] != nil }.map(\.user))
    }

    /// Converts the log's marks to readings, setting apart those of unknown users and those dated in the future.
    ///
    /// - Parameters:
    ///   - people: returns the person for a number of the terminal's own users.
    ///   - listed: users that stand for a card, which is judged as it was at the time of the mark.
    ///   - moveDays: days to add to every date.
    func readings(
        of device: Device, whose people: (String) -> UUID?, listed: Set<String>, in zone: SchoolZone, movedBy moveDays: Int = 0,
        from first: Day = Day(daysSince1970: 0), until last: Day = Day(daysSince1970: 60_000), at now: Date
    ) -> (arrivals: [RecordReadings.Arrival], strangers: [Mark], ahead: [Mark]) {
        var arrivals: [RecordReadings.Arrival] = []
        var strangers: [Mark] = []
        var ahead: [Mark] = []
        let times: [Date] = marks.map { zone.date($0.day.adding(days: moveDays), $0.time).addingTimeInterval(TimeInterval($0.second)) }
        let places: [Int: BatchClock.Place] = Self.places(among: times, in: zone, at: now)
        for (index, mark) in marks.enumerated() {
            let time: Date = places[index]?.anchor ?? times[index]
            let day: Day = places[index] == nil ? mark.day.adding(days: moveDays) : zone.day(of: time)
            guard first <= day, day <= last else { continue }
            let person = people(mark.user)
            guard person != nil || listed.contains(mark.user) else {
                strangers.append(mark)
                continue
            }
            guard time <= now else {
                ahead.append(mark)
                continue
            }
            arrivals.append(
                RecordReadings.Arrival(
                    reading: Reading(
                        device: device.name, key: "\(mark.user)@\(mark.day)T\(mark.time):\(mark.second)", deviceTime: time, card: nil,
                        cardText: mark.user, direction: device.settings.way(mark.direction), person: person,
                        user: person == nil ? mark.user : nil),
                    // A stored log is as old as it is: it is believed wherever the clock had its power.
                    receivedAt: time.addingTimeInterval(1), sentAt: nil, isStored: true, place: places[index]))
        }
        return (arrivals, strangers, ahead)
    }

    /// Returns the places of the marks with an implausible time that stand between two marks of one day, by index.
    private static func places(among times: [Date], in zone: SchoolZone, at now: Date) -> [Int: BatchClock.Place] {
        let today: Day = zone.day(of: now)
        let plausible: [Date?] = times.map { $0 <= now && LogAges.age(of: zone.day(of: $0), today: today) != nil ? $0 : nil }
        var places: [Int: BatchClock.Place] = [:]
        for run in LogAges.gaps(in: plausible) where run.lowerBound > 0 && run.upperBound < times.count {
            let previous: Date = times[run.lowerBound - 1]
            let next: Date = times[run.upperBound]
            guard previous <= next, zone.day(of: previous) == zone.day(of: next) else { continue }
            let shown: [Date?] = times[run].map(Optional.some)
            for (index, lead) in zip(run, BatchClock.leads(of: shown[...], within: next.timeIntervalSince(previous), isFollowed: true)) {
                places[index] = BatchClock.Place(anchor: next, lead: lead)
            }
        }
        return places
    }
}
