import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps due dates on days on which the reader is at school. A day that the school's calendar does not cover stays as it is.
struct DueDays: Sendable {
    let school: UUID
    let schoolDays: SchoolDays
    let today: Day

    /// How many days away a school day is looked for: longer than any holidays.
    private static let farthest = 200

    init(school: UUID, today: Day, in tx: borrowing Transaction) throws {
        schoolDays = try Directory.schoolDays(of: school, in: tx)
        self.school = school
        self.today = today
    }

    /// The day itself if the class is at school on it, else the next such day. A textbook that would be due in the holidays is due on the
    /// last school day before them, while that is still to come: textbooks are collected before the summer.
    ///
    /// - Parameter schoolClass: Nil for a reader who is in no class.
    func due(_ day: Day, _ kind: BookFacts.Kind, for schoolClass: UUID?) -> Day { due(day, kind, pupil: nil) { _ in schoolClass } }

    /// The same for a reader, by the class that he has on each day and by his own days at home.
    ///
    /// - Parameter stays: the reader's stays, with the coming ones.
    func due(_ day: Day, _ kind: BookFacts.Kind, stays: [ClassStay]) -> Day {
        let own: [ClassStay] = stays.filter { $0.schoolID == school }
        let present: ClassStay? = own.first { $0.includes(today) }
        return due(day, kind, pupil: own.first?.personID) { day in (own.first { $0.includes(day) } ?? present)?.classID }
    }

    func due(_ day: Day, _ kind: BookFacts.Kind, reader: UUID, in tx: borrowing Transaction) throws -> Day {
        due(day, kind, stays: try Directory.stays(ofPupils: [reader], includingComing: true, in: tx))
    }

    private func due(_ day: Day, _ kind: BookFacts.Kind, pupil: UUID?, classOn: (Day) -> UUID?) -> Day {
        func isOff(_ day: Day) -> Bool { schoolDays.byCalendar(day, for: classOn(day)) == false }
        func isOpen(_ day: Day) -> Bool {
            guard !isOff(day) else { return false }
            guard let learning = classOn(day).map({ schoolDays.learningDay(day, of: $0, pupil: pupil) }) else { return true }
            // A pupil who is taught at home has no day at school to wait for.
            return learning.lessons == .atHome || (learning.homePeriod == nil && !learning.isAtHome)
        }
        guard !isOpen(day) else { return day }
        let distances: ClosedRange<Int> = 1...Self.farthest
        if kind == .textbook, isOff(day), let back = distances.first(where: { isOpen(day - $0) }), day - back > today {
            return day - back
        }
        return day + (distances.first { isOpen(day + $0) } ?? 0)
    }
}

/// Moves the due dates that a change of the school's calendar has put on a day off or at home.
/// A book that would be overdue either way keeps its date.
enum WhenSchoolDaysChange {
    static func react(_ schools: [UUID], at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        for school in schools.sorted() {
            guard try !Loan.readers(at: school, in: tx).isEmpty else { continue }
            _ = try LoanRules.lock(school, in: tx)
            let today = try Directory.zone(of: school, in: tx).day(of: now)
            let days = try DueDays(school: school, today: today, in: tx)
            let readers = try Loan.readers(at: school, in: tx)
            let stays: [UUID: [ClassStay]] = Dictionary(
                grouping: try Directory.stays(ofPupils: readers, includingComing: true, in: tx), by: \.personID)
            let moves = try Loan.open(of: readers, at: school, in: tx).compactMap { loan -> (id: UUID, due: Day)? in
                let due = days.due(loan.dueOn, loan.kind, stays: stays[loan.personID] ?? [])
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
