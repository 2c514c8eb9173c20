import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The fields of a book: when it is new, and when more is said of it.
struct BookForm {
    let database: Database

    /// What stands in the fields.
    struct Typed {
        var kind = BookFacts.Kind.textbook.rawValue
        var title = ""
        var author = ""
        var year = ""
        var isbn = ""
        var subject = ""
        var grades = ""

        init(_ form: Form?) {
            guard let form else { return }
            kind = form["kind"] ?? kind
            title = form["title"] ?? ""
            author = form["author"] ?? ""
            year = form["year"] ?? ""
            isbn = form["isbn"] ?? ""
            subject = form["subject"] ?? ""
            grades = form["grades"] ?? ""
        }

        init(_ facts: BookFacts) {
            kind = facts.kind.rawValue
            title = facts.title
            author = facts.author
            year = facts.year.map { "\($0)" } ?? ""
            isbn = facts.isbn ?? ""
            subject = facts.subject ?? ""
            grades = facts.grades?.text ?? ""
        }
    }

    static func fields(_ visit: Visit, _ typed: Typed, _ wrong: FieldErrors) -> [Field] {
        [
            .text(
                "title", visit.tr("Title"), value: typed.title, wrong: wrong["title"], autocomplete: "off", most: BookFacts.longest,
                isRequired: true),
            .text("author", visit.tr("Author"), value: typed.author, wrong: wrong["author"], autocomplete: "off", most: BookFacts.longest),
            .choice(
                "kind", visit.tr("Kind"),
                BookFacts.Kind.allCases.map { .init($0.rawValue, visit.kind(of: $0), isChosen: $0.rawValue == typed.kind) }),
            .text("subject", visit.tr("Subject"), value: typed.subject, hint: visit.tr("Of a textbook."), autocomplete: "off", most: 100),
            .text(
                "grades", visit.tr("For class"), value: typed.grades, hint: visit.tr("Of a textbook: 7 or 7-9."), wrong: wrong["grades"],
                autocomplete: "off"),
            .text("year", visit.tr("Year"), value: typed.year, wrong: wrong["year"], autocomplete: "off", inputMode: "numeric"),
            .text(
                "isbn", visit.tr("ISBN"), value: typed.isbn, hint: visit.tr("A scanner reads it from the back of the book."),
                wrong: wrong["isbn"],
                autocomplete: "off"),
        ]
    }

    /// How many there are, or which.
    static func copies(_ visit: Visit, _ typed: Form?, _ wrong: FieldErrors) -> [Field] {
        [
            .area(
                "numbers", visit.tr("Inventory numbers"), value: typed?["numbers"] ?? "",
                hint: visit.tr("One after another with commas; 1001-1030 means all of them."), wrong: wrong["numbers"]),
            .text(
                "copies", visit.tr("Or how many copies"), value: typed?["copies"] ?? "", hint: visit.tr("Where they have no numbers."),
                wrong: wrong["copies"], autocomplete: "off", inputMode: "numeric"),
        ]
    }

