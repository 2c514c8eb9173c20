import Foundation
import Kernel

extension TerminalLog {
    /// The marks as readings of a device, and what becomes of none of them.
    ///
    /// - Parameters:
    ///   - people: by the numbers of the terminal's users.
    ///   - moveDays: days to add to every date.
    func readings(
        of device: String, whose people: (String) -> UUID?, in zone: SchoolZone, movedBy moveDays: Int = 0,
        from first: Day = Day(daysSince1970: 0), until last: Day = Day(daysSince1970: 60_000), at now: Date
    ) -> (arrivals: [RecordReadings.Arrival], strangers: [Mark], ahead: [Mark]) {
        var (arrivals, strangers, ahead): ([RecordReadings.Arrival], [Mark], [Mark]) = ([], [], [])
        for mark in marks {
            let day = mark.day.adding(days: moveDays)
            guard first <= day, day <= last else { continue }
            guard let person = people(mark.user) else {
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
                        device: device, key: "\(mark.user)@\(mark.day)T\(mark.time):\(mark.second)", deviceTime: time, card: nil,
                        cardText: mark.user, direction: mark.direction, person: person),
                    // A stored log is as old as it is: it is believed wherever the clock had its power.
                    receivedAt: time.addingTimeInterval(1), sentAt: nil, isStored: true))
        }
        return (arrivals, strangers, ahead)
    }
}
