import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A question or complaint to the school or to its payment agent, with everything that was said about it (MS-12, MS-13).
struct Appeal: Sendable, Equatable {
    enum Addressee: String, Sendable, CaseIterable {
        case school, paymentAgent

        /// The roles that answer appeals to this addressee.
        var roles: Set<Role> {
            switch self {
            case .school: [.director, .deputyHead, .secretary]
            case .paymentAgent: [.accountant]
            }
        }
    }

    enum State: String, Sendable, CaseIterable {
        /// Nobody has looked yet.
        case asked
        /// Somebody works at it.
        case taken
        case answered
        /// The author has closed the appeal and needs nothing more.
        case closed

        var isOpen: Bool { self == .asked || self == .taken }
    }

    struct Entry: Sendable, Equatable {
        let id: UUID
        let writtenBy: UUID
        let isAnswer: Bool
        let text: String
        let saidAt: Date
    }

    /// The number of days within which an appeal must be answered.
    static let term = 30

    let id: UUID
    let number: Int
    let schoolID: UUID
    let writtenBy: UUID
    let addressee: Addressee
    let subject: String
    let state: State
    let askedAt: Date
    let dueDay: Day
    let seenAt: Date

    // MARK: - Found

    private static func found(_ rest: SQL, in tx: borrowing Transaction) throws -> [Appeal] {
        try tx.records(
            "select id, number, school_id, written_by, addressee, subject, state, asked_at, due_on, seen_at from appeal where \(rest)"
        ) { row -> Appeal? in
            guard let addressee = Addressee(rawValue: try row["addressee"]), let state = State(rawValue: try row["state"]) else {
                return nil
            }
            return try Appeal(
                id: row["id"], number: row["number"], schoolID: row["school_id"], writtenBy: row["written_by"], addressee: addressee,
                subject: row["subject"], state: state, askedAt: row["asked_at"], dueDay: row["due_on"], seenAt: row["seen_at"])
        }.compactMap(\.self)
    }

    static func one(_ id: UUID, in tx: borrowing Transaction) throws -> Appeal? { try found("id = \(id)", in: tx).first }

    /// Returns the appeals that a person has filed, newest first.
    static func of(_ person: UUID, in tx: borrowing Transaction) throws -> [Appeal] {
        try found("written_by = \(person) order by asked_at desc, id limit 200", in: tx)
    }

    /// Returns the open appeals that these roles must answer, sorted by due day.
    static func toAnswer(by roles: [RoleHeld], in tx: borrowing Transaction) throws -> [Appeal] {
        try addressed(to: roles, "state in ('asked', 'taken') order by due_on, asked_at, id", in: tx)
    }

    /// The latest answered or closed appeals to somebody with these roles.
    static func done(by roles: [RoleHeld], in tx: borrowing Transaction) throws -> [Appeal] {
        try addressed(to: roles, "state in ('answered', 'closed') order by asked_at desc, id limit 300", in: tx)
    }

    private static func addressed(to roles: [RoleHeld], _ rest: SQL, in tx: borrowing Transaction) throws -> [Appeal] {
        let places = Addressee.allCases.flatMap { addressee in
            roles.filter { $0.classID == nil && addressee.roles.contains($0.role) }.map {
                (school: $0.schoolID, addressee: addressee.rawValue)
            }
        }
        guard !places.isEmpty else { return [] }
        return try found(
            """
            school_id = any(\(places.map(\.school)))
            and (school_id, addressee) in (select * from unnest(\(places.map(\.school)), \(places.map(\.addressee))))
            and \(rest)
            """, in: tx)
    }

    func isAnswered(by roles: [RoleHeld]) -> Bool {
        roles.contains { $0.schoolID == schoolID && $0.classID == nil && addressee.roles.contains($0.role) }
    }

    /// Who can answer it today.
    func answerers(in tx: borrowing Transaction) throws -> [UUID] {
        try Directory.staff(ofSchool: schoolID, roles: addressee.roles, in: tx).map(\.id)
    }

    func entries(in tx: borrowing Transaction) throws -> [Entry] {
        try tx.records(
            "select id, written_by, is_answer, body, said_at from appeal_entry where appeal_id = \(id) order by said_at, id"
        ) { row in
            try Entry(id: row["id"], writtenBy: row["written_by"], isAnswer: row["is_answer"], text: row["body"], saidAt: row["said_at"])
        }
    }

    /// Returns the number of appeals that a person must answer, plus their own with an unseen answer.
    static func waiting(for person: UUID, in tx: borrowing Transaction) throws -> Int {
        let open = try toAnswer(by: Directory.roles(of: person, in: tx), in: tx)
        return try open.count + UnreadPost(of: person, in: tx).answers.count
    }

    // MARK: - Said

    /// - Returns: the identifier of the first entry, to which files are attached.
    static func ask(
        _ id: UUID, _ subject: String, _ text: String, to addressee: Addressee, at school: UUID, by person: UUID, on today: Day,
        at now: Date,
        in tx: borrowing Transaction
    ) throws -> UUID {
        try tx.execute(
            """
            insert into appeal (id, school_id, written_by, addressee, subject, asked_at, due_on, seen_at)
            values (\(id), \(school), \(person), \(addressee.rawValue), \(subject), \(now), \(today + term), \(now))
            """)
        return try say(text, by: person, isAnswer: false, about: id, at: now, in: tx)
    }

    private static func say(
        _ text: String, by person: UUID, isAnswer: Bool, about appeal: UUID, at now: Date, in tx: borrowing Transaction
    ) throws -> UUID {
        let id = UUID.v7(at: now)
        try tx.execute(
            """
            insert into appeal_entry (id, appeal_id, written_by, is_answer, body, said_at)
            values (\(id), \(appeal), \(person), \(isAnswer), \(text), \(now))
            """)
        return id
    }

    /// Adds an entry. An answer marks the appeal answered; an entry by its author opens it again.
    func add(_ text: String, by person: UUID, isAnswer: Bool, on today: Day, at now: Date, in tx: borrowing Transaction) throws -> UUID {
        let next: State = isAnswer ? .answered : .asked
        try tx.execute(
            """
            update appeal set state = \(next.rawValue), due_on = case when \(isAnswer) or state in ('asked', 'taken') then due_on else \(today + Self.term) end
            where id = \(id)
            """)
        return try Self.say(text, by: person, isAnswer: isAnswer, about: id, at: now, in: tx)
    }

    func become(_ state: State, in tx: borrowing Transaction) throws {
        try tx.execute("update appeal set state = \(state.rawValue) where id = \(id)")
    }

    func noteSeen(at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("update appeal set seen_at = greatest(seen_at, \(now)) where id = \(id)")
    }
}
