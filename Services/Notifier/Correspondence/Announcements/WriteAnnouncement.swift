import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handlers that publish, open, confirm and withdraw announcements.
struct WriteAnnouncement: Sendable {
    /// What else a withdrawal ends, in its transaction.
    typealias Withdrawn = @Sendable (_ id: UUID, _ now: Date, borrowing Transaction) throws -> Void

    let database: Database
    let copies: SendCopies
    let whenWithdrawn: Withdrawn

    static let inputs = AnnouncementInputs()

    func publish(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let (title, text, people, classes, lastDay) = try reader.read(
            inputs.headline, inputs.text, inputs.people, inputs.classes, inputs.lastDay)
        let id = UUID.v7(at: visit.now)
        let copies = copies
        try await database.transaction { tx in
            let places = try AnnouncementPlaces(of: visit.viewer, in: tx)
            guard Set(people).isSubset(of: places.kinds) else { throw Problem.badRequest }
            let (school, chosen) = try Self.place(Set(classes), at: reader[inputs.school], among: places, for: visit)
            let announcement = Announcement(
                id: id, schoolID: school, writtenBy: visit.viewer.personID, title: title, text: text,
                audiences: Set(people.flatMap { kind in chosen.map { Audience(kind, $0) } }),
                asksConfirmation: reader.has(inputs.asksConfirmation),
                publishedAt: visit.now, lastDay: lastDay, isWithdrawn: false, readAt: nil, confirmedAt: nil)
            try announcement.publish(in: tx)
            try copies.send(
                SendCopies.Said(
                    id: id, kind: .announcement, title: title, text: text, from: Directory.school(school, in: tx)?.name ?? "",
                    school: school,
                    note: { announcement.asksConfirmation ? $0.tr("The school asks you to press «Read» in your account.") : nil }),
                to: announcement.people(on: visit.today, in: tx), at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/notifier/announcements/{announcement}", id, query: ["done": 1]))
    }

    /// Returns the school and the places to address: the chosen classes, else the school or all the author's classes.
    static func place(
        _ chosen: Set<UUID>, at named: UUID?, among places: AnnouncementPlaces, for visit: Visit
    ) throws -> (school: UUID, places: [UUID]) {
        let school: UUID? = try named ?? (chosen.isEmpty && !places.schools.isEmpty ? visit.school(among: places.schools).id : nil)
        if chosen.isEmpty, let school {
            guard places.schools.contains(where: { $0.id == school }) else { throw Problem.badRequest }
            return (school, [school])
        }
        let classes = chosen.isEmpty ? places.classes : places.classes.filter { chosen.contains($0.id) }
        // An announcement is one school's.
        guard let first = classes.first, chosen.isEmpty || classes.count == chosen.count,
            classes.allSatisfy({ $0.schoolID == first.schoolID })
        else { throw Problem.badRequest }
        return (first.schoolID, classes.map(\.id))
    }

    /// Returns an announcement, and marks it as read if the user is an addressee and it is not an anonymous poll.
    static func open(_ id: UUID, by visit: Visit, _ database: Database) async throws -> AnnouncementPage.Found {
        let found = try await database.read { try AnnouncementPage.Found(id, for: visit, in: $0) }
        if found.isTold, found.announcement.readAt == nil, !found.announcement.isAnonymous {
            try await Announcement.noteOpened(id, by: visit.viewer.personID, at: visit.now, database)
        }
        return found
    }

    func confirm(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("announcement")
        try await database.transaction { tx in
            let found = try AnnouncementPage.Found(id, for: visit, in: tx)
            guard found.isTold else { throw Problem.notFound }
            guard !found.announcement.isAnonymous else { return }
            try Announcement.note(id, readBy: visit.viewer.personID, isConfirmed: true, at: visit.now, in: tx)
        }
        return .seeOther("/notifier/announcements")
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("announcement")
        try await database.transaction { tx in
            let found = try AnnouncementPage.Found(id, for: visit, in: tx)
            guard found.isOwn else { throw Problem.notFound }
            try Announcement.withdraw(id, at: visit.now, in: tx)
            try SendCopies.withdraw([id], from: found.announcement.people(on: visit.today, in: tx), in: tx)
            try whenWithdrawn(id, visit.now, tx)
        }
        return .seeOther(Routes.address("/notifier/announcements/{announcement}", id))
    }
}
