import Foundation
import Kernel
import Tables

/// Turns a row of a plan into lessons: how many they are, and what their cells say.
extension PlanTable {
    /// The number of hours from which a topic gets a warning that it may be a section.
    private static let manyHours = 5

    mutating func lesson(_ row: Sheet.Row, number: PlanWords.Numbers?, merges: [Sheet.Merge]) throws(FileRefused) {
        func isFromAbove(_ role: PlanColumns.Role) -> Bool {
            merges.contains { $0.rows.lowerBound < row.number && $0.columns.lowerBound == columns[role] }
        }
        let above = file.lines.last
        for index in row.cells.indices where !row[index].isEmpty {
            let role = columns.roles.dropFirst(index).first.flatMap(\.self)
            if role == nil || role == .date, unread[index, default: []].count < 3 { unread[index, default: []].append(row[index]) }
        }
        let own = text(.topic, of: row).map { columns == .bare ? Self.withoutNumber($0) : $0 }
        let isSharing: Bool = row.number <= lastSharing
        let left: Int = isSharing && own != nil ? releaseOpenLessons() : 0
        if !cell(.section, of: row).isEmpty { try begin(section: cell(.section, of: row), in: row) }
        guard let topic = own ?? above?.topic else { return skip(row, Sentence("It has no topic.")) }
        var line = PlanLine(section: sections.name, topic: topic)
        line.work = text(.work, of: row, longest: PlanLine.longestWork) ?? (isFromAbove(.work) ? above?.work : nil)
        line.homework = text(.homework, of: row) ?? (isFromAbove(.homework) ? above?.homework : nil)
        line.minutes = minutes(of: row) ?? (isFromAbove(.minutes) ? above?.minutes : nil) ?? line.homework.flatMap(PlanWords.closingMinutes)
        if row.number <= lastOwnRow { return fillOpenLessons(with: line, of: row) }
        if own == nil, open > 0, isSharing || cell(.hours, of: row).isEmpty {
            let taken: Int = min(open, number?.count ?? 1)
            for index in file.lines.indices.suffix(open).prefix(taken) { file.lines[index] = line }
            defer { open -= taken }
            return check(number, count: open, row)
        }
        if isSharing, left == 0 { return join(line, of: row) }
        if isSharing { file.account.guess(Sentence("Hours in a merged cell count once, and its topics share them in their order.")) }
        let shared: Sheet.Merge? = sharedHours(of: row, among: merges)
        let count = isSharing ? left : shared == nil ? hours(of: row, number: number) : PlanWords.hours(cell(.hours, of: row)) ?? 1
        guard count > 0 else { return skip(row, Sentence("It has no hours.")) }
        guard file.lines.count + count <= LessonPlan.longest else { throw PlanFile.tooLong }
        check(number, count: count, row)
        if columns[.hours] != nil, !isSharing, cell(.hours, of: row).isEmpty, count == 1,
            row.cells.count(where: { !$0.isEmpty }) > 1
        {
            withoutHours.append(place(row))
        }
        // A total above this lesson was not the plan's.
        file.totals.whole = nil
        file.lines += Array(repeating: line, count: count)
        if let shared { lastSharing = shared.rows.upperBound }
        // Under merged hours a row keeps the lessons that its own numbers name.
        let sharesNumber: Bool = merges.contains { $0.rows.upperBound > row.number && $0.columns.lowerBound == columns[.number] }
        let numbered: Int = row.number <= lastSharing && !sharesNumber ? number?.count ?? 1 : 1
        open = count - (numbered < count ? numbered : shared == nil ? count : 1)
        if [.work, .control, .practical].allSatisfy({ columns[$0] == nil }), let work = PlanWords.work(inTopic: topic) {
            file.lines[file.lines.count - 1].work = work
            file.account.guess(Sentence("There is no column «Вид работы»: the kinds of work are taken from the topics."))
        }
        // «Контрольные работы: 1» is the last of the topic's lessons.
        var last = file.lines.count
        for (role, kind) in [(PlanColumns.Role.control, WorkKind.control), (.practical, .practical)] {
            guard let written = text(role, of: row, longest: PlanLine.longestWork) else { continue }
            let lessons = PlanWords.hours(written)
            let first = max(file.lines.count - count, last - (lessons ?? 1))
            for index in first..<last where line.work == nil {
                file.lines[index].work = lessons == nil && WorkKind(of: written) != nil ? written : kind.title
            }
            last = first
        }
    }

