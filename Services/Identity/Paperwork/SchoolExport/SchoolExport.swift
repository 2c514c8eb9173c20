import Directory
import Events
import Foundation
import Kernel
import Lists
import Paper
import Postgres
import Spreadsheet
import Tables
import Web

/// Identity's part of a school's data, for its head to take away (EX-3).
///
/// The lists of people have the columns that the importer reads. Contacts are those of the school's own lists (ID-11), and adults whom a
/// family let in are its own business (ID-30).
struct SchoolExport: Sendable {
    let school: UUID
    let visit: Visit

    static func add(to book: inout RouteBook, _ cabinet: Cabinet) {
        book.file("/identity/schools/{school}/export.zip", .exportSchool, about: .school(parameter: "school"), holding: .schoolData) {
            visit in
            let export = SchoolExport(school: try visit.uuid("school"), visit: visit)
            let name = "identity-\(visit.today.iso)"
            let bytes = try await ZipWriter.zip(try await cabinet.database.read { try export.files(in: $0) })
            return .zipFile(bytes, name: name)
        }
    }

    func files(in tx: borrowing Transaction) throws -> [(String, Data)] {
        let classes = try ListedClass.of(school, in: tx).map { [$0.name.compact] }
        let book = try BookEntry.all(of: school, in: tx).map { $0.cells(visit).map(Self.text) }
        let records = SchoolRecords(school: school, zone: try Directory.zone(of: school, in: tx))
        let owners: ExportTable = try records.owners(in: tx)
        let papers: [ExportTable] = try records.papers(in: tx) + [records.buildings(in: tx)]
        let withNumbers: [ExportTable] = try [
            pupils(in: tx), guardians(ofLeavers: false, in: tx), guardians(ofLeavers: true, in: tx), staff(in: tx),
            owners,
        ]
        let others: [ExportTable] = [
            ExportTable("classes", columns: ["class"], rows: classes), try orders(in: tx),
            ExportTable("alphabetical-book", columns: BookEntry.titles(visit), rows: book),
        ]
        let readme: String = Self.readme(entries: ([owners] + papers).map(\.entry).joined())
        let files: [(name: String, content: Data)] =
            try (withNumbers + others + papers).map(\.csv) + withNumbers.map { try $0.xlsx() }
        return [("README.txt", Data(readme.utf8))] + files.map { ($0.name, $0.content) }
    }

    private func pupils(in tx: borrowing Transaction) throws -> ExportTable {
        let rows = try tx.records(
            """
            select k.grade, k.letter, p.roster_number, p.surname, p.given_name, p.patronymic, p.gender, p.birth_on
            from pupil u join person p on p.id = u.person_id join \(SQL.classes(of: school)) k on k.id = u.class_id
            where u.school_id = \(school) and not u.ended order by k.grade, k.letter, \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in
            try [row.className().compact, Self.number(row["roster_number"])] + Self.person(row) + [Self.text(day: row["birth_on"])]
        }
        return ExportTable(
            "pupils", columns: ["class", "pupil_number"] + Self.personColumns + ["birth_date"], rows: rows)
    }

    private func guardians(ofLeavers: Bool, in tx: borrowing Transaction) throws -> ExportTable {
        let rows = try tx.records(
            """
            select c.roster_number as pupil_number, concat_ws(' ', c.surname, c.given_name, c.patronymic) as pupil_name, k.grade, k.letter,
                \(ListNumbers.number(at: [school])) as roster_number,
                g.relation, p.surname, p.given_name, p.patronymic, p.gender, \(RosterContact.listed) as roster_line
            from (
                select c.id, c.roster_number, c.surname, c.given_name, c.patronymic, u.class_id
                from pupil u join person c on c.id = u.person_id
                where u.school_id = \(school) and u.ended = \(ofLeavers) and (u.ended or (u.class_id is not null and not c.ended))
                offset 0) c
                left join \(SQL.classes(of: school)) k on k.id = coalesce(
                    c.class_id, (select class_id from past_class where person_id = c.id order by until_on desc limit 1))
                join guardianship g on g.child_id = c.id join person p on p.id = g.guardian_id
            where not g.ended and not p.ended and g.source <> 'family' and coalesce(g.until_on >= \(visit.today), true)
            order by k.grade, k.letter, \(SQL.nameOrder(of: "c")), c.id,
                g.is_primary desc, \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in
            let child: [String] = try [
                Self.number(row["pupil_number"]), row["pupil_name"], row.optionalClassName()?.compact ?? "",
            ]
            let own: [String] = try [Self.number(row["roster_number"]), row["relation", as: String?.self] ?? ""]
            return try child + own + Self.person(row) + Self.contact(row["roster_line"])
        }
        let columns = ["pupil_number", "pupil_name", "class", "guardian_number", "relation"] + Self.personColumns + ["phone", "email"]
        return ExportTable(ofLeavers ? "leavers-guardians" : "guardians", columns: columns, rows: rows)
    }

