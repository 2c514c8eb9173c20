import Foundation
import Kernel
import Postgres

/// A draft's places laid over the lessons that the curriculum has now.
struct DraftWeek: Sendable {
    let draft: TimetableDraft
    let curriculum: CurriculumWeek
    /// The identifiers by which pages and forms name the lessons.
    let ids: [UUID]
    let placement: WeekPlacement
    /// The lessons that the user has pinned.
    let pins: Set<Int>

    /// The lessons. Those that it pins are outside the curriculum, and the user cannot move them here.
    var week: SchoolWeek { curriculum.week }

    /// The week with the user's pins too, as the composer gets it.
    var problem: SchoolWeek {
        var problem: SchoolWeek = week
        for lesson in pins { problem.lessons[lesson].pinned = placement[lesson] }
        return problem
    }

    init(_ draft: TimetableDraft, in tx: borrowing Transaction) throws {
        self.draft = draft
        curriculum = try CurriculumWeek(school: draft.school, from: draft.from, in: tx)
        ids = curriculum.week.lessonIDs()
        (placement, pins) = draft.places.applied(to: curriculum.week)
    }

    func places(_ placement: WeekPlacement) -> DraftPlaces { DraftPlaces(placement, pins: pins, in: week) }

    /// Returns the lesson with an identifier, if the user may move it.
    func movable(_ id: UUID?) -> Int? { ids.firstIndex { $0 == id }.flatMap { week.lessons[$0].pinned == nil ? $0 : nil } }

    /// Returns the lessons of a class or a teacher.
    func lessons(of owner: UUID) -> [Int] {
        week.lessons.indices.filter { week.lessons[$0].classes.contains(owner) || week.lessons[$0].teachers.contains(owner) }
    }

    /// Returns some lessons with those that share their hour, such as the other subgroup's.
    func bundled(_ lessons: [Int]) -> [Int] { Array(week.bundles.filter { $0.contains(where: lessons.contains) }.joined()) }

    /// The timetable lines of the placed lessons: two for a double.
    var lines: [ReplaceLines.NewLine] {
        week.lessons.enumerated().flatMap { index, lesson -> [ReplaceLines.NewLine] in
            guard let place = placement[index] else { return [] }
            return (0..<lesson.length).map { place.hour.number + $0 }.filter { $0 <= 14 }.map { number in
                ReplaceLines.NewLine(
                    group: lesson.group, weekday: place.hour.weekday, number: number, subject: lesson.subject, rooms: place.rooms,
                    teachers: lesson.teachers, weeks: lesson.weeks)
            }
        }
    }

    /// Returns the draft as the preview of timetable files takes it, with the lessons that have no place listed.
    func file() -> FileTimetable {
        var file: FileTimetable = FileTimetable()
        file.composed = ComposedTimetable(day: draft.from, lines: lines, homes: curriculum.homes, newGroups: curriculum.groups.new)
        for (index, lesson) in week.lessons.enumerated() where placement[index] == nil {
            file.left.append(FileTimetable.Left(place: 0, reason: .notPlaced, what: "\(classNames(of: index)) \(lesson.subject)"))
        }
        return file
    }

    func classNames(of lesson: Int) -> String {
        week.lessons[lesson].classes.compactMap(week.schoolClass).map(\.name).joined(separator: ", ")
    }
}
