import Events
import Foundation
import Kernel
public import Postgres

/// Narrows a restored service's copy of Identity's records to what the service knew just before the restore.
///
/// The copy keeps only what both states allow. It takes the later state's version, so that an older event cannot widen it again, while
/// Identity's republication still replaces it.
extension Directory {
    /// A row of `directory_rights` as JSON.
    private struct CopiedRights: Codable, Sendable {
        enum CodingKeys: String, CodingKey {
            case roles, children, ended, epoch, version
            case formerChildren = "former_children"
            case restrictions = "pickup_restrictions"
        }

        let roles: [RoleHeld]
        let children: [Guardianship]
        let formerChildren: [FormerGuardianship]
        let restrictions: [PickupRestriction]
        let ended: Bool
        let epoch: Int64
        let version: Int64
    }

    /// Applies an act that Directory's own tables have recorded. Returns false for any other kind.
    public static func reapply(_ act: ProtectiveAct, in tx: borrowing Transaction) throws -> Bool {
        switch act.kind {
        case "copy-of-rights": try narrowRights(by: act, in: tx)
        case "copy-of-school": try narrowSchool(by: act, in: tx)
        case "copy-of-api-key": try narrowKey(by: act, in: tx)
        case "copy-of-erased-name":
            try tx.execute(
                """
                update directory_person t set surname = \(KeptBook.nobody), given_name = \(KeptBook.nobody), patronymic = null,
                    roster_number = null, list_numbers = '{}', ended = true, epoch = later.epoch, version = later.version
                from protective_act a, jsonb_populate_record(null::directory_person, a.details) later
                where a.id = \(act.id) and t.id = a.person_id and (later.epoch, later.version) > (t.epoch, t.version)
                """)
        case "copy-of-ended-session":
            try tx.execute(
                """
                insert into directory_ended_session (id, person_id, ended_at)
                select id, person_id, at from protective_act where id = \(act.id) on conflict do nothing
                """)
            // The restore reads these from `directory_ended_session` itself.
            try tx.execute("delete from protective_act where id = \(act.id)")
        default: return false
        }
        return true
    }

    private static func narrowRights(by act: ProtectiveAct, in tx: borrowing Transaction) throws {
        guard let person: UUID = act.personID,
            let (stored, toldAt) = try tx.first(
                "select to_jsonb(r), r.told_at from directory_rights r where r.id = \(person)", as: JSON<CopiedRights>.self, Date.self)
        else { return }
        let earlier: CopiedRights = stored.value
        let later: CopiedRights = try act.details(as: CopiedRights.self)
        let children: [Guardianship] = earlier.children.compactMap { (old: Guardianship) -> Guardianship? in
            guard let new: Guardianship = later.children.first(where: { $0.childID == old.childID }) else { return nil }
            return Guardianship(
                childID: old.childID, topics: old.topics.filter(new.topics.contains), isPrimary: old.isPrimary && new.isPrimary,
                until: [old.until, new.until].compactMap { $0 }.min(), isLegal: old.answersByLaw && new.answersByLaw)
        }
        let former: [FormerGuardianship] = earlier.formerChildren.filter { old in
            !later.formerChildren.contains { $0.childID == old.childID }
        }
        let narrowed: RightsChanged = RightsChanged(
            personID: person, version: later.version, roles: earlier.roles.filter(later.roles.contains), children: children,
            formerChildren: former + later.formerChildren,
            pickupRestrictions: later.restrictions + earlier.restrictions.filter { !later.restrictions.contains($0) },
            ended: earlier.ended || later.ended)
        try apply([Told(narrowed, epoch: later.epoch, at: toldAt)], in: tx)
    }

    private static func narrowSchool(by act: ProtectiveAct, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update directory_school t set closed_on = least(t.closed_on, later.closed_on), closed_at = least(t.closed_at, later.closed_at),
                epoch = later.epoch, version = later.version,
                admissions = (
                    select jsonb_agg(jsonb_strip_nulls(jsonb_build_object(
                        'catererID', x."catererID", 'first', greatest(x.first, y.first), 'last', least(x.last, y.last))))
                    from jsonb_to_recordset(t.admissions) as x ("catererID" text, first date, last date)
                    join jsonb_to_recordset(later.admissions) as y ("catererID" text, first date, last date)
                        on y."catererID" = x."catererID" and daterange(x.first, x.last, '[]') && daterange(y.first, y.last, '[]'))
            from protective_act a, jsonb_populate_record(null::directory_school, a.details) later
            where a.id = \(act.id) and t.id = later.id and (later.epoch, later.version) > (t.epoch, t.version)
            """)
    }
}
