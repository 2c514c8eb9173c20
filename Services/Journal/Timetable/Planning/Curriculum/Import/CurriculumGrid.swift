import Foundation
import Kernel
import Lists
import Tables

/// Turns the file's table of subjects by classes into a list, and asks what the file leaves open.
struct CurriculumGrid {
    private static let maximumCells: Int = 20_000
    private static let maximumQuestions: Int = 40

    private let answers: [String: String]
    private var rows: [Sheet.Row] = [
        Sheet.Row(number: 0, cells: ["Класс", "Предмет", "Часы", "Учитель", "Подгруппа", "Кабинеты", "Часть плана"])
    ]
    /// The rows of unnamed hours. They end the list, since a subject below such a row would name them.
    private var remainders: [Sheet.Row] = []
    private var questions: [ListQuestion] = []
    private var account: CellAccount

    /// Returns the list that a file's table makes; nil if the file has no such table.
    static func list(of file: TableFile, answers: [String: String]) throws -> ListDoor.Converted? {
        let sheets: [Sheet] = try file.grids()
        let all: [HoursTable] = try HoursTable.all(in: sheets, isDocument: [.docx, .odt].contains(file.form))
        guard all.reduce(0, { $0 + $1.rows.count * $1.header.columns.count }) <= maximumCells * 5 else { throw CurriculumList.tooLong }
        let weekly: [HoursTable] = all.filter { !$0.weeklyColumns.isEmpty }
        let sound: [HoursTable] = weekly.filter { !$0.isDoubtful }
        if sound.isEmpty, all.isEmpty || (try? Table(file, as: [CurriculumList.kind])) != nil { return nil }
        guard !weekly.isEmpty else {
            throw FileRefused(Sentence("No table of this file has weekly hours. The hours of a year are not read."))
        }
        var grid: CurriculumGrid = CurriculumGrid(answers: answers, account: file.accountOfGrids)
        let chosen: [HoursTable] = grid.choose(among: sound.isEmpty ? weekly : sound, isDoubted: sound.isEmpty)
        var damage: [(row: Int, why: Sentence)] = []
        for (place, sheet) in sheets.enumerated() {
            var others: Set<Int> = []
            var used: Set<Sheet.Place> = []
            for table in all where table.sheet == place {
                if chosen.contains(where: { $0.id == table.id }) {
                    used.formUnion(try grid.read(table))
                    continue
                }
                others.formUnion(table.headerRows.map(\.number) + table.rows.map(\.written.number))
                let isWeekly: Bool = (sound.isEmpty ? weekly : sound).contains { $0.id == table.id }
                grid.account.skip(
                    Self.title(of: table), cells: table.headerRows.flatMap(\.cells),
                    why: isWeekly ? Sentence("Another table is read.") : Sentence("It does not hold weekly hours."))
            }
            if !used.isEmpty {
                damage += sheet.damage
                grid.account.skipRest(
                    of: sheet.without(rows: others), used: used, why: Sentence("It is not the hours of a subject in a class."))
            } else if others.isEmpty, !all.contains(where: { $0.furtherSheets.contains(place) }) {
                grid.account.skip(sheet, why: Sentence("It has no header of this list."))
            }
        }
        grid.account.guess(Sentence("The table is read as subjects by classes, with weekly hours in its cells."))
        return ListDoor.Converted(
            TableFile(file, rows: grid.rows + grid.remainders, damage: damage, leftOut: grid.account), questions: grid.questions)
    }

    private static func title(of table: HoursTable) -> Sentence {
        let classes: String = table.header.columns.map(\.name).withoutRepeats.joined(separator: ", ")
        guard !table.caption.isEmpty else { return Sentence("The table from row %@ (classes %@)", "\(table.line)", classes) }
        return Sentence("«%@» from row %@ (classes %@)", String(table.caption.prefix(80)), "\(table.line)", classes)
    }

