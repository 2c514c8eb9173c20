import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// The page of a report's copy that was saved when its period was closed.
struct ReportCopyPage: Page {
    static let template = "reports/show"
    let title: String
    let section = "reports"
    let report: ReportView
}

extension ReportCopyPage {
    private struct Reading: Sendable {
        let copy: ReportCopy
        let content: ReportCopy.Content
        let report: ReportCopy.Content.Report
        let names: ReportNames
        let day: Day
        /// The notice that this is a saved copy, with when and by whom the period was closed.
        let notice: String

        init(_ visit: Visit, in tx: borrowing Transaction) throws {
            let copy = try ReportCopy.find(visit.uuid("copy"), of: visit.uuid("school"), in: tx)
            let key = visit.query(ReportScope.query.kind)
            guard let madeAt = copy.madeAt else { throw Problem.notFound }
            let stored = try tx.first("select content from report_copy where id = \(copy.id)", as: JSON<ReportCopy.Content>.self)
            guard let content = stored?.value else { throw Problem.notFound }
            let reports: [ReportCopy.Content.Report] = content.reports.filter { key == nil || $0.key == key }
            guard let report = reports.first else { throw Problem.notFound }
            self.copy = copy
            self.content = content
            self.report = report
            names = try ReportNames(of: report.body.parts, in: tx)
            day = visit.zone.day(of: madeAt)
            let closer = try Directory.person(copy.closedBy, in: tx)?.name.initials ?? KeptBook.nobody
            notice = visit.tr("A kept copy, without later corrections. %@ Closed by: %@", copy.closingWords(visit), closer)
        }
    }

    static func read(_ visit: Visit, _ database: Database) async throws -> ReportCopyPage {
        let read = try await database.read { try Reading(visit, in: $0) }
        let copy = read.copy
        let report = read.report
        let about = [ReportScope.title(ofGrade: copy.grade, visit), report.period, visit.tr("as of %@", visit.format.date(read.day))]
        var head = ReportHead(heading: report.title, about: about.joined(separator: " · "))
        let others = read.content.reports.map { LinkRow.Link($0.title, copy.address($0.key), isCurrent: $0.key == report.key) }
        head.switches = [LinkRow(visit.tr("Reports"), others)]
        head.back = [ReportLink(visit.tr("Reports as they are today"), copy.present.hub)]
        head.files = Paper.File.allCases.map { ReportLink($0.rawValue.uppercased(), copy.address(report.key, as: $0)) }
        head.notices = [read.notice] + report.body.notices
        return ReportCopyPage(title: report.title, report: ReportView(head, report.body, read.names, isFolding: true, visit))
    }

    static func paper(_ visit: Visit, _ database: Database) async throws -> Paper {
        let read = try await database.read { try Reading(visit, in: $0) }
        return Paper(
            title: "\(read.report.title): \(ReportScope.title(ofGrade: read.copy.grade, visit))", school: read.content.school,
            period: read.report.period, asOf: read.day,
            parts: read.names.paperParts(read.report.body.parts, notices: [read.notice] + read.report.body.notices))
    }
}
