import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// The tables of a school's export. Long ones are read and written in pieces, so memory does not grow with the school's past.
struct ExportedTables {
    static let cardColumns: [String] = ["Код человека", "ФИО", "Класс", "Номер карты", "Вид", "Состояние", "Действует до"]
    static let copyColumns: [String] = [
        "Код экземпляра", "Инвентарный номер", "Название", "Автор", "Вид", "Год", "ISBN", "Предмет", "Классы", "Списан",
    ]
    static let loanColumns: [String] = [
        "Код человека", "ФИО", "Код экземпляра", "Инвентарный номер", "Название", "Выдана", "Вернуть до", "Возвращена", "Утеряна",
    ]
    static let passageColumns: [String] = ["Дата", "Время", "Код человека", "ФИО", "Класс", "Направление", "Место", "Исправлен"]

    private static let loansAtOnce = 20_000
    private static let daysAtOnce = 31

    let school: SchoolRecord
    let visit: Visit

    /// Returns the range of school years for which passages are stored; nil without any.
    func yearsOfPassages(in tx: borrowing Transaction) throws -> ClosedRange<Int>? {
        let days = try tx.first("select min(day), max(day) from passage where school_id = \(school.id)", as: Day?.self, Day?.self)
        guard let first = days?.0, let last = days?.1 else { return nil }
        return SchoolYear.administrative(on: first).number...SchoolYear.administrative(on: max(first, last)).number
    }

    func write(passagesOf year: SchoolYear, to zip: ZipWriter, in tx: borrowing Transaction) throws {
        let cards: ExportTable = try cards(in: tx)
        for file in [cards.csv, try cards.xlsx()] { try zip.add(file.name, file.content) }
        try zip.add("catalogue.csv", catalogue(in: tx).data)
        try loans(to: zip, in: tx)
        try passages(of: year, to: zip, in: tx)
    }

    private func cards(in tx: borrowing Transaction) throws -> ExportTable {
        let cards = try Admission.cards(of: school.id, in: tx)
        let holders = try Reader.these(Array(Set(cards.map(\.personID))), at: school.id, in: tx)
        let rows = cards.map { card -> [String] in
            let holder = holders[card.personID]
            return [
                card.personID.text, holder?.name?.full ?? "", holder?.className?.compact ?? "", card.written ?? card.number.text,
                visit.tr(card.kind.english), visit.tr(card.status.english), card.validUntil?.iso ?? "",
            ]
        }
        let ordered: [[String]] = rows.sorted { $0.dropFirst().lexicographicallyPrecedes($1.dropFirst()) }
        return ExportTable("cards", columns: Self.cardColumns, rows: ordered)
    }

    private func catalogue(in tx: borrowing Transaction) throws -> CSV {
        let kinds: [BookFacts.Kind: String] = [.textbook: "учебник", .fiction: "художественная", .other: "другая"]
        let rows = try tx.records(
            """
            select c.id, c.number, c.ended_on, b.title, b.author, b.kind, b.year, b.isbn, b.subject, b.from_grade, b.to_grade
            from library_book b left join library_copy c on c.book_id = b.id
            where b.school_id = \(school.id) order by b.title, b.id, length(c.number), c.number, c.id
            """
        ) { row -> [String] in
            func text(_ column: String?) -> String { column ?? "" }
            let copy = try row["id", as: UUID?.self]
            let ended = try row["ended_on", as: Day?.self]
            let year = try row["year", as: Int?.self]
            let grades = try Grades(row["from_grade", as: Int?.self] ?? 0, row["to_grade", as: Int?.self] ?? 0)
            let kind = try BookFacts.Kind(rawValue: row["kind"]) ?? .other
            return try [
                text(copy?.text), text(row["number"]), text(row["title"]), text(row["author"]), text(kinds[kind]), text(year?.description),
                text(row["isbn"]), text(row["subject"]), text(grades?.text), text(ended?.iso),
            ]
        }
        return CSV(.spreadsheet, columns: Self.copyColumns, rows: rows)
    }

    private struct Lent {
        let id: UUID
        let person: UUID
        let cells: [String]
    }

