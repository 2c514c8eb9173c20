import Directory
import Events
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// The statement of marks and certificate of study of a leaving pupil, with only this school's marks and results.
struct LeaverPapers: Sendable {
    private struct Given: Sendable, Record {
        let year: Int
        let grade: Int
        let part: String
        let subject: String
        let value: String

        init(row: DatabaseRow) throws {
            (year, grade, part) = try (row["year"], row["grade"], row["part"])
            (subject, value) = try (row["subject"], row["value"])
        }
    }

    let child: ChildRecord
    let leaving: Leaving
    /// The parts of the school year in or after which the pupil leaves.
    let parts: ResultParts
    private let className: ClassName?
    private let birthday: Day?
    private let head: PaperHead
    private let letterhead: OfficialPaper.Letterhead
    private let rules: AssessmentRules
    private let marks: [WorkMark]
    /// The pupil's results at this school, of the year of leaving and earlier years.
    private let results: [Given]
    /// The pupil's subjects in the year of leaving, with or without marks.
    private let subjects: [String]
    /// The line that concludes that year; nil for a pupil who leaves in its course.
    private let conclusion: PupilOrder?

    init(_ leaver: Leaver, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let leaving = leaver.leavings.first else { throw Problem.notFound }
        let child = leaver.child
        let school = leaving.schoolID
        let lastDay = leaving.lastDay
        let timetable = try SchoolTimetable.of(school: school, in: tx)
        let common = StudyPeriods(timetable.calendar, grade: nil, today: lastDay)
        let concluded = leaving.order?.year.flatMap { common.period("\($0)") }
        let year = concluded ?? common.year(of: common.period(on: lastDay))
        // Who is promoted in the summer and then leaves has learned nothing in his new class.
        let day = min(lastDay, year.lastDay)
        let home = (leaving.stays.first { $0.includes(day) } ?? leaving.stay).classID
        let className = try Directory.schoolClass(home, in: tx)?.name
        let grade = className?.grade ?? 0
        let parts = ResultParts(StudyPeriods(timetable.calendar, grade: grade, today: lastDay), year: year.year, grade: grade)
        let marks = try WorkMark.given(at: school, to: child.id, from: parts.year.starts, to: parts.year.ends, in: tx)
        let results = try tx.records(
            """
            select year, grade, part, subject, value from result
            where person_id = \(child.id) and school_id = \(school) and year <= \(parts.year.year) and not ended
            """, as: Given.self)
        let marked = marks.map(\.subject) + results.filter { $0.year == parts.year.year }.map(\.subject)
        // The timetable of a year that is over may be gone, or be that of other children.
        let isPlanned: Bool = visit.today <= parts.year.ends || marked.isEmpty
        let ofClass = try isPlanned ? Self.subjects(of: child.id, in: home, on: day, timetable, in: tx) : []
        let taught = OwnResults(of: [child.id], in: home, parts.year, timetable, today: day).subjects(of: child.id, inClassWith: ofClass)
        (self.child, self.leaving, self.parts, self.className) = (child, leaving, parts, className)
        (self.marks, self.results, subjects) = (marks, results, Self.sorted(marked + taught))
        conclusion = try PupilOrders(of: [child.id], school: school, in: tx).concluding(year.year, of: child.id)
        birthday = try Birthdays.of([child.id], in: tx)[child.id]
        head = try PaperHead(school: school, schoolClass: nil, parts.year, of: parts, isIssuedToday: true, visit, in: tx)
        letterhead = try Letterheads.of(school, named: head.school, in: tx)
        rules = try AssessmentRules.of(school: school, in: tx)
    }

    /// Returns the subjects of a pupil's year: those of his class and his groups, and those in which he lacked a group.
    private static func subjects(
        of pupil: UUID, in home: UUID, on day: Day, _ timetable: SchoolTimetable, in tx: borrowing Transaction
    ) throws -> [String] {
        let begin: Day = timetable.calendar.firstDay(ofYearWith: day)
        let stays: [GroupPeople.Learner] = try OwnGroups.of([pupil], in: tx).stays(of: pupil)
        let own: Set<UUID> = Set(stays.filter { begin <= ($0.until ?? begin) }.map(\.groupID))
        let parts: [SchoolTimetable.Part] = timetable.parts(of: home, inYearWith: day)
        let records: [UUID: GroupRecord] = try Directory.groups(parts.map(\.id), in: tx)
        let hours = SubgroupHours(timetable, from: day)
        let attended: [SchoolTimetable.Part] = parts.filter { part in
            guard !part.isWhole, !own.contains(part.id) else { return true }
            guard let subject = records[part.id]?.subject else { return false }
            let subgroups: Int = records.values.count { $0.kind == .subgroup && $0.subject == subject }
            return CompulsorySubject.isCompulsory(subject, subgroups: subgroups)
                && hours.isFree(for: part.id, beside: own)
        }
        return timetable.subjects(of: home, inYearWith: day)
            + attended.flatMap { timetable.subjects(of: home, part: $0.id, inYearWith: day) }
    }

