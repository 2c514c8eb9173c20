import Directory
import Foundation
import Kernel
import Postgres
import Web

/// An unread announcement, answer or count of messages, shown at the top of the home page (MS-10).
struct HomeNews: Encodable, Sendable, Equatable {
    let title: String
    let note: String
    let address: String
    /// Whether the reader has yet to confirm that he has read it.
    let isWaiting: Bool
}

extension HomeNews {
    /// How many announcements, and how many answers, the home page shows.
    private static let maximumShown = 3

    /// Returns the user's unread items: announcements to confirm, other announcements, answers, then messages.
    static func all(for visit: Visit, in tx: borrowing Transaction) throws -> [HomeNews] {
        let reader = visit.viewer.personID
        let audiences = try Audience.all(with: visit.viewer, at: visit.now, in: tx)
        let open = try Announcement.open(for: audiences, by: reader, on: visit.today, in: tx)
        let announced = (open.filter(\.asksConfirmation) + open.filter { !$0.asksConfirmation }).prefix(maximumShown).map {
            HomeNews(
                title: $0.title, note: visit.posted($0.publishedAt),
                address: Routes.address("/notifier/announcements/{announcement}", $0.id),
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
        return announced + answered + (unread.messages == 0 ? [] : [messages])
    }
}
