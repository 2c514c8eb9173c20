import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who has read an announcement, and who has not, by the classes and kinds of people it was said to.
struct AnnouncementReadersPage: Page {
    struct Part: Encodable, Sendable, Equatable {
        let title: String
        /// «18 of 24».
        let count: String
        let missing: String?
        let isOpen: Bool
    }

    static let template = "announcements/readers"
    let title: String
    let section = "announcements"
    let about: String
    let announcement: String
    let read: Int
    let all: Int
    let note: String
    let parts: [Part]
}

extension AnnouncementReadersPage {
    init(for visit: Visit, _ database: Database) async throws {
        let id = try visit.uuid("announcement")
        let (announcement, groups) = try await database.read { tx -> (Announcement, [Group]) in
            let found = try AnnouncementPage.Found(id, for: visit, in: tx)
            guard found.isOwn, !found.announcement.isAnonymous else { throw Problem.notFound }
            return (found.announcement, try Self.groups(of: found.announcement, for: visit, in: tx))
        }
        let people = Set(groups.flatMap { $0.people.keys })
        let read = Set(groups.flatMap(\.read))
        self.init(
            title: visit.tr("Who has read it"), about: announcement.title,
            announcement: Routes.address("/notifier/announcements/{announcement}", id),
            read: read.count,
            all: people.count,
            note: announcement.asksConfirmation ? visit.tr("pressed «Read»") : visit.tr("opened it in their account"),
            parts: groups.map { group in
                let missing = group.people.filter { !group.read.contains($0.key) }.map(\.value).sortedByName()
                return Part(
                    title: group.title, count: visit.tr("%@ of %@", group.read.count, group.people.count),
                    missing: missing.isEmpty ? nil : missing.joined(separator: "; "), isOpen: groups.count == 1)
            })
    }

    /// People of one class, or of one kind.
    private struct Group: Sendable {
        let title: String
        let people: [UUID: String]
        let read: Set<UUID>
    }

    private static func groups(of announcement: Announcement, for visit: Visit, in tx: borrowing Transaction) throws -> [Group] {
        let read = Set(try announcement.readings(in: tx).filter { $0.isConfirmed || !announcement.asksConfirmation }.map(\.personID))
        // A whole school's families stand class by class.
        let classes = try Directory.classes(ofSchool: announcement.schoolID, in: tx)
        let audiences = announcement.audiences.sorted { $0.key < $1.key }.flatMap { audience -> [Audience] in
            guard audience.people.roles.isEmpty, audience.place == announcement.schoolID else { return [audience] }
            return classes.map { Audience(audience.people, $0.id) }
        }
        let told = try AudienceMembers(of: Set(audiences), on: visit.today, in: tx)
        let people = try Directory.people(audiences.flatMap(told.of).flatMap { [$0.personID, $0.childID].compactMap(\.self) }, in: tx)
        // After a change of year families are named child by child: they stand by his present class.
        var shown: [(audience: Audience, parts: [Audience])] = []
        for audience in audiences {
            let child = told.places.children[audience.place]
            if let child, child.hasLeft || child.schoolID != announcement.schoolID { continue }
            let heading = child.map { Audience(audience.people, $0.classID ?? $0.schoolID) } ?? audience
            if let place = shown.firstIndex(where: { $0.audience == heading }) {
                shown[place].parts.append(audience)
            } else {
                shown.append((heading, [audience]))
            }
        }
        let names = try AudienceNames(of: Set(shown.map(\.audience)), in: tx)
        return shown.compactMap { audience, parts in
            let members = parts.flatMap(told.of).filter { $0.personID != announcement.writtenBy }
            guard !members.isEmpty else { return nil }
            let named = members.map { member -> (UUID, String) in
                let child = member.childID.flatMap { people[$0]?.name.listed }
                return (member.personID, [people[member.personID]?.name.full ?? "", child.map { "(\($0))" } ?? ""].joined(separator: " "))
            }
            let all = Dictionary(named, uniquingKeysWith: { first, _ in first })
            return Group(title: names.name(of: audience, visit), people: all, read: read.intersection(all.keys))
        }
    }
}
