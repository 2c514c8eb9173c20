import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A mark of a lesson with what it was given for: of these a report card consists, and an average.
struct WorkMark: Sendable, Equatable {
    let personID: UUID
    let lessonID: UUID
    let day: Day
    /// Which lesson of its day.
    let number: Int
    let subject: String
    /// As it was typed, with its sign.
    let value: String
    /// How much it weighs, in tenths.
    let tenths: Int
    /// What it was given for; nil for an answer in the lesson.
    let work: String?
    let comment: String?
    /// The mark that stood there before.
    let previous: String?
    /// Why it was corrected, where that had to be said.
    let reason: String?
    let by: String
    let at: Date
    /// Which of the lesson's works it is for, which part of it, and which attempt at that.
    var place = LessonWork.first
    var part = 1
    var attempt = 1
    /// Another attempt counts in its place, as the school has decided (MK-6).
    var isReplaced = false
    /// How many attempts have the weight together, where the school takes their mean.
    var sharers = 1
    /// «Точка»: no mark yet, and the day by which it must come.
    var owed: OwedMark?
    /// Given at a school where he is no more (FM-8).
    var isFromElsewhere = false
    /// What an average takes for a mark that has not come in time; nil where it takes nothing (MK-4).
    var missing: Int?

    /// What an average counts of it; nil for what is no mark of five.
    var countedNumber: Int? {
        if owed != nil { return missing }
        guard !isReplaced, let value = MarkValue(value), value.scale == .five else { return nil }
        return value.number
    }

    /// Whether it stands in the homework journal and not among the others (JR-09).
    var isHomework: Bool { owed?.homework != nil || tenths == 0 && work.flatMap { WorkKind(of: $0) } == .homework }

    /// Pupils' marks within days, in the order of the lessons; those from other classes and schools are theirs as well (LS-2, FM-8).
    ///
    /// - Parameters:
    ///   - subject: one of them; nil for all.
    ///   - today: where marks that must still come belong to them.
    static func of(
        _ people: [UUID], subject: String? = nil, from: Day, to: Day, today: Day? = nil, in transaction: borrowing Transaction
    ) throws -> [WorkMark] {
        let given = try given(people, subject, from: from, to: to, in: transaction)
        let earlier = try EarlierMarks.of(people, subject: subject, from: from, to: to, in: transaction).flatMap(\.works)
        let owed = try today.map { try Self.owed(people, subject, from: from, to: to, today: $0, in: transaction) } ?? []
        guard !owed.isEmpty || !earlier.isEmpty else { return given }
        return (earlier + given + owed).sorted {
            ($0.day, $0.number, $0.place, $0.part, $0.attempt) < ($1.day, $1.number, $1.place, $1.part, $1.attempt)
        }
    }

    /// Whether another attempt counts in place of a mark: to be asked where `mark` and `assessment_rule` are joined.
    static let isReplaced: SQL = """
        exists (
            select from mark as other
            where (other.lesson_id, other.person_id, other.place, other.part) = (mark.lesson_id, mark.person_id, mark.place, mark.part)
                and not other.ended and case coalesce(assessment_rule.retakes, 'newer')
                    when 'newer' then other.attempt > mark.attempt
                    when 'better' then (other.value = 'зач', other.value <> 'незач', other.value, other.attempt)
                        > (mark.value = 'зач', mark.value <> 'незач', mark.value, mark.attempt)
                    else false end)
        """

    /// The marks of the scale of five.
    static let numbers: SQL = "('5', '4', '3', '2', '1')"

    /// How many attempts have a mark's weight together: to be asked where `mark` and `assessment_rule` are joined.
    static let sharers: SQL = """
        case when assessment_rule.retakes = 'mean' and mark.value in \(numbers) then (
            select count(*) from mark as other
            where (other.lesson_id, other.person_id, other.place, other.part) = (mark.lesson_id, mark.person_id, mark.place, mark.part)
                and other.value in \(numbers) and not other.ended)
        else 1 end
        """

