import Directory
import Events
import Foundation
import Kernel

/// What the registers and door lists of a school's clubs, courses and extended-day groups say about who was there on a day.
struct GroupRecords: Sendable {
    let school: UUID
    let day: Day
    let meetings: [ClubTimetable.Meeting]
    let groups: OwnGroups
    let register: DayRegister

    /// Returns the meetings that are held at a school on a day.
    static func meetings(_ timetable: SchoolTimetable, on day: Day) -> [ClubTimetable.Meeting] {
        timetable.clubs.meetings(on: day) { !$0.isOver(on: day) }
    }

    /// Returns the meetings of the groups that a pupil attends.
    ///
    /// - Parameter move: his places, if an order has moved him during the day.
    func meetings(of pupil: UUID, _ move: DayPlaces?) -> [ClubTimetable.Meeting] {
        let own: [GroupPeople.Learner] = groups.stays(of: pupil).filter { move?.isMember(during: $0.days) ?? $0.isThere(on: day) }
        return own.isEmpty ? [] : meetings.filter { meeting in own.contains { $0.groupID == meeting.group.id } }
    }

    /// Adds what groups, door lists and tills have recorded to a pupil's day, which is then whole, and reads its empty cells.
    func add(to known: PupilDay, of pupil: UUID, _ move: DayPlaces?) -> PupilDay {
        var own: PupilDay = known
        own.otherRecords += register.purchases[school]?[pupil] ?? []
        for lesson in register.presses.keys.sorted() where !isAbsent(pupil, from: lesson) {
            own.otherRecords += doorRecords(of: pupil, lesson)
        }
        // His meetings are held at home or remotely as his lessons are. A door list sees only those who have come.
        guard own.learning?.areMeetingsAtSchool != false else { return own.readingEmptyCells() }
        for meeting in meetings(of: pupil, move) {
            let isInDoubt: Bool = register.cells[meeting.id]?[pupil]?.state == .absent && register.hasMark(pupil, in: meeting.id)
            guard isInDoubt || !isAbsent(pupil, from: meeting.id) else { continue }
            let starts: TimeOfDay = meeting.time.starts
            own.groupsEndAt = max(meeting.time.ends, own.groupsEndAt ?? .midnight)
            if isInDoubt {
                own.otherRecords.append(PresenceRecord(.absenceWithMark, at: starts))
            } else if let presses = register.presses[meeting.id] {
                let hasNote: Bool = own.notes.contains { $0.term.takesIn(meeting.number, on: day) }
                let isAway: Bool = hasNote || own.staysHome || own.trip(at: starts) != nil
                guard !isAway, !presses.contains(where: { $0.child == pupil }) else { continue }
                own.otherRecords.append(PresenceRecord(.awaitedAtDoor, at: starts))
            } else if register.cells[meeting.id]?[pupil] != nil {
                let seconds: [Int?] = [starts.minutes * 60, register.seenSecond(of: pupil, in: meeting.id)]
                own.otherRecords += seconds.compactMap(\.self).map { PresenceRecord(kind: .lesson, second: $0) }
            } else {
                let bell: SchoolTimetable.Bell = SchoolTimetable.Bell(starts: starts, ends: meeting.time.ends)
                own.openMeetings.append(PupilDay.MeetingCell(bell: bell, register: register.state(of: meeting.id, starting: starts)))
            }
        }
        return own.readingEmptyCells()
    }

    private func isAbsent(_ pupil: UUID, from lesson: UUID) -> Bool {
        register.cells[lesson]?[pupil]?.state.isAbsence == true
    }

    /// Returns a child's presses since the last that said that he does not attend.
    ///
    /// A teacher may type the time of a pickup after she has pressed his arrival late, so no press is later than the one after it.
    private func doorRecords(of pupil: UUID, _ lesson: UUID) -> [PresenceRecord] {
        var records: [PresenceRecord] = []
        for press in (register.presses[lesson] ?? []).reversed() where press.child == pupil && press.school == school {
            guard let kind = press.kind else { break }
            records.append(PresenceRecord(kind: kind, second: min(press.second, records.last?.second ?? .max)))
        }
        return records.reversed()
    }
}
