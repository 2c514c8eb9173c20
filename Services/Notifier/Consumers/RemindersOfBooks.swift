import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Writes reminders of library books, and silently ends them when a book is returned or renewed (AX-06).
extension NotifierHearings {
    static func tell(loans received: [Received<LoanChanged>], in tx: borrowing Transaction) throws {
        try tell(received, in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        // Before the second thing that happens to a book nobody can have been reminded of it.
        let settled = received.filter { $0.event.version > 1 && ($0.event.ended || $0.event.reminder == nil) }
        guard !settled.isEmpty else { return }
        let asked = Dictionary(
            grouping: try Notice.remindersOfBooks(of: Array(Set(settled.map(\.event.personID))), in: tx), by: \.childID)
        let over = settled.flatMap { loan in
            (asked[loan.event.personID] ?? []).filter { isAbout($0, loan.event) }.map { taken($0, back: loan.version) }
        }
        try Notice.tell(over, in: tx)
        LiveFeed.touch(over.map(\.childID), in: tx)
    }

    /// Whether a notice reminds of this loan although the book is back or has another due day.
    private static func isAbout(_ notice: Notice, _ loan: LoanChanged) -> Bool {
        guard case .loanReminder(let reminder, _, let until) = notice.facts, loan.ended || until != loan.dueOn else { return false }
        return notice.id == WhenSomethingHappens.reminder(of: loan.loanID, reminder.rawValue, until: until)
    }

    private static func taken(_ notice: Notice, back version: Int64) -> Notice {
        Notice(
            id: notice.id, childID: notice.childID, schoolID: notice.schoolID, day: notice.day, at: notice.at,
            audience: notice.audience, topic: notice.topic, facts: notice.facts, version: version, isEnded: true, isOld: true)
    }
}
