import Events
import Foundation
import Kernel

/// The present state from which a child's open matters follow, before it is filtered for a reader.
struct ChildStanding: Sendable {
    /// A document that gives a right to free meals.
    struct Document: Codable, Sendable {
        let id: UUID
        let categoryID: UUID
        let from: Day
        let until: Day?
    }

    /// For how many days after its own an absence, a failing result or similar news stays open.
    static let daysOfNews: Int = 6
    /// For how many days after its own a warning about a balance or a document stays open.
    static let daysOfWarnings: Int = 14
    /// The kinds of notice that `isSettled` and `needsMoney` judge.
    static let settledKinds: Set<Notice.Kind> = [.lowBalance, .refusal, .service, .absence, .enrolment, .termRisk]

    let day: Day
    var account: ChildAccount?
    /// The payers whose automatic top-up waits for their confirmation.
    var pausedPayers: [UUID] = []
    var notes: [AbsenceNote] = []
    var documents: [Document] = []
    /// The notices that may ask for something, settled or not, oldest first.
    var notices: [Notice] = []
    /// The work that is not handed in and is due within a week before or after the day, the earliest first.
    var dueWork: [AssignedWork] = []

    /// Returns whether a notice asked for something that has since been paid, explained, replaced, cancelled or has expired.
    func isSettled(_ notice: Notice) -> Bool {
        switch notice.facts {
        case .lowBalance(_, let threshold): account.map { $0.free >= threshold } ?? false
        case .refusal(let bill, .collective, .notEnoughMoney, _): account.map { $0.free >= bill.amount } ?? false
        case .service(.refused, let title):
            account.map { account in account.free >= account.owed || !account.dues.contains { title.contains($0.title) } } ?? false
        case .discrepancy(.absentWithoutReason, _, _): !notice.isUnexplainedAbsence(despite: notes)
        case .documentEnds(_, let lastDay): lastDay < day || isReplaced(notice, after: lastDay)
        case .enrolment(.prolonged, _, let lastDay?), .prolongationReminder(_, let lastDay): lastDay < day
        case .termRisk(let risk): risk.lastDay < day
        default: false
        }
    }

    /// Returns whether a notice tells of a lack of money that still holds.
    func needsMoney(after notice: Notice) -> Bool {
        if case .refusal(let bill, _, .notEnoughMoney, _) = notice.facts { return account.map { $0.free < bill.amount } ?? true }
        return notice.asksForMoney && !isSettled(notice)
    }

    /// Returns whether the document of a warning has another last day now, or a document of its category follows it without a gap.
    private func isReplaced(_ warning: Notice, after lastDay: Day) -> Bool {
        let ending: Document? = documents.first { WhenSomethingHappens.warning(ofDocument: $0.id, until: lastDay) == warning.id }
        guard let ending else { return false }
        let next: Day = lastDay + 1
        return ending.until != lastDay
            || documents.contains { $0.categoryID == ending.categoryID && $0.from <= next && next <= $0.until ?? next }
    }
}
