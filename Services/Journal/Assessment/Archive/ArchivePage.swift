import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The archive of a school's closed years: gaps before archiving, books and editions after, and retention periods.
struct ArchivePage: Page {
    struct Edition: Encodable, Sendable, Equatable {
        let title: String
        /// The link's label for screen readers, which also names the class and the kind of paper.
        let label: String
        let address: String
    }

    /// The archived books and summaries of one class, the newest edition first.
    struct Shelf: Encodable, Sendable, Equatable {
        let name: String
        let books: [Edition]
        let summaries: [Edition]
    }

    struct Gaps: Encodable, Sendable, Equatable {
        let name: String
        let count: String
        let address: String
    }

    /// The form that destroys one kind of a year's papers.
    struct Removal: Encodable, Sendable {
        let title: String
        let action: String
        let basis: Field
        let isRefused: Bool
    }

    static let template = "archive/school"
    let title: String
    let section = "periods"
    private(set) var period: String?
    /// Links to the archive's years; nil with fewer than two years.
    private(set) var years: LinkRow?
    private(set) var nothing: StateBlock?
    let saved: Bool
    let alarm: String?
    private(set) var state: String?
    private(set) var progress: ArchiveProgress?
    private(set) var progressAddress = ""
    /// The classes whose journals have gaps; empty once archiving is requested.
    private(set) var gaps: [Gaps] = []
    private(set) var storing: Confirmation?
    private(set) var shelves: [Shelf] = []
    /// The journals of groups and of extracurricular subjects, which have no summaries.
    private(set) var others: [Shelf] = []
    private(set) var zip: String?
    /// Until when the year's papers are kept, or who destroyed them.
    private(set) var keeping: [String] = []
    private(set) var removals: [Removal] = []
    let termsAddress: String
    let terms: [Field]
    let areTermsOpen: Bool
}

extension ArchivePage {
    /// The shown year's classes, counts of gaps, stored volumes and records of destruction.
    private struct Details: Sendable {
        let classes: [ClassRecord]
        let others: [SideJournal]
        let gaps: [UUID: Int]
        let volumes: [StoredVolume]
        let removals: [ArchivedYear.Removal]

        init(_ year: Int, of school: UUID, in tx: borrowing Transaction) throws {
            let counted = try tx.rows(
                "select class_id, coalesce(gaps, 0) from archive_class where school_id = \(school) and year = \(year)", as: UUID.self,
                Int.self)
            classes = try Directory.classes(counted.map(\.0), in: tx).sorted { ($0.name, $0.id) < ($1.name, $1.id) }
            others = counted.count == classes.count ? [] : try SideJournal.all(of: school, in: tx)
            gaps = Dictionary(counted, uniquingKeysWith: { $1 })
            volumes = try StoredVolume.all(of: school, where: "v.year = \(year)", in: tx)
            removals = try ArchivedYear.Removal.all(of: school, year: year, in: tx)
        }
    }

    static func address(_ school: UUID, year: Int? = nil) -> String {
        Routes.address("/journal/schools/{school}/archive", school, query: ["year": year])
    }

    /// Returns a school year's short name: `2026/27` for 2026.
    private static func short(_ year: Int) -> String { "\(year)/\(String(year + 1).suffix(2))" }

