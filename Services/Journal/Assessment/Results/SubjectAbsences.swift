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

    private struct Hour: Hashable {
        let day: Day
        let number: Int
    }

    private struct Lesson {
        let hour: Hour
        /// Nil for a lesson of the whole class.
        let groupID: UUID?
    }

    /// By pupil and subject; only where something was missed.
    private var shares: [UUID: [String: Share]] = [:]
    /// The subjects that the class has had only in groups.
    private(set) var ofGroupsAlone: Set<String> = []

    init() {}

    /// - Parameter schoolClass: the pupils' class, which also counts for the days on which they were in none.
    init(of pupils: [UUID], in schoolClass: UUID, from: Day, to: Day, in tx: borrowing Transaction) throws {
        var lessons: [UUID: [String: [Lesson]]] = [schoolClass: try Self.lessons(of: schoolClass, from, to, in: tx)]
        for (subject, held) in lessons[schoolClass] ?? [:] where held.allSatisfy({ $0.groupID != nil }) {
            ofGroupsAlone.insert(subject)
        }
        let missed: [UUID: [String: Set<Hour>]] = try Self.missed(by: pupils, from, to, in: tx)
        guard !missed.isEmpty else { return }
        let stays: [ClassStay] = try Directory.stays(ofPupils: Array(missed.keys), in: tx)
            .filter { $0.meets(from...max(from, to)) }
        for stay in stays where lessons[stay.classID] == nil {
            lessons[stay.classID] = try Self.lessons(of: stay.classID, from, to, in: tx)
        }
        let groups: OwnGroups = try OwnGroups.of(Array(missed.keys), in: tx)
        let curricula: Curricula = try Curricula.of(Array(missed.keys), in: tx)
        let ofCourses: [OwnCourseLesson] = try OwnCourseLesson.all(
            of: missed.keys.filter { !curricula.subjects(of: $0).isEmpty }, from: from, to: to, in: tx)
        for (pupil, bySubject) in missed {
            let own: [ClassStay] = stays.filter { $0.personID == pupil }
            for (subject, hours) in bySubject {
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

    private static func lessons(
        of schoolClass: UUID, _ from: Day, _ to: Day, in tx: borrowing Transaction
    ) throws -> [String: [Lesson]] {
        let rows: [(String, Day, Int, UUID?)] = try tx.rows(
            """
            select subject, day, number, group_id from lesson
            where day between \(from) and \(to) and \(WrittenLesson.isOf(schoolClass))
            """, as: String.self, Day.self, Int.self, UUID?.self)
        var found: [String: [Lesson]] = [:]
        for (subject, day, number, group) in rows {
            found[subject, default: []].append(Lesson(hour: Hour(day: day, number: number), groupID: group))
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
