import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The results of a part of the year that are not set yet in a class; shared by reports and the page of periods.
struct MissingResults: Sendable {
    /// The pupils who lack a result, by subject.
    private(set) var lacking: [String: Set<UUID>] = [:]
    /// The subjects that await no results, like the class's hour; in alphabetical order.
    private(set) var unmarked: [String] = []
    /// The subjects that await results although they have neither marks nor results yet.
    private(set) var blank: Set<String> = []
    /// By subject, those of `lacking` who were in none of its subgroups when the part ended, or are in none today.
    private(set) var groupless: [String: Set<UUID>] = [:]
    /// Those of `groupless` who have got no subgroup since, so that no teacher can set their result.
    private(set) var unplaced: [String: Set<UUID>] = [:]

    /// The number of missing results in each subject that lacks any.
    var counts: [String: Int] { lacking.mapValues(\.count).filter { $0.value > 0 } }
    var total: Int { counts.values.reduce(0, +) }

    static func words(_ count: Int, _ visit: Visit) -> String? {
        count == 0 ? nil : visit.trn(count, "%d mark is missing", "%d marks are missing")
    }

    static func words(unplaced count: Int, _ visit: Visit) -> String? {
        count == 0 ? nil : visit.trn(count, "%d pupil is in no subgroup", "%d pupils are in no subgroup")
    }

    /// A class and the part of the year in which missing results are looked for.
    struct Question: Sendable {
        let plan: ClassPlan
        /// The pupils who count in the class for this part.
        let pupils: [UUID]
        let part: ResultPart
        /// The days of the part.
        let days: StudyPeriods.Period

        var classID: UUID { plan.record.id }
    }

    /// Returns the missing results by class of one school, with the same few queries however many classes there are.
    static func of(_ all: [Question], today: Day, in tx: borrowing Transaction) throws -> [UUID: MissingResults] {
        // The first grade has no marks, and not every subject has an examination.
        let asked = all.filter { $0.plan.record.name.grade != 1 && $0.part != .exam }
        guard let school = asked.first?.plan.record.schoolID else { return [:] }
        let settings: SubjectSettings = try SubjectSettings.of(school: school, in: tx)
        let marked = try marked(asked, in: tx)
        let done = try results(all, in: tx)
        var taught: [UUID: Groups] = [:]
        for one in asked {
            var groups = marked[one.classID] ?? [:]
            let days: ClosedRange<Day> = one.days.firstDay...max(one.days.firstDay, one.days.lastDay)
            for alike in one.plan.timetable.alikeDays(of: one.classID, within: days) {
                for slot in alike.slots {
                    groups[slot.subject, default: []].insert(slot.part.flatMap { $0.isWhole ? nil : $0.id })
                }
            }
            taught[one.classID] = groups
        }
        var found: [UUID: MissingResults] = [:]
        let divided: [Set<UUID?>] = taught.values.flatMap(\.values).filter { !$0.contains(nil) }
        let subgroups = try Subgroups(Set(divided.joined().compactMap(\.self)).sorted(), in: tx)
        for one in asked {
            let day: Day = one.days.countingDay(today: today)
            let own: OwnResults = OwnResults(of: one.pupils, in: one.classID, one.days, one.plan.timetable, today: today)
            func kind(_ subject: String) -> SubjectKind {
                settings.kind(of: subject, grade: one.plan.record.name.grade, year: one.days.year)
            }
            var missing = MissingResults()
            for (subject, groups) in (taught[one.classID] ?? [:]).sorted(by: { $0.key < $1.key }) {
                let done = done[one.classID]?[subject]?.pupils
                guard kind(subject).awaitsResult else {
                    missing.unmarked.append(subject)
                    continue
                }
                if done == nil, marked[one.classID]?[subject] == nil, kind(subject).hasAverage { missing.blank.insert(subject) }
                let unset: Set<UUID> = Set(one.pupils).subtracting(done ?? []).subtracting(own.apart(in: subject))
                missing.lacking[subject] = unset
                guard !groups.contains(nil) else { continue }
                let ids: [UUID] = groups.compactMap(\.self)
                let members: Set<UUID> = unset.filter { !subgroups.of($0, on: day).isDisjoint(with: ids) }
                let groupless: Set<UUID> = subgroups.owing(
                    subject, in: ids, among: unset.subtracting(members), on: day, one.plan)
                missing.lacking[subject] = members.union(groupless)
                missing.groupless[subject] = groupless
                missing.unplaced[subject] = groupless.filter { subgroups.of($0, from: day).isDisjoint(with: ids) }
            }
            for course in own.courses.values where kind(course.subject).awaitsResult {
                let done: [UUID] = done[one.classID]?[course.subject]?.pupils ?? []
                missing.lacking[course.subject, default: []].formUnion(course.awaited.subtracting(done))
            }
            found[one.classID] = missing
        }
        return found
    }

