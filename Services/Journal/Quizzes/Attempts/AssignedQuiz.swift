import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A test assigned to a group or to some of its pupils, with the times at which it opens and closes (TS-02).
struct AssignedQuiz: Sendable, Equatable {
    let id: UUID
    let quiz: Quiz
    let schoolID: UUID
    /// The group, or the class's identifier for a whole class.
    let groupID: UUID
    let subject: String
    let opens: Date
    let closes: Date
    let isForAll: Bool
    /// Whether pupils see the right answers once everybody has written it.
    let showsAnswers: Bool
    /// When the last assignment of the same test closes, in any group. Right answers stay hidden until then.
    let isWrittenBy: Date
    let teacher: UUID
    /// The gradebook lesson that holds the test's marks; nil until marks are given.
    let lessonID: UUID?
    let workPlace: Int?

    var address: String { Routes.address("/journal/quiz-results/{assigned}", id) }

    func isOpen(at now: Date) -> Bool { opens <= now && now < closes }

    func revealsAnswers(at now: Date) -> Bool { showsAnswers && isWrittenBy <= now }

    /// A row of `assigned_quiz`, before its test is read.
    private struct StoredAssignment: Record {
        let id: UUID
        let quizID: UUID
        let schoolID: UUID
        let groupID: UUID
        let subject: String
        let opens: Date
        let closes: Date
        let isForAll: Bool
        let showsAnswers: Bool
        let isWrittenBy: Date
        let teacher: UUID
        let lessonID: UUID?
        let workPlace: Int?

        init(row: DatabaseRow) throws {
            id = try row["id"]
            quizID = try row["quiz_id"]
            schoolID = try row["school_id"]
            groupID = try row["group_id"]
            subject = try row["subject"]
            opens = try row["opens_at"]
            closes = try row["closes_at"]
            isForAll = try row["is_for_all"]
            showsAnswers = try row["shows_answers"]
            isWrittenBy = try row["last_closes_at"]
            teacher = try row["assigned_by"]
            lessonID = try row["lesson_id"]
            workPlace = try row["work_place"]
        }
    }

    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [AssignedQuiz] {
        let rows = try transaction.records(
            """
            select id, quiz_id, school_id, group_id, subject, opens_at, closes_at, is_for_all, shows_answers,
                (select max(same.closes_at) from assigned_quiz same where same.quiz_id = assigned_quiz.quiz_id) as last_closes_at,
                assigned_by, lesson_id, work_place
            from assigned_quiz where \(condition) order by closes_at, id
            """, as: StoredAssignment.self)
        let quizzes = try Quiz.all(rows.map(\.quizID), in: transaction)
        return rows.compactMap { row in
            quizzes[row.quizID].map {
                AssignedQuiz(
                    id: row.id, quiz: $0, schoolID: row.schoolID, groupID: row.groupID, subject: row.subject, opens: row.opens,
                    closes: row.closes, isForAll: row.isForAll,
                    showsAnswers: row.showsAnswers, isWrittenBy: row.isWrittenBy, teacher: row.teacher, lessonID: row.lessonID,
                    workPlace: row.workPlace)
            }
        }
    }

    static func find(_ id: UUID, in transaction: borrowing Transaction) throws -> AssignedQuiz? {
        try found("id = \(id)", in: transaction).first
    }

    /// Returns the pupil's assigned tests that have opened.
    ///
    /// These are tests assigned to him personally, tests of his groups (for a group tied to classes, only those opened
    /// since the last change of year), and closed tests that he attempted elsewhere. On the day of a move within the school,
    /// the former class and his groups in it on the day before are still his.
    static func of(_ pupil: UUID, on day: Day, at now: Date, in transaction: borrowing Transaction) throws -> [AssignedQuiz] {
        var groups: [UUID] = try Directory.groups(of: pupil, on: day, in: transaction).map(\.id)
        if try Directory.stays(ofPupils: [pupil], in: transaction).contains(where: { $0.until == day - 1 }),
            let former = try Directory.move(of: pupil, on: day, in: transaction)?.classChange?.former
        {
            let earlier: [GroupRecord] = try Directory.groups(of: pupil, on: day - 1, in: transaction)
            groups += earlier.filter { $0.classIDs.contains(former.classID) }.map(\.id)
        }
        return try found(
            """
            opens_at <= \(now) and (is_for_all and group_id = any(\(groups)) and not exists (
                    select from year_change y join study_group g on g.id = assigned_quiz.group_id and g.class_ids <> '{}'
                    where y.school_id = assigned_quiz.school_id and y.applied_on > assigned_quiz.opens_at::date offset 0)
                and not exists (
                    select from own_subject o where o.person_id = \(pupil) and o.subject = assigned_quiz.subject
                        and \(day) between o.from_on and o.until_on and o.group_id is distinct from assigned_quiz.group_id offset 0)
                or closes_at <= \(now) and id = any(array(select assigned_id from quiz_attempt where person_id = \(pupil)))
                or id = any(array(select assigned_id from assigned_quiz_pupil where person_id = \(pupil))))
            """, in: transaction)
    }