    private static func given(
        _ people: [UUID], _ subject: String?, from: Day, to: Day, in transaction: borrowing Transaction
    ) throws -> [WorkMark] {
        let schools = Dictionary(
            try Directory.children(people, in: transaction).map { ($0.id, $0.schoolID) }, uniquingKeysWith: { first, _ in first })
        return try transaction.records(
            """
            select mark.person_id, mark.lesson_id, day, number, subject, mark.value, \(LessonWork.joinedTenths) as tenths,
                \(LessonWork.joinedTitle) as work, comment, mark.previous, change.reason, given_by_name, given_at, mark.place, mark.part,
                mark.attempt, mark.shown, mark.previous_shown, \(isReplaced) as is_replaced, lesson.school_id, \(sharers) as sharers
            from mark join lesson on lesson.id = mark.lesson_id \(LessonWork.joined)
            left join assessment_rule on assessment_rule.school_id = lesson.school_id
            left join mark_change change on change.mark_id = mark.id and changed_at = given_at
            where mark.person_id = any(\(people)) and not mark.ended and number <> \(ClubLessons.number) and day between \(from) and \(to)
                and (\(subject)::text is null or subject = \(subject))
            order by day, number, mark.place, mark.part, mark.attempt, mark.id
            """
        ) { row in
            let (person, school) = try (row["person_id", as: UUID.self], row["school_id", as: UUID.self])
            return try WorkMark(
                personID: person, lessonID: row["lesson_id"], day: row["day"], number: row["number"], subject: row["subject"],
                value: CellMarks.shown(row["value"], row["shown"]), tenths: row["tenths"], work: row["work"], comment: row["comment"],
                previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]),
                reason: row["reason"], by: row["given_by_name"], at: row["given_at"], place: row["place"], part: row["part"],
                attempt: row["attempt"], isReplaced: row["is_replaced"], sharers: row["sharers"],
                isFromElsewhere: (schools[person] ?? school) != school)
        }
    }

    /// What must still come. After its day it counts as the lowest mark where the school says so (MK-4).
    private static func owed(
        _ people: [UUID], _ subject: String?, from: Day, to: Day, today: Day, in transaction: borrowing Transaction
    ) throws -> [WorkMark] {
        try transaction.records(
            """
            select person_id, mark.lesson_id, day, number, subject, \(LessonWork.joinedTenths) as tenths,
                \(LessonWork.joinedTitle) as work, noted_by_name, noted_at, mark.place, mark.due_on, mark.homework,
                case when counts_owed and mark.due_on < \(today) then case when gives_ones then 1 else 2 end end as missing
            from owed_mark as mark join lesson on lesson.id = mark.lesson_id \(LessonWork.joined)
            left join assessment_rule on assessment_rule.school_id = lesson.school_id
            where person_id = any(\(people)) and number <> \(ClubLessons.number) and day between \(from) and \(to)
                and (\(subject)::text is null or subject = \(subject))
            """
        ) { row in
            let owed = try OwedMark(row: row)
            return try WorkMark(
                personID: row["person_id"], lessonID: row["lesson_id"], day: row["day"], number: row["number"], subject: row["subject"],
                value: owed.sign, tenths: row["tenths"], work: row["work"], comment: nil, previous: nil, reason: nil,
                by: row["noted_by_name"], at: row["noted_at"], place: row["place"], owed: owed, missing: row["missing"])
        }
    }
}

extension WorkMark {
    /// Marks as a page shows them beside each other: of a part of a work all attempts in one, `2→4`.
    static func cells(_ marks: [WorkMark]) -> [MarkCell] {
        var groups: [[WorkMark]] = []
        for mark in marks {
            if let last = groups.last?.last, mark.attempt > last.attempt,
                (mark.lessonID, mark.place, mark.part) == (last.lessonID, last.place, last.part)
            {
                groups[groups.count - 1].append(mark)
            } else {
                groups.append([mark])
            }
        }
        return groups.map { attempts in
            MarkCell(attempts.map(\.value).joined(separator: "→"), previous: attempts.count == 1 ? attempts[0].previous : nil)
        }
    }
}
