import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The routes by which the head of a school requests and downloads an export of its data (EX-3).
struct ExportRoutes: Sendable {
    struct Asking: Inputs {
        let year = Input.whole("year", .tr("School year"), in: 1900...2198).explained(.tr("Choose one."))
        let withMarks = Input.choice(
            "marks", .tr("What to export"),
            among: [
                (text: "yes", value: true, title: .tr("everything, with marks")), (text: "no", value: false, title: .tr("without marks")),
            ],
            hint: .tr("To load people and groups into another Zvonok, export without marks."))
    }

    static let inputs = Asking()

    let database: Database
    let pages: Pages

    func add(to book: inout RouteBook) {
        let school = RouteSubject.school(parameter: "school")
        book.get("/journal/export", .exportSchool, about: .anySchool) { visit in
            let own: SchoolRecord = try await database.read { try visit.school(.exportSchool, in: $0) }
            return .seeOther(Routes.address("/journal/schools/{school}/export", own.id))
        }
        book.page("/journal/schools/{school}/export", .exportSchool, about: school) { try await ExportPage(for: $0, database) }
        book.form(
            "/journal/schools/{school}/export", .exportSchool, about: school, inputs: Self.inputs,
            again: { try await ExportPage(for: $0, database, errors: $1) }
        ) { try await ask($0) }
        book.live("/journal/schools/{school}/export/progress", .exportSchool, about: school) {
            progress(of: try $0.uuid("school"), for: $0)
        }
        book.file("/journal/schools/{school}/export/oneroster.zip", .exportSchool, about: school, holding: .schoolData) {
            try await download(.oneRoster, $0)
        }
        book.file("/journal/schools/{school}/export/tables.zip", .exportSchool, about: school, holding: .schoolData) {
            try await download(.tables, $0)
        }
    }

    private func ask(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (year, withMarks) = try await visit.formReader().read(Self.inputs.year, Self.inputs.withMarks)
        let offered = try await database.read { try ExportPage.years(of: school, today: visit.today, in: $0) }
        guard offered.contains(year) else { throw FieldErrors(Self.inputs.year, visit.tr("Choose one.")) }
        try await database.transaction { tx in
            try SchoolExport.ask(school, year: year, withMarks: withMarks, by: visit.viewer.personID, at: visit.now, in: tx)
            tx.afterCommit(ExportRound.asked)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/export", school))
    }

    private func download(_ file: SchoolExport.File, _ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (name, content) = try await database.read { tx -> (String, Data) in
            guard let export = try SchoolExport.of(school, at: visit.now, in: tx), export.madeAt != nil else { throw Problem.notFound }
            return (export.name(of: file), try export.content(of: file, in: tx))
        }
        return .zipFile(content, name: name)
    }

    /// Streams the export's progress once a second; a final empty event makes the page reload.
    private func progress(of school: UUID, for visit: Visit) -> AsyncStream<ServerEvent> {
        let (events, continuation) = AsyncStream.makeStream(of: ServerEvent.self)
        let watching = Task {
            defer { continuation.finish() }
            while true {
                let export = try await database.read { try SchoolExport.of(school, at: visit.now, in: $0) }
                let shown = export.flatMap { ExportPage.Progress($0, visit) }
                let html = shown.flatMap { pages.render($0, template: "lists/loading", language: visit.language) }
                continuation.yield(ServerEvent("change", html ?? ""))
                guard shown != nil else { return }
                try await Task.sleep(for: .seconds(1))
            }
        }
        continuation.onTermination = { _ in watching.cancel() }
        return events
    }
}
