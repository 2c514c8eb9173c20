import Directory
import Foundation
import Kernel
import Postgres
import Web

/// An unanswered question, an unread announcement, answer or count of messages, atop the home page (MS-10).
struct HomeNews: Encodable, Sendable, Equatable {
    let title: String
    let note: String
    let address: String
    /// Whether the reader has yet to answer it, or to confirm that he has read it.
    let isWaiting: Bool
    /// Whether it waits for an answer; `note` then says for whom and until when.
    var isQuestion = false
}

extension HomeNews {
    /// How many announcements, and how many answers, the home page shows.
    private static let maximumShown = 3

    /// Returns the user's questions by deadline, announcements to confirm, other announcements, answers, then messages.
    static func all(for visit: Visit, _ catalogue: Catalogue, in tx: borrowing Transaction) throws -> [HomeNews] {
        let reader = visit.viewer.personID
        let audiences = try Audience.all(with: visit.viewer, at: visit.now, in: tx)
        let family = try AskedFamily(of: visit.viewer, at: visit.now, in: tx)
        let all = try Announcement.open(for: audiences, by: reader, of: family, on: visit.today, in: tx)
        let open: [Announcement] = all.filter(\.silent.isEmpty)
        let asked: [HomeNews] = try all.waitingFirst.compactMap { one in
            guard let question = one.question, !one.silent.isEmpty else { return nil }
            let words: Words = try visit.words(catalogue, zone: Directory.zone(of: one.schoolID, in: tx))
            let named: [ChildRecord] =
                family.children.count > 1 ? family.children.filter { one.silent.contains($0.id) } : []
            return HomeNews(
                title: one.title, note: words.plea(of: question, for: named), address: one.address, isWaiting: true,
                isQuestion: true)
        }
        let announced = (open.filter(\.asksConfirmation) + open.filter { !$0.asksConfirmation }).prefix(maximumShown).map {
            HomeNews(
                title: visit.words(catalogue).title(of: $0), note: visit.posted($0.publishedAt),
                address: $0.address,
                isWaiting: $0.asksConfirmation)
        }
        let unread = try UnreadPost(of: reader, in: tx)
        let answered = unread.answers.prefix(maximumShown).map {
            HomeNews(
                title: $0.subject, note: visit.tr("answered"), address: Routes.address("/notifier/appeals/{appeal}", $0.id),
                isWaiting: false)
        }
        let messages = HomeNews(
            title: visit.trn(unread.messages, "%d new message", "%d new messages"), note: "", address: "/notifier/messages",
            isWaiting: false)
        return asked + announced + answered + (unread.messages == 0 ? [] : [messages])
    }
}
