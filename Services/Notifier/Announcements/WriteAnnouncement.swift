import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What is done with announcements: written, confirmed, taken back.
struct WriteAnnouncement: Sendable {
    let database: Database
    let copies: SendCopies

    static let longestTitle = 120
    static let longestText = 4_000
    /// The longest that something is news, in days.
    private static let longest = 366

    func publish(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        let (title, text) = (Self.text("headline", form), Self.text("text", form))
        let people = Set(form.all("people").compactMap(Audience.People.init(rawValue:)))
        var wrong = FieldErrors()
        if title.isEmpty { wrong["headline"] = visit.tr("Write what it is about.") }
        if title.count > Self.longestTitle { wrong["headline"] = visit.tr("Write up to %@ characters.", Self.longestTitle) }
        if text.isEmpty { wrong["text"] = visit.tr("Write what you have to say.") }
        if text.count > Self.longestText { wrong["text"] = visit.tr("Write up to %@ characters.", Self.longestText) }
        if people.isEmpty { wrong["people"] = visit.tr("Choose whom it is for.") }
        let lastDay = Day(form["until"] ?? "")
        if lastDay.map({ $0 < visit.today || $0 > visit.today + Self.longest }) ?? true {
            wrong["until"] = visit.tr("Choose a day from today on, within a year.")
        }
        try wrong.throwIfAny()
        guard let lastDay else { throw Problem.badRequest }
        let id = UUID.v7(at: visit.now)
        let copies = copies
        try await database.transaction { tx in
            let places = try AnnouncementPlaces(of: visit.viewer, in: tx)
            guard people.isSubset(of: places.kinds) else { throw Problem.badRequest }
            let (school, chosen) = try Self.place(form, among: places)
            let announcement = Announcement(
                id: id, schoolID: school, writtenBy: visit.viewer.personID, title: title, text: text,
                audiences: Set(people.flatMap { kind in chosen.map { Audience(kind, $0) } }), asksConfirmation: form["confirm"] != nil,
                publishedAt: visit.now, lastDay: lastDay, isWithdrawn: false, readAt: nil, confirmedAt: nil)
            try announcement.publish(in: tx)
            try copies.send(
                SendCopies.Said(
                    id: id, kind: .announcement, title: title, text: text, from: Directory.school(school, in: tx)?.name ?? "",
                    school: school,
                    note: { announcement.asksConfirmation ? $0.tr("The school asks you to press «Read» in the cabinet.") : nil }),
                to: announcement.people(on: visit.today, in: tx), at: visit.now, in: tx)
        }
        return .seeOther("/notifier/announcements/\(id.text)?done=1")
    }

    /// The chosen classes; none chosen is the whole school, or all classes of whoever has only some.
    private static func place(_ form: Form, among places: AnnouncementPlaces) throws -> (school: UUID, places: [UUID]) {
        let chosen = Set(form.all("class").compactMap { UUID(uuidString: $0) })
        let school = form["school"].flatMap { UUID(uuidString: $0) } ?? places.schools.first?.id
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

    static func text(_ name: String, _ form: Form) -> String {
        (form[name] ?? "").replacing("\r\n", with: "\n").trimmingCharacters(in: .whitespacesAndNewlines)
    }

    func confirm(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("announcement")
        try await database.transaction { tx in
            guard try AnnouncementPage.Found(id, for: visit, in: tx).isTold else { throw Problem.notFound }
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
        }
        return .seeOther("/notifier/announcements/\(id.text)")
    }
}