    /// Returns a cell's text on one line, cut to `longest`; nil for an empty cell, a dash or a spreadsheet error.
    mutating func text(_ role: PlanColumns.Role, of row: Sheet.Row, longest: Int = PlanLine.longestText) -> String? {
        let text = cell(role, of: row).oneLine
        if let fault = Sheet.fault(of: text) {
            file.account.skip(row: row.number, of: name, cells: [text], why: fault)
            return nil
        }
        if text.count > longest {
            file.account.guess(Sentence("A cell of row %@ is cut to %@ characters.", place(row), "\(longest)"))
        }
        return text.allSatisfy { "-–—".contains($0) } ? nil : String(text.prefix(longest)).oneLine
    }

    /// Returns a topic without its leading number: «12. Дроби» gives «Дроби».
    private static func withoutNumber(_ text: String) -> String {
        let rest = text.drop(while: \.isNumber)
        return rest.count < text.count && (rest.hasPrefix(". ") || rest.hasPrefix(") ")) ? String(rest.dropFirst(2)) : text
    }

    private mutating func minutes(of row: Sheet.Row) -> Int? {
        guard let written = text(.minutes, of: row), written != "0" else { return nil }
        let minutes = HomeworkMinutes.read(written)
        if minutes == nil {
            file.account.skip(row: row.number, of: name, cells: [written], why: Sentence("Minutes from 1 to 300, such as 20."))
        }
        return minutes
    }

    /// How many lessons a row is: by its numbers where it has several, else by its hours.
    mutating func hours(of row: Sheet.Row, number: PlanWords.Numbers?) -> Int {
        let written = cell(.hours, of: row)
        let hours = PlanWords.hours(written)
        var count = hours ?? 1
        if let number, let range = number.range, range.count > 1, !number.wasDate || hours == nil && expected.contains(range.lowerBound) {
            count = range.count
            if number.wasDate {
                file.account.guess(
                    Sentence("The number of row %@ has become a date. It is read as lessons %@.", place(row), PlanOffer.text(range)))
            }
        }
        if !written.isEmpty, hours != count {
            file.account.guess(
                Sentence(
                    "Row %@ has «%@» for its hours. Lessons made of it: %@.", place(row), String(written.oneLine.prefix(30)), "\(count)"))
        } else if count >= Self.manyHours {
            file.account.guess(
                Sentence("Row %@ makes %@ lessons with one topic. If it is a section, delete the row.", place(row), "\(count)"))
        }
        return count
    }

    /// Adds a warning where the lesson numbers jump: a row may have been lost in copying.
    private mutating func check(_ number: PlanWords.Numbers?, count: Int, _ row: Sheet.Row) {
        guard let range = number?.range else {
            let written = cell(.number, of: row)
            if number == nil, !written.isEmpty {
                file.account.skip(
                    row: row.number, of: name, cells: [written], why: Sentence("It is no number of a lesson. The row's topic is read."))
            }
            expected = []
            return
        }
        let beginsSection = range.lowerBound == 1 && (sections.inner?.began ?? 0) == file.lines.count
        if let next = expected.isEmpty ? (file.lines.isEmpty ? 1 : nil) : expected.last, range.lowerBound != next,
            !expected.contains(range.lowerBound), !beginsSection
        {
            file.account.guess(
                Sentence(
                    "Row %@ has the number %@ where %@ is expected. Lessons go by the order of the rows.", place(row),
                    "\(range.lowerBound)", "\(next)"))
        }
        expected = [range.upperBound + 1, range.lowerBound + count]
    }
}
