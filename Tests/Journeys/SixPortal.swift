import Directory
import Events
import Foundation
import Hummingbird
import JWTKit
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier

/// The pages of all six services behind one address. The services are stopped, and the test carries their messages.
struct SixPortal: Sendable {
    let six: SixServices
    private let client: TestClient
    private let world: World = World()

    /// - Parameter clock: the time that the pages read. Consumers of messages read the real one.
    static func with(
        clock: @escaping @Sendable () -> Date = { Date() }, _ story: @escaping @Sendable (SixPortal) async throws -> Void
    ) async throws {
        try await SixServices.with(hears: { _ in false }) { six in
            for name in six.members.keys { await six.stop(name) }
            let router: Router<BasicRequestContext> = Router()
            func serve<S: SchoolService>(_ service: S.Type) {
                let parts: Parts = six.member(S.name).parts
                WebHost(
                    pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: parts.logger, clock: clock
                ).register(S.routes(parts), on: router)
            }
            serve(IdentityService.self)
            serve(LedgerService.self)
            serve(CanteenService.self)
            serve(AccessService.self)
            serve(JournalService.self)
            serve(NotifierService.self)
            try await Application(router: router).test(.router) { try await story(SixPortal(six: six, client: $0)) }
        }
    }

    /// Imports a roster, given as the lines of its files, and lets all services hear of it.
    ///
    /// - Returns: people by their numbers in the roster, schools by their codes, and classes by their letters.
    func enrol(_ files: KeyValuePairs<String, [String]>) async throws -> [String: UUID] {
        let identity: SixServices.Member = six.member("identity")
        let roster: Roster = try Roster(files: files.map { ($0.key, $0.value.joined(separator: "\n") + "\n") })
        _ = try await ImportRoster(roster: roster).run(identity.database, identity.outbox)
        let key = SigningKeyChanged(
            keyID: world.keyID, version: 1, algorithm: "ES256", publicKey: world.key.publicKey.pemRepresentation,
            validFrom: Date(timeIntervalSince1970: 0), validUntil: .distantFuture, ended: false)
        for name in six.members.keys { try await at(name) { tx, _ in try Directory.apply([Told(key)], in: tx) } }
        try await carry()
        let named: [(String, UUID)] = try await identity.database.rows(
            "select roster_number, id from person union all select code, id from school union all select letter, id from class",
            as: String.self, UUID.self)
        return Dictionary(uniqueKeysWithValues: named)
    }

    func browser(of person: UUID, kids: [UUID] = [], sections: [String] = ["gradebook"]) async throws -> Browser {
        Browser(client, cookies: [SessionToken.cookie: try await world.token(person, kids: kids, rights: 0, sections: sections)])
    }

    func at(_ service: String, _ work: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void) async throws {
        let member: SixServices.Member = six.member(service)
        try await member.database.transaction { try work($0, member.outbox) }
    }

    /// Delivers what has been said, where the order of the queues does not matter to the test.
    func carry() async throws {
        var dice = SeededGenerator(seed: 0)
        try await six.carry(using: &dice)
    }
}

extension Browser {
    /// Sends a form that must be accepted, and returns the address to which it leads.
    @discardableResult
    nonisolated func submit(_ address: String, _ form: [String: String] = [:]) async throws -> String {
        let seen: Seen = try await post(address, form, accept: "text/html")
        let errors: [Substring] = seen.body.matches(of: /class="[^"]*(?:error|wrong)[^"]*"[^>]*>[^<]*/).map(\.output)
        return String(try #require(seen.location, "\(address): \(seen.status) \(errors)").prefix { $0 != "?" && $0 != "#" })
    }

    nonisolated func json(_ address: String) async throws -> [String: Any] {
        let seen: Seen = try await get(address, accept: "application/json")
        try #require(seen.status == .ok, "\(address)")
        return try #require(try JSONSerialization.jsonObject(with: Data(seen.body.utf8)) as? [String: Any])
    }
}

extension NamedRows {
    init(_ head: String, _ lines: [String]) throws {
        try self.init(text: ([head] + lines).joined(separator: "\n"))
    }
}
