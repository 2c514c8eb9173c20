import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The parents whom the school knows of one pupil, with the form that adds one and the way to the family's invitations.
struct ParentsPage: Page {
    static let template = "entry/parents"

    struct Parent: Encodable, Sendable {
        let name: String
        let what: String
        let address: String
        /// The dialog that removes the parent; present only for a parent who was added by hand.
        let removal: Confirmation?
        /// The page on which the office ends the parent's rights, or cancels that entry.
        let rights: String
        /// The page of the contacts that the school holds; nil for a parent without rights.
        let contacts: String?
    }

    /// A parent of the same name, about whom the form asks.
    struct Candidate: Encodable, Sendable {
        let id: UUID
        let name: String
        let what: String
    }

    let title: String
    let section = "people"
    let child: String
    let childAddress: String
    let action: String
    let done: String?
    let parents: [Parent]
    /// Those whose rights the office has ended, and those whom a list names no more.
    let former: [Parent]
    /// The URL of the family's invitations; nil if the user may not issue them.
    let invitations: String?
    /// Who issues them, for a user who may not.
    let inviters: String?
    let question: String?
    let candidates: [Candidate]
    let person: PersonFields
    let relation: Field
    let phone: Field
    let email: Field

    private struct Listed: Record {
        let id: UUID
        let name: PersonName
        let relation: String?
        let isByHand: Bool
        let isRegistered: Bool
        let hasEnded: Bool
        /// The first day without rights, by the office's entry.
        let endsFrom: Day?
        let isRestricted: Bool

        init(row: DatabaseRow) throws {
            id = try row["id"]
            name = try row.name()
            relation = try row["relation"]
            isByHand = try row["by_hand"]
            isRegistered = try row["is_registered"]
            hasEnded = try row["ended"]
            endsFrom = try row["from_on"]
            isRestricted = try row["is_restricted"]
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let id = try visit.uuid("person")
        let inputs = ParentRoutes.inputs
        let form = try await FormRenderer.trimming(for: visit, errors: errors)
        let asked = form.name(askedAbout: inputs.namesake)
        let (pupil, listed, namesakes, invited, curators) = try await database.read {
            tx -> (PersonName, [Listed], [KnownParent], UUID?, String?) in
            guard let pupil = try Directory.child(id, in: tx), !pupil.hasLeft, let name = pupil.name else { throw Problem.notFound }
            let listed = try tx.records(
                """
                select p.id, p.surname, p.given_name, p.patronymic, g.relation, g.by_hand, g.ended, e.from_on,
                    exists (select from login l where l.person_id = p.id) as is_registered,
                    exists (select from pickup_restriction r where r.child_id = g.child_id and \(RestrictedParents.includes("p"))
                        and coalesce(r.until_on, 'infinity') >= \(visit.today)) as is_restricted
                from guardianship g join person p on p.id = g.guardian_id
                    left join rights_ending e on e.child_id = g.child_id and e.guardian_id = p.id and e.cancelled_at is null
                where g.child_id = \(id) and not p.ended and g.source <> 'family'
                    and (not g.ended or not g.by_hand or e.id is not null)
                order by g.is_primary desc, \(SQL.nameOrder(of: "p")), p.id
                """, as: Listed.self)
            let invited = try pupil.classID.flatMap { home in
                try Directory.decide(visit.viewer, .issueInvitations, about: .schoolClass(home), on: visit.today, in: tx) == .allowed
                    ? home : nil
            }
            let curators: String? = invited == nil ? try WhoMay.invite(at: [pupil.schoolID], visit, in: tx) : nil
            return (name, listed, try asked.map { try KnownParent.called($0, at: pupil.schoolID, in: tx) } ?? [], invited, curators)
        }
        title = visit.tr("Parents")
        child = pupil.full
        childAddress = Routes.address("/identity/people/{person}", id)
        action = Routes.address("/identity/people/{person}/parents", id)
        done = visit.isAsked(EntryRoutes.done) ? visit.tr("Saved. All parts of the system know it in a moment.") : nil
        parents = listed.filter { !$0.hasEnded }.map { Self.parent($0, of: id, visit) }
        former = listed.filter(\.hasEnded).map { Self.parent($0, of: id, visit) }
        invitations = invited.map { Routes.address("/identity/classes/{class}/invitations", $0, query: ["family": id]) }
        inviters = curators.map { $0 + " " + visit.tr("The class teacher can also invite the family.") }
        question = errors[inputs.namesake]
        candidates = namesakes.map {
            Candidate(id: $0.id, name: $0.name.full, what: visit.tr("Children: %@", $0.children.joined(separator: "; ")))
        }
        person = PersonFields(form, numberHint: visit.tr("May stay empty: the next list of the school brings it."))
        relation = form.field(inputs.relation)
        phone = form.field(inputs.phone)
        email = form.field(inputs.email)
    }

    private static func parent(_ parent: Listed, of child: UUID, _ visit: Visit) -> Parent {
        let removal = Confirmation(
            id: "remove-\(parent.id.text)", button: visit.tr("Added by mistake"), heading: parent.name.full,
            sentence: visit.tr("This person loses access to the child at once, and so do the adults whom he or she has let in."),
            action: Routes.address("/identity/people/{person}/parents/{parent}/end", child, parent.id),
            decision: visit.tr("Remove from the parents"))
        let facts = [
            parent.relation, parent.isRegistered || parent.hasEnded ? nil : visit.tr("not registered"),
            parent.isRestricted && !parent.hasEnded ? visit.tr("restricted from taking the child") : nil,
            parent.endsFrom.map { visit.tr("no rights from %@", visit.fullDate($0)) }
                ?? (parent.hasEnded ? visit.tr("no longer in the lists") : nil),
        ]
        return Parent(
            name: parent.name.full, what: facts.compactMap(\.self).joined(separator: ", "),
            address: Routes.address("/identity/people/{person}", parent.id), removal: parent.isByHand && !parent.hasEnded ? removal : nil,
            rights: Routes.address("/identity/people/{person}/parents/{parent}/rights", child, parent.id),
            contacts: parent.hasEnded || parent.endsFrom.map { $0 <= visit.today } == true
                ? nil : Routes.address("/identity/people/{person}/parents/{parent}/contacts", child, parent.id))
    }
}
