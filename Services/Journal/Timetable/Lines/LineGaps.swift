import Foundation
import Kernel

/// Finds the empty hours that moving a weekly lesson would put before some pupil's last lesson of a day.
struct LineGaps {
    enum Kind: Sendable {
        case window, lateStart
    }

    private struct Gap: Hashable {
        let weekday: Int
        let number: Int
        let kind: Kind
    }

    /// The other lessons that some of its pupils have in one week of the cycle.
    private struct Track {
        let lines: [TimetableLine]
        /// The hours at which their class has bells, by weekday.
        let hours: [Int: [Int]]
    }

    private let line: TimetableLine
    private let tracks: [Track]
    /// The subjects before which a pause is no window.
    private let uncounted: Set<String>

    /// - Parameter counts: whether a subject belongs to the curriculum, and not to «внеурочная деятельность».
    init(_ line: TimetableLine, _ clashes: LineClashes, counts: (String) -> Bool) {
        let timetable: SchoolTimetable = clashes.timetable
        let others: [TimetableLine] = clashes.lines.filter { $0.id != line.id && $0.holds(on: clashes.first) }
        self.line = line
        uncounted = Set((others + [line]).map(\.subject)).filter { !counts($0) }
        tracks = timetable.classes(of: line.group).flatMap { home -> [Track] in
            let own: [TimetableLine] = others.filter { timetable.classes(of: $0.group).contains(home) }
            let hours: [Int: [Int]] = Dictionary(clashes.weekdays.map { ($0, clashes.hours(of: home, on: $0)) }) { $1 }
            // A subgroup without pupils may turn out to be anybody's.
            let filled: Set<UUID> = Set((own + [line]).map(\.group)).filter { clashes.members[$0] != nil }
            let pupils: Set<UUID> = Set(filled.flatMap { clashes.members[$0] ?? [] })
            let missed: Set<Set<UUID>> = Set(pupils.map { pupil in filled.filter { clashes.members[$0]?.contains(pupil) != true } })
            let cycle: Int = (own + [line]).map(\.weeks.text.count).reduce(1, max)
            let weeks: [Int] = (1...cycle).filter { line.weeks.holds(inWeek: $0) }
            return (missed.isEmpty ? [[]] : missed).filter { !$0.contains(line.group) }.flatMap { (groups: Set<UUID>) -> [Track] in
                weeks.map { week in Track(lines: own.filter { !groups.contains($0.group) && $0.weeks.holds(inWeek: week) }, hours: hours) }
            }
        }
    }

    /// Returns the worse kind of the gaps that the move adds; nil if it adds none.
    func gap(afterMovingTo weekday: Int, _ number: Int) -> Kind? {
        let added: [Kind] = tracks.flatMap { gaps($0, with: line.at(weekday, number)).subtracting(gaps($0, with: line)).map(\.kind) }
        return added.contains(.window) ? .window : added.first
    }

    private func gaps(_ track: Track, with line: TimetableLine) -> Set<Gap> {
        var gaps: Set<Gap> = []
        for (weekday, lines) in Dictionary(grouping: track.lines + [line], by: \.weekday) {
            let taken: Set<Int> = Set(lines.map(\.number))
            let counted: [Int] = lines.filter { !uncounted.contains($0.subject) }.map(\.number)
            guard let first = taken.min(), let last = counted.max() else { continue }
            for number in track.hours[weekday] ?? [] where number < last && !taken.contains(number) {
                gaps.insert(Gap(weekday: weekday, number: number, kind: number < first ? .lateStart : .window))
            }
        }
        return gaps
    }
}
