import Directory
import Foundation
import JournalCore
import Kernel
import Postgres

/// A group and a subject that a teacher teaches it; he can assign tests to such a group.
struct TaughtGroup: Sendable, Equatable {
    /// The group's identifier; for a whole class, the class's identifier.
    let id: UUID
    let schoolID: UUID
    let subject: String
    /// The group's display name: `7 «Б»`, `7 «Б», 1 группа` or `Шахматы`.
    let title: String

    /// Returns the classes, subgroups, clubs and courses in which the user may record lessons, once for each subject.
    static func of(_ viewer: Viewer, on today: Day, in tx: borrowing Transaction) throws -> [TaughtGroup] {
        let powers = try Directory.groupPowers(of: viewer, on: today, in: tx)
        var found: [TaughtGroup] = []
        for school in powers.schools(for: .enterLessons).sorted(by: { $0.text < $1.text }) {
            let timetable = try SchoolTimetable.of(school: school, in: tx)
            var known: Set<UUID> = []
            for home in try Directory.classes(ofSchool: school, in: tx) {
                let parts = timetable.parts(of: home.id, inYearWith: today).filter { known.insert($0.id).inserted }
                for part in [nil] + parts {
                    let id = part?.id ?? home.id
                    let may = MayWrite(powers, id)
                    let title = Learners.title(part?.classIDs.count ?? 1 == 1 ? home.name : nil, part: part?.title)
                    for subject in timetable.subjects(of: home.id, part: part?.id, inYearWith: today) where may.allows(subject: subject) {
                        found.append(TaughtGroup(id: id, schoolID: school, subject: subject, title: title))
                    }
                }
            }
            let headings: GroupHeadings = try GroupHeadings(timetable, in: tx) { powers.may(.enterLessons, $0) }
            for group in try Directory.groups(ofSchool: school, in: tx)
            where ClubLessons.kinds.contains(group.kind) && powers.may(.enterLessons, group.id) {
                let title: String = headings.pupils[group.id] ?? group.title
                found.append(TaughtGroup(id: group.id, schoolID: school, subject: group.subject ?? group.title, title: title))
            }
        }
        return found
    }
}