    /// Returns the statement («Выписка»): the last year's marks, period by period, and its results so far (MV-5).
    func statement(_ visit: Visit) -> OfficialPaper {
        var blocks: [OfficialPaper.Block] = particulars(visit) + [.heading("\(visit.tr("Marks")), \(head.period)")]
        let terms = (parts.periods.isEmpty ? [parts.year] : parts.periods).filter { term in
            term.firstDay <= leaving.lastDay && leaving.stays.contains { $0.meets(term.starts...term.ends) }
        }
        for term in subjects.isEmpty ? [] : terms {
            let own = Dictionary(grouping: marks.filter { term.starts <= $0.day && $0.day <= term.ends }, by: \.subject)
            // An earlier period of which the journal has nothing would be an empty table.
            guard !own.isEmpty || term == terms.last else { continue }
            let rows = subjects.map { subject in
                let given = own[subject] ?? []
                return TableRow([
                    .text(subject), .text(WorkMark.listed(given, visit.language)), .average(Average(given, by: rules).hundredths),
                    result(subject, term.part),
                ])
            }
            let columns: [TableColumn] = [
                .init(visit.tr("Subject")), .init(visit.tr("Marks")), .init(visit.tr("Average"), .mark),
                .init(visit.tr("Mark of the period"), .mark),
            ]
            blocks += [.heading(parts.columnTitle(term.part, visit)), .table(DataTable(columns: columns, rows: rows))]
        }
        blocks.append(
            .paragraph(visit.tr("The average is weighted.") + " " + visit.tr("«5×2» is a mark of weight 2, «2→4» another attempt.")))
        if results.contains(where: { $0.year == parts.year.year }) {
            blocks += [.heading(visit.tr("Results of interim assessment")), .table(table(earlierYears: [], visit))]
        }
        return paper(visit.tr("Statement of marks").uppercased(), of: visit.today, number: "", blocks, visit)
    }

    /// Returns the certificate of study («Справка об обучении»), with the results of every year at this school (MV-6).
    func certificate(_ issue: StudyCertificate, _ visit: Visit) -> OfficialPaper {
        var blocks: [OfficialPaper.Block] = particulars(visit)
        let earlier = Set(results.filter { $0.part == ResultPart.year.key || $0.part == ResultPart.final.key }.map(\.year))
        let table = table(earlierYears: earlier.subtracting([parts.year.year]).sorted(), visit)
        if !table.rows.isEmpty { blocks += [.heading("\(visit.tr("Subjects and results")), \(head.period)"), .table(table)] }
        return paper(visit.tr("CERTIFICATE OF STUDY"), of: issue.issuedOn, number: "№ \(issue.number)", blocks, visit)
    }

    /// Returns the name of the file of a paper with this title.
    func fileName(_ title: String) -> String { "\(title), \(child.listedName), \(head.period)" }

    private func paper(_ kind: String, of day: Day, number: String, _ blocks: [OfficialPaper.Block], _ visit: Visit) -> OfficialPaper {
        OfficialPaper(
            letterhead: letterhead, kind: kind, date: visit.format.date(day, thisYear: 0) + (visit.language == .russian ? "\u{A0}г." : ""),
            number: number, subject: "", blocks: blocks, signature: head.director, ending: .seal(visit.tr("L. S.")))
    }

    /// Returns the pupil's name and the facts about him, with which both papers begin.
    private func particulars(_ visit: Visit) -> [OfficialPaper.Block] {
        let decision: String? = className.flatMap { conclusion?.decision(about: child, grade: $0.grade, visit) }
        let facts: [(String, String?)] = [
            (visit.tr("Date of birth"), birthday?.withYear ?? "______________"), (visit.tr("Time of study"), leaving.times(visit)),
            (visit.tr("Class"), className?.text), (visit.tr("Personal file"), leaving.fileNumber),
            (visit.tr("Decision of the council"), decision),
            (visit.tr("Order of leaving"), "№ " + (leaving.order?.paper?.words(visit) ?? "_____ \(visit.tr("dated")) ________")),
        ]
        let lines: [OfficialPaper.Block] = facts.compactMap { title, value in value.map { .paragraph("\(title): \($0)") } }
        return [.heading(child.name?.full ?? child.pupilCode)] + lines
    }

    private func result(_ subject: String, _ part: ResultPart, year: Int? = nil) -> TableCell {
        .mark(results.first { $0.year == year ?? parts.year.year && $0.subject == subject && $0.part == part.key }?.value)
    }

    /// Subjects by results: one column for each earlier year, and one for each part of the last.
    private func table(earlierYears: [Int], _ visit: Visit) -> DataTable {
        let before = results.filter { earlierYears.contains($0.year) }
        let isTurned = earlierYears.count > 3
        var columns: [TableColumn] = [.init(visit.tr("Subject"))]
        columns += earlierYears.map { year in
            TableColumn(visit.tr("Grade %@", before.first { $0.year == year }?.grade ?? 0), .mark, isTurned: isTurned)
        }
        let group = earlierYears.isEmpty ? nil : className.map { visit.tr("Grade %@", $0.grade) }
        columns += parts.all.map { TableColumn(parts.columnTitle($0, visit), .mark, group: group, isTurned: isTurned) }
        let rows = Self.sorted(subjects + before.map(\.subject)).map { subject in
            var cells: [TableCell] = [.text(subject)]
            for year in earlierYears {
                let isFinal = before.contains { $0.year == year && $0.subject == subject && $0.part == ResultPart.final.key }
                cells.append(result(subject, isFinal ? .final : .year, year: year))
            }
            return TableRow(cells + parts.all.map { result(subject, $0) })
        }
        return DataTable(columns: columns, rows: rows)
    }

    /// Returns the subjects sorted and without duplicates, leaving out behaviour, which is no subject.
    private static func sorted(_ subjects: [String]) -> [String] { Set(subjects).subtracting([Behaviour.subject]).sorted() }
}
