import Directory
import Events
import Foundation
import Kernel

/// What a pupil's empty cell says about him. [The README](../README.md#what-an-empty-cell-means) has the table.
extension PupilDay {
    /// What is written in a lesson about the class as a whole, the weakest first.
    enum Register: Sendable, Comparable {
        case untouched
        /// A topic or a classmate's mark was saved.
        case held
        /// An absence stands there or was erased, but no teacher has said that the others are present.
        case touched
        /// The teacher has said who is absent.
        case called
        /// The call also counts for those who had passed no gate.
        case conclusive
    }

    /// A meeting of one of his groups in which his cell is empty.
    struct MeetingCell: Sendable {
        let bell: SchoolTimetable.Bell
        let register: Register
    }

    private enum Meaning {
        case nothing
        /// Only a roll call expects him.
        case doubt
        /// He was inside by the gate while the lesson was held.
        case byGate
        case present
    }

    /// Returns the day with his empty cells read, the earliest first. All his own records must be in it.
    ///
    /// - Parameter time: the cells of lessons and meetings that begin at this time or later are left unread.
    func readingEmptyCells(before time: TimeOfDay? = nil) -> PupilDay {
        var read: PupilDay = self
        read.otherRecords.removeAll { $0.isFromEmptyCell == true }
        for index in lessons.indices where lessons[index].register != nil {
            read.lessons[index].state = nil
            read.lessons[index].isByGateAlone = false
        }
        for (index, lesson) in lessons.enumerated() {
            guard let register = lesson.register, register > .untouched, lesson.starts < time ?? lesson.ends else { continue }
            let bell: SchoolTimetable.Bell = SchoolTimetable.Bell(starts: lesson.starts, ends: lesson.ends)
            let meaning: Meaning = read.meaning(of: register, during: bell, hasNote: note(for: lesson) != nil)
            read.lessons[index].state = meaning == .present || meaning == .byGate ? .present : nil
            read.lessons[index].isByGateAlone = meaning == .byGate
            let isInDoubt: Bool = meaning == .doubt || meaning == .byGate && register == .touched
            if isInDoubt, areLessonsAtSchool { read.otherRecords.append(Self.emptyCell(at: lesson.starts, isDoubtful: true)) }
        }
        for meeting in openMeetings where meeting.register >= .touched && meeting.bell.starts < time ?? meeting.bell.ends {
            let meaning: Meaning = read.meaning(of: meeting.register, during: meeting.bell, hasNote: false)
            if meaning != .nothing { read.otherRecords.append(Self.emptyCell(at: meeting.bell.starts, isDoubtful: meaning != .present)) }
        }
        return read
    }

    static func emptyCell(at starts: TimeOfDay, isDoubtful: Bool) -> PresenceRecord {
        PresenceRecord(kind: .lesson, second: starts.minutes * 60, isFromEmptyCell: true, isDoubtful: isDoubtful)
    }

    private func meaning(of register: Register, during bell: SchoolTimetable.Bell, hasNote: Bool) -> Meaning {
        let lastPassage: Passage? = passages.last { $0.time < bell.ends }
        if lastPassage?.isEntering == true { return register >= .called ? .present : .byGate }
        let end: TimeOfDay = bell.ends.adding(minutes: -1)
        if lastPassage != nil, let exit = standingExit(at: end), exit <= bell.starts { return .nothing }
        if register >= .called {
            return register == .called && hasNoEntry(dueAt: bell.starts, by: end, at: bell.starts) ? .doubt : .present
        }
        guard lastPassage == nil, !isWatched else { return register == .touched ? .doubt : .nothing }
        // No gate can see him. A topic or a classmate's mark outweighs neither his absence from an earlier lesson nor a note.
        return hasNote || missedLesson(before: bell.starts, by: bell.starts) != nil ? .doubt : .present
    }

    /// Whether the gates would report his entry, now or when their data arrive.
    private var isWatched: Bool { isGateInUse || coverage != nil && hasCard }
}
