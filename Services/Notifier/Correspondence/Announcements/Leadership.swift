import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Who leads a trip or a parents' evening: its author, until the school's management names somebody else.
enum Leadership {
    /// A coming trip or evening whose leader has no role at its school any more.
    struct Vacancy: Sendable {
        let id: UUID
        let kind: AnnouncementKind
        let title: String
        let day: Day

        /// The address of the page on which another leader is named.
        var address: String {
            kind == .trip
                ? Routes.address("/notifier/trips/{trip}", id, fragment: "leader")
                : Routes.address("/notifier/evenings/{evening}/families", id, fragment: "leader")
        }
    }

    static let input: Input<UUID> = Input.identifier("leader", .tr("Person in charge")).explained(.tr("Choose somebody from the list."))

    /// Returns these schools' trips and evenings that are not over and need a leader, the nearest first.
    static func vacancies(at schools: [UUID], on today: Day, in tx: borrowing Transaction) throws -> [Vacancy] {
        guard !schools.isEmpty else { return [] }
        return try tx.rows(
            """
            select a.id, a.kind, a.title, \(Invitation.day) as day from announcement a join question q on q.announcement_id = a.id
            where a.school_id = any(\(schools)) and a.kind in ('trip', 'evening') and a.last_on >= \(today)
                and a.withdrawn_at is null and not q.is_cancelled and not exists (
                    select from \(Directory.rolesHeld) held
                    where held.person_id = coalesce(q.led_by, a.written_by) and held.school_id = a.school_id)
            order by day, a.id
            """, as: UUID.self, String.self, String.self, Day.self
        ).map { id, kind, title, day in Vacancy(id: id, kind: AnnouncementKind(rawValue: kind) ?? .trip, title: title, day: day) }
    }

    /// Whether somebody may name leaders at a school, which those may who announce to the whole of it.
    static func isManaged(by viewer: Viewer, at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try Directory.places(of: viewer, .writeAnnouncements, in: tx).contains { $0.schoolID == school && $0.classID == nil }
    }

    /// Returns the staff who can lead, which takes the right to announce.
    static func candidates(at school: UUID, in tx: borrowing Transaction) throws -> [PersonRecord] {
        try Directory.staff(ofSchool: school, roles: Set(Permission.writeAnnouncements.roles.keys), in: tx)
    }

    /// Stores the leader whom a form names, and tells him. Call it under the lock of the trip or the evening.
    ///
    /// - Returns: whether the leader has changed.
    /// - Throws: `Problem.notFound` for a user who may not name one, and `FieldErrors` for a person who cannot lead.
    static func name(from reader: FormReader, for told: Announcement, _ copies: SendCopies, in tx: borrowing Transaction) throws -> Bool {
        let visit: Visit = reader.visit
        guard try isManaged(by: visit.viewer, at: told.schoolID, in: tx) else { throw Problem.notFound }
        let leader: UUID = try reader.read(input)
        guard try candidates(at: told.schoolID, in: tx).contains(where: { $0.id == leader }) else {
            throw FieldErrors(input, visit.tr("Choose somebody from the list."))
        }
        guard leader != told.leaderID else { return false }
        try tx.execute("update question set led_by = \(leader) where announcement_id = \(told.id)")
        var said: SendCopies.Said = try SendCopies.Said(
            id: .v7(at: visit.now), kind: .announcement, title: told.title, text: told.text,
            from: Directory.school(told.schoolID, in: tx)?.name ?? "", school: told.schoolID, place: told.address)
        said.body = { SendCopies.Body(text: told.localizedText($1.format)) }
        said.heading = { $0.tr("You are named to lead it: %@", $1) }
        if leader != visit.viewer.personID { try copies.send(said, to: [leader], at: visit.now, in: tx) }
        return true
    }
}
