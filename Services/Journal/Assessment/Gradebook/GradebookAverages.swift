import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The averages beside a gradebook's rows.
///
/// The page has read its own lessons' marks as cells, and they are not read again. The database adds the rest: marks of
/// other groups and schools, owed marks, and those of lessons with a retake, of which the school's rule decides.
struct GradebookAverages: Sendable {
    /// What counts for each pupil, in the order of the lessons.
    private var addends: [UUID: [Average.Addend]] = [:]
    /// The pupils who still owe a mark.
    private(set) var owing: Set<UUID> = []
    /// The marks that count in a pupil's average and stand in none of these lessons, as those of his former class do.
    private var brought: [UUID: [WorkMark]] = [:]
    let rules: AssessmentRules
    /// Whether the gradebook has averages at all: a club and a subject without marks have none.
    private(set) var isShown: Bool = false

    /// No averages: a substitute knows his lesson alone.
    init(rules: AssessmentRules) { self.rules = rules }

    /// - Parameters:
    ///   - lessons: recorded lessons of these learners in the subject and period.
    ///   - plain: the result of ``withoutRetakes(_:_:)``, if the caller has it already.
    ///   - cells: at least those of `lessons`, by lesson and pupil.
    init(
        of learners: Learners, in subject: String, _ period: StudyPeriods.Period, lessons: [WrittenLesson], plain: [WrittenLesson]? = nil,
        cells: [UUID: [UUID: LessonCells]], today: Day, in tx: borrowing Transaction
    ) throws {
        rules = learners.rules
        isShown = learners.hasAverage(in: subject, period)
        guard isShown else { return }
        var placed: [UUID: [(position: Position, addend: Average.Addend)]] = [:]
        let counted: [WrittenLesson] = plain ?? Self.withoutRetakes(lessons, cells)
        for lesson in counted {
            for (pupil, cell) in cells[lesson.id] ?? [:] where learners.counts(for: pupil, from: lesson.day, to: lesson.day) {
                for (place, mark) in cell.marks {
                    let tenths: Int = (lesson.works[place] ?? lesson.work).tenths
                    for given in mark.given {
                        guard let number = WorkMark.number(of: given.value) else { continue }
                        let position = Position(
                            day: lesson.day, number: lesson.number, place: place, part: given.part,
                            attempt: given.attempt)
                        placed[pupil, default: []].append((position, Average.Addend(number: number, tenths: tenths)))
                    }
                }
            }
        }
        let known: [UUID] = counted.map(\.id)
        let pupils: [UUID] = try tx.rows(learners.otherMarksQuery(in: subject, of: period, besides: known), as: UUID.self)
        let others: [UUID: [WorkMark]] = try learners.listing(Set(pupils), in: tx)
            .marks(in: subject, of: period, besides: known, today: today, in: tx)
            .filter { learners.counts(for: $0.key, from: period.starts, to: period.ends) }
        let shown: Set<UUID> = Set(lessons.map(\.id))
        brought = others.mapValues { own in
            own.filter { !shown.contains($0.lessonID) && !$0.isHomework && ($0.addend != nil || $0.isReplaced) }
        }
        for mark in others.values.joined() {
            if let owed = mark.owed, owed.homework == nil { owing.insert(mark.personID) }
            guard let addend = mark.addend else { continue }
            let position = Position(
                day: mark.day, number: mark.number, place: mark.place, part: mark.part, attempt: mark.attempt)
            placed[mark.personID, default: []].append((position, addend))
        }
        addends = placed.mapValues { own in own.sorted { $0.position < $1.position }.map(\.addend) }
        // The first grade gets no marks, though it may have imported ones.
        if learners.grade == 1, addends.isEmpty { isShown = false }
    }

    /// Returns the lessons whose marks count just as their cells show them.
    static func withoutRetakes(_ lessons: [WrittenLesson], _ cells: [UUID: [UUID: LessonCells]]) -> [WrittenLesson] {
        lessons.filter { cells[$0.id]?.values.contains(where: \.hasRetake) == false }
    }

    /// Where a mark stands in the gradebook.
    private struct Position: Comparable {
        let day: Day
        let number: Int
        let place: Int
        let part: Int
        let attempt: Int

        static func < (left: Position, right: Position) -> Bool {
            (left.day, left.number, left.place, left.part, left.attempt)
                < (right.day, right.number, right.place, right.part, right.attempt)
        }
    }

    func average(of pupil: UUID) -> Average { Average(of: addends[pupil] ?? [], by: rules) }

    /// Returns the marks of other gradebooks that count in a pupil's average, as in `5  4×2`; nil for none.
    func brought(by pupil: UUID, _ language: Language) -> String? {
        brought[pupil].flatMap { $0.isEmpty ? nil : WorkMark.listed($0, language) }
    }

    /// Returns how a pupil's average is calculated; nil if no mark counts.
    func explanation(of pupil: UUID, _ language: Language) -> String? {
        Average.explanation(of: addends[pupil] ?? [], language, by: rules)
    }
}
