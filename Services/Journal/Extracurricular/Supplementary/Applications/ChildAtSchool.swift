import Directory
import JournalCore
import Kernel
import Postgres

/// What the school has recorded of a child. An application asks only for the rest.
struct ChildAtSchool: Sendable {
    let fullName: String?
    let born: Day?

    init(_ child: ChildRecord, in transaction: borrowing Transaction) throws {
        fullName = child.name?.full
        born = try Birthdays.of([child.id], in: transaction)[child.id]
    }
}