    /// Returns the table that is meant. Several are read only if no two give the same kind of hours to one class.
    private mutating func choose(among tables: [HoursTable], isDoubted: Bool) -> [HoursTable] {
        guard tables.count > 1 || isDoubted else { return tables }
        let ranks: [Int] = tables.map(\.likelihood)
        let best: [HoursTable] = tables.indices.sorted { (ranks[$1], $0) < (ranks[$0], $1) }.prefix(Self.maximumQuestions).map {
            tables[$0]
        }
        var choices: [ListQuestion.Choice] = best.map { .init($0.id, Self.title(of: $0)) }
        let fitTogether: Bool = best.allSatisfy { one in !best.contains { $0.id != one.id && $0.competes(with: one) } }
        if fitTogether, best.count == tables.count, !isDoubted { choices.insert(.init("all", Sentence("All these tables")), at: 0) }
        var label: Sentence = Sentence("The file has several tables of weekly hours. Which is meant?")
        if isDoubted {
            label = Sentence("No table looks like weekly hours. Choose one if it holds them all the same.")
        } else if !fitTogether, best.contains(where: { $0.header.columns.contains { Int($0.name) != nil } }) {
            label = Sentence(
                "Which table is meant? A grade's hours go to all its classes. For profiles, write «10А» in the header and load each table."
            )
        }
        let question: ListQuestion = ListQuestion(
            "table", label, among: choices, proposed: isDoubted ? nil : choices[0].value, answers: answers)
        questions.append(question)
        return question.value == "all" ? tables : [best.first { $0.id == question.value } ?? best[0]]
    }

    /// Returns the cells that it has used.
    private mutating func read(_ table: HoursTable) throws -> [Sheet.Place] {
        let header: HoursHeader = table.header
        let columns: HoursColumns = HoursColumns(of: table, answers: answers)
        let sources: [HoursColumns.Source] = columns.sources
        questions += columns.questions
        var sums: [HoursSums] = sources.map { HoursSums(of: $0.name) }
        var used: [Sheet.Place] = table.headerRows.flatMap { row in row.cells.indices.map { Sheet.Place(row: row.number, column: $0) } }
        let usedColumns: [Int] = [header.subject] + header.places.values + header.redundant + sources.flatMap { $0.columns.map(\.index) }
        var teacher: String = ""
        var isExtracurricular: Bool = table.isExtracurricular
        var isBelowTotal: Bool = false
        var subjectRows: [HoursTable.Row] = []
        for row in table.rows {
            let line: Int = row.written.number
            let title: String = table.title(of: row)
            var cells: [[HoursCell]] = sources.map { Self.cells(of: row, from: $0, header, isSharing: false) }
            let label: HoursLabel = Self.label(of: row, in: table, cells: cells, sums: sums, isBelowTotal: isBelowTotal)
            let isNamed: Bool = row.spread[header.subject].contains(where: \.isLetter)
            let ownTeacher: String = header.places["teacher"].flatMap { $0 < header.subject ? row.written[$0] : nil } ?? ""
            let isInExtraArea: Bool = (0..<header.subject).contains { row.written[$0].folded.contains("внеуроч") }
            if [.total, .note, .obligatory, .ownPart].contains(label) || !ownTeacher.isEmpty {
                isExtracurricular = table.isExtracurricular
            }
            isExtracurricular = isExtracurricular || label == .extracurricular || isInExtraArea
            guard label == .subject else {
                isBelowTotal = isBelowTotal || label == .total
                let kind: HoursLabel = label == .unnamed && isExtracurricular ? .extracurricular : label
                for place in sums.indices { sums[place].pass(kind, hours: Self.figures(of: cells[place]), line: line) }
                if label != .note { used += usedColumns.map { Sheet.Place(row: line, column: $0) } }
                continue
            }
            let shared: [[HoursCell]] = sources.map { Self.cells(of: row, from: $0, header, isSharing: true) }
            if !isNamed, cells.joined().contains(where: { $0.perPupil > 0 }) {
                guard try isWanted(row, of: table, title: title, cells: cells, isMerged: false) else { continue }
            } else if !isNamed || cells.joined().count > 0 && cells.joined().allSatisfy({ $0.perPupil > 20 }) && !Self.isUsual(title) {
                if isNamed { _ = try isWanted(row, of: table, title: "", cells: cells, isMerged: false) }
                for place in sums.indices { sums[place].beginSection() }
                continue
            } else if !row.written[header.subject].isEmpty, shared.joined().count > cells.joined().count,
                try isWanted(row, of: table, title: title, cells: shared, isMerged: true)
            {
                cells = shared
            }
            var values: [String: String] = header.places.mapValues { row.spread[$0] }
            values["subject"] = title
            values["part"] = isExtracurricular ? "Внеурочная деятельность" : ""
            if let column = header.places["teacher"], column < header.subject {
                if !row.spread[column].isEmpty { teacher = row.spread[column] }
                if row.spread[column].isEmpty, !teacher.isEmpty { account.guess(CurriculumList.teacherAbove) }
                values["teacher"] = teacher
            }
            for place in sources.indices {
                if cells.allSatisfy(\.isEmpty) { sums[place].beginSection() }
                for cell in cells[place] {
                    add(cell, of: sources[place].name, values, line: line)
                    sums[place].add(cell.hours, of: title.foldedLine, group: values["group"] ?? "")
                }
            }
            used += usedColumns.map { Sheet.Place(row: line, column: $0) }
            subjectRows.append(row)
            guard rows.count <= Self.maximumCells else { throw CurriculumList.tooLong }
        }
        finish(table, sources, sums, subjectRows)
        let skipped: Set<Int> = skipColumns(of: table, besides: Set(usedColumns), in: subjectRows)
        let lines: Set<Int> = Set(used.map(\.row))
        for row in table.rows.map(\.written) where lines.contains(row.number) {
            used += row.cells.indices.filter(skipped.contains).map { Sheet.Place(row: row.number, column: $0) }
        }
        return used
    }

