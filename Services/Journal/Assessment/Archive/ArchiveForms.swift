import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The query parameters and form fields of the archive's routes.
enum ArchiveInputs {
    struct Terms: Inputs {
        let books = Input.whole("books", .tr("Class journals, years"), in: KeepingTerms.range)
        let summaries = Input.whole("summaries", .tr("Summary sheets, years"), in: KeepingTerms.range)
    }

    struct Removal: Inputs {
        let kind = Input.line("kind", maximumLength: 10)
            .converted(.tr("Choose one."), read: { StoredVolume.Kind(rawValue: $0) }, written: \.rawValue)
        let basis = Input.line("basis", .tr("Act of destruction: number and date"), maximumLength: 200)
            .ifEmpty(.tr("Write which act allows it."))
    }

    /// The year in which the school year began.
    static let year = Input.whole("year", in: 1900...2199)
    static let terms = Terms()
    static let removal = Removal()
}

/// Handles a school head's three forms: archive a year, set the retention periods, and destroy expired papers.
struct ArchiveForms: Sendable {
    let database: Database

    func store(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        guard let year = visit.query(ArchiveInputs.year) else { throw Problem.notFound }
        try await database.transaction { tx in
            try ArchivedYear.lock(year, of: school, in: tx)
            guard let found = try ArchivedYear.find(year, of: school, in: tx) else { throw Problem.notFound }
            // The page says why not: it is stored already, or its gaps are still being counted.
            guard found.mayBeStored else { return }
            try tx.execute(
                """
                update archive_year set asked_by = \(visit.viewer.personID), asked_by_name = \(visit.viewer.name), asked_at = \(visit.now)
                where school_id = \(school) and year = \(year)
                """)
            try tx.execute("update archive_class set wanted = wanted + 1 where school_id = \(school) and year = \(year)")
        }
        return .seeOther(ArchivePage.address(school, year: year))
    }

    func setTerms(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = ArchiveInputs.terms
        let (books, summaries) = try await visit.formReader().read(inputs.books, inputs.summaries)
        guard summaries >= books else {
            throw FieldErrors(inputs.summaries, visit.tr("A summary sheet is part of the journal: keep it at least as long."))
        }
        _ = try await database.execute(
            """
            insert into archive_terms (school_id, book_years, summary_years, set_by, set_by_name, set_at)
            values (\(school), \(books), \(summaries), \(visit.viewer.personID), \(visit.viewer.name), \(visit.now))
            on conflict (school_id) do update set book_years = excluded.book_years, summary_years = excluded.summary_years,
                set_by = excluded.set_by, set_by_name = excluded.set_by_name, set_at = excluded.set_at
            """)
        let year = visit.query(ArchiveInputs.year)
        return .seeOther(Routes.address("/journal/schools/{school}/archive", school, query: ["year": year, "saved": 1]))
    }

    /// Destroys a year's books or summaries once their retention period is over, recording who and why (AR-7).
    func remove(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = ArchiveInputs.removal
        guard let year = visit.query(ArchiveInputs.year), let kind = visit.query(inputs.kind) else { throw Problem.notFound }
        let basis = try await visit.formReader().read(inputs.basis)
        try await database.transaction { tx in
            try ArchivedYear.lock(year, of: school, in: tx)
            guard try ArchivedYear.find(year, of: school, in: tx)?.isStored == true else { throw Problem.notFound }
            guard try !ArchivedYear.Removal.all(of: school, year: year, in: tx).contains(where: { $0.kind == kind }) else { return }
            let terms = try KeepingTerms.of(school, in: tx)
            guard terms.isOver(for: kind, year: year, on: visit.today) else {
                throw FieldErrors(["form": visit.tr("Nothing was destroyed.") + " " + terms.words(for: kind, year: year, visit)])
            }
            let files = try tx.execute(
                "delete from archive_volume where school_id = \(school) and year = \(year) and kind = \(kind.rawValue)")
            try tx.execute(
                """
                insert into archive_removal (school_id, year, kind, kept_through, files, basis, removed_by, removed_by_name, removed_at)
                values (\(school), \(year), \(kind.rawValue), \(terms.lastYear(of: kind, year: year)), \(files), \(basis),
                    \(visit.viewer.personID), \(visit.viewer.name), \(visit.now))
                """)
        }
        return .seeOther(ArchivePage.address(school, year: year))
    }
}
