import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The results of a part of the year that are not set yet in a class. Reports and the page of periods count them the same way.
struct MissingResults: Sendable {
    /// How many pupils lack a result, by subject. Only subjects in which the class has marks or results are counted.
    private(set) var counts: [String: Int] = [:]
    /// The subjects of the timetable that have neither marks nor results, in alphabetical order. Some, like the class's hour, never do.
    private(set) var unmarked: [String] = []

    var total: Int { counts.values.reduce(0, +) }

    static func words(_ count: Int, _ visit: Visit) -> String? {
        count == 0 ? nil : visit.trn(count, "%d mark is missing", "%d marks are missing")
    }

    /// - Parameters:
    ///   - pupils: those who count in the class for this part.
    ///   - days: the days of the part.
    init(_ plan: ClassPlan, _ pupils: [UUID], _ part: ResultPart, _ days: StudyPeriods.Period, today: Day, in tx: borrowing Transaction)
        throws
    {
        // The first grade has no marks, and not every subject has an examination.
        guard plan.record.name.grade != 1, part != .exam else { return }
        // By subject, the groups that learn it; nil is the whole class.
        var groups: [String: Set<UUID?>] = [:]
        for day in days.firstDay...max(days.firstDay, days.lastDay) {
            for slot in plan.timetable.slots(of: plan.record.id, on: day) {
                groups[slot.subject, default: []].insert(slot.part.flatMap { $0.isWhole ? nil : $0.id })
            }
        }
        let marked = try tx.rows(
            """
            select distinct subject, group_id from lesson
            where class_id = \(plan.record.id) and day between \(days.starts) and \(days.ends)
                and exists (select from mark where lesson_id = lesson.id and not ended)
            """, as: String.self, UUID?.self)
        for (subject, group) in marked { groups[subject, default: []].insert(group) }
        let results = try tx.rows(
            """
            select subject, array_agg(person_id) from result
            where person_id = any(\(pupils)) and year = \(days.year) and part = \(part.key) and not ended group by subject
            """, as: String.self, [UUID].self)
        let done = Dictionary(results, uniquingKeysWith: +)
        let assessed = Set(marked.map { subject, _ in subject }).union(done.keys)
        for (subject, own) in groups.sorted(by: { $0.key < $1.key }) {
            guard assessed.contains(subject) else {
                unmarked.append(subject)
                continue
            }
            var learners = Set(pupils)
            if !own.contains(nil) {
                var members: [UUID] = []
                for group in own.compactMap(\.self) {
                    members += try Directory.members(of: group, on: days.countingDay(today: today), in: tx).map(\.id)
                }
                learners.formIntersection(members)
            }
            let count = learners.subtracting(done[subject] ?? []).count
            if count > 0 { counts[subject] = count }
        }
    }
}
