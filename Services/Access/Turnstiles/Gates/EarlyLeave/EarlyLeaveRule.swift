import Directory
import Foundation
import Kernel
import Postgres

/// A school's choice of the grades whose pupils need a permission to leave before their lessons end.
enum EarlyLeaveRule {
    static let grades = 1...11

    /// Returns the highest grade whose pupils need a permission; nil where the school has no such rule.
    static func lastGrade(at school: UUID, in tx: borrowing Transaction) throws -> Int? {
        try lastGrades(at: [school], in: tx)[school]
    }

    /// Returns each school's highest grade that needs a permission; schools without the rule are left out.
    static func lastGrades(at schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: Int] {
        guard !schools.isEmpty else { return [:] }
        let rows = try tx.rows(
            "select school_id, last_grade from early_leave_rule where school_id = any(\(schools))", as: UUID.self, Int.self)
        return Dictionary(rows) { $1 }
    }

    static func covers(grade: Int?, lastGrade: Int?) -> Bool {
        guard let grade, let lastGrade else { return false }
        return grade <= lastGrade
    }

    /// Whether the rule applies to a child.
    /// Inlined into a filter, this crashes Swift 6.3.1's optimiser (CopyPropagation).
    @inline(never) static func covers(_ child: ChildRecord, lastGrade: Int?) -> Bool {
        covers(grade: child.className?.grade, lastGrade: lastGrade)
    }

    /// - Parameter lastGrade: nil switches the rule off.
    static func set(lastGrade: Int?, at school: UUID, in tx: borrowing Transaction) throws {
        guard let lastGrade else {
            try tx.execute("delete from early_leave_rule where school_id = \(school)")
            return
        }
        try tx.execute(
            """
            insert into early_leave_rule (school_id, last_grade) values (\(school), \(lastGrade))
            on conflict (school_id) do update set last_grade = excluded.last_grade
            """)
    }
}
