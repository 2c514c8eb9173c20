import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's mark in a lesson, with its work and weight; report cards and averages are made of these.
struct WorkMark: Sendable, Equatable {
    let personID: UUID
    let lessonID: UUID
    let day: Day
    /// The lesson's number in its day.
    let number: Int
    let subject: String
    /// The mark as it was typed, with any plus or minus sign.
    let value: String
    /// How much it weighs, in tenths.
    let tenths: Int
    /// The title of the work that the mark was given for; nil for an answer in the lesson.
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
    /// Whether another attempt counts instead of this mark, by the school's rule for retakes (MK-6).
    var isReplaced = false
    /// How many attempts share the weight; more than 1 only where the school takes their mean.
    var sharers = 1
    /// «Точка»: no mark yet, and the day by which it must come.
    var owed: OwedMark?
    /// Whether the mark was given at a school that the pupil has left (FM-8).
    var isFromElsewhere = false
    /// The value that an average counts for an overdue owed mark; nil if it counts nothing (MK-4).
    var missing: Int?
    /// False in a subject that has no average.
    var isAveraged: Bool = true
    /// The class or course in whose journal it stands; nil for a mark that was copied from an earlier school's papers.
    var journal: UUID?

    /// The number that an average counts for this mark; nil if it is replaced or not on the five-point scale.
    var countedNumber: Int? {
        guard isAveraged else { return nil }
        if owed != nil { return missing }
        return isReplaced ? nil : Self.number(of: value)
    }

    /// The number of a mark on the five-point scale; nil on any other.
    static func number(of value: String) -> Int? { MarkValue(value).flatMap { $0.scale == .five ? $0.number : nil } }

    var addend: Average.Addend? {
        countedNumber.map { Average.Addend(number: $0, tenths: tenths, sharers: sharers, attempt: attempt) }
    }

    /// Whether it is a «зач» or «незач» that counts towards the number of marks which a pupil needs.
    var isPassOrFail: Bool { attempt == 1 && tenths > 0 && (value == AssessmentRules.pass || value == AssessmentRules.fail) }

    /// Whether it stands in the homework journal and not among the others (JR-09).
    var isHomework: Bool { owed?.homework != nil || tenths == 0 && work.flatMap { WorkKind(of: $0) } == .homework }

    /// Returns pupils' marks between two days in lesson order, also from other classes and schools (LS-2, FM-8).
    ///
    /// - Parameters:
    ///   - subject: the only subject to read; nil for all.
    ///   - known: lessons whose given marks are left out.
    ///   - today: today's date, to include owed marks; nil leaves them out.
    static func of(
        _ pupils: [ChildRecord], subject: String? = nil, from: Day, to: Day, besides known: [UUID] = [],
        today: Day? = nil, in transaction: borrowing Transaction
    ) throws -> [WorkMark] {
        try read(
            pupils.map(\.id), schools(of: pupils), subject, days: (from, to), besides: known, today: today,
            in: transaction)
    }

    /// Returns pupils' marks between two days, for a caller that has only the pupils' identifiers.
    static func of(
        _ people: [UUID], subject: String? = nil, from: Day, to: Day, today: Day? = nil, in transaction: borrowing Transaction
    ) throws -> [WorkMark] {
        let schools = schools(of: try Directory.children(people, in: transaction))
        return try read(people, schools, subject, days: (from, to), today: today, in: transaction)
    }

