import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Lends and takes back the books of a school's library, in the name of one librarian.
///
/// Each step first locks the row of the school's rules, so no copy is lent twice, from however many counters,
/// and every count agrees.
struct LibraryCounter: Sendable {
    let school: UUID
    let librarian: UUID
    let today: Day
    let now: Date
    let outbox: Outbox

    enum Wanted: Sendable, Equatable {
        /// One particular copy.
        case copy(UUID)
        /// Any free copy of a book.
        case book(UUID)
    }

    /// Why a book is not given out.
    enum Refused: Error, Equatable {
        /// Somebody has this very copy.
        case lent(to: UUID)
        /// All copies are lent, or there is no such book.
        case noneFree
    }

    /// Gives a book out.
    ///
    /// - Parameters:
    ///   - lentOn: when it was given out, where that was before today.
    ///   - id: of the form: sent twice it lends once.
    func lend(
        _ wanted: Wanted, to reader: UUID, lentOn: Day? = nil, until: Day? = nil, id: UUID = .v7(), in tx: borrowing Transaction
    ) throws -> Loan {
        let rules = try LoanRules.lock(school, in: tx)
        if let known = try Loan.loan(id, in: tx) { return known }
        let (copy, book, kind) = try copy(wanted, in: tx)
        let due = try DueDays(school: school, today: today, in: tx).due(until ?? rules.due(kind, from: today), kind, reader: reader, in: tx)
        try insert([(id: id, copy: copy, reader: reader)], of: book, on: lentOn ?? today, until: due, in: tx)
        guard let loan = try Loan.loan(id, in: tx) else { throw Refused.noneFree }
        try outbox.publish(loan.changed, in: tx)
        return loan
    }

    private func copy(
        _ wanted: Wanted, in tx: borrowing Transaction
    ) throws -> (copy: UUID, book: UUID, kind: BookFacts.Kind) {
        let which: SQL =
            switch wanted {
            case .copy(let id): "c.id = \(id)"
            case .book(let id): "c.book_id = \(id)"
            }
        let found = try tx.first(
            """
            select c.id, b.id, b.kind, l.person_id from library_copy c join library_book b on b.id = c.book_id
            left join library_loan l on l.copy_id = c.id and l.returned_on is null
            where \(which) and c.school_id = \(school) and c.ended_on is null
            order by l.id is not null, length(c.number), c.number, c.id limit 1
            """, as: UUID.self, UUID.self, String.self, UUID?.self)
        guard let (copy, book, kind, holder) = found else { throw Refused.noneFree }
        if let holder {
            if case .copy = wanted { throw Refused.lent(to: holder) }
            throw Refused.noneFree
        }
        return (copy, book, BookFacts.Kind(rawValue: kind) ?? .other)
    }

