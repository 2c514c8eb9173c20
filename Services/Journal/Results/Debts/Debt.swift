import Foundation
import Kernel
import Postgres

/// «Задолженность»: a year that a pupil has not passed in a subject, with two days on which he may try again (FM-10).
struct Debt: Sendable, Equatable {
    struct Attempt: Sendable, Equatable {
        let day: Day
        /// Nil until he has tried.
        let value: String?
    }

    static let attempts = 1...2
    private static let failing = ["2", "1", "н/а", "незач"]
    /// In the statement's text, because a kept plan can use the index `result_not_passed` only then.
    private static let failingList: SQL = "(\(unescaped: failing.map { "'\($0)'" }.joined(separator: ", ")))"

    /// Of the year's result.
    let id: UUID
    let personID: UUID
    let grade: Int
    let year: Int
    let subject: String
    /// The result as it stands; a pass when he has made up for it.
    let value: String
    var attempts: [Int: Attempt] = [:]

    var isOpen: Bool { !Self.isPassed(value) }

    static func isPassed(_ value: String) -> Bool { !failing.contains(value) }

    /// Those of pupils, from a school year on; the ones that are made up for as well.
    static func of(_ people: [UUID], since year: Int, in transaction: borrowing Transaction) throws -> [Debt] {
        var attempts: [UUID: [Int: Attempt]] = [:]
        for (result, number, day, value) in try transaction.rows(
            "select result_id, number, day, value from debt_attempt where person_id = any(\(people))", as: UUID.self, Int.self, Day.self,
            String?.self)
        {
            attempts[result, default: [:]][number] = Attempt(day: day, value: value)
        }
        return try transaction.records(
            """
            select id, person_id, grade, year, subject, value from result
            where person_id = any(\(people)) and part = 'year' and year >= \(year) and not ended and subject <> \(Behaviour.subject)
                and (value in \(failingList) or id = any(\(Array(attempts.keys))))
            order by year, subject, id
            """
        ) { row in
            let id: UUID = try row["id"]
            return try Debt(
                id: id, personID: row["person_id"], grade: row["grade"], year: row["year"], subject: row["subject"], value: row["value"],
                attempts: attempts[id] ?? [:])
        }
    }

    /// The first school year whose debts are shown: the one before this.
    static func firstYear(_ today: Day) -> Int { StudyPeriods.year(of: today) - 1 }
}
