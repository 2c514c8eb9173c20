import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

extension HotMeals {
    /// Reads the month that a request names, for the school or municipality in a parameter of its path.
    static func asked(in visit: Visit, by parameter: String, _ database: Database) async throws -> HotMeals {
        let id: UUID = try visit.uuid(parameter)
        let month = Month(askedIn: visit)
        return try await database.read { tx in
            guard let organisation = try Directory.school(id, in: tx), organisation.isMunicipality == (parameter == "municipality") else {
                throw Problem.notFound
            }
            return try HotMeals(of: organisation, month: month, today: visit.today, in: tx)
        }
    }

    /// The titles of the form's columns 3 to 7.
    static func columns(_ visit: Visit) -> [String] {
        [
            visit.tr("With hot meals"), visit.tr("Of them with a benefit"), visit.tr("Only breakfasts"), visit.tr("Only lunches"),
            visit.tr("Breakfasts and lunches"),
        ]
    }

    /// Returns the form's rows with their titles, the total last; none if no school has data.
    func formRows(_ visit: Visit) -> [(title: String, counts: Counts)] {
        guard let total else { return [] }
        return Grades.allCases.map { (visit.tr("Grades %@", $0.rawValue.replacing("-", with: "–")), counts(of: $0)) }
            + [(visit.tr("All grades"), total)]
    }

    func warnings(_ visit: Visit) -> [String] {
        let lacking: String = schools.filter { $0.counts == nil }.map(\.name).joined(separator: ", ")
        var warnings: [String] = []
        if schools.isEmpty {
            warnings.append(
                visit.tr("Coverage counts the municipality's schools of the month's last day, or of today, and there are none."))
        }
        if !lacking.isEmpty {
            warnings.append(
                organisation.isMunicipality
                    ? visit.tr("The figures lack the schools that have no sales in this month: %@.", lacking)
                    : visit.tr("The school has no sales in this month, so its coverage is not known."))
        }
        if month.last >= visit.today { warnings.append(visit.tr("The month is not over, so the figures may change.")) }
        return warnings
    }

    func summary(_ visit: Visit) -> String? {
        guard let total, let share = total.share(visit) else { return nil }
        return visit.tr("Pupils with hot meals: %@ of %@, %@.", "\(total.fed)", "\(total.enrolled)", share)
    }

    static func rule(_ visit: Visit) -> String {
        visit.tr("A pupil counts if he is enrolled on the month's last day and had a hot breakfast or lunch at the school in that month.")
    }

    func paper(for visit: Visit) -> Paper {
        let figures: [TableColumn] = Self.columns(visit).map { TableColumn($0, .figure) }
        let notices: [Paper.Block] = warnings(visit).map { .notice($0) }
        let rows: [(title: String, counts: Counts)] = formRows(visit)
        var body: [TableRow] = [TableRow((1...7).map { TableCell.text("\($0)") })]
        for (place, row) in rows.enumerated() {
            let named: [TableCell] = [.text(row.title), .text("0\(place + 1)")]
            body.append(TableRow(named + row.counts.columns.map { TableCell.number($0) }, place == rows.count - 1 ? .total : .plain))
        }
        let title: String = visit.tr("Form ОО-2, section 1.4")
        let named: [TableColumn] = [.init(visit.tr("Indicator")), .init(visit.tr("Row no."), .mark)]
        var blocks: [Paper.Block] = notices
        if !rows.isEmpty { blocks.append(.table(DataTable(name: title, columns: named + figures, rows: body))) }
        blocks += [summary(visit), Self.rule(visit)].compactMap { $0.map(Paper.Block.text) }
        let signatures: [Paper.Signature] = organisation.isMunicipality ? [] : [.init(visit.tr("Director"))]
        var parts: [Paper.Part] = [.init(title, orientation: .landscape, blocks: blocks, signatures: signatures)]
        if organisation.isMunicipality, total != nil {
            parts.append(.init(visit.tr("By school"), orientation: .landscape, blocks: notices + [.table(schoolTable(figures, visit))]))
        }
        return Paper(
            title: visit.tr("Coverage by hot meals"), school: organisation.name,
            schoolLabel: organisation.isMunicipality ? visit.tr("Municipality") : nil, period: month.period(visit), asOf: visit.today,
            parts: parts)
    }

    private func schoolTable(_ figures: [TableColumn], _ visit: Visit) -> DataTable {
        func row(_ name: String, _ grades: String, _ counts: Counts, _ kind: TableRow.Kind) -> TableRow {
            let numbers: [TableCell] = ([counts.enrolled] + counts.columns).map { TableCell.number($0) }
            return TableRow([.text(name), .text(grades)] + numbers + [.text(counts.share(visit) ?? "")], kind)
        }
        let body: [TableRow] = schools.flatMap { school -> [TableRow] in
            guard school.counts != nil else { return [TableRow([.text(school.name), .text(visit.tr("no data"))])] }
            let rows: [(title: String, counts: Counts)] = HotMeals(organisation: organisation, month: month, schools: [school]).formRows(
                visit)
            return rows.enumerated().map { row(school.name, $1.title, $1.counts, $0 == rows.count - 1 ? .total : .plain) }
        }
        let named: [TableColumn] = [.init(visit.tr("School")), .init(visit.tr("Indicator")), .init(visit.tr("Pupils enrolled"), .figure)]
        return DataTable(name: visit.tr("By school"), columns: named + figures + [.init(visit.tr("Coverage"), .figure)], rows: body)
    }
}

extension HotMeals.Counts {
    /// The share of the enrolled pupils who had hot meals, to a tenth of a per cent; nil without pupils.
    func share(_ visit: Visit) -> String? {
        guard enrolled > 0 else { return nil }
        let tenths: Int = (fed * 2_000 + enrolled) / (enrolled * 2)
        return visit.tr("%@.%@%", "\(tenths / 10)", "\(tenths % 10)")
    }
}
