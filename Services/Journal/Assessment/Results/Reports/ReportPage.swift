import Directory
import Foundation
import Paper
import Postgres
import Web

/// Any report, or the list behind one of its figures.
struct ReportPage: Page {
    static let template = "reports/show"
    let title: String
    let section = "reports"
    let report: ReportView
}

extension ReportPage {
    init(_ kind: any SchoolReport.Type, at door: ReportLevel.Kind, for visit: Visit, _ database: Database) async throws {
        report = try await database.read { tx in
            let scope = try Self.scope(of: kind, at: door, isWhole: false, visit, in: tx)
            return try ReportView(kind, scope, kind.read(scope, visit, in: tx), visit, in: tx)
        }
        title = report.head.heading
    }

    /// Responds with a report as a PDF or XLSX file.
    static func file(
        _ file: Paper.File, of kind: any SchoolReport.Type, at door: ReportLevel.Kind, for visit: Visit, _ database: Database
    ) async throws -> Answer {
        let (made, school) = try await database.read { tx in
            let scope = try scope(of: kind, at: door, isWhole: true, visit, in: tx)
            return (try paper(kind, scope, kind.read(scope, visit, in: tx), visit, in: tx), scope.school.id)
        }
        return try await made.answer(file, visit).about(school: school)
    }

    static func paper(
        _ kind: any SchoolReport.Type, _ scope: ReportScope, _ body: ReportBody, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> Paper {
        let parts = try scope.signed(body.parts, visit, in: tx)
        return Paper(
            title: "\(body.title ?? kind.title(at: scope.level, visit)): \(scope.level == .own ? visit.viewer.name : scope.title(visit))",
            school: scope.school.name, period: scope.periodTitle(visit), asOf: scope.today,
            parts: try ReportNames(of: parts, in: tx).paperParts(parts, notices: scope.notices(visit) + body.notices))
    }

    private static func scope(
        of kind: any SchoolReport.Type, at door: ReportLevel.Kind, isWhole: Bool, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> ReportScope {
        let scope = try ReportScope(door, isYearly: kind.isYearly, isWhole: isWhole, visit, in: tx)
        guard kind.levels.contains(scope.level.kind) else { throw Problem.notFound }
        if kind.needsGradebook, !scope.school.keepsMarks { throw OutsideMarks(scope.school) }
        return scope
    }
}
