import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The pupils whom a teacher has in one lesson or meeting. Her phone opens on them if a roll call begins in these hours.
struct TaughtGroup: Sendable {
    let building: UUID
    var hours: Range<Date>
    let name: String
    /// The class's name, if she has all of it.
    let wholeClass: ClassName?
    /// The members of any other group who learn in the building.
    let pupils: [UUID]

    /// Returns the groups that a teacher has at the school on a day, the earliest first.
    static func all(of person: UUID, at school: SchoolRecord, on day: Day, in tx: borrowing Transaction) throws -> [TaughtGroup] {
        let held: [(place: UUID, lesson: PupilsDay.Lesson)] = try lessons(of: person, at: school.id, on: day, in: tx)
        guard !held.isEmpty else { return [] }
        let records: [UUID: GroupRecord] = try Directory.groups(Array(Set(held.map(\.place))), in: tx)
        let members = try Directory.members(ofGroups: records.values.filter { $0.kind != .wholeClass }.map(\.id), on: day, in: tx)
        var found: [TaughtGroup] = []
        for (place, lesson) in held {
            guard let record = records[place], lesson.starts < lesson.ends else { continue }
            let hours: Range<Date> = school.zone.date(day, lesson.starts)..<school.zone.date(day, lesson.ends)
            if record.kind == .wholeClass, let name = try Directory.schoolClass(place, in: tx)?.name {
                let building = school.buildingID(ofClass: place)
                found.append(TaughtGroup(building: building, hours: hours, name: name.description, wholeClass: name, pupils: []))
                continue
            }
            // A group meets where its pupils learn.
            for (building, pupils) in Dictionary(grouping: members[place] ?? [], by: { school.buildingID(of: $0) }) {
                found.append(TaughtGroup(building: building, hours: hours, name: record.title, wholeClass: nil, pupils: pupils.map(\.id)))
            }
        }
        return found.sorted { ($0.hours.lowerBound, $0.name) < ($1.hours.lowerBound, $1.name) }
    }

    /// Returns a teacher's groups of today. The one that ends her day lasts until night while children are on her door list.
    static func today(of person: UUID, at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws -> [TaughtGroup] {
        let day: Day = school.zone.day(of: now)
        var groups: [TaughtGroup] = try all(of: person, at: school, on: day, in: tx)
        let end: Date? = groups.map(\.hours.upperBound).max()
        let last: [Int] = groups.indices.filter { groups[$0].wholeClass == nil && groups[$0].hours.upperBound == end }
        guard !last.isEmpty else { return groups }
        let records: JSON<[PresenceRecord]>? = try tx.first(
            """
            select records from noted_presence
            where school_id = \(school.id) and day = \(day) and list_id = \(school.id) and person_id = \(person)
            """, as: JSON<[PresenceRecord]>.self)
        let evidence: PresenceRecord? = Sightings(records?.value ?? [], dayEndsAt: nil).expectation(at: school.zone.second(of: now))?.record
        guard evidence?.kind == .doorList || evidence?.kind == .awaitedAtDoor else { return groups }
        for index in last { groups[index].hours = groups[index].hours.lowerBound..<school.zone.start(of: day + 1) }
        return groups
    }

    /// Returns a teacher's lessons and meetings, each with its class or group. A lesson of several classes stands once.
    private static func lessons(
        of person: UUID, at school: UUID, on day: Day, in tx: borrowing Transaction
    ) throws -> [(place: UUID, lesson: PupilsDay.Lesson)] {
        let rows: [(UUID, JSON<[PupilsDay.Lesson]>, JSON<[PupilsDay.Lesson]>)] = try tx.rows(
            """
            select class_id, lessons, meetings from class_hours
            where school_id = \(school) and day = \(day) and (lessons <> '[]' or meetings <> '[]')
            """, as: UUID.self, JSON<[PupilsDay.Lesson]>.self, JSON<[PupilsDay.Lesson]>.self)
        guard !rows.isEmpty, let teacher = try Directory.people([person], in: tx)[person] else { return [] }
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let leaders = try Directory.teachers(of: rows.filter { !$0.2.value.isEmpty }.map(\.0), on: day, in: tx)
        var found: [(place: UUID, lesson: PupilsDay.Lesson)] = []
        for (owner, lessons, meetings) in rows {
            var whole = PupilsDay(lessons: calendar.learningDay(day, of: owner).isAtHome ? [] : lessons.value)
            whole.afternoon.meetings = meetings.value
            let own: PupilsDay = whole.part(taughtBy: teacher, leaders, at: school)
            for lesson in own.lessons + own.afternoon.meetings {
                let place: UUID = lesson.groupID ?? owner
                if !found.contains(where: { $0.place == place && $0.lesson.starts == lesson.starts }) { found.append((place, lesson)) }
            }
        }
        return found
    }
}

extension PupilsDay {
    /// Returns a teacher's lessons and meetings. A meeting names only a substitute; without one, its group's teachers hold it.
    func part(taughtBy teacher: PersonRecord, _ leaders: [UUID: [GroupTeacher]], at school: UUID) -> PupilsDay {
        let keys: [UUID] = [teacher.name.initials, teacher.name.full].map { Lesson.key(ofTeacher: $0, at: school) }
        /// Nil if the lesson names nobody.
        func isNamed(in lesson: Lesson) -> Bool? {
            lesson.teacherIDs?.contains(teacher.id) ?? lesson.teachers?.contains(where: keys.contains)
        }
        var taught = PupilsDay(lessons: lessons.filter { isNamed(in: $0) == true })
        taught.afternoon.meetings = afternoon.meetings.filter { meeting in
            if let isSubstitute = isNamed(in: meeting) { return isSubstitute }
            return meeting.groupID.flatMap { leaders[$0] }?.contains { $0.personID == teacher.id } == true
        }
        return taught
    }
}
