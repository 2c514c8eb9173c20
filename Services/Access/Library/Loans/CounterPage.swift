import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The counter of a school's library: who stands before it, what he has, what he takes, what comes back.
struct CounterPage: Page {
    struct Somebody: Encodable, Sendable, Equatable {
        let name: String
        let address: String
    }

    struct ReaderPart: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let accent: String?
        let mayBorrow: Bool
        let book: Field
        let loans: [LoanRow]
        let hasLoans: Bool
    }

    static let template = "library/counter"
    let title: String
    let section = "library-desk"
    let address: String
    let readerField: Field
    let done: String?
    /// Who leaves the school soon and has books.
    let leavers: [Somebody]
    let hasLeavers: Bool
    let reader: ReaderPart?
    let found: [Somebody]
    let hasFound: Bool
    let copy: Field
    let catalogue: String
    let overdue: String
    let rules: String
    let classes: [Somebody]
}

extension CounterPage {
    private struct Read {
        let found: Reader.Found?
        var loans: [Loan] = []
        var books: [Book] = []
        var last: Loan?
        var leavers: [Reader] = []
        let classes: [ClassRecord]
    }

    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let typed: Form? = try await wrong.messages.isEmpty ? nil : visit.form()
        let asked = typed?["reader"] ?? visit.query("reader") ?? ""
        let wanted = wrong["book"] == nil ? "" : typed?["book"] ?? ""
        let last = visit.query("loan").flatMap(UUID.init(uuidString:))
        let read = try await database.read { tx -> Read in
            let found = asked.isEmpty ? nil : try Reader.find(asked, at: school, in: tx)
            var read = Read(found: found, classes: try Directory.classes(ofSchool: school, in: tx))
            if case .reader(let reader) = found { read.loans = try Loan.open(of: [reader.id], at: school, in: tx) }
            if case .several(let books) = try WantedBook.find(wanted, at: school, in: tx) { read.books = books }
            read.last = try last.flatMap { try Loan.loan($0, in: tx) }.flatMap { $0.schoolID == school ? $0 : nil }
            read.leavers = try Leavers.going(from: school, in: tx)
            return read
        }
        let address = "/access/schools/\(school.text)/library"
        self.address = address
        title = visit.tr("Library counter")
        var (reader, found): (Reader?, [Somebody]) = (nil, [])
        var nobody: String?
        switch read.found {
        case nil: break
        case .reader(let one): reader = one
        case .several(let all): found = all.map { Somebody(name: visit.name($0), address: "\(address)?reader=\($0.id.text)") }
        case .schoolClass(let id, let pupils):
            found =
                [Somebody(name: visit.tr("Textbooks of the whole class"), address: "/access/classes/\(id.text)/textbooks")]
                + pupils.map { Somebody(name: visit.name($0), address: "\(address)?reader=\($0.id.text)") }
        // Whoever has left and has just brought his last book is no reader any more.
        case .nobody: nobody = read.last == nil ? visit.tr("Nobody here has this card, name or book.") : nil
        }
        if let reader, reader.isPupil { visit.looks(at: reader.id) }
        readerField = .text(
            "reader", visit.tr("Card, name or class"), value: reader == nil && read.last == nil ? asked : "",
            hint: visit.tr("Hold the card to the reader, or type. The number of a book finds who has it."), wrong: nobody,
            autocomplete: "off",
            isFocused: reader == nil && wrong["copy"] == nil)
        self.reader = reader.map { ReaderPart($0, read.loans, typed: wanted, read.books, wrong["book"], visit) }
        self.found = found
        hasFound = !found.isEmpty
        done = Self.done(visit, read.last)
        leavers = read.leavers.map { Somebody(name: visit.name($0), address: "\(address)?reader=\($0.id.text)") }
        hasLeavers = !leavers.isEmpty
        copy = .text(
            "copy", visit.tr("Inventory number"), value: wrong["copy"] == nil ? "" : typed?["copy"] ?? "", wrong: wrong["copy"],
            autocomplete: "off",
            isRequired: true, isFocused: wrong["copy"] != nil)
        catalogue = "/access/schools/\(school.text)/books"
        overdue = "\(address)/overdue"
        rules = "\(address)/rules"
        classes = read.classes.map { Somebody(name: $0.name.text, address: "/access/classes/\($0.id.text)/textbooks") }
    }

    private static func done(_ visit: Visit, _ loan: Loan?) -> String? {
        guard let loan else { return nil }
        let day = visit.format.date(loan.dueOn, thisYear: visit.today.year)
        return switch visit.query("done") {
        case "lent": visit.tr("Given out: «%@», until %@.", loan.title, day)
        case "back": visit.tr("Taken back: «%@».", loan.title)
        case "extended": visit.tr("More time for «%@»: until %@.", loan.title, day)
        default: nil
        }
    }
}

