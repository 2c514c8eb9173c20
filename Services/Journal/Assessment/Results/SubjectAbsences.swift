import Directory
import Foundation
import Kernel
import Postgres

/// How many lessons of each subject pupils missed within some days, and of how many (FM-3).
///
/// Both figures follow the pupil: on each day the recorded lessons of that day's class and group count, or those of
/// the course in which he took the subject then.
struct SubjectAbsences {
    struct Share: Sendable, Equatable {
        var missed = 0
        var held = 0
    }

    fileprivate struct Hour: Hashable {
        let day: Day
        let number: Int
    }

    fileprivate struct Lesson {
        let hour: Hour
        /// Nil for a lesson of the whole class.
        let groupID: UUID?
    }

    /// By pupil and subject; only where something was missed.
    private var shares: [UUID: [String: Share]] = [:]
    /// The subjects that the class has had only in groups.
    private(set) var ofGroupsAlone: Set<String> = []

    init() {}

    /// What the shares of the pupils of any number of classes are counted from, read in at most seven statements.
    struct Records {
        fileprivate var lessons: [UUID: [String: [Lesson]]] = [:]
        fileprivate var missed: [UUID: [String: Set<Hour>]] = [:]
        fileprivate var stays: [UUID: [ClassStay]] = [:]
        fileprivate var groups: OwnGroups = OwnGroups([])
        fileprivate var curricula: Curricula = Curricula()
        fileprivate var ofCourses: [OwnCourseLesson] = []
        fileprivate let to: Day

        init(of pupils: [UUID], in classes: [UUID], from: Day, to: Day, in tx: borrowing Transaction) throws {
            self.to = to
            lessons = try SubjectAbsences.lessons(of: classes, from, to, in: tx)
            missed = try SubjectAbsences.missed(by: pupils, from, to, in: tx)
            guard !missed.isEmpty else { return }
            let absent: [UUID] = Array(missed.keys)
            let held: [ClassStay] = try Directory.stays(ofPupils: absent, in: tx).filter { $0.meets(from...max(from, to)) }
            stays = Dictionary(grouping: held, by: \.personID)
            let former: [UUID] = Set(held.map(\.classID)).subtracting(classes).sorted()
            lessons.merge(try SubjectAbsences.lessons(of: former, from, to, in: tx)) { $1 }
            groups = try OwnGroups.of(absent, in: tx)
            let curricula: Curricula = try Curricula.of(absent, in: tx)
            self.curricula = curricula
            ofCourses = try OwnCourseLesson.all(of: absent.filter { !curricula.subjects(of: $0).isEmpty }, from: from, to: to, in: tx)
        }
    }

    /// - Parameter schoolClass: the pupils' class, which also counts for the days on which they were in none.
    init(of pupils: [UUID], in schoolClass: UUID, from: Day, to: Day, in tx: borrowing Transaction) throws {
        self.init(of: pupils, in: schoolClass, from: from, try Records(of: pupils, in: [schoolClass], from: from, to: to, in: tx))
    }

    /// Counts from records that include these pupils and their class, and begin no later than `from`.
    init(of pupils: [UUID], in schoolClass: UUID, from: Day, _ records: Records) {
        let stays: [ClassStay] = pupils.flatMap { records.stays[$0] ?? [] }.filter { $0.meets(from...max(from, records.to)) }
        var lessons: [UUID: [String: [Lesson]]] = [:]
        for one in Set(stays.map(\.classID) + [schoolClass]) {
            lessons[one] = records.lessons[one]?.mapValues { held in held.filter { from <= $0.hour.day } }
        }
        for (subject, held) in lessons[schoolClass] ?? [:] where !held.isEmpty && held.allSatisfy({ $0.groupID != nil }) {
            ofGroupsAlone.insert(subject)
        }
        let groups: OwnGroups = records.groups
        let curricula: Curricula = records.curricula
        let ofCourses: [OwnCourseLesson] = records.ofCourses.filter { from <= $0.day }
        for pupil in pupils {
            let own: [ClassStay] = stays.filter { $0.personID == pupil }
            for (subject, missed) in records.missed[pupil] ?? [:] {
                let hours: Set<Hour> = missed.filter { from <= $0.day }
                guard !hours.isEmpty else { continue }
                let apart: [Hour] = ofCourses.filter { $0.personID == pupil && $0.subject == subject }
                    .map { Hour(day: $0.day, number: $0.number) }
                // A lesson that he missed is his, also when a move was dated back over it.
                var held: Set<Hour> = hours.union(apart)
                for one in Set(own.map(\.classID) + [schoolClass]) {
                    let his: [Hour] = Self.hours(among: lessons[one]?[subject] ?? [], ofMember: groups.stays(of: pupil))
                        .filter { !curricula.exempts(pupil, from: subject, on: $0.day) }
                    held.formUnion(his.filter { hour in (own.last { $0.includes(hour.day) }?.classID ?? schoolClass) == one })
                }
                shares[pupil, default: [:]][subject] = Share(missed: hours.count, held: held.count)
            }
        }
    }

