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
        let council: SignedPaper?

        init(_ line: OrderLine) { (kind, day, isConditional, council) = (line.kind, line.effectiveOn, line.isConditional, line.council) }
    }

    /// The order to be signed: an item for each kind and day, with a table of its pupils.
    func printed(_ visit: Visit) -> Paper {
        var blocks: [Paper.Block] = isCancelled ? [.notice(visit.tr("The order is cancelled."))] : []
        blocks.append(.heading(visit.tr("I ORDER:")))
        let groups = Dictionary(grouping: standing) { Item($0.line) }
        var seen: Set<Item> = []
        for item in standing.map({ Item($0.line) }) where seen.insert(item).inserted {
            blocks.append(.text("\(seen.count). " + Self.sentence(item, visit)))
            if let council = item.council {
                blocks.append(
                    .text(visit.tr("Grounds: the council's decision, minutes № %@ of %@.", council.number, visit.fullDate(council.day))))
            }
            blocks.append(.table(Self.table(groups[item] ?? [], of: item.kind, visit)))
        }
        let cancelled = isCancelled ? [] : lines.filter { $0.line.state == .cancelled }
        if !cancelled.isEmpty {
            blocks.append(.notice(visit.tr("Cancelled lines: %@.", cancelled.map(\.name.listed).joined(separator: ", "))))
        }
        let signature = Paper.Signature(visit.tr("Head of the school"), name: school.director?.initials ?? "")
        return Paper(
            title: visit.orderName(paper), school: school.name, period: visit.orderSubject(standing.map(\.line.kind)), asOf: visit.today,
            parts: [.init(blocks: blocks, signatures: [signature])])
    }

    private static func sentence(_ item: Item, _ visit: Visit) -> String {
        let day = visit.fullDate(item.day)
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
