import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The form of a new member of a municipality's or a caterer's staff.
struct PartnerStaffInputs: Inputs {
    let person = PersonInputs()
    let roles: Input<[Role]>
    let namesake = Input.namesake

    init(_ kind: PartnerKind) {
        roles = Input<Role>.choice("role", of: kind.roles).many.checked(.tr("Choose the role.")) { roles, _ in !roles.isEmpty }
    }

    /// What the entry reads: a partner's staff get no number by hand.
    var ofEntry: any Inputs { person.surname.and(person.given, person.patronymic, person.gender, roles, namesake) }
}

/// A municipality's authorised body (CE-1) or a caterer's manager (CT-6) enters, invites, appoints and dismisses its people.
///
/// Neither finds anybody by number or name beyond its own staff: the people of schools are none of its business.
struct PartnerStaffRoutes: Sendable {
    let cabinet: Cabinet
    let kind: PartnerKind

    private var inputs: PartnerStaffInputs { PartnerStaffInputs(kind) }
    private var role: Input<Role> { Input<Role>.choice("role", of: kind.roles) }

    func add(to book: inout RouteBook) {
        switch kind {
        case .municipality: addMunicipal(to: &book)
        case .caterer: addCaterers(to: &book)
        }
    }

    private func addMunicipal(to book: inout RouteBook) {
        let place: RouteSubject = .school(parameter: "municipality")
        book.page("/identity/municipal-staff", .keepMunicipalStaff, about: .anySchool) { MunicipalStaffPage($0, try await staff($0)) }
        book.page("/identity/municipalities/{municipality}/staff/new", .keepMunicipalStaff, about: place) { try await entry($0) }
        book.form(
            "/identity/municipalities/{municipality}/staff/new", .keepMunicipalStaff, about: place, inputs: inputs.ofEntry,
            again: { try await entry($0, errors: $1) }
        ) { try await enter($0) }
        book.post("/identity/municipalities/{municipality}/staff/{person}/invitation", .keepMunicipalStaff, about: place) {
            try await invite($0)
        }
        book.post("/identity/municipalities/{municipality}/staff/{person}/roles", .keepMunicipalStaff, about: place, inputs: role) {
            try await give($0)
        }
        book.post("/identity/municipalities/{municipality}/roles/{role}/end", .keepMunicipalStaff, about: place) { try await take($0) }
    }

    private func addCaterers(to book: inout RouteBook) {
        let place: RouteSubject = .school(parameter: "caterer")
        book.page("/identity/caterer-staff", .keepCatererStaff, about: .anySchool) { CatererStaffPage($0, try await staff($0)) }
        book.page("/identity/caterers/{caterer}/staff/new", .keepCatererStaff, about: place) { try await entry($0) }
        book.form(
            "/identity/caterers/{caterer}/staff/new", .keepCatererStaff, about: place, inputs: inputs.ofEntry,
            again: { try await entry($0, errors: $1) }
        ) { try await enter($0) }
        book.post("/identity/caterers/{caterer}/staff/{person}/invitation", .keepCatererStaff, about: place) { try await invite($0) }
        book.post("/identity/caterers/{caterer}/staff/{person}/roles", .keepCatererStaff, about: place, inputs: role) { try await give($0) }
        book.post("/identity/caterers/{caterer}/roles/{role}/end", .keepCatererStaff, about: place) { try await take($0) }
    }

    private func staff(_ visit: Visit) async throws -> [PartnerStaff] {
        let viewer = visit.viewer
        let now = visit.now
        return try await cabinet.database.read { transaction in
            var all: [PartnerStaff] = []
            for id in try SchoolsOf.keeper(viewer, [kind.appointer], in: transaction) {
                if let staff = try PartnerStaff.read(id, now: now, in: transaction) { all.append(staff) }
            }
            return all
        }
    }

