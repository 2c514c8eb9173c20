import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// The subject teacher's report of the user's groups, or of the whole school for a head.
///
/// The page shows `report`, which covers the user's first school; the JSON's `rows` cover all his schools.
struct TeacherReportPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        /// The number of pupils with each of the page's ``values``.
        let counts: [Int]
        let average: String
        let passed: String
        let quality: String
        let degree: String
        /// Lessons held out of those timetabled: `17 из 18`.
        let lessons: String
        /// The count of missing results as text, `не выставлено 3 оценки`; nil when none is missing.
        let missing: String?
    }

    static let template = "reports/show"
    let title: String
    let section = "reports"
    let report: ReportView
    let period: String
    let periods: Pager
    let values: [String]
    let rows: [Row]
    /// All rows, or those of one class where they are many.
    let listed: [Row]
    /// The field that chooses the class of `listed`; nil when all rows are listed.
    let choosing: Field?
    let periodKey: String
    let reports: OwnReports
    let isEmpty: Bool
    let sheet: String
}

extension TeacherReportPage {
    static let shownClass = Input.identifier("class", .tr("Class"))
    private static let listedAtMost = 30

    static func read(_ visit: Visit, _ database: Database) async throws -> TeacherReportPage {
        try await database.read { try TeacherReportPage(ofSchools(visit, isWhole: false, in: $0), visit, in: $0) }
    }

    /// Returns the report as a document, with a part for each of the user's schools.
    static func paper(_ visit: Visit, _ database: Database) async throws -> Paper {
        try await database.read { tx in
            let all = try ofSchools(visit, isWhole: true, in: tx)
            guard let first = all.first else { throw Problem.notFound }
            var body = try first.body(visit, in: tx)
            for other in all.dropFirst() where !other.taught.isEmpty {
                body.parts += try other.body(visit, in: tx).parts.map { part in
                    var titled = part
                    titled.title = other.scope.school.name
                    return titled
                }
            }
            return try ReportPage.paper(TeacherReport.self, first.scope, body, visit, in: tx)
        }
    }

    private static func ofSchools(_ visit: Visit, isWhole: Bool, in tx: borrowing Transaction) throws -> [TeacherReport] {
        let key = (visit.query(PeriodSwitch.input) ?? "").split(separator: "-").map(String.init)
        let year = key.first.flatMap { Int($0) }
        let part: ResultPart? = year == nil ? nil : key.count > 1 ? ResultPart(key[1]) : .year
        let headed = Set(try Directory.schools(of: visit.viewer, .closePeriods, in: tx).map(\.id))
        var reports: [TeacherReport] = []
        for school in try ReportScope.ownSchools(visit, in: tx) {
            let address = ReportAddress(school: school.id, level: headed.contains(school.id) ? .school : .own, year: year, part: part)
            reports.append(try TeacherReport(ReportScope(address, isWhole: isWhole, visit, in: tx), visit, in: tx))
        }
        return reports
    }

    private init(_ all: [TeacherReport], _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let first = all.first else { throw Problem.notFound }
        let scope = first.scope
        report = try ReportView(TeacherReport.self, scope, first.body(visit, in: tx), visit, in: tx)
        reports = try OwnReports(visit, in: tx)
        title = TeacherReport.title(visit)
        periodKey = scope.days.key
        period = scope.days.title(visit)
        let records = all.flatMap(\.taught).map(\.schoolClass.record)
        let asked = records.map(\.id).first { $0 == visit.query(Self.shownClass) }
        periods = PeriodSwitch.pager(scope.periods, scope.days, visit) {
            Routes.address("/journal/report", query: ["period": $0, "class": asked])
        }
        let values = SubjectFigures(hasOnes: all.contains(where: \.subjects.hasOnes)).values
        self.values = values
        rows = all.flatMap { report in
            report.taught.map { one in
                let row = TeacherRows.Row(taught: [one], filter: one.filter, teacher: report.scope.filter.teacher)
                let figures = report.figures(of: row)
                let lessons = one.lessons(of: report.scope.filter.teacher)
                func text(_ value: Int?) -> String { Figures.text(value, visit.language) }
                return Row(
                    title: one.title,
                    address: TeacherAddress.results(one.schoolClass.id, group: one.group, query: ["subject": one.subject]),
                    counts: values.map { figures[$0] }, average: text(figures.mean), passed: text(figures.passed),
                    quality: text(figures.quality), degree: text(figures.degree),
                    lessons: visit.tr("%@ of %@", lessons.held, lessons.scheduled),
                    missing: MissingResults.words(report.missing(in: row).count, visit))
            }
        }
        var known: Set<UUID> = []
        let classes = records.filter { known.insert($0.id).inserted }.map { (value: $0.id, title: $0.name.text) }
        let isLong = rows.count > Self.listedAtMost && classes.count > 1
        let chosen = asked ?? classes.first?.value
        listed = zip(records, rows).filter { !isLong || $0.0.id == chosen }.map(\.1)
        choosing = isLong ? FormRenderer(for: visit, typed: nil).field(Self.shownClass, chosen, among: classes) : nil
        isEmpty = rows.isEmpty
        sheet = Routes.address("/journal/report.xlsx", query: ["period": scope.days.key])
    }
}
