import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// The names and birthdays of the people in a report, with which its cells are rendered for paper and page.
struct ReportNames: Sendable {
    private let pupils: [UUID: String]
    private let staff: [UUID: String]
    private let birthdays: [UUID: Day]
    private let links: StaffLinks?
    private let teachers: TeacherLinks?

    /// - Parameters:
    ///   - visit: the request for a page, on which names are links; nil for a file.
    ///   - school: the school whose teachers' pages are linked.
    init(of parts: [ReportPart], for visit: Visit? = nil, at school: UUID? = nil, in tx: borrowing Transaction) throws {
        var pupils = Set<UUID>()
        var staff = Set(parts.flatMap(\.signatures).compactMap(\.person))
        var born = Set<UUID>()
        var linked: [UUID] = []
        for part in parts {
            for cell in part.figures.map(\.cell) + part.tables.flatMap(\.rows).flatMap(\.cells) {
                if let pupil = cell.pupilID { pupils.insert(pupil) }
                if let pupil = cell.birthdayOf { born.insert(pupil) }
                staff.formUnion(cell.staffIDs ?? [])
                if let teacher = cell.soleTeacher { linked.append(teacher) }
            }
        }
        let isNaming: Bool = !pupils.isEmpty || !linked.isEmpty
        if let visit, isNaming { links = try StaffLinks(visit, pupils: pupils.sorted(), in: tx) } else { links = nil }
        if let links, let school { teachers = try TeacherLinks(linked, at: school, links, in: tx) } else { teachers = nil }
        self.pupils = Dictionary(try Directory.children(pupils.sorted(), in: tx).map { ($0.id, $0.listedName) }, uniquingKeysWith: { $1 })
        self.staff = try Directory.people(staff.sorted(), in: tx).mapValues(\.name.initials)
        birthdays = born.isEmpty ? [:] : try Birthdays.of(born.sorted(), in: tx)
    }

    /// Returns the pupils sorted by surname.
    static func sorted(_ pupils: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try Directory.childrenBySurname(pupils.sorted(), in: tx).map(\.id)
    }

    /// Teachers by name; those whose name is gone come last.
    static func sorted(staff: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        let people = try Directory.people(staff.sorted(), in: tx)
        return staff.sortedByName { NameOrder(people[$0]?.name, id: $0) }
    }

    func value(of cell: ReportCell) -> TableCell {
        if let number = cell.whole { return .number(number) }
        if let hundredths = cell.fraction { return .hundredths(hundredths) }
        if let day = cell.date ?? cell.birthdayOf.flatMap({ birthdays[$0] }) { return .day(day) }
        if let pupil = cell.pupilID { return .text(pupils[pupil] ?? KeptBook.nobody) }
        if let people = cell.staffIDs {
            return .text(people.map { staff[$0] ?? KeptBook.nobody }.sortedByName().joined(separator: ", "))
        }
        return cell.words.map { .text($0) } ?? .empty
    }

    /// Returns the cell's value with its link and its colour.
    func shown(_ cell: ReportCell) -> TableCell {
        let birthday = cell.birthdayOf.flatMap { birthdays[$0] }
        let profile: String? = cell.pupilID.flatMap { links?.pupil($0) } ?? cell.soleTeacher.flatMap { teachers?[$0] }
        return value(of: cell)
            .onPage(
                address: cell.address ?? profile, text: birthday?.withYear,
                isAlarming: cell.isAlarming == true)
    }

    /// Converts a report's parts for printing, with `notices` on the first sheet.
    func paperParts(_ parts: [ReportPart], notices: [String], entry: String? = nil) -> [Paper.Part] {
        (parts.isEmpty ? [ReportPart()] : parts).enumerated().map { place, part in
            var blocks: [Paper.Block] = place == 0 ? notices.map { .notice($0) } : []
            blocks += self.blocks(of: part.figures)
            for table in part.tables where !table.rows.isEmpty {
                if !table.title.isEmpty { blocks.append(.heading(table.title)) }
                let name = [part.title, table.title].filter { !$0.isEmpty }.joined(separator: " ")
                blocks.append(.table(shown(table, name: name.isEmpty ? nil : name)))
            }
            blocks += part.notes.map { .text($0) }
            return Paper.Part(
                part.title, entry: place == 0 ? entry : nil, orientation: part.isLandscape ? .landscape : .portrait, blocks: blocks,
                signatures: part.signatures.map { Paper.Signature($0.role, name: $0.person.flatMap { staff[$0] } ?? "") })
        }
    }

    /// Returns the figures as printed blocks: one line each for up to nine, else a table of three columns.
    private func blocks(of figures: [ReportFigure]) -> [Paper.Block] {
        let facts = figures.map { figure -> (title: String, value: TableCell) in
            let shown = value(of: figure.cell)
            return (figure.cell.isPercent == true ? figure.title + ", %" : figure.title, shown == .empty ? .text("—") : shown)
        }
        guard facts.count > 9 else { return facts.map { .fact($0.title, $0.value) } }
        let height = (facts.count + 2) / 3
        let rows = (0..<height).map { row in
            let across = stride(from: row, to: facts.count, by: height)
            return TableRow(across.flatMap { index -> [TableCell] in [.text(facts[index].title), facts[index].value] })
        }
        let columns = (0..<6).map { TableColumn("", $0 % 2 == 0 ? .text : .figure) }
        return [.table(DataTable(columns: columns, rows: rows))]
    }

    /// Returns the table that page and files show: with names, and with the rows' numbers first if it is numbered.
    func shown(_ table: ReportTable, name: String? = nil) -> DataTable {
        let rows = zip(table.rows, table.numbers).map { row, number in
            let first: [TableCell] = table.isNumbered ? [number.map { .number($0) } ?? .empty] : []
            return TableRow(first + row.cells.map { shown($0) }, row.isTotal ? .total : .plain)
        }
        return DataTable(
            name: name, columns: (table.isNumbered ? [TableColumn("№", .figure)] : []) + table.columns, rows: rows,
            repeatedColumns: table.isNumbered ? 2 : 1)
    }
}

extension ReportCell {
    /// The one teacher whom the cell names, if it leads nowhere else. A cell has one address, so several names stay plain.
    fileprivate var soleTeacher: UUID? { address == nil && staffIDs?.count == 1 ? staffIDs?.first : nil }
}

extension ReportTable {
    /// For each row its number. Further rows of one pupil have none, and neither has a total.
    fileprivate var numbers: [Int?] {
        var count = 0
        var last: UUID? = nil
        return rows.map { row in
            let pupil = row.cells.first?.pupilID
            defer { last = pupil }
            guard isNumbered, pupil == nil ? !row.isTotal : pupil != last else { return nil }
            count += 1
            return count
        }
    }
}
