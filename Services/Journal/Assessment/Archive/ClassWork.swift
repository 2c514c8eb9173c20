import Crypto
import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Service
import Web

/// The archive's pending work for one class, or one `SideJournal`, of a closed year (AR-9).
///
/// Until archiving is requested it counts the class's gaps; from then on it stores an edition of each changed paper.
struct ClassWork: Sendable, Record {
    private struct Draft: Sendable {
        let kind: StoredVolume.Kind
        let edition: Int
        let wording: String
        let paper: Paper
    }

    private struct Findings: Sendable {
        let visit: Visit
        var gaps: Int?
        var bookSource: String?
        var summarySource: String?
        var drafts: [Draft] = []
    }

    let school: UUID
    let year: Int
    let classID: UUID
    private let wanted: Int
    private let done: Int
    private let bookSource: String?
    private let summarySource: String?

    init(row: DatabaseRow) throws {
        school = try row["school_id"]
        year = try row["year"]
        classID = try row["class_id"]
        wanted = try row["wanted"]
        done = try row["done"]
        bookSource = try row["book_source"]
        summarySource = try row["summary_source"]
    }

    private var isThis: SQL { "school_id = \(school) and year = \(year) and class_id = \(classID)" }

    /// Claims the next due class that no other replica is working on; a dead replica's claim expires after a minute.
    static func claim(of schools: ItemFilter = .all, in tx: borrowing Transaction) throws -> ClassWork? {
        try tx.records(
            """
            update archive_class set claimed_until = now() + interval '1 minute'
            where (school_id, year, class_id) = (
                select a.school_id, a.year, a.class_id from archive_class a
                    join closed_year c on (c.school_id, c.year) = (a.school_id, a.year)
                where a.done < a.wanted and (a.claimed_until is null or a.claimed_until < now()) and \(schools.allows("a.school_id"))
                order by a.has_failed, a.summary_source is not null, a.year desc limit 1 for update of a skip locked)
            returning school_id, year, class_id, wanted, done, book_source, summary_source
            """, as: ClassWork.self
        ).first
    }

    /// Marks the class as failed; it is retried when its claim expires.
    func noteFailure(_ database: Database) async throws {
        _ = try await database.execute("update archive_class set has_failed = true where \(isThis) and done = \(done)")
    }

    /// - Returns: how many editions were stored.
    func run(at now: Date, _ database: Database, _ pages: Pages) async throws -> Int {
        let found = try await database.read { try read(at: now, pages, in: $0) }
        var files: [(draft: Draft, pdf: Data)] = []
        for draft in found.drafts {
            files.append((draft, try await draft.paper.edition(draft.edition, found.visit).bytes(.pdf, found.visit)))
        }
        return try await database.transaction { [files] in try keep(found, files, in: $0) }
    }

    private func read(at now: Date, _ pages: Pages, in tx: borrowing Transaction) throws -> Findings {
        guard let home = try Directory.school(school, in: tx) else { throw Problem.notFound }
        var found = Findings(visit: .unattended(at: home, now: now, pages: pages))
        let isAsked = try ArchivedYear.find(year, of: school, in: tx)?.askedAt != nil
        guard let record = try Directory.schoolClass(classID, in: tx) else {
            return try readSideJournal(at: home, isAsked: isAsked, now: now, pages, in: tx)
        }
        let calendar = try SchoolCalendar.of(school: school, in: tx)
        guard let period = StudyPeriods(calendar, grade: record.name.grade, today: found.visit.today).period("\(year)") else {
            // Its terms were taken away: there is nothing to draw.
            (found.gaps, found.summarySource) = (0, isAsked ? "" : nil)
            return found
        }
        // Seen from after the summer, a book names nobody who leads the class only since the change of year.
        let visit = Visit.unattended(at: home, now: max(now, home.zone.start(of: period.ends + 1)), pages: pages)
        func shown() throws -> ClassPeriod {
            ClassPeriod(try ClassPlan(record, today: visit.today, in: tx), key: period.key, today: visit.today)
        }
        guard isAsked else {
            found.gaps = try BookGaps.all(of: shown(), visit, in: tx).flatMap(\.gaps).reduce(0) { $0 + $1.count }
            return found
        }
        let removed = try ArchivedYear.Removal.all(of: school, year: year, in: tx).map(\.kind)
        let stored = try StoredVolume.all(of: school, where: "v.year = \(year) and v.class_id = \(classID)", in: tx)
        let then = ClassOfYear(record, period, among: try Directory.stays(inClasses: [classID], in: tx))
        let summary = try then.summarySource(in: tx)
        found.summarySource = summary
        found.bookSource = removed.contains(.book) ? bookSource : try "\(summary) \(then.bookSource(shown(), in: tx))"
        for kind in StoredVolume.Kind.allCases where !removed.contains(kind) {
            guard kind == .book ? found.bookSource != bookSource : summary != summarySource else { continue }
            let paper = try Self.paper(kind, of: shown(), visit, in: tx)
            let wording = paper.wording
            let last = stored.last { $0.kind == kind }
            guard wording != last?.wording else { continue }
            found.drafts.append(Draft(kind: kind, edition: (last?.edition ?? 0) + 1, wording: wording, paper: paper))
        }
        return found
    }

