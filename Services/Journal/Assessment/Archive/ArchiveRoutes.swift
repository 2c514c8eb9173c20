import Directory
import Events
import Foundation
import Postgres
import Web

/// The routes of the archive, where school heads store and download the books of closed years.
package enum ArchiveRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        let school = RouteSubject.school(parameter: "school")
        let year = ArchiveInputs.year
        let forms = ArchiveForms(database: database)
        let zip = YearZip(database: database, pages: pages)
        book.page("/journal/schools/{school}/archive", .keepArchive, about: school, inputs: year.and(Input.saved)) {
            try await ArchivePage(for: $0, database)
        }
        book.live("/journal/schools/{school}/archive/progress", .keepArchive, about: school, inputs: year) {
            try ArchiveProgress.live($0, database, pages)
        }
        book.file("/journal/schools/{school}/archive/year.zip", .keepArchive, about: school, holding: .schoolData, inputs: year) {
            try await zip.answer($0)
        }
        book.file("/journal/schools/{school}/archive/volumes/{volume}", .keepArchive, about: school, holding: .names(.archiveVolume)) {
            visit in
            let home = try visit.uuid("school")
            let id = try visit.uuid("volume")
            return try await database.read { tx in
                guard let volume = try StoredVolume.all(of: home, where: "v.id = \(id)", in: tx).first else { throw Problem.notFound }
                let other: SideJournal? = try SideJournal.all(of: home, in: tx).first { $0.id == volume.classID }
                return try volume.answer(titled: other?.title(visit), visit, in: tx)
            }
        }
        book.post("/journal/schools/{school}/archive/storing", .keepArchive, about: school, inputs: year.inQuery) {
            try await forms.store($0)
        }
        book.form(
            "/journal/schools/{school}/archive/terms", .keepArchive, about: school, inputs: ArchiveInputs.terms.and(year.inQuery),
            again: { try await ArchivePage(for: $0, database, errors: $1) }
        ) { try await forms.setTerms($0) }
        book.form(
            "/journal/schools/{school}/archive/removal", .keepArchive, about: school,
            inputs: ArchiveInputs.removal.basis.and(ArchiveInputs.removal.kind.inQuery, year.inQuery),
            again: { try await ArchivePage(for: $0, database, errors: $1) }
        ) { try await forms.remove($0) }
    }
}
