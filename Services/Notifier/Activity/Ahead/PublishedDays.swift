import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What other services have published of a day and the week after it, for some children, and their outings.
/// It is read in one statement.
struct PublishedDays: Sendable {
    /// A day of a class, or of a club, course or programme.
    struct ClassDay: Sendable, Codable {
        let day: Day
        /// Who holds it; nil in the oldest rows.
        let school: UUID?
        let lessons: [LessonSlot]
        let moves: [LessonMove]
        let termName: String?
        let termStarts: Day?
    }

    private struct Hours: Sendable, Codable {
        let holidays: [SchoolHolidays]
        let changedBells: [ChangedBells]
    }

    private struct Menu: Sendable, Codable {
        let day: Day
        let meals: [MenuMeal]
    }

    /// Where a scheduled change of year takes a child.
    struct NextPlace: Sendable, Codable {
        let day: Day
        /// Nil for a child who leaves.
        let classID: UUID?
    }

    private enum Row: Sendable {
        case turn(NextPlace)
        case day(ClassDay)
        case calendar(SchoolDaysChanged)
        case hours(Hours)
        case menu(Menu)
        case note(AbsenceNote)
        case outing(Outing)
    }

    /// By class or group, oldest first.
    private(set) var days: [UUID: [ClassDay]] = [:]
    /// By school and day.
    private(set) var menus: [UUID: [Day: [MenuMeal]]] = [:]
    /// By child.
    private(set) var notes: [UUID: [AbsenceNote]] = [:]
    /// By child.
    private(set) var turns: [UUID: NextPlace] = [:]
    /// By child; `told(to:isRepresentative:at:)` says who may know of them.
    private(set) var outings: [UUID: [Outing]] = [:]
    private var calendars: [UUID: SchoolDays] = [:]
    private var hours: [UUID: Hours] = [:]

    /// How many days back notes are read: a letter tells of nothing older.
    private static let memory = 21

    /// - Parameter earliest: from which day on the days are read, where that is before `day`.
    init(
        of children: [ChildRecord], classes: [UUID], groups: [UUID], from day: Day, earliest: Day? = nil,
        in tx: borrowing Transaction
    ) throws {
        let schools: [UUID] = Array(Set(children.map(\.schoolID)))
        let last: Day = day + WhatComes.reach
        let rows: [(owner: UUID, row: Row)] = try tx.records(
            """
            with coming as materialized (
                select person_id, day, class_id from \(Directory.comingPlaces) p
                where school_id = any(\(schools)) and person_id = any(\(children.map(\.id))))
            select 'day' as part, class_id as owner, day, jsonb_build_object(
                'day', day, 'school', school_id, 'lessons', lessons, 'moves', coalesce(moves, '[]'),
                'termName', term_name, 'termStarts', term_starts) as body
            from (
                select * from class_day where class_id = any(\(classes + groups)::uuid[] || array(select class_id from coming))
                    and day between \(earliest ?? day) and \(last)
                union all
                select later.* from (select unnest(\(classes)::uuid[]) union select class_id from coming) as wanted (id)
                cross join lateral (
                    select * from class_day where class_id = wanted.id and day > \(day)
                        and lessons @? '$[*] ? (@.isCancelled == false && @.isClub == false)'
                    order by day limit 1) as later
                where later.day > \(last)) as known
            union all
            select 'turn', person_id, null, jsonb_build_object('day', day, 'classID', class_id) from coming
            union all
            select 'calendar', school_id, null, days from \(Directory.calendars) c where school_id = any(\(schools))
            union all
            select 'hours', school_id, null, jsonb_build_object('holidays', holidays, 'changedBells', changed_bells)
            from school_hours where school_id = any(\(schools))
            union all
            select 'menu', school_id, day, jsonb_build_object('day', day, 'meals', meals) from published_menu
            where school_id = any(\(schools)) and day > \(day) and day <= \(last) and not ended
            union all
            select 'note', child_id, null, jsonb_build_object(
                'from', from_on, 'until', until_on, 'lessons', jsonb_build_object('first', first_lesson, 'last', last_lesson))
            from absence_note where child_id = any(\(children.map(\.id)))
                and until_on > \(day - Self.memory) and not ended
            union all
            \(Outing.rows(of: children.map(\.id), on: day...last))
            order by day
            """
        ) { row in
            let read: Row =
                switch try row["part", as: String.self] {
                case "day": try .day(row["body", as: JSON<ClassDay>.self].value)
                case "turn": try .turn(row["body", as: JSON<NextPlace>.self].value)
                case "calendar": try .calendar(row["body", as: JSON<SchoolDaysChanged>.self].value)
                case "hours": try .hours(row["body", as: JSON<Hours>.self].value)
                case "menu": try .menu(row["body", as: JSON<Menu>.self].value)
                case "outing": try .outing(row["body", as: JSON<Outing>.self].value)
                default: try .note(row["body", as: JSON<AbsenceNote>.self].value)
                }
            return (owner: try row["owner"], row: read)
        }
        for (owner, row) in rows {
            switch row {
            case .day(let one): days[owner, default: []].append(one)
            case .turn(let turn): turns[owner] = turn
            case .calendar(let told): calendars[owner] = SchoolDays(told)
            case .hours(let told): hours[owner] = told
            case .menu(let menu): menus[owner, default: [:]][menu.day, default: []] += menu.meals
            case .note(let note): notes[owner, default: []].append(note)
            case .outing(let outing): outings[owner, default: []].append(outing)
            }
        }
    }

