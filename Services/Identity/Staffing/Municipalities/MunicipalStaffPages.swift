import Directory
import Events
import Foundation
import Kernel
import Web

/// The page that lists the staff of the municipalities where the user is the authorised body.
struct MunicipalStaffPage: Page {
    static let template = "municipality/staff"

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

    struct Municipality: Encodable, Sendable {
        let id: UUID
        let name: String
        let people: [Person]
        let offers: [SentOffer]
        let enter: String
    }

    let title: String
    let section = "municipal-staff"
    let municipalities: [Municipality]

    init(_ visit: Visit, _ all: [MunicipalStaff]) {
        title = visit.tr("Staff")
        municipalities = all.map { place in
            Municipality(
                id: place.id, name: place.name, people: place.members.map { Self.person($0, at: place.id, visit) },
                offers: place.offers.map { SentOffer(visit, $0, givable: Role.ofMunicipalities) },
                enter: Routes.address("/identity/municipalities/{municipality}/staff/new", place.id))
        }
    }

    private static func person(_ member: MunicipalStaff.Member, at place: UUID, _ visit: Visit) -> Person {
        let staff = member.staff
        let isOneself = staff.id == visit.viewer.personID
        let waiting = member.invitedUntil.map { visit.tr("the invitation holds until %@", visit.format.date(visit.zone.day(of: $0))) }
        let state = [member.number.map { "№\u{a0}\($0)" }, staff.isRegistered ? nil : waiting ?? visit.tr("not registered")]
        let invitation = Act(
            action: Routes.address("/identity/municipalities/{municipality}/staff/{person}/invitation", place, staff.id),
            button: waiting == nil ? visit.tr("Create an invitation") : visit.tr("Replace the invitation"), role: nil)
        let appointments = Role.ofMunicipalities.filter { role in !staff.roles.contains { $0.role == role } }.map { role in
            Act(
                action: Routes.address("/identity/municipalities/{municipality}/staff/{person}/roles", place, staff.id),
                button: visit.tr("Give the role «%@»", visit.tr(role.english)), role: role.rawValue)
        }
        let isLast = staff.roles.count == 1
        let questions = staff.roles.map { held in
            Confirmation(
                id: "take-\(held.id.text)",
                button: isLast ? visit.tr("Dismiss from the staff") : visit.tr("Take away the role «%@»", visit.role(held)),
                heading: staff.name.full, sentence: visit.tr("What the role «%@» opens is closed at once.", visit.role(held)),
                action: Routes.address("/identity/municipalities/{municipality}/roles/{role}/end", place, held.id),
                decision: isLast ? visit.tr("Dismiss from the staff") : visit.tr("Take the role away"))
        }
        return Person(
            id: staff.id, name: staff.name.full, roles: visit.roles(staff.roles),
            state: state.compactMap(\.self).joined(separator: ", "),
            acts: isOneself ? [] : (staff.isRegistered ? [] : [invitation]) + appointments, questions: isOneself ? [] : questions)
    }
}

/// The form for adding a member of a municipality's staff, with their roles.
struct MunicipalEntryPage: Page {
    static let template = "municipality/entry"

    struct Post: Encodable, Sendable {
        let role: String
        let title: String
        let opens: String
        let isTicked: Bool
    }

    let title: String
    let section = "municipal-staff"
    let municipality: String
    let action: String
    let person: PersonFields
    let roles: [Post]
    let rolesWrong: String?
    let namesakes: NamesakeQuestion?

    init(_ visit: Visit, municipality: (id: UUID, name: String), form: FormRenderer, namesakes: [Namesake]) {
        title = visit.tr("New member of staff")
        self.municipality = municipality.name
        action = Routes.address("/identity/municipalities/{municipality}/staff/new", municipality.id)
        let inputs = MunicipalStaffInputs()
        person = PersonFields(form, numberHint: "")
        let ticked = form.reader?[inputs.roles] ?? []
        roles = Role.ofMunicipalities.map { role in
            Post(
                role: role.rawValue, title: visit.tr(role.english),
                opens: role == .authorisedBody
                    ? visit.tr("sets the nominal, the cap and the rates, reads the payments, appoints staff")
                    : visit.tr("issues and activates certificates, sees the children's names, reads the payments"),
                isTicked: ticked.contains(role))
        }
        rolesWrong = form.errors[inputs.roles]
        self.namesakes = NamesakeQuestion(visit, form.errors[inputs.namesake], namesakes) { _ in "/identity/municipal-staff" }
    }
}
