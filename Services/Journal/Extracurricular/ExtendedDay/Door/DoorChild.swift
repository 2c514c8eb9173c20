import Directory
import Events
import Foundation
import Kernel

/// All that is known of one child at one meeting of an extended-day group, and what follows from it (AF-5, AF-8).
struct DoorChild: Sendable {
    enum State: String, Sendable { case expected, here, gone, away }

    struct Passage: Sendable {
        let id: UUID
        let at: Date
        let time: TimeOfDay
        let isEntering: Bool
        var isTimeUnknown: Bool = false
    }

    /// How many minutes after closing time the exit of a child who is still in the group raises an alarm.
    private static let minutesAfterClosing: Int = 120

    let record: ChildRecord
    /// The meeting's hours; nil for a meeting outside the group's weekly hours.
    let hours: WeeklyTime?
    /// His cell in the lessons' journal, which alone says whether he was absent.
    var cell: CellEntry = .empty
    /// Whether attendance was taken in the gradebook or on the keypad.
    var isCalled: Bool = false
    /// The presses that were not undone, the oldest first.
    var presses: [DoorPress] = []
    var list: PickupList = PickupList()
    var note: AbsenceNote?
    var trip: TripPlace.Hours?
    /// Whether he or his class stays at home on this day.
    var isAtHome: Bool = false
    var lessonsBegin: TimeOfDay?
    /// When his class's lessons end, if that is after the meeting begins.
    var lessonsEnd: TimeOfDay?
    var lastPassage: Passage?
    /// Whether ``PupilDay`` has a sighting of him that no exit has followed.
    var isSeen: Bool = false
    /// Whether the gates would have seen him if he had come.
    var isWatched: Bool = false
    /// Since when the data of his building's gates are missing; nil if they are not, or cover the whole day.
    var gateDataMissingSince: Date?

    var attendance: DoorPress.Attendance { DoorPress.Attendance(state: cell.attendance, reason: cell.reason, minutes: cell.lateMinutes) }

    var departure: DoorPress? { presses.last.flatMap { $0.kind.isDeparture ? $0 : nil } }

    /// Whether something says that he will not come. The gate outranks a note.
    var isExcused: Bool { (note != nil || isAtHome) && lastPassage?.isEntering != true }

    /// Whether the gates say that he is not in the building, and nothing else has seen him there.
    var isOutside: Bool { !isSeen && (lastPassage.map { !$0.isEntering } ?? (isWatched && gateDataMissingSince == nil)) }

    /// Whether he has been seen inside, or the gates cannot see him at all.
    var mayBeInside: Bool { isSeen || (lastPassage?.isEntering ?? !isWatched) }

    func isAtLessons(at time: TimeOfDay) -> Bool { (lessonsBegin ?? time) <= time && time < (lessonsEnd ?? time) }

    /// His state by what teachers and parents have said.
    private var recordedState: State {
        if attendance.isAbsent { return .away }
        if departure != nil { return .gone }
        if !presses.isEmpty || attendance.state == .late { return .here }
        if isExcused { return .away }
        return isCalled && mayBeInside ? .here : .expected
    }

    /// His exit during the meeting, unless he has come back or the teacher has said since where he is.
    private var exit: Passage? {
        guard let passage = lastPassage, !passage.isEntering, [.here, .expected].contains(recordedState),
            trip?.takeIn(passage.time, margin: 30) != true
        else { return nil }
        guard let seen = presses.last else {
            return hours.map { $0.starts <= passage.time && passage.time < $0.ends } == true ? passage : nil
        }
        let isInTime: Bool = hours.map { passage.time.minutes < $0.ends.minutes + Self.minutesAfterClosing } ?? true
        return seen.at < passage.at && isInTime ? passage : nil
    }

    /// The exit that his guardians allow him to make alone.
    var ownExit: Passage? { exit.flatMap { list.letsLeaveAlone(at: $0.time) ? $0 : nil } }

    /// The exit of which the teacher must know at once.
    var alarm: Passage? { ownExit == nil ? exit : nil }

    var state: State { ownExit == nil ? recordedState : .gone }

    /// Whether somebody still has to come for him at closing time.
    var isLeft: Bool { alarm == nil && (state == .here || state == .expected && !isOutside) }

    /// Whether the teacher has nothing more to say about his attendance.
    var isDecided: Bool { attendance.isAbsent || !presses.isEmpty || isAtHome }
}