    private func entry(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> PartnerEntryPage {
        let id = try visit.uuid(kind.parameter)
        let form = try await FormRenderer.trimming(for: visit, errors: errors)
        let typed = form.name(askedAbout: inputs.namesake)
        let (name, namesakes) = try await cabinet.database.read { transaction in
            (
                try PartnerStaff.name(of: id, in: transaction),
                try typed.map { try Namesake.find($0, kind: "staff", at: id, in: transaction) } ?? []
            )
        }
        guard let name else { throw Problem.notFound }
        return PartnerEntryPage(visit, kind, place: (id, name), form: form, namesakes: namesakes)
    }

    private func enter(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        var errors = FieldErrors()
        let name = inputs.person.name(in: reader, noting: &errors)
        let gender = inputs.person.gender(of: name, in: reader, noting: &errors)
        let (roles, namesake) = try reader.read(inputs.roles, inputs.namesake, besides: errors)
        guard let name, let gender else { throw Problem.badRequest }
        let command = EnterStaff(
            schoolID: try visit.uuid(kind.parameter), name: name, gender: gender, contact: RosterContact(phone: nil, email: nil),
            number: nil, posts: roles.map { .init(role: $0) }, namesake: Namesake.Answer(namesake), by: visit.viewer.personID,
            now: visit.now)
        let outbox = cabinet.outbox
        do {
            _ = try await cabinet.database.transaction { try command.run(in: $0, outbox) }
        } catch EntryRefused.namesakes, EntryRefused.notOfThisSchool {
            throw FieldErrors([inputs.namesake.name: visit.tr("Somebody of this name works or has worked here. Is it the same person?")])
        } catch let refused as AppointmentRefused {
            throw FieldErrors([inputs.roles.name: visit.tr(refused.text)])
        }
        return .seeOther(kind.staffPage)
    }

    /// Returns the partner and the person in the request's path; throws unless the person works there.
    private func member(_ visit: Visit) async throws -> (place: UUID, person: UUID) {
        let id = try visit.uuid(kind.parameter)
        let person = try visit.uuid("person")
        let places = try await cabinet.database.read { try SchoolsOf.keeper(person, kind.roles, in: $0) }
        guard places.contains(id) else { throw Problem.notFound }
        return (id, person)
    }

    /// Issues an invitation and returns its printable sheet, the only place where the code is ever shown.
    private func invite(_ visit: Visit) async throws -> Answer {
        let (id, person) = try await member(visit)
        let command = IssueInvitations(
            circle: .staff(school: id), kinds: [.staff], only: [person], issuedBy: visit.viewer.personID, now: visit.now)
        let issued = try await command.run(cabinet.database, cabinet.bench)
        // He has registered meanwhile.
        guard !issued.isEmpty else { return .seeOther(kind.staffPage) }
        return .page(try InvitationSheetsPage(visit, heading: visit.tr("Staff"), issued, publicAddress: cabinet.publicAddress))
            .with(.cacheControl, "no-store")
    }

    private func give(_ visit: Visit) async throws -> Answer {
        let (id, person) = try await member(visit)
        guard let role = try await visit.formReader()[role] else { throw Problem.badRequest }
        let command = GiveRole(
            personID: person, school: id, role: role, className: "", subject: "", by: visit.viewer.personID, now: visit.now)
        let outbox = cabinet.outbox
        do {
            _ = try await cabinet.database.transaction { try command.run(in: $0, outbox) }
        } catch let refused as AppointmentRefused {
            throw Problem(.forbidden, "This role is not yours to give", detail: visit.tr(refused.text))
        }
        return .seeOther(kind.staffPage)
    }

    private func take(_ visit: Visit) async throws -> Answer {
        let command = TakePartnerRole(
            place: try visit.uuid(kind.parameter), roleID: try visit.uuid("role"), by: visit.viewer.personID, now: visit.now)
        let outbox = cabinet.outbox
        do {
            try await cabinet.database.transaction { try command.run(in: $0, outbox) }
        } catch AppointmentRefused.nobody {
            throw Problem.notFound
        } catch let refused as AppointmentRefused {
            throw Problem(.forbidden, "This role is not yours to take away", detail: visit.tr(refused.text))
        }
        return .seeOther(kind.staffPage)
    }
}
