import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What was announced to those whose letters are written, as far as they have not read it in the cabinet.
struct LetterAnnouncements: Sendable {
    private let all: [Announcement]
    private let audiences: [UUID: Set<Audience>]
    private let read: Set<Reading>

    private struct Reading: Hashable {
        let announcement: UUID
        let person: UUID
    }

    /// - Parameter children: guardians with the children about whom they read messages.
    init(
        for children: [(guardian: UUID, child: ChildRecord)], _ staff: [UUID: [RoleHeld]], after since: Date, upTo until: Date, on day: Day,
        in tx: borrowing Transaction
    ) throws {
        let schools = Set(children.map(\.child.schoolID) + staff.values.joined().map(\.schoolID))
        all = try Announcement.published(in: Array(schools), after: since, upTo: until, on: day, in: tx).reversed()
        guard !all.isEmpty else {
            (audiences, read) = ([:], [])
            return
        }
        var audiences: [UUID: Set<Audience>] = [:]
        for (guardian, child) in children { audiences[guardian, default: []].formUnion(Audience.of(.guardians, child)) }
        for (person, roles) in staff { audiences[person, default: []].formUnion(try Audience.ofStaff(person, roles, at: until, in: tx)) }
        self.audiences = audiences
        // Nor does the evening letter repeat what has gone out by itself.
        var copies: [UUID: Reading] = [:]
        for one in all {
            for person in audiences.keys {
                copies[SendCopies.letter(of: one.id, to: person)] = Reading(announcement: one.id, person: person)
            }
        }
        let seen = try tx.rows(
            """
            select announcement_id, person_id from announcement_reading
            where announcement_id = any(\(all.map(\.id))) and person_id = any(\(Array(audiences.keys)))
            union all select id, null from letter where id = any(\(Array(copies.keys))) and state <> 'refused'
            """, as: UUID.self, UUID?.self)
        read = Set(seen.compactMap { id, person in person.map { Reading(announcement: id, person: $0) } ?? copies[id] })
    }

    /// Oldest first.
    func told(_ person: UUID) -> [Announcement] {
        guard let own = audiences[person] else { return [] }
        return all.filter { one in
            one.writtenBy != person && !one.audiences.isDisjoint(with: own) && !read.contains(Reading(announcement: one.id, person: person))
        }
    }
}
