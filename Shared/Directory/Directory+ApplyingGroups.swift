public import Events
import Foundation
import Kernel
public import Postgres

extension Directory {
    /// Stores Journal's groups with their members and teachers, unless newer versions are stored.
    public static func apply(_ told: [Told<GroupChanged>], in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        let written = try tx.rows(
            """
            insert into directory_group as t (
                id, school_id, kind, title, subject, class_ids, ended, epoch, version, told_at)
            select id, school_id, kind, title, subject,
                array(select jsonb_array_elements_text(class_ids)::uuid), ended, epoch, version, told_at
            from unnest(
                \(events.map(\.groupID)), \(events.map(\.schoolID)), \(events.map(\.kind.rawValue)), \(events.map(\.title)),
                \(events.map(\.subject)), \(events.map { JSON($0.classIDs) }),
                \(events.map(\.ended)), \(states.map(\.epoch)), \(events.map(\.version)), \(states.map(\.at))
            ) as s (id, school_id, kind, title, subject, class_ids, ended, epoch, version, told_at)
            on conflict (id) do update set
                school_id = excluded.school_id, kind = excluded.kind, title = excluded.title, subject = excluded.subject,
                class_ids = excluded.class_ids, ended = excluded.ended,
                epoch = excluded.epoch, version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) > (t.epoch, t.version)
            returning id
            """, as: UUID.self)
        let changed = Set(written)
        guard !changed.isEmpty else { return }
        let people = events.filter { changed.contains($0.groupID) }
        let members = people.flatMap { group in group.members.map { (group: group.groupID, member: $0) } }
        let teachers = people.flatMap { group in group.teachers.map { (group: group.groupID, teacher: $0) } }
        try tx.pipeline([
            "delete from directory_group_member where group_id = any(\(Array(changed)))",
            "delete from directory_group_teacher where group_id = any(\(Array(changed)))",
            """
            insert into directory_group_member (group_id, person_id, from_on, until_on)
            select * from unnest(
                \(members.map(\.group)), \(members.map(\.member.personID)), \(members.map(\.member.from)), \(members.map(\.member.until)))
            """,
            """
            insert into directory_group_teacher (group_id, person_id, subject, from_on, until_on)
            select * from unnest(
                \(teachers.map(\.group)), \(teachers.map(\.teacher.personID)), \(teachers.map(\.teacher.subject)),
                \(teachers.map(\.teacher.from)), \(teachers.map(\.teacher.until)))
            """,
        ])
    }

    /// For events without dates: notes the classes that pupils leave, at the moment of the event. Runs before the states are written.
    static func rememberClasses(left states: [Told<PupilChanged>], in tx: borrowing Transaction) throws {
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        try tx.execute(
            """
            insert into directory_past_class (person_id, school_id, class_id, from_at, until_at)
            select t.id, t.school_id, t.class_id, t.placed_at, s.told_at
            from directory_pupil t join unnest(
                \(events.map(\.personID)), \(events.map(\.classID)), \(events.map(\.ended)), \(states.map(\.epoch)),
                \(events.map(\.version)), \(states.map(\.at))
            ) as s (id, class_id, ended, epoch, version, told_at) on s.id = t.id
            where t.class_id is not null and not t.ended and (s.ended or s.class_id is distinct from t.class_id)
                and (s.epoch, s.version) > (t.epoch, t.version)
            order by t.id for update of t
            on conflict do nothing
            """)
    }
}
