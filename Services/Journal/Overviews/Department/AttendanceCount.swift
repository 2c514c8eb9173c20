import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A school's attendance on one day, in numbers.
struct AttendanceCount: Sendable, Equatable {
    /// The pupils who have a school day, at school or at home; nil if the school has no calendar or no pupils.
    var pupils: Int?
    var expected: Int = 0
    /// The expected pupils of whom it is known whether they have come.
    var recorded: Int = 0
    var present: Int = 0
    var ill: Int = 0
    var classesAtHome: Int = 0

    /// Whether nobody has a school day.
    var isFree: Bool { pupils == 0 }
    var isAttendanceKnown: Bool { pupils != nil && (recorded > 0 || expected == 0) }
    /// Whether the attendance is known, but of less than 90 % of the expected pupils.
    var isPartial: Bool { isAttendanceKnown && recorded * 10 < expected * 9 }
}

extension AttendanceCount {
    /// Counts a day up to a moment, by the rules of the class's page.
    init(of school: SchoolRecord, on day: Day, at now: Date, in tx: borrowing Transaction) throws {
        // The schools are counted one after another. Their pupils go by the orders' days, so a transfer that is carried out in
        // between puts nobody into two schools.
        let members: [UUID: [ChildRecord]] = try Directory.pupils(ofSchool: school.id, on: day, in: tx).reduce(into: [:]) {
            if let home = $1.classID { $0[home, default: []].append($1) }
        }
        var classes: Set<UUID> = Set(members.keys)
        // A class without members may still have pupils who finish the day in it.
        if day >= school.zone.day(of: now) { classes.formUnion(try Directory.classes(ofSchool: school.id, in: tx).map(\.id)) }
        let records: [ClassRecord] = try Directory.classes(classes.sorted(), in: tx)
        let days: [ClassToday] = try ClassToday.of(records, on: day, school.zone, members: members, in: tx)
        let time: TimeOfDay = school.zone.timeOfDay(of: min(now, school.zone.date(day + 1, .midnight) - 1))
        // Outside the calendar a class without a timetable is only assumed to learn, and an assumption must not enter a sum.
        let isKnown: Bool = days.contains { !$0.members.isEmpty && $0.timetable.schoolDays.byCalendar(day) != nil }
        self.init(pupils: isKnown ? 0 : nil)
        guard isKnown else { return }
        var evidence: [AttendanceEvidence] = []
        let arrived: Set<UUID> = try Self.arrived(in: days, of: school, on: day, by: time, in: tx)
        for today in days {
            // Of a pupil who has arrived and whom nothing has seen here, it is only known that he is expected.
            let unseen: Int = today.members.count { member in
                arrived.contains(member.id) && !today.pupils.contains { $0.child.id == member.id && $0.day.hasCome(by: time) }
            }
            pupils = (pupils ?? 0) + unseen
            expected += unseen
            guard !today.pupils.isEmpty else { continue }
            let learning: LearningDay = today.timetable.schoolDays.learningDay(day, of: today.classID)
            let isSentHome: Bool = learning.homePeriod.map { $0.kind != .mayStayHome } ?? (learning.lessons == .cancelled)
            let departed: Set<UUID> = learning.isExpectedAtSchool ? try Self.departed(from: today, on: day, school.zone, in: tx) : []
            let moved: Set<UUID> = departed.union(arrived)
            let finishing: [PupilDay] = today.pupils.filter { moved.contains($0.child.id) && $0.day.hasCome(by: time) }.map(\.day)
            evidence.append(add(today.pupils.map(\.day), finishing: finishing, isSentHome: isSentHome, at: time))
        }
        // A small class in which everybody has a note does not make the school's day known.
        if !AttendanceEvidence(joining: evidence).isKnown { recorded = 0 }
    }

    /// Returns the pupils whom an order has taken from the class's school during the day, unless their new school counts them.
    private static func departed(from today: ClassToday, on day: Day, _ zone: SchoolZone, in tx: borrowing Transaction) throws -> Set<UUID>
    {
        let gone: Set<UUID> = Set(today.pupils.map(\.child.id)).subtracting(today.members.map(\.id))
        let members: [UUID: [ChildRecord]] = try Directory.children(gone.sorted(), on: day, in: tx).reduce(into: [:]) {
            if let home = $1.classID, !$1.hasLeft { $0[home, default: []].append($1) }
        }
        guard !members.isEmpty else { return gone }
        let classes: [ClassRecord] = try Directory.classes(members.keys.sorted(), in: tx)
        let next: [ClassToday] = try ClassToday.of(classes, on: day, zone, members: members, in: tx)
        return gone.subtracting(next.flatMap(\.pupils).filter(\.day.hasSchoolDay).map(\.child.id))
    }

