public import Events
public import Foundation
public import Kernel

/// What a service knows about an API key, and the rule that decides what the key may read.
public struct KnownAPIKey: Sendable {
    public enum Decision: Sendable, Hashable {
        case allowed
        /// The key is revoked, or its last day is over.
        case invalid
        /// The school has not admitted the key, or does not exist.
        case notAdmitted
        /// Nobody has granted the scope at the school, or its grantor has lost the role.
        case lacksScope
    }

    public let id: UUID
    public let lastDay: Day
    public let isRevoked: Bool
    let admissions: [APIAdmission]
    /// The time zones of those admitting schools that the service knows.
    let zones: [UUID: SchoolZone]
    /// The present roles of the grantors.
    let roles: [UUID: [RoleHeld]]

    /// Returns a school's time zone, or Moscow's for a school that has not admitted the key.
    public func zone(of schoolID: UUID) -> SchoolZone { zones[schoolID] ?? .moscow }

    /// Decides whether the key may read a scope at a school or municipality.
    public func decide(_ scope: APIScope, at schoolID: UUID, now: Date) -> Decision {
        guard isValid(in: zone(of: schoolID), now: now) else { return .invalid }
        guard zones[schoolID] != nil, let admission: APIAdmission = admissions.first(where: { $0.schoolID == schoolID }) else {
            return .notAdmitted
        }
        let isGranted: Bool = admission.grants.contains { (grant: APIGrant) -> Bool in
            grant.scope == scope && scope.mayBeGranted(by: roles[grant.grantorID] ?? [], at: schoolID)
        }
        return isGranted ? .allowed : .lacksScope
    }

    /// Decides about a request that names no school, and returns the schools that it may read, in the order of their identifiers.
    public func decideAtAnySchool(_ scope: APIScope, now: Date) -> (decision: Decision, schools: [UUID]) {
        let schools: [UUID] = zones.keys.filter { decide(scope, at: $0, now: now) == .allowed }.sorted()
        guard schools.isEmpty else { return (.allowed, schools) }
        let clocks: [SchoolZone] = zones.isEmpty ? [.moscow] : Array(zones.values)
        return (clocks.contains { isValid(in: $0, now: now) } ? .lacksScope : .invalid, [])
    }

    private func isValid(in zone: SchoolZone, now: Date) -> Bool { !isRevoked && zone.day(of: now) <= lastDay }
}
