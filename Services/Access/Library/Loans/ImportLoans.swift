import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables
import Web

/// Imports the loans already open when a library starts here: books by inventory number, people as in card lists.
///
/// Repeatable: a line that is true already changes nothing.
struct ImportLoans {
    static let kind = TableKind(
        "loans",
        [
            .init("person_number", "номер", "личный номер", "табельный номер", "номер ученика", value: .number),
            .init("person_name", "ФИО", "фамилия, имя", "читатель", "ученик", "сотрудник", "кому выдана", value: .line),
            .init("class", "класс", value: .className, isBlockwise: true),
            .init("number", "инвентарный номер", "инв. номер", "инв. №", "номер книги", value: .label, isRequired: true),
            .init("lent_on", "выдана", "дата выдачи", "когда выдана", value: .day),
            .init("due_on", "вернуть до", "срок возврата", "срок", "дата возврата", value: .day),
        ])

    struct Report: Sendable, Equatable {
        var lent = 0
        var unchanged = 0
        var bad: [ListOutcome.BadRow] = []
        var account = CellAccount()
        var stored: [ListOutcome.Stored] = []
    }

    let counter: LibraryCounter
    let table: NamedRows

    func run(in tx: borrowing Transaction, counted: () -> Void = {}) throws -> Report {
        var report = Report(bad: table.damage.map { .init(line: $0.line, why: $0.why) })
        let whose = table.rows.map { row -> ImportCards.Whose in
            row["person_number"].isEmpty ? .name(row["person_name"], ClassName(row["class"])) : .number(row["person_number"])
        }
        let holders = try CardHolders(of: whose, at: counter.school, in: tx)
        for (row, who) in zip(table.rows, whose) {
            defer { counted() }
            if let why = try lend(row, to: holders.find(who), &report, in: tx) { report.bad.append(.init(line: row.line, why: why)) }
        }
        return report
    }

    /// - Returns: why a line cannot be used; nil when it is done.
    private func lend(
        _ row: Table.Row, to found: CardHolders.Found, _ report: inout Report, in tx: borrowing Transaction
    ) throws -> Sentence? {
        if let why = ["class", "lent_on", "due_on"].compactMap(row.refusal).first { return why }
        let person: UUID
        switch found {
        case .one(let id): person = id
        case .several(let why): return why
        case .nobody: return Sentence("Nobody at the school is called so.")
        }
        let number = row["number"]
        if let loan = try Loan.open(number: number, at: counter.school, in: tx) {
            guard loan.personID == person else { return Sentence("The book %@ is lent to somebody else.", number) }
            report.unchanged += 1
            let days = [("lent_on", loan.lentOn), ("due_on", loan.dueOn)].filter { row[$0] != $1.iso }.map { row[$0.0] }
            report.account.skip(table.place(ofLine: row.line), cells: days, why: Sentence("The loan is there already and keeps its days."))
            return nil
        }
        guard let copy = try NumberedCopy.named(number, at: counter.school, in: tx), !copy.isWrittenOff else {
            return Sentence("There is no book %@ in the catalogue.", number)
        }
        let loan = try counter.lend(.copy(copy.id), to: person, lentOn: Day(row["lent_on"]), until: Day(row["due_on"]), in: tx)
        let lent = CellValue.day.shown(loan.lentOn.iso)
        let due = CellValue.day.shown(loan.dueOn.iso)
        if row["lent_on"].isEmpty {
            report.account.guess(Sentence("Where no day of lending is written, the book counts as lent today."))
        }
        if row["due_on"].isEmpty {
            report.account.guess(Sentence("Where no day of return is written, the library's rules give it."))
        } else if row["due_on"] != loan.dueOn.iso {
            report.account.guess(Sentence("The book %@ is due on %@ by the library's rules, not on the day in the list.", copy.number, due))
        }
        let reader = [row["person_number"], row["person_name"], row["class"]].filter { !$0.isEmpty }.joined(separator: ", ")
        report.stored.append(
            .init([("Reader", reader), ("Title", loan.title), ("Inventory number", copy.number), ("Lent on", lent), ("Due on", due)]))
        report.lent += 1
        return nil
    }
}

extension ListDoor {
    /// The import endpoint for a library's existing loans.
    static let loans = ListDoor(
        "/access/schools/{school}/loan-lists", .keepLibrary, from: [.init("library-desk", "Library counter", "/access/library-counter")],
        .init(
            title: "Load loans", field: "A list of books that are lent already",
            hint: "Who has the book (surname, name and class, or the number of the lists), its inventory number, and until when."),
        kind: ImportLoans.kind,
        example: [
            ("ФИО", "Лосев Фёдор Ильич"), ("Класс", "7Б"), ("Инвентарный номер", "1001"), ("Дата выдачи", "02.09.2026"),
            ("Вернуть до", "31.05.2027"),
        ]
    ) { table, context, tx, outbox in
        let today = try Directory.zone(of: context.school, in: tx).day(of: context.now)
        let counter = LibraryCounter(
            school: context.school, librarian: context.viewer.personID, today: today, now: context.now, outbox: outbox)
        var report = try ImportLoans(counter: counter, table: NamedRows(table)).run(in: tx) { context.done.add(1) }
        report.account.add(CardList.namesBesideNumbers(in: NamedRows(table)))
        return ListOutcome(
            [.init("books lent", report.lent), .init("as before", report.unchanged)], isNews: report.lent > 0, bad: report.bad,
            account: report.account, stored: report.stored)
    }
}
