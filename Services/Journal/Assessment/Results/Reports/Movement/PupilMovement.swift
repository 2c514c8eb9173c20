import Directory
import Foundation
import Kernel

/// The numbers of pupils in a period: `atStart` + `arrived` − `left` = `atEnd`.
struct MovementCount: Sendable, Equatable {
    let atStart: Int
    let arrived: Int
    let left: Int
    let atEnd: Int
}

/// The arrivals in classes and the departures from them in a period (MV-7).
///
/// A pupil of a roster's first import has no first day, and so never counts as an arrival.
struct PupilMovement: Sendable {
    struct Move: Sendable, Equatable {
        let personID: UUID
        let classID: UUID
        let isArrival: Bool
        /// The pupil's first day in the class for an arrival, or his first day away for a departure.
        let day: Day
        /// The pupil's stay on the day before he arrived, or on his first day away; nil where it is not known.
        let other: ClassStay?
    }

    private let stays: SchoolStays
    /// The days that are counted, by class.
    let days: [UUID: CountedDays]

    /// - Parameter days: the days to count, by class.
    init(_ stays: SchoolStays, _ days: [UUID: CountedDays]) {
        self.stays = stays
        self.days = days
    }

    func atStart(of schoolClass: UUID) -> [UUID] { days[schoolClass].map { stays.pupils(of: schoolClass, on: $0.start) } ?? [] }

    func atEnd(of schoolClass: UUID) -> [UUID] { days[schoolClass].map { stays.pupils(of: schoolClass, on: $0.end) } ?? [] }

    /// Returns the moves into and out of `classes` taken together, unordered and without moves among them.
    func moves(of classes: [UUID]) -> [Move] {
        let inside = Set(classes)
        var moves: [Move] = []
        for stay in inside.flatMap({ stays.stays(in: $0) }) {
            for (day, isArrival) in [(stay.from, true), (stay.until.map { $0 + 1 }, false)] {
                guard let day, counts(day, in: stay.classID) else { continue }
                let other = stays.stay(of: stay.personID, on: isArrival ? day - 1 : day)
                if let other, inside.contains(other.classID), counts(day, in: other.classID) { continue }
                moves.append(Move(personID: stay.personID, classID: stay.classID, isArrival: isArrival, day: day, other: other))
            }
        }
        return moves
    }

    func count(of classes: [UUID]) -> MovementCount {
        let moves = moves(of: classes)
        return MovementCount(
            atStart: classes.reduce(0) { $0 + atStart(of: $1).count }, arrived: moves.count(where: \.isArrival),
            left: moves.count { !$0.isArrival }, atEnd: classes.reduce(0) { $0 + atEnd(of: $1).count })
    }

    private func counts(_ day: Day, in schoolClass: UUID) -> Bool { days[schoolClass].map { $0.start < day && day <= $0.end } ?? false }
}
