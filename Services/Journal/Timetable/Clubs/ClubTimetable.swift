import Directory
import Events
import Foundation
import Kernel
import Postgres

/// When clubs, courses and groups of programmes meet (DO-4). Each of the three stores its hours in its own table; this reads them all.
package struct ClubTimetable: Sendable, Equatable {
    /// Where a group's hours are written.
    package enum Source: Sendable { case groupPage, courseOffer, programme }

    /// A group's weekly hours within some days.
    package struct Hours: Sendable, Equatable {
        let source: Source
        package let times: [WeeklyTime]
        package let room: String?
        package let from: Day
        /// Nil while they go on.
        package let until: Day?

        func hold(on day: Day) -> Bool { from <= day && day <= (until ?? day) }
    }

    package struct Group: Sendable, Equatable {
        package let id: UUID
        let schoolID: UUID
        package let title: String
        let isClosed: Bool
        /// The classes from which its pupils come; empty for all of the school.
        let classIDs: [UUID]
        /// The subject under which its lessons are recorded.
        package let subject: String
        package let purpose: GroupPurpose
        /// All its appointments, ended and coming ones included.
        var teachers: [GroupPeople.Teacher] = []
        /// For a group of one, the days on which a period at home takes its lessons away.
        var closedDays: Set<Day>?
        /// The numbers of the days that had entries when its hours changed.
        var keptNumbers: [Day: MeetingNumbers] = [:]

        /// The title with the subject, unless the title names it already.
        package var heading: String { title.folded.contains(subject.folded) ? title : "\(title) · \(subject)" }

        func teacherIDs(on day: Day) -> [UUID] { Set(teachers.filter { $0.isThere(on: day) }.map(\.personID)).sorted() }

        /// Whether the group was closed before a day. Closing ends its appointments and leaves its hours.
        func isOver(on day: Day) -> Bool { isClosed && !teachers.contains { day <= ($0.until ?? day - 1) } }
    }

    package struct Meeting: Sendable {
        package let group: Group
        package let source: Source
        let day: Day
        /// One of `ClubLessons.numbers`, as ``MeetingNumbers`` gives them out.
        let number: Int
        package let time: WeeklyTime
        var room: String?
        /// What is otherwise on this day than in the weekly hours.
        var change: LessonChange?

        var key: LessonKey { LessonKey(classID: group.id, day: day, number: number) }
        /// The identifier of its lesson in the journal. It stays the same when the hour or the room changes.
        var id: UUID { key.lessonID }
        var isCancelled: Bool { change?.isCancelled == true }
        /// Who holds it: a substitute, or else the group's teachers of that day.
        var teachers: [UUID] { change?.now.teachers ?? group.teacherIDs(on: day) }

        /// `15:00–15:45`.
        var hours: String { "\(time.starts.text)–\(time.ends.text)" }

        func isRunning(at moment: TimeOfDay, on today: Day) -> Bool { day == today && time.starts <= moment && moment < time.ends }
    }

    package static let empty: ClubTimetable = ClubTimetable(picking: [])

    package let groups: [Group]
    /// The places in ``groups``, by identifier.
    private let places: [UUID: Int]
    /// The changes of single meetings, by group.
    private let changes: [UUID: [LessonChange]]
    /// By group, the earliest first.
    package let hours: [UUID: [Hours]]
    /// By school.
    private let calendars: [UUID: SchoolCalendar]
    /// By school.
    private let closedDays: [UUID: ClosedDays]

    /// All clubs, courses and groups of programmes of a school, closed ones included.
    package static func of(school: UUID, in transaction: borrowing Transaction) throws -> ClubTimetable {
        try TimetableSnapshot.of(school: school, in: transaction).clubs
    }

    /// Reads the tables, for `TimetableSnapshot` alone.
    static func read(
        school: UUID, _ calendar: SchoolCalendar, _ closedDays: ClosedDays, _ schoolDays: SchoolDays, changes: [LessonChange],
        in transaction: borrowing Transaction
    ) throws -> ClubTimetable {
        var groups: [Group] = try transaction.records(
            """
            select id, school_id, title, ended, class_ids, subject, kind, purpose from study_group
            where school_id = \(school) and kind = any(\(ClubLessons.kinds.map(\.rawValue))) order by title, id
            """
        ) { row in
            let kind: GroupKind = try GroupKind(rawValue: row["kind"]) ?? .club
            return try Group(
                id: row["id"], schoolID: row["school_id"], title: row["title"], isClosed: row["ended"], classIDs: row["class_ids"],
                subject: row["subject"], purpose: GroupPurpose(stored: row["purpose"], kind: kind) ?? .club)
        }
        let teachers: [UUID: [GroupPeople.Teacher]] = Dictionary(
            grouping: try GroupPeople.teachers(of: groups.map(\.id), in: transaction), by: \.groupID)
        for place in groups.indices { groups[place].teachers = teachers[groups[place].id] ?? [] }
        for place in groups.indices where groups[place].purpose == .individual {
            groups[place].closedDays = schoolDays.closedDays(ofIndividual: groups[place].id, closedDays)
        }
        let kept: [UUID: [Day: MeetingNumbers]] = groups.isEmpty ? [:] : try MeetingNumbers.read(school: school, in: transaction)
        for place in groups.indices { groups[place].keptNumbers = kept[groups[place].id] ?? [:] }
        let hours = groups.isEmpty ? [:] : try Self.hours(of: groups.map(\.id), in: transaction)
        return ClubTimetable(
            groups: groups, hours: hours, calendars: [school: calendar], closedDays: [school: closedDays],
            changes: Dictionary(grouping: changes.filter { $0.held.number >= ClubLessons.number }, by: \.group))
    }

    private init(
        groups: [Group], hours: [UUID: [Hours]], calendars: [UUID: SchoolCalendar], closedDays: [UUID: ClosedDays],
        changes: [UUID: [LessonChange]]
    ) {
        self.groups = groups
        places = Dictionary(groups.enumerated().map { ($1.id, $0) }, uniquingKeysWith: { first, _ in first })
        self.changes = changes
        self.hours = hours
        self.calendars = calendars
        self.closedDays = closedDays
    }

    /// Some groups in the given order, each once and from the timetable of its own school.
    init(picking picked: [(group: UUID, timetable: ClubTimetable)]) {
        var groups: [Group] = []
        var hours: [UUID: [Hours]] = [:]
        var calendars: [UUID: SchoolCalendar] = [:]
        var closedDays: [UUID: ClosedDays] = [:]
        var changes: [UUID: [LessonChange]] = [:]
        for (id, timetable) in picked where !groups.contains(where: { $0.id == id }) {
            guard let group = timetable.group(id) else { continue }
            groups.append(group)
            hours[id] = timetable.hours[id]
            changes[id] = timetable.changes[id]
            calendars[group.schoolID] = timetable.calendars[group.schoolID]
            closedDays[group.schoolID] = timetable.closedDays[group.schoolID]
        }
        self.init(groups: groups, hours: hours, calendars: calendars, closedDays: closedDays, changes: changes)
    }

    private static func hours(of groups: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Hours]] {
        let clubs = try transaction.records(
            """
            select group_id, times, room, from_on, lead(from_on) over (partition by group_id order by from_on) - 1 as until_on
            from club_hours where group_id = any(\(groups)) order by from_on
            """
        ) { row -> (group: UUID, hours: Hours) in
            let times = try row["times", as: JSON<[WeeklyTime]>.self].value
            return try (
                row["group_id"], Hours(source: .groupPage, times: times, room: row["room"], from: row["from_on"], until: row["until_on"])
            )
        }
        let courses = try transaction.records(
            """
            select p.group_id, o.times, p.from_on, p.until_on
            from study_group g join course_offer o on o.school_id = g.school_id join course_period p on p.offer_id = o.id and p.group_id = g.id
            where g.id = any(\(groups)) and g.kind = \(GroupKind.course.rawValue)
            """
        ) { row -> (group: UUID, hours: Hours) in
            let times = try row["times", as: JSON<[WeeklyTime]>.self].value
            return try (row["group_id"], Hours(source: .courseOffer, times: times, room: nil, from: row["from_on"], until: row["until_on"]))
        }
        let programmes = try transaction.records(
            """
            select g.id, g.starts_on, g.ends_on, t.weekday, t.starts_at, t.ends_at
            from programme_group g join programme_time t on t.group_id = g.id where g.id = any(\(groups)) order by t.weekday, t.starts_at
            """
        ) { row -> (group: UUID, hours: Hours) in
            let time = try WeeklyTime(weekday: row["weekday"], starts: row["starts_at"], ends: row["ends_at"])
            return try (row["id"], Hours(source: .programme, times: [time], room: nil, from: row["starts_on"], until: row["ends_on"]))
        }
        return Dictionary(grouping: clubs + courses + programmes, by: \.group).mapValues { $0.map(\.hours) }
    }

    /// An estimate of the memory that it takes, without the calendars. A change, a week's hours and a day's numbers point to small lists.
    var bytes: Int {
        let own: Int = groups.heapBytes { $0.title.heapBytes + $0.teachers.heapBytes + $0.keptNumbers.heapBytes { _ in 160 } }
        return own + places.heapBytes + changes.heapBytes { $0.heapBytes { _ in 320 } } + hours.heapBytes { $0.heapBytes { _ in 96 } }
    }

    package func group(_ id: UUID) -> Group? { places[id].map { groups[$0] } }

    /// The meetings that are held on a day, in the order in which they begin.
    func meetings(on day: Day, where fits: (Group) -> Bool) -> [Meeting] { plan(on: day, where: fits).filter { !$0.isCancelled } }

    /// The same with those that are cancelled.
    func plan(on day: Day, where fits: (Group) -> Bool) -> [Meeting] {
        let usual: [Meeting] = groups.filter(fits).flatMap { usualMeetings(of: $0, on: day) }
        return usual.map(changed).sorted { ($0.time.starts, $0.group.title) < ($1.time.starts, $1.group.title) }
    }

    /// What a group's weekly hours alone say about a day.
    func usualMeetings(of group: Group, on day: Day) -> [Meeting] {
        let held = (hours[group.id] ?? []).filter { $0.hold(on: day) }.flatMap { hours in
            let followed = weekday(followedOn: day, by: group, hours.source)
            return hours.times.filter { $0.weekday == followed }.map { (time: $0, hours: hours) }
        }
        let numbers: [Int] = (group.keptNumbers[day] ?? MeetingNumbers()).numbers(startingAt: held.map(\.time.starts.minutes))
        return zip(numbers, held).map { number, one in
            Meeting(group: group, source: one.hours.source, day: day, number: number, time: one.time, room: one.hours.room)
        }
    }

    /// Whether a group's hours give it a meeting within two weeks of a day.
    func meets(_ group: UUID, near day: Day) -> Bool {
        (-14...14).contains { offset in !meetings(on: day + offset) { $0.id == group }.isEmpty }
    }

    private func changed(_ usual: Meeting) -> Meeting {
        guard let change = changes[usual.group.id]?.first(where: { $0.home == usual.key.dayAndNumber }) else { return usual }
        var meeting: Meeting = usual
        meeting.change = change
        meeting.room = change.now.rooms.isEmpty ? nil : change.now.rooms.joined(separator: ", ")
        return meeting
    }

    /// The weekday whose hours a group keeps on a day; nil when it does not meet.
    ///
    /// Clubs and courses follow their school's terms and moved days. A programme meets in the holidays too, as does every group of an
    /// organisation without terms. No group meets on a day off of its organisation, or while the lessons of all its classes are
    /// suspended.
    private func weekday(followedOn day: Day, by group: Group, _ source: Source) -> Int? {
        guard let calendar = calendars[group.schoolID] else { return day.weekday }
        let closure: ClosedDays.Closure? = closedDays[group.schoolID]?.closure(ofAll: group.classIDs, on: day)
        if group.closedDays?.contains(day) ?? (closure == .suspended || closure == .holidays && source != .programme) { return nil }
        if source != .programme, !calendar.terms.isEmpty { return calendar.weekday(followedOn: day) }
        return calendar.unusual[day].map { $0.worksAs == nil } == true ? nil : day.weekday
    }

    /// Gives a club new weekly hours from a day on. Earlier days keep theirs.
    package static func set(_ times: [WeeklyTime], room: String?, of group: UUID, from day: Day, in transaction: borrowing Transaction)
        throws
    {
        try transaction.execute("delete from club_hours where group_id = \(group) and from_on >= \(day)")
        try transaction.execute(
            "insert into club_hours (group_id, from_on, times, room) values (\(group), \(day), \(JSON(times)), \(room))")
    }

    /// Whether a group's hours are written on its own page: it is a club or course that belongs to no course offer.
    package static func hasOwnHours(_ group: GroupRecord, in transaction: borrowing Transaction) throws -> Bool {
        guard group.kind == .club || group.kind == .course else { return false }
        return try !(of(school: group.schoolID, in: transaction).hours[group.id] ?? []).contains { $0.source != .groupPage }
    }
}
