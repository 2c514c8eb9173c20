import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// The report card as an XLSX file (JR-07): one sheet with a line for each subject, and one with a line for each mark.
enum ReportCardSheet {
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let child = try visit.uuid("child")
        let card = try await database.read(keepingPlans: true) {
            try ReportCard(of: child, period: visit.query(PeriodSwitch.input), today: visit.today, in: $0)
        }
        return .bytes(try Spreadsheet.xlsx([subjects(card, visit), marks(card, visit)]), type: Spreadsheet.type)
            .with(.contentDisposition, "attachment; filename=\"report-card-\(card.period.key).xlsx\"")
    }

    private static func facts(_ card: ReportCard, _ visit: Visit) -> [(String, TableCell)] {
        [
            (visit.tr("Pupil"), .text(card.child.name?.full ?? card.child.pupilCode)),
            (visit.tr("Class"), .text(card.className?.description ?? "")), (visit.tr("Period"), .text(card.period.title(visit))),
            (visit.tr("As of"), .day(visit.today)),
        ]
    }

    static func subjects(_ card: ReportCard, _ visit: Visit) -> Spreadsheet {
        let table = DataTable(
            columns: [
                .init(visit.tr("Subject"), width: 28), .init(visit.tr("Average"), .mark, width: 10),
                .init(card.period.title(visit), .mark, width: 14), .init(visit.tr("Marks"), width: 60),
            ],
            rows: card.subjects.map { subject in
                TableRow([
                    .text(subject.name), .average(subject.average.hundredths), .mark(subject.result?.value),
                    .text(subject.marks.map(\.value).joined(separator: " ")),
                ])
            })
        let title = visit.tr("Report card")
        return Spreadsheet(name: title, heading: title, facts: facts(card, visit), table: table)
    }

    static func marks(_ card: ReportCard, _ visit: Visit) -> Spreadsheet {
        let table = DataTable(
            columns: [
                .init(visit.tr("Subject"), width: 28), .init(visit.tr("Day"), width: 11),
                .init(visit.tr("Mark"), .mark, width: 8), .init(visit.tr("Weight"), .figure, width: 8),
                .init(visit.tr("What the marks are for"), width: 44), .init(visit.tr("Comment"), width: 40),
                .init(visit.tr("Teacher"), width: 20),
            ],
            rows: card.subjects.flatMap(\.marks).map { TableRow(line($0, visit)) })
        let heading = visit.tr("Marks and assignments")
        return Spreadsheet(name: visit.tr("Marks"), heading: heading, facts: facts(card, visit), table: table)
    }

    private static func line(_ mark: WorkMark, _ visit: Visit) -> [TableCell] {
        let words = [mark.isFromElsewhere ? visit.tr("another school") : nil, mark.comment].compactMap(\.self)
        return [
            .text(mark.subject), .day(mark.day), .mark(mark.value),
            mark.tenths % 10 == 0 ? .number(mark.tenths / 10) : .hundredths(mark.tenths * 10), .text(mark.work ?? ""),
            .text(words.joined(separator: ", ")), .text(mark.by),
        ]
    }
}
