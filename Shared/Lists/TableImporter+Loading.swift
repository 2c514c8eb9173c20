import Directory
import Foundation
import Postgres
public import Web

/// The state of a table's background load. Both fields are nil before it and after its success.
public struct ImportProgress: Sendable {
    /// The progress, while the load runs.
    public var loading: LoadingNow?
    /// Why the last attempt failed.
    public var failure: String?
}

extension TableImporter {
    /// Declares the routes of every import, and those of the refused rows and of the progress.
    public func addRoutes(to book: inout RouteBook, _ pages: Pages) {
        addRoutes(to: &book)
        let endpoint = endpoint
        let school = RouteSubject.school(parameter: endpoint.ownerParameter)
        let refused = endpoint.uploadPath + "/refused"
        book.file(refused, endpoint.permission, about: school, holding: .refusedRows) { visit in
            try .importSheet(await withUpload(visit) { try await refusedRows(of: $0, visit) }, named: "not-loaded")
        }
        book.markImport(from: endpoint.path, database)
        book.live(endpoint.uploadPath + "/loading", endpoint.permission, about: school) { visit in
            LoadingNow.live(try await find(visit).id, for: visit, database, pages)
        }
    }

    public func progress(of upload: ImportedFile<Outcome>, _ visit: Visit) async throws -> ImportProgress {
        guard upload.outcome == nil else { return ImportProgress() }
        let id = upload.id
        return try await database.read { tx in
            try ImportProgress(
                loading: LoadingNow.of(id, for: visit, in: tx), failure: LoadingNow.failure(of: id, in: tx))
        }
    }

    /// Runs the loading of a table, and leads to its page when that ends or turns out to be long.
    ///
    /// - Parameters:
    ///   - explain: returns what the page says of a late error; nil for a fault on our side.
    ///   - work: reads the file anew, so that a table that waits for its turn holds only its bytes.
    public func loadInBackground(
        _ upload: ImportedFile<Outcome>, rows: Int, _ visit: Visit,
        explain: @escaping @Sendable (any Error) -> String? = { _ in nil },
        work: @escaping @Sendable (RowsDone) async throws -> Void
    ) async throws -> Answer {
        let failed = visit.tr("Something went wrong on our side. Nothing was loaded.")
        if visit.isAboutLongList {
            // The work must end within the request's turn, which keeps other long lists out of memory.
            try await work(RowsDone(of: rows, for: visit))
        } else {
            try await LongLoading(upload.id, rows: rows, for: visit, database).run(failure: { explain($0) ?? failed }, work)
        }
        return .seeOther(endpoint.address(of: upload.id, at: try visit.uuid(endpoint.ownerParameter)))
    }
}