    /// Reports each column that is not read once, so that the rows of its cells do not seem unused. Returns those columns.
    private mutating func skipColumns(of table: HoursTable, besides read: Set<Int>, in rows: [HoursTable.Row]) -> Set<Int> {
        var values: [Int: [String]] = [:]
        for row in rows {
            for (index, cell) in row.written.cells.enumerated() where !cell.isEmpty && !read.contains(index) {
                guard !row.merges.contains(where: { $0.columns.contains(index) && read.contains(where: $0.columns.contains) }) else {
                    continue
                }
                values[index, default: []].append(cell)
            }
        }
        let weekly: [Int] = table.weeklyColumns.map(\.index)
        for (index, cells) in values.sorted(by: { $0.key < $1.key }) {
            let title: String = table.headerRows.map { $0[index] }.filter { !$0.isEmpty }.withoutRepeats.joined(separator: ", ")
            account.skip(
                Sentence("Column %@", Sheet.letters(ofColumn: index) + (title.isEmpty ? "" : " («\(title.prefix(100))»)")),
                cells: cells.prefix(3),
                why: weekly.contains(index)
                    ? Sentence("Another column of this grade is read.") : Sentence("This column is not read as a class's weekly hours."))
        }
        return Set(values.keys)
    }

    private mutating func finish(
        _ table: HoursTable, _ sources: [HoursColumns.Source], _ unfinished: [HoursSums], _ subjectRows: [HoursTable.Row]
    ) {
        var differences: [HoursDifference] = []
        for case (let source, var sums) in zip(sources, unfinished) {
            sums.endPart()
            differences += sums.differences
            guard sums.remainder > 0 else { continue }
            let cells: [String] = [source.name, HoursLabel.remainder, HoursCell.text(sums.remainder), "", "", "", ""]
            remainders.append(Sheet.Row(number: table.rows.last?.written.number ?? table.line, cells: cells))
        }
        differences += HoursDifference.inRows(subjectRows, of: table)
        HoursDifference.note(differences, in: &account)
        if let question = HoursDifference.question(about: differences, of: table.id, answers: answers) { questions.append(question) }
    }

    /// Returns what a row is, by its title or else by its figures.
    private static func label(
        of row: HoursTable.Row, in table: HoursTable, cells: [[HoursCell]], sums: [HoursSums], isBelowTotal: Bool
    ) -> HoursLabel {
        let title: String = table.title(of: row)
        let label: HoursLabel = HoursLabel(title)
        let teachers: [String] = cells.joined().map(\.teachers) + [table.header.places["teacher"].map { row.spread[$0] } ?? ""]
        if label == .unnamed, teachers.contains(where: { !$0.isEmpty && $0 != title }) { return .subject }
        let stated: [(sum: HoursSums, hours: [Double])] = zip(sums, cells).map { ($0, figures(of: $1)) }.filter { !$0.1.isEmpty }
        guard label == .subject, !stated.isEmpty, !isUsual(title) else { return label }
        if let teacher = table.header.places["teacher"], HoursLabel(row.spread[teacher]) == .total { return .total }
        let numbers: [Int?] = row.written.cells.filter { !$0.isEmpty }.map { Int($0) }
        if title.isEmpty, numbers.count > 2, numbers == (1...numbers.count).map({ Int?.some($0) }) { return .note }
        let isLarge: Bool = stated.allSatisfy { $0.hours.allSatisfy { $0 > Double(CurriculumItem.maximumHours) } }
        if title.isEmpty || isLarge, stated.allSatisfy({ $0.hours.contains(where: $0.sum.agrees) }) { return .total }
        return isLarge && isBelowTotal ? .note : .subject
    }

