import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A child's certificate: a family activates it here, and says how an application on an organisation's initiative is confirmed (SE-01,
/// SE-11).
struct ChildCertificatePage: Page {
    struct Choice: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let title: String
        let sentence: String
        let isChosen: Bool
    }

    enum Outcome: String, CaseIterable { case requested, active, protected }

    static let outcome = Input.choice("done", of: Outcome.allCases)
    static let template = "contracts/certificate"
    let title: String
    let section = "contracts"
    let name: String
    let accent: String
    let siblings: LinkRow?
    let done: String?
    let address: String
    let isActive: Bool
    let fields: [Field]
    let choices: [Choice]
    /// What is wrong with the choice.
    let wrongChoice: String?
    let codeWord: Field
}

extension ChildCertificatePage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let child = try visit.uuid("child")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (record, known, copy, siblings) = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            return (
                record, try CertificateProtection.of(child, in: tx), try CertificateCopy.of(child, in: tx),
                try Directory.children(of: visit.viewer, .representChild, at: visit.now, in: tx)
            )
        }
        title = visit.tr("Certificate of supplementary education")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        self.siblings = ChildSwitch.row(siblings, current: child, visit) { Routes.address("/journal/children/{child}/certificate", $0) }
        done = ContractWords.done(visit)
        address = Routes.address("/journal/children/{child}/certificate", child)
        isActive = copy.isActive(on: visit.today)
        fields = GivenChild.fields(
            .init(certificate: copy.number, fullName: known?.fullName ?? record.name?.full, born: known?.born), form)
        let inputs = SettleCertificate.protection
        let chosen = form.text(inputs.presence, known?.presence)
        choices = PresenceCheck.allCases.map { check in
            let (title, sentence) = Self.words(check)
            return Choice(
                id: "presence-\(check.rawValue)", value: check.rawValue, title: visit.tr(title), sentence: visit.tr(sentence),
                isChosen: check.rawValue == chosen)
        }
        wrongChoice = form.errors[inputs.presence]
        // It is never shown again.
        codeWord = FormRenderer(for: visit, typed: nil, errors: errors).field(
            inputs.word,
            hint: known?.codeWordHash == nil
                ? visit.tr("Only where it is asked for. You say it to the organisation.")
                : visit.tr("Leave it empty to keep the present one. Change it from time to time."))
    }

    private static func words(_ check: PresenceCheck) -> (String, String) {
        switch check {
        case .forbidden: ("Enrolment forbidden", "New applications come from your own cabinet only.")
        case .name:
            (
                "Confirmation by full name",
                "Where you have applied before, the certificate's number and the child's name are enough. Not recommended."
            )
        case .codeWord: ("Confirmation by code word", "You have to be there and say the word. Recommended.")
        }
    }
}