    /// The members of the groups in which classes learn some subjects.
    private struct Subgroups {
        private let stays: OwnGroups
        /// The groups that divide a class, unlike courses and clubs.
        private let dividing: Set<UUID>

        init(_ groups: [UUID], in tx: borrowing Transaction) throws {
            stays = OwnGroups(try GroupPeople.learners(of: groups, in: tx))
            dividing = Set(try Directory.groups(groups, in: tx).values.filter { $0.kind == .subgroup }.map(\.id))
        }

        func of(_ pupil: UUID, on day: Day) -> Set<UUID> {
            Set(stays.stays(of: pupil).filter { $0.isThere(on: day) }.map(\.groupID))
        }

        /// A pupil's groups on a day or later.
        func of(_ pupil: UUID, from day: Day) -> Set<UUID> {
            Set(stays.stays(of: pupil).filter { day <= ($0.until ?? day) }.map(\.groupID))
        }

        /// Returns those of the pupils outside a subject's groups who have to learn it all the same.
        func owing(_ subject: String, in groups: [UUID], among pupils: Set<UUID>, on day: Day, _ plan: ClassPlan)
            -> Set<UUID>
        {
            let own: [UUID] = groups.filter(dividing.contains)
            guard !pupils.isEmpty, CompulsorySubject.isCompulsory(subject, subgroups: own.count) else { return [] }
            let hours = SubgroupHours(plan.timetable, from: day)
            return pupils.filter { pupil in own.contains { hours.isFree(for: $0, beside: of(pupil, on: day)) } }
        }
    }

    /// The groups that learn each subject; a nil group stands for the whole class.
    private typealias Groups = [String: Set<UUID?>]

    /// Returns the subjects and groups that have marks, by class; the query stops at a group's last marked lesson.
    private static func marked(_ asked: [Question], in tx: borrowing Transaction) throws -> [UUID: Groups] {
        let rows = try tx.rows(
            """
            select asked.id, subject, group_id
            from unnest(\(asked.map(\.classID)), \(asked.map(\.days.starts)), \(asked.map(\.days.ends))) as asked (id, starts, ends)
            cross join lateral (
                select subject, group_id, array_agg(id order by day desc) as lessons from lesson
                where class_id = asked.id and day between asked.starts and asked.ends group by subject, group_id) taught
            where exists (
                select from unnest(taught.lessons) as held (id)
                where exists (select from mark where lesson_id = held.id and not ended offset 0) offset 0)
            """, as: UUID.self, String.self, UUID?.self)
        var found: [UUID: Groups] = [:]
        for (schoolClass, subject, group) in rows { found[schoolClass, default: [:]][subject, default: []].insert(group) }
        return found
    }

    /// Returns the results that are set, by class and subject, as parallel arrays of pupils and values.
    static func results(_ asked: [Question], in tx: borrowing Transaction) throws -> [UUID: [String: (pupils: [UUID], values: [String])]] {
        let pupils = asked.flatMap { one in one.pupils.map { (id: $0, classID: one.classID, year: one.days.year, part: one.part.key) } }
        let rows = try tx.rows(
            """
            select asked.class_id, subject, array_agg(asked.id), array_agg(value)
            from unnest(\(pupils.map(\.id)), \(pupils.map(\.classID)), \(pupils.map(\.year)), \(pupils.map(\.part)))
                as asked (id, class_id, year, part)
            cross join lateral (
                select subject, value from result
                where person_id = asked.id and year = asked.year and part = asked.part and not ended offset 0) own
            group by asked.class_id, subject
            """, as: UUID.self, String.self, [UUID].self, [String].self)
        var found: [UUID: [String: (pupils: [UUID], values: [String])]] = [:]
        for (schoolClass, subject, people, values) in rows { found[schoolClass, default: [:]][subject] = (people, values) }
        return found
    }
}
