import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// Imports a library's list of books: a title and other details, with inventory numbers or a count of copies.
///
/// Rows about one book are its deliveries and add up.
/// Their sum is what the library has, so the same list again changes nothing.
struct ImportBooks {
    static let kind = TableKind(
        "books",
        [
            .init(
                "title", "название", "наименование", "заглавие", "книга", "учебник", "название книги", "наименование книги",
                "название учебника", "наименование учебника", "название издания", "наименование издания", "автор и заглавие",
                "автор и название", "book title", value: .line, isRequired: true),
            .init("part", "часть", "№ части", "номер части", "ч.", value: .label),
            .init("volume", "том", "№ тома", "номер тома", value: .label),
            .init(
                "author", "автор", "авторы", "автор, авторы", "автор книги", "автор учебника", "автор/авторский коллектив", "ФИО автора",
                value: .line),
            .init("year", "год издания", "год", "год выпуска", "год изд.", value: .number),
            .init("isbn", "ISBN", value: .label),
            .init(
                "kind", "вид", "вид литературы", "тип",
                value: .word([
                    ("textbook", ["учебник", "учебники", "учебная", "учебнаялитература", "учебноепособие"]),
                    ("fiction", ["художественная", "художественнаялитература", "худлит"]),
                    ("other", ["прочее", "другое", "справочник", "справочная", "научнопопулярная", "методическая"]),
                ])), .init("subject", "предмет", value: .line), .init("grades", "класс", "классы", "параллель", value: .grades),
            .init(
                "copies", "экземпляров", "количество", "кол-во", "количество экземпляров", "число экземпляров", "экз.", "кол-во экз.",
                "кол-во экземпляров", "количество экз.", "всего экземпляров", value: .count),
            .init(
                "numbers", "инвентарные номера", "инвентарный номер", "инв. номер", "инв. №", "инв. номера", "инвентарный №", "инв. №№",
                "инвентарные №№"),
            .init(
                "written_off", "отметка о выбытии", "отметки о выбытии", "отм. о выбытии", "отметка о списании", "отметки о списании",
                "выбытие", "списание", "выбыло", "списано", "списан", "списана", "причина выбытия", "причина списания", value: .label),
            .init("written_off_on", "дата выбытия", "дата списания", value: .line),
            .init(
                "written_off_by", "акт выбытия", "акт списания", "акт о списании", "акт на списание", "№ акта выбытия", "№ акта списания",
                "номер акта выбытия", "номер акта списания", "номер и дата акта выбытия", "№ и дата акта выбытия", value: .line),
        ])

    struct Report: Sendable, Equatable {
        var books = 0
        var copies = 0
        var unchanged = 0
        var bad: [ListOutcome.BadRow] = []
        var account = CellAccount()
        var stored: [ListOutcome.Stored] = []
    }

    private struct Refused: Error {
        let why: Sentence
    }

    /// One usable line.
    private struct Line {
        let row: Table.Row
        let facts: BookFacts
        let copies: Int
        let numbers: [String]
        /// How many inventory numbers the further rows under its merged count have.
        var numberedBelow: Int = 0

        /// Whether its count is a merged cell that begins in a row above.
        var sharesCount: Bool { row.continued.contains("copies") }
    }

    let school: UUID
    let table: NamedRows
    /// Bounds the memory of a short list whose ranges unfold into millions of numbers.
    var maximumNumbers: Int = 100_000

