import Directory
import Foundation
import Kernel
import Web

/// A lesson of a day that is over, with who held it and what its entry lacks.
struct KeptLesson: Sendable {
    /// How many days after a lesson its topic may be written without being late; enough from Friday to Monday.
    static let daysForTopic = 3
    /// How many days after a lesson its first mark may be given without being late; enough to read essays.
    ///
    /// Fewer days need another index than `mark_given_late`.
    static let daysForMarks = 10

    /// A lesson of the timetable. It is a class because all days on which it is held share it, and copies are slow.
    final class Planned: Sendable {
        /// The class or the group in whose journal it stands.
        let journalID: UUID
        let className: ClassName?
        /// The group whose meeting it is; nil for a class's lesson.
        let club: ClubTimetable.Group?
        let slot: SchoolTimetable.Slot

        init(_ record: ClassRecord, _ slot: SchoolTimetable.Slot) {
            journalID = record.id
            className = record.name
            club = nil
            self.slot = slot
        }

        init(_ club: ClubTimetable.Group, _ slot: SchoolTimetable.Slot) {
            journalID = club.id
            className = nil
            self.club = club
            self.slot = slot
        }
    }

    let planned: Planned
    let day: Day
    /// The lesson's teachers; empty if it had none, or he was absent and nobody substituted.
    let teachers: Set<UUID>
    let lacksTopic: Bool
    let lacksHomework: Bool
    /// The days on which its topic and its first mark were written, where that was late.
    let lateTopic: Day?
    let lateMarks: Day?
    /// Whether teachers may still edit the lesson; false once its period or its age has closed it.
    let isOpen: Bool

    var key: LessonKey { slot.key(in: planned.journalID, on: day) }
    var slot: SchoolTimetable.Slot { planned.slot }
    var groupID: UUID { slot.part?.id ?? planned.journalID }
    var isLate: Bool { lateTopic != nil || lateMarks != nil }
    /// Whether it is an extended day without a record, which counts with the lessons that lack a topic.
    var isUnrecordedCare: Bool { lacksTopic && planned.club?.purpose == .extendedDay }
    var title: String {
        planned.club?.heading
            ?? "\(Learners.title(slot.part?.classIDs.count ?? 1 == 1 ? planned.className : nil, part: slot.part?.title)) \(slot.subject)"
    }
    /// The list at the door, on which an extended-day group's meeting is recorded.
    var door: String? {
        guard planned.club?.purpose == .extendedDay else { return nil }
        return Routes.address("/journal/groups/{group}/extended-day/{day}/{number}", planned.journalID, day, slot.number)
    }
    var address: String { door ?? TeacherAddress.gradebook(planned.journalID, slot.subject, day, slot.number, group: key.addressedGroup) }
    /// The address at which a substitute, or a teacher whose gradebook is another's now, records the lesson.
    var substituteAddress: String { Routes.address("/journal/lessons/{lesson}", key.lessonID) }
}

extension GroupPurpose {
    /// Whether a meeting needs a topic. An extended day is care, and only has to be recorded.
    var needsTopics: Bool { self != .extendedDay }
}
