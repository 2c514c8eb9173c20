import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page of one announcement; opening it marks it as read for an addressee.
struct AnnouncementPage: Page {
    static let template = "announcements/show"
    let title: String
    let section = "announcements"
    let note: String
    /// The audiences, as text.
    let people: String
    let text: String
    /// The URL that the «Read» button posts to; nil if no confirmation is asked for, or it is already given.
    let confirmation: String?
    /// The label of the «Read» button, which in Russian depends on the user's gender.
    let read: String
    let confirmed: String?
    /// The URL of the list of readers; nil unless the user may see it.
    let readers: String?
    let withdrawal: Confirmation?
    let withdrawn: String?
    let done: String?
    /// The own page of a question, for whoever came here by an older link.
    let question: String?
}

extension AnnouncementPage {
    init(for visit: Visit, _ database: Database, _ catalogue: Catalogue) async throws {
        let id = try visit.uuid("announcement")
        let found = try await WriteAnnouncement.open(id, by: visit, database)
        let told = found.announcement
        let isAsked = told.asksConfirmation && found.isTold
        self.init(
            title: told.title,
            note: [visit.posted(told.publishedAt), found.authors.line(told, visit)].joined(separator: " · "),
            people: found.people, text: told.localizedText(visit.format),
            confirmation: isAsked && told.confirmedAt == nil
                ? Routes.address("/notifier/announcements/{announcement}/confirmation", id) : nil,
            read: visit.words(catalogue).tr(found.isWoman ? "Read (she)" : "Read (he)"),
            confirmed: isAsked ? told.confirmedAt.map { visit.tr("You confirmed it: %@", visit.format.moment($0, now: visit.now)) } : nil,
            readers: found.isOwn && !told.isAnonymous ? Routes.address("/notifier/announcements/{announcement}/readers", id) : nil,
            withdrawal: found.isOwn && !told.isWithdrawn && told.kind == .plain
                ? Confirmation(
                    id: "withdraw", button: visit.tr("Take back"), heading: visit.tr("Take the announcement back?"),
                    sentence: visit.tr("Families and colleagues will not see it any more."),
                    action: Routes.address("/notifier/announcements/{announcement}/end", id), decision: visit.tr("Take back")) : nil,
            withdrawn: told.isWithdrawn ? visit.tr("It was taken back: nobody else sees it.") : nil,
            done: visit.isAsked(.done) ? visit.tr("It is published.") : nil,
            question: told.kind == .plain ? nil : told.address)
    }

    /// An announcement with the user's relation to it; throws `Problem.notFound` if the user may not see it.
    struct Found: Sendable {
        let announcement: Announcement
        /// Whether the user is one of its addressees.
        let isTold: Bool
        /// Whether the user wrote it or may announce to its whole school.
        let isOwn: Bool
        let isWoman: Bool
        let people: String
        let authors: AuthorNames

        init(_ id: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
            let reader = visit.viewer.personID
            guard let found = try Announcement.one(id, by: reader, in: tx) else { throw Problem.notFound }
            let places = try Directory.places(of: visit.viewer, .writeAnnouncements, in: tx)
            isOwn = places.contains { $0.schoolID == found.schoolID && ($0.classID == nil || found.leaderID == reader) }
            isTold =
                try !found.isWithdrawn && found.writtenBy != reader
                && !found.audiences.isDisjoint(with: Audience.all(with: visit.viewer, at: visit.now, in: tx))
            guard isTold || isOwn else { throw Problem.notFound }
            visit.shows(school: found.schoolID)
            announcement = found
            isWoman = try Directory.person(reader, in: tx)?.gender == .female
            let chosen = found.saidTo ?? found.audiences
            people = try AudienceNames(of: chosen, in: tx).line(chosen, visit)
            authors = try AuthorNames(of: [found], in: tx)
        }
    }
}
