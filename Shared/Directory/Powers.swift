import Events
public import Foundation
public import Kernel
public import Postgres

/// What a viewer may do about some children: decided as often as a page needs it, from what one statement told.
///
/// The same decisions as `Directory.decide` makes one by one.
public struct Powers: Sendable {
    private let entitlement: Entitlement
    private let places: [UUID: Entitlement.Place]
    private let zones: [UUID: SchoolZone]
    private let moment: Date

    /// Whether he holds a permission about a child. Of a child that was not asked for nothing is known.
    public func may(_ permission: Permission, _ child: UUID) -> Bool {
        entitlement.decide(permission, about: .child(child), place: places[child]) == .allowed
    }

    /// Returns whether a role gives him a permission about a class of a school, or about the whole school for nil.
    ///
    /// Whom he teaches is not considered.
    public func may(_ permission: Permission, at school: UUID, inClass schoolClass: UUID? = nil) -> Bool {
        let subject: Subject = schoolClass.map(Subject.schoolClass) ?? .school(school)
        return entitlement.decide(permission, about: subject, place: Entitlement.Place(schoolID: school, classID: schoolClass)) == .allowed
    }

    /// Returns the school of a child that was asked for.
    public func school(of child: UUID) -> UUID? { places[child]?.schoolID }

    /// Returns whether he has any role at a school.
    public func works(at school: UUID) -> Bool { entitlement.rights?.roles.contains { $0.schoolID == school } ?? false }

    /// The children about whom he, as their guardian, holds a permission: each grant ends by the clock of the child's school.
    public func children(for permission: Permission) -> [UUID] {
        entitlement.children(for: permission) { (zones[$0] ?? .moscow).day(of: moment) }.filter { places[$0] != nil }
    }

    fileprivate init(_ entitlement: Entitlement, _ places: [UUID: Entitlement.Place], _ zones: [UUID: SchoolZone], at moment: Date) {
        self.entitlement = entitlement
        self.places = places
        self.zones = zones
        self.moment = moment
    }
}

extension Directory {
    /// What the viewer may do about these children and his own, in one statement.
    ///
    /// - Parameters:
    ///   - moment: by which each school's own clock says whether a grant to its child still holds (`Powers.children(for:)`).
    ///   - day: by which it is decided about one child (`Powers.may`): the date in the zone of the school that is asked about.
    public static func powers(
        of viewer: Viewer, about children: Set<UUID>, at moment: Date, on day: Day, in tx: borrowing Transaction
    ) throws -> Powers {
        let household = try Household(of: viewer, and: children, teachingOn: day, in: tx)
        let entitlement = Entitlement(viewer: viewer, rights: household.own.rights, sessionHasEnded: household.own.sessionHasEnded, on: day)
        return Powers(entitlement, household.places, household.zones, at: moment)
    }
}
