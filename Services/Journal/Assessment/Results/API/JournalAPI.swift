import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The scope `journal` of the API: the absences, marks and term marks that a school has given, wherever the pupils are today.
package enum JournalAPI {
    package static func add(to book: inout RouteBook) {
        let conflict: String = "The school keeps its marks in another system."
        book.list(
            "/journal/api/v1/schools/{school}/absences", .journal, operation: "list_absences",
            summary: "The lessons of a period that pupils missed or were late for, by day and identifier.",
            conflict: conflict, parameters: [.period], rows: { try absences($0, in: $1) })
        book.list(
            "/journal/api/v1/schools/{school}/marks", .journal, operation: "list_marks",
            summary: "The marks for the lessons of a period, by day and identifier. Removed marks are left out.",
            conflict: conflict, parameters: [.period], rows: { try marks($0, in: $1) })
        book.list(
            "/journal/api/v1/schools/{school}/term-marks", .journal, operation: "list_term_marks",
            summary: "All term marks of the school years, from 1 September, that a period touches, by year and identifier.",
            conflict: conflict, parameters: [.period], rows: { try termMarks($0, in: $1) })
    }

    private static func absences(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Absence] {
        var subjects: CodedSubjects = try subjects(for: request, in: tx)
        let page: SQL = request.page { day in
            """
            select attendance.id, attendance.person_id, attendance.lesson_id, lesson.class_id, lesson.day, lesson.number, lesson.subject,
                attendance.state = 'late' as is_late, attendance.late_minutes
            from \(lessons(of: request.schoolID, on: day))
            cross join lateral (select * from attendance where lesson_id = lesson.id and state <> 'present' offset 0) attendance
            where \(PupilEntries.countsAsAbsence)
            """
        }
        return try tx.records(page) { row in
            let isLate: Bool = try row["is_late"]
            return try Absence(
                entry: Entry(row, &subjects), kind: isLate ? .late : .absent, lateMinutes: isLate ? row["late_minutes"] : nil)
        }
    }

    private static func marks(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Mark] {
        var subjects: CodedSubjects = try subjects(for: request, in: tx)
        let page: SQL = request.page { day in
            """
            select mark.id, mark.person_id, mark.lesson_id, lesson.class_id, lesson.day, lesson.number, lesson.subject, mark.value,
                \(LessonWork.joinedTenths) as tenths, mark.place, mark.part, mark.attempt, \(WorkMark.isReplaced) as is_replaced
            from \(lessons(of: request.schoolID, on: day))
            cross join lateral (select * from mark where lesson_id = lesson.id and not ended offset 0) mark \(LessonWork.joined)
            cross join (select (select retakes from assessment_rule where school_id = \(request.schoolID)) as retakes) assessment_rule
            where \(PupilEntries.counts(for: "mark.person_id", isOfClass: "lesson.is_of_class"))
            """
        }
        return try tx.records(page) { row in
            try Mark(
                entry: Entry(row, &subjects), value: code(of: row["value"]), tenths: row["tenths"], work: row["place"], part: row["part"],
                attempt: row["attempt"], isReplaced: row["is_replaced"])
        }
    }

    private static func termMarks(_ request: APIRequest, in tx: borrowing Transaction) throws -> [TermMark] {
        var subjects: CodedSubjects = try subjects(for: request, in: tx)
        let first: SchoolYear = .teaching(on: request.days.lowerBound)
        let last: SchoolYear = .teaching(on: request.days.upperBound)
        let isAhead: SQL = request.after.map { "(year, id) > (\($0.number), \($0.id))" } ?? "true"
        return try tx.records(
            """
            select id, person_id, year, grade, part, subject, value from result
            where school_id = \(request.schoolID) and not ended and year between \(first.number) and \(last.number) and \(isAhead)
            order by year, id limit \(request.rowLimit)
            """
        ) { row in
            guard let part = try ResultPart(row["part"]) else { throw ColumnMismatch("a result has no such part") }
            return try TermMark(
                id: row["id"], pupilID: row["person_id"], year: row["year"], grade: row["grade"], part: part,
                subject: subjects.subject(named: row["subject"]), value: code(of: row["value"]))
        }
    }

    private static func lessons(of school: UUID, on day: SQL) -> SQL {
        """
        (select *, \(ClubLessons.isOfClass) as is_of_class from lesson where school_id = \(school) and day = \(day) offset 0) lesson
        """
    }

    /// - Throws: status 409 for a school whose gradebook is hidden. An empty list would say that nobody was absent.
    private static func subjects(for request: APIRequest, in tx: borrowing Transaction) throws -> CodedSubjects {
        guard try OutsideMarks.school(request.schoolID, nil, in: tx) == nil else {
            throw Problem(.conflict, "Marks are kept in another system")
        }
        return CodedSubjects(of: request.schoolID)
    }

    private static func code(of value: String) throws -> MarkCode {
        guard let code = MarkCode(stored: value) else { throw ColumnMismatch("no mark has this value") }
        return code
    }
}

extension JournalAPI.Entry {
    fileprivate init(_ row: DatabaseRow, _ subjects: inout CodedSubjects) throws {
        try self.init(
            id: row["id"], pupilID: row["person_id"], lessonID: row["lesson_id"], classID: row["class_id"], day: row["day"],
            lessonNumber: row["number"], subject: subjects.subject(named: row["subject"]))
    }
}
