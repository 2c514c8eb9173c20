import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// Applies again, after a restore, an act that has ended or narrowed somebody's rights.
struct ReapplyEndedRights: Sendable {
    /// The office's entry about a parent, with its document.
    private struct Entry: Decodable {
        let from: Day
        let until: Day?
        let paperKind: String
        let paperNumber: String
        let paperDay: Day
        let by: UUID

        var kind: RightsEnding.PaperKind { RightsEnding.PaperKind(rawValue: paperKind) ?? .other }
        var paper: SignedPaper { SignedPaper(number: paperNumber, day: paperDay) }
    }

    private struct Closing: Decodable {
        let from: Day
    }

    let act: ProtectiveAct
    let outbox: Outbox

    /// Returns the document and the days of the office's entry, which its form asks for.
    static func entryText(of act: ProtectiveAct, _ visit: Visit) throws -> String {
        let entry: Entry = try act.details(as: Entry.self)
        let paper: String = visit.tr("%@ № %@ of %@", visit.tr(entry.kind.title), entry.paperNumber, visit.fullDate(entry.paperDay))
        guard let until: Day = entry.until else { return visit.tr("%@; in force from %@", paper, visit.fullDate(entry.from)) }
        return visit.tr("%@; in force from %@ to %@", paper, visit.fullDate(entry.from), visit.fullDate(until))
    }

    func endParentRights(in tx: borrowing Transaction) throws {
        let entry: Entry = try act.details(as: Entry.self)
        guard let parent: UUID = act.personID, let child: UUID = act.otherID else { throw Protection.Inapplicable() }
        // The backup may have an entry with a later day, which the office has replaced.
        try tx.execute(
            """
            update rights_ending set cancelled_at = \(act.at), cancelled_by = entered_by
            where guardian_id = \(parent) and child_id = \(child) and cancelled_at is null and from_on > \(entry.from)
            """)
        let ending: EndParentRights = EndParentRights(
            childID: child, parentID: parent, from: entry.from, paperKind: entry.kind, paper: entry.paper,
            by: try LostAuthor.keep(entry.by, in: tx), now: act.at)
        guard try ending.run(in: tx, outbox) else { throw Protection.Inapplicable() }
    }

    func restrictPickup(in tx: borrowing Transaction) throws {
        let entry: Entry = try act.details(as: Entry.self)
        guard let parent: UUID = act.personID, let child: UUID = act.otherID,
            let school: UUID = try RightsEnding.lock(child: child, in: tx),
            try EndParentRights.name(ofParent: parent, of: child, in: tx) != nil
        else { throw Protection.Inapplicable() }
        let today: Day = try Directory.zone(of: school, in: tx).day(of: act.at)
        let by: UUID = try LostAuthor.keep(entry.by, in: tx)
        var restriction: RestrictionEntry = RestrictionEntry(
            childID: child, parentID: parent, from: entry.from, until: entry.until, paperKind: entry.kind, paper: entry.paper)
        if try restriction.save(by: by, at: act.at, today: today, in: tx, outbox) { return }
        // The backup has a different entry, which gives way to one that covers the days of both.
        let replaced: [(Day, Day?)] = try tx.rows(
            """
            update pickup_restriction set cancelled_at = \(act.at), lifted_by = \(by)
            where guardian_id = \(parent) and child_id = \(child) and cancelled_at is null
                and coalesce(until_on, 'infinity') >= \(min(entry.from, today))
            returning from_on, until_on
            """, as: Day.self, Day?.self)
        let ends: [Day?] = replaced.map(\.1) + [entry.until]
        restriction = RestrictionEntry(
            childID: child, parentID: parent, from: replaced.map(\.0).reduce(entry.from, min),
            until: ends.contains(nil) ? nil : ends.compactMap(\.self).max(), paperKind: entry.kind, paper: entry.paper)
        guard try restriction.save(by: by, at: act.at, today: today, in: tx, outbox) else { throw Protection.Inapplicable() }
    }

