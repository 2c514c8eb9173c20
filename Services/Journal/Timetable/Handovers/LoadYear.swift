import Kernel

/// The days within which a load can be handed over: the year of the classes' present pupils, with its summer before.
///
/// The teachers of a later year are chosen with the change of year.
struct LoadYear: Sendable {
    let days: ClosedRange<Day>
    private let july: Day
    private let isTurnScheduled: Bool
    /// Whether the classes still have last year's pupils, whose timetable a change of year is about to end.
    private let isTurnAwaited: Bool

    init(_ calendar: SchoolCalendar, today: Day) {
        let running: Int = today.month >= 7 ? today.year : today.year - 1
        let year: Int = calendar.turns[running] == nil ? running : running + 1
        july = Day(year: year, month: 7, day: 1) ?? today
        let last: Day = Day(year: year + 1, month: 6, day: 30) ?? today
        days = min(calendar.turns[year - 1] ?? july, today)...max(last, today)
        isTurnScheduled = calendar.scheduledTurn?.year == year - 1
        isTurnAwaited =
            isTurnScheduled || calendar.awaitedTurns.contains(year - 1) && today < calendar.firstDay(ofYearWith: today)
    }

    /// Whether something of a class that began on a day belongs to last year, and ends with the awaited change.
    func isOutgoing(since day: Day?) -> Bool { isTurnAwaited && (day.map { $0 < july } ?? true) }

    /// Whether a line belongs to last year. A scheduled change has given each such line its end.
    func isOutgoing(_ line: TimetableLine) -> Bool {
        isOutgoing(since: line.from) && (!isTurnScheduled || line.until != nil)
    }
}
