import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a week of the diary says about the pupil's place: his classes in that week, and his moves in it or soon after.
struct DiaryMoves: Sendable {
    private struct Move: Sendable {
        /// The first day in the new place.
        let day: Day
        /// The new class; nil when he leaves.
        let classID: UUID?
        let isToOtherSchool: Bool
    }

    /// For how many days after a present or future week a move is announced.
    private static let daysAhead: Int = 21

    /// His classes from Monday to Saturday, in the order of the days.
    private let classes: [UUID]
    private let moves: [Move]
    private let names: [UUID: ClassName]

    init(of child: ChildRecord, _ places: PupilPlaces?, week monday: Day, today: Day, in tx: borrowing Transaction) throws {
        let sunday: Day = monday + 6
        let last: Day = sunday < today ? sunday : sunday + Self.daysAhead
        classes = (places?.places(from: monday, to: sunday - 1) ?? []).map(\.classID).filter { $0 != child.id }
        moves = (monday...last).compactMap { day -> Move? in
            guard let place = places?.place(on: day), let before = places?.place(on: day - 1), place.classID != before.classID
            else { return nil }
            return Move(
                day: day, classID: place.classID == child.id ? nil : place.classID,
                isToOtherSchool: before.classID != child.id && before.schoolID != place.schoolID)
        }
        var names: [UUID: ClassName] = [:]
        if let own = child.classID { names[own] = child.className }
        let unknown: [UUID] = (classes + moves.compactMap(\.classID)).withoutRepeats.filter { names[$0] == nil }
        if !unknown.isEmpty {
            for record in try Directory.classes(unknown, in: tx) { names[record.id] = record.name }
        }
        self.names = names
    }

    /// The week's class, as in `7 «Б»` or `7 «Б» → 7 «А»`; empty if he has none.
    var heading: String { classes.compactMap { names[$0]?.description }.withoutRepeats.joined(separator: " → ") }

    /// Returns a sentence for each move. Another school is not named, because adults whom the family has invited read the diary too.
    func sentences(_ visit: Visit) -> [String] {
        moves.map { move in
            guard let classID = move.classID else { return Self.away(since: move.day, visit) }
            let day: String = visit.format.date(move.day, thisYear: visit.today.year)
            let name: String = names[classID]?.description ?? "…"
            return move.isToOtherSchool
                ? visit.tr("From %@ at another school, in %@", day, name) : visit.tr("From %@ in class %@", day, name)
        }
    }

    /// Returns the words for the days after a pupil's last day.
    static func away(since day: Day, _ visit: Visit) -> String {
        visit.tr("From %@ no longer a pupil of this school", visit.format.date(day, thisYear: visit.today.year))
    }
}
