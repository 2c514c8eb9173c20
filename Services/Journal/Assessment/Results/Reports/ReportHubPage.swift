import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// All reports of a school, a parallel, a class or a teacher's own groups in one period.
struct ReportHubPage: Page {
    struct Card: Encodable, Sendable, Equatable {
        let title: String
        let purpose: String
        let address: String
    }

    struct KeptLine: Encodable, Sendable, Equatable {
        let title: String
        let words: String
        let address: String
        /// Whether the copy could not be made yet; a POST to its address makes it.
        let isMissing: Bool
    }

    static let template = "reports/hub"
    let title: String
    let section = "reports"
    let head: ReportHead
    /// Links to the user's scopes of reports: his schools, classes and own groups; nil with fewer than two.
    let places: LinkRow?
    let reports: [Card]
    let charts: [ChartDrawing]
    /// The report copies saved at this period's closings; empty unless the user is a head.
    let copies: [KeptLine]
    /// Links to related pages: the period's closing, or the class's printed papers.
    let papers: [ReportLink]
}

extension ReportHubPage {
    static func read(_ kinds: [any SchoolReport.Type], at door: ReportLevel.Kind, for visit: Visit, _ database: Database) async throws
        -> ReportHubPage
    {
        try await database.read { tx in
            let scope = try ReportScope(door, visit, in: tx)
            let offered = kinds.filter { $0.levels.contains(scope.level.kind) && (scope.school.keepsMarks || !$0.needsGradebook) }
            if offered.isEmpty, !scope.school.keepsMarks { throw OutsideMarks(scope.school) }
            var charts: [ReportChart] = []
            for kind in offered { charts += try kind.picture(scope, visit, in: tx).map { [$0] } ?? [] }
            let places = try Self.places(visit, in: tx).map { place in
                let isSchool = place.address.level == .school && scope.isHead && scope.level != .own
                let isCurrent = place.address.school == scope.school.id && (isSchool || place.address.level == scope.level)
                return LinkRow.Link(place.title, place.address.hub, isCurrent: isCurrent)
            }
            return ReportHubPage(
                title: visit.tr("Reports"), head: ReportHead(nil, scope, visit),
                places: places.count > 1 ? LinkRow(visit.tr("Whose reports"), places) : nil,
                reports: offered.map {
                    Card(title: $0.title(at: scope.level, visit), purpose: $0.purpose(visit), address: scope.address.page($0))
                },
                charts: charts.compactMap { ChartDrawing($0, visit) }, copies: try Self.copies(scope, visit, in: tx),
                papers: Self.papers(scope, visit))
        }
    }

    /// Returns the scopes in which the user has reports: schools that he heads, classes that he leads, his own groups.
    static func places(_ visit: Visit, in tx: borrowing Transaction) throws -> [(title: String, address: ReportAddress)] {
        let schools = try ReportScope.ownSchools(visit, in: tx)
        let headed = Set(try Directory.schools(of: visit.viewer, .closePeriods, in: tx).map(\.id))
        let roles = try Directory.roles(of: visit.viewer.personID, in: tx).filter { visit.viewer.isAt($0.schoolID) }
        let led = roles.filter { Permission.seeMarks.roles[$0.role] != nil && !headed.contains($0.schoolID) }.compactMap(\.classID)
        let teaching = Set(roles.filter { $0.role == .subjectTeacher || $0.role == .classTeacher }.map(\.schoolID))
        var places: [(title: String, address: ReportAddress)] = []
        for school in schools where headed.contains(school.id) {
            places.append((school.name, ReportAddress(school: school.id, level: .school)))
        }
        for record in try Directory.classes(led, in: tx).sorted(by: { $0.name < $1.name }) {
            places.append((record.name.text, ReportAddress(school: record.schoolID, level: .schoolClass(record.id))))
        }
        for school in schools where teaching.contains(school.id) && (school.keepsMarks || places.isEmpty) {
            let title = visit.tr("Own groups") + (teaching.count > 1 ? ": \(school.name)" : "")
            places.append((title, ReportAddress(school: school.id, level: .own)))
        }
        return places
    }

    private static func copies(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> [KeptLine] {
        guard scope.isHead, scope.level != .own, scope.school.keepsMarks else { return [] }
        return try ReportCopy.all(of: scope.school.id, year: scope.year, in: tx).filter { copy in
            scope.classes.contains { $0.name.grade == copy.grade && $0.part == copy.part }
        }.map { copy in
            KeptLine(
                title: ReportScope.title(ofGrade: copy.grade, visit), words: copy.closingWords(visit), address: copy.address(),
                isMissing: copy.madeAt == nil)
        }
    }

    private static func papers(_ scope: ReportScope, _ visit: Visit) -> [ReportLink] {
        guard scope.school.keepsMarks else { return [] }
        switch scope.level {
        case .school where scope.schoolClasses.isEmpty:
            return [ReportLink(visit.tr("Archive of journals"), Routes.address("/journal/schools/{school}/archive", scope.school.id))]
        case .school, .parallel:
            let query: TeacherAddress.Query = ["school": scope.school.id, "year": scope.year, "part": scope.address(at: .school).part?.key]
            return [ReportLink(visit.tr("Closing of the period"), Routes.address("/journal/periods", query: query))]
        case .schoolClass(let id):
            let papers = Routes.address("/journal/classes/{class}/papers", id, query: ["period": scope.days.key])
            return [ReportLink(visit.tr("Class journal, report cards, list of the class"), papers)]
        case .own:
            return []
        }
    }
}
