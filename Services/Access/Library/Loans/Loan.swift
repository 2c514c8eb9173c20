import Events
import Foundation
import Kernel
import Postgres

/// A book that somebody has, or had, at home.
struct Loan: Sendable, Equatable {
    let id: UUID
    let bookID: UUID
    let schoolID: UUID
    let personID: UUID
    let kind: BookFacts.Kind
    let title: String
    let author: String
    /// The inventory number; nil where copies are counted only.
    let number: String?
    let lentOn: Day
    let dueOn: Day
    let isProlonged: Bool
    let reminder: LoanReminder?
    let toldAt: Date
    let toldOn: Day
    /// When the loan ended: the book came back, or was recorded as lost.
    let returnedOn: Day?
    let isLost: Bool
    let version: Int64

    /// Whether the family may prolong it: once, and no textbook, which is needed until the year is over.
    var mayFamilyProlong: Bool { returnedOn == nil && kind != .textbook && !isProlonged }

    func isOverdue(on today: Day) -> Bool { returnedOn == nil && dueOn < today }

    /// The title and author in one line: «Капитанская дочка», А. С. Пушкин.
    var named: String { [title, author].filter { !$0.isEmpty }.joined(separator: ", ") }

    /// The event that tells other services of the loan.
    var changed: LoanChanged {
        LoanChanged(
            loanID: id, version: version, personID: personID, schoolID: schoolID, title: title, dueOn: dueOn, reminder: reminder,
            at: toldAt,
            day: toldOn, ended: returnedOn != nil)
    }

    static func loan(_ id: UUID, in tx: borrowing Transaction) throws -> Loan? { try found("where l.id = \(id)", in: tx).first }

    static func these(_ ids: [UUID], in tx: borrowing Transaction) throws -> [Loan] {
        guard !ids.isEmpty else { return [] }
        return try found("where l.id = any(\(ids)) order by l.id", in: tx)
    }

    /// Returns the borrower of a loan; nil when there is no such loan.
    static func person(of id: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select person_id from library_loan where id = \(id)", as: UUID.self)
    }

    /// To which school the book belongs; nil when there is no such loan.
    static func school(of id: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from library_loan where id = \(id)", as: UUID.self)
    }

    /// Returns the open loans of these people, the earliest due first.
    ///
    /// - Parameter school: limits them to one school's books, if given.
    static func open(
        of people: [UUID], at school: UUID? = nil, _ kind: BookFacts.Kind? = nil, in tx: borrowing Transaction
    ) throws -> [Loan] {
        guard !people.isEmpty else { return [] }
        return try found(
            """
            where l.person_id = any(\(people)) and l.returned_on is null and (\(school)::uuid is null or l.school_id = \(school)::uuid)
                and (\(kind?.rawValue as String?)::text is null or b.kind = \(kind?.rawValue as String?)::text)
            order by l.due_on, b.title, l.id
            """, in: tx)
    }

    /// The open loans of a school that meet a condition on loan `l` and book `b`, by title.
    static func open(at school: UUID, where condition: SQL, in tx: borrowing Transaction) throws -> [Loan] {
        try found(
            "where l.school_id = \(school) and b.school_id = \(school) and l.returned_on is null and (\(condition)) order by b.title, l.id",
            in: tx)
    }

    /// The overdue loans of a school.
    static func overdue(at school: UUID, on today: Day, in tx: borrowing Transaction) throws -> [Loan] {
        try found(
            "where l.school_id = \(school) and l.returned_on is null and l.due_on < \(today) order by l.due_on, b.title, l.id", in: tx)
    }

    /// Returns the open loan of the copy with an inventory number; nil if it is not lent.
    static func open(number: String, at school: UUID, in tx: borrowing Transaction) throws -> Loan? {
        guard let copy = try NumberedCopy.named(number, at: school, in: tx) else { return nil }
        return try found("where l.copy_id = \(copy.id) and l.returned_on is null", in: tx).first
    }

    /// The open loans of these books.
    static func open(ofBooks books: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [Loan] {
        try found("where l.school_id = \(school) and l.book_id = any(\(books)) and l.returned_on is null order by l.id", in: tx)
    }

    /// The loans of a school whose books were lost and have not turned up, oldest first: all of them, or one reader's, book's or copy's.
    static func lost(
        at school: UUID, by reader: UUID? = nil, book: UUID? = nil, copy: UUID? = nil, in tx: borrowing Transaction
    ) throws -> [Loan] {
        try found(
            """
            where l.school_id = \(school) and l.is_lost and (\(reader)::uuid is null or l.person_id = \(reader)::uuid)
                and (\(book)::uuid is null or l.book_id = \(book)::uuid) and (\(copy)::uuid is null or l.copy_id = \(copy)::uuid)
            order by l.returned_on, l.id
            """, in: tx)
    }

    /// Returns the people who have open loans at a school.
    static func readers(at school: UUID, in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select distinct person_id from library_loan where school_id = \(school) and returned_on is null", as: UUID.self)
    }

    /// A page of all loans, for republishing.
    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [Loan] {
        try found("where \(page.rows(by: "l.id"))", in: tx)
    }

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> [Loan] {
        try tx.records(
            """
            select l.id, l.book_id, l.school_id, l.person_id, b.kind, b.title, b.author, c.number, l.lent_on, l.due_on, l.is_prolonged,
                l.reminder, l.told_at, l.told_on, l.returned_on, l.is_lost, l.version
            from library_loan l join library_book b on b.id = l.book_id join library_copy c on c.id = l.copy_id \(condition)
            """, as: Loan.self)
    }
}

extension Loan: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], bookID: row["book_id"], schoolID: row["school_id"], personID: row["person_id"],
            kind: BookFacts.Kind(rawValue: row["kind"]) ?? .other, title: row["title"], author: row["author"], number: row["number"],
            lentOn: row["lent_on"], dueOn: row["due_on"], isProlonged: row["is_prolonged"],
            reminder: row["reminder", as: String?.self].flatMap(LoanReminder.init(rawValue:)), toldAt: row["told_at"],
            toldOn: row["told_on"], returnedOn: row["returned_on"], isLost: row["is_lost"], version: row["version"])
    }
}
