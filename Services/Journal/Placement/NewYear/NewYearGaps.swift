import Directory
import Foundation
import Kernel
import Postgres

/// Counts what the classes of a new year still lack, in three statements however large the school is.
struct NewYearGaps: Sendable {
    /// The classes whose teachers are not accepted, unless their timetable names one for every lesson.
    let waiting: Int
    /// The subjects of classes and groups whose lessons have no teacher.
    let untaught: Int
    let withoutWeek: Int
    /// The classes that have lessons, but no ``FullWeek``.
    let withShortWeek: Int
    /// Whether any class has a timetable.
    let isAnyTaught: Bool
    /// The pupils who are in no subgroup of a compulsory subject.
    let unplaced: Int
    let clashes: Int

    /// Returns nil while the school's change of year is neither scheduled nor applied.
    ///
    /// - Parameter year: the school year that ends; nil for the latest.
    init?(
        at school: UUID, ending year: Int? = nil, _ snapshot: TimetableSnapshot, in tx: borrowing Transaction
    ) throws {
        let found: (Int, Day, Bool, [UUID])? = try tx.first(
            """
            select year, coalesce(applied_on, scheduled_on), applied_on is null,
                array(select class_id from new_class where change_id = y.id)
            from year_change y
            where school_id = \(school) and coalesce(applied_on, scheduled_on) is not null and not ended
            order by year desc limit 1
            """, as: Int.self, Day.self, Bool.self, [UUID].self)
        guard let (ending, day, isAhead, taken) = found, ending == year ?? ending else { return nil }
        let first: Day = max(day, snapshot.calendar.firstDay(ofYearWith: day))
        let timetable: SchoolTimetable = snapshot.timetable()
        let lines: [TimetableLine] = snapshot.lines(since: first)
        let pupils: [UUID: [UUID]] = try Self.pupils(at: school, isAhead: isAhead, in: tx)
        var weeks: [UUID: [TimetableLine]] = [:]
        for line in lines {
            for home in timetable.classes(of: line.group) where pupils[home] != nil {
                weeks[home, default: []].append(line)
            }
        }
        let bare: [TimetableLine] = weeks.values.joined().filter(\.teachers.isEmpty)
        waiting = pupils.keys.count { !taken.contains($0) && weeks[$0]?.contains(where: \.teachers.isEmpty) ?? true }
        untaught = Dictionary(grouping: bare, by: \.group).values.reduce(0) { $0 + Set($1.map(\.subject)).count }
        withoutWeek = pupils.count - weeks.count
        let full = FullWeek(after: ending, before: day, snapshot)
        withShortWeek = weeks.count { !full.isReached(by: $0.value, of: $0.key) }
        isAnyTaught = !weeks.isEmpty
        clashes = PlannedWeek(entered: lines, timetable, from: first, classes: timetable.classes(of:)).clashes.count
        let divided: [UUID: [TimetableLine]] = weeks.mapValues {
            $0.filter { timetable.part($0.group)?.isWhole == false }
        }
        unplaced = try Self.unplaced(pupils, divided, from: first, in: tx)
    }

    /// Returns the pupils of each class in the new year.
    private static func pupils(at school: UUID, isAhead: Bool, in tx: borrowing Transaction) throws -> [UUID: [UUID]] {
        let places: SQL = isAhead ? Directory.comingPlaces : Directory.pupilsInClasses
        let isOwn: SQL = isAhead ? "and placed.school_id = \(school)" : ""
        let rows: [(UUID, [UUID])] = try tx.rows(
            """
            select placed.class_id, array_agg(distinct placed.person_id) from \(Directory.peopleOfSchools) own
            join \(places) placed using (person_id)
            where own.school_id = \(school) and placed.class_id is not null \(isOwn) group by placed.class_id
            """, as: UUID.self, [UUID].self)
        return Dictionary(rows) { $1 }
    }

    /// - Parameter divided: the lines of each class's subgroups.
    private static func unplaced(
        _ pupils: [UUID: [UUID]], _ divided: [UUID: [TimetableLine]], from first: Day, in tx: borrowing Transaction
    ) throws -> Int {
        let learners: [GroupPeople.Learner] = try GroupPeople.learners(
            of: Set(divided.values.joined().map(\.group)).sorted(), in: tx)
        let own: [UUID: Set<UUID>] = Dictionary(
            grouping: learners.filter { first <= $0.until ?? first }, by: \.personID
        )
        .mapValues { Set($0.map(\.groupID)) }
        return divided.reduce(0) { sum, week in
            let hours = SubgroupHours(week.value)
            let divisions: [Set<UUID>] = Dictionary(grouping: week.value, by: \.subject).mapValues {
                Set($0.map(\.group))
            }
            .filter { CompulsorySubject.isCompulsory($0.key, subgroups: $0.value.count) }.map(\.value)
            let lacking: Int = (pupils[week.key] ?? []).count { pupil in
                let groups: Set<UUID> = own[pupil] ?? []
                return divisions.contains {
                    $0.isDisjoint(with: groups) && $0.contains { hours.isFree(for: $0, beside: groups) }
                }
            }
            return sum + lacking
        }
    }
}