    func run(in tx: borrowing Transaction, at now: Date, counted: () -> Void = {}) throws -> Report {
        var report = Report(bad: table.damage.map { .init(line: $0.line, why: $0.why) })
        guard table.columns.contains("title") else {
            report.bad.append(.init(line: 1, why: Sentence("there is no column «%@»", "название")))
            return report
        }
        var books: [[Line]] = []
        var places: [KeepBook.Key: Int] = [:]
        var above: [String: String] = [:]
        var numbered: Int = 0
        // The line in which the current cell of the count begins.
        var counting: (book: Int, line: Int)?
        for row in table.rows {
            if !row.continued.contains("copies") { counting = nil }
            let words = Self.words(of: row, below: above, noting: &report.account)
            above = words
            if isWrittenOff(row, title: words["title"] ?? "", noting: &report.account) { continue }
            do throws(Refused) {
                let line = try Self.read(row, words: words)
                guard numbered + line.numbers.count <= maximumNumbers else {
                    throw Refused(why: Sentence("One list takes %@ inventory numbers. Bring this row in another.", "\(maximumNumbers)"))
                }
                numbered += line.numbers.count
                let place = places[KeepBook.Key(line.facts)] ?? books.count
                if place == books.count { books.append([]) }
                places[KeepBook.Key(line.facts)] = place
                if !line.sharesCount {
                    counting = (place, books[place].count)
                } else if let counting, !row.continued.contains("numbers") {
                    books[counting.book][counting.line].numberedBelow += line.numbers.count
                }
                books[place].append(line)
                noteGuesses(about: line, in: &report.account)
            } catch {
                report.bad.append(.init(line: row.line, why: error.why))
            }
        }
        places = [:]
        noteUnknownKinds(in: books.joined().compactMap { $0.row["kind"].isEmpty ? nil : $0.row }, &report.account)
        _ = try LoanRules.lock(school, in: tx)
        let known = try KeepBook.described(at: school, in: tx)
        var stock: KeepCopies.Known = try KeepCopies.known(like: books.joined().flatMap(\.numbers), at: school, in: tx)
        // Each book is released once it is entered, and the report reuses its memory.
        books.reverse()
        while let lines: [Line] = books.popLast() {
            try keep(lines, known: known[KeepBook.Key(lines[0].facts)], &stock, &report, in: tx, at: now)
            for _ in lines { counted() }
        }
        report.bad.sort { $0.line < $1.line }
        return report
    }

    private static let inStock = ["нет", "0", "в наличии", "в фонде", "не списан", "не списана", "не списано"]

    /// Whether a row is marked as written off. Any mark is noted in the import report.
    private func isWrittenOff(_ row: Table.Row, title: String, noting account: inout CellAccount) -> Bool {
        var marks: [String] = []
        let place = table.place(ofLine: row.line)
        for key in ["written_off", "written_off_on", "written_off_by"] where !row[key].isEmpty {
            if Self.isDash(row[key]) || Self.inStock.contains(row[key].lowercased()) {
                account.guess(Sentence("«%@» is read as not written off.", row[key]))
            } else if key == "written_off", let gone = Int(row[key]), gone < Int(row["copies"]) ?? 0 {
                account.skip(place, cells: [row[key]], why: Sentence("Copies that are written off are not taken from the count."))
            } else {
                marks.append(row[key])
            }
        }
        guard !marks.isEmpty else { return false }
        account.skip(place, cells: [title, row["numbers"]] + marks, why: Sentence("It is marked as written off, and is not entered."))
        return true
    }

    /// Enters one book with the copies of all its lines.
    private func keep(
        _ lines: [Line], known: (id: UUID, facts: BookFacts)?, _ stock: inout KeepCopies.Known, _ report: inout Report,
        in tx: borrowing Transaction, at now: Date
    ) throws {
        var facts = known?.facts ?? lines[0].facts
        let book = known?.id ?? .v7(at: now)
        if known == nil {
            facts.isbn = lines.lazy.compactMap(\.facts.isbn).first
            facts.subject = lines.lazy.compactMap(\.facts.subject).first
            try KeepBook(school: school, facts: facts).add(book, in: tx, at: now)
            report.books += 1
        }
        let copies = KeepCopies(school: school, book: book)
        var added = 0
        var numbers = Set<String>()
        var refused = 0
        let unnumbered = lines.reduce(0) { $0 + max(0, $1.copies - $1.numbers.count - $1.numberedBelow) }
        for line in lines {
            let (numbered, taken) = try copies.add(numbers: line.numbers, among: &stock, in: tx)
            added += numbered
            numbers.formUnion(Set(line.numbers).subtracting(taken))
            noteDifferences(of: line, from: facts, in: &report.account)
            guard !taken.isEmpty else { continue }
            refused += 1
            let why = Sentence("These inventory numbers are other books': %@.", taken.prefix(5).joined(separator: ", "))
            report.bad.append(.init(line: line.row.line, why: why))
        }
        let listed = numbers.count + unnumbered
        let there =
            known == nil
            ? added : try tx.first("select count(*) from library_copy where book_id = \(book) and ended_on is null", as: Int.self) ?? 0
        let missing = max(0, min(unnumbered, listed - there))
        try copies.add(count: missing, in: tx)
        report.copies += added + missing
        if known != nil, added + missing == 0 { report.unchanged += lines.count - refused }
        if lines.count > 1, unnumbered > 0 || numbers.isEmpty {
            let rows = self.lines(of: lines.map(\.row))
            report.account.guess(Sentence("Rows %@ are one book, «%@»: their copies add up to %@.", rows, facts.title, "\(listed)"))
        }
        if unnumbered > 0, there > added, there != listed {
            report.account.guess(
                Sentence(
                    "«%@»: the catalogue has %@ and the list %@, which is read as the whole stock. For a new delivery write the sum.",
                    facts.title, "\(there - added)", "\(listed)"))
        }
        report.stored.append(Self.stored(facts, copies: there + missing, numbers: lines.flatMap(\.numbers).filter(numbers.contains)))
    }

