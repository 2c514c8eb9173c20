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

/// CE-1: the same walk once the child's school lies in a municipality.
extension StrangerTests {
    /// Its staff, and those of the school's present and former caterer, find nothing of the school on any route but their own.
    func knockAsPartner(_ client: TestClient, _ book: RouteBook, _ world: World, _ things: Things) async throws {
        let near: [UUID] = [world.municipality, world.caterer, world.formerCaterer]
        let staff: [(person: UUID, held: RoleHeld)] = (world.municipalRoles + world.catererRoles).filter { near.contains($0.held.schoolID) }
        for (person, own) in Dictionary(grouping: staff, by: \.person) {
            let roles: [Role] = own.map(\.held.role)
            let token = try await world.token(person)
            for route in book.routes {
                guard case .permitted(let permission, let about) = route.door, !Self.ofEverybody.contains(route.path) else { continue }
                let isHis = roles.contains { permission.roles[$0] != nil }
                let said = "\(roles.map(\.rawValue)) at \(route.method) \(route.path)"
                guard let real = path(route.path, about, world, things, isReal: true),
                    let imagined = path(route.path, about, world, things, isReal: false)
                else {
                    // What everybody has about himself, `openOwnPages` opens.
                    if isHis || permission.everyone { continue }
                    let address = PathParameters.filled(route.path, day: "2026-11-20") { _ in nil }
                    let seen = try await knock(client, route.method, address, token)
                    expectEqual(seen.status, route.isStart ? .seeOther : .notFound, "\(said): \(seen.status)")
                    #expect(!seen.namesChild, "\(said) reads the name")
                    continue
                }
                // A route of certificates may find the register by the child.
                if isHis, case .resolved = about { continue }
                let seen = try await knock(client, route.method, real, token)
                try await expectEqual(seen, knock(client, route.method, imagined, token), "\(said) is answered otherwise than for nothing")
                expect(isOwn(about) || seen.status == .notFound, "\(said): \(seen.status)")
                #expect(!seen.namesChild, "\(said) reads the name")
            }
        }
    }

    /// The pages that everybody has about himself show a keeper nothing of the school. They may write: the log notes his own export.
    func openOwnPages(_ client: TestClient, _ book: RouteBook, _ world: World) async throws {
        let token = try await world.token(world.registerKeeper)
        for route in book.routes where route.method == .get && !route.path.contains("{") {
            guard case .permitted(let permission, _) = route.door, permission.everyone else { continue }
            if case .live = route.act { continue }
            let seen = try await knock(client, .get, route.path, token)
            #expect(seen.status.code < 500 && !seen.namesChild, "the register keeper at \(route.path): \(seen.status)")
        }
    }

    /// At the routes of a register another municipality is a stranger, and so is a school's staff. Nor does the other municipality
    /// reach the child by naming its own register.
    func knockAtMunicipality(_ client: TestClient, _ book: RouteBook, _ world: World, _ things: Things) async throws {
        let knocking = [world.farOfficial] + [Role.socialPedagogue, .accountant, .operatorOfSystem].compactMap { world.farStaff[$0] }
        for person in knocking {
            let token = try await world.token(person)
            for route in book.routes {
                guard case .permitted(let permission, .school(let parameter)) = route.door,
                    Role.ofMunicipalities.contains(where: { permission.roles[$0] != nil })
                else { continue }
                let said = "\(person == world.farOfficial ? "another municipality" : "a school") at \(route.method) \(route.path)"
                func knock(at register: UUID, school: UUID? = nil) async throws -> Seen {
                    let pattern = route.path.replacing("{\(parameter)}", with: register.text)
                        .replacing("{school}", with: (school ?? world.school).text)
                    let address = path(pattern, .child(parameter: "child"), world, things, isReal: true)
                    return try await self.knock(client, route.method, try #require(address), token)
                }
                let seen = try await knock(at: world.municipality)
                expectEqual(seen.status, .notFound, "\(said): \(seen.status)")
                try await expectEqual(seen, knock(at: .v7()), "\(said) is answered otherwise than for nothing")
                guard person == world.farOfficial else { continue }
                let own = try await knock(at: world.otherMunicipality)
                #expect(!own.namesChild && own.status.code < 500, "\(said), by its own register: \(own.status)")
                if ["{child}", "{person}", "{role}"].contains(where: route.path.contains) {
                    expectEqual(own.status, .notFound, "\(said), by its own register: \(own.status)")
                }
                guard parameter != "school", route.path.contains("{school}") else { continue }
                let unknown: Seen = try await knock(at: world.otherMunicipality, school: .v7())
                expectEqual(own, unknown, "\(said) learns that a school of another town exists")
            }
        }
    }
}
