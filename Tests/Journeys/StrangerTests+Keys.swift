import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Postgres
import Support
import Testing
import Web

/// BY-10: the same walk for programs, once the child's school lies in a municipality.
extension StrangerTests {
    /// The keys that knock at the API. Each lacks one thing that `whole` has.
    private struct Keys: Sendable {
        let whole: APISecret = APISecret()
        let ofOthers: APISecret = APISecret()
        let revoked: APISecret = APISecret()
        let expired: APISecret = APISecret()
        /// Its grantors have lost their roles, or hold them at another school.
        let orphaned: APISecret = APISecret()
        let lacking: [APIScope: APISecret] = Dictionary(uniqueKeysWithValues: APIScope.allCases.map { ($0, APISecret()) })
        /// She is the director and the accountant of the child's school.
        let head: UUID = .v7()

        func settle(_ world: World, in tx: borrowing Transaction) throws {
            let former: UUID = .v7()
            let far: UUID = .v7()
            let today: Day = SchoolZone.moscow.day(of: Date())
            func rights(_ person: UUID, at school: UUID, version: Int64) -> Told<RightsChanged> {
                let roles: [RoleHeld] = [RoleHeld(schoolID: school, role: .director), RoleHeld(schoolID: school, role: .accountant)]
                return Told(RightsChanged(personID: person, version: version, roles: roles, children: []))
            }
            let appointed: [Told<RightsChanged>] = [
                rights(head, at: world.school, version: 1), rights(former, at: world.school, version: 1),
                rights(far, at: world.otherSchool, version: 1),
            ]
            try Directory.apply(appointed, in: tx)
            let own: [UUID: UUID] = [world.school: head, world.municipality: world.authorisedBody]
            var keys: [APIKeyChanged] = [
                World.apiKey(whole, grantors: own), World.apiKey(revoked, grantors: own, isRevoked: true),
                World.apiKey(expired, grantors: own, lastDay: today - 1),
                World.apiKey(ofOthers, grantors: [world.otherSchool: far, world.otherMunicipality: world.farOfficial]),
                World.apiKey(orphaned, grantors: [world.school: former, world.municipality: world.registerKeeper]),
            ]
            keys += lacking.map { World.apiKey($0.value, grantors: own, without: $0.key) }
            try Directory.apply(keys.map { Told($0) }, in: tx)
            try Directory.apply([rights(former, at: world.otherSchool, version: 2)], in: tx)
        }
    }

    /// Only the whole key reads a list of the API, and it opens nothing else.
    func knockWithKeys(_ client: TestClient, _ book: RouteBook, _ world: World, in database: Database) async throws {
        let keys: Keys = Keys()
        try await database.transaction { try keys.settle(world, in: $0) }
        let places: [String: UUID] = ["school": world.school, "municipality": world.municipality, "child": world.child]
        for route in book.routes {
            let address: String = PathParameters.filled(route.path, day: "2026-11-20") { places[$0] }
            switch route.door {
            case .key(let scope): try await knock(client, at: route, address, needing: scope, keys, world)
            case .permitted, .kiosk, .device:
                let seen: Seen = try await read(client, address, with: keys.whole, method: route.method)
                expect([.seeOther, .unauthorized].contains(seen.status), "a key at \(route.method) \(route.path): \(seen.status)")
            case .open: continue
            }
        }
    }

    private func knock(
        _ client: TestClient, at route: RouteBook.Route, _ path: String, needing scope: APIScope, _ keys: Keys, _ world: World
    ) async throws {
        let today: String = SchoolZone.moscow.day(of: Date()).iso
        let query: String = route.api?.needsPeriod == true ? "?from=\(today)&to=\(today)" : ""
        let address: String = path + query
        let allowed: Seen = try await read(client, address, with: keys.whole)
        expectEqual(allowed.status, .ok, "the whole key at \(route.path)")
        expect(scope == .roster || !allowed.namesChild, "\(route.path) names a pupil outside the roster")

        var refusals: [(name: String, secret: APISecret?, status: HTTPResponse.Status)] = [
            ("no key", nil, .unauthorized), ("an unknown key", APISecret(), .unauthorized), ("a revoked key", keys.revoked, .unauthorized),
            ("an expired key", keys.expired, .unauthorized), ("a key whose grantor has lost her role", keys.orphaned, .forbidden),
        ]
        refusals += keys.lacking.map { ("a key without \($0.key.rawValue)", $0.value, $0.key == scope ? .forbidden : .ok) }
        for (name, secret, status) in refusals {
            let seen: Seen = try await read(client, address, with: secret)
            expectEqual(seen.status, status, "\(name) at \(route.path)")
            expect(status == .ok || !seen.namesChild, "\(name) reads a name at \(route.path)")
        }
        for person in [keys.head, world.authorisedBody] {
            let seen: Seen = try await knock(client, .get, address, world.token(person))
            expectEqual(seen.status, .unauthorized, "a grantor's cookie at \(route.path)")
        }

        let foreign: Seen = try await read(client, address, with: keys.ofOthers)
        guard route.path.contains("{") else {
            expectNil(foreign.body.range(of: Data(world.school.text.utf8)), "\(route.path) lists the school for another school's key")
            return
        }
        let nothing: String = PathParameters.filled(route.path, day: today) { _ in nil } + query
        expectEqual(foreign.status, .notFound, "another school's key at \(route.path)")
        try await expectEqual(foreign, read(client, nothing, with: keys.ofOthers), "\(route.path) tells that the school exists")
    }

    private func read(_ client: TestClient, _ path: String, with secret: APISecret?, method: HTTPRequest.Method = .get) async throws -> Seen
    {
        var headers: HTTPFields = [.accept: "application/json", .origin: "https://localhost"]
        headers[.authorization] = secret.map { "Bearer \($0.text)" }
        let response = try await client.execute(uri: path, method: method, headers: headers)
        return Seen(status: response.status, body: response.data, path: path)
    }
}

extension World {
    /// Returns a key that each of some schools or municipalities admits, with every scope in the name of its grantor.
    static func apiKey(
        _ secret: APISecret, grantors: [UUID: UUID], without missing: APIScope? = nil, lastDay: Day? = nil, isRevoked: Bool = false
    ) -> APIKeyChanged {
        let admissions: [APIAdmission] = grantors.map { place, grantor in
            let scopes: [APIScope] = APIScope.allCases.filter { $0 != missing }
            return APIAdmission(schoolID: place, grants: scopes.map { APIGrant(scope: $0, grantorID: grantor) })
        }
        return APIKeyChanged(
            keyID: .v7(), version: 1, secretHash: secret.hash, lastDay: lastDay ?? SchoolZone.moscow.day(of: Date()) + 2,
            admissions: admissions, ended: isRevoked)
    }
}
