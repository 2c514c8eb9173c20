import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The records of a day about those whom no class of a school lists: its staff, and the pupils of other schools who come to its groups.
struct PresenceOfOthers {
    private(set) var people: [PersonPresence] = []

    /// - Parameter classes: all classes of the school.
    init(
        besides classes: [ClassToday], _ timetable: SchoolTimetable, on day: Day, _ zone: SchoolZone, in tx: borrowing Transaction
    ) throws {
        let school: UUID = timetable.school
        let meetings: [ClubTimetable.Meeting] = GroupRecords.meetings(timetable, on: day)
        let members: [GroupPeople.Learner] = try GroupPeople.attendees(of: Set(meetings.map(\.group.id)).sorted(), in: tx)
            .filter { $0.isThere(on: day) }
        let staff: [UUID] = try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: tx).map(\.id)
        var pupils: [UUID: PupilDay] = Dictionary(classes.flatMap(\.pupils).map { ($0.child.id, $0.day) }) { $1 }
        let outsiders: Set<UUID> = Set(members.map(\.personID)).subtracting(pupils.keys)
        let register = try DayRegister(of: meetings.map(\.id), at: [school], buyers: staff + outsiders.sorted(), on: day, zone, in: tx)
        let groups = GroupRecords(school: school, day: day, meetings: meetings, groups: OwnGroups(members), register: register)
        for pupil in outsiders {
            let own: PupilDay = groups.add(to: PupilDay(passages: [], lessons: [], notes: [], day: day, isGateInUse: false), of: pupil, nil)
            pupils[pupil] = own
            people.append(own.presence(of: pupil))
        }
        var records: [UUID: [PresenceRecord]] = (register.purchases[school] ?? [:]).filter { staff.contains($0.key) }
        for (lesson, presses) in register.presses.sorted(by: { $0.key < $1.key }) {
            let meeting: ClubTimetable.Meeting? = meetings.first { $0.id == lesson }
            let children: Set<UUID> = Set(presses.map(\.child) + members.filter { $0.groupID == meeting?.group.id }.map(\.personID))
            for teacher in Set(meeting?.teachers ?? presses.map(\.teacher)).intersection(staff) {
                records[teacher, default: []] += Self.doorRecords(of: teacher, presses, children.compactMap { pupils[$0] })
            }
        }
        let taught: [(UUID, Date, Date)] = try tx.rows(
            "select person_id, seen_at, lesson_ends_at from teacher_sighting where school_id = \(school) and day = \(day) order by seen_at",
            as: UUID.self, Date.self, Date.self)
        for (teacher, seenAt, _) in taught { records[teacher, default: []].append(PresenceRecord(.lesson, at: seenAt, zone)) }
        guard !records.isEmpty else { return }
        let held: [SchoolTimetable.Meeting] = timetable.meetings(on: day, order: classes.map(\.classID) + meetings.map(\.group.id))
        for (person, own) in records {
            let ends: [TimeOfDay] = held.filter { $0.slot.isHeld && $0.slot.teachers.contains(person) }.compactMap { lesson in
                lesson.classes.first.flatMap { timetable.bell(lesson.slot.number, of: $0, on: day)?.ends }
            }
            let written: [TimeOfDay] = taught.filter { $0.0 == person }.map { zone.timeOfDay(of: $0.2) }
            people.append(PersonPresence(personID: person, records: own, dayEndsAt: (ends + written).max()))
        }
    }

    /// Returns the records of a door list's teacher, who stays until its last child has gone.
    ///
    /// If somebody else keeps the list, she is in doubt.
    private static func doorRecords(of teacher: UUID, _ presses: [DayRegister.Press], _ children: [PupilDay]) -> [PresenceRecord] {
        let seconds: [Int] = Set(presses.map(\.second)).sorted()
        guard let first = seconds.first, let last = seconds.last else { return [] }
        let isHers: Bool = presses.contains { $0.teacher == teacher }
        let begun: [PresenceRecord] =
            isHers ? seconds.map { PresenceRecord(kind: .doorList, second: $0) } : [PresenceRecord(kind: .awaitedAtDoor, second: first)]
        let night: Int = PupilDay.second(at: .midnight.adding(minutes: 24 * 60))
        // An entry keeps a child in the building, not in her group.
        let all: [Sightings] = children.map { Sightings($0.sightings.records.filter { $0.kind != .entry }, dayEndsAt: nil) }
        guard all.allSatisfy({ $0.expectation(at: night) == nil }) else { return begun }
        // A child who goes out through a gate without being handed over keeps her until then.
        let exits: [Int] = all.compactMap { child in
            let door: PresenceRecord? = child.records.last { [.doorList, .sentToLessons, .pickup].contains($0.kind) }
            return door?.kind == .doorList ? child.state(at: night).record?.second : nil
        }
        return begun + [PresenceRecord(kind: .pickup, second: max(last, exits.max() ?? last))]
    }
}
