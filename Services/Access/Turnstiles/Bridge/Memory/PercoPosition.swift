import Kernel

/// How far the log of a PERCo-Web server has been published for one device (GA-5).
struct PercoPosition: Codable, Sendable, Equatable {
    /// One event of the log. A server that is restored or installed anew uses its numbers again, so the time belongs to the identity.
    struct Mark: Codable, Sendable, Hashable {
        let id: Int64
        /// The time in ISO 8601, school-local if it has no offset; nil if the row has no readable time.
        let at: String?
        let day: Day?
    }

    /// How many days a controller may be offline before the events that it hands in are no longer looked for.
    private static let lateDays: Int = 7
    /// The age of the oldest day whose readings Access still believes.
    private static let oldestDays: Int = Int(DeviceClock.oldestStored / 86_400) - 1

    /// The day on which the bridge first served the device.
    let firstDay: Day
    /// The event up to which the broker has confirmed all of the device's passages; nil until the log has shown an event.
    var last: Mark?

    /// Returns the first day to ask the server for. The server selects by an event's own time, which may be long before it was stored.
    func earliestDay(today: Day) -> Day {
        let wanted: Day = last.map { min($0.day ?? today, today) - Self.lateDays } ?? min(firstDay, today)
        return max(wanted, today - Self.oldestDays)
    }
}