    /// The marks that one school has given a pupil, wherever he is today; without the homework journal.
    static func given(at school: UUID, to pupil: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [WorkMark] {
        try read([pupil], [pupil: school], nil, days: (from, to), today: nil, in: transaction).filter {
            !$0.isFromElsewhere && !$0.isHomework
        }
    }

    private static func schools(of pupils: [ChildRecord]) -> [UUID: UUID] {
        Dictionary(pupils.map { ($0.id, $0.schoolID) }, uniquingKeysWith: { first, _ in first })
    }

    /// SQL condition: another attempt counts instead of `mark`; the query must join `mark` and `assessment_rule`.
    static let isReplaced: SQL = """
        case when exists (
            select from mark as other
            where (other.lesson_id, other.person_id) = (mark.lesson_id, mark.person_id) and other.attempt > 1 and not other.ended offset 0)
        then exists (
            select from mark as other
            where (other.lesson_id, other.person_id, other.place, other.part) = (mark.lesson_id, mark.person_id, mark.place, mark.part)
                and not other.ended and case coalesce(assessment_rule.retakes, 'newer')
                    when 'newer' then other.attempt > mark.attempt
                    when 'better' then (other.value = 'зач', other.value <> 'незач', other.value, other.attempt)
                        > (mark.value = 'зач', mark.value <> 'незач', mark.value, mark.attempt)
                    else false end)
        else false end
        """

    /// The marks of the five-point scale as a SQL list.
    static let numbers: SQL = "('5', '4', '3', '2', '1')"

    /// SQL expression: how many attempts share the weight of `mark`; the query must join it and `assessment_rule`.
    static let sharers: SQL = """
        case when assessment_rule.retakes = 'mean' and mark.value in \(numbers) then (
            select count(*) from mark as other
            where (other.lesson_id, other.person_id, other.place, other.part) = (mark.lesson_id, mark.person_id, mark.place, mark.part)
                and other.value in \(numbers) and not other.ended)
        else 1 end
        """

    /// Reads given marks, owed marks and marks from another school in one query.
    ///
    /// An overdue owed mark counts as the lowest mark where the school says so (MK-4).
    private static func read(
        _ people: [UUID], _ schools: [UUID: UUID], _ subject: String?, days: (from: Day, to: Day),
        besides known: [UUID] = [], today: Day?, in transaction: borrowing Transaction
    ) throws -> [WorkMark] {
        let (from, to) = days
        let isWanted: SQL = known.isEmpty ? "not ended" : "not ended and lesson_id <> all(\(known))"
        let givenMarks = PupilEntries.marks(
            in: "mark", where: isWanted, of: people, subject: subject, from: from, to: to)
        let owedMarks = PupilEntries.marks(
            in: "owed_mark", where: "\(today)::date is not null", of: people, subject: subject, from: from, to: to)
        var marks = [WorkMark]()
        var isInOrder = true
        var journals: [MarkJournal] = []
        _ = try transaction.records(
            """
            select 'given' as kind, mark.person_id, day, subject, given_by_name as noted_by_name, given_at as noted_at,
                mark.lesson_id, number, mark.place, \(LessonWork.joinedTenths) as tenths, \(LessonWork.joinedTitle) as work,
                mark.id, mark.part, mark.attempt, mark.value, mark.shown, mark.previous, mark.previous_shown, comment, lesson.school_id,
                case when mark.previous is not null then (
                    select reason from mark_change where mark_id = mark.id and changed_at = mark.given_at
                ) end as reason,
                \(isReplaced) as is_replaced, \(sharers) as sharers,
                null::date as due_on, null as homework, null::integer as missing,
                null as school, null::text[] as marks, null::text[] as signed_marks, lesson.class_id
            from \(givenMarks) left join assessment_rule on assessment_rule.school_id = lesson.school_id
            union all
            select 'owed', mark.person_id, day, subject, noted_by_name, noted_at,
                mark.lesson_id, number, mark.place, \(LessonWork.joinedTenths), \(LessonWork.joinedTitle),
                null, null, null, null, null, null, null, null, lesson.school_id, null, null, null,
                mark.due_on, mark.homework,
                case when counts_owed and mark.due_on < \(today) then case when gives_ones then 1 else 2 end end,
                null, null, null, lesson.class_id
            from \(owedMarks) left join assessment_rule on assessment_rule.school_id = lesson.school_id
            union all
            select 'earlier', person_id, day, subject, noted_by_name, noted_at,
                null, null, null, null, null,
                null, null, null, null, null, null, null, null, null, null, null, null,
                null, null, null,
                school, marks, shown, (
                    select stay.class_id from \(Directory.allStays) stay
                    where stay.person_id = earlier_mark.person_id and (stay.until_on < earlier_mark.day) is not true
                    order by stay.from_on nulls first limit 1)
            from \(EarlierMarks.rows(of: people, subject: subject, from: from, to: to))
            order by kind, day, number, place, part, attempt, id, subject
            """
        ) { row in
            let kind: String = try row["kind"]
            isInOrder = isInOrder && kind == "given"
            switch kind {
            case "given": marks.append(try WorkMark(given: row, presentSchools: schools))
            case "owed": marks.append(try WorkMark(owed: row))
            default: marks += try EarlierMarks(row: row).works
            }
            let journal: MarkJournal = try (row["school_id", as: UUID?.self], row["class_id", as: UUID?.self])
            journals.append(contentsOf: repeatElement(journal, count: marks.count - journals.count))
        }
        try followSubjects(&marks, journals, presentSchools: schools, in: transaction)
        guard !isInOrder else { return marks }
        return marks.sorted { ($0.day, $0.number, $0.place, $0.part, $0.attempt) < ($1.day, $1.number, $1.place, $1.part, $1.attempt) }
    }
}

extension WorkMark {
    /// The school, and the class or course, in whose journal a mark stands.
    private typealias MarkJournal = (school: UUID?, place: UUID?)

