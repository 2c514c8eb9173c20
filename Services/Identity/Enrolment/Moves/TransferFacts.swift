import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What Identity says of transfers, and a transfer as its pages show it.
enum TransferFacts {
    static func publish(_ ids: [UUID], to outbox: Outbox, in transaction: borrowing Transaction) throws {
        try outbox.publish(try facts("id = any(\(ids))", limit: ids.count, in: transaction), in: transaction)
    }

    static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [TransferChanged] {
        try facts(page.condition(on: "id"), limit: page.limit, in: transaction)
    }

    private static func facts(_ which: SQL, limit: Int, in transaction: borrowing Transaction) throws -> [TransferChanged] {
        try transaction.records(
            """
            select id, version, child_id, from_school_id, from_class_id, to_school_id, to_class_id, state, moved_on, place_version,
                coalesce(done_at, decided_at, accepted_at, asked_at) as changed_at,
                case when state not in ('refused', 'withdrawn') then accepted_from end as accepted_from
            from transfer where \(which) order by id limit \(limit)
            """
        ) { row in
            try TransferChanged(
                transferID: row["id"], version: row["version"], personID: row["child_id"], fromSchoolID: row["from_school_id"],
                fromClassID: row["from_class_id"], toSchoolID: row["to_school_id"], toClassID: row["to_class_id"],
                // The table's checks allow only these words.
                state: TransferState(rawValue: row["state"]) ?? .asked, movedOn: row["moved_on"], acceptedFrom: row["accepted_from"],
                placeVersion: row["place_version"], at: row["changed_at"])
        }
    }
}

/// A transfer with its names and its checklist.
struct TransferRecord: Sendable, Equatable {
    struct Part: Sendable, Equatable {
        let partner: TransferPartner
        /// None: it has not answered.
        let state: TransferPartState?
        let count: Int?
        let balance: Money?
    }

    struct Place: Sendable, Equatable {
        let schoolID: UUID
        let school: String
        let className: ClassName?
    }

    let id: UUID
    let childID: UUID
    let childName: PersonName
    let from: Place
    let to: Place
    let state: TransferState
    let askedAt: Date
    let askedBy: PersonName
    let decidedAt: Date?
    let decidedBy: PersonName?
    let reason: String?
    let movedOn: Day?
    /// The later day from which the receiving side has accepted the pupil; nil unless the transfer waits for that day.
    let acceptedFrom: Day?
    /// When it was accepted for a later day, also once that day has come.
    let acceptedAt: Date?
    /// Whether it is accepted for a day on which it will not bring the pupil into its class, as things are ordered now.
    let isOvertaken: Bool
    /// The zone of the receiving school.
    let zone: SchoolZone
    /// When the services that are missing were asked once more.
    let askedAgainAt: Date?
    let parts: [Part]

    /// Whether the receiving side has still to decide.
    var isUndecided: Bool { state == .asked && acceptedFrom == nil }

    /// Since when the services are waited for.
    var waitingSince: Date { TransferRule.hasMoved(state) ? decidedAt ?? askedAt : askedAt }

    /// The services that are still waited for: all without an answer, and after the confirmation all that are not done.
    var missing: [TransferPartner] {
        parts.filter { TransferRule.hasMoved(state) ? $0.state != .done : $0.state == nil }.map(\.partner)
    }

    static func one(_ id: UUID, in transaction: borrowing Transaction) throws -> TransferRecord? {
        try read("t.id = \(id)", in: transaction).first
    }

    /// A child's transfers, newest first.
    static func of(child: UUID, in transaction: borrowing Transaction) throws -> [TransferRecord] {
        try read("t.child_id = \(child)", in: transaction)
    }

    /// What concerns these schools, from either side: everything open, and what was decided since a moment.
    static func at(schools: [UUID], since: Date, in transaction: borrowing Transaction) throws -> [TransferRecord] {
        try read(
            """
            (t.to_school_id = any(\(schools)) or t.from_school_id = any(\(schools)))
            and (t.state in ('asked', 'confirmed') or t.decided_at > \(since))
            """, in: transaction)
    }

