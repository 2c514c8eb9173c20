import Directory
import Events
import Foundation
import Kernel
import Web

/// A pupil's day at school, as the gate, the register and the parents tell it.
package struct PupilDay: Sendable {
    struct Passage: Sendable, Equatable {
        let time: TimeOfDay
        let isEntering: Bool
        /// The building that the gate names; nil for the main one.
        var building: UUID?
        /// Whether a guard has written it down.
        var isByHand: Bool = false
        /// The seconds beyond the minute, which order it among other sightings.
        var seconds: Int = 0
        /// Whether `time` is only the latest that is possible, because the gate's clock was lost.
        var isTimeUnknown: Bool = false

        var knownTime: TimeOfDay? { isTimeUnknown ? nil : time }
    }

    package struct Lesson: Sendable, Equatable {
        package let number: Int
        let starts: TimeOfDay
        let ends: TimeOfDay
        /// What the register says; nil as long as nobody has written the lesson down.
        var state: AttendanceState?
        package let reason: AbsenceReason?
        /// Where the lesson stands. On the day of a move, two classes may have the same number.
        var key: LessonKey?
        /// The class that he leaves on this day, if the lesson is that class's.
        var formerClass: UUID?
        var hasMark: Bool = false
        /// Whether he counts as present only because the lesson was held while the gate had him inside.
        var isByGateAlone: Bool = false
        /// What is written about the class, if his own cell is empty. `state` then says what follows from that.
        var register: Register?
        /// The second of the day at which the teacher said that he is in the lesson.
        var seenSecond: Int?

        /// Whether the pupil was absent; nil until the lesson is recorded.
        package var isMissed: Bool? { state.map { $0 == .absent || $0 == .excused } }
    }

    /// A pupil's whereabouts at some time of the day.
    package enum Place: Sendable, Equatable {
        /// At school; since when, if the gate saw him come.
        case here(since: TimeOfDay?)
        /// Went out and has not come back.
        case left(TimeOfDay)
        /// Was seen, and his own lessons and groups are over. Nothing has recorded his leaving.
        case finished
        /// Not there, and it is known why.
        case excused
        /// Not there, and nobody has said why.
        case missing
        /// Not expected at school, and not seen there.
        case atHome
        /// Too early to tell.
        case unknown
    }

    /// The pupil's entries and exits at the gate, in time order.
    let passages: [Passage]
    /// The pupil's lessons of the day, in order.
    package var lessons: [Lesson]
    /// The notes for this day that are not withdrawn, and those that trips stand for.
    package let notes: [AbsenceNote]
    let day: Day
    /// Whether the gates would have seen him: only then does it mean something that he has not passed.
    var isGateInUse: Bool
    var trips: [TripPlace.Hours] = []
    /// What the day is for him; nil stands for an ordinary school day.
    package var learning: LearningDay?
    /// How far the data of his building's gates reach; nil where Access does not say, and they count as complete.
    var coverage: GateCoverage?
    var hasCard: Bool = false
    /// When his class teacher said that he is at school without having passed a gate.
    package var seenAt: TimeOfDay?
    /// On the day of a move, the bells of a class to whose hours he may keep instead: the former one, or the new one until he has an entry.
    var otherBells: [SchoolTimetable.Bell] = []
    /// What groups, door lists and tills have recorded of him.
    var otherRecords: [PresenceRecord] = []
    /// The meetings of his groups in which his cell is empty.
    var openMeetings: [MeetingCell] = []
    /// When the last of his groups' meetings ends.
    var groupsEndAt: TimeOfDay?
    /// The bells of his class by lesson number; filled only while it has no timetable.
    var classBells: [Int: SchoolTimetable.Bell] = [:]

    var isExpected: Bool { learning?.isExpectedAtSchool ?? true }

    /// Whether a period at home, or the cancelling of all lessons, frees him from coming on a day that would be a school day.
    var staysHome: Bool {
        guard let learning, learning.areMealsOff else { return false }
        return learning.isSchoolDay || learning.homePeriod?.kind == .holidays && day.weekday <= 5
    }

    /// Returns when he went out, if his last passage by a time is an exit. A teacher may have recorded him as present after it.
    package func lastExit(by time: TimeOfDay) -> TimeOfDay? { passages.last { $0.time <= time }.flatMap { $0.isEntering ? nil : $0.time } }

    /// Returns the time of one of his passages; nil if it is unknown.
    package func known(_ time: TimeOfDay) -> TimeOfDay? { passages.contains { $0.isTimeUnknown && $0.time == time } ? nil : time }

    /// Returns the time of an exit for a sentence such as «Выход в …».
    package func words(forExitAt time: TimeOfDay, _ visit: Visit) -> String { known(time)?.text ?? visit.tr("an unknown time") }

    /// Returns the title of the trip that is on at a time.
    package func trip(at time: TimeOfDay) -> String? { trips.first { $0.takeIn(time) }?.title }

    /// Returns a label for each of some of his lessons: its number, with its start while he finishes a day in a former class.
    package func labels(of chosen: [Lesson]) -> [String] {
        let isMoving: Bool = lessons.contains { $0.formerClass != nil }
        var labels: [String] = []
        for lesson in chosen {
            let label: String = isMoving ? "\(lesson.number) (\(lesson.starts.text))" : "\(lesson.number)"
            if !labels.contains(label) { labels.append(label) }
        }
        return labels
    }

    /// Returns the absence note that covers the lesson.
    func note(for lesson: Lesson) -> AbsenceNote? { notes.first { covers($0, lesson) } }

    /// Whether a confirmed note for a part of the day names the lesson. Unlike one for whole days, it allows that he is at school.
    func isLetOff(_ lesson: Lesson) -> Bool {
        notes.contains { $0.state == .confirmed && $0.trip == nil && !$0.term.isWholeDays && covers($0, lesson) }
    }

    func covers(_ note: AbsenceNote, _ lesson: Lesson) -> Bool {
        let bell: SchoolTimetable.Bell = SchoolTimetable.Bell(starts: lesson.starts, ends: lesson.ends)
        return note.term.takesIn(lesson.number, on: day, at: bell, during: note.hoursOfMove)
    }

    /// Whether the register or a note gives a reason for missing the lesson.
    func isExplained(_ lesson: Lesson) -> Bool { lesson.state == .excused || lesson.reason != nil || note(for: lesson) != nil }

    /// Returns the pupil's whereabouts at a time. Nobody who is not expected at school is missing.
    package func place(at time: TimeOfDay) -> Place {
        let told: Place = toldPlace(at: time)
        guard staysHome else { return told == .missing && !isExpected ? .unknown : told }
        if told == .excused, trip(at: time) != nil { return .excused }
        guard areLessonsAtSchool else { return sightedPlace(sightings.state(at: Self.second(at: time))) ?? .atHome }
        return [.missing, .excused, .unknown].contains(told) ? .atHome : told
    }

    /// Whether anything has seen him at school by a time, wherever he is then.
    package func hasCome(by time: TimeOfDay) -> Bool {
        sightings.records.contains { ($0.kind.isSighting || [.exit, .pickup].contains($0.kind)) && $0.time <= time }
    }

    /// Returns the whereabouts by the latest sighting or recorded lesson, or else by a note.
    /// A pupil whom the gate has inside is at school even if he is marked absent.
    private func toldPlace(at time: TimeOfDay) -> Place {
        let sightings: Sightings = sightings
        if let trip = trips.first(where: { $0.takeIn(time) }) {
            // He is with the trip, unless he has been seen at school since it began.
            let last: PresenceRecord? = sightings.records.last { $0.time <= time && ($0.kind.isSighting || $0.kind == .exit) }
            guard let last, last.kind != .exit, trip.takeIn(last.time) else { return .excused }
        }
        let state: Sightings.State = sightings.state(at: Self.second(at: time))
        let written: Lesson? = lessons.last { $0.starts <= time && $0.state != nil }
        if let written, written.isMissed == true, state.record.map({ $0.time <= written.starts }) ?? true {
            // Missing a lesson is not leaving the school, unless his exit may be among the data that have not arrived.
            let isSure: Bool =
                state.record?.kind != .entry || gateDataMissingSince(at: time) == nil || arePassagesComplete(until: written.starts)
            if !state.isInside || !isSure { return isExplained(written) ? .excused : .missing }
        }
        if let place = sightedPlace(state) { return place }
        if hasUnlistedLessons { return unseenPlaceWithoutTimetable(at: time) }
        // Nothing has been heard of him: the lesson that is on, or comes next, decides.
        guard let lesson = lessons.first(where: { time < $0.ends }) ?? lessons.last else { return .unknown }
        if note(for: lesson) != nil { return .excused }
        return lessons.first.map { gatesWouldTell(dueAt: $0.starts, at: time) } == true ? .missing : .unknown
    }
}