    /// Returns the days of a child's class, and from the day of a scheduled change of year on those of his next one.
    func days(of child: UUID, in home: UUID?) -> [ClassDay] {
        let present: [ClassDay] = home.flatMap { days[$0] } ?? []
        guard let turn = turns[child] else { return present }
        let next: [ClassDay] = turn.classID.flatMap { days[$0] } ?? []
        return present.filter { $0.day < turn.day } + next.filter { $0.day >= turn.day }
    }

    /// Returns the children's subgroups in their next class, for those whose old class has no lessons left.
    func groupsAfterTurn(of children: [ChildRecord], in tx: borrowing Transaction) throws -> [UUID: [UUID: String]] {
        var waiting: [UUID: NextPlace] = [:]
        for child in children {
            guard let turn = turns[child.id] else { continue }
            let isOver: Bool = days(of: child.id, in: child.classID).allSatisfy { $0.day >= turn.day || $0.lessons.isEmpty }
            if isOver { waiting[child.id] = turn }
        }
        guard !waiting.isEmpty else { return [:] }
        let all: [(key: UUID, value: NextPlace)] = Array(waiting)
        // `Directory.groups(beside:)` knows only the groups of a pupil's present class.
        let rows: [(UUID, UUID, String)] = try tx.rows(
            """
            select s.person_id, s.group_id, coalesce(s.subject, '') as subject
            from unnest(\(all.map(\.key))::uuid[], \(all.map(\.value.classID))::uuid[], \(all.map(\.value.day))::date[])
                as turn (person_id, class_id, day)
            join \(Directory.subgroupPlaces) s on s.person_id = turn.person_id and turn.class_id = any(s.class_ids)
            where s.until_on is null or s.until_on >= turn.day
            """, as: UUID.self, UUID.self, String.self)
        return rows.reduce(into: waiting.mapValues { _ in [:] }) { $0[$1.0]?[$1.1] = $1.2 }
    }

    /// Returns a child's changed bells, holidays and first day back. Those after he has left are nothing to him.
    func unusualDays(
        of child: ChildRecord, in home: UUID?, from day: Day, hours: (Day) -> (begins: TimeOfDay, ends: TimeOfDay)?
    ) -> [UnusualDay] {
        let turn: NextPlace? = turns[child.id]
        guard let home: UUID = home ?? turn?.classID else { return [] }
        let all: [UnusualDay] = calendar(of: home, at: child.schoolID).unusualDays(from: day, hours: hours)
        guard let turn, turn.classID == nil else { return all }
        return all.filter { $0.day < turn.day }
    }

    private func calendar(of schoolClass: UUID, at school: UUID) -> ClassCalendar {
        ClassCalendar(
            classID: schoolClass, schoolDays: calendars[school] ?? SchoolDays(), holidays: hours[school]?.holidays ?? [],
            changedBells: hours[school]?.changedBells ?? [])
    }
}
