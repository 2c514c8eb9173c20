import Directory
import Events
import Foundation
import Kernel
import Postgres
import Tables
import Web

/// A stored year as one ZIP, readable without Zvonok (AR-8); file names are ASCII, which every program unpacks alike.
struct YearZip: Sendable {
    /// What `index.html` shows.
    struct Index: Encodable, Sendable {
        struct File: Encodable, Sendable {
            let name: String
            let title: String
        }

        struct Row: Encodable, Sendable {
            let name: String
            var books: [File] = []
            var summaries: [File] = []
        }

        static let template = "archive/index"
        let school: String
        let period: String
        let made: String
        let terms: [String]
        let classes: [Row]
        let others: [Row]
        let tables: [File]
    }

    /// The error for a stored volume whose bytes no longer match their SHA-256.
    struct Damaged: Error {
        let volume: UUID
    }

    let database: Database
    let pages: Pages

    func answer(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let asked = visit.query(ArchiveInputs.year)
        guard let found = try await database.read({ try ArchivedYear.find(asked, of: school, in: $0) }), found.isStored else {
            throw Problem.notFound
        }
        let bytes = try await database.read { try fill(found.year, of: school, at: visit.now, in: $0) }.finish()
        let name = "archive-\(StoredVolume.span(of: found.year))"
        return .zipFile(bytes, name: name)
    }

    private func fill(_ year: Int, of school: UUID, at now: Date, in tx: borrowing Transaction) throws -> ZipWriter {
        let volumes = try StoredVolume.all(of: school, where: "v.year = \(year)", in: tx)
        guard let home = try Directory.school(school, in: tx), !volumes.isEmpty else { throw Problem.notFound }
        let visit = Visit.unattended(at: home, now: now, pages: pages)
        let zip = try ZipWriter()
        var files = [SummedFile]()
        func add(_ journal: UUID, _ title: String, as stem: String, in tx: borrowing Transaction) throws -> Index.Row {
            var row = Index.Row(name: title)
            for volume in volumes where volume.classID == journal {
                let folder = volume.kind == .book ? "books/" : "summaries/"
                let name = folder + "\(stem)-edition-\(volume.edition).pdf"
                let file = try SummedFile(name, volume.content(in: tx), in: zip)
                guard file.sha256 == volume.sha256 else { throw Damaged(volume: volume.id) }
                files.append(file)
                let link = Index.File(name: file.name, title: volume.editionWords(visit))
                if volume.kind == .book { row.books.insert(link, at: 0) } else { row.summaries.insert(link, at: 0) }
            }
            return row
        }
        let stored: Set<UUID> = Set(volumes.map(\.classID))
        let rows: [Index.Row] = try Directory.classes(stored.sorted(), in: tx).sorted { $0.name < $1.name }.map {
            try add($0.id, $0.name.text, as: Self.latin($0.name), in: tx)
        }
        let others: [Index.Row] = try SideJournal.all(of: school, in: tx).filter { stored.contains($0.id) }.enumerated().map {
            try add($1.id, $1.title(visit), as: "journal-\($0 + 1)", in: tx)
        }
        let kinds = StoredVolume.Kind.allCases.filter { kind in volumes.contains { $0.kind == kind } }
        // What was in destroyed books does not come back as a table.
        let tables = kinds.contains(.book) ? YearTable.allCases : [.results]
        files += try YearTables.write(year: year, of: school, to: zip, tables: tables, in: tx)
        let terms = try KeepingTerms.of(school, in: tx)
        let index = Index(
            school: home.name, period: ArchivePage.title(of: year, visit), made: visit.format.date(visit.today, thisYear: 0),
            terms: kinds.map { terms.words(for: $0, year: year, visit) }, classes: rows, others: others,
            tables: tables.map { Index.File(name: $0.fileName, title: $0.about) })
        guard let html = pages.render(index, template: Index.template, language: visit.language) else { throw Problem.unavailable }
        files.append(try SummedFile("index.html", Data(html.utf8), in: zip))
        try zip.add("SHA256SUMS", Data(files.map { "\($0.sha256)  \($0.name)\n" }.joined().utf8))
        return zip
    }

    /// Transliterates a class's name to ASCII: `7B` for 7 «Б», `7V` for 7 «В».
    private static func latin(_ name: ClassName) -> String {
        let spelling = "A B V G D E YO ZH Z I J K L M N O P R S T U F H C CH SH SHH _ Y _ EH YU YA".split(separator: " ")
        let letters = Dictionary(zip("АБВГДЕЁЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯ", spelling), uniquingKeysWith: { $1 })
        return name.compact.uppercased().map { sign in
            letters[sign].map { String($0) } ?? (sign.isASCII && (sign.isLetter || sign.isNumber) ? String(sign) : "_")
        }.joined()
    }
}
