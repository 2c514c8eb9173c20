import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Gives textbooks to a whole class, or takes them back.
struct ClassTextbooksForm {
    struct Fields: Inputs {
        let books = Input.identifier("book").many
        let until = Input.day("until", .tr("Back by")).within(days: 1...799)
    }

    static let inputs = Fields()
    /// The form input with the IDs of the loans being returned.
    static let loans = Input.identifier("loan").many
    let database: Database
    let outbox: Outbox

    private func counter(_ record: ClassRecord, _ visit: Visit) -> LibraryCounter {
        LibraryCounter(school: record.schoolID, librarian: visit.viewer.personID, today: visit.today, now: visit.now, outbox: outbox)
    }

    private func record(_ visit: Visit) async throws -> ClassRecord {
        let id = try visit.uuid("class")
        guard let record = try await database.read({ try Directory.schoolClass(id, in: $0) }) else { throw Problem.notFound }
        return record
    }

    func lend(_ visit: Visit) async throws -> Answer {
        let record = try await record(visit)
        let (books, until) = try await visit.formReader().read(Self.inputs.books, Self.inputs.until)
        let counter = counter(record, visit)
        let count = try await database.transaction { tx in try counter.lend(books, toClass: record.id, until: until, in: tx) }
        return .seeOther(Routes.address("/access/classes/{class}/textbooks", record.id, query: ["done": "lent", "count": count]))
    }

    func takeBack(_ visit: Visit) async throws -> Answer {
        let record = try await record(visit)
        let counter = counter(record, visit)
        let loans = try await visit.formReader().read(Self.loans)
        let leftover = LeftoverBooks(school: record.schoolID, today: visit.today)
        let (count, areOld) = try await database.transaction { tx -> (Int, Bool) in
            // Of this class alone, whatever a form says.
            let classes = try TextbookClasses(school: record.schoolID, today: visit.today, in: tx)
            let pupils = try classes.pupils(of: record.id, in: tx).map(\.id)
            let ticked = Set(loans)
            let own = try Loan.open(of: pupils, at: record.schoolID, in: tx).filter { ticked.contains($0.id) }
            return (try counter.takeBack(own.map(\.id), in: tx), !own.isEmpty && own.allSatisfy(leftover.isOldTextbook))
        }
        let done: ClassTextbooksPage.Done = areOld ? .old : .back
        return .seeOther(Routes.address("/access/classes/{class}/textbooks", record.id, query: ["done": done.rawValue, "count": count]))
    }
}