    private func insert(
        _ lines: [(id: UUID, copy: UUID, reader: UUID)], of book: UUID, on day: Day, until due: Day, in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            insert into library_loan (id, copy_id, book_id, school_id, person_id, lent_on, lent_by, due_on, told_at, told_on)
            select t.id, t.copy, \(book), \(school), t.reader, \(day), \(librarian), \(due), \(now), \(today)
            from unnest(\(lines.map(\.id)), \(lines.map(\.copy)), \(lines.map(\.reader))) as t (id, copy, reader)
            """)
    }

    /// Takes books back; what is back already changes nothing.
    ///
    /// - Returns: how many came back now.
    @discardableResult
    func takeBack(_ loans: [UUID], in tx: borrowing Transaction) throws -> Int {
        guard !loans.isEmpty else { return 0 }
        _ = try LoanRules.lock(school, in: tx)
        let back = try tx.rows(
            """
            update library_loan set returned_on = \(today), taken_by = \(librarian), version = version + 1
            where id = any(\(loans)) and school_id = \(school) and returned_on is null returning id
            """, as: UUID.self)
        try outbox.publish(try Loan.these(back, in: tx).map(\.changed), in: tx)
        return back.count
    }

    /// Ends a loan as lost and writes its copy off. A loan that has ended stays as it is.
    func recordLoss(_ loan: UUID, in tx: borrowing Transaction) throws {
        _ = try LoanRules.lock(school, in: tx)
        let copy = try tx.first(
            """
            update library_loan set returned_on = \(today), taken_by = \(librarian), is_lost = true, version = version + 1
            where id = \(loan) and school_id = \(school) and returned_on is null returning copy_id
            """, as: UUID.self)
        guard let copy else { return }
        try KeepCopies.end(copy, on: today, in: tx)
        try outbox.publish(try Loan.these([loan], in: tx).map(\.changed), in: tx)
    }

    /// Takes one book back. If it was recorded as lost, its copy is in the catalogue again.
    func receive(_ loan: UUID, in tx: borrowing Transaction) throws {
        try takeBack([loan], in: tx)
        try tx.execute(
            """
            with turned_up as (
                update library_loan set is_lost = false, returned_on = \(today), taken_by = \(librarian)
                where id = \(loan) and school_id = \(school) and is_lost returning copy_id)
            update library_copy set ended_on = null where id in (select copy_id from turned_up)
            """)
    }

    /// Extends a loan for the librarian, who may do so any number of times.
    func extend(_ loan: UUID, in tx: borrowing Transaction) throws {
        let rules = try LoanRules.lock(school, in: tx)
        guard let known = try Loan.loan(loan, in: tx), known.schoolID == school, known.returnedOn == nil else { return }
        let due = try DueDays(school: school, today: today, in: tx)
            .due(rules.due(known.kind, from: today), known.kind, reader: known.personID, in: tx)
        try Self.move(known, to: max(known.dueOn, due), isByFamily: false, outbox, in: tx)
    }

    /// Prolongs a loan online for a family: once, and not after the pupil has left its school.
    ///
    /// - Returns: whether the loan is prolonged, now or by an earlier such request.
    static func prolong(_ loan: UUID, on today: Day, _ outbox: Outbox, in tx: borrowing Transaction) throws -> Bool {
        guard let school = try Loan.school(of: loan, in: tx) else { return false }
        let rules = try LoanRules.lock(school, in: tx)
        guard let known = try Loan.loan(loan, in: tx), known.returnedOn == nil else { return false }
        guard known.mayFamilyProlong else { return known.isProlonged }
        if try Directory.child(known.personID, in: tx)?.isGone(from: school) == true { return false }
        let due = try DueDays(school: school, today: today, in: tx)
            .due(max(known.dueOn, today) + rules.days, known.kind, reader: known.personID, in: tx)
        try move(known, to: due, isByFamily: true, outbox, in: tx)
        return true
    }

    private static func move(
        _ loan: Loan, to due: Day, isByFamily: Bool, _ outbox: Outbox, in tx: borrowing Transaction
    ) throws {
        guard due != loan.dueOn else { return }
        try tx.execute(
            """
            update library_loan set due_on = \(due), is_prolonged = is_prolonged or \(isByFamily), reminder = null, version = version + 1
            where id = \(loan.id)
            """)
        if let moved = try Loan.loan(loan.id, in: tx) { try outbox.publish(moved.changed, in: tx) }
    }
}

// MARK: - A whole class

extension LibraryCounter {
    /// Lends textbooks to each pupil of a class who lacks them, while copies last; a repeat changes nothing.
    ///
    /// A pupil who has one from last year, as it serves several grades or the year is repeated,
    /// keeps it until the new day.
    ///
    /// - Returns: how many books were given out or left with their readers.
    func lend(_ books: [UUID], toClass schoolClass: UUID, until: Day? = nil, in tx: borrowing Transaction) throws -> Int {
        let rules = try LoanRules.lock(school, in: tx)
        let classes = try TextbookClasses(school: school, today: today, in: tx)
        let pupils = try classes.pupils(of: schoolClass, in: tx).map(\.id)
        let days = try DueDays(school: school, today: today, in: tx)
        let leftover = LeftoverBooks(school: school, today: today)
        let old = try Loan.open(of: pupils, at: school, .textbook, in: tx).filter {
            leftover.isOldTextbook($0) && books.contains($0.bookID)
        }
        let renewed = try tx.rows(
            """
            update library_loan set due_on = \(days.due(until ?? rules.due(.textbook, from: today), .textbook, for: schoolClass)),
                reminder = null, version = version + 1
            where id = any(\(old.map(\.id))) returning id
            """, as: UUID.self)
        try outbox.publish(try Loan.these(renewed, in: tx).map(\.changed), in: tx)
        var count = renewed.count
        for book in try Book.these(books, in: tx) where book.schoolID == school {
            let have: Set<UUID> = Set(
                try tx.rows(
                    "select person_id from library_loan where book_id = \(book.id) and returned_on is null and person_id = any(\(pupils))",
                    as: UUID.self))
            let need = pupils.filter { !have.contains($0) }
            let free = try tx.rows(
                """
                select c.id from library_copy c where c.book_id = \(book.id) and c.ended_on is null
                    and not exists (select from library_loan l where l.copy_id = c.id and l.returned_on is null)
                order by length(c.number), c.number, c.id limit \(need.count)
                """, as: UUID.self)
            let lines: [(id: UUID, copy: UUID, reader: UUID)] = zip(need, free).map { (id: UUID.v7(at: now), copy: $1, reader: $0) }
            guard !lines.isEmpty else { continue }
            let due = days.due(until ?? rules.due(book.facts.kind, from: today), book.facts.kind, for: schoolClass)
            try insert(lines, of: book.id, on: today, until: due, in: tx)
            try outbox.publish(try Loan.these(lines.map(\.id), in: tx).map(\.changed), in: tx)
            count += lines.count
        }
        return count
    }
}