extension CounterPage.ReaderPart {
    fileprivate init(_ reader: Reader, _ loans: [Loan], typed: String, _ books: [Book], _ wrong: String?, _ visit: Visit) {
        id = reader.id.text
        name = visit.name(reader)
        accent = reader.accent?.rawValue
        mayBorrow = !reader.hasLeft
        book =
            books.isEmpty
            ? .text(
                "book", visit.tr("Book"), value: typed, hint: visit.tr("Inventory number, ISBN or a word of the title."), wrong: wrong,
                autocomplete: "off", isRequired: true, isFocused: true)
            : .choice(
                "book", visit.tr("Which one?"),
                books.map { .init($0.id.text, "\($0.named) (\(visit.tr("%@ of %@ are free", $0.free, $0.copies)))") },
                wrong: wrong)
        self.loans = loans.map { LoanRow($0, for: .librarian, visit) }
        hasLoans = !loans.isEmpty
    }
}

/// What is done at the counter.
struct CounterForm {
    let database: Database
    let outbox: Outbox

    private enum Outcome {
        case lent(Loan)
        case next(UUID)
    }

    private func counter(_ school: UUID, _ visit: Visit) -> LibraryCounter {
        LibraryCounter(school: school, librarian: visit.viewer.personID, today: visit.today, now: visit.now, outbox: outbox)
    }

    func lend(_ visit: Visit) async throws -> Answer {
        let (school, form) = (try visit.uuid("school"), try await visit.form())
        guard let person = form["reader"].flatMap(UUID.init(uuidString:)) else { throw Problem.badRequest }
        let (typed, counter) = (form["book"] ?? "", counter(school, visit))
        // The same form gives out the same book once, also where its first answer was lost.
        let id = form.newID("loan to \(person.text) of \(typed)", of: school, token: "once", at: visit.now)
        let nothing = FieldErrors(["book": visit.tr("There is no such book in the catalogue.")])
        let several = FieldErrors(["book": visit.tr("Several books are called so.")])
        let noneFree = FieldErrors(["book": visit.tr("All copies of it are lent.")])
        let lent = visit.tr("This copy is lent already")
        let outcome = try await database.transaction { tx -> Outcome in
            guard let reader = try Reader.reader(person, at: school, in: tx), !reader.hasLeft else { throw Problem.notFound }
            if let known = try Loan.loan(id, in: tx) { return .lent(known) }
            switch try WantedBook.find(typed, at: school, in: tx) {
            case .nothing:
                // The next one in the row has held his card to the reader.
                if case .reader(let next) = try Reader.find(typed, at: school, in: tx) { return .next(next.id) }
                throw nothing
            case .several: throw several
            case .one(let wanted):
                do { return .lent(try counter.lend(wanted, to: person, id: id, in: tx)) } catch LibraryCounter.Refused.noneFree {
                    throw noneFree
                } catch LibraryCounter.Refused.lent(let holder) {
                    let name = try Reader.these([holder], at: school, in: tx)[holder]?.name?.listed
                    throw FieldErrors(["book": "\([lent, name].compactMap(\.self).joined(separator: ": "))."])
                }
            }
        }
        return switch outcome {
        case .lent(let loan): there(loan, "lent")
        case .next(let person): .seeOther("/access/schools/\(school.text)/library?reader=\(person.text)")
        }
    }

    /// By the number on the book alone, whoever brings it.
    func takeBack(_ visit: Visit) async throws -> Answer {
        let (school, typed) = (
            try visit.uuid("school"), (try await visit.form()["copy"] ?? "").trimmingCharacters(in: .whitespacesAndNewlines)
        )
        let counter = counter(school, visit)
        let nobody = FieldErrors(["copy": visit.tr("Nobody has a book with this number.")])
        let loan = try await database.transaction { tx -> Loan in
            guard let loan = try Loan.open(number: typed, at: school, in: tx) else { throw nobody }
            try counter.takeBack([loan.id], in: tx)
            return loan
        }
        return there(loan, "back")
    }

    func takeBackOne(_ visit: Visit) async throws -> Answer {
        try await change(visit, "back") { counter, loan, tx in try counter.takeBack([loan], in: tx) }
    }

    func extend(_ visit: Visit) async throws -> Answer {
        try await change(visit, "extended") { counter, loan, tx in try counter.extend(loan, in: tx) }
    }

    private func change(
        _ visit: Visit, _ done: String, _ act: @escaping @Sendable (LibraryCounter, UUID, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let id = try visit.uuid("loan")
        guard let known = try await database.read({ try Loan.loan(id, in: $0) }) else { throw Problem.notFound }
        let counter = counter(known.schoolID, visit)
        try await database.transaction { tx in try act(counter, id, tx) }
        return there(known, done)
    }

    private func there(_ loan: Loan, _ done: String) -> Answer {
        .seeOther("/access/schools/\(loan.schoolID.text)/library?reader=\(loan.personID.text)&done=\(done)&loan=\(loan.id.text)")
    }
}
