import Directory
import Events
import Foundation
import Kernel
import Web

/// The page that lists the staff of the municipalities where the user is the authorised body.
struct MunicipalStaffPage: Page {
    static let template = "partners/municipal-staff"

    let title: String
    let section = "municipal-staff"
    let municipalities: [ShownPartner]

    init(_ visit: Visit, _ all: [PartnerStaff]) {
        title = visit.tr("Staff")
        municipalities = all.map { ShownPartner($0, .municipality, visit) }
    }
}

/// The page that lists the staff of the caterers where the user is a manager.
struct CatererStaffPage: Page {
    static let template: String = "partners/caterer-staff"

    let title: String
    let section: String = "caterer-staff"
    let caterers: [ShownPartner]

    init(_ visit: Visit, _ all: [PartnerStaff]) {
        title = visit.tr("Staff")
        caterers = all.map { ShownPartner($0, .caterer, visit) }
    }
}

/// The staff of one municipality or caterer, with the buttons of whoever appoints them.
struct ShownPartner: Encodable, Sendable {
    /// A button that sends a form.
    struct Act: Encodable, Sendable {
        let action: String
        let button: String
        let role: String?
    }

    struct Person: Encodable, Sendable {
        let id: UUID
        let name: String
        let roles: String
        let state: String
        let acts: [Act]
        let questions: [Confirmation]
    }

    let id: UUID
    let name: String
    let people: [Person]
    let offers: [SentOffer]
    let enter: String
    let rules: String

    init(_ place: PartnerStaff, _ kind: PartnerKind, _ visit: Visit) {
        id = place.id
        name = place.name
        people = place.members.map { Self.person($0, at: place.id, kind, visit) }
        offers = place.offers.map { SentOffer(visit, $0, givable: kind.roles) }
        enter = kind.entry(at: place.id)
        rules = kind.rules(at: place.id)
    }

    private static func person(_ member: PartnerStaff.Member, at place: UUID, _ kind: PartnerKind, _ visit: Visit) -> Person {
        let staff = member.staff
        let isOneself = staff.id == visit.viewer.personID
        let waiting = member.invitedUntil.map { visit.tr("the invitation holds until %@", visit.format.date(visit.zone.day(of: $0))) }
        let state = [member.number.map { "№\u{a0}\($0)" }, staff.isRegistered ? nil : waiting ?? visit.tr("not registered")]
        let invitation = Act(
            action: kind.invitation(of: staff.id, at: place),
            button: waiting == nil ? visit.tr("Create an invitation") : visit.tr("Replace the invitation"), role: nil)
        let appointments = kind.roles.filter { role in !staff.roles.contains { $0.role == role } }.map { role in
            Act(
                action: kind.appointment(of: staff.id, at: place),
                button: visit.tr("Give the role «%@»", visit.tr(role.english)), role: role.rawValue)
        }
        let isLast = staff.roles.count == 1
        let questions = staff.roles.map { held in
            Confirmation(
                id: "take-\(held.id.text)",
                button: isLast ? visit.tr("Dismiss from the staff") : visit.tr("Take away the role «%@»", visit.role(held)),
                heading: staff.name.full, sentence: visit.tr("What the role «%@» opens is closed at once.", visit.role(held)),
                action: kind.end(ofRole: held.id, at: place),
                decision: isLast ? visit.tr("Dismiss from the staff") : visit.tr("Take the role away"))
        }
        return Person(
            id: staff.id, name: staff.name.full, roles: visit.roles(staff.roles),
            state: state.compactMap(\.self).joined(separator: ", "),
            acts: isOneself ? [] : (staff.isRegistered ? [] : [invitation]) + appointments, questions: isOneself ? [] : questions)
    }
}

/// The form for adding a member of a municipality's or a caterer's staff, with their roles.
struct PartnerEntryPage: Page {
    static let template = "partners/entry"

    struct Post: Encodable, Sendable {
        let role: String
        let title: String
        let opens: String
        let isTicked: Bool
    }

    let title: String
    let section: String
    /// The name of the municipality or the caterer.
    let municipality: String
    let back: String
    let action: String
    let person: PersonFields
    let roles: [Post]
    let rolesWrong: String?
    let namesakes: NamesakeQuestion?

    init(_ visit: Visit, _ kind: PartnerKind, place: (id: UUID, name: String), form: FormRenderer, namesakes: [Namesake]) {
        title = visit.tr("New member of staff")
        section = kind.section
        municipality = place.name
        back = kind.staffPage
        action = kind.entry(at: place.id)
        let inputs = PartnerStaffInputs(kind)
        person = PersonFields(form, numberHint: "")
        let ticked = form.reader?[inputs.roles] ?? []
        roles = kind.roles.map { role in
            Post(
                role: role.rawValue, title: visit.tr(role.english),
                opens: Self.work(of: role, visit),
                isTicked: ticked.contains(role))
        }
        rolesWrong = form.errors[inputs.roles]
        self.namesakes = NamesakeQuestion(visit, form.errors[inputs.namesake], namesakes) { _ in kind.staffPage }
    }

    private static func work(of role: Role, _ visit: Visit) -> String {
        switch role {
        case .authorisedBody: visit.tr("sets the nominal, the cap and the rates, reads the payments, appoints staff")
        case .educationOfficer: visit.tr("reads the schools' figures without names, enters rates of free meals and holidays")
        case .catererManager: visit.tr("keeps the menu and prices, reads portions, complaints and acts, appoints staff")
        case .catererAccountant: visit.tr("loads bank statements, sees the payers' names, reads acts")
        default: visit.tr("issues and activates certificates, sees the children's names, reads the payments")
        }
    }
}
