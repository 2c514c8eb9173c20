import Directory
import Foundation
import Kernel
import Web

/// In how many of a teacher's gradebooks the period marks are set.
struct TeacherProgress: Encodable, Sendable, Equatable {
    let name: String
    let subjects: String
    let done: Int
    let all: Int
    /// `done` and `all` in words: «2 из 12».
    let share: String
    /// The progress of each gradebook, the complete ones first.
    let squares: [String]
    /// How many marks are missing; nil for none.
    let missing: String?
    /// The report on the teacher's gradebooks.
    let address: String
    /// The teacher's page.
    let teacherPage: String

    /// How many subjects are named, those with the most lessons first; a primary teacher has a dozen.
    private static let maximumSubjects = 2

    /// Returns the progress of each teacher whose period marks are expected, most unfinished gradebooks first.
    static func all(_ gradebooks: SchoolGradebooks, _ people: [UUID: PersonRecord], of school: UUID, _ visit: Visit) -> [TeacherProgress] {
        let awaited = gradebooks.all.filter(\.progress.isAwaited)
        return people.values.compactMap { teacher -> (order: (Int, String), row: TeacherProgress)? in
            let own = awaited.filter { $0.teachers.contains(teacher.id) }
            guard !own.isEmpty else { return nil }
            let done = own.count { $0.progress == .complete }
            let lessons = Dictionary(own.map { ($0.subject, $0.lessons) }, uniquingKeysWith: +)
            let subjects = lessons.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(\.key)
            let row = TeacherProgress(
                name: teacher.name.initials,
                subjects: subjects.prefix(maximumSubjects).joined(separator: ", ") + (subjects.count > maximumSubjects ? "…" : ""),
                done: done, all: own.count, share: visit.tr("%@ of %@", done, own.count),
                squares: [SchoolGradebooks.Progress.complete, .partial, .empty].flatMap { progress in
                    own.filter { $0.progress == progress }.map { _ in progress.rawValue }
                }, missing: MissingResults.words(own.reduce(0) { $0 + $1.missing }, visit),
                address: TeachersProgressPage.address(school, teacher: teacher.id),
                teacherPage: TeacherPageAddress.of(teacher.id, at: school))
            return ((done - own.count, teacher.name.full), row)
        }.sorted { $0.order < $1.order }.map(\.row)
    }
}
