import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The subgroups that an imported timetable needs: the existing ones, and those to be created.
struct NeededGroups: Sendable {
    /// A part of a class that has no group yet.
    struct New: Codable, Sendable, Hashable {
        let id: UUID
        let schoolClass: UUID
        let subject: String
        let title: String
    }

    private let known: [GroupRecord]
    private let merged: [GroupRecord]
    private(set) var new: [New] = []

    init(_ school: UUID, in transaction: borrowing Transaction) throws {
        let all: [GroupRecord] = try Directory.groups(ofSchool: school, in: transaction)
        known = all.filter { $0.kind == .subgroup }
        merged = all.filter { $0.kind == .merged }
    }

    /// Returns the group of this title in which a class learns a subject: a subgroup, or else a group of several whole classes.
    func existing(_ title: String, of schoolClass: UUID, learning subject: String) -> UUID? {
        let own: [GroupRecord] = (known + merged).filter { $0.classIDs.contains(schoolClass) && $0.title == title }
        return (own.first { $0.subject == subject } ?? own.first { ($0.subject ?? subject).lowercased() == subject.lowercased() })?.id
    }

    /// The groups into which a class is divided for a subject.
    func division(of schoolClass: UUID, for subject: String) -> [GroupRecord] {
        known.filter { $0.subject == subject && $0.classIDs.contains(schoolClass) }
    }

    /// Returns the identifier that a subgroup gets when it is created.
    static func newID(_ title: String, of schoolClass: UUID, learning subject: String) -> UUID {
        .derived(from: schoolClass, "group \(subject) \(title)")
    }

    /// The group of this title, which is made if there is none.
    mutating func find(_ title: String, of schoolClass: UUID, learning subject: String) -> UUID {
        if let same = division(of: schoolClass, for: subject).first(where: { $0.title.lowercased() == title.lowercased() }) {
            return same.id
        }
        let group = New(
            id: Self.newID(title, of: schoolClass, learning: subject), schoolClass: schoolClass, subject: subject, title: title)
        if !new.contains(group) { new.append(group) }
        return group.id
    }

    /// Creates the new subgroups.
    /// Each starts with the pupils of the class's group of the same title in another subject, if there is one.
    func make(school: UUID, from day: Day, in transaction: borrowing Transaction) throws {
        var founded: Set<UUID> = []
        for group in new {
            let isNew = try StudyGroups.found(
                group.id, .subgroup, group.title, group.subject, classes: [group.schoolClass], school: school, in: transaction)
            // A closed subgroup of this title has the same identifier, and lessons of a closed group would reach no pupil.
            let reopened: Int = try transaction.execute("update study_group set ended = false where id = \(group.id) and ended")
            guard isNew || reopened > 0 else { continue }
            founded.insert(group.id)
            try transaction.execute(
                """
                insert into study_group_member (group_id, person_id, from_on)
                select \(group.id), m.person_id, \(day) from study_group_member m where m.until_on is null and m.group_id = (
                    select g.id from study_group g join study_group_member k on k.group_id = g.id and k.until_on is null
                    where g.kind = 'subgroup' and not g.ended and g.title = \(group.title) and g.class_ids @> array[\(group.schoolClass)::uuid]
                        and g.id <> \(group.id)
                    group by g.id order by count(*) desc, g.id limit 1)
                on conflict do nothing
                """)
        }
        try GroupStates.changed(founded, in: transaction)
    }
}