    /// Takes the marks of subjects without an average out of averages, by the setting of each mark's school, grade and year.
    private static func followSubjects(
        _ marks: inout [WorkMark], _ journals: [MarkJournal], presentSchools: [UUID: UUID], in transaction: borrowing Transaction
    ) throws {
        var snapshots: [UUID: TimetableSnapshot] = [:]
        for (index, journal) in journals.enumerated() {
            let pupil: UUID = marks[index].personID
            let day: Day = marks[index].day
            guard let school = journal.school ?? presentSchools[pupil], let place = journal.place else { continue }
            if snapshots[school] == nil { snapshots[school] = try TimetableSnapshot.of(school: school, in: transaction) }
            guard let snapshot = snapshots[school] else { continue }
            let grades: [UUID: Int] = snapshot.days.grades
            let grade: Int? =
                grades[place] ?? snapshot.timetable().curricula.own(in: place, of: pupil, on: day).flatMap { grades[$0.classID] }
            guard !snapshot.subjects.kind(of: marks[index].subject, grade: grade, on: day).hasAverage else { continue }
            marks[index].isAveraged = false
            marks[index].missing = nil
        }
    }

    fileprivate init(given row: DatabaseRow, presentSchools: [UUID: UUID]) throws {
        let person = try row["person_id", as: UUID.self]
        let school = try row["school_id", as: UUID.self]
        try self.init(
            personID: person, lessonID: row["lesson_id"], day: row["day"], number: row["number"], subject: row["subject"],
            value: CellMarks.shown(row["value"], row["shown"]), tenths: row["tenths"], work: row["work"], comment: row["comment"],
            previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]),
            reason: row["reason"], by: row["noted_by_name"], at: row["noted_at"], place: row["place"], part: row["part"],
            attempt: row["attempt"], isReplaced: row["is_replaced"], sharers: row["sharers"],
            isFromElsewhere: (presentSchools[person] ?? school) != school, journal: row["class_id"])
    }

    fileprivate init(owed row: DatabaseRow) throws {
        let owed = try OwedMark(row: row)
        try self.init(
            personID: row["person_id"], lessonID: row["lesson_id"], day: row["day"], number: row["number"], subject: row["subject"],
            value: owed.sign, tenths: row["tenths"], work: row["work"], comment: nil, previous: nil, reason: nil,
            by: row["noted_by_name"], at: row["noted_at"], place: row["place"], owed: owed, missing: row["missing"],
            journal: row["class_id"])
    }

    /// Returns the marks as a page's cells, with all attempts at one part of a work in one cell: `2→4`.
    static func cells(_ marks: [WorkMark]) -> [MarkCell] { attempts(marks).map { cell($0, hasCorner: false) } }

    /// Whether the mark's cell gets a corner flag: it has a comment, or its work has a title of its own (JR-03).
    var hasCorner: Bool { comment != nil || LessonWork.isTelling(work) && !isFromElsewhere }

    static func cell(_ attempts: [WorkMark], hasCorner: Bool) -> MarkCell {
        MarkCell(
            attempts.map(\.value).joined(separator: "→"), hasComment: hasCorner, previous: attempts.count == 1 ? attempts[0].previous : nil)
    }

    /// The marks in their order, with the attempts at one part of a work together.
    static func attempts(_ marks: [WorkMark]) -> [[WorkMark]] {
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
        return groups
    }
}