    static func title(of year: Int, _ visit: Visit) -> String { visit.tr("School year %@", short(year)) }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let asked = visit.query(ArchiveInputs.year)
        let (all, shown, details, kept) = try await database.read { tx in
            let all = try ArchivedYear.all(of: school, in: tx)
            let shown = all.first { $0.year == asked } ?? all.first
            return (all, shown, try shown.map { try Details($0.year, of: school, in: tx) }, try KeepingTerms.of(school, in: tx))
        }
        let inputs = ArchiveInputs.terms
        let refused = errors == nil ? nil : visit.query(ArchiveInputs.removal.kind)
        let form = try await FormRenderer(for: visit, errors: refused == nil ? errors : nil)
        title = visit.tr("Archive of journals")
        saved = visit.isAsked(.saved)
        alarm = errors?["form"]
        termsAddress = Routes.address("/journal/schools/{school}/archive/terms", school, query: ["year": shown?.year])
        terms = [form.field(inputs.books, kept.books), form.field(inputs.summaries, kept.summaries)]
        areTermsOpen = errors != nil && refused == nil
        guard let shown, let details else {
            nothing = .empty(
                visit.tr("No school year is closed yet"),
                visit.tr("A year closes with the change of year, or else on 1 November. Then its journals can be stored here."))
            return
        }
        period = Self.title(of: shown.year, visit)
        let links = all.map { LinkRow.Link(Self.short($0.year), Self.address(school, year: $0.year), isCurrent: $0.year == shown.year) }
        years = all.count > 1 ? LinkRow(visit.tr("Years in the archive"), links) : nil
        progress = ArchiveProgress(shown, visit)
        progressAddress = Routes.address("/journal/schools/{school}/archive/progress", school, query: ["year": shown.year])
        if let at = shown.askedAt {
            let day = visit.format.date(visit.zone.day(of: at), thisYear: 0)
            state =
                shown.isClosed
                ? visit.tr("Handed to the archive on %@ by %@.", day, shown.askedBy ?? "")
                : visit.tr("The change of year was undone, and the year is open. What is stored stays; new editions wait until it closes.")
            showVolumes(of: shown, details, school: school, visit)
        } else {
            offerStoring(shown, details, school: school, visit)
        }
        for kind in StoredVolume.Kind.allCases {
            if let removal = details.removals.first(where: { $0.kind == kind }) {
                keeping.append(Self.words(of: removal, visit))
                continue
            }
            keeping.append(kept.words(for: kind, year: shown.year, visit))
            guard shown.isStored, kept.isOver(for: kind, year: shown.year, on: visit.today) else { continue }
            let typed = try await FormRenderer(for: visit, errors: refused == kind ? errors : nil)
            let query: TeacherAddress.Query = ["year": shown.year, "kind": kind.rawValue]
            removals.append(
                Removal(
                    title: kind == .book ? visit.tr("Destroy the class journals") : visit.tr("Destroy the summary sheets"),
                    action: Routes.address("/journal/schools/{school}/archive/removal", school, query: query),
                    basis: typed.field(ArchiveInputs.removal.basis, id: "basis-\(kind.rawValue)"), isRefused: refused == kind))
        }
    }

    private mutating func offerStoring(_ year: ArchivedYear, _ details: Details, school: UUID, _ visit: Visit) {
        if year.isSurveyed, year.classes == 0 { state = visit.tr("This year has no lessons and no results: there is nothing to store.") }
        guard year.mayBeStored else { return }
        gaps = details.classes.compactMap { record in
            guard let count = details.gaps[record.id], count > 0 else { return nil }
            return Gaps(
                name: record.name.text, count: visit.tr("gaps: %@", count),
                address: Routes.address("/journal/classes/{class}/papers", record.id, query: ["period": "\(year.year)"]))
        }
        gaps += details.others.compactMap { journal in
            guard let count = details.gaps[journal.id], count > 0 else { return nil }
            let filter: ReportFilter = ReportFilter(list: KeepingList.Kind.topics.rawValue, group: journal.id)
            let list: ReportAddress = ReportAddress(school: school, level: .school, year: year.year, part: .year, filter: filter)
            return Gaps(name: journal.title(visit), count: visit.tr("gaps: %@", count), address: list.page(KeepingReport.self))
        }
        let lacking =
            gaps.isEmpty
            ? visit.tr("The journals have no gaps.")
            : visit.tr("Gaps in the journals: %@. What is not mended first is missing from edition 1.", year.gaps)
        state = visit.tr("The year is closed and not stored yet. Journals: %@.", year.classes) + " " + lacking
        storing = Confirmation(
            id: "storing", button: visit.tr("Store the year"), heading: visit.tr("Store the journals of this year?"),
            sentence: lacking + " " + visit.tr("A stored book never changes: a later correction makes a new edition beside it."),
            action: Routes.address("/journal/schools/{school}/archive/storing", school, query: ["year": year.year]),
            decision: visit.tr("Store the year"))
    }

    private mutating func showVolumes(of year: ArchivedYear, _ details: Details, school: UUID, _ visit: Visit) {
        func shelf(_ id: UUID, _ name: String, isOfClass: Bool) -> Shelf? {
            let own = details.volumes.filter { $0.classID == id }.reversed()
            func editions(_ kind: StoredVolume.Kind) -> [Edition] {
                own.filter { $0.kind == kind }.map { volume in
                    Edition(
                        title: visit.tr("edition %@", volume.edition),
                        label: "\(isOfClass ? kind.title(of: name, visit) : name), \(volume.editionWords(visit))",
                        address: Routes.address("/journal/schools/{school}/archive/volumes/{volume}", school, volume.id))
                }
            }
            return own.isEmpty ? nil : Shelf(name: name, books: editions(.book), summaries: editions(.summary))
        }
        shelves = details.classes.compactMap { shelf($0.id, $0.name.text, isOfClass: true) }
        others = details.others.compactMap { shelf($0.id, $0.title(visit), isOfClass: false) }
        if year.isStored, !details.volumes.isEmpty {
            zip = Routes.address("/journal/schools/{school}/archive/year.zip", school, query: ["year": year.year])
        }
    }

    private static func words(of removal: ArchivedYear.Removal, _ visit: Visit) -> String {
        let day = visit.format.date(visit.zone.day(of: removal.at), thisYear: 0)
        let what =
            removal.kind == .book
            ? visit.tr("The class journals were destroyed on %@.", day) : visit.tr("The summary sheets were destroyed on %@.", day)
        let why = visit.tr(
            "Decided by %@, on the ground of: %@. Kept through %@; files: %@.", removal.by, removal.basis, removal.keptThrough,
            removal.files)
        return "\(what) \(why)"
    }
}
