import Directory
import Foundation
import Kernel
import Web

/// Finds which of an absent teacher's undecided lessons one substitute can hold, and what keeps her from the others.
struct SoleSubstitute: Sendable {
    struct Lesson: Sendable {
        let day: SchoolDay
        let meeting: SchoolTimetable.Meeting
        /// The lessons that one teacher holds together with this one, and this one itself.
        fileprivate let companions: Set<UUID>
        /// What other teachers hold at that time, by teacher.
        fileprivate let busy: [UUID: SchoolTimetable.Meeting]
    }

    enum Obstacle: Sendable {
        case absent
        case coTeacher
        case busy(SchoolTimetable.Meeting)

        func words(about teacher: UUID, _ planner: Planner, _ visit: Visit) -> String {
            switch self {
            case .absent: visit.tr("%@ does not come either", planner.name(teacher))
            case .coTeacher: visit.tr("%@ is a teacher of this lesson already", planner.name(teacher))
            case .busy(let other): planner.words(.teacher(teacher, other), visit)
            }
        }
    }

    /// The undecided lessons as they divide for one substitute.
    struct Cover: Sendable {
        var taken: [Lesson] = []
        var left: [(lesson: Lesson, obstacle: Obstacle)] = []
    }

    /// The undecided lessons, in the order of days.
    private(set) var open: [Lesson] = []
    /// The lessons that have a substitute, by substitute.
    private(set) var given: [UUID: [Lesson]] = [:]

    /// Past days count only once the whole absence is over, because today's substitute did not hold their lessons.
    init(for absence: AbsentTeacher, _ days: [SchoolDay], today: Day) {
        for day in days where day.day >= today || absence.until < today {
            for meeting in day.lessons(of: absence.person) {
                let decision: Decision = Decision(of: meeting, without: absence.person, on: day)
                if case .teacher(let teacher) = decision {
                    given[teacher, default: []].append(Lesson(day: day, meeting: meeting, companions: [], busy: [:]))
                }
                guard decision == .none else { continue }
                let own: Set<UUID> = day.lessons(heldWith: meeting)
                var busy: [UUID: SchoolTimetable.Meeting] = [:]
                for other in day.held(at: meeting.hour, except: own) {
                    for teacher in other.slot.teachers { busy[teacher] = other }
                }
                open.append(Lesson(day: day, meeting: meeting, companions: own, busy: busy))
            }
        }
    }

    func cover(by teacher: UUID) -> Cover {
        var cover: Cover = Cover()
        var taken: [Day: [SchoolTimetable.Meeting]] = [:]
        for lesson in open {
            let simultaneous: SchoolTimetable.Meeting? = taken[lesson.day.day]?.first {
                !lesson.companions.contains($0.lessons[0].key.lessonID) && lesson.day.overlap($0.hour, lesson.meeting.hour)
            }
            if lesson.day.absent.contains(teacher) {
                cover.left.append((lesson, .absent))
            } else if lesson.meeting.isHeld(by: teacher) {
                cover.left.append((lesson, .coTeacher))
            } else if let other = lesson.busy[teacher] ?? simultaneous {
                cover.left.append((lesson, .busy(other)))
            } else {
                cover.taken.append(lesson)
                taken[lesson.day.day, default: []].append(lesson.meeting)
            }
        }
        return cover
    }

    /// Counts lessons as a teacher does, for whom those of a класс-комплект are one.
    static func countHours(of lessons: [Lesson]) -> Int {
        Dictionary(grouping: lessons, by: \.day.day).values.reduce(0) { $0 + $1[0].day.countHours(of: $1.map(\.meeting)) }
    }
}
