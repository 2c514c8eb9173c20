import Foundation
import Kernel
import Postgres

/// Adds a book to the catalogue, or changes the description of one that is there.
struct KeepBook {
    let school: UUID
    let facts: BookFacts

    /// Identifies an edition: two entries with the same key are one book.
    struct Key: Hashable, Sendable {
        let title: String
        let author: String
        let year: Int?
        let grades: String?

        init(_ facts: BookFacts) {
            title = BookFacts.plain(facts.title)
            author = BookFacts.plain(facts.author)
            year = facts.year
            grades = facts.grades?.text
        }
    }

    /// Returns the ID of the catalogue's book with the same `Key`; nil when there is none.
    func same(in tx: borrowing Transaction) throws -> UUID? {
        try Self.known(at: school, titled: facts.title, in: tx)[Key(facts)]
    }

    func add(_ id: UUID = .v7(), in tx: borrowing Transaction, at now: Date) throws {
        try tx.execute(
            """
            insert into library_book (id, school_id, kind, title, author, year, isbn, subject, from_grade, to_grade, words, added_at)
            values (\(id), \(school), \(facts.kind.rawValue), \(facts.title), \(facts.author), \(facts.year), \(facts.isbn),
                \(facts.subject), \(facts.grades?.first), \(facts.grades?.last), \(facts.words), \(now))
            on conflict (id) do nothing
            """)
    }

    func change(_ id: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update library_book set kind = \(facts.kind.rawValue), title = \(facts.title), author = \(facts.author), year = \(facts.year),
                isbn = \(facts.isbn), subject = \(facts.subject), from_grade = \(facts.grades?.first), to_grade = \(facts.grades?.last),
                words = \(facts.words)
            where id = \(id) and school_id = \(school)
            """)
    }

    /// Returns the IDs of a school's books by `Key`, limited to titles that begin with `title`.
    static func known(at school: UUID, titled title: String = "", in tx: borrowing Transaction) throws -> [Key: UUID] {
        try described(at: school, titled: title, in: tx).mapValues(\.id)
    }

    /// Returns the IDs and descriptions of a school's books by `Key`, limited to titles that begin with `title`.
    static func described(at school: UUID, titled title: String = "", in tx: borrowing Transaction) throws -> [Key: (
        id: UUID, facts: BookFacts
    )] {
        let books = try tx.records(
            """
            select id, kind, title, author, year, isbn, subject, from_grade, to_grade from library_book
            where school_id = \(school) and normalize(words) like \(BookFacts.plain(title) + "%") order by id
            """
        ) { row -> (Key, (id: UUID, facts: BookFacts)) in
            let facts = try BookFacts(
                kind: BookFacts.Kind(rawValue: row["kind"]) ?? .other, title: row["title"], author: row["author"], year: row["year"],
                isbn: row["isbn"], subject: row["subject"], grades: Grades.stored(in: row))
            return (Key(facts), (try row["id"], facts))
        }
        return Dictionary(books, uniquingKeysWith: { first, _ in first })
    }
}

/// Adds copies to a book, with inventory numbers or without, and writes copies off.
struct KeepCopies {
    /// Copies by the keys of their numbers.
    typealias Known = [[String]: [NumberedCopy]]

    let school: UUID
    let book: UUID

    /// Why a copy cannot be written off.
    enum Refused: Error, Equatable {
        /// The copy is lent, and must be taken back first.
        case lent
    }

    /// Adds copies with these inventory numbers.
    ///
    /// - Returns: how many were added, and the numbers skipped as another book's or a written-off copy's.
    @discardableResult
    func add(numbers: [String], in tx: borrowing Transaction) throws -> (added: Int, taken: [String]) {
        guard !numbers.isEmpty else { return (0, []) }
        var known: Known = try Self.known(like: numbers, at: school, in: tx)
        return try add(numbers: numbers, among: &known, in: tx)
    }

    /// Returns the school's copies that any of these numbers may mean: «б-9001» is the copy «Б-9001», not a second one.
    static func known(like numbers: [String], at school: UUID, in tx: borrowing Transaction) throws -> Known {
        Dictionary(grouping: try NumberedCopy.sharingDigits(with: numbers, at: school, in: tx)) { NumberedCopy.key($0.number) }
    }

    /// Adds copies as ``add(numbers:in:)`` does, for a list that has read the known ones once. The new copies join those.
    func add(numbers: [String], among known: inout Known, in tx: borrowing Transaction) throws -> (added: Int, taken: [String]) {
        var fresh: [NumberedCopy] = []
        var taken: [String] = []
        for number in numbers {
            let key = NumberedCopy.key(number)
            if let copy = known[key]?.first(where: { $0.number == number }) ?? known[key]?.first {
                if copy.bookID != book || copy.isWrittenOff { taken.append(copy.number) }
            } else {
                let copy: NumberedCopy = NumberedCopy(id: .v7(), bookID: book, number: number, isWrittenOff: false)
                known[key] = [copy]
                fresh.append(copy)
            }
        }
        guard !fresh.isEmpty else { return (0, taken.sorted()) }
        let added = try tx.execute(
            """
            insert into library_copy (id, book_id, school_id, number)
            select t.id, \(book), \(school), t.number from unnest(\(fresh.map(\.id)), \(fresh.map(\.number))) as t (id, number)
            on conflict (school_id, number) where number is not null do nothing
            """)
        return (added, taken.sorted())
    }

    func add(count: Int, in tx: borrowing Transaction) throws {
        guard count > 0 else { return }
        try tx.execute(
            """
            insert into library_copy (id, book_id, school_id)
            select id, \(book), \(school) from unnest(\((1...count).map { _ in UUID.v7() })) as t (id)
            """)
    }

    /// Writes a copy off; a repeat changes nothing.
    static func end(_ copy: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let isLent = try tx.first(
            "select exists (select from library_loan where copy_id = \(copy) and returned_on is null)", as: Bool.self)
        guard isLent != true else { throw Refused.lent }
        try tx.execute("update library_copy set ended_on = \(day) where id = \(copy) and ended_on is null")
    }
}