    private static func stored(_ facts: BookFacts, copies: Int, numbers: [String]) -> ListOutcome.Stored {
        // A value is shown as it is, so these are the words of the lists themselves.
        let kind = [BookFacts.Kind.textbook: "учебник", .fiction: "художественная"][facts.kind] ?? "прочее"
        let shown = numbers.count > 4 ? "\(numbers[0]), \(numbers[1]) … \(numbers[numbers.count - 1])" : numbers.joined(separator: ", ")
        return ListOutcome.Stored([
            ("Title", facts.title), ("Author", facts.author), ("Year", facts.year.map { "\($0)" } ?? ""), ("Kind", kind),
            ("Subject", facts.subject ?? ""), ("For class", facts.grades?.text ?? ""), ("ISBN", facts.isbn ?? ""), ("Copies", "\(copies)"),
            ("Inventory numbers", shown),
        ])
    }

    private func noteGuesses(about line: Line, in account: inout CellAccount) {
        let row = line.row
        let place = table.place(ofLine: line.row.line)
        if Self.dashable.contains(where: { Self.isDash(row[$0]) }) { account.guess(Sentence("A dash is read as an empty cell.")) }
        if InventoryNumbers.meansNone(row["numbers"]) {
            account.guess(Sentence("«%@» is read as no inventory number.", row["numbers"]))
        }
        if line.facts.isbn == nil, !Self.isDash(row["isbn"]) {
            account.skip(place, cells: [row["isbn"]], why: Sentence("An ISBN has 13 digits, or 10 in old books."))
        }
        if BookFacts.Kind(rawValue: row["kind"]) == nil {
            account.guess(Sentence("Where the kind is not named, a book with a class is a textbook and any other is fiction."))
        }
        if line.copies == 0, line.numbers.isEmpty, !row.continued.contains("title") {
            account.guess(Sentence("A book with neither a count nor inventory numbers is entered without copies."))
        } else if line.copies > 0, !line.sharesCount, !line.numbers.isEmpty, line.copies != line.numbers.count {
            account.guess(
                Sentence(
                    "Row %@ has the count %@ and %@ inventory numbers: the larger is taken.", RowNames.name(of: place), "\(line.copies)",
                    "\(line.numbers.count)"))
        }
        for number in line.numbers.filter(InventoryNumbers.mayBeSeveral).prefix(3) {
            account.guess(Sentence("«%@» in row %@ is read as one inventory number.", number, RowNames.name(of: place)))
        }
    }

    /// Reports each unknown kind of book once, since a list of genres has the same word in hundreds of rows.
    private func noteUnknownKinds(in rows: [Table.Row], _ account: inout CellAccount) {
        let unknown = Dictionary(grouping: rows.filter { BookFacts.Kind(rawValue: $0["kind"]) == nil }) { $0["kind"] }
        for (kind, rows) in unknown.sorted(by: { $0.key < $1.key }) {
            let place = rows.count == 1 ? table.place(ofLine: rows[0].line) : Sentence("Rows %@", lines(of: rows))
            account.skip(place, cells: [kind], why: Sentence("The kinds of book are: textbook, fiction, other."))
        }
    }

    /// The numbers of the first ten rows.
    private func lines(of rows: [Table.Row]) -> String { RowNames(table).list(rows.map(\.line).sorted(), atMost: 10) }

    /// Reports where a line's ISBN, subject or kind differs from the book's, since an import changes no description.
    private func noteDifferences(of line: Line, from facts: BookFacts, in account: inout CellAccount) {
        let cells = [
            line.facts.isbn == facts.isbn ? nil : line.facts.isbn, line.facts.subject == facts.subject ? nil : line.facts.subject,
            BookFacts.Kind(rawValue: line.row["kind"]).map { $0 != facts.kind } == true ? line.facts.title : nil,
        ]
        account.skip(
            table.place(ofLine: line.row.line), cells: cells.compactMap(\.self),
            why: Sentence("The book has another ISBN, subject or kind already. If this is another part, write the part into its title."))
    }

