import Foundation
import Kernel
import Postgres
import Web

/// An entry of a pupil's portfolio, such as an olympiad, with his result in each round.
struct Achievement: Sendable, Equatable, Identifiable {
    struct Result: Sendable, Equatable {
        let value: AchievementResult
        /// Whether a teacher has confirmed this round; one that a family adds later needs its own confirmation.
        let isConfirmed: Bool
    }

    let id: UUID
    let personID: UUID
    let schoolID: UUID
    let sectionID: UUID
    let title: String
    let subject: String?
    let form: String?
    let day: Day
    /// The teacher who prepared the pupil; the achievement appears in that teacher's portfolio too (PF-07).
    let preparedBy: UUID?
    let addedBy: String
    let addedAt: Date
    let confirmedBy: String?
    let confirmedAt: Date?
    /// The reason for which a teacher returned the achievement unconfirmed; nil unless it is returned.
    let returned: String?
    let version: Int
    /// The results, keyed by round number.
    var results: [Int: Result] = [:]

    static let maximumTitleLength = 120
    /// The maximum length of a subject, and of the reason for returning an achievement.
    static let maximumLineLength = 300

    var isConfirmed: Bool { confirmedAt != nil }
    /// Whether the achievement or any of its rounds is unconfirmed, which schools mark «н/п» (PF-11).
    var isUnconfirmed: Bool { !isConfirmed || results.values.contains { !$0.isConfirmed } }
    /// Whether the achievement awaits a teacher's review.
    var isWaiting: Bool { isUnconfirmed && returned == nil }

    /// The points of a round by the school's table of its year; zero until it is confirmed (PF-10, D-12).
    func points(in section: AchievementSection, round: Int) -> Int {
        guard isConfirmed, let result = results[round], result.isConfirmed else { return 0 }
        return section.points(result.value, in: round, on: day)
    }

    func points(in section: AchievementSection) -> Int {
        section.rounds.indices.reduce(0) { $0 + points(in: section, round: $1 + 1) }
    }

    /// Whether the user may change a round's result: staff always, the family until that result is confirmed.
    func mayChange(round: Int, isStaff: Bool) -> Bool { isStaff || !isConfirmed || results[round]?.isConfirmed != true }
}

// MARK: - Found

extension Achievement {
    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Achievement] {
        try transaction.records(
            """
            select id, person_id, school_id, section_id, title, subject, form, day, prepared_by, added_by_name, added_at, confirmed_by_name,
                confirmed_at, returned_because, version, rounds, results, are_confirmed
            from achievement cross join lateral (
                select coalesce(array_agg(number), '{}') as rounds, coalesce(array_agg(value), '{}') as results,
                    coalesce(array_agg(is_confirmed), '{}') as are_confirmed
                from achievement_result where achievement_id = achievement.id) reached
            where \(condition)
            """, as: Achievement.self)
    }

    /// Returns the achievements of the given pupils, newest first.
    static func of(_ people: [UUID], in transaction: borrowing Transaction) throws -> [Achievement] {
        guard !people.isEmpty else { return [] }
        return try found("person_id = any(\(people)) order by day desc, id desc", in: transaction)
    }

    /// Returns the achievements for which the teacher prepared a pupil, newest first (PF-07).
    static func prepared(by teacher: UUID, in transaction: borrowing Transaction) throws -> [Achievement] {
        try found("prepared_by = \(teacher) order by day desc, id desc", in: transaction)
    }

    /// The achievement with this identifier; nil when it is not this pupil's.
    static func one(_ id: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> Achievement? {
        try found("id = \(id) and person_id = \(child)", in: transaction).first
    }

    /// Returns the pupil's achievement, locked until the transaction ends; throws `notFound` if there is none.
    static func locked(_ id: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> Achievement {
        // By itself: the rounds must be read after the wait for the lock.
        try transaction.execute("select id from achievement where id = \(id) and person_id = \(child) for update")
        guard let achievement = try one(id, of: child, in: transaction) else { throw Problem.notFound }
        return achievement
    }
}

extension Achievement: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], personID: row["person_id"], schoolID: row["school_id"], sectionID: row["section_id"], title: row["title"],
            subject: row["subject"], form: row["form"], day: row["day"], preparedBy: row["prepared_by"], addedBy: row["added_by_name"],
            addedAt: row["added_at"], confirmedBy: row["confirmed_by_name"], confirmedAt: row["confirmed_at"],
            returned: row["returned_because"], version: row["version"])
        let reached = try zip(row["results", as: [String].self], row["are_confirmed", as: [Bool].self])
        for (round, (value, isConfirmed)) in zip(try row["rounds", as: [Int].self], reached) {
            results[round] = AchievementResult(rawValue: value).map { Result(value: $0, isConfirmed: isConfirmed) }
        }
    }
}
