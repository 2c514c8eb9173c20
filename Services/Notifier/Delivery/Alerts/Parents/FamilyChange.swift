import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A change that one adult has made for a child, of which the child's other legal guardians are told.
struct FamilyChange: Sendable {
    /// For how long a change is kept. The inbox recognises a repeated event for longer.
    static let lifetime: TimeInterval = 30 * 86_400
    /// An alert waits this long after the last change, so that a week of orders makes one letter.
    static let gathering: TimeInterval = 180
    private static let isConsent: SQL = "'true' in (deed #>> '{tripAnswered,agrees}', deed #>> '{tripPaper,agrees}')"

    /// The announcement, the note of absence, the meal or the child's protections.
    let about: UUID
    let child: UUID
    let by: UUID
    let deed: FamilyDeed
    /// The page that shows what holds now.
    let path: String

    /// Stores the change for each other parent; `SendFamilyChanges` sends its alert.
    func tell(at now: Date, in tx: borrowing Transaction) throws {
        guard let record = try Directory.child(child, in: tx) else { return }
        let today: Day = try Directory.zone(of: record.schoolID, in: tx).day(of: now)
        let due: Date? = deed.isSecret || deed.isOfProtection ? nil : now + Self.gathering
        // A secret change stores no author, and takes no number from the sequence, whose gaps would count the voters' other parents.
        let author: UUID = deed.isSecret ? child : by
        let id: SQL = deed.isSecret ? "-1 - (random() * 1e15)::bigint" : "default"
        try retireReplaced(in: tx)
        for reader in try readers(on: today, in: tx) {
            guard try !takesBackUntold(for: reader, in: tx) else { continue }
            try tx.execute(
                """
                insert into family_change
                    (id, person_id, child_id, changed_by, about, deed, path, day, changed_at, due_at, is_alert_owed, concerns_release)
                overriding system value
                values (\(id), \(reader), \(child), \(author), \(about), \(JSON(deed)), \(path),
                    coalesce(\(deed.day)::date, (select \(Invitation.day) from announcement a where a.id = \(about))), \(now), \(due),
                    \(deed.isOfProtection), \(deed.concernsRelease))
                """)
        }
    }

    /// Returns the child's other legal guardians who may know of the change.
    func readers(on today: Day, in tx: borrowing Transaction) throws -> [UUID] {
        let allowed: [UUID] = try Directory.guardians(of: child, topic: deed.topic, on: today, in: tx)
        let parents: [UUID] = try TellOtherParents.parents(of: child, but: by, on: today, in: tx).filter(allowed.contains)
        guard deed.concernsRelease else { return parents }
        let rights: GiverRights = try Directory.rights(ofGivers: parents, in: tx)
        return parents.filter { parent in
            let restricted: DayRangeSet = rights.restrictedDays(of: parent, about: child)
            return !restricted.includes(today) && !restricted.includes(deed.day ?? today)
        }
    }

    /// Marks as read what the author has just replaced, so that neither an alert nor his home page presents it as news.
    private func retireReplaced(in tx: borrowing Transaction) throws {
        switch deed {
        // A secret change must leave no trace of its author, and a paper is entered by staff.
        case .tripPaper, .anonymousPollAnswered: return
        // A parent's own change of a protection does not show that he knows of another's.
        case .weakened, .pickupList, .leaveWithdrawn: return
        case .tripAnswered(_, let agrees):
            // After his own answer, only another parent's refusal of what he has agreed to is still news.
            try tx.execute(
                """
                update family_change set is_read = true, due_at = null
                where person_id = \(by) and child_id = \(child) and about = \(about) and not is_read
                    and (\(!agrees) or \(Self.isConsent))
                """)
            return
        case .pollAnswered, .meeting, .eveningDeclined, .meal, .standingMeal, .absenceNote: break
        }
        try tx.execute(
            """
            update family_change c set is_read = true, due_at = null from jsonb_each(\(JSON(deed))::jsonb) own
            where c.person_id = \(by) and c.child_id = \(child) and c.about = \(about) and not c.is_read and c.deed -> own.key is not null
                and c.deed -> own.key -> 'teacher' is not distinct from own.value -> 'teacher'
            """)
    }

    /// Deletes the author's opposite change if the reader has not heard of it, because the two together are no news.
    private func takesBackUntold(for reader: UUID, in tx: borrowing Transaction) throws -> Bool {
        guard let opposite = deed.opposite else { return false }
        return try tx.execute(
            """
            delete from family_change
            where id = (select max(id) from family_change where person_id = \(reader) and child_id = \(child) and about = \(about))
                and changed_by = \(by) and due_at is not null and deed = \(JSON(opposite))::jsonb
            """) > 0
    }

    /// Marks as read the answers that a cancellation has outdated, or only the consents, which a trip's new terms void.
    static func retire(about announcement: UUID, onlyConsents: Bool = false, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update family_change set is_read = true, due_at = null
            where about = \(announcement) and not is_read and (\(!onlyConsents) or \(isConsent))
            """)
    }

    /// Deletes all that was told about these announcements.
    static func forget(about announcements: [UUID], in tx: borrowing Transaction) throws {
        guard !announcements.isEmpty else { return }
        try tx.execute("delete from family_change where about = any(\(announcements))")
    }
}
