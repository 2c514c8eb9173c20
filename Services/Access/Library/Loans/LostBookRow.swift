import Kernel
import Web

/// A book that is recorded as lost, on the page of its reader or of its title.
struct LostBookRow: Encodable, Sendable, Equatable {
    /// The title on a reader's page, the reader on a title's page.
    let name: String
    let number: String?
    let state: Tag
    /// The URL that takes the book back if it turns up.
    let returnAddress: String

    init(_ loan: Loan, name: String, _ visit: Visit) {
        self.name = name
        number = loan.number
        state = .alarm(visit.tr("lost, written off on %@", visit.format.date(loan.returnedOn ?? loan.dueOn, thisYear: visit.today.year)))
        returnAddress = Routes.address("/access/library-loans/{loan}/return", loan.id)
    }
}