    private func staff(in tx: borrowing Transaction) throws -> ExportTable {
        let rows = try tx.records(
            """
            select \(ListNumbers.number(at: [school])) as roster_number,
                p.surname, p.given_name, p.patronymic, p.gender, r.role, k.grade, k.letter, r.subject, p.room,
                \(RosterContact.listed) as roster_line
            from role_held r join person p on p.id = r.person_id left join class k on k.id = r.class_id
            where r.school_id = \(school) and not r.ended and not p.ended
            order by \(SQL.nameOrder(of: "p")), p.id, r.role, r.subject, k.grade, k.letter
            """
        ) { row in
            let work: [String?] = try [row["role"], row.optionalClassName()?.compact, row["subject"], row["room"]]
            let number: [String] = try [Self.number(row["roster_number"])]
            return try number + Self.person(row) + work.map { $0 ?? "" } + Self.contact(row["roster_line"])
        }
        let columns = ["staff_number"] + Self.personColumns + ["role", "class", "subject", "room", "phone", "email"]
        return ExportTable("staff", columns: columns, rows: rows)
    }

    private func orders(in tx: borrowing Transaction) throws -> ExportTable {
        let columns = [
            visit.tr("Number of the order"), visit.tr("Date of the order"), visit.tr("Kind of order"), visit.tr("Takes effect on"),
            visit.tr("Personal file"), visit.tr("Pupil"), visit.tr("Born"), visit.tr("From the class"), visit.tr("Into the class"),
            visit.tr("Reason"), visit.tr("From or to where"), visit.tr("Number of the council's minutes"), visit.tr("Date of the council"),
            visit.tr("With academic debts"), visit.tr("State"),
        ]
        let rows = try ListedLine.all(of: school, where: "true", in: tx).map { listed -> [String] in
            let line = listed.line
            let cells: [String?] = [
                listed.order?.number, Self.text(day: listed.order?.day), visit.tr(line.kind.title), Self.text(day: line.effectiveOn),
                listed.fileNumber, listed.name.full, Self.text(day: listed.birthDate), listed.from?.compact, listed.to?.compact,
                line.reason.map { visit.tr($0.title) }, line.elsewhere, line.council?.number, Self.text(day: line.council?.day),
                line.isConditional ? visit.tr("yes") : nil, visit.tr(line.state.title),
            ]
            return cells.map { $0 ?? "" }
        }
        return ExportTable("orders", columns: columns, rows: rows)
    }

    private static let personColumns = ["surname", "given_name", "patronymic", "gender"]

    private static func person(_ row: DatabaseRow) throws -> [String] {
        let name = try row.name()
        return [name.surname, name.given, name.patronymic ?? "", try row["gender", as: String.self] == Gender.male.rawValue ? "м" : "ж"]
    }

    /// Returns the number to export; empty for a generated one, which would mean somebody else in another installation.
    private static func number(_ number: String?) -> String { number.flatMap { MadeNumber.isOne($0) ? nil : $0 } ?? "" }

    /// Returns the phone and e-mail cells. Phones begin with «8», since a spreadsheet takes a plus for a formula.
    private static func contact(_ line: String?) -> [String] {
        let contact = RosterContact(fingerprint: line ?? "")
        return [contact.phone.map { PhoneNumber.spaced($0).replacing("+7", with: "8") } ?? "", contact.email ?? ""]
    }

    private static func text(day: Day?) -> String { day.map { CellValue.day.shown($0.iso) } ?? "" }

    private static func text(_ cell: TableCell) -> String {
        switch cell.value {
        case .text(let text): text
        case .day(let day): text(day: day)
        default: ""
        }
    }

    private static func readme(entries: String) -> String {
        """
        Люди школы, приказы и алфавитная книга. Файлы CSV в UTF-8, разделитель — точка с запятой.

        classes.csv: class — класс.
        pupils.csv: нынешние ученики. class — класс, pupil_number — номер в списках школы, surname, given_name, patronymic — ФИО,
          gender — пол, birth_date — дата рождения.
        guardians.csv: родители, по строке на ребёнка. pupil_number, pupil_name, class — ребёнок; guardian_number — номер в списках,
          relation — кем приходится; ФИО и пол; phone, email — телефон и почта.
        leavers-guardians.csv: родители выбывших и выпускников, с теми же столбцами; class — последний класс.
        staff.csv: сотрудники, по строке на роль. staff_number — номер в списках; ФИО и пол; role — роль, class — её класс,
          subject — предмет, room — кабинет; phone, email — телефон и почта.
        orders.csv: все строки приказов, в том числе отменённые и ждущие номера.
        alphabetical-book.csv: алфавитная книга, вместе с выбывшими.
        \(entries)
        \(ExportTable.aboutWorkbooks)
        Файлы classes, pupils, guardians и staff читает страница «Загрузить списки», алфавитную книгу — «Загрузить
        старые номера и адреса». «Код человека» один и тот же во всех выгрузках школы.
        Счёт, родителей, согласия и договоры ученика, который перешёл в другую школу этой же системы,
        выгружает новая школа.
        Номер пуст у тех, кому школа его не давала. Телефоны и почта — только из списков школы: то, что люди вписали сами, не выгружается.
        У человека, который записан в нескольких школах, они могут быть из списков другой школы.
        Логинов, паролей, СНИЛС и ПИН-кодов здесь нет. В файлах персональные данные: храните их так же, как личные дела.

        """
    }
}