    private static func isUsual(_ title: String) -> Bool { usual.contains(title.foldedLine) }

    private static let usual: Set<String> = Set(Kernel.SchoolSubjects.usual.map(\.foldedLine))

    /// Returns the figures of a row that is no subject. Those of several columns add up.
    private static func figures(of cells: [HoursCell]) -> [Double] {
        cells.count > 1 ? [cells.reduce(0) { $0 + $1.perPupil }] : cells.first?.hours ?? []
    }

    /// Returns a class's cells in a row. A merged cell counts once for each class that it covers.
    ///
    /// - Parameter isSharing: whether a cell that begins in a row above counts too.
    private static func cells(of row: HoursTable.Row, from source: HoursColumns.Source, _ header: HoursHeader, isSharing: Bool)
        -> [HoursCell]
    {
        var counted: Set<Sheet.Merge> = []
        return source.columns.compactMap { column in
            guard let merge = row.merges.first(where: { $0.columns.contains(column.index) }) else {
                return HoursCell(row.written[column.index])
            }
            guard merge.columns.lowerBound > header.subject, isSharing || merge.rows.lowerBound == row.written.number,
                counted.insert(merge).inserted
            else { return nil }
            return HoursCell(row.spread[column.index])
        }
    }

    /// Asks about a row whose hours would be left out, and returns whether the answer is to read them.
    ///
    /// - Parameter title: the subject that they would get; empty if they can only be left out.
    private mutating func isWanted(
        _ row: HoursTable.Row, of table: HoursTable, title: String, cells: [[HoursCell]], isMerged: Bool
    ) throws -> Bool {
        guard questions.count < Self.maximumQuestions else {
            throw FileRefused(
                Sentence("Too many rows have hours that cannot be given to a subject. Give each subject a row with its hours."))
        }
        let line: String = "\(row.written.number)"
        let excerpt: String = String(([table.title(of: row)] + cells.joined().map(\.text)).joined(separator: " ").prefix(100))
        let label: Sentence =
            isMerged
            ? Sentence("Row %@ (%@) shares its hours with the row above.", line, excerpt)
            : Sentence("Row %@ (%@) has figures that are not read as a subject's hours.", line, excerpt)
        let read: [ListQuestion.Choice] = title.isEmpty ? [] : [.init("read", Sentence("Give «%@» these hours", String(title.prefix(80))))]
        let question: ListQuestion = ListQuestion(
            "row \(table.id) \(line)", label, among: [.init("skip", Sentence("Leave these hours out"))] + read, answers: answers)
        questions.append(question)
        return question.answer == "read"
    }

    private mutating func add(_ cell: HoursCell, of schoolClass: String, _ values: [String: String], line: Int) {
        if cell.hasYear { account.guess(Sentence("A cell such as «3/102» is read as the hours of a week and of a year.")) }
        if cell.hours.count > 1 { account.guess(Sentence("A cell such as «3/3» is read as the hours of each subgroup.")) }
        let hours: [String] = cell.hours.isEmpty ? [cell.text] : cell.hours.map(HoursCell.text)
        let teachers: [String] = (cell.teachers.isEmpty ? values["teacher"] ?? "" : cell.teachers).components(separatedBy: "/")
        for (place, own) in hours.enumerated() {
            let teacher: String = teachers.count == hours.count ? teachers[place] : teachers.joined(separator: "/")
            let group: String = hours.count > 1 ? "\(place + 1)" : values["group"] ?? ""
            let cells: [String?] = [schoolClass, values["subject"], own, teacher, group, values["rooms"], values["part"]]
            rows.append(Sheet.Row(number: line, cells: cells.map { $0 ?? "" }))
        }
    }
}