    private func readSideJournal(at home: SchoolRecord, isAsked: Bool, now: Date, _ pages: Pages, in tx: borrowing Transaction) throws
        -> Findings
    {
        var found: Findings = Findings(visit: .unattended(at: home, now: now, pages: pages))
        (found.gaps, found.summarySource) = isAsked ? (nil, "") : (0, nil)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        guard let journal = try SideJournal.all(of: school, in: tx).first(where: { $0.id == classID }),
            let present = journal.year(year, timetable, today: found.visit.today)
        else { return found }
        guard isAsked else {
            // The gaps of a class's extracurricular subjects are counted with the class.
            if let group = present as? GroupPeriod { found.gaps = try GroupBook.countGaps(group, in: tx) }
            return found
        }
        let visit: Visit = .unattended(at: home, now: max(now, home.zone.start(of: present.period.ends + 1)), pages: pages)
        guard let shown = journal.year(year, timetable, today: visit.today),
            try !ArchivedYear.Removal.all(of: school, year: year, in: tx).contains(where: { $0.kind == .book })
        else { return found }
        found.bookSource = try SideJournal.source(of: shown, in: tx)
        guard found.bookSource != bookSource, let paper = try SideJournal.paper(of: shown, visit, in: tx) else { return found }
        let last: StoredVolume? = try StoredVolume.all(of: school, where: "v.year = \(year) and v.class_id = \(classID)", in: tx).last
        let wording: String = paper.wording
        if wording != last?.wording {
            found.drafts = [Draft(kind: .book, edition: (last?.edition ?? 0) + 1, wording: wording, paper: paper)]
        }
        return found
    }

    private static func paper(_ kind: StoredVolume.Kind, of shown: ClassPeriod, _ visit: Visit, in tx: borrowing Transaction) throws
        -> Paper
    {
        guard kind == .summary else { return try ClassBook.whole(shown, visit, in: tx) }
        let parts = try SummaryReport.paperParts(ofClass: shown.record.id, year: shown.period.year, visit, in: tx)
        return try PaperHead(shown, visit, in: tx).paper(kind.title(of: shown.record.name.text, visit), parts, visit)
    }

    /// Stores the findings and PDFs, and returns the number of new editions; 0 if another replica was first.
    private func keep(_ found: Findings, _ files: [(draft: Draft, pdf: Data)], in tx: borrowing Transaction) throws -> Int {
        try ArchivedYear.lock(year, of: school, in: tx)
        guard try ClosedYears.of(school, in: tx)[year] != nil else { return 0 }
        let isFirst = try tx.execute(
            """
            update archive_class set done = \(wanted), claimed_until = null, has_failed = false, gaps = coalesce(\(found.gaps), gaps),
                book_source = coalesce(\(found.bookSource), book_source), summary_source = coalesce(\(found.summarySource), summary_source)
            where \(isThis) and done = \(done)
            """)
        guard isFirst > 0 else { return 0 }
        let removed = try ArchivedYear.Removal.all(of: school, year: year, in: tx).map(\.kind)
        var count = 0
        for (draft, pdf) in files where !removed.contains(draft.kind) {
            count += try tx.execute(
                """
                insert into archive_volume (id, school_id, year, class_id, kind, edition, made_at, wording, sha256, content)
                values (\(UUID.v7()), \(school), \(year), \(classID), \(draft.kind.rawValue), \(draft.edition), \(found.visit.now),
                    \(draft.wording), \(SHA256.hash(data: pdf).hexadecimal), \(pdf))
                """)
        }
        try ArchiveRound.noteState(of: year, school: school, in: tx)
        return count
    }
}
