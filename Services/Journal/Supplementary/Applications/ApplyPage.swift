import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A guardian applies for a place in a group of a programme (SE-01, SE-08).
struct ApplyPage: Page {
    static let template = "contracts/apply"
    let title: String
    let section = "contracts"
    let programme: String
    /// Where the programme is described.
    let description: String
    let organisation: String
    /// Children of the family, where there are several.
    let siblings: LinkRow?
    let child: String
    let name: String
    let accent: String
    let address: String
    /// Where he can learn; nil when no group takes applications.
    let group: Field?
    let hasGroup: Bool
    let fields: [Field]
    /// Where the certificate is activated; nil when it is.
    let activation: String?
    let mean: MeanRating?
}

extension ApplyPage {
    private struct Reading {
        let groups: [AppliedGroup]
        let taken: [UUID: Int]
        let children: [ChildRecord]
        let child: ChildRecord
        let certificate: ChildCertificate?
        let born: Day?
        let mean: MeanRating?
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let programme = try visit.uuid("programme")
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = ApplyForms.inputs
        let asked = form.sentOrLinked(inputs.child)
        let read = try await database.read { tx -> Reading in
            let groups = try AppliedGroup.found("p.id = \(programme)", in: tx).filter(\.isPublished)
            let children = try Directory.children(of: visit.viewer, .representChild, at: visit.now, in: tx).filter { !$0.hasLeft }
            guard !groups.isEmpty, let child = children.first(where: { $0.id == asked }) ?? children.first else {
                throw Problem.notFound
            }
            return Reading(
                groups: groups, taken: try AppliedGroup.taken(in: groups.map(\.id), on: groups[0].today(at: visit.now), in: tx),
                children: children, child: child, certificate: try ChildCertificate.of([child.id], in: tx)[child.id],
                born: try NavigatorChild.born(child.id, in: tx), mean: try MeanRating.of(programme, visit, in: tx))
        }
        let first = read.groups[0]
        let chosen = form.sentOrLinked(inputs.group)
        title = visit.tr("Application for a programme")
        self.programme = first.programme
        description = Routes.address("/journal/programmes/{programme}", programme)
        organisation = first.organisation
        func link(_ child: ChildRecord) -> LinkRow.Link {
            LinkRow.Link(
                child.name?.given ?? child.pupilCode,
                Routes.address("/journal/programmes/{programme}/apply", programme, query: ["child": child.id, "group": chosen]),
                isCurrent: child.id == read.child.id,
                note: child.className?.description, accent: child.accent)
        }
        siblings = read.children.count > 1 ? LinkRow(visit.tr("Children"), read.children.map(link)) : nil
        child = read.child.id.text
        name = read.child.name?.given ?? read.child.pupilCode
        accent = read.child.accent.rawValue
        address = Routes.address("/journal/programmes/{programme}/apply", programme)
        let open = read.groups.filter { $0.isOpen && $0.hasTimes && $0.ends >= $0.today(at: visit.now) }
        func choice(_ group: AppliedGroup) -> (UUID, String) {
            let free = max(0, group.places - (read.taken[group.id] ?? 0))
            let places = free == 0 ? visit.tr("no free place now") : visit.trn(free, "%d free place", "%d free places")
            return (group.id, "\(group.title), \(ContractWords.days(group.starts, group.ends, visit)), \(places)")
        }
        let hint = visit.tr("Where no place is free, the application waits for one.")
        group = open.isEmpty ? nil : form.field(inputs.group, chosen, among: open.map(choice), hint: hint)
        hasGroup = !open.isEmpty
        fields = GivenChild.fields(
            .init(
                certificate: read.certificate?.number, fullName: read.certificate?.fullName ?? read.child.name?.full,
                born: read.certificate?.born ?? read.born), form)
        activation = read.certificate == nil ? Routes.address("/journal/children/{child}/certificate", read.child.id) : nil
        mean = read.mean
    }
}
