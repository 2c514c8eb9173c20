import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which a family files and withdraws applications.
struct ApplyForms {
    /// The child and the group of an application, as form fields and as query parameters of its page.
    struct Fields: Inputs {
        let child = Input.identifier("child")
        let group = Input.identifier("group", .tr("Group"))
    }

    static let inputs = Fields()
    /// The parents' part of the price that the page showed for a group, which the family agrees to by applying.
    /// Without it the family has agreed to nothing and is asked later.
    static let agreed = Input.sum("agreed-{row}", in: Money.zero...Money.mostWritten).optional
    /// The flag that the page showed the guardian's personal data; without it the organisation sees none (ID-39).
    static let withData = Input.tick("with-data")
    /// A typed certificate number, never stored as the child's own.
    /// If he has none, it becomes a request to the register keeper (CE-3).
    static let number = GivenChild.inputs.certificate.optional
    let database: Database
    let outbox: Outbox

    func apply(_ visit: Visit) async throws -> Answer {
        let programme = try visit.uuid("programme")
        let reader = try await visit.formReader()
        try await database.transaction { [outbox] tx in
            let children = try Directory.children(of: visit.viewer, .representChild, at: visit.now, in: tx)
            let groups = try AppliedGroup.found("p.id = \(programme)", in: tx).filter(\.isPublished)
            guard let child = children.first(where: { $0.id == reader[Self.inputs.child] && !$0.hasLeft }), !groups.isEmpty else {
                throw Problem.notFound
            }
            let known = try ChildAtSchool(child, in: tx)
            let given: GivenChild.Fields = GivenChild.inputs
            let (typed, name, born) = try reader.read(
                Self.number, known.fullName.map { given.name.or($0) } ?? given.name,
                known.born.map { given.born.or($0) } ?? given.born)
            guard let group = groups.first(where: { $0.id == reader[Self.inputs.group] }) else {
                throw FieldErrors(Self.inputs.group, visit.tr("Choose a group."))
            }
            let today = group.today(at: visit.now)
            if let refusal = group.refusal(born: born, on: today) {
                throw Self.errors(refusal, group, visit, asksBirthday: born != known.born)
            }
            let contracts = try StudyContract.found(
                "c.group_id = \(group.id) and c.person_id = \(child.id) and \(StudyContract.holdsUntil) >= \(group.firstDay(on: today))",
                in: tx)
            if !contracts.isEmpty {
                throw FieldErrors(Self.inputs.group, visit.tr("The child has a contract with this group already."))
            }
            try StudyApplication.makeWay(for: child.id, in: group.id, by: visit.viewer.personID, at: visit.now, on: today, in: tx)
            // Sent twice it is one application; so is a second wish while the first one waits.
            let once = reader.form["once"].flatMap { $0.isEmpty ? nil : $0 }
            let id = once.map { UUID.derived(from: child.id, "application \(group.id.text) \($0)") } ?? .v7(at: visit.now)
            let number = try CertificateCopy.of(child.id, in: tx).number
            let agreed = group.isCertified ? reader[Self.agreed.row(group.id.text)] : nil
            let filed = try tx.execute(
                """
                insert into study_application (id, group_id, organisation_id, person_id, certificate, full_name, born_on, by_organisation,
                    filed_by, filed_at, agreed_part, shares_data)
                values (\(id), \(group.id), \(group.organisationID), \(child.id), \(number ?? ""), \(name), \(born), false,
                    \(visit.viewer.personID), \(visit.now), \(agreed), \(reader[Self.withData] == true))
                on conflict do nothing
                """)
            if filed == 0 {
                let known: [String]? = try tx.first(
                    """
                    select array[full_name, born_on::text, coalesce(agreed_part, 0)::text] from study_application
                    where group_id = \(group.id) and person_id = \(child.id) and not by_organisation order by filed_at desc limit 1
                    """, as: [String].self)
                let sent: [String] = [name, born.iso, "\(agreed?.kopecks ?? 0)"]
                _ = try visit.isRepeat(of: known, by: sent, beside: Self.inputs.group.name)
            }
            if filed > 0, number == nil, let typed {
                _ = try TypedCertificates.request(typed, for: child.id, on: today, at: visit.now, in: tx, outbox: outbox)
            }
        }
        return .seeOther("/journal/contracts?tab=waiting&done=applied")
    }

    /// Withdraws an application. Nothing changes if it is already withdrawn or decided.
    func withdraw(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("application")
        let state = try await database.transaction { tx -> StudyApplication.State in
            guard let application = try StudyApplication.found("id = \(id) and person_id = \(child)", locked: true, in: tx).first else {
                throw Problem.notFound
            }
            guard application.state == .filed else { return application.state }
            try application.decide(.withdrawn, by: visit.viewer.personID, at: visit.now, in: tx)
            return .withdrawn
        }
        let done = state == .withdrawn ? "withdrawn" : "decided"
        return .seeOther(Routes.address("/journal/children/{child}/applications/{application}", child, id, query: ["done": done]))
    }

    /// - Parameter asksBirthday: whether the form has a field for it, beside which an unfit age is named.
    static func errors(
        _ refusal: AppliedGroup.Refusal, _ group: AppliedGroup, _ visit: Visit, asksBirthday: Bool = true
    ) -> FieldErrors {
        switch refusal {
        case .closed: FieldErrors(Self.inputs.group, visit.tr("This group is not enrolling now."))
        case .over: FieldErrors(Self.inputs.group, visit.tr("The period of this group is over."))
        case .noTimes: FieldErrors(Self.inputs.group, visit.tr("This group has no timetable yet."))
        case .age(let age):
            FieldErrors([
                asksBirthday ? GivenChild.inputs.born.name : Self.inputs.group.name: visit.tr(
                    "The programme is for children of %@ to %@ years; on the first day of study the child will be %@.",
                    group.ages.lowerBound, group.ages.upperBound, age)
            ])
        }
    }
}
