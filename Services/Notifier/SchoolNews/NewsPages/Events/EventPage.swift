import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// One event, to be put into one's calendar.
struct EventPage: Page {
    static let template = "events/show"
    let title: String
    let section = "announcements"
    let organisation: String
    let when: String
    let place: String
    let people: String
    let text: String?
    /// The URL of the iCalendar file; nil for a past or cancelled event.
    let calendar: String?
    /// The URL of the edit form; only for users who may publish for the event's school.
    let change: String?
    let cancellation: Confirmation?
    let cancelled: String?
    let done: String?
}

extension EventPage {
    init(for visit: Visit, _ database: Database) async throws {
        let id = try visit.uuid("event")
        let found = try await database.read { try Found(id, for: visit.viewer, in: $0) }
        let event = found.event
        let facts = found.event.facts
        let isOpen = !event.isCancelled && facts.ends > visit.now
        self.init(
            title: facts.title, organisation: found.school?.name ?? "", when: visit.when(facts, at: found.school), place: facts.place,
            people: facts.people, text: facts.text.isEmpty ? nil : facts.text,
            calendar: isOpen ? Routes.address("/notifier/events/{event}/calendar.ics", id) : nil,
            change: found.isOwn && isOpen ? Routes.address("/notifier/events/{event}/change", id) : nil,
            cancellation: found.isOwn && isOpen
                ? Confirmation(
                    id: "cancel", button: visit.tr("Call off"), heading: visit.tr("Call the event off?"),
                    sentence: visit.tr("It stays on the page with the words «will not take place», so that nobody comes in vain."),
                    action: Routes.address("/notifier/events/{event}/end", id), decision: visit.tr("Call off")) : nil,
            cancelled: event.isCancelled ? visit.tr("The event will not take place.") : nil,
            done: visit.isAsked(.done) ? visit.tr("Everybody can read it now.") : nil)
    }

    /// An event with the school that holds it.
    struct Found: Sendable {
        let event: SchoolEvent
        /// The event's school; nil if it is closed.
        let school: SchoolRecord?
        let isOwn: Bool

        init(_ id: UUID, for viewer: Viewer, in tx: borrowing Transaction) throws {
            guard let event = try SchoolEvent.one(id, in: tx) else { throw Problem.notFound }
            self.event = event
            school = try Directory.school(event.schoolID, in: tx)
            isOwn = try PublishingRight(of: viewer, in: tx).holds(for: event.schoolID)
        }

        /// Throws unless the user may publish for the event's school, and the event is neither over nor cancelled.
        func checkChangeable(at now: Date) throws {
            guard isOwn else { throw Problem.notFound }
            guard !event.isCancelled, event.facts.ends > now else { throw Problem(.conflict, "The event is over or cancelled") }
        }
    }

    /// The event as an iCalendar file; importing it again updates the entry.
    static func calendar(_ visit: Visit, _ database: Database) async throws -> Answer {
        let id = try visit.uuid("event")
        let found = try await database.read { try Found(id, for: visit.viewer, in: $0) }
        let facts = found.event.facts
        let words = [facts.people, found.school?.name ?? "", facts.text].filter { !$0.isEmpty }.joined(separator: "\n")
        let title = found.event.isCancelled ? visit.tr("Called off: %@", facts.title) : facts.title
        let calendar = ICalendar(
            name: facts.title,
            events: [
                ICalendar.Event(
                    id: id.text, time: .from(facts.begins, to: facts.ends), title: title, place: facts.place, words: words,
                    isCancelled: found.event.isCancelled, changes: Int(found.event.version - 1), changedAt: found.event.changedAt)
            ])
        return .bytes(Data(calendar.text(at: visit.now).utf8), type: "text/calendar; charset=utf-8")
            .with(.contentDisposition, "attachment; filename=\"event.ics\"")
    }
}
