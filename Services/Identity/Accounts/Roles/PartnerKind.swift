import Events
import Foundation
import Web

/// A municipality or a caterer: a row among the schools that has staff, but no classes, pupils or modules.
enum PartnerKind: CaseIterable, Sendable {
    case municipality
    case caterer

    /// Returns the kind at which a role is held; nil for a role of schools.
    init?(holding role: Role) {
        guard let kind: PartnerKind = Self.allCases.first(where: { $0.roles.contains(role) }) else { return nil }
        self = kind
    }

    var roles: [Role] { self == .caterer ? Role.ofCaterers : Role.ofMunicipalities }
    /// The role that enters, appoints and dismisses the others.
    var appointer: Role { self == .caterer ? .catererManager : .authorisedBody }
    /// The name of the path parameter that identifies it.
    var parameter: String { self == .caterer ? "caterer" : "municipality" }
    var section: String { self == .caterer ? "caterer-staff" : "municipal-staff" }
    var staffPage: String { self == .caterer ? "/identity/caterer-staff" : "/identity/municipal-staff" }

    func entry(at place: UUID) -> String {
        switch self {
        case .municipality: Routes.address("/identity/municipalities/{municipality}/staff/new", place)
        case .caterer: Routes.address("/identity/caterers/{caterer}/staff/new", place)
        }
    }

    func rules(at place: UUID) -> String {
        switch self {
        case .municipality: Routes.address("/identity/municipalities/{municipality}/rules", place)
        case .caterer: Routes.address("/identity/caterers/{caterer}/rules", place)
        }
    }

    func invitation(of person: UUID, at place: UUID) -> String {
        switch self {
        case .municipality: Routes.address("/identity/municipalities/{municipality}/staff/{person}/invitation", place, person)
        case .caterer: Routes.address("/identity/caterers/{caterer}/staff/{person}/invitation", place, person)
        }
    }

    func appointment(of person: UUID, at place: UUID) -> String {
        switch self {
        case .municipality: Routes.address("/identity/municipalities/{municipality}/staff/{person}/roles", place, person)
        case .caterer: Routes.address("/identity/caterers/{caterer}/staff/{person}/roles", place, person)
        }
    }

    func end(ofRole role: UUID, at place: UUID) -> String {
        switch self {
        case .municipality: Routes.address("/identity/municipalities/{municipality}/roles/{role}/end", place, role)
        case .caterer: Routes.address("/identity/caterers/{caterer}/roles/{role}/end", place, role)
        }
    }

    func end(ofOffer offer: UUID, at place: UUID) -> String {
        switch self {
        case .municipality: Routes.address("/identity/municipalities/{municipality}/role-offers/{offer}/end", place, offer)
        case .caterer: Routes.address("/identity/caterers/{caterer}/role-offers/{offer}/end", place, offer)
        }
    }
}
