import Directory
import Foundation
import Kernel
import Postgres

/// Puts pupils of a class into the groups that it is divided into for a subject: each into one, or into none.
package struct PlacePupils {
    let schoolClass: UUID
    let subject: String
    /// The new group of each pupil whose group changes; nil takes him out of all.
    let places: [UUID: UUID?]
    /// The new teacher of each group whose teacher changes; nil leaves it without one.
    let teachers: [UUID: UUID?]
    let from: Day

    package init(schoolClass: UUID, subject: String, places: [UUID: UUID?], teachers: [UUID: UUID?], from: Day) {
        self.schoolClass = schoolClass
        self.subject = subject
        self.places = places
        self.teachers = teachers
        self.from = from
    }

    package enum Refused: Error, Equatable {
        /// A chosen teacher is not, or is no longer, on the teaching staff of the class's school.
        case noTeacherHere
    }

    package func run(in transaction: borrowing Transaction) throws {
        try checkTeachers(in: transaction)
        let groups = try StudyGroups.dividing([schoolClass], in: transaction).filter { $0.subject == subject }.map(\.id)
        let pupils = Set(try Directory.pupils(of: schoolClass, in: transaction).map(\.id))
        let moves = try Directory.lastMoves(of: Array(places.keys), in: transaction)
        var changed: Set<UUID> = []
        for (person, place) in places where pupils.contains(person) && place.map(groups.contains) ?? true {
            // Nobody learns in a group of a class before he has come to it.
            let start = max(from, moves[person] ?? from)
            for group in groups where group != place {
                if try GroupPeople.leave(person, group, from: start, in: transaction) { changed.insert(group) }
            }
            if let place, try GroupPeople.join(person, place, from: start, in: transaction) { changed.insert(place) }
        }
        let before = try GroupPeople.teachers(of: groups, in: transaction)
        for (group, teacher) in teachers where groups.contains(group) {
            for old in before where old.groupID == group && old.personID != teacher && old.until ?? from >= from {
                if try GroupPeople.dismiss(old.personID, group, teaching: subject, from: from, in: transaction) { changed.insert(group) }
            }
            // The first teacher of a group was there from its beginning.
            let isFirst = !before.contains { $0.groupID == group }
            if let teacher,
                try GroupPeople.appoint(teacher, group, teaching: subject, from: isFirst ? nil : from, in: transaction)
            {
                changed.insert(group)
            }
        }
        try GroupStates.changed(changed, in: transaction)
    }

    private func checkTeachers(in transaction: borrowing Transaction) throws {
        let named = Set(teachers.values.compactMap(\.self))
        guard !named.isEmpty else { return }
        guard let school = try Directory.schoolClass(schoolClass, in: transaction)?.schoolID,
            named.isSubset(of: try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles, in: transaction).map(\.id))
        else { throw Refused.noTeacherHere }
    }
}
