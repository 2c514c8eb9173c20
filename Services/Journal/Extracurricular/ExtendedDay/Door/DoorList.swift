import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The children of one meeting of an extended-day group, read from the journal, the notes, the gates and the guardians' lists.
struct DoorList: Sendable {
    let meeting: DoorMeeting
    /// By surname.
    private(set) var children: [DoorChild] = []
    /// Every press, undone ones too, the oldest first.
    let presses: [DoorPress]
    /// Whether the meeting has a lesson in the journal.
    let isWritten: Bool

    func child(_ id: UUID?) -> DoorChild? { children.first { $0.record.id == id } }

    init(_ meeting: DoorMeeting, at now: Date, in tx: borrowing Transaction) throws {
        self.meeting = meeting
        let lesson: UUID = meeting.key.lessonID
        let day: Day = meeting.key.day
        let school: UUID = meeting.group.schoolID
        let presses: [DoorPress] = try DoorPress.rows("lesson_id = \(lesson) order by step, person_id", in: tx)
        let isCalled: Bool? = try tx.first("select called_at is not null from lesson where id = \(lesson)", as: Bool.self)
        self.presses = presses
        isWritten = isCalled != nil
        let members: [UUID] = try GroupPeople.attendees(of: [meeting.group.id], in: tx).filter { $0.isThere(on: day) }.map(\.personID)
        let ids: [UUID] = Set(members + presses.filter { !$0.isUndone }.map(\.child)).sorted()
        let cells: [UUID: LessonCells] = try LessonCells.of(lesson, in: tx)
        let lists: [UUID: PickupList] = try PickupList.of(ids, at: school, on: day, in: tx)
        children = try Directory.childrenBySurname(ids, in: tx).map { record in
            DoorChild(
                record: record, hours: meeting.planned?.time, cell: cells[record.id]?.entry(of: LessonWork.first) ?? .empty,
                isCalled: isCalled == true && !presses.contains(where: \.completedRoll),
                presses: presses.filter { $0.child == record.id && !$0.isUndone }, list: lists[record.id] ?? PickupList())
        }
        if !children.isEmpty { try addHints(about: ids, at: now, in: tx) }
    }

    private mutating func addHints(about ids: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        let day: Day = meeting.key.day
        let school: UUID = meeting.group.schoolID
        let starts: TimeOfDay = meeting.planned?.time.starts ?? .midnight
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        let timetable: SchoolTimetable = snapshot.timetable()
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let attending: [ChildRecord] = try Directory.attending(school, among: ids, on: day, in: tx)
        let notes: [AbsenceNote] = try AbsenceNote.standing(of: ids, from: day, to: day, in: tx)
        let source: PupilDays = PupilDays(of: attending, snapshot, on: day, zone)
        try tx.prefetch(source.queries)
        let days: [UUID: PupilDay] = try source.read(in: tx)
        let time: TimeOfDay = zone.timeOfDay(of: min(now, zone.start(of: day + 1) - 1))
        // An exit's alarm goes by the passage itself, whichever building's gate it was.
        let passages: [(UUID, UUID, Date, Bool, Bool)] = try tx.rows(
            """
            select distinct on (person_id) person_id, id, passed_at, is_entering, is_time_unknown from gate_passage
            where person_id = any(\(ids)) and day = \(day) and school_id = \(school) and not ended order by person_id, passed_at desc, id
            """, as: UUID.self, UUID.self, Date.self, Bool.self, Bool.self)
        children = children.map { known in
            var child: DoorChild = known
            let id: UUID = child.record.id
            guard let home = attending.first(where: { $0.id == id })?.classID else { return child }
            let bells: [SchoolTimetable.Bell] = timetable.slots(of: home, on: day)
                .compactMap { timetable.bell($0.number, of: home, on: day) }
            child.lessonsBegin = bells.map(\.starts).min()
            // A note about the last lessons does not cover a group that meets before the first.
            let isBefore: Bool = child.hours != nil && child.lessonsBegin.map { starts < $0 } == true
            child.note = notes.first { $0.personID == id && $0.term.takesIn(isBefore ? -1 : ClubLessons.number, on: day) }
            child.trip = days[id]?.trips.first { starts <= $0.returns ?? starts }
            child.isAtHome = calendar.learningDay(day, of: home, pupil: id).areMealsOff
            child.lessonsEnd = bells.map(\.ends).filter { starts < $0 }.max()
            child.isSeen = days[id]?.isSeen(at: time) == true
            child.isWatched = days[id]?.isGateInUse == true
            child.gateDataMissingSince = days[id]?.coverage?.missingSince(at: now, upTo: zone.start(of: day + 1))
            child.lastPassage = passages.first { $0.0 == id }.map { _, passage, moment, isEntering, isTimeUnknown in
                DoorChild.Passage(
                    id: passage, at: moment, time: zone.timeOfDay(of: moment), isEntering: isEntering, isTimeUnknown: isTimeUnknown)
            }
            return child
        }
    }
}
