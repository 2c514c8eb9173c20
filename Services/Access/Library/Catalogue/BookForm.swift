import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The librarian adds a book, edits its description, adds copies or writes one off.
struct BookForm {
    static let inputs = BookInputs()
    static let copies = CopyInputs()
    let database: Database

    func add(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (facts, numbers, count) = try await visit.formReader().read(Self.inputs, Self.copies.numbers, Self.copies.count)
        let book = UUID.v7(at: visit.now)
        let now = visit.now
        let known = FieldErrors(Self.inputs.title, visit.tr("This book is in the catalogue already: open it there to add copies."))
        let taken = visit.tr("These numbers are other books'")
        try await database.transaction { tx in
            _ = try LoanRules.lock(school, in: tx)
            let keep = KeepBook(school: school, facts: facts)
            guard try keep.same(in: tx) == nil else { throw known }
            try keep.add(book, in: tx, at: now)
            try Self.add(numbers, count ?? 0, to: book, of: school, taken, in: tx)
        }
        return .seeOther(Routes.address("/access/library-books/{book}", book))
    }

    func change(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("book")
        let facts = try await visit.formReader().read(Self.inputs)
        let known = FieldErrors(Self.inputs.title, visit.tr("Another entry of the catalogue says the same."))
        try await database.transaction { tx in
            guard let school = try Book.school(of: id, in: tx) else { throw Problem.notFound }
            _ = try LoanRules.lock(school, in: tx)
            let keep = KeepBook(school: school, facts: facts)
            if let same = try keep.same(in: tx), same != id { throw known }
            try keep.change(id, in: tx)
        }
        return .seeOther(Routes.address("/access/library-books/{book}", id, query: ["done": "saved"]))
    }

    func addCopies(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("book")
        let (numbers, count) = try await visit.formReader().read(Self.copies.numbers, Self.copies.count)
        let taken = visit.tr("These numbers are other books'")
        try await database.transaction { tx in
            guard let school = try Book.school(of: id, in: tx) else { throw Problem.notFound }
            _ = try LoanRules.lock(school, in: tx)
            try Self.add(numbers, count ?? 0, to: id, of: school, taken, in: tx)
        }
        return .seeOther(Routes.address("/access/library-books/{book}", id, query: ["done": "saved"]))
    }

    private static func add(
        _ numbers: [String], _ count: Int, to book: UUID, of school: UUID, _ words: String, in tx: borrowing Transaction
    ) throws {
        let keep = KeepCopies(school: school, book: book)
        let taken = try keep.add(numbers: numbers, in: tx).taken
        guard taken.isEmpty else { throw FieldErrors(copies.numbers, "\(words): \(taken.prefix(10).joined(separator: ", ")).") }
        try keep.add(count: count, in: tx)
    }

    func endCopy(_ visit: Visit) async throws -> Answer {
        let copy = try visit.uuid("copy")
        let today = visit.today
        let book = try await database.transaction { tx -> UUID? in
            guard let school = try Copy.school(of: copy, in: tx) else { throw Problem.notFound }
            _ = try LoanRules.lock(school, in: tx)
            do { try KeepCopies.end(copy, on: today, in: tx) } catch KeepCopies.Refused.lent {
                throw Problem(.conflict, "Somebody has this copy: take it back first")
            }
            return try tx.first("select book_id from library_copy where id = \(copy)", as: UUID.self)
        }
        guard let book else { throw Problem.notFound }
        return .seeOther(Routes.address("/access/library-books/{book}", book, query: ["done": "ended"]))
    }
}
