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
        for mark in marks {
            let day = mark.day.adding(days: moveDays)
            guard first <= day, day <= last else { continue }
            let person = people(mark.user)
            guard person != nil || listed.contains(mark.user) else {
                strangers.append(mark)
                continue
            }
            let time = zone.date(day, mark.time).addingTimeInterval(TimeInterval(mark.second))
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
                    receivedAt: time.addingTimeInterval(1), sentAt: nil, isStored: true))
        }
        return (arrivals, strangers, ahead)
    }
}
