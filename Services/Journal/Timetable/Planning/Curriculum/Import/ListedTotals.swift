import Foundation
import Kernel
import Lists
import Tables

/// What a list of classes, subjects and hours says beside its subjects: its totals, and the hours that have no subject yet.
struct ListedTotals {
    /// The lessons in two weeks that have no subject yet, by the cell that names their classes.
    private(set) var remainders: [(classes: String, halfHours: Int, line: Int)] = []
    private(set) var differences: [HoursDifference] = []
    /// The table reader's doubts about totals that agree after all. It knows neither subgroups nor «4+1».
    private(set) var withdrawn: [Sentence] = []

    init(_ table: Table) {
        var whole: HoursSums = HoursSums(of: "")
        var byClass: [String: HoursSums] = [:]
        var lines: [String: Int] = [:]
        var last: String = ""
        var compared: [Int] = []
        var totals: ArraySlice<Table.Row> = table.totals[...]
        func pass(totalsAbove line: Int) {
            while let total = totals.first, total.line < line {
                totals.removeFirst()
                guard let hours = HoursCell(total["hours"])?.hours, !hours.isEmpty, !total.cells.contains(where: Totals.isPart) else {
                    continue
                }
                let known: Int = whole.differences.count
                byClass[last]?.pass(.total, hours: [], line: total.line)
                whole.pass(.total, hours: hours, line: total.line)
                differences += whole.differences.dropFirst(known).filter { $0.line == total.line }.map {
                    HoursDifference(
                        line: $0.line, schoolClass: byClass[last]?.agrees($0.read) == true ? last : "", stated: $0.stated, read: $0.read)
                }
                compared.append(total.line)
            }
        }
        for row in table.rows {
            pass(totalsAbove: row.line)
            let name: String = row["class"]
            if name != last { whole.pass(.total, hours: [], line: row.line) }
            last = name
            let hours: [Double] = CurriculumItem.halfHours(row["hours"]).map { [Double($0) / 2] } ?? []
            let label: HoursLabel = HoursLabel(of: row)
            if label != .subject {
                whole.pass(label, hours: hours, line: row.line)
                byClass[name, default: HoursSums(of: name)].pass(label, hours: hours, line: row.line)
                lines[name] = row.line
            } else if !row.continued.contains("hours") || !row["group"].isEmpty || byClass[name] == nil {
                whole.add(hours, of: "\(name) \(row["subject"])", group: row["group"])
                byClass[name, default: HoursSums(of: name)].add(hours, of: row["subject"], group: row["group"])
            }
        }
        pass(totalsAbove: .max)
        for case (let name, var sums) in byClass.sorted(by: { $0.key < $1.key }) {
            sums.endPart()
            differences += sums.differences
            if sums.remainder > 0 { remainders.append((name, Int(sums.remainder * 2), lines[name] ?? 0)) }
        }
        let doubts: [Sentence] = table.account.guesses.filter { $0.text == CellAccount.differingTotal }
        if differences.isEmpty, compared.count == table.totals.count, !doubts.isEmpty {
            withdrawn = doubts + compared.map(table.place(ofLine:))
        }
    }
}
