import Foundation
import Kernel
import Paper
import Postgres
import Web

/// A copy of a grade's reports as they stood when its period was closed.
struct ReportCopy: Sendable {
    /// The copy's reports, stored as JSON: a new field must be optional, and none may be renamed.
    struct Content: Codable, Sendable {
        struct Report: Codable, Sendable {
            let key: String
            let title: String
            let period: String
            let body: ReportBody
        }

        let school: String
        let reports: [Report]
    }

    let id: UUID
    let school: UUID
    let year: Int
    let part: ResultPart
    let grade: Int
    let closedBy: UUID
    let closedAt: Date
    /// When the reports were saved; nil while they are missing.
    let madeAt: Date?

    /// Returns a school's copies of one year, sorted by grade and then newest first.
    static func all(of school: UUID, year: Int, in tx: borrowing Transaction) throws -> [ReportCopy] {
        try read(where: "school_id = \(school) and year = \(year)", in: tx)
    }

    static func find(_ id: UUID, of school: UUID, in tx: borrowing Transaction) throws -> ReportCopy {
        guard let copy = try read(where: "id = \(id) and school_id = \(school)", in: tx).first else { throw Problem.notFound }
        return copy
    }

    private static func read(where condition: SQL, in tx: borrowing Transaction) throws -> [ReportCopy] {
        try tx.records(
            """
            select id, school_id, year, part, grade, closed_by, closed_at, made_at from report_copy
            where \(condition) order by grade, closed_at desc, id desc
            """
        ) { row in
            try ReportCopy(
                id: row["id"], school: row["school_id"], year: row["year"], part: ResultPart(row["part", as: String.self]) ?? .year,
                grade: row["grade"], closedBy: row["closed_by"], closedAt: row["closed_at"], madeAt: row["made_at"])
        }
    }

    /// The address of the same reports with today's data.
    var present: ReportAddress { ReportAddress(school: school, level: .parallel(grade), year: year, part: part) }

    func address(_ key: String? = nil) -> String {
        Routes.address("/journal/schools/{school}/report-copies/{copy}", school, id, query: ["kind": key])
    }

    func address(_ key: String, as file: Paper.File) -> String {
        switch file {
        case .pdf: Routes.address("/journal/schools/{school}/report-copies/{copy}/report.pdf", school, id, query: ["kind": key])
        case .xlsx: Routes.address("/journal/schools/{school}/report-copies/{copy}/report.xlsx", school, id, query: ["kind": key])
        }
    }

    /// Returns `Период закрыт 28 декабря 2026 в 15:10.`, and when the copy was made if that was later.
    func closingWords(_ visit: Visit) -> String {
        func words(_ moment: Date) -> (day: String, time: String) {
            (visit.format.date(visit.zone.day(of: moment), thisYear: 0), visit.format.time(moment))
        }
        let closed = visit.tr("The period was closed on %@ at %@.", words(closedAt).day, words(closedAt).time)
        guard let madeAt, madeAt.timeIntervalSince(closedAt) > 1 else { return closed }
        return closed + " " + visit.tr("The copy was made later, on %@ at %@.", words(madeAt).day, words(madeAt).time)
    }
}
