import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier
@testable import Web

/// Eight adults whom the family has let in to the child, each to one topic, and what they find in a service.
struct TopicWalk: Sendable {
    /// Words that stand in the data of a topic, and in no other.
    typealias Marks = [Topic: [String]]

    let world = World()
    let database = TestDatabase.current.database
    let adults = Dictionary(uniqueKeysWithValues: Topic.allCases.map { ($0, UUID.v7()) })
    let today = SchoolZone.moscow.day(of: Date())

    func settle() async throws {
        try await world.settle(in: database)
        let rights = adults.map { topic, adult in
            let grant = Guardianship(childID: world.child, topics: [topic], isPrimary: false, isLegal: false)
            return Told(RightsChanged(personID: adult, version: 1, roles: [], children: [grant]))
        }
        try await database.transaction { try Directory.apply(rights, in: $0) }
    }

    /// Everybody opens every address of a service that a family has, as a page, as data and as a file.
    ///
    /// - Parameters:
    ///   - marks: the mother finds them all; an adult those of his topic, and no others.
    ///   - shared: words that the mother finds, and no topic by itself opens.
    ///   - except: the one route that shows marked words to everybody, for there they say nothing of the child.
    func walk<S: SchoolService>(
        _ service: S.Type, _ things: @escaping StrangerTests.Things, _ marks: Marks, shared: [String] = [], except: String? = nil
    ) async throws {
        let parts = try await S.parts(database: database)
        let paths = S.routes(parts).routes.compactMap { route -> String? in
            guard route.method == .get, route.path != except, case .permitted(let permission, _) = route.door, case .answer = route.act,
                permission.guardians != .none || permission.everyone
            else { return nil }
            return address(of: route.path, things)
        }
        let doors = try await allDoors()
        try await Application(router: try S.router(parts)).test(.router) { client in
            let whole = try await read(paths, as: world.mother, closed: [], client).map(\.text).joined()
            for mark in marks.values.joined() + shared { #expect(whole.contains(mark), "the mother reads «\(mark)»") }
            for (topic, adult) in adults {
                let pages = try await read(paths, as: adult, closed: Set(Topic.allCases).subtracting([topic]), client)
                Self.expectOpened(pages, of: topic, marks, shared: shared)
                // Data for programs name the same addresses for everybody; a page offers them.
                // Most links stand on every page, and are judged once.
                var judged: Set<String> = []
                for page in pages where page.place.hasSuffix("html") {
                    for link in Self.links(in: page.text) where judged.insert(link).inserted && Self.isClosed(link, to: topic, doors) {
                        Issue.record("\(page.place) offers \(link) to an adult who has only «\(topic.rawValue)»")
                    }
                }
            }
        }
    }

    /// What the adult of a topic was given holds all marks of that topic, and no others.
    static func expectOpened(_ texts: [(place: String, text: String)], of topic: Topic, _ marks: Marks, shared: [String] = []) {
        for mark in marks[topic] ?? [] {
            let isFound = texts.contains { $0.text.range(of: mark, options: .literal) != nil }
            #expect(isFound, "«\(topic.rawValue)» does not open its own «\(mark)» in \(texts.first?.place ?? "no text")")
        }
        for mark in marks.filter({ $0.key != topic }).flatMap(\.value) + shared {
            let places = texts.filter { $0.text.range(of: mark, options: .literal) != nil }.map(\.place)
            #expect(places.isEmpty, "«\(topic.rawValue)» opens «\(mark)»")
        }
    }

    private func address(of path: String, _ things: StrangerTests.Things) -> String {
        let known = things(path).merging(["child": world.child, "class": world.ownClass, "school": world.school]) { $1 }
        return PathParameters.filled(path, day: today.iso) { known[$0] }
    }

    private func read(_ paths: [String], as reader: UUID, closed: Set<Topic>, _ client: TestClient) async throws
        -> [(place: String, text: String)]
    {
        let keyID = JWKIdentifier(string: world.keyID.text)
        let claims = SessionToken(
            person: reader, session: .v7(), rights: 1, name: "Кто-то", kids: [.init(id: world.child, name: "Маша", accent: "sea")],
            closed: closed)
        let token = try await JWTKeyCollection().add(ecdsa: world.key, kid: keyID).sign(claims, kid: keyID)
        var pages: [(place: String, text: String)] = []
        for path in paths {
            for accept in ["application/json", "text/html"] {
                let answer = try await RemarkSecrecyTests.read(client, path, token, accept)
                #expect(answer.status.code < 500, "\(path): \(answer.status)")
                pages.append(("\(path) as \(accept)", answer.text))
                // A refusal is the same in both forms, and so is a file.
                if answer.status != .ok || path.hasSuffix(".xlsx") { break }
            }
        }
        return pages
    }

    // MARK: - What is offered

    private struct Door: Sendable {
        let parts: [Substring]
        let permission: Permission
    }

    /// The routes of all six: pages lead from one service to another.
    private func allDoors() async throws -> [Door] {
        func doors<S: SchoolService>(_ service: S.Type) async throws -> [Door] {
            S.routes(try await S.parts(database: database)).routes.compactMap { route in
                guard case .permitted(let permission, _) = route.door else { return nil }
                return Door(parts: route.path.split(separator: "/"), permission: permission)
            }
        }
        let all = try await [
            doors(IdentityService.self), doors(LedgerService.self), doors(CanteenService.self), doors(AccessService.self),
            doors(JournalService.self), doors(NotifierService.self),
        ]
        return Array(all.joined())
    }

    /// Links, forms and fragments.
    private static func links(in page: String) -> Set<String> {
        let values = page.utf8.split(separator: UInt8(ascii: "\"")).filter { $0.first == UInt8(ascii: "/") }
        return Set(values.map { String(decoding: $0.prefix { $0 != UInt8(ascii: "?") && $0 != UInt8(ascii: "#") }, as: UTF8.self) })
    }

    private static func isClosed(_ link: String, to topic: Topic, _ doors: [Door]) -> Bool {
        let parts = link.split(separator: "/")
        let fitting = doors.filter { door in
            door.parts.count == parts.count && zip(door.parts, parts).allSatisfy { $0 == $1 || $0.hasPrefix("{") }
        }
        let isOpen = fitting.map(\.permission).contains { $0.everyone || ($0.guardians == .granted && ($0.topic ?? topic) == topic) }
        return !fitting.isEmpty && !isOpen
    }
}
