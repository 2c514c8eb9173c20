import Directory
import Foundation
import Kernel
import Postgres

/// In which class and groups the pupils of a list learned on each day.
///
/// A pupil's first class and his first group of a subject also have the days before them: a school that has just
/// come enters both later than its lessons began.
struct ListedPlaces: Sendable {
    let groups: OwnGroups
    private let school: UUID
    private let calendar: SchoolCalendar
    /// Each pupil's stays at any school, oldest first.
    private let stays: [UUID: [ClassStay]]

    init(of pupils: [UUID], _ timetable: SchoolTimetable, today: Day, in tx: borrowing Transaction) throws {
        school = timetable.school
        calendar = timetable.calendar
        stays = Dictionary(grouping: try Directory.stays(ofPupils: pupils, in: tx), by: \.personID)
        let entered: OwnGroups = try OwnGroups.of(pupils, in: tx)
        let all: Set<UUID> = Set(pupils.flatMap { entered.stays(of: $0).map(\.groupID) })
        groups = OwnGroups(try Roll.memberships(Array(all), today: today, in: tx))
    }

    /// A pupil's stays at this school, oldest first.
    func stays(of pupil: UUID) -> [ClassStay] { (stays[pupil] ?? []).filter { $0.schoolID == school } }

    /// Returns the stay that has a day; nil when the pupil did not learn at this school then.
    func stay(of pupil: UUID, on day: Day) -> ClassStay? {
        if let stay = stays[pupil]?.first(where: { $0.includes(day) }) { return stay.schoolID == school ? stay : nil }
        guard let first = stays(of: pupil).first, let from = first.from, day < from else { return nil }
        // Before a change of year the class had other pupils.
        return calendar.hasTurned(after: day, by: from) ? nil : first
    }

    /// Returns a pupil's class on a day. Whom Directory does not know at this school yet is in the class he comes to.
    func schoolClass(of pupil: ListedPupil, on day: Day) -> UUID? {
        stays(of: pupil.id).isEmpty ? pupil.schoolClass : stay(of: pupil.id, on: day)?.classID
    }

    /// Whether a pupil is in a group on a day; a nil `part` is the whole class.
    func isMember(_ pupil: UUID, of part: SchoolTimetable.Part?, on day: Day) -> Bool {
        guard let part, !part.isWhole else { return true }
        return groups.stays(of: pupil).contains { $0.groupID == part.id && $0.isThere(on: day) }
    }
}

extension SchoolStays {
    /// Everybody who ever learned in one of the school's classes.
    init(ofSchool school: UUID, in tx: borrowing Transaction) throws {
        try self.init(school: school, classes: Directory.classes(ofSchool: school, in: tx).map(\.id), in: tx)
    }
}

extension ListedPupil {
    /// Returns by their numbers the school's pupils who have left, each with his last class.
    static func leavers(of school: UUID, in tx: borrowing Transaction) throws -> [String: ListedPupil] {
        let stays = try SchoolStays(ofSchool: school, in: tx)
        let gone: [UUID] = stays.byPupil.filter { $0.value.last?.until != nil }.keys.sorted()
        var found: [String: ListedPupil] = [:]
        for child in try Directory.children(gone, in: tx) where child.schoolID == school {
            guard let number = child.rosterNumber, let last = stays.byPupil[child.id]?.last else { continue }
            found[number] = ListedPupil(id: child.id, school: school, schoolClass: last.classID)
        }
        return found
    }
}
