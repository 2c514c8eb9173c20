import Directory
import Events
import Foundation
import JWTKit
import Kernel
import Postgres
import Web

/// Makes the five-minute tokens with which all services know who asks.
actor TokenSigner {
    private let signingKeys: SigningKeys
    private var prepared: (id: UUID, keys: JWTKeyCollection)?

    init(_ signingKeys: SigningKeys) { self.signingKeys = signingKeys }

    /// - Returns: the token, signed with the key that is current.
    func token(for person: SignedInPerson, session: OpenedSession, now: Date) async throws -> String {
        var token = SessionToken(
            person: person.id, session: session.id, rights: person.rightsNumber, name: person.name.full,
            kids: person.children.map { SessionToken.Kid(id: $0.id, name: $0.name, accent: $0.accent.rawValue) },
            language: person.language, isPupil: person.isPupil, sections: StaffSections.of(person),
            starts: StaffSections.starts(of: person), closed: person.closed, now: now)
        token.exp = ExpirationClaim(value: min(token.exp.value, session.expiresAt))
        token.provedUntil = session.provedUntil
        token.ends = session.expiresAt
        token.partlyClosed = person.partlyClosed.map(\.rawValue).sorted()
        if !person.leavers.isEmpty {
            token.leavers = person.leavers.map { SessionToken.Kid(id: $0.id, name: $0.name, accent: $0.accent.rawValue) }
        }
        return try await sign(token, now: now)
    }

    /// - Returns: the token of a terminal's cabinet, for a minute and a half.
    func token(for guest: KioskGuest, now: Date) async throws -> String {
        try await sign(
            KioskToken(pupil: guest.pupil, session: guest.session, code: guest.code, language: guest.language, now: now), now: now)
    }

    private func sign(_ payload: some JWTPayload, now: Date) async throws -> String {
        let key = try await signingKeys.current(now: now)
        let keys: JWTKeyCollection
        if let prepared, prepared.id == key.id {
            keys = prepared.keys
        } else {
            keys = JWTKeyCollection()
            await keys.add(ecdsa: try ES256PrivateKey(pem: key.privateKey), kid: JWKIdentifier(string: key.id.text))
            prepared = (key.id, keys)
        }
        return try await keys.sign(payload, kid: JWKIdentifier(string: key.id.text))
    }
}

/// The pages that a role opens, as the navigation names them; they follow from the list of permissions.
enum StaffSections {
    /// What these roles open wherever they are held.
    static func of(_ roles: [Role]) -> [String] { opened(RoleSections.ofSchools, by: roles) }

    static func of(_ person: SignedInPerson) -> [String] {
        let kept = opened(RoleSections.ofRegisters, by: person.rolesAtRegisters)
        // Where a municipality keeps the certificates, this page still leads an accountant to what they owe his organisation.
        let owed = kept.isEmpty && person.roles.contains(.accountant) ? ["certificate-money"] : []
        let usable: [String] = of(person.roles).filter { isUsable($0, by: person) }
        let coming: [String] = person.willLeadClass && !usable.contains("invitations") ? ["invitations"] : []
        // The family's menu has gone with the last child, and this is the way to what it has left behind.
        let family: [String] = person.hasOnlyLeavers ? ["my-children"] : []
        let search: [String] = opened([(StaffSearch.section, .searchSchool)], by: person.roles)
        return usable + coming + kept + owed + family + search + opened(RoleSections.ofOrganisations, by: person.rolesAtOrganisations)
    }

    /// Whether his schools have what a section needs. Its pages open by their addresses in any case.
    private static func isUsable(_ section: String, by person: SignedInPerson) -> Bool {
        switch section {
        case "visitors": person.hasGuard
        case "my-books": person.hasLibrarian
        case "year-change", "orders", "transfers", "arrivals", "consents", "substitutions", "periods", "roll-call",
            "early-leave", "class-meals", "class-services", "leavers", "movement", "study":
            person.hasClasses
        default: true
        }
    }

    private static func opened(_ entries: [(section: String, permission: Permission)], by roles: [Role]) -> [String] {
        entries.filter { entry in roles.contains { entry.permission.roles[$0] != nil } }.map(\.section)
    }

    /// The sections at which somebody's roles begin. Whoever runs the groups of an organisation begins at its applications.
    static func starts(of person: SignedInPerson) -> [String] {
        let applications: [String] = person.isFounding ? [] : opened(RoleSections.ofOrganisations, by: person.rolesAtOrganisations)
        return applications + RoleSections.starts(of: person.roles)
    }

    /// Where somebody begins: at his work, and without any at the family's home.
    static func start(of person: SignedInPerson, at schools: [SchoolRecord]) -> String {
        let hasWork: Bool = person.roles.contains { $0 != .employee }
        let isParent: Bool = !person.children.isEmpty || person.hasOnlyLeavers
        if person.isPupil || (isParent && !hasWork) { return "/" }
        return FirstPage.ofStaff(of(person), preferring: starts(of: person), at: schools)
    }
}
