import Foundation
import Kernel
import Postgres

extension ControlWork {
    /// Returns the control works of the lesson plans that gradebooks follow, each on the lesson that has its line.
    ///
    /// They are stored nowhere, so they move with their lines when a lesson is cancelled or the plan is changed.
    ///
    /// - Parameter day: any day of the school year.
    static func ofLessonPlans(
        in journals: [UUID], _ timetable: SchoolTimetable, with day: Day, today: Day, in tx: borrowing Transaction
    ) throws -> [ControlWork] {
        let first: Day = timetable.calendar.firstDay(ofYearWith: day)
        let rows: [(UUID, Int, String, String)] = try tx.rows(
            """
            select plan_id, number, topic, work from plan_line
            where work is not null and plan_id = any(array(
                select plan_id from plan_use where class_id = any(\(journals)) and year = \(first.year)))
            order by plan_id, number
            """, as: UUID.self, Int.self, String.self, String.self)
        var lines: [UUID: [(number: Int, title: String)]] = [:]
        for (plan, number, topic, work) in rows where PlanLine.tenths(ofWork: work) ?? 0 >= weight * 10 {
            let isNamed: Bool = topic.foldedLine.contains(work.foldedLine)
            lines[plan, default: []].append((number, isNamed ? topic : "\(work): \(topic)"))
        }
        guard !lines.isEmpty else { return [] }
        let year = try PlanYear(of: journals, timetable, with: day, today: today, in: tx)
        var works: [UUID: ControlWork] = [:]
        for book in year.planned {
            guard let course = year.course(of: book) else { continue }
            for line in lines[course.use.plan] ?? [] {
                guard let lesson = course.lesson(of: line.number), year.isOwn(lesson, of: book) else { continue }
                let key = LessonKey(
                    classID: book.classID, day: lesson.day, number: lesson.number, groupID: book.groupID)
                works[id(key)] = ControlWork(
                    key: key, subject: book.subject, title: line.title, reason: nil, by: nil, isOfLessonPlan: true)
            }
        }
        return works.values.sorted { ($0.day, $0.key.number, $0.id) < ($1.day, $1.key.number, $1.id) }
    }

    /// Returns the works of lesson plans for which no typed or written one stands.
    ///
    /// A stored work replaces the nearest one of its gradebook; one for a whole class does so in each of its groups.
    static func unreplaced(_ planned: [ControlWork], by stored: [ControlWork]) -> [ControlWork] {
        var byClass: [UUID: [ControlWork]] = Dictionary(grouping: planned, by: \.key.classID)
        for work in stored.sorted(by: { ($0.day, $0.key.number) < ($1.day, $1.key.number) }) {
            let near: [ControlWork] = (byClass[work.key.classID] ?? []).filter {
                $0.isReplaced(by: work.key, work.subject)
            }
            func distance(_ other: ControlWork) -> (Int, Int) {
                (abs(other.day.days(until: work.day)), abs(other.key.number - work.key.number))
            }
            for own in Dictionary(grouping: near, by: \.key.groupID).values {
                guard let nearest = own.min(by: { distance($0) < distance($1) }) else { continue }
                byClass[work.key.classID]?.removeAll { $0 == nearest }
            }
        }
        return Array(byClass.values.joined())
    }

    /// Whether this is a work of a lesson plan for which a work in another lesson would stand.
    func isReplaced(by other: LessonKey, _ subject: String) -> Bool {
        isOfLessonPlan && self.subject == subject && (other.groupID == nil || other.groupID == key.groupID)
            && abs(day.days(until: other.day)) <= Self.leeway
    }

    /// Whether its day has passed and the gradebook has no such work.
    func isUnrecorded(on today: Day) -> Bool { day < today && !isRecorded }
}
