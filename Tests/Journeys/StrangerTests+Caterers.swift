import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Postgres
import Support
import Testing

@testable import Web

/// CT-6, CT-10: the same walk once the child's school has admitted one caterer, and the admission of another has ended.
extension StrangerTests {
    /// At a caterer's routes everybody but his own staff is a stranger. Another caterer does not reach the school by naming himself,
    /// and one whose admission has ended reaches none of its later days.
    func knockAtCaterer(_ client: TestClient, _ book: RouteBook, _ world: World, _ things: Things) async throws {
        var knocking: [(name: String, person: UUID, own: UUID?)] = [
            ("another caterer", world.farCatererStaff, world.otherCaterer),
            ("a former caterer", world.formerCatererStaff, world.formerCaterer),
            ("an education officer", world.educationOfficer, nil),
        ]
        for role in [Role.director, .accountant, .kitchen] { knocking.append((role.rawValue, try #require(world.farStaff[role]), nil)) }
        for (name, person, own) in knocking {
            let token: String = try await world.token(person)
            for route in book.routes {
                guard case .permitted(let permission, .school(let parameter)) = route.door,
                    Role.ofCaterers.contains(where: { permission.roles[$0] != nil })
                else { continue }
                let said: String = "\(name) at \(route.method) \(route.path)"
                func knock(at caterer: UUID, school: UUID) async throws -> Seen {
                    let pattern: String = route.path.replacing("{\(parameter)}", with: caterer.text).replacing(
                        "{school}", with: school.text)
                    let address: String? = path(pattern, .child(parameter: "child"), world, things, isReal: true)
                    return try await self.knock(client, route.method, try #require(address), token)
                }
                let seen: Seen = try await knock(at: world.caterer, school: world.school)
                expectEqual(seen.status, .notFound, "\(said): \(seen.status)")
                try await expectEqual(seen, knock(at: .v7(), school: world.school), "\(said) is answered otherwise than for nothing")
                guard let own else { continue }
                let atHome: Seen = try await knock(at: own, school: world.school)
                #expect(!atHome.namesChild && atHome.status.code < 500, "\(said), by his own name: \(atHome.status)")
                if ["{child}", "{person}", "{role}"].contains(where: route.path.contains) {
                    expectEqual(atHome.status, .notFound, "\(said), by his own name: \(atHome.status)")
                }
                guard route.path.contains("{school}") else { continue }
                if own == world.otherCaterer {
                    try await expectEqual(atHome, knock(at: own, school: .v7()), "\(said) learns that the school exists")
                } else if permission == .runCatering, route.path.lowercased().contains("day}") {
                    #expect(atHome.status.code >= 400, "\(said) reaches a day after his admission: \(atHome.status)")
                }
            }
        }
    }

    /// CT-1, CT-10: no page of the officer or of the admitted caterer's office names a pupil.
    func openPartnersPages(_ client: TestClient, _ book: RouteBook, _ world: World, _ things: Things) async throws {
        let readers: [(person: UUID, role: Role)] = [
            (world.educationOfficer, .educationOfficer), (world.catererManager, .catererManager),
            (world.catererAccountant, .catererAccountant),
        ]
        for (person, role) in readers {
            let token: String = try await world.token(person)
            for route in book.routes where route.method == .get {
                guard case .permitted(let permission, _) = route.door, permission.roles[role] != nil else { continue }
                if case .live = route.act { continue }
                let known: [String: UUID] = things(route.path)
                let seen: Seen = try await knock(client, .get, PathParameters.filled(route.path, day: "2026-11-20") { known[$0] }, token)
                #expect(seen.status.code < 500 && !seen.namesChild, "\(role.rawValue) at \(route.path): \(seen.status)")
            }
        }
    }
}
