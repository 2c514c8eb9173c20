import Foundation
import Web

/// What an announcement is: news to read, or a question with a page and a table of its own (PO-1, PO-4, PO-5).
enum AnnouncementKind: String, Sendable, CaseIterable {
    case plain, trip, poll, evening

    /// Returns the address of an announcement's own page.
    func address(of id: UUID) -> String {
        switch self {
        case .plain: Routes.address("/notifier/announcements/{announcement}", id)
        case .trip: Routes.address("/notifier/trips/{trip}", id)
        case .poll: Routes.address("/notifier/polls/{poll}", id)
        case .evening: Routes.address("/notifier/evenings/{evening}", id)
        }
    }

    /// The address of the form that makes one.
    var formAddress: String {
        switch self {
        case .plain: "/notifier/announcements/new"
        case .trip: "/notifier/trips/new"
        case .poll: "/notifier/polls/new"
        case .evening: "/notifier/evenings/new"
        }
    }
}

extension Visit {
    /// Returns the translated name of a kind of announcement.
    func name(of kind: AnnouncementKind) -> String {
        switch kind {
        case .plain: tr("Announcement")
        case .trip: tr("Trip or event")
        case .poll: tr("Poll")
        case .evening: tr("Parents' evening")
        }
    }

    /// The tabs above the forms that make the four kinds.
    func kindTabs(_ current: AnnouncementKind) -> LinkRow {
        LinkRow(
            tr("What to write"),
            AnnouncementKind.allCases.map { .init(name(of: $0), $0.formAddress, isCurrent: $0 == current) })
    }
}