    /// Returns one pupil's shares, and reads the class's lessons only if he has missed any.
    static func of(_ pupil: UUID, in schoolClass: UUID, from: Day, to: Day, in tx: borrowing Transaction) throws -> SubjectAbsences {
        guard try !missed(by: [pupil], from, to, in: tx).isEmpty else { return SubjectAbsences() }
        return try SubjectAbsences(of: [pupil], in: schoolClass, from: from, to: to, in: tx)
    }

    /// Returns the queries with few rows that one pupil's shares need, for a page to prefetch.
    static func smallQueries(of pupil: UUID, from: Day, to: Day) -> [SQL] {
        [missedQuery(of: [pupil], from, to), OwnStays.query(of: pupil)]
    }

    /// Both figures are zero for a pupil who missed nothing.
    func share(of pupil: UUID, in subject: String) -> Share { shares[pupil]?[subject] ?? Share() }

    /// Returns when a pupil had a class's lessons of one subject.
    /// His first group also has the lessons before he was placed; without a group he has those of all.
    private static func hours(among lessons: [Lesson], ofMember memberships: [GroupPeople.Learner]) -> [Hour] {
        let taught: Set<UUID> = Set(lessons.compactMap(\.groupID))
        let own: [GroupPeople.Learner] = memberships.filter { taught.contains($0.groupID) }
        return lessons.filter { lesson in
            guard let group = lesson.groupID, !own.isEmpty else { return true }
            let day: Day = lesson.hour.day
            let notLeft: [GroupPeople.Learner] = own.filter { day <= $0.until ?? day }
            return notLeft.min { $0.from ?? day < $1.from ?? day }?.groupID == group
        }.map(\.hour)
    }

    /// Returns the recorded lessons by class and subject.
    private static func lessons(
        of classes: [UUID], _ from: Day, _ to: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [String: [Lesson]]] {
        guard !classes.isEmpty else { return [:] }
        var found: [UUID: [String: [Lesson]]] = [:]
        _ = try tx.records(
            """
            select asked.home_id, held.subject, held.day, held.number, held.group_id
            from unnest(\(classes)::uuid[]) as asked (home_id)
            cross join lateral (
                select * from lesson where day between \(from) and \(to) and \(WrittenLesson.isOf(class: "asked.home_id")) offset 0) held
            """
        ) { row in
            let home: UUID = try row["home_id"]
            let subject: String = try row["subject"]
            let lesson: Lesson = try Lesson(hour: Hour(day: row["day"], number: row["number"]), groupID: row["group_id"])
            found[home, default: [:]][subject, default: []].append(lesson)
        }
        return found
    }

    private static func missedQuery(of pupils: [UUID], _ from: Day, _ to: Day) -> SQL {
        """
        select person_id, subject, lesson.day, lesson.number from \(PupilEntries.absences(of: pupils, from: from, to: to))
        where state in ('absent', 'excused')
        """
    }

    private static func missed(
        by pupils: [UUID], _ from: Day, _ to: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [String: Set<Hour>]] {
        let rows: [(UUID, String, Day, Int)] = try tx.rows(
            missedQuery(of: pupils, from, to), as: UUID.self, String.self, Day.self, Int.self)
        var found: [UUID: [String: Set<Hour>]] = [:]
        for (pupil, subject, day, number) in rows {
            found[pupil, default: [:]][subject, default: []].insert(Hour(day: day, number: number))
        }
        return found
    }
}
