import Directory
import Foundation
import Kernel
import Postgres

/// Where a child is on the days that he does not spend in his present class: after an order dated ahead, an accepted transfer or a
/// scheduled change of year, and on the day that he began in another class.
struct Itinerary: Sendable {
    /// Some days in one class. Both days are included, and either may be open.
    struct Place: Sendable, Codable, Equatable {
        enum Kind: String, Sendable, Codable {
            /// The present stay, or a leaver's last one.
            case last
            case coming
            /// A day that he began in a class from which an order of that day has moved him.
            case begun
        }

        let kind: Kind
        let schoolID: UUID
        let classID: UUID
        let from: Day?
        let until: Day?
        /// His groups beside that class, with what is learned there; nil until they are read.
        var groups: [UUID: String]?
        /// For a begun day, the lessons of either class in which he has a mark, an absence or a lateness; nil until they are read.
        var notedLessons: Set<UUID>?
        /// For a begun day, all his places of that day.
        var places: DayPlaces?

        /// The JSON of one of `Itinerary.rows`.
        static let json: SQL = """
            jsonb_build_object('kind', kind, 'schoolID', school_id, 'classID', class_id, 'from', from_on, 'until', until_on, 'places',
                case when kind = 'begun' then \(Directory.dayPlaces(of: "person_id", on: "from_on")) end)
            """

        /// The class and his groups in it.
        var classAndGroups: [UUID] { [classID] + (groups ?? [:]).keys.sorted() }

        func includes(_ day: Day) -> Bool { DayRange(from: from, until: until).includes(day) }
    }

    /// His last day in the present class; nil while nothing ends it.
    private(set) var lastDay: Day?
    /// The day that he began elsewhere, then his coming stays.
    var others: [Place] = []

    /// Returns the rows `person_id, kind, school_id, class_id, from_on, until_on` of these children's places, seen from a day.
    static func rows(of children: [UUID], on day: Day) -> SQL {
        """
        select asked.id as person_id, own.* from unnest(\(children.withoutRepeats)::uuid[]) as asked (id) cross join lateral (
            select * from (
                select 'last' as kind, school_id, class_id, from_on, until_on from \(Directory.allStays) s
                where person_id = asked.id and not is_coming order by until_on desc nulls first limit 1) latest
            where until_on is not null
            union all
            select 'coming', school_id, class_id, from_on, until_on from \(Directory.allStays) s where person_id = asked.id and is_coming
            union all
            select 'begun', school_id, class_id, \(day)::date, \(day)::date from \(expectedPlace(of: "asked.id", on: day)) p
            where is_finishing
            offset 0) own
        """
    }

    /// Returns the children who learn somewhere, and those who finish a day at a school from which an order has withdrawn them.
    static func attending(_ children: [ChildRecord], on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let leavers: [UUID] = children.filter(\.hasLeft).map(\.id)
        guard !leavers.isEmpty else { return children }
        let finishing: [UUID] = try tx.rows(
            """
            select child.id from unnest(\(leavers)::uuid[]) as child (id)
            cross join lateral \(expectedPlace(of: "child.id", on: day)) place where place.is_finishing
            """, as: UUID.self)
        return children.filter { !$0.hasLeft || finishing.contains($0.id) }
    }

    /// Returns the subquery of the place where the family expects a child on a day. A passage or a purchase shows where he has been.
    private static func expectedPlace(of child: SQL, on day: Day) -> SQL {
        Directory.expectedPlace(of: child, on: "\(day)") { school in
            """
            exists (select from notice seen where seen.child_id = \(child) and seen.day = \(day) and seen.school_id = \(school)
                and seen.kind in ('entered', 'left', 'purchase') and not seen.ended offset 0)
            """
        }
    }

    /// Returns the pupils who are in a class on a day or began that day in it, each with whether an order has moved him during the day.
    static func pupils(in schoolClass: UUID, on day: Day, in tx: borrowing Transaction) throws -> [(id: UUID, isMoved: Bool)] {
        try tx.records(
            """
            select distinct s.person_id, own.is_moved from \(Directory.allStays) s cross join lateral (
                select bool_or(p.is_finishing) as is_moved, bool_or(p.class_id = s.class_id) as is_here
                from \(Directory.places(of: "s.person_id", on: "\(day)")) p) own
            where s.class_id = \(schoolClass) and own.is_here
            """
        ) { row -> (id: UUID, isMoved: Bool) in try (id: row["person_id"], isMoved: row["is_moved"]) }
    }

    /// Returns the lessons of a day in which children have a mark, an absence or a lateness, by child.
    static func notedLessons(of children: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: Set<UUID>] {
        guard !children.isEmpty else { return [:] }
        var found: [UUID: Set<UUID>] = [:]
        for notice in try Notice.of(children, on: day, in: tx) {
            if let lesson = notice.mark?.lessonID ?? notice.attendance?.lessonID { found[notice.childID, default: []].insert(lesson) }
        }
        return found
    }

    mutating func add(_ place: Place) {
        switch place.kind {
        case .last: lastDay = place.until
        case .begun: others.insert(place, at: 0)
        case .coming: others.append(place)
        }
    }

    /// Returns his place on a day that he spends in another class.
    func other(on day: Day) -> Place? { others.first { $0.includes(day) } }

    /// Whether he spends a day in his present class.
    func isAtHome(on day: Day) -> Bool { day <= lastDay ?? day && other(on: day) == nil }

    /// Returns his groups on a day; nil where those of his present class hold.
    func groups(on day: Day) -> [UUID: String]? { isAtHome(on: day) ? nil : other(on: day)?.groups ?? [:] }

    /// Returns the school that he attends on a day, or his last one.
    func school(of child: ChildRecord, on day: Day) -> UUID { other(on: day)?.schoolID ?? child.schoolID }

    /// Whether he is at his present school on a day.
    func isAtSchool(of child: ChildRecord, on day: Day) -> Bool { isAtHome(on: day) || other(on: day)?.schoolID == child.schoolID }
}
