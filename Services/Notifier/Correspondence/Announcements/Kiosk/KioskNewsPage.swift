import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The kiosk page with a school's announcements to pupils and its contact phones (NT-08); it names nobody (ID-33).
struct KioskNewsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let time: String
        let text: String
    }

    struct Contact: Encodable, Sendable, Equatable {
        let question: String
        let phone: String
    }

    static let template = "kiosk/news"
    let title: String
    let section = "kiosk-news"
    let news: [Row]
    let noNews: StateBlock?
    let contacts: [Contact]
    let hasContacts: Bool

    init(for visit: Visit, _ guest: KioskGuest, _ database: Database) async throws {
        let today = visit.today
        let (announced, school) = try await database.read { tx -> ([Announcement], SchoolRecord?) in
            guard let child = try Directory.child(guest.pupil, in: tx) else { throw Problem.notFound }
            // The pupil may be the one who stands before it: what is for parents, they read in the cabinet.
            let audiences = Set(Audience.of(.pupils, child))
            return (try Announcement.all(for: audiences, by: guest.pupil, in: tx), try Directory.school(child.schoolID, in: tx))
        }
        title = visit.tr("Announcements")
        news = announced.filter { $0.lastDay >= today }.prefix(10).map {
            Row(title: $0.title, time: visit.posted($0.publishedAt), text: $0.text)
        }
        noNews = news.isEmpty ? .empty(visit.tr("Nothing is announced now"), visit.tr("Have a good day.")) : nil
        contacts = (school?.contacts ?? []).filter { !$0.phone.isEmpty }.map { Contact(question: $0.question, phone: $0.phone) }
        hasContacts = !contacts.isEmpty
    }
}
