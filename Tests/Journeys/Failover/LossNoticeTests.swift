import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Messaging

@Suite("The notice of lost writes on first pages") struct LossNoticeTests {
    private static func firstPages(of school: RightsSchool) -> [String: String] {
        [
            "journal": "/journal/schools/\(school.school)/today", "canteen": "/canteen/diets",
            "access": "/access/schools/\(school.school)/inside", "ledger": "/ledger/desk",
        ]
    }

    /// Records a loss in Identity, and gives its announcement to the other services' consumers.
    private static func lose(hoursAgo: Double, at school: RightsSchool) async throws {
        let period: DateInterval = DateInterval(start: Date() - hoursAgo * 3600, duration: 600)
        let identity: SixServices.Member = school.portal.six.member("identity")
        let losses: [LostWrites.Announced] = try await identity.database.transaction { tx in
            try LostWrites.record(period, in: tx, identity.outbox)
            return try LostWrites.announced(in: tx)
        }
        let peer: Peer = Peer(service: "identity", version: "1.3.0", revisions: [:], waitsFor: [])
        for service in firstPages(of: school).keys {
            let member: SixServices.Member = school.portal.six.member(service)
            try await member.database.transaction {
                try PeerAnnounced(peer: peer, wantsAnswer: false, losses: losses).note(in: $0, member.outbox)
                // A replica of release 1.2.0 names no losses, which takes none away.
                try PeerAnnounced(peer: peer, wantsAnswer: false).note(in: $0, member.outbox)
            }
        }
    }

    /// Returns the ids of the periods that a page's notice would confirm.
    private static func shown(on page: String, at school: RightsSchool) async throws -> [String] {
        let body: String = try await school.page(as: "HEAD", page)
        return body.firstMatch(of: /name="seen" value="([^"]*)"/)?.1.split(separator: " ").map(String.init) ?? []
    }

    @Test("Another service's list is linked for the office, and named to the director, while it has lines for their school")
    func lists() async throws {
        try await RightsSchool.with { school in
            let peer: Peer = Peer(service: "ledger", version: "1.3.0", revisions: [:], waitsFor: [])
            let own: OpenLists.Reader = OpenLists.Reader(school: school.id("demo"), role: "curator")
            for readers in [[own], [OpenLists.Reader(school: .v7(), role: "curator")], [own], []] {
                for service in ["identity", "journal"] {
                    try await school.portal.at(service) { tx, outbox in
                        try PeerAnnounced(peer: peer, wantsAnswer: false, readers: readers).note(in: tx, outbox)
                    }
                }
                let isListed: Bool = readers.contains(own)
                try await expectEqual(school.page(as: "HEAD", "/identity/people").contains("/ledger/protections"), isListed)
                let directors: String = try await school.page(as: "HEAD", "/journal/schools/\(school.school)/today")
                expectEqual(directors.contains("data-lost-writes"), isListed)
            }
        }
    }

    @Test("Another service's loss is on all four first pages until their reader confirms it, and a later loss is not confirmed unseen")
    func confirming() async throws {
        try await RightsSchool.with { school in
            let pages: [String: String] = Self.firstPages(of: school)
            for page in pages.values { try await expectEqual(Self.shown(on: page, at: school), [], "\(page)") }
            try await Self.lose(hoursAgo: 5, at: school)
            var first: [String: [String]] = [:]
            for (service, page) in pages { first[service] = try await Self.shown(on: page, at: school) }
            expectEqual(first.values.map(\.count), [1, 1, 1, 1])
            try await Self.lose(hoursAgo: 2, at: school)

            for (service, page) in pages {
                let form: String = "/\(service)/lost-writes"
                let both: [String] = try await Self.shown(on: page, at: school)
                try await school.send(as: "TEACHER", form, ["seen": both.joined(separator: " ")])
                try await expectEqual(Self.shown(on: page, at: school).count, 2, "\(page)")
                try await school.send(as: "HEAD", form, ["seen": first[service]?.first ?? ""])
                try await expectEqual(Self.shown(on: page, at: school), Array(both.dropFirst()), "\(page)")
                try await school.send(as: "HEAD", form, ["seen": both.joined(separator: " ")])
                try await expect(!school.page(as: "HEAD", page).contains("data-lost-writes"), "\(page)")
            }
        }
    }
}
