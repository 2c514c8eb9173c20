import Directory
import Events
import Foundation
import Kernel

/// The subjects of a period whose results do not come from a class's own gradebooks, by its pupils' curricula (HM-8).
///
/// The way in which a pupil takes a subject on the period's last day decides, or today's while the period lasts.
struct OwnResults: Sendable {
    /// The pupils of the class who take a subject in one course.
    struct Course: Sendable {
        let subject: String
        /// Those whose result its teacher sets.
        var pupils: Set<UUID> = []
        /// Those of `pupils` who need a result. The others have finished a subject that their class does not have.
        var awaited: Set<UUID> = []
    }

    /// The courses, by their groups.
    private(set) var courses: [UUID: Course] = [:]
    /// The pupils who take a subject elsewhere or not at all, by subject.
    private var apart: [String: Set<UUID>] = [:]

    init(of pupils: [UUID], in schoolClass: UUID, _ period: StudyPeriods.Period, _ timetable: SchoolTimetable, today: Day) {
        let day: Day = period.countingDay(today: today)
        for pupil in pupils {
            let begun: [OwnSubject] = timetable.curricula.subjects(of: pupil).filter { $0.first <= day && period.firstDay <= $0.last }
            for (subject, records) in Dictionary(grouping: begun, by: \.subject) {
                guard let last = records.max(by: { $0.first < $1.first }),
                    last.holds(on: day) || !ClassPlan.subjects(of: schoolClass, timetable, today: day).contains(subject)
                else { continue }
                apart[subject, default: []].insert(pupil)
                guard let group = last.groupID else { continue }
                courses[group, default: Course(subject: subject)].pupils.insert(pupil)
                if last.holds(on: day) { courses[group]?.awaited.insert(pupil) }
            }
        }
    }

    /// Returns the pupils who take a subject elsewhere or not at all.
    func apart(in subject: String) -> Set<UUID> { apart[subject] ?? [] }

    /// Returns the pupils who need a result in a subject from the teacher of a course.
    func awaited(in subject: String) -> Set<UUID> { Set(courses.values.filter { $0.subject == subject }.flatMap(\.awaited)) }

    /// Returns a pupil's subjects: those of his class that he takes, and his own.
    func subjects(of pupil: UUID, inClassWith common: [String]) -> [String] {
        common.filter { !apart(in: $0).contains(pupil) } + courses.values.filter { $0.awaited.contains(pupil) }.map(\.subject).sorted()
    }
}

extension SchoolTimetable {
    /// Returns the courses in which pupils of a class take or took subjects of their own curricula.
    func ownCourseIDs(of schoolClass: UUID) -> [UUID] {
        Set(curricula.all.filter { $0.classID == schoolClass }.compactMap(\.groupID)).sorted()
    }

    /// Returns those of them that have such pupils in a period, each as a part of the class.
    func ownCourses(of schoolClass: UUID, in period: StudyPeriods.Period) -> [(part: Part, subject: String)] {
        var subjects: [UUID: String] = [:]
        for own in curricula.all where own.classID == schoolClass && own.first <= period.lastDay && period.firstDay <= own.last {
            if let group = own.groupID { subjects[group] = own.subject }
        }
        return subjects.sorted { $0.key < $1.key }.map { id, subject in
            (Part(id: id, title: clubs.group(id)?.title ?? subject, classIDs: [schoolClass], isWhole: false), subject)
        }
    }
}
