import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The announcements to include in some recipients' digests: those that they have not read in the portal.
struct LetterAnnouncements: Sendable {
    private let all: [Announcement]
    /// The audiences that each recipient belongs to as a member of staff; an empty set for other recipients.
    private let audiences: [UUID: Set<Audience>]
    private let families: [UUID: [ChildRecord]]
    private let read: Set<Reading>
    private let confirmed: Set<Reading>
    /// Who has yet to answer which question, for at least one child.
    private let silent: Set<Reading>

    private struct Reading: Hashable {
        let announcement: UUID
        let person: UUID
    }

    /// - Parameters:
    ///   - children: guardians with the children about whom they read messages.
    ///   - isWeekly: a weekly letter reminds of every current announcement that waits for a confirmation, however old.
    init(
        for children: [(guardian: UUID, child: ChildRecord)], _ staff: [UUID: [RoleHeld]], after since: Date, upTo until: Date, on day: Day,
        isWeekly: Bool, in tx: borrowing Transaction
    ) throws {
        let schools = Set(children.map(\.child.schoolID) + staff.values.joined().map(\.schoolID))
        all = try Announcement.published(in: Array(schools), after: since, orAsking: isWeekly, upTo: until, on: day, in: tx).reversed()
        silent = try Self.silent(about: all.filter { $0.question?.isOpen(at: until) == true }, children, in: tx)
        families = Dictionary(grouping: children, by: \.guardian).mapValues { $0.map(\.child) }
        guard !all.isEmpty else {
            (audiences, read, confirmed) = ([:], [], [])
            return
        }
        var audiences: [UUID: Set<Audience>] = families.mapValues { _ in [] }
        for (person, roles) in staff { audiences[person, default: []].formUnion(try Audience.ofStaff(person, roles, at: until, in: tx)) }
        self.audiences = audiences
        // Nor does the evening letter repeat what has gone out by itself.
        var copies: [UUID: Reading] = [:]
        for one in all {
            for person in audiences.keys {
                let copy: UUID = SendCopies.letter(of: one.question?.latestNews ?? one.id, to: person)
                copies[copy] = Reading(announcement: one.id, person: person)
            }
        }
        let seen = try tx.rows(
            """
            select announcement_id, person_id, confirmed_at is not null from announcement_reading
            where announcement_id = any(\(all.map(\.id))) and person_id = any(\(Array(audiences.keys)))
            union all select id, null, false from letter where id = any(\(Array(copies.keys))) and state <> 'refused'
            """, as: UUID.self, UUID?.self, Bool.self)
        read = Set(seen.compactMap { id, person, _ in person.map { Reading(announcement: id, person: $0) } ?? copies[id] })
        confirmed = Set(
            seen.compactMap { id, person, isConfirmed in isConfirmed ? person.map { Reading(announcement: id, person: $0) } : nil })
    }

    private static func silent(
        about questions: [Announcement], _ children: [(guardian: UUID, child: ChildRecord)],
        in tx: borrowing Transaction
    ) throws -> Set<Reading> {
        let asked: [(question: UUID, guardian: UUID, child: ChildRecord, day: Day?)] = questions.flatMap { one in
            children.filter { one.asks(about: $0.child) }.map { (one.id, $0.guardian, $0.child, one.day) }
        }
        guard !asked.isEmpty else { return [] }
        let rows: [(UUID, UUID)] = try tx.rows(
            """
            with legal as materialized (
                select * from \(Directory.representatives) r where r.guardian_id = any(\(asked.map(\.guardian))))
            select question_id, guardian_id
            from unnest(\(asked.map(\.question))::uuid[], \(asked.map(\.guardian))::uuid[],
                \(asked.map(\.child.id))::uuid[], \(asked.map(\.day))::date[]) as asked (question_id, guardian_id, child_id, day)
            join legal using (guardian_id, child_id)
            where not exists (
                select from question_answered d
                where d.announcement_id = asked.question_id and d.child_id = asked.child_id)
                and \(Directory.giverHasRights("asked.guardian_id", about: "asked.child_id", on: "asked.day"))
            """, as: UUID.self, UUID.self)
        return Set(rows.map { question, guardian in Reading(announcement: question, person: guardian) })
    }

    /// Returns the questions that wait for the person's answer, even if read or e-mailed, the nearest deadline first.
    func unanswered(by person: UUID) -> [Announcement] {
        all.waitingFirst.filter { silent.contains(Reading(announcement: $0.id, person: person)) }
    }

    /// Returns the announcements that the person has neither read nor got by e-mail, oldest first.
    func told(_ person: UUID) -> [Announcement] { all(for: person, but: read) }

    /// Returns the announcements that await the person's confirmation, even if read or e-mailed, oldest first.
    func asking(_ person: UUID) -> [Announcement] { all(for: person, but: confirmed).filter(\.asksConfirmation) }

    private func all(for person: UUID, but done: Set<Reading>) -> [Announcement] {
        guard let own = audiences[person] else { return [] }
        return all.filter { one in
            let isConcerned: Bool = !one.audiences.isDisjoint(with: own) || families[person, default: []].contains(where: one.asks(about:))
            return one.writtenBy != person && isConcerned && !done.contains(Reading(announcement: one.id, person: person))
        }
    }
}
