import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// A list of books, as libraries keep them: a title and what else is known of it, with inventory numbers or how many there are.
///
/// Repeatable: a line that is true already changes nothing.
struct ImportBooks {
    static let kind = TableKind(
        "books",
        [
            .init("title", "название", "наименование", "заглавие", "книга", "учебник", value: .line, isRequired: true),
            .init("author", "автор", "авторы", "автор, авторы", value: .line),
            .init("year", "год издания", "год", "год выпуска", value: .number), .init("isbn", "isbn", value: .line),
            .init(
                "kind", "вид", "вид литературы", "тип",
                value: .word([
                    ("textbook", ["учебник", "учебники", "учебная", "учебнаялитература", "учебноепособие"]),
                    ("fiction", ["художественная", "художественнаялитература", "худлит"]),
                    ("other", ["прочее", "другое", "справочник", "справочная", "научнопопулярная", "методическая"]),
                ])), .init("subject", "предмет", value: .line), .init("grades", "класс", "классы", "параллель", value: .line),
            .init("copies", "экземпляров", "количество", "кол-во", "количество экземпляров", "число экземпляров", "экз.", value: .number),
            .init("numbers", "инвентарные номера", "инвентарный номер", "инв. номер", "инв. №", "инв. номера", value: .line),
        ])

    struct Report: Sendable, Equatable {
        var books = 0
        var copies = 0
        var unchanged = 0
        var bad: [ListOutcome.BadRow] = []
    }

    private struct Refused: Error {
        let why: Sentence
    }

    /// One usable line.
    private struct Line {
        let facts: BookFacts
        let copies: Int
        let numbers: [String]
    }

    let school: UUID
    let table: NamedRows

    func run(in tx: borrowing Transaction, at now: Date, counted: () -> Void = {}) throws -> Report {
        var report = Report(bad: table.damage.map { .init(line: $0.line, why: Sentence($0.reason)) })
        guard table.columns.contains("title") else {
            report.bad.append(.init(line: 1, why: Sentence("there is no column «%@»", "название")))
            return report
        }
        _ = try LoanRules.lock(school, in: tx)
        var known = try KeepBook.known(at: school, in: tx)
        for row in table.rows {
            defer { counted() }
            let line: Line
            do throws(Refused) { line = try Self.read(row) } catch {
                report.bad.append(.init(line: row.line, why: error.why))
                continue
            }
            let key = KeepBook.Key(line.facts)
            let book = known[key] ?? .v7(at: now)
            let isNew = known[key] == nil
            if isNew {
                try KeepBook(school: school, facts: line.facts).add(book, in: tx, at: now)
                known[key] = book
                report.books += 1
            }
            let (added, taken) = try add(line, to: book, in: tx)
            report.copies += added
            if !taken.isEmpty {
                report.bad.append(
                    .init(
                        line: row.line,
                        why: Sentence("These inventory numbers are other books': %@.", taken.prefix(5).joined(separator: ", "))))
            } else if !isNew, added == 0 {
                report.unchanged += 1
            }
        }
        return report
    }

    private func add(_ line: Line, to book: UUID, in tx: borrowing Transaction) throws -> (added: Int, taken: [String]) {
        let copies = KeepCopies(school: school, book: book)
        let (numbered, taken) = try copies.add(numbers: line.numbers, in: tx)
        let there = try tx.first("select count(*) from library_copy where book_id = \(book) and ended_on is null", as: Int.self) ?? 0
        let missing = max(0, line.copies - there)
        try copies.add(count: missing, in: tx)
        return (numbered + missing, taken)
    }

    private static func read(_ row: Table.Row) throws(Refused) -> Line {
        let title = row["title"]
        guard !title.isEmpty, title.count <= BookFacts.longest, row["author"].count <= BookFacts.longest else {
            throw Refused(why: Sentence("What is the book called? Write its title, in up to 300 letters."))
        }
        let grades = Grades(row["grades"])
        guard row["grades"].isEmpty || grades != nil else {
            throw Refused(why: Sentence("These are no classes: write them like 7 or 7-9."))
        }
        let copies = Int(row["copies"])
        guard row["copies"].isEmpty || (0...InventoryNumbers.maximumCount).contains(copies ?? -1) else {
            throw Refused(why: Sentence("«%@» is no number of copies.", row["copies"]))
        }
        let year = Int(row["year"])
        guard row["year"].isEmpty || (1500...2100).contains(year ?? 0) else {
            throw Refused(why: Sentence("«%@» is no year.", row["year"]))
        }
        guard let numbers = InventoryNumbers.read(row["numbers"]) else {
            throw Refused(why: Sentence("These inventory numbers are too long or too many."))
        }
        // Only a textbook is made for a class.
        let kind = BookFacts.Kind(rawValue: row["kind"]) ?? (grades == nil ? .fiction : .textbook)
        return Line(
            facts: BookFacts(
                kind: kind, title: title, author: row["author"], year: year, isbn: BookFacts.isbn(row["isbn"]),
                subject: row["subject"].isEmpty ? nil : row["subject"], grades: grades),
            copies: copies ?? 0, numbers: numbers)
    }
}

extension ListDoor {
    /// Where a school brings what its library has.
    static let books = ListDoor(
        "/access/schools/{school}/book-lists", .keepLibrary, from: [.init("library-desk", "Library counter", "/access/library-counter")],
        .init(
            title: "Load books", field: "A list of books",
            hint: "A row for each book: its title, what else is known of it, and its inventory numbers or how many copies there are."),
        kind: ImportBooks.kind,
        example: [
            ("Название", "Геометрия"), ("Автор", "Атанасян Л. С."), ("Год издания", "2023"), ("Вид", "Учебник"), ("Предмет", "Геометрия"),
            ("Класс", "7-9"), ("Экземпляров", ""), ("Инвентарные номера", "1001-1030"),
        ]
    ) { table, bringing, tx, _ in
        let report = try ImportBooks(school: bringing.school, table: NamedRows(table)).run(in: tx, at: bringing.now) {
            bringing.done.add(1)
        }
        return ListOutcome(
            [.init("new books", report.books), .init("new copies", report.copies), .init("as before", report.unchanged)],
            isNews: report.books + report.copies > 0, bad: report.bad)
    }
}
