import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// An organisation's page of one contract: the payments by month, and a form for undelivered shares (CE-10).
struct OwnContractPage: Page {
    struct Month: Encodable, Sendable, Equatable {
        let title: String
        let certificate: String
        let parents: String
        /// A note on whether the month is charged to the certificate, and how much of the month was not delivered.
        let note: String
    }

    struct Share: Encodable, Sendable, Equatable {
        let address: String
        let fields: [Field]
        let isForGroup: Bool
        let isOpen: Bool
        /// What the typed share would return, and the key that confirms it.
        let warning: String?
        let shown: String
    }

    /// The personal data that the family shared with its application (ID-39).
    struct Sent: Encodable, Sendable, Equatable {
        let lines: [DataLine]
    }

    static let template = "contracts/own"
    let title: String
    let section: String
    let back: String
    let name: String
    /// The address of the pupil's page; nil where the reader may not open it.
    let profile: String?
    let state: Tag
    let done: String?
    let notes: [String]
    let lines: [DataLine]
    /// The monthly payments, net of refunds.
    let months: [Month]
    /// The form that records an undelivered share; nil until a funded month has begun.
    let share: Share?
    let sent: Sent?
}

extension OwnContractPage {
    private struct Reading {
        let contract: StudyContract
        let group: AppliedGroup
        let number: String?
        let data: SentData?
        let links: StaffLinks
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let id = try visit.uuid("contract")
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { tx in
            guard let contract = try StudyContract.found("c.id = \(id) and c.organisation_id = \(school)", in: tx).first else {
                throw Problem.notFound
            }
            let group = try AppliedGroup.one(contract.groupID, in: tx)
            // The family's documents are read only while the contract needs them.
            let needsData = ![.finished, .terminated, .refused].contains(contract.term.state(on: group.today(at: visit.now)))
            let applications = try needsData ? contract.applicationID.map { try StudyApplication.found("id = \($0)", in: tx) } ?? [] : []
            return Reading(
                contract: contract, group: group, number: try CertificateCopy.of(contract.childID, in: tx).number,
                data: try SentData.of(applications, in: tx).first?.value, links: try StaffLinks(visit, pupils: [contract.childID], in: tx))
        }
        let contract = read.contract
        let group = read.group
        let today = read.group.today(at: visit.now)
        visit.looks(at: contract.childID)
        title = visit.tr("Contract")
        section = OrganisationTabs.section(visit)
        back = Routes.address("/journal/schools/{school}/study-contracts", school)
        name = contract.fullName
        profile = read.links.pupil(contract.childID)
        state = ContractWords.tag(contract.term.state(on: today), visit)
        done = ContractWords.done(visit)
        notes = [ContractWords.forOrganisation(contract, on: today, visit), Self.aboutMoney(contract, visit)].compactMap(\.self)
        let answer = contract.funding?.wasReserved == true || contract.term.consentUntil != nil ? contract.funding?.answer : nil
        lines =
            [
                DataLine(visit.tr("Group"), "\(group.programme), \(group.title)"),
                DataLine(visit.tr("Study"), ContractWords.days(contract.term.starts, contract.term.lastOn ?? contract.term.ends, visit)),
                DataLine(visit.tr("Certificate"), read.number ?? contract.certificate),
            ] + (answer.map { Self.sums($0, visit) } ?? [])
        months = (answer?.months ?? []).map { month in
            let percent = contract.funding?.undelivered(in: month.month) ?? 0
            let notes = [
                month.isPaid ? visit.tr("charged to the certificate") : nil,
                percent > 0 ? visit.tr("%@ percent not delivered", percent) : nil,
            ]
            return Month(
                title: visit.format.month(month.month, thisYear: today.year), certificate: visit.format.amount(month.certificate),
                parents: visit.format.amount(month.parents), note: notes.compactMap(\.self).joined(separator: ", "))
        }
        let begun = RecordUndelivered.months(of: contract, on: today)
        let inputs = RecordUndelivered.inputs
        share = begun.last.map { latest in
            Share(
                address: Routes.address("/journal/schools/{school}/study-contracts/{contract}/undelivered", school, id),
                fields: [
                    form.field(inputs.month, latest, among: begun.map { ($0, visit.format.month($0, thisYear: today.year)) }),
                    form.field(inputs.percent),
                ], isForGroup: form.reader?[inputs.isForGroup] ?? false, isOpen: errors != nil,
                warning: errors?["shown"],
                shown: errors?["shown"] == nil ? "none" : form.reader.map(RecordUndelivered.key) ?? "none")
        }
        let given = read.data?.lines(visit) ?? []
        sent = given.isEmpty ? nil : Sent(lines: given)
    }

    private static func sums(_ answer: FundingChanged, _ visit: Visit) -> [DataLine] {
        let money = visit.format.money
        return [
            DataLine(visit.tr("Price"), money(answer.price)), DataLine(visit.tr("The certificate pays"), money(answer.certificatePart)),
            DataLine(visit.tr("The parents pay"), money(answer.parentsPart)),
        ] + (answer.returned > .zero ? [DataLine(visit.tr("Returned to the certificate"), money(answer.returned))] : [])
    }

    private static func aboutMoney(_ contract: StudyContract, _ visit: Visit) -> String? {
        guard let funding = contract.funding, contract.term.waitsFor == nil else { return nil }
        let inherited = funding.chargedFrom.map {
            visit.tr(
                "This contract was made before certificates paid here. The certificate pays from %@; nothing is taken from the parents.",
                visit.format.date($0))
        }
        let words = [inherited, funding.isAnswered ? nil : visit.tr("The last change is not in the sums yet.")].compactMap(\.self)
        return words.isEmpty ? nil : words.joined(separator: " ")
    }
}
