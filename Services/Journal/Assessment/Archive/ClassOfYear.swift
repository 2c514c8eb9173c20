import Directory
import Foundation
import Kernel
import Postgres

/// A class as it was in one school year.
struct ClassOfYear: Sendable {
    let record: ClassRecord
    let period: StudyPeriods.Period
    /// The pupils' stays in the class that overlap the year, from its first school day to its last.
    let stays: [ClassStay]

    init(_ record: ClassRecord, _ period: StudyPeriods.Period, among stays: [ClassStay]) {
        self.record = record
        self.period = period
        self.stays = stays.filter { $0.classID == record.id && $0.meets(period.firstDay...period.lastDay) }
    }

    var pupils: [UUID] { Set(stays.map(\.personID)).sorted() }

    /// Every class that a school has had.
    static func records(of school: UUID, in tx: borrowing Transaction) throws -> [ClassRecord] {
        let known = try tx.rows("select id from study_group where school_id = \(school) and kind = 'wholeClass'", as: UUID.self)
        return Set(try Directory.classes(ofSchool: school, in: tx) + Directory.classes(known, in: tx))
            .sorted { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    /// Returns the school's classes that have a lesson or a result in the year.
    static func all(of school: UUID, year: Int, today: Day, in tx: borrowing Transaction) throws -> [ClassOfYear] {
        let records = try records(of: school, in: tx)
        let calendar = try SchoolCalendar.of(school: school, in: tx)
        let stays = try Directory.stays(inClasses: records.map(\.id), in: tx)
        let classes = records.compactMap { record in
            StudyPeriods(calendar, grade: record.name.grade, today: today).period("\(year)").map { ClassOfYear(record, $0, among: stays) }
        }
        let taught = try tx.rows(
            """
            select c.id from unnest(\(classes.map(\.record.id)), \(classes.map(\.period.starts)), \(classes.map(\.period.ends)))
                as c (id, starts, ends)
            where exists (select from lesson l where l.class_id = c.id and l.day between c.starts and c.ends)
            """, as: UUID.self)
        let graded = try tx.rows(
            """
            select distinct person_id, grade from result
            where person_id = any(\(classes.flatMap(\.pupils))) and year = \(year) and school_id = \(school) and not ended
            """, as: UUID.self, Int.self)
        let grades = Dictionary(grouping: graded, by: \.0).mapValues { $0.map(\.1) }
        return classes.filter { one in
            taught.contains(one.record.id) || one.pupils.contains { grades[$0]?.contains(one.record.name.grade) == true }
        }
    }

    // MARK: - What its papers are made of

    // Names are left out, so that neither a wedding nor an erasure makes an edition.

    /// Returns a digest of the summary sheet's data: the class's pupils, their results and their orders.
    func summarySource(in tx: borrowing Transaction) throws -> String {
        // That all go on in the summer changes nothing.
        let places = stays.map {
            "\($0.personID.text) \(max($0.from ?? period.firstDay, period.firstDay)) \(min($0.until ?? period.lastDay, period.lastDay))"
        }
        return try Self.digest(
            """
            select unnest(\(places)::text[]) as line
            union all
            select row(person_id, part, subject, value)::text from result
            where person_id = any(\(pupils)) and year = \(period.year) and not ended
            union all
            select row(person_id, kind, effective_on, number, signed_on, to_class_id, council_number, council_on, is_conditional)::text
            from pupil_order where person_id = any(\(pupils)) and school_id = \(record.schoolID) and not ended
                and (year = \(period.year) or effective_on between \(period.starts) and \(period.ends))
            """, in: tx)
    }

    /// Returns a digest of the book's data beyond the summary, with the subjects that it leaves to the extracurricular journal.
    func bookSource(_ shown: ClassPeriod, in tx: borrowing Transaction) throws -> String {
        try ([Self.lessonSource(of: shown, pupils: pupils, in: tx)] + shown.extracurricularSubjects(in: tx)).joined(separator: " ")
    }

    /// Returns a digest of a class's or a group's lessons, marks, absences and homework, and of its pupils' releases and curricula.
    static func lessonSource(of shown: any JournalPeriod, pupils: [UUID], in tx: borrowing Transaction) throws -> String {
        let period: StudyPeriods.Period = shown.period
        return try digest(
            """
            with held as (
                select id, day, number, subject, topic, homework, work from lesson
                where day between \(period.starts) and \(period.ends) and \(WrittenLesson.isOf(shown.journalID))
            ), ids as (select array(select id from held) as lessons)
            select held::text as line from held
            union all
            select row(lesson_id, person_id, place, part, attempt, value, shown)::text from ids, mark
            where lesson_id = any(lessons) and not ended
            union all
            select row(lesson_id, person_id, state)::text from ids, attendance
            where lesson_id = any(lessons) and state in ('absent', 'excused')
            union all
            select row(lesson_id, place, title)::text from ids, further_work where lesson_id = any(lessons)
            union all
            select row(lesson_id, body)::text from ids, homework_task where lesson_id = any(lessons) and is_for_all
            union all
            select row(person_id, subject, from_on, least(until_on, \(period.lastDay)))::text from lesson_release
            where person_id = any(\(pupils)) and from_on <= \(period.lastDay) and until_on >= \(period.firstDay)
            union all
            select row(person_id, subject, way, from_on, least(until_on, \(period.lastDay)))::text from own_subject
            where person_id = any(\(pupils)) and from_on <= \(period.lastDay) and until_on >= \(period.firstDay)
            union all
            select row(person_id, subject, day, marks, shown)::text from earlier_mark
            where person_id = any(\(pupils)) and day between \(period.starts) and \(period.lastDay)
            """, in: tx)
    }

    /// Returns a digest of the query's column `line` that does not depend on the order of the rows.
    static func digest(_ lines: SQL, in tx: borrowing Transaction) throws -> String {
        try tx.first("select concat(count(*), ':', sum(hashtextextended(line, 0))) from (\(lines)) as lines", as: String.self) ?? ""
    }
}
