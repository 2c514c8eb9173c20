import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps due dates on days on which the reader is at school. A day that the school's calendar does not cover stays as it is.
struct DueDays: Sendable {
    let schoolDays: SchoolDays
    let today: Day

    /// How many days away a school day is looked for: longer than any holidays.
    private static let farthest = 200

    init(school: UUID, today: Day, in tx: borrowing Transaction) throws {
        schoolDays = try Directory.schoolDays(of: school, in: tx)
        self.today = today
    }

    /// The day itself if it is a school day, else the next one. A textbook is due on the last school day before it, while that is still to
    /// come: textbooks are collected before the summer.
    ///
    /// - Parameter schoolClass: Nil for a reader who is in no class.
    func due(_ day: Day, _ kind: BookFacts.Kind, for schoolClass: UUID?) -> Day {
        func isOpen(_ day: Day) -> Bool { schoolDays.byCalendar(day, for: schoolClass) != false }
        guard !isOpen(day) else { return day }
        if kind == .textbook, let before = (1...Self.farthest).lazy.map({ day - $0 }).first(where: isOpen), before > today { return before }
        return (1...Self.farthest).lazy.map { day + $0 }.first(where: isOpen) ?? day
    }

    func due(_ day: Day, _ kind: BookFacts.Kind, reader: UUID, in tx: borrowing Transaction) throws -> Day {
        due(day, kind, for: try Directory.child(reader, in: tx)?.classID)
    }
}

/// Moves the due dates that a change of the school's calendar has put on a day off. A book that would be overdue either way keeps its date.
enum WhenSchoolDaysChange {
    static func react(_ schools: [UUID], at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        for school in schools.sorted() {
            guard try !Loan.readers(at: school, in: tx).isEmpty else { continue }
            _ = try LoanRules.lock(school, in: tx)
            let today = try Directory.zone(of: school, in: tx).day(of: now)
            let days = try DueDays(school: school, today: today, in: tx)
            let readers = try Loan.readers(at: school, in: tx)
            let classes = Dictionary(try Directory.children(readers, in: tx).map { ($0.id, $0.classID) }, uniquingKeysWith: { $1 })
            let moves = try Loan.open(of: readers, at: school, in: tx).compactMap { loan -> (id: UUID, due: Day)? in
                let due = days.due(loan.dueOn, loan.kind, for: classes[loan.personID] ?? nil)
                return due != loan.dueOn && due >= today ? (loan.id, due) : nil
            }
            let moved = try tx.rows(
                """
                update library_loan l set due_on = moved.due, reminder = null, version = l.version + 1
                from unnest(\(moves.map(\.id)), \(moves.map(\.due))) as moved (id, due) where l.id = moved.id returning l.id
                """, as: UUID.self)
            try outbox.publish(try Loan.these(moved, in: tx).map(\.changed), in: tx)
        }
    }
}