    /// What waits for a decision or for a service, everywhere.
    static func underWay(in transaction: borrowing Transaction) throws -> [TransferRecord] {
        try read("t.state in ('asked', 'confirmed')", in: transaction)
    }

    private static func read(_ which: SQL, in transaction: borrowing Transaction) throws -> [TransferRecord] {
        let ids = try transaction.rows(
            """
            select t.id from transfer t join person p on p.id = t.child_id
            where \(which) order by t.asked_at desc, t.id limit 500
            """, as: UUID.self)
        guard !ids.isEmpty else { return [] }
        let answers = try transaction.records(
            "select transfer_id, service, state, count, balance from transfer_part where transfer_id = any(\(ids))"
        ) { row -> (transfer: UUID, part: Part)? in
            guard let partner = try TransferPartner(rawValue: row["service"]) else { return nil }
            let part = try Part(partner: partner, state: TransferPartState(rawValue: row["state"]), count: row["count"], balance: row["balance"])
            return (try row["transfer_id", as: UUID.self], part)
        }
        var parts: [UUID: [TransferPartner: Part]] = [:]
        for case let (transfer, part)? in answers { parts[transfer, default: [:]][part.partner] = part }
        return try transaction.records(
            """
            select t.id, t.child_id, p.surname, p.given_name, p.patronymic, t.state, t.asked_at, t.decided_at, t.reason, t.moved_on,
                t.asked_again_at, t.from_school_id, f.name as from_school, fc.grade as from_grade, fc.letter as from_letter,
                t.to_school_id, s.name as to_school, tc.grade as to_grade, tc.letter as to_letter,
                a.surname as asker_surname, a.given_name as asker_given, a.patronymic as asker_patronymic,
                d.surname as decider_surname, d.given_name as decider_given, d.patronymic as decider_patronymic,
                case when t.state = 'asked' then t.accepted_from end as accepted_from, t.accepted_at, s.time_zone,
                t.state = 'asked' and t.accepted_from is not null and not exists (
                    select from \(Directory.allStays) k
                    where k.person_id = t.child_id and k.class_id = t.to_class_id
                        and t.accepted_from between coalesce(k.from_on, '-infinity') and coalesce(k.until_on, 'infinity')
                ) as is_overtaken
            from transfer t join person p on p.id = t.child_id
            join school f on f.id = t.from_school_id left join class fc on fc.id = t.from_class_id
            join school s on s.id = t.to_school_id join class tc on tc.id = t.to_class_id
            join person a on a.id = t.asked_by left join person d on d.id = coalesce(t.decided_by, t.accepted_by)
            where t.id = any(\(ids)) order by t.asked_at desc, t.id
            """
        ) { row in
            let id: UUID = try row["id"]
            let from = try Place(
                schoolID: row["from_school_id"], school: row["from_school"], className: row.optionalClassName("from_grade", "from_letter"))
            let to = try Place(schoolID: row["to_school_id"], school: row["to_school"], className: row.className("to_grade", "to_letter"))
            let all = TransferPartner.allCases.map { parts[id]?[$0] ?? Part(partner: $0, state: nil, count: nil, balance: nil) }
            return try TransferRecord(
                id: id, childID: row["child_id"], childName: row.name(), from: from, to: to,
                state: TransferState(rawValue: row["state"]) ?? .asked, askedAt: row["asked_at"],
                askedBy: row.name("asker_surname", "asker_given", "asker_patronymic"), decidedAt: row["decided_at"],
                decidedBy: row.optionalName("decider_surname", "decider_given", "decider_patronymic"), reason: row["reason"],
                movedOn: row["moved_on"], acceptedFrom: row["accepted_from"], acceptedAt: row["accepted_at"],
                isOvertaken: row["is_overtaken"], zone: row.zone(), askedAgainAt: row["asked_again_at"], parts: all)
        }
    }
}
