import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The data of the class teacher's report and the class's sheet: results, arrivals, departures and absences.
struct ClassResults: Sendable {
    let scope: ReportScope
    let results: PeriodResults
    let movement: PupilMovement
    let absences: ClassAbsences
    let subjects: SubjectFigures

    init(_ scope: ReportScope, in tx: borrowing Transaction) throws {
        let results = try PeriodResults(scope.classes, today: scope.today, in: tx)
        let days = scope.countedDays
        self.scope = scope
        self.results = results
        movement = scope.movement(days)
        absences = try ClassAbsences(scope, days, in: tx)
        let givesOnes = try AssessmentRules.of(school: scope.school.id, in: tx).givesOnes
        subjects = SubjectFigures(hasOnes: givesOnes || results.pupils(of: scope.classes).contains { $0.values.values.contains("1") })
    }

    /// Returns a link to the list of missing results; none if the report is complete.
    func links(_ visit: Visit) -> [ReportLink] {
        guard results.missing.values.contains(where: { $0.total > 0 }) else { return [] }
        let list = scope.address(TeacherReport.self, ReportFilter(list: TeacherReport.missingList))
        return [ReportLink(visit.tr("Whose marks are not set"), list)]
    }

    func notices(_ visit: Visit) -> [String] {
        results.gaps(of: scope.classes, visit) + PeriodResults.exceptions(among: scope.classes, scope, visit)
    }
}
