import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// The report of a class as a file: its sheet, the figures of each subject, and who stands where.
enum ClassReportSheet {
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let (year, askedPart) = (visit.query(ClassReportPage.query.year), visit.query(ClassReportPage.query.part))
        let report = try await database.read { try ClassReport(schoolClass, year: year, part: askedPart, today: visit.today, in: $0) }
        let name = "class-\(report.parts.year.year)-\(report.part.key).xlsx"
        return .bytes(
            try Spreadsheet.xlsx([pupils(report, visit), subjects(report, visit), standings(report, visit)]), type: Spreadsheet.type
        )
        .with(.contentDisposition, "attachment; filename=\"\(name)\"")
    }

    private static func facts(_ report: ClassReport, _ visit: Visit) -> [(String, Spreadsheet.Cell)] {
        [
            (visit.tr("Class"), .text(report.record.name.description)),
            (visit.tr("Period"), .text(report.parts.title(report.part, visit))), (visit.tr("As of"), .day(visit.today)),
        ] + ClassReportPage.gaps(report, visit).map { (visit.tr("What is missing"), Spreadsheet.Cell.text($0)) }
    }

    private static func pupils(_ report: ClassReport, _ visit: Visit) -> Spreadsheet {
        var columns: [Spreadsheet.Column] = [.init("№", width: 4), .init(visit.tr("Pupil"), width: 28)]
        columns += report.subjects.map { Spreadsheet.Column($0, width: 12) }
        columns += [.init(visit.tr("Average"), width: 9), .init(visit.tr("Missed"), width: 9)]
        let rows = report.rows.enumerated().map { index, row -> [Spreadsheet.Cell] in
            var cells: [Spreadsheet.Cell] = [.number(index + 1), .text(row.pupil.name?.listed ?? row.pupil.pupilCode)]
            cells += report.subjects.map { Spreadsheet.Cell.mark(row.values[$0]) }
            cells += [.average(Figures(row.values.values).mean), .number(row.missed)]
            return cells
        }
        return Spreadsheet(
            name: visit.tr("Sheet of the class"), heading: visit.tr("Sheet of the class"), facts: facts(report, visit),
            columns: columns, rows: rows)
    }

    private static func subjects(_ report: ClassReport, _ visit: Visit) -> Spreadsheet {
        let subjects = SubjectFigures(hasOnes: report.hasOnes)
        return Spreadsheet(
            name: visit.tr("Subjects"), heading: visit.tr("Subjects"), facts: facts(report, visit),
            columns: subjects.columns(visit, first: visit.tr("Subject")),
            rows: report.subjects.map { [Spreadsheet.Cell.text($0)] + subjects.cells(report.figures(of: $0)) })
    }

    private static func standings(_ report: ClassReport, _ visit: Visit) -> Spreadsheet {
        Spreadsheet(
            name: visit.tr("Report"), heading: visit.tr("Report of the class"),
            facts: facts(report, visit) + ClassReportPage.figures(report, visit).map { ($0.title, Spreadsheet.Cell.text($0.value)) },
            columns: [.init(visit.tr("Who"), width: 28), .init(visit.tr("How many"), width: 9), .init(visit.tr("Pupils"), width: 90)],
            rows: ClassReportPage.standings(report, visit).map { [.text($0.title), .number($0.count), .text($0.names)] })
    }
}

/// The columns that every report about subjects has in common.
struct SubjectFigures: Sendable {
    let hasOnes: Bool

    /// The values that each get a column with their count.
    var values: [String] { ["5", "4", "3", "2"] + (hasOnes ? ["1"] : []) + [AssessmentRules.notAssessed, "осв"] }

    func columns(_ visit: Visit, first: String) -> [Spreadsheet.Column] {
        var columns = [Spreadsheet.Column(first, width: 28)] + values.map { Spreadsheet.Column($0, width: 6) }
        columns += [
            .init(visit.tr("Average"), width: 9), .init(visit.tr("Passed") + ", %", width: 12),
            .init(visit.tr("Quality") + ", %", width: 12),
            .init(visit.tr("Degree of learning"), width: 12),
        ]
        return columns
    }

    func cells(_ figures: Figures) -> [Spreadsheet.Cell] {
        values.map { Spreadsheet.Cell.number(figures[$0]) }
            + [figures.mean, figures.passed, figures.quality, figures.degree].map { Spreadsheet.Cell.average($0) }
    }
}