    static func facts(_ visit: Visit, _ form: Form) throws(FieldErrors) -> BookFacts {
        func line(_ name: String) -> String { (form[name] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ") }
        var errors = FieldErrors()
        let (title, author, year, isbn, grades) = (line("title"), line("author"), line("year"), line("isbn"), line("grades"))
        if BookFacts.plain(title).isEmpty || title.count > BookFacts.longest { errors["title"] = visit.tr("What is the book called?") }
        if author.count > BookFacts.longest { errors["author"] = visit.tr("This is too long: up to 300 letters.") }
        if !year.isEmpty, !(1500...2100).contains(Int(year) ?? 0) { errors["year"] = visit.tr("Write a year like 2023.") }
        if !isbn.isEmpty, BookFacts.isbn(isbn) == nil { errors["isbn"] = visit.tr("An ISBN has 13 digits, or 10 in old books.") }
        if !grades.isEmpty, Grades(grades) == nil { errors["grades"] = visit.tr("Write it like 7 or 7-9.") }
        try errors.throwIfAny()
        let subject = line("subject")
        return BookFacts(
            kind: form["kind"].flatMap(BookFacts.Kind.init(rawValue:)) ?? .other, title: title, author: author, year: Int(year),
            isbn: BookFacts.isbn(isbn), subject: subject.isEmpty ? nil : String(subject.prefix(100)), grades: Grades(grades))
    }

    /// The copies that a form names.
    static func copies(_ visit: Visit, _ form: Form) throws(FieldErrors) -> (numbers: [String], count: Int) {
        let typed = (form["copies"] ?? "").trimmingCharacters(in: .whitespaces)
        guard let numbers = InventoryNumbers.read(form["numbers"] ?? "") else {
            throw FieldErrors(["numbers": visit.tr("These inventory numbers are too long or too many.")])
        }
        var errors = FieldErrors()
        if numbers.count > InventoryNumbers.most { errors["numbers"] = visit.tr("Not more than 2000 at once.") }
        if !typed.isEmpty, !(0...InventoryNumbers.most).contains(Int(typed) ?? -1) {
            errors["copies"] = visit.tr("Write a number, not more than 2000 at once.")
        }
        try errors.throwIfAny()
        return (numbers, Int(typed) ?? 0)
    }

    func add(_ visit: Visit) async throws -> Answer {
        let (school, form) = (try visit.uuid("school"), try await visit.form())
        let (facts, copies) = (try Self.facts(visit, form), try Self.copies(visit, form))
        let (book, now) = (UUID.v7(at: visit.now), visit.now)
        let known = FieldErrors(["title": visit.tr("This book is in the catalogue already: open it there to add copies.")])
        let taken = visit.tr("These numbers are other books'")
        try await database.transaction { tx in
            _ = try LoanRules.lock(school, in: tx)
            let keep = KeepBook(school: school, facts: facts)
            guard try keep.same(in: tx) == nil else { throw known }
            try keep.add(book, in: tx, at: now)
            try Self.add(copies, to: book, of: school, taken, in: tx)
        }
        return .seeOther("/access/library-books/\(book.text)")
    }

    func change(_ visit: Visit) async throws -> Answer {
        let (id, facts) = (try visit.uuid("book"), try Self.facts(visit, try await visit.form()))
        let known = FieldErrors(["title": visit.tr("Another entry of the catalogue says the same.")])
        try await database.transaction { tx in
            guard let school = try Book.school(of: id, in: tx) else { throw Problem.notFound }
            _ = try LoanRules.lock(school, in: tx)
            let keep = KeepBook(school: school, facts: facts)
            if let same = try keep.same(in: tx), same != id { throw known }
            try keep.change(id, in: tx)
        }
        return .seeOther("/access/library-books/\(id.text)?done=saved")
    }

    func addCopies(_ visit: Visit) async throws -> Answer {
        let (id, copies) = (try visit.uuid("book"), try Self.copies(visit, try await visit.form()))
        let taken = visit.tr("These numbers are other books'")
        try await database.transaction { tx in
            guard let school = try Book.school(of: id, in: tx) else { throw Problem.notFound }
            _ = try LoanRules.lock(school, in: tx)
            try Self.add(copies, to: id, of: school, taken, in: tx)
        }
        return .seeOther("/access/library-books/\(id.text)?done=saved")
    }

    private static func add(
        _ copies: (numbers: [String], count: Int), to book: UUID, of school: UUID, _ words: String, in tx: borrowing Transaction
    ) throws {
        let keep = KeepCopies(school: school, book: book)
        let taken = try keep.add(numbers: copies.numbers, in: tx).taken
        guard taken.isEmpty else { throw FieldErrors(["numbers": "\(words): \(taken.prefix(10).joined(separator: ", "))."]) }
        try keep.add(count: copies.count, in: tx)
    }

    func endCopy(_ visit: Visit) async throws -> Answer {
        let (copy, today) = (try visit.uuid("copy"), visit.today)
        let book = try await database.transaction { tx -> UUID? in
            guard let school = try Copy.school(of: copy, in: tx) else { throw Problem.notFound }
            _ = try LoanRules.lock(school, in: tx)
            do { try KeepCopies.end(copy, on: today, in: tx) } catch KeepCopies.Refused.lent {
                throw Problem(.conflict, "Somebody has this copy: take it back first")
            }
            return try tx.first("select book_id from library_copy where id = \(copy)", as: UUID.self)
        }
        guard let book else { throw Problem.notFound }
        return .seeOther("/access/library-books/\(book.text)?done=ended")
    }
}
