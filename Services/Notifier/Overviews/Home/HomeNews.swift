import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// An unanswered question, an unread announcement, answer or message, atop the home page (MS-10).
struct HomeNews: Encodable, Sendable, Equatable {
    let title: String
    let note: String
    let address: String
    /// Whether the reader has yet to answer it, or to confirm that he has read it.
    let isWaiting: Bool
    /// Whether it waits for an answer; `note` then says for whom and until when.
    var isQuestion = false
    /// The child whose trip it is.
    var child: WaitsForReader.Child?
    /// The page of payment, where a trip costs more than the account holds.
    var topUpPath: String?
    var isDueToday: Bool = false
}

extension HomeNews {
    /// How many unread announcements, answers and threads the home page shows.
    private static let maximumShown = 3

    /// Returns the user's questions by deadline, announcements to confirm, other announcements, answers, then messages.
    static func all(for visit: Visit, _ catalogue: Catalogue, in tx: borrowing Transaction) throws -> [HomeNews] {
        let reader = visit.viewer.personID
        let audiences = try Audience.all(with: visit.viewer, at: visit.now, in: tx)
        let family = try AskedFamily(of: visit.viewer, at: visit.now, in: tx)
        let all = try Announcement.open(for: audiences, by: reader, of: family, on: visit.today, in: tx)
        var zones: [UUID: SchoolZone] = [:]
        for school in Set(all.filter { $0.question != nil }.map(\.schoolID)) { zones[school] = try Directory.zone(of: school, in: tx) }
        let cards: [TripCard] = try TripCard.all(
            of: all.filter { $0.kind == .trip }.map(\.id), for: family.children.map(\.id), on: visit.today, at: visit.now, in: tx)
        let paying: [ChildRecord] = try cards.isEmpty ? [] : Directory.children(of: visit.viewer, .seeMoney, at: visit.now, in: tx)
        let words: Words = visit.words(catalogue)
        let announced: [OpenMatter] = FamilyMatters(
            announcements: all, namedChildren: family.children.count > 1 ? family.children : [], cards: cards,
            accounts: Set(paying.map(\.id)), zones: zones, words: words
        ).all
        let room: Int = max(announced.count(where: \.isAsked), announced.count { $0.kind == .question } + maximumShown)
        let post: [OpenMatter] = try OpenMatter.all(of: UnreadPost(of: reader, in: tx), limit: maximumShown, words)
        return (announced.prefix(room) + post).map { matter in
            let child: ChildRecord? = family.children.first { $0.id == matter.childID }
            return HomeNews(
                title: matter.headline, note: (matter.kind == .confirmation ? nil : matter.detail) ?? matter.since.map(visit.posted) ?? "",
                address: matter.link.path, isWaiting: matter.isAsked, isQuestion: matter.kind == .question,
                child: child.map { WaitsForReader.Child(name: $0.name?.given ?? $0.accountNumber, accent: $0.accent.rawValue) },
                topUpPath: matter.topUp?.path, isDueToday: matter.isDue(on: visit.today, in: visit.zone))
        }
    }
}
