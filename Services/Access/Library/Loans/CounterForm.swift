import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the library counter's forms: lending, returns, extensions and losses.
struct CounterForm {
    struct Fields: Inputs {
        let reader = Input.identifier("reader")
        let book = Input.lookup("book", .tr("Book"), hint: .tr("Inventory number, ISBN or a word of the title."))
    }

    static let inputs = Fields()
    static let copy = Input.lookup("copy", .tr("Inventory number"), hint: .tr("A reader's card here opens his books."))
    let database: Database
    let outbox: Outbox

    private enum Outcome {
        case done(Loan)
        /// Another reader has come to the counter.
        case next(UUID)
    }

    private func counter(_ school: UUID, _ visit: Visit) -> LibraryCounter {
        LibraryCounter(school: school, librarian: visit.viewer.personID, today: visit.today, now: visit.now, outbox: outbox)
    }

    func lend(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let sent = try await visit.formReader()
        guard let person = sent[Self.inputs.reader] else { throw Problem.badRequest }
        let typed = sent.spelling(of: Self.inputs.book)
        let counter = counter(school, visit)
        // The same form gives out the same book once, also where its first answer was lost.
        let id = sent.form.newID("loan to \(person.text) of \(typed)", of: school, token: "once", at: visit.now)
        let nothing = FieldErrors(Self.inputs.book, visit.tr("There is no such book in the catalogue."))
        let several = FieldErrors(Self.inputs.book, visit.tr("Several books are called so."))
        let noneFree = FieldErrors(Self.inputs.book, visit.tr("All copies of it are lent."))
        let lent = visit.tr("This copy is lent already")
        let outcome = try await database.transaction { tx -> Outcome in
            guard let reader = try Reader.reader(person, at: school, in: tx), !reader.hasLeft else { throw Problem.notFound }
            _ = try sent.read(Self.inputs.book)
            if let known = try Loan.loan(id, in: tx) { return .done(known) }
            switch try WantedBook.find(typed, at: school, in: tx) {
            case .nothing:
                // The next one in the row has held his card to the reader.
                let found = try Reader.find(typed, at: school, in: tx)
                if case .several = found, !typed.contains(where: \.isNumber) { throw nothing }
                guard let next = try Self.next(found, Self.inputs.book, visit) else { throw nothing }
                return next
            case .writtenOff: throw FieldErrors(Self.inputs.book, visit.tr("This copy is written off."))
            case .several: throw several
            case .one(let wanted):
                do { return .done(try counter.lend(wanted, to: person, id: id, in: tx)) } catch LibraryCounter.Refused.noneFree {
                    throw noneFree
                } catch LibraryCounter.Refused.lent(let holder) {
                    let name = try Reader.these([holder], at: school, in: tx)[holder]?.listedName
                    throw FieldErrors(Self.inputs.book, "\([lent, name].compactMap(\.self).joined(separator: ": ")).")
                }
            }
        }
        return answer(outcome, .lent, at: school)
    }

    /// Returns `.next` for the reader found, or nil if none was.
    ///
    /// - Throws: `FieldErrors` for a card that is blocked or suspended, and for a number that fits two cards.
    private static func next(_ found: Reader.Found?, _ field: Input<String>, _ visit: Visit) throws -> Outcome? {
        switch found {
        case .reader(let reader): .next(reader.id)
        case .stoppedCard(let reader, let status): throw FieldErrors(field, visit.refusal(ofCard: status, of: reader))
        case .several(let holders): throw FieldErrors(field, visit.question(aboutCardsOf: holders))
        default: nil
        }
    }

    private func answer(_ outcome: Outcome, _ done: CounterPage.Done, at school: UUID) -> Answer {
        switch outcome {
        case .done(let loan): there(loan, done)
        case .next(let person): .seeOther(Routes.address("/access/schools/{school}/library", school, query: ["reader": person]))
        }
    }

    /// Takes a book back by its inventory number, whoever brings it, or by its ISBN if only one copy is out.
    func takeBack(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let sent = try await visit.formReader()
        _ = try sent.read(Self.copy)
        let typed = sent.spelling(of: Self.copy).trimmingCharacters(in: .whitespacesAndNewlines)
        let counter = counter(school, visit)
        let nobody = FieldErrors(Self.copy, visit.tr("Nobody has a book with this number."))
        let several = FieldErrors(
            Self.copy, visit.tr("Several copies of this book are lent: type the inventory number, or find the reader."))
        let outcome = try await database.transaction { tx -> Outcome in
            let loans = try Self.loans(of: typed, at: school, in: tx)
            guard let loan = loans.first else {
                guard let next = try Self.next(Reader.find(card: typed, at: school, in: tx), Self.copy, visit) else { throw nobody }
                return next
            }
            guard loans.count == 1 else { throw several }
            try counter.receive(loan.id, in: tx)
            return .done(loan)
        }
        return answer(outcome, .back, at: school)
    }

    /// The loans that a returned book may end.
    private static func loans(of typed: String, at school: UUID, in tx: borrowing Transaction) throws -> [Loan] {
        if let loan = try Loan.open(number: typed, at: school, in: tx) { return [loan] }
        if let copy = try NumberedCopy.named(typed, at: school, in: tx) { return try Loan.lost(at: school, copy: copy.id, in: tx) }
        return try Loan.open(ofBooks: Book.books(isbn: typed, at: school, in: tx).map(\.id), at: school, in: tx)
    }

    func takeBackOne(_ visit: Visit) async throws -> Answer {
        try await change(visit, .back) { counter, loan, tx in try counter.receive(loan, in: tx) }
    }

    func recordLoss(_ visit: Visit) async throws -> Answer {
        try await change(visit, .lost) { counter, loan, tx in try counter.recordLoss(loan, in: tx) }
    }

    func extend(_ visit: Visit) async throws -> Answer {
        try await change(visit, .extended) { counter, loan, tx in try counter.extend(loan, in: tx) }
    }

    private func change(
        _ visit: Visit, _ done: CounterPage.Done,
        _ act: @escaping @Sendable (LibraryCounter, UUID, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let id = try visit.uuid("loan")
        guard let known = try await database.read({ try Loan.loan(id, in: $0) }) else { throw Problem.notFound }
        let counter = counter(known.schoolID, visit)
        try await database.transaction { tx in try act(counter, id, tx) }
        return there(known, done)
    }

    private func there(_ loan: Loan, _ done: CounterPage.Done) -> Answer {
        .seeOther(
            Routes.address(
                "/access/schools/{school}/library", loan.schoolID, query: ["reader": loan.personID, "done": done.rawValue, "loan": loan.id])
        )
    }
}

extension FormReader {
    /// Returns an input's text with its spaces intact, since an inventory number is stored as it was written.
    func spelling(of input: Input<String>) -> String { FormRenderer(for: visit, typed: form).text(input) }
}