    private func loans(to zip: ZipWriter, in tx: borrowing Transaction) throws {
        var csv = CSV(.spreadsheet, columns: Self.loanColumns)
        let file = try zip.add("loans.csv", csv.take())
        var after: UUID?
        repeat {
            let loans = try tx.records(
                """
                select l.id, l.person_id, l.copy_id, c.number, b.title, l.lent_on, l.due_on, l.returned_on, l.is_lost
                from library_loan l join library_book b on b.id = l.book_id and b.school_id = l.school_id
                join library_copy c on c.id = l.copy_id
                where l.school_id = \(school.id) and (\(after)::uuid is null or l.id > \(after)::uuid) order by l.id limit \(Self.loansAtOnce)
                """
            ) { row -> Lent in
                let days: [Day?] = try [row["lent_on", as: Day.self], row["due_on", as: Day.self], row["returned_on", as: Day?.self]]
                let book: [String] = try [row["copy_id", as: UUID.self].text, row["number", as: String?.self] ?? "", row["title"]]
                let loss: String = try row["is_lost", as: Bool.self] ? "да" : ""
                return try Lent(id: row["id"], person: row["person_id"], cells: book + days.map { $0?.iso ?? "" } + [loss])
            }
            let people = try Directory.people(Array(Set(loans.map(\.person))), in: tx)
            for loan in loans { csv.add([loan.person.text, people[loan.person]?.name.full ?? ""] + loan.cells) }
            try zip.append(csv.take(), to: file)
            after = loans.count == Self.loansAtOnce ? loans.last?.id : nil
        } while after != nil
    }

    private func passages(of year: SchoolYear, to zip: ZipWriter, in tx: borrowing Transaction) throws {
        var csv = CSV(.spreadsheet, columns: Self.passageColumns)
        let file = try zip.add("passages-\(year.inFileNames).csv", csv.take())
        let passed = try tx.rows(
            """
            select distinct person_id from passage
            where school_id = \(school.id) and day between \(year.administrativeStart) and \(year.administrativeEnd)
            """,
            as: UUID.self)
        guard !passed.isEmpty else { return }
        let people = try Directory.people(passed, in: tx)
        let stays = try Directory.stays(ofPupils: passed, in: tx).filter { $0.schoolID == school.id }
        let classes = Dictionary(try Directory.classes(stays.map(\.classID), in: tx).map { ($0.id, $0.name.compact) }) { $1 }
        let byPupil = Dictionary(grouping: stays, by: \.personID)
        let directions: [String: String] = ["entered": "вход", "left": "выход"]
        for first in stride(from: year.administrativeStart, through: year.administrativeEnd, by: Self.daysAtOnce) {
            let last = min(first + (Self.daysAtOnce - 1), year.administrativeEnd)
            let rows = try tx.records(
                """
                select p.day, p.occurred_at, p.person_id, p.direction, p.is_corrected, p.is_time_unknown, d.place
                from passage p join device d on d.id = p.device_id
                where p.school_id = \(school.id) and p.day between \(first) and \(last) order by p.occurred_at, p.id
                """
            ) { row -> [String] in
                let day = try row["day", as: Day.self]
                let person = try row["person_id", as: UUID.self]
                let home: String? = byPupil[person]?.first { $0.includes(day) }.flatMap { classes[$0.classID] }
                let moment: Date = try row["occurred_at"]
                let time: String = try row["is_time_unknown", as: Bool.self] ? "" : school.zone.timeOfDay(of: moment).iso
                let direction: String = try directions[row["direction", as: String.self]] ?? ""
                let correction: String = try row["is_corrected", as: Bool.self] ? "да" : ""
                return try [
                    day.iso, time, person.text, people[person]?.name.full ?? "", home ?? "", direction, row["place"], correction,
                ]
            }
            for row in rows { csv.add(row) }
            try zip.append(csv.take(), to: file)
        }
    }
}

extension SchoolYear {
    /// The year as the export writes it: `2026-2027`.
    var inFileNames: String { "\(number)-\(number + 1)" }
}