    /// The title, author and subject of a row. «То же» and `-//-` repeat those of the row above, and so does such a title's empty author.
    private static func words(of row: Table.Row, below above: [String: String], noting account: inout CellAccount) -> [String: String] {
        func isDitto(_ cell: String) -> Bool {
            let signs = cell.prefix(20).lowercased().filter { !$0.isWhitespace && $0 != "." && !InventoryNumbers.dashes.contains($0) }
            return ["тоже", "тотже", "онже", "онаже", "//"].contains(signs) || !signs.isEmpty && signs.allSatisfy("\"«»“”„〃".contains)
        }
        var words: [String: String] = [:]
        for key in ["title", "author", "subject"] {
            words[key] = isDitto(row[key]) || row[key].isEmpty && isDitto(row["title"]) ? above[key] : row[key]
            if isDitto(row[key]) { account.guess(Sentence("«%@» is read as the same as in the row above.", row[key])) }
        }
        return words
    }

    /// Appends a row's volume and part to its title, «Математика. Часть 2», since the parts are different books.
    private static func title(_ written: String, in row: Table.Row) -> String {
        var title = written
        for (key, word) in [("volume", "Том"), ("part", "Часть")] where !title.isEmpty && !row[key].foldedWords.isEmpty {
            let words = row[key].foldedWords
            let names = [word.folded, String(word.folded.prefix(1))]
            let number = words.filter { !names.contains($0) }
            let own = title.foldedWords
            guard !zip(own, own.dropFirst()).contains(where: { names.contains($0) && [$1] == number }) else { continue }
            let part = number.count == 1 ? "\(word) \(number[0].uppercased())" : number == words ? "\(word) \(row[key])" : row[key]
            title += (title.last.map(".!?".contains) == true ? " " : ". ") + part
        }
        return title
    }

    /// The columns in which lists put a dash for what they do not know.
    private static let dashable = ["grades", "copies", "year", "numbers", "isbn"]

    private static func isDash(_ cell: String) -> Bool { !cell.isEmpty && cell.allSatisfy(InventoryNumbers.dashes.contains) }

    private static func read(_ row: Table.Row, words: [String: String]) throws(Refused) -> Line {
        func isBlank(_ key: String) -> Bool { row[key].isEmpty || isDash(row[key]) }
        let title = title(words["title"] ?? "", in: row)
        let author = words["author"] ?? ""
        let subject = words["subject"] ?? ""
        guard !title.isEmpty, title.count <= BookFacts.longest, author.count <= BookFacts.longest else {
            throw Refused(why: Sentence("What is the book called? Write its title, in up to 300 letters."))
        }
        let grades = Grades(row["grades"])
        guard isBlank("grades") || grades != nil else {
            throw Refused(why: Sentence("These are no classes: write them like 7 or 7-9."))
        }
        let copies = Int(row["copies"])
        guard isBlank("copies") || (0...InventoryNumbers.maximumCount).contains(copies ?? -1) else {
            throw Refused(why: Sentence("«%@» is no number of copies.", row["copies"]))
        }
        let year = Int(NumberSpelling.whole(row["year"]))
        guard isBlank("year") || (1500...2100).contains(year ?? 0) else {
            throw Refused(why: Sentence("«%@» is no year.", row["year"]))
        }
        let isUnnumbered = InventoryNumbers.meansNone(row["numbers"])
        guard let numbers = isUnnumbered || isBlank("numbers") ? [] : InventoryNumbers.read(NumberSpelling.label(row["numbers"])) else {
            throw Refused(why: Sentence("These inventory numbers are too long or too many."))
        }
        // Only a textbook is made for a class.
        let kind = BookFacts.Kind(rawValue: row["kind"]) ?? (grades == nil ? .fiction : .textbook)
        return Line(
            row: row,
            facts: BookFacts(
                kind: kind, title: title, author: author, year: year, isbn: BookFacts.isbn(row["isbn"]),
                subject: subject.isEmpty ? nil : subject, grades: grades),
            copies: copies ?? (isUnnumbered && !row.continued.contains("copies") ? 1 : 0),
            numbers: InventoryNumbers.widened(numbers, toMake: copies ?? 0))
    }
}

extension ListDoor {
    /// The import endpoint for a library's list of books.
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
    ) { table, context, tx, _ in
        let report = try ImportBooks(school: context.school, table: NamedRows(table)).run(in: tx, at: context.now) {
            context.done.add(1)
        }
        return ListOutcome(
            [.init("new books", report.books), .init("new copies", report.copies), .init("as before", report.unchanged)],
            isNews: report.books + report.copies > 0, bad: report.bad, account: report.account, stored: report.stored)
    }
}
