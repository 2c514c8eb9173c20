import Directory
import Events
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// A journal that is archived beside the class journals. It takes a class's place in the archive's tables, and has no summary sheet.
enum SideJournal: Sendable {
    /// The extracurricular subjects of a class's timetable.
    case extracurricular(ClassRecord)
    case group(ClubTimetable.Group, heading: String)

    var id: UUID {
        switch self {
        case .extracurricular(let record): .derived(from: record.id, "extracurricular journal")
        case .group(let group, _): group.id
        }
    }

    /// Returns every such journal that a school can have had, those of classes first.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [SideJournal] {
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let headings: GroupHeadings = try GroupHeadings(timetable, in: tx) { _ in true }
        return try ClassOfYear.records(of: school, in: tx).map(SideJournal.extracurricular)
            + timetable.clubs.groups.map { SideJournal.group($0, heading: headings.heading(of: $0)) }
    }

    /// Returns the journals that have a lesson in a year.
    static func kept(at school: UUID, year: Int, today: Day, in tx: borrowing Transaction) throws -> [SideJournal] {
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        return try all(of: school, in: tx).filter { journal in
            guard let shown = journal.year(year, timetable, today: today) else { return false }
            if let ofClass = shown as? ClassPeriod { return try !ofClass.extracurricularSubjects(in: tx).isEmpty }
            return try tx.first(
                "select id from lesson where class_id = \(journal.id) and day between \(shown.period.starts) and \(shown.period.ends) limit 1",
                as: UUID.self) != nil
        }
    }

    /// Returns the journal's whole year; nil if the school's terms leave that year out.
    func year(_ year: Int, _ timetable: SchoolTimetable, today: Day) -> (any JournalPeriod)? {
        switch self {
        case .group(let group, _): return GroupPeriod(group, timetable, year: year, today: today)
        case .extracurricular(let record):
            let shown: ClassPeriod = ClassPeriod(ClassPlan(record, timetable, today: today), key: "\(year)", today: today)
            return shown.period.key == "\(year)" ? shown : nil
        }
    }

    func title(_ visit: Visit) -> String {
        switch self {
        case .extracurricular(let record): ClassBook.extracurricularTitle(of: record.name.text, visit)
        case .group(_, let heading): heading
        }
    }

    /// Returns a digest of what a year's journal is made of, without names.
    static func source(of shown: any JournalPeriod, in tx: borrowing Transaction) throws -> String {
        let period: StudyPeriods.Period = shown.period
        if let ofClass = shown as? ClassPeriod {
            let then: ClassOfYear = ClassOfYear(ofClass.record, period, among: try Directory.stays(inClasses: [shown.journalID], in: tx))
            return try "\(then.summarySource(in: tx)) \(then.bookSource(ofClass, in: tx))"
        }
        let id: UUID = shown.journalID
        let pupils: [UUID] = try Roll(ofClub: id, in: tx).pupils(from: period.starts, to: period.ends).sorted()
        let people: String = try ClassOfYear.digest(
            """
            select row(person_id, greatest(from_on, \(period.firstDay)), least(until_on, \(period.lastDay)))::text as line
            from study_group_member where group_id = \(id) and person_id = any(\(pupils)) and coalesce(from_on <= \(period.ends), true)
            union all
            select row(lesson_id, is_cancelled, cardinality(teacher_ids))::text from lesson_change
            where school_id = \(shown.timetable.school) and held_on between \(period.starts) and \(period.ends) and group_id = \(id)
            union all
            select person_id::text from course_pass where group_id = \(id) and year = \(period.year)
            union all
            select row(person_id, part, value)::text from result
            where person_id = any(\(pupils)) and year = \(period.year) and subject = \(shown.club?.subject) and not ended
            """, in: tx)
        return try "\(people) \(ClassOfYear.lessonSource(of: shown, pupils: pupils, in: tx))"
    }

    static func paper(of shown: any JournalPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> Paper? {
        if let ofClass = shown as? ClassPeriod { return try ClassBook.extracurricular(ofClass, visit, in: tx) }
        return try (shown as? GroupPeriod).map { try GroupBook.paper($0, visit, in: tx) }
    }
}
