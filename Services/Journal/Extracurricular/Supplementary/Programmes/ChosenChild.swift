import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The child for whom a family browses programmes: the requested one, else the last chosen, else the first.
/// No child is chosen for an organisation's staff.
struct ChosenChild: Sendable {
    static let input = Input.identifier("child")

    let id: UUID?
    let name: String
    let accent: String?
    /// The child's birthday, if the parents have entered it.
    let born: Day?
    let address: ConvenientAddress?
    /// Whether the reader may apply for the child. Parents may; those to whom they gave access only read.
    let mayApply: Bool
    /// Whether the reader may know what the child's certificate has left.
    let seesCertificate: Bool
    /// The URL of the page for the child's birthday and the convenient address; nil if the user may not edit them.
    let settings: String?
    /// Links for switching between the children; nil when there are fewer than two.
    let kids: LinkRow?

    /// Chooses the child for the request; `page` returns the URL of the same page for another child.
    init(_ visit: Visit, page: (UUID) -> String, in transaction: borrowing Transaction) throws {
        let permissions: [Permission] = [.seeProgrammes, .representChild, .keepParticulars, .seeContracts]
        let allowed = try Directory.children(of: visit.viewer, permissions, at: visit.now, in: transaction).map { Set($0.map(\.id)) }
        let seen = allowed[0]
        let decided = allowed[1]
        let kept = allowed[2]
        let told = allowed[3]
        let children = visit.viewer.children.filter { seen.contains($0.id) }
        let asked = visit.query(Self.input) ?? visit.chosenChild
        let chosen = children.first { $0.id == asked } ?? children.first
        id = chosen?.id
        name = chosen?.name ?? ""
        accent = chosen?.accent.rawValue
        born = try chosen.flatMap { try NavigatorChild.born($0.id, in: transaction) }
        address = try chosen == nil ? nil : ConvenientAddress.of(visit.viewer.personID, in: transaction)
        mayApply = chosen.map { decided.contains($0.id) } ?? false
        seesCertificate = chosen.map { told.contains($0.id) } ?? false
        settings = chosen.flatMap { kept.contains($0.id) ? Routes.address("/journal/children/{child}/navigator", $0.id) : nil }
        kids =
            children.count < 2
            ? nil
            : LinkRow(
                visit.tr("Children"),
                children.map { LinkRow.Link($0.name, page($0.id), isCurrent: $0.id == chosen?.id, accent: $0.accent) })
    }

    /// Says from where distances are counted, or why they are not; nil without a convenient address.
    func nearness(_ visit: Visit) -> String? {
        address.map { $0.warning(visit) ?? visit.tr("The nearest come first, counted from: %@.", $0.text(visit)) }
    }

    /// Returns the distance as text (`1,4 км от удобного вам адреса`); nil when either place is unknown.
    func distance(to organisation: Organisation, _ visit: Visit) -> String? {
        guard let from = address?.place, let place = organisation.place else { return nil }
        return visit.tr("%@ from your preferred address", ProgrammeWords.distance(from.kilometres(to: place), visit))
    }
}
