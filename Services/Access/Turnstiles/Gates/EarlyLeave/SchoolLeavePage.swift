import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Early leaving at a school: today's permissions for the guard and the heads, and the rule for those who set it.
struct SchoolLeavePage: Page {
    struct Today: Encodable, Sendable, Equatable {
        let permissions: [PermissionRow]
    }

    struct Choice: Encodable, Sendable, Equatable {
        let action: String
        let grade: Field
    }

    static let template = "early-leave/school"
    let title: String
    let section = "early-leave"
    /// Links to the viewer's own classes, if the viewer is a class teacher too.
    let classes: LinkRow?
    let done: String?
    let rule: String
    /// Who may leave today; nil for a curator, who reads no attendance.
    let today: Today?
    let enforcement: Enforcement
    let choice: Choice?
}

extension SchoolLeavePage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { tx in
            let lastGrade = try EarlyLeaveRule.lastGrade(at: school, in: tx)
            let readsPupils = try Self.may(.watchGate, at: school, visit, in: tx) || Self.may(.seeAttendance, at: school, visit, in: tx)
            return (
                lastGrade: lastGrade,
                today: readsPupils ? Today(permissions: try PermissionRow.today(at: school, for: visit, in: tx)) : nil,
                enforcement: try Enforcement(at: school, for: visit, in: tx) {
                    EarlyLeaveRule.covers(grade: $0.name.grade, lastGrade: lastGrade)
                },
                maySet: try Self.may(.setEarlyLeaveRule, at: school, visit, in: tx),
                classes: try PermissionsPage.ownClasses(of: visit.viewer.at(school), in: tx)
            )
        }
        title = visit.tr("Leaving early")
        classes = read.classes.isEmpty ? nil : PermissionsPage.links(to: read.classes, current: nil, for: visit)
        done = visit.isAsked(.saved) ? visit.tr("Saved.") : nil
        rule =
            read.lastGrade.map {
                visit.tr("Up to grade %@, pupils leave before their lessons end only with a permission from a parent or the school.", $0)
            }
            ?? visit.tr("The gates let pupils out before their lessons end, with or without a permission.")
        today = read.today
        enforcement = read.enforcement
        let grades: [(value: Int?, title: String)] = EarlyLeaveRule.grades.map { ($0, visit.tr("Pupils up to grade %@", $0)) }
        let grade = form.field(EarlyLeaveForms.lastGrade, read.lastGrade, among: grades, blank: visit.tr("Nobody: the rule is off"))
        choice = read.maySet ? Choice(action: Routes.address("/access/schools/{school}/early-leave", school), grade: grade) : nil
    }

    private static func may(_ permission: Permission, at school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> Bool {
        try Directory.decide(visit.viewer, permission, about: .school(school), on: visit.today, in: tx) == .allowed
    }
}
