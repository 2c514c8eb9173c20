import Foundation
import Kernel
import Postgres

/// A school's answers for the federal index file `findex.xlsx`, keyed by the cell in which each stands.
///
/// The keys `position`, `approver` and `from` say who approved the cyclic menu and from when it is valid.
struct FoodIndex: Sendable, Equatable {
    var answers: [String: String] = [:]
    var changedOn: Day?

    /// Whether any question of the index is answered, not counting the cyclic menu's approval.
    var isThere: Bool { answers.keys.contains { $0.hasPrefix("C") } || answers["waste"] != nil }

    subscript(_ name: String) -> String? { answers[name] }

    static func of(_ school: UUID, zone: SchoolZone, in transaction: borrowing Transaction) throws -> FoodIndex {
        try transaction.first(
            "select answers, changed_at from food_index where school_id = \(school)", as: JSON<[String: String]>.self, Date.self
        )
        .map { answers, changedAt in FoodIndex(answers: answers.value, changedOn: zone.day(of: changedAt)) } ?? FoodIndex()
    }

    func save(for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into food_index (school_id, answers, changed_by, changed_at) values (\(school), \(JSON(answers)), \(person), \(now))
            on conflict (school_id) do update set answers = excluded.answers, changed_by = excluded.changed_by, changed_at = excluded.changed_at
            """)
    }
}
