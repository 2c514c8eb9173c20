import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A family's page of one application: its state, and a button to withdraw it (SE-12).
struct ApplicationPage: Page {
    static let template = "contracts/application"
    let title: String
    let section = "contracts"
    let name: String
    let accent: String
    let done: String?
    let state: Tag
    /// Why the organisation has refused.
    let reason: String?
    /// Why a filed application does not hold.
    let lapse: String?
    let organisation: String
    let programme: String
    let group: String
    let days: String
    let certificate: String
    let filed: String
    /// The deadline for an answer, the agreed parents' part, and the personal data that the user sent with it.
    let lines: [DataLine]
    /// The URL of the contract; nil until the application is confirmed.
    let contract: String?
    let withdrawal: Confirmation?
    /// The URL for activating the certificate; set only while an inactive certificate blocks the enrolment.
    let activation: String?
}

extension ApplicationPage {
    private struct Reading {
        let child: ChildRecord
        let application: StudyApplication
        let group: AppliedGroup
        let certificate: CertificateCopy
        let data: SentData?
        let contract: UUID?
        let mayDecide: Bool
    }

    init(for visit: Visit, _ database: Database) async throws {
        let child = try visit.uuid("child")
        let id = try visit.uuid("application")
        let read = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx),
                let application = try StudyApplication.found("id = \(id) and person_id = \(child)", in: tx).first
            else { throw Problem.notFound }
            return Reading(
                child: record, application: application, group: try AppliedGroup.one(application.groupID, in: tx),
                certificate: try CertificateCopy.of(child, in: tx),
                data: try SentData.of(application.filedBy == visit.viewer.personID ? [application] : [], in: tx)[id],
                contract: try tx.first(
                    "select id from study_contract where person_id = \(child) and application_id = \(id)", as: UUID.self),
                mayDecide: try Directory.decide(visit.viewer, .representChild, about: .child(child), on: visit.today, in: tx) == .allowed)
        }
        let record = read.child
        let application = read.application
        let group = read.group
        let isWaiting = application.state == .filed && read.mayDecide
        title = visit.tr("Application")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        done = ContractWords.done(visit)
        state = ContractWords.tag(of: application, on: visit.today, visit)
        lapse = application.lapse(on: visit.today).map { ContractWords.why($0, visit) }
        reason = application.reason
        organisation = group.organisation
        programme = group.programme
        self.group = group.title
        days = ContractWords.days(group.starts, group.ends, visit)
        certificate = [read.certificate.number, application.fullName].compactMap(\.self).joined(separator: ", ")
        filed = visit.format.date(group.today(at: application.filedAt))
        let deadline = application.state == .filed && lapse == nil ? application.deadline(group) : nil
        lines =
            [
                deadline.map { DataLine(visit.tr("The organisation should answer by"), visit.format.date($0)) },
                application.agreedPart.map { DataLine(visit.tr("Agreed parents' co-payment"), visit.format.money($0)) },
            ].compactMap(\.self) + (read.data?.lines(visit) ?? [])
        contract = read.contract.map { Routes.address("/journal/children/{child}/contracts/{contract}", child, $0) }
        withdrawal =
            isWaiting
            ? Confirmation(
                id: "withdraw", button: visit.tr("Withdraw"), heading: visit.tr("Withdraw the application?"),
                sentence: visit.tr("You can apply again as long as the group is open."),
                action: Routes.address("/journal/children/{child}/applications/{application}/withdrawal", child, id),
                decision: visit.tr("Withdraw")) : nil
        let isActive = read.certificate.isActive(on: group.today(at: visit.now))
        activation = isWaiting && !isActive ? Routes.address("/journal/children/{child}/certificate", child) : nil
    }
}