    /// Returns the pupils whom an order has brought from another school during the day, and for whom no lesson waits in a class that
    /// learns. It leaves out those whom their former school counts.
    private static func arrived(
        in days: [ClassToday], of school: SchoolRecord, on day: Day, by time: TimeOfDay, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        func isAtSchool(_ today: ClassToday) -> Bool { today.timetable.schoolDays.learningDay(day, of: today.classID).isExpectedAtSchool }
        let idle: [UUID] = days.filter(isAtSchool).flatMap { today -> Set<UUID> in
            let timetable: SchoolTimetable = today.timetable
            guard timetable.hasUnlistedLessons(today.classID, on: day) || !timetable.slots(of: today.classID, on: day).isEmpty else {
                return []
            }
            return Set(today.members.map(\.id)).subtracting(today.pupils.filter(\.day.hasSchoolDay).map(\.child.id))
        }
        var arrived: Set<UUID> = []
        var former: Set<UUID> = []
        for move in try Directory.moves(of: idle, during: DayRange(day), in: tx) {
            for left in move.finishing.map(\.place) where left.schoolID != school.id {
                arrived.insert(move.pupilID)
                former.insert(left.classID)
            }
        }
        guard !arrived.isEmpty else { return [] }
        let before: [ClassToday] = try ClassToday.of(Directory.classes(former.sorted(), in: tx), on: day, school.zone, members: [:], in: tx)
        return arrived.subtracting(before.filter(isAtSchool).flatMap(\.pupils).filter { $0.day.hasCome(by: time) }.map(\.child.id))
    }

    /// Adds the pupils of one class, and returns the evidence about those who are expected.
    ///
    /// - Parameter finishing: those of `days` who have come, and whom an order has moved. No lesson waits for them, but they count.
    private mutating func add(_ days: [PupilDay], finishing: [PupilDay], isSentHome: Bool, at time: TimeOfDay) -> AttendanceEvidence {
        let learning: [PupilDay] = days.filter(\.hasSchoolDay)
        let due: [PupilDay] = learning.filter { $0.isTaught && $0.isExpected } + finishing
        pupils = (pupils ?? 0) + learning.count + finishing.count
        expected += due.count
        // As on the head's page, a pupil who has come and is excused as ill since counts as ill.
        ill += learning.count { $0.isReportedIll && ($0.place(at: time) == .excused || !$0.hasAttended(by: time)) }
        if isSentHome, !learning.isEmpty { classesAtHome += 1 }
        // Notes and early arrivals are known long before the rest of a class, and would distort the share if they counted alone.
        let starts: TimeOfDay? = due.compactMap { $0.lessons.first?.starts ?? $0.usualStart }.min()
        let known: [PupilDay] = due.filter { $0.hasAttended(by: time) || $0.place(at: time) != .unknown }
        let evidence: AttendanceEvidence = AttendanceEvidence(due, at: time)
        guard evidence.isKnown, starts.map({ $0 <= time }) ?? true, known.count * 2 > due.count else { return evidence }
        recorded += known.count
        present += known.count { $0.hasAttended(by: time) }
        return evidence
    }
}

extension PupilDay {
    fileprivate var hasSchoolDay: Bool { isTaught || staysHome }
    fileprivate var isReportedIll: Bool { notes.contains { $0.reason == .illness } || lessons.contains { $0.reason == .illness } }
}

/// A row of `school_attendance`.
struct StoredAttendance: Sendable, Equatable {
    let school: UUID
    let day: Day
    let count: AttendanceCount
    let countedAt: Date

    /// Returns the rows of some schools from a day on, in one statement.
    static func all(of schools: [UUID], from first: Day, in tx: borrowing Transaction) throws -> [StoredAttendance] {
        try tx.records(
            """
            select school_id, day, pupils, expected, recorded, present, ill, classes_at_home, counted_at from school_attendance
            where school_id = any(\(schools)::uuid[]) and day >= \(first)
            """
        ) { row in
            let count: AttendanceCount = try AttendanceCount(
                pupils: row["pupils"], expected: row["expected"], recorded: row["recorded"], present: row["present"], ill: row["ill"],
                classesAtHome: row["classes_at_home"])
            return try StoredAttendance(school: row["school_id"], day: row["day"], count: count, countedAt: row["counted_at"])
        }
    }

    /// Stores the count, unless another replica has stored a later one.
    func save(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into school_attendance as known (school_id, day, pupils, expected, recorded, present, ill, classes_at_home, counted_at)
            values (\(school), \(day), \(count.pupils), \(count.expected), \(count.recorded), \(count.present), \(count.ill),
                \(count.classesAtHome), \(countedAt))
            on conflict (school_id, day) do update set pupils = excluded.pupils, expected = excluded.expected,
                recorded = excluded.recorded, present = excluded.present, ill = excluded.ill, classes_at_home = excluded.classes_at_home,
                counted_at = excluded.counted_at
            where excluded.counted_at >= known.counted_at
            """)
    }
}
