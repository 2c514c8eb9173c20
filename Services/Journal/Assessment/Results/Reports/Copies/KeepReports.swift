import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves a copy of a grade's reports when its period is closed.
///
/// The closing only records that a copy is due, so a failing copy cannot make it fail.
struct KeepReports: Sendable {
    /// The SQL statement timeout while a closing waits for its copy.
    private static let patience = Duration.seconds(2)

    let kinds: [any SchoolReport.Type]
    let database: Database

    /// Records that a copy is due and returns its identifier; call it in the closing's transaction.
    static func note(_ school: UUID, year: Int, _ part: ResultPart, grade: Int, _ visit: Visit, in tx: borrowing Transaction) throws -> UUID
    {
        let id = UUID.v7()
        try tx.execute(
            """
            insert into report_copy (id, school_id, year, part, grade, closed_by, closed_at)
            values (\(id), \(school), \(year), \(part.key), \(grade), \(visit.viewer.personID), \(visit.now))
            """)
        return id
    }

    /// Handles a head's request to make a copy that could not be made at the closing.
    func answer(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("copy")
        let school = try visit.uuid("school")
        try await make(id, of: school, isHurried: false, visit)
        return .seeOther(Routes.address("/journal/schools/{school}/report-copies/{copy}", school, id))
    }

    /// Computes and stores a copy's reports from one database snapshot; a copy already made is left unchanged.
    func make(_ id: UUID, of school: UUID, isHurried: Bool, _ visit: Visit) async throws {
        let content = try await database.read { tx -> ReportCopy.Content? in
            if isHurried { try tx.setStatementTimeout(Self.patience) }
            let copy = try ReportCopy.find(id, of: school, in: tx)
            return copy.madeAt == nil ? try self.content(of: copy, visit, in: tx) : nil
        }
        guard let content else { return }
        try await database.execute(
            "update report_copy set content = \(JSON(content)), made_at = \(visit.now) where id = \(id) and content is null")
    }

    private func content(of copy: ReportCopy, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportCopy.Content {
        var address = copy.present
        let period = try ReportScope(address, isWhole: true, visit, in: tx)
        // The school's calendar has no such period, so the scope has taken another.
        guard period.year == copy.year, period.part == copy.part else { throw Problem.notFound }
        address.part = .year
        let year = try ReportScope(address, isWhole: true, visit, in: tx)
        var reports: [ReportCopy.Content.Report] = []
        for kind in kinds where kind.isKept && kind.levels.contains(.parallel) {
            let scope = kind.isYearly ? year : period
            let body = try kind.read(scope, visit, in: tx)
            let kept = ReportBody(notices: scope.notices(visit) + body.notices, parts: try scope.signed(body.parts, visit, in: tx))
            reports.append(
                ReportCopy.Content.Report(
                    key: kind.key, title: kind.title(at: scope.level, visit), period: scope.periodTitle(visit), body: kept))
        }
        return ReportCopy.Content(school: period.school.name, reports: reports)
    }
}
