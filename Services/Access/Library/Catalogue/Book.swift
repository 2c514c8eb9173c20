import Foundation
import Kernel
import Postgres

/// A book of a school's catalogue, with the counts of its copies.
struct Book: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    let facts: BookFacts
    /// How many copies have not been written off.
    let copies: Int
    /// How many copies are not lent.
    let free: Int

    /// The title and author in one line: «Капитанская дочка», А. С. Пушкин.
    var named: String { [facts.title, facts.author].filter { !$0.isEmpty }.joined(separator: ", ") }

    static func book(_ id: UUID, in tx: borrowing Transaction) throws -> Book? {
        try found("where b.id = \(id)", in: tx).first
    }

    /// To which school a book belongs; nil when there is no such book.
    static func school(of id: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from library_book where id = \(id)", as: UUID.self)
    }

    /// Returns the books with these IDs, ordered by title.
    static func these(_ ids: [UUID], in tx: borrowing Transaction) throws -> [Book] {
        guard !ids.isEmpty else { return [] }
        return try found("where b.id = any(\(ids)) order by b.title, b.id", in: tx)
    }

    /// The books that a search of the catalogue means: by inventory number, by ISBN, or else by words.
    static func find(_ text: String, at school: UUID, limit: Int, in tx: borrowing Transaction) throws -> [Book] {
        guard !text.foldedWords.isEmpty else { return try search(text, at: school, limit: limit, in: tx) }
        if let copy = try NumberedCopy.named(text, at: school, in: tx) {
            return try these([copy.bookID] + titled(text, at: school, in: tx).map(\.id), in: tx)
        }
        let editions = try books(isbn: text, at: school, in: tx)
        return editions.isEmpty ? try search(text, at: school, limit: limit, in: tx) : editions
    }

    /// The books whose whole title is this text, such as «1984».
    static func titled(_ text: String, at school: UUID, in tx: borrowing Transaction) throws -> [Book] {
        let title = BookFacts.plain(text)
        return try found("where b.school_id = \(school) and normalize(b.words) like \(title + "%") order by b.title, b.id", in: tx)
            .filter { BookFacts.plain($0.facts.title) == title }
    }

    /// Returns the books with all the search's words in title, author, subject or ISBN; all books for an empty search.
    ///
    /// A word may be part of a longer one, but a number is never part of a longer number.
    static func search(
        _ text: String, at school: UUID, kind: BookFacts.Kind? = nil, limit: Int = 60, in tx: borrowing Transaction
    ) throws -> [Book] {
        let patterns = text.foldedWords.map { "%\($0)%" }
        let numbers = text.matches(of: /[0-9]+/).map { "(^|[^0-9])\($0.output)([^0-9]|$)" }
        return try found(
            """
            where b.school_id = \(school) and normalize(b.words) like all(\(patterns)) and b.words ~ all(\(numbers))
                and (\(kind?.rawValue as String?)::text is null or b.kind = \(kind?.rawValue as String?))
            order by b.title, b.author, b.id limit \(limit)
            """, in: tx)
    }

    /// The books with this ISBN, in whichever of its forms they are catalogued; none if the text is no ISBN.
    static func books(isbn: String, at school: UUID, in tx: borrowing Transaction) throws -> [Book] {
        let forms = ISBN.forms(of: isbn)
        guard !forms.isEmpty else { return [] }
        return try found("where b.school_id = \(school) and b.isbn = any(\(forms)) order by b.title, b.id", in: tx)
    }

    /// Returns the textbooks for a grade, ordered by subject.
    static func textbooks(forGrade grade: Int, at school: UUID, in tx: borrowing Transaction) throws -> [Book] {
        try found(
            """
            where b.school_id = \(school) and b.kind = 'textbook' and \(grade) between b.from_grade and b.to_grade
            order by b.subject nulls last, b.title, b.id
            """, in: tx)
    }

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> [Book] {
        try tx.records(
            """
            select b.id, b.school_id, b.kind, b.title, b.author, b.year, b.isbn, b.subject, b.from_grade, b.to_grade,
                (select count(*) from library_copy c where c.book_id = b.id and c.ended_on is null) as copies,
                (select count(*) from library_copy c where c.book_id = b.id and c.ended_on is null
                    and c.id <> all(array(select l.copy_id from library_loan l where l.book_id = b.id and l.returned_on is null))) as free
            from library_book b \(condition)
            """
        ) { row in
            try Book(
                id: row["id"], schoolID: row["school_id"],
                facts: BookFacts(
                    kind: BookFacts.Kind(rawValue: row["kind"]) ?? .other, title: row["title"], author: row["author"], year: row["year"],
                    isbn: row["isbn"], subject: row["subject"], grades: Grades.stored(in: row)),
                copies: row["copies"], free: row["free"])
        }
    }
}

/// One physical copy of a book.
struct Copy: Sendable, Equatable {
    let id: UUID
    let bookID: UUID
    let number: String?
    /// The person who has borrowed the copy until `dueOn`; nil if it is on the shelf.
    let reader: UUID?
    let dueOn: Day?

    /// The copies of a book that are not written off: lent ones first, then by inventory number.
    static func all(of book: UUID, in tx: borrowing Transaction) throws -> [Copy] {
        try tx.records(
            """
            select c.id, c.book_id, c.number, l.person_id, l.due_on from library_copy c
            left join library_loan l on l.copy_id = c.id and l.returned_on is null
            where c.book_id = \(book) and c.ended_on is null
            order by l.due_on nulls last, length(c.number), c.number, c.id
            """
        ) { try Copy(id: $0["id"], bookID: $0["book_id"], number: $0["number"], reader: $0["person_id"], dueOn: $0["due_on"]) }
    }

    /// To which school a copy belongs; nil when there is no such copy.
    static func school(of id: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from library_copy where id = \(id)", as: UUID.self)
    }
}

extension Grades {
    /// The grades of a row of `library_book`; nil for a book that is for none.
    static func stored(in row: DatabaseRow) throws -> Grades? {
        let first = try row["from_grade", as: Int?.self]
        let last = try row["to_grade", as: Int?.self]
        return first.flatMap { Grades($0, last ?? $0) }
    }
}
