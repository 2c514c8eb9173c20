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
    /// For each question and legal representative, the children about whom it asks him.
    private let answers: [Reading: [Answer]]
    private let cards: [TripCard]
    private let now: Date
    private let until: Date

    private struct Answer {
        let child: UUID
        /// How many changes the question had when it was answered; nil while it is not.
        let changes: Int?
    }

    private struct Reading: Hashable {
        let announcement: UUID
        let person: UUID
    }

    /// - Parameters:
    ///   - children: guardians with the children about whom they read messages.
    ///   - now: the moment for which the open matters are computed, a little after `until`.
    init(
        for children: [(guardian: UUID, child: ChildRecord)], _ staff: [UUID: [RoleHeld]], after since: Date, upTo until: Date, on day: Day,
        at now: Date, in tx: borrowing Transaction
    ) throws {
        let schools = Set(children.map(\.child.schoolID) + staff.values.joined().map(\.schoolID))
        all = try Announcement.published(in: Array(schools), after: since, upTo: now, on: day, in: tx).reversed()
        self.now = now
        self.until = until
        families = Dictionary(grouping: children, by: \.guardian).mapValues { $0.map(\.child) }
        guard !all.isEmpty else {
            (audiences, read, confirmed, answers, cards) = ([:], [], [], [:], [])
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
        // A stored digest must not reveal who has answered an anonymous poll.
        let questions: [Announcement] = all.filter { $0.question != nil && !$0.isAnonymous }
        // A row with a child is an answer, one with only a person is a reading, and the others are mailed copies.
        let rows: [(UUID, UUID?, UUID?, Int?, Bool)] = try tx.rows(
            """
            select *, false from (\(Self.answers(to: questions, children))) answers
            union all select announcement_id, person_id, null, null, confirmed_at is not null from announcement_reading
            where announcement_id = any(\(all.map(\.id))) and person_id = any(\(Array(audiences.keys)))
            union all select id, null, null, null, false from letter where id = any(\(Array(copies.keys))) and state <> 'refused'
            """, as: UUID.self, UUID?.self, UUID?.self, Int?.self, Bool.self)
        var answers: [Reading: [Answer]] = [:]
        var read: Set<Reading> = []
        var confirmed: Set<Reading> = []
        for (id, person, child, changes, isConfirmed) in rows {
            guard let reading = person.map({ Reading(announcement: id, person: $0) }) ?? copies[id] else { continue }
            if let child { answers[reading, default: []].append(Answer(child: child, changes: changes)) } else { read.insert(reading) }
            if isConfirmed { confirmed.insert(reading) }
        }
        (self.answers, self.read, self.confirmed) = (answers, read, confirmed)
        let trips: Set<UUID> = Set(all.filter { $0.kind == .trip }.map(\.id))
        let asked: [Reading: [Answer]] = answers.filter { trips.contains($0.key.announcement) }
        cards = try TripCard.all(
            of: Array(Set(asked.keys.map(\.announcement))), for: Array(Set(asked.values.joined().map(\.child))), on: day, at: now, in: tx)
    }

    /// Returns a query of the question, the legal representative, the child and `Answer.changes`, for each child who is asked about.
    private static func answers(to questions: [Announcement], _ children: [(guardian: UUID, child: ChildRecord)]) -> SQL {
        let asked: [(question: UUID, guardian: UUID, child: ChildRecord, day: Day?)] = questions.flatMap { one in
            children.filter { one.asks(about: $0.child) }.map { (one.id, $0.guardian, $0.child, one.day) }
        }
        return """
            with legal as materialized (
                select * from \(Directory.representatives) r where r.guardian_id = any(\(asked.map(\.guardian))))
            select question_id, guardian_id, child_id,
                (select d.changes from question_answered d where d.announcement_id = asked.question_id and d.child_id = asked.child_id)
            from unnest(\(asked.map(\.question))::uuid[], \(asked.map(\.guardian))::uuid[],
                \(asked.map(\.child.id))::uuid[], \(asked.map(\.day))::date[]) as asked (question_id, guardian_id, child_id, day)
            join legal using (guardian_id, child_id)
            where \(Directory.giverHasRights("asked.guardian_id", about: "asked.child_id", on: "asked.day"))
            """
    }

    private func answers(to question: UUID, by person: UUID) -> [Answer] { answers[Reading(announcement: question, person: person)] ?? [] }

    /// Returns what waits for the person's answer or confirmation, even if it was read or e-mailed.
    func asking(_ person: UUID) -> [Announcement] {
        let questions: [Announcement] = all.filter { $0.question?.isOpen(at: now) == true }.compactMap { question in
            var own: Announcement = question
            own.silent = answers(to: question.id, by: person).filter { $0.changes == nil }.map(\.child)
            return own.silent.isEmpty ? nil : own
        }
        return questions + all(for: person, but: confirmed).filter(\.asksConfirmation)
    }

    /// Returns the cards of the trips about which the person is asked.
    func cards(for person: UUID) -> [TripCard] {
        cards.filter { card in answers(to: card.tripID, by: person).contains { $0.child == card.childID } }
    }

    /// Returns the announcements that the person has neither read nor got by e-mail, and the family has not answered; oldest first.
    func told(_ person: UUID) -> [Announcement] {
        all(for: person, but: read).filter { one in
            one.publishedAt <= until && !answers(to: one.id, by: person).contains { $0.changes == one.question?.changes }
        }
    }

    private func all(for person: UUID, but done: Set<Reading>) -> [Announcement] {
        guard let own = audiences[person] else { return [] }
        return all.filter { one in
            let isConcerned: Bool = !one.audiences.isDisjoint(with: own) || families[person, default: []].contains(where: one.asks(about:))
            return one.writtenBy != person && isConcerned && !done.contains(Reading(announcement: one.id, person: person))
        }
    }
}
