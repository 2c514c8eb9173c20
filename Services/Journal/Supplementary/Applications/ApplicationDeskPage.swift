import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// An organisation's applications: who wants to come, and whom it enrols itself (SE-01, SE-11).
struct ApplicationDeskPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: String
        /// As the family gave them.
        let name: String
        let certificate: String
        let age: String
        let group: String
        let filed: String
        /// Nobody can be enrolled without an activated certificate.
        let inactive: Tag?
        let confirmation: String
        let rejection: String
        let reason: Field
        /// Whether the reason has to be written once more.
        let isOpen: Bool
    }

    static let template = "contracts/desk"
    let title: String
    let section = "groups"
    let name: String
    let tabs: LinkRow
    let done: String?
    let rows: [Row]
    let hasRows: Bool
    /// Where a child is enrolled on the organisation's own initiative.
    let address: String
    /// Nil when no group takes anybody.
    let group: Field?
    let hasGroup: Bool
    let fields: [Field]
}

extension ApplicationDeskPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (record, applications, groups, active) = try await database.read { tx in
            guard let record = try Directory.school(school, in: tx) else { throw Problem.notFound }
            let applications = try StudyApplication.found("organisation_id = \(school) and state = 'filed'", in: tx)
            return (
                record, applications, try AppliedGroup.found("p.organisation_id = \(school)", in: tx),
                Set(try ChildCertificate.of(applications.map(\.childID), in: tx).keys)
            )
        }
        title = visit.tr("Applications")
        name = record.name
        tabs = OrganisationTabs.row(school, current: .applications, visit)
        done = ContractWords.done(visit)
        // The form of one application has nothing to do with the others.
        let rejected: UUID? = if visit.path.hasSuffix("/rejection") { try? visit.uuid("application") } else { nil }
        let known = Dictionary(groups.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        rows = applications.compactMap { one -> Row? in
            guard let group = known[one.groupID] else { return nil }
            let age = AppliedGroup.age(born: one.born, on: group.firstDay(on: group.today(at: visit.now)))
            let isWrong = rejected == one.id
            return Row(
                id: one.id.text, name: one.fullName, certificate: one.certificate, age: visit.trn(age, "%d year", "%d years"),
                group: "\(group.programme), \(group.title)", filed: visit.format.date(group.today(at: one.filedAt)),
                inactive: active.contains(one.childID) ? nil : .wait(visit.tr("certificate not activated")),
                confirmation: Routes.address("/journal/schools/{school}/applications/{application}/confirmation", school, one.id),
                rejection: Routes.address("/journal/schools/{school}/applications/{application}/rejection", school, one.id),
                reason: form.ifSent(isWrong).field(DecideApplications.reason, label: visit.tr("Why not"), id: "reason-\(one.id.text)"),
                isOpen: isWrong)
        }
        hasRows = !rows.isEmpty
        address = Routes.address("/journal/schools/{school}/applications/enrolment", school)
        let open = groups.filter { $0.isPublished && $0.isOpen && $0.hasTimes && $0.ends >= $0.today(at: visit.now) }
        let (inputs, enrolling) = (DecideApplications.enrolment, form.ifSent(rejected == nil))
        group = open.isEmpty ? nil : enrolling.field(inputs.group, among: open.map { ($0.id, "\($0.programme), \($0.title)") })
        hasGroup = !open.isEmpty
        fields = [
            enrolling.field(inputs.certificate), enrolling.field(inputs.name),
            // It is never shown again.
            FormRenderer(for: visit, typed: nil, errors: enrolling.errors).field(inputs.word),
        ]
    }
}

/// From an organisation's applications to its contracts and back.
enum OrganisationTabs {
    case applications, contracts

    static func row(_ school: UUID, current: OrganisationTabs, _ visit: Visit) -> LinkRow {
        LinkRow(
            visit.tr("Enrolment"),
            [
                .init(
                    visit.tr("Applications"), Routes.address("/journal/schools/{school}/applications", school),
                    isCurrent: current == .applications),
                .init(
                    visit.tr("Contracts"), Routes.address("/journal/schools/{school}/study-contracts", school),
                    isCurrent: current == .contracts),
            ])
    }
}