    /// Returns the pupils to whom the test is assigned, by surname, including any who took it and have since moved.
    func pupils(on day: Day, in transaction: borrowing Transaction) throws -> [ChildRecord] {
        let chosen = try transaction.rows(
            """
            select person_id from assigned_quiz_pupil where assigned_id = \(id)
            union select person_id from quiz_attempt where assigned_id = \(id)
            """, as: UUID.self)
        // A test that has closed keeps the pupils of its last day.
        let last = min(day, try Directory.zone(of: schoolID, in: transaction).day(of: closes))
        var all: [ChildRecord] = []
        if isForAll {
            all = try Directory.members(of: groupID, on: last, in: transaction)
            let staying: Set<UUID> = Set(all.map(\.id))
            let moved: [UUID] = try Learners.movedAway(from: groupID, on: last, today: day, in: transaction)
                .filter { !staying.contains($0) }
            if !moved.isEmpty { all += try Directory.children(moved, in: transaction) }
        }
        let curricula: Curricula = try Curricula.of(all.map(\.id), in: transaction)
        let members: [ChildRecord] = all.filter { !curricula.exempts($0.id, from: subject, in: groupID, on: last) }
        let others = try Directory.children(chosen.filter { id in !members.contains { $0.id == id } }, in: transaction)
        return (members + others).sortedByName { NameOrder($0.name, id: $0.id) }
    }

    /// Returns a title such as `7Б, Биология` for each assignment, in the same order.
    static func titles(_ all: [AssignedQuiz], in transaction: borrowing Transaction) throws -> [String] {
        let groups = try Directory.groups(all.map(\.groupID), in: transaction)
        let homes = try Directory.classes(groups.values.compactMap(\.classIDs.first), in: transaction)
        let names = Dictionary(homes.map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        return all.map { assigned in
            let group = groups[assigned.groupID]
            let name = group?.kind == .wholeClass || group?.kind == .subgroup ? group?.classIDs.first.flatMap { names[$0] } : nil
            return [Learners.title(name, part: group?.kind == .wholeClass ? nil : group?.title), assigned.subject]
                .filter { !$0.isEmpty }.joined(separator: ", ")
        }
    }

    /// The teacher who assigned the test may read its results while he teaches the group.
    static let own = RouteSubject.resolved { visit, transaction in
        guard let assigned = try find(try visit.uuid("assigned"), in: transaction), assigned.teacher == visit.viewer.personID else {
            return nil
        }
        return .group(assigned.groupID, teaching: assigned.subject)
    }

    /// The assigned test in the path of a route that ``own`` guards.
    static func named(_ visit: Visit, in transaction: borrowing Transaction) throws -> AssignedQuiz {
        guard let assigned = try find(try visit.uuid("assigned"), in: transaction) else { throw Problem.notFound }
        return assigned
    }

    /// Returns the note that right answers will be shown later; nil if they are shown already or never will be.
    func answersToCome(_ visit: Visit) -> String? {
        showsAnswers && !revealsAnswers(at: visit.now) ? visit.tr("Correct answers appear once everybody has taken the test.") : nil
    }

    /// Returns the deadline as text: `до 25 декабря, 18:00` or `сегодня до 18:00`.
    func until(_ visit: Visit) -> String { Self.until(closes, visit) }

    static func until(_ end: Date, _ visit: Visit) -> String {
        let day = visit.zone.day(of: end)
        let time = visit.format.time(end)
        return day == visit.today ? visit.tr("today until %@", time) : visit.tr("until %@", "\(visit.format.date(day)), \(time)")
    }
}
