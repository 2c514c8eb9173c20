import Events
import Kernel
import Paper
import Spreadsheet
import Web

extension StoredOrder {
    /// What lines must have in common to stand under one item.
    private struct Item: Hashable {
        let kind: OrderKind
        let day: Day
        let isConditional: Bool
        let grounds: String
    }

    /// The order to be signed: an item for each kind, day and grounds, with a table of its pupils.
    func printed(_ visit: Visit) -> OfficialPaper {
        func key(of listed: ListedLine) -> Item {
            let line: OrderLine = listed.line
            return Item(
                kind: line.kind, day: line.effectiveOn, isConditional: line.kind == .promotion && line.isConditional,
                grounds: grounds(of: line, visit))
        }
        var blocks: [OfficialPaper.Block] = isCancelled ? [.heading(visit.tr("The order is cancelled."))] : []
        blocks += [.paragraph(head.text(.preamble, visit)), .heading(visit.tr("I ORDER:"))]
        let groups: [Item: [ListedLine]] = Dictionary(grouping: standing, by: key)
        var seen: Set<Item> = []
        let items: [Item] = standing.map(key).filter { seen.insert($0).inserted }
        for (place, item) in items.enumerated() {
            blocks += [
                .paragraph("\(place + 1). " + Self.sentence(item, visit)),
                .table(Self.table(groups[item] ?? [], of: item.kind, visit)),
                .paragraph(visit.tr("Grounds: %@", item.grounds.hasSuffix(".") ? item.grounds : item.grounds + ".")),
            ]
        }
        let cancelled: [String] = isCancelled ? [] : lines.filter { $0.line.state == .cancelled }.map(\.name.listed)
        if !cancelled.isEmpty {
            blocks.append(.heading(visit.tr("Cancelled lines: %@.", cancelled.joined(separator: ", "))))
        }
        blocks.append(.paragraph("\(items.count + 1). " + head.text(.control, visit)))
        return OfficialPaper(
            letterhead: head.letterhead(visit), kind: visit.tr("ORDER"), date: visit.paperDate(paper.day),
            number: "№ \(paper.number)", subject: visit.orderSubject(standing.map(\.line.kind)), blocks: blocks,
            signature: head.signature(visit),
            ending: .acknowledgement(
                visit.tr("Acquainted with the order:"), names: ["", ""], blankDate: "«___» __________ 20___"))
    }

    /// Returns what a line rests on; a blank to fill in by hand where the school's wording would not be true.
    private func grounds(of line: OrderLine, _ visit: Visit) -> String {
        // The council has promoted a summer leaver; it has not sent him away.
        if let council = line.council, line.kind != .leaving || line.reason == .finished {
            return visit.tr("the council's decision, minutes № %@ of %@", council.number, visit.paperDate(council.day))
        }
        switch (line.kind, line.reason) {
        case (.enrolment, _): return head.text(.admission, visit)
        case (.otherClass, _): return head.text(.move, visit)
        case (.leaving, .familysWish), (.leaving, .familyEducation): return head.text(.leaving, visit)
        case (.promotion, _), (.repeating, _), (.graduation, _): return visit.tr("the council's decision")
        case (.leaving, _): return String(repeating: "_", count: 50)
        }
    }

    private static func sentence(_ item: Item, _ visit: Visit) -> String {
        let day = visit.paperDate(item.day)
        switch item.kind {
        case .enrolment: return visit.tr("Admit to the school as of %@:", day)
        case .leaving: return visit.tr("Withdraw from the school as of %@:", day)
        case .otherClass: return visit.tr("Move to another class as of %@:", day)
        case .promotion where item.isConditional:
            return visit.tr("Promote to the next grade on condition, with academic debts, as of %@:", day)
        case .promotion: return visit.tr("Promote to the next grade as of %@:", day)
        case .repeating: return visit.tr("Keep for a repeated year as of %@:", day)
        case .graduation: return visit.tr("Withdraw from the school on completing their studies as of %@:", day)
        }
    }

    /// Returns the table of the lines' pupils, sorted by class and name, without columns that are entirely empty.
    private static func table(_ lines: [ListedLine], of kind: OrderKind, _ visit: Visit) -> DataTable {
        let lines = lines.sorted { left, right in
            if let one = left.from ?? left.to, let other = right.from ?? right.to, one != other { return one < other }
            return NameOrder(left.name) < NameOrder(right.name)
        }
        let texts: [(column: TableColumn, cells: [String?])] = [
            (.init(visit.tr("Personal file"), .mark), lines.map(\.fileNumber)),
            (.init(visit.tr("From the class"), .mark), lines.map(\.from?.compact)),
            (.init(visit.tr("Into the class"), .mark), lines.map(\.to?.compact)),
            (.init(visit.tr("Reason")), lines.map { kind == .leaving ? $0.line.reason.map { visit.tr($0.title) } : nil }),
            (.init(kind == .enrolment ? visit.tr("Comes from") : visit.tr("Goes to")), lines.map(\.line.elsewhere)),
        ]
        let filled = texts.filter { $0.cells.contains { $0 != nil } }
        let rows = lines.enumerated().map { index, listed in
            let own: [TableCell] = [.number(index + 1), .text(listed.name.full), listed.birthDate.map(TableCell.day) ?? .empty]
            return TableRow(own + filled.map { TableCell.text($0.cells[index] ?? "") })
        }
        let columns: [TableColumn] = [.init("№", .figure), .init(visit.tr("Pupil")), .init(visit.tr("Born"), .mark)]
        return DataTable(columns: columns + filled.map(\.column), rows: rows, repeatedColumns: 2)
    }
}
