import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil's present school and class with all past stays, as a value on which moves are computed.
struct PupilPlace: Sendable, Equatable {
    let personID: UUID
    var schoolID: UUID
    /// The pupil's class, or the last class after leaving; nil for a newcomer before the first day.
    var classID: UUID?
    var since: Day?
    /// Whether he is in no class: he has left, or is a newcomer before his first day.
    var hasLeft: Bool
    /// The pupil's earlier stays in classes, oldest first.
    var past: [PastClass] = []
    var isErased = false

    /// The day of the pupil's last movement; no new movement can take effect before it.
    var lastMovement: Day? { [since, past.last.map { $0.until + 1 }].compactMap(\.self).max() }

    /// The class in which he is now; nil while he is away.
    var currentClassID: UUID? { hasLeft ? nil : classID }

    func isIn(_ schoolClass: UUID?) -> Bool { !hasLeft && classID == schoolClass }

    /// Returns the place after leaving, with `day` as the first day away. Leaving on the day of entry records no stay.
    func leaving(on day: Day) -> PupilPlace {
        guard !hasLeft else { return self }
        var place = self
        let day = max(day, lastMovement ?? day)
        if let classID, since != day { place.past.append(PastClass(schoolID: schoolID, classID: classID, from: since, until: day - 1)) }
        (place.since, place.hasLeft) = (nil, true)
        return place
    }

    /// Returns the place after entering a class on `day`. Returning without a day's gap continues the previous stay.
    func entering(_ schoolClass: UUID?, on day: Day) -> PupilPlace {
        guard !isIn(schoolClass) else { return self }
        let day = max(day, lastMovement ?? day)
        var place = leaving(on: day)
        (place.classID, place.since, place.hasLeft) = (schoolClass, schoolClass == nil ? nil : day, false)
        if let last = place.past.last, last.classID == schoolClass, last.until + 1 == day {
            place.since = last.from
            place.past.removeLast()
        }
        return place
    }

    /// Returns the place after `line` is carried out.
    func following(_ line: OrderLine) -> PupilPlace {
        line.kind.endsStudies ? leaving(on: line.effectiveOn) : entering(line.toClassID, on: line.effectiveOn)
    }

    /// Returns the place as if `line`, the pupil's last, had never been carried out.
    func without(_ line: OrderLine) -> PupilPlace {
        guard line.kind == .enrolment else { return entering(line.fromClassID, on: line.effectiveOn) }
        var place = leaving(on: line.effectiveOn)
        place.classID = place.past.last { $0.schoolID == schoolID }?.classID
        return place
    }
}

extension PupilPlace {
    /// Reads the pupils' places.
    ///
    /// - Parameter locking: whether to lock the pupils, for a caller that will change them or their lines.
    static func of(_ pupils: [UUID], locking: Bool, in tx: borrowing Transaction) throws -> [PupilPlace] {
        guard !pupils.isEmpty else { return [] }
        // By itself, so that the next statement sees the stays that a transaction before this one has left.
        if locking { try tx.execute("select from pupil where person_id = any(\(pupils)) order by person_id for update") }
        return try tx.records(
            """
            select u.person_id, u.school_id, u.class_id, u.since_on, u.ended or u.class_id is null as ended,
                p.surname = \(ErasedName.surname) as is_erased,
                coalesce((select jsonb_agg(jsonb_build_object(
                        'schoolID', c.school_id, 'classID', c.class_id, 'from', c.from_on, 'until', c.until_on) order by c.until_on)
                    from past_class c where c.person_id = u.person_id), '[]'::jsonb) as past
            from pupil u join person p on p.id = u.person_id where u.person_id = any(\(pupils)) order by u.person_id
            """
        ) { row in
            try PupilPlace(
                personID: row["person_id"], schoolID: row["school_id"], classID: row["class_id"], since: row["since_on"],
                hasLeft: row["ended"], past: row["past", as: JSON<[PastClass]>.self].value, isErased: row["is_erased"])
        }
    }

    /// Stores changed places within their schools, with all that goes with leaving and coming. Callers publish `touched`.
    static func store(_ places: [PupilPlace], now: Date, _ touched: inout TouchedPeople, _ outbox: Outbox, in tx: borrowing Transaction)
        throws
    {
        guard !places.isEmpty else { return }
        let ids = places.map(\.personID)
        let away = places.filter(\.hasLeft).map(\.personID)
        let left = try PupilsLeave(pupils: away, source: .page, now: now).run(&touched, outbox, in: tx)
        let returned = try tx.rows(
            """
            update person set ended = false, ended_at = null, ended_by = null
            where id = any(\(places.filter { !$0.hasLeft }.map(\.personID))) and ended returning id
            """, as: UUID.self)
        let classes: [UUID?] = places.map(\.classID)
        let placing: SQL =
            """
            update pupil u set class_id = t.class, ended = t.ended, version = u.version + 1
            from unnest(\(ids)::uuid[], \(classes)::uuid[], \(places.map(\.hasLeft))::boolean[]) as t (id, class, ended) where u.person_id = t.id
            """
        try tx.pipeline(
            [placing] + writingDays(of: places) + [
                // His name travels with his place.
                "update person set version = version + 1, rights_number = rights_number + (id = any(\(left + returned)))::int where id = any(\(ids))",
                // Codes that wait for his family are the new class's business now.
                """
                update invitation i set class_id = u.class_id from pupil u
                where u.person_id = any(\(ids)) and not u.ended and i.child_id = u.person_id and i.kind <> 'family'
                    and (i.class_id is null or i.class_id <> u.class_id and i.used_at is null) and i.revoked_at is null
                """,
            ])
        touched.people.formUnion(ids)
        touched.pupils.formUnion(ids)
        touched.rights.formUnion(returned)
    }

    /// Returns the statements that store the days of these places, after the trigger has dated their change today.
    static func writingDays(of places: [PupilPlace]) -> [SQL] {
        let ids = places.map(\.personID)
        let firstDays: [Day?] = places.map(\.since)
        let owners = places.flatMap { place in place.past.map { _ in place.personID } }
        let stays = places.flatMap(\.past)
        let beginnings: [Day?] = stays.map(\.from)
        return [
            "update pupil u set since_on = t.since from unnest(\(ids)::uuid[], \(firstDays)::date[]) as t (id, since) where u.person_id = t.id",
            "delete from past_class where person_id = any(\(ids))",
            """
            insert into past_class (person_id, school_id, class_id, from_on, until_on)
            select * from unnest(\(owners)::uuid[], \(stays.map(\.schoolID))::uuid[], \(stays.map(\.classID))::uuid[], \(beginnings)::date[],
                \(stays.map(\.until))::date[])
            """,
        ]
    }
}