    func endGuardianship(in tx: borrowing Transaction) throws {
        let ended: [(UUID, UUID)] = try tx.rows(
            """
            update guardianship g set ended = true, ended_by = later.ended_by, last_on = later.last_on, is_primary = false
            from \(later("guardianship")) where g.guardian_id = \(act.personID) and g.child_id = \(act.otherID) and not g.ended
            returning g.guardian_id, g.child_id
            """, as: UUID.self, UUID.self)
        guard let (adult, child) = ended.first else { return }
        var changed: Set<UUID> = try EndGrantsWithGiver(ended: [(adult, child)]).run(in: tx)
        changed.formUnion(try EndMissing.nameFirst(of: [child], in: tx) + [adult])
        try Audit.note(.accessRevoked, by: nil, about: child, at: act.at, in: tx)
        try RightsOf.changed(changed, in: tx, outbox)
    }

    func narrowAccess(in tx: borrowing Transaction) throws {
        let narrowed: [UUID] = try tx.rows(
            """
            update guardianship g set until_on = least(g.until_on, later.until_on),
                topics = array(select topic from unnest(g.topics) topic where topic = any(later.topics))
            from \(later("guardianship")) where g.guardian_id = \(act.personID) and g.child_id = \(act.otherID) and not g.ended
            returning g.guardian_id
            """, as: UUID.self)
        try RightsOf.changed(Set(narrowed), in: tx, outbox)
    }

    /// Ends a role for all its subjects. Unlike `TakeRole`, it also ends a school's last curator, whose successor the backup lacks.
    func endRole(in tx: borrowing Transaction) throws {
        guard let person: UUID = act.personID, let school: UUID = act.schoolID else { throw Protection.Inapplicable() }
        let ended: [String] = try tx.rows(
            """
            update role_held r set ended = true, ended_by = later.ended_by from \(later("role_held"))
            where r.person_id = \(person) and r.school_id = \(school) and r.role = later.role
                and r.class_id is not distinct from later.class_id and not r.ended
            returning r.role
            """, as: String.self)
        guard let role: String = ended.first else { return }
        try Audit.note(.roleTaken, by: nil, about: person, onlyAt: [school], detail: ["role": role], at: act.at, in: tx)
        try RightsOf.changed([person], in: tx, outbox)
        try OwnPhone.review(of: [person], in: tx, outbox)
    }

    /// Keeps the days that both the backup and the act admit. The act of a removed admission names no days.
    func endAdmission(in tx: borrowing Transaction) throws {
        let isMeant: SQL = try "c.id = \(act.subjectID())"
        try tx.pipeline([
            """
            delete from caterer_admission c using \(later("caterer_admission")) where \(isMeant) and (later.first_day is null
                or not daterange(c.first_day, c.last_day, '[]') && daterange(later.first_day, later.last_day, '[]'))
            """,
            """
            update caterer_admission c set first_day = greatest(c.first_day, later.first_day), last_day = least(c.last_day, later.last_day),
                roles_decided = later.roles_decided
            from \(later("caterer_admission")) where \(isMeant)
            """,
        ])
        let changed: [UUID] = try tx.rows("update school set version = version + 1 where id = \(act.schoolID) returning id", as: UUID.self)
        try TouchedPeople(schools: Set(changed)).publish(to: outbox, in: tx)
    }

    func closeSchool(in tx: borrowing Transaction) throws {
        let day: Day = try act.details(as: Closing.self).from
        let open: UUID? = try tx.first(
            "select id from school where id = \(act.schoolID) and coalesce(closed_on, 'infinity') > \(day)", as: UUID.self)
        if let open { try ChangeSchool(school: open, change: .close(from: day), now: act.at).run(in: tx, outbox) }
    }

    func leaveMunicipality(in tx: borrowing Transaction) throws {
        guard let left: UUID = act.subject.split(separator: " ").last.flatMap({ UUID(uuidString: String($0)) }) else { return }
        for school in try SchoolPlacements.of(schoolsWhere: "id = \(act.schoolID)", locking: true, in: tx) {
            try school.save(school.leaving(left, on: school.zone.day(of: act.at)), at: act.at, in: tx, outbox)
        }
    }

    /// Returns the act's details as the row `later` of a table.
    private func later(_ table: SQL) -> SQL {
        "jsonb_populate_record(null::\(table), (select details from protective_act where id = \(act.id))) later"
    }
}
