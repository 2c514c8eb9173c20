import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page from which a class teacher prints report cards, the class list and the journal, whose gaps it lists.
struct ClassPapersPage: Page {
    /// A journal that is printed apart from the class journal.
    struct OtherJournal: Encodable, Sendable, Equatable {
        let title: String
        let detail: String
        let pdf: String
        let xlsx: String
    }

    static let template = "papers/class"
    let title: String
    let section = "class"
    let className: String
    /// The address of the class's page; nil where the reader may not open it.
    let classPage: String?
    let period: String
    let links: LinkRow
    /// The periods of the shown year, and the year as a whole.
    let periods: LinkRow
    /// Links to the previous and next year; nil for a school that has only one year.
    let years: Pager?
    /// The warning that the period is not over; nil after its end or its closing.
    let unfinished: String?
    let gaps: [BookGaps]
    let gapCount: Int
    let book: String
    /// The sentence that names the book's edition; nil unless its year is in the archive.
    let stored: String?
    let reportCards: String
    let classList: String
    let reports: String
    let others: [OtherJournal]
}

extension ClassPapersPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (shown, gaps, volume, goesOn, others, pages) = try await database.read { tx in
            let shown = try ClassPeriod(visit, in: tx)
            let goesOn = try PaperHead.isUnfinished(shown.period, for: shown.record, today: visit.today, in: tx)
            let others: [OtherJournal] = try Self.otherJournals(of: shown, visit, in: tx)
            let pages: StaffLinks = try StaffLinks(visit, in: tx)
            return (
                shown, try BookGaps.all(of: shown, visit, in: tx), try StoredVolume.newestBook(of: shown, in: tx), goesOn, others, pages
            )
        }
        let id = shown.record.id
        let key = shown.period.key
        func address(_ key: String) -> String { Routes.address("/journal/classes/{class}/papers", id, query: ["period": key]) }
        title = visit.tr("Papers of the class")
        className = shown.record.name.description
        classPage = pages.schoolClass(shown.record)
        period = shown.period.title(visit)
        links = LinkRow.ofClass(id, current: "papers", visit)
        periods = LinkRow(
            visit.tr("Period"),
            (shown.parts.periods + [shown.parts.year]).map {
                LinkRow.Link(shown.parts.columnTitle($0.part, visit), address($0.key), isCurrent: $0 == shown.period)
            })
        let all = shown.periods.all.filter(\.isYear)
        years = all.count > 1 ? PeriodSwitch.pager(StudyPeriods(joining: all), shown.parts.year, visit, address: address) : nil
        unfinished =
            goesOn
            ? visit.tr("The period lasts until %@: every sheet says that it is not over.", visit.format.date(shown.period.lastDay)) : nil
        self.gaps = gaps
        self.others = others
        gapCount = gaps.flatMap(\.gaps).reduce(0) { $0 + $1.count }
        book = Routes.address("/journal/classes/{class}/book.pdf", id, query: ["period": key])
        stored = volume.map { visit.tr("The book comes from the archive: %@. A correction makes a new edition.", $0.editionWords(visit)) }
        reportCards = Routes.address("/journal/classes/{class}/report-cards.pdf", id, query: ["period": key])
        classList = Routes.address("/identity/classes/{class}/list", id)
        reports = Routes.address("/journal/classes/{class}/reports", id, query: ["year": shown.period.year, "part": shown.period.part.key])
    }

    private static func otherJournals(of shown: ClassPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> [OtherJournal] {
        let id: UUID = shown.record.id
        let query: TeacherAddress.Query = ["period": shown.period.key]
        let subjects: [String] = try shown.extracurricularSubjects(in: tx)
        let extracurricular: OtherJournal = OtherJournal(
            title: visit.tr("Journal of extracurricular activities"), detail: subjects.joined(separator: ", "),
            pdf: Routes.address("/journal/classes/{class}/extracurricular.pdf", id, query: query),
            xlsx: Routes.address("/journal/classes/{class}/extracurricular.xlsx", id, query: query))
        let taught: [UUID] = Set(HomeJournal.subjects(in: shown).flatMap(\.pupilIDs)).sorted()
        let pupils: [ChildRecord] = taught.isEmpty ? [] : try Directory.childrenBySurname(taught, in: tx)
        let individual: [OtherJournal] = pupils.map { pupil in
            OtherJournal(
                title: visit.tr("Journal of individual tuition"), detail: pupil.listedName,
                pdf: Routes.address("/journal/classes/{class}/pupils/{pupil}/journal.pdf", id, pupil.id, query: query),
                xlsx: Routes.address("/journal/classes/{class}/pupils/{pupil}/journal.xlsx", id, pupil.id, query: query))
        }
        return (subjects.isEmpty ? [] : [extracurricular]) + individual
    }
}
