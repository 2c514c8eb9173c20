import Foundation
import Kernel
import Messaging
import Postgres
import Spreadsheet
import Tables
import Web

/// The importer of a ``ListDoor``: one kind of table, with the shared pages.
struct ListImporter: TableImporter {
    typealias Outcome = ListOutcome

    let door: ListDoor
    let database: Database
    let outbox: Outbox

    var endpoint: ImportEndpoint { door.endpoint }

    func uploadPage(_ visit: Visit, errors: FieldErrors) async throws -> ImportListPage {
        let form = try await FormRenderer(for: visit, errors: errors)
        var page = try ImportListPage(visit, door, try await choices(visit), form)
        page.zipSchool = try await SchoolInZip.field(beside: ListInputs(door).file, visit, errors: errors)
        return page
    }

    func receive(_ visit: Visit) async throws -> ReceivedFile {
        let reader = try await visit.formReader()
        let inputs = ListInputs(door)
        let offered = try await choices(visit).map(\.value)
        let chosen = inputs.about?.checked(.tr("Choose one.")) { value, _ in offered.contains(value) }
        var errors = FieldErrors()
        var about = chosen.flatMap { reader.read(door.about?.unchosen == nil ? $0 : $0.or(""), noting: &errors) } ?? ""
        let sent = try reader.read(inputs.file, besides: errors)
        let question = try await question(visit)
        let file: TableFile
        if door.reading.unpacking == nil {
            let read: ListDoor.Converted = try await read(sent.content, sent.name, about: about, question)
            if let document = read.document {
                var received: ReceivedFile = ReceivedFile(FormFile(name: sent.name, content: document), about: about)
                received.isDocument = true
                return received
            }
            file = read.file
        } else {
            if door.about == nil { about = SchoolInZip.about(in: reader) }
            file = try await SchoolInZip.asking(of: sent, about: about, visit) {
                try await read(sent.content, sent.name, about: about, question).file
            }
        }
        var table: Table?
        do throws(FileRefused) { table = try Table(file, as: [question.names.callsColumns(of: door.kind)]) } catch {
            guard question.isWorthAsking(about: file) else { throw error }
        }
        if let table, table.rows.isEmpty, table.damage.isEmpty { throw FileRefused.noRows }
        // A file with columns in doubt is kept whole until they are answered for.
        let settled = table?.doubts.isEmpty == true ? table : nil
        var received = ReceivedFile(sent, about: about, asksForColumns: settled == nil)
        if door.reading.keepsOnlyKnown { received.reduced = settled }
        return received
    }

    func columns(of list: ImportedList, _ visit: Visit) async throws -> ColumnChoice {
        guard !list.isDocument else { throw Problem.notFound }
        let file = try await converted(list.content, list.fileName, about: list.about, answers: list.answers).file
        return ColumnChoice(try await question(visit), about: file, section: try door.home(of: visit).section)
    }

    func didChooseColumns(of list: ImportedList, _ visit: Visit) async throws {
        guard door.reading.keepsOnlyKnown else { return }
        let table = try await table(list, visit)
        try await database.transaction { try ImportedList.keepOnlyKnown(of: table, as: list.id, in: $0) }
    }

    func preview(of list: ImportedList, _ visit: Visit, errors: FieldErrors) async throws -> ImportedListPage {
        let (table, asked) = try await tableAndQuestions(list, visit)
        let progress = try await progress(of: list, visit)
        var outcome = ListOutcome([], isNews: false, bad: [])
        if progress.loading == nil { outcome = try await self.outcome(of: list, table, visit) }
        let about = try await choices(visit).first { $0.value == list.about }?.title
        var page = try ImportedListPage(
            visit, door, list, about: about, table, outcome, loading: progress.loading,
            alarm: errors["form"] ?? progress.failure)
        let questions: [ListQuestion] = asked + (outcome.questions ?? [])
        if !questions.isEmpty, list.outcome == nil, progress.loading == nil {
            page.ask(questions, try await FormRenderer(for: visit, errors: errors))
        }
        if FurtherImports.includes(door.path) {
            let isNothingNew: Bool = !outcome.isNews && progress.loading == nil && !page.awaitsAnswer
            page.further = try await FurtherImports(
                after: list, at: door.path, isNothingNew: isNothingNew, of: visit.uuid("school"), visit, database)
        }
        return page
    }

    func load(_ list: ImportedList, _ visit: Visit) async throws -> Answer {
        /// Rolls back a list for which the page offers no button, if the request is sent anyway.
        struct NothingToLoad: Error {}
        if door.reading.asking != nil, try await !list.takeAnswers(visit, database, asking: { try await questions(about: $0, visit) }) {
            return .seeOther(endpoint.address(of: list.id, at: try visit.uuid(endpoint.ownerParameter)))
        }
        let rows: Int = try await tableAndQuestions(list, visit).0?.rows.count ?? 0
        return try await loadInBackground(list, rows: rows, visit) { [self] done in
            let (table, asked) = try await tableAndQuestions(list, visit)
            let context = try context(list, visit, isPreview: false, done)
            do {
                try await database.transaction { tx in
                    try tx.allowTime(for: visit)
                    try list.loadOnce(at: context.now, in: tx) {
                        let outcome = try take(list, table, context, in: tx)
                        guard outcome.isNews, !(asked + (outcome.questions ?? [])).contains(where: \.isOpen) else { throw NothingToLoad() }
                        // Only a preview shows the records, and encoding those of a long list takes much memory.
                        var result: ListOutcome = ListOutcome(
                            outcome.counts, isNews: true, bad: outcome.bad, remarks: outcome.remarks ?? [], account: outcome.account)
                        result.heading = outcome.heading
                        result.nextStep = outcome.nextStep
                        result.withdrawn = outcome.withdrawn
                        result.rowCount = outcome.rowCount
                        return result
                    }
                }
            } catch is NothingToLoad {
                return
            }
            await door.afterwards(database)
        }
    }

    func refusedRows(of list: ImportedList, _ visit: Visit) async throws -> Spreadsheet {
        let table = try await table(list, visit)
        var why: [Int: [String]] = [:]
        for bad in BadCell.all(of: table, try await outcome(of: list, table, visit).bad) {
            let cell = bad.column.map { "\($0) «\(bad.value ?? "")»: " } ?? ""
            why[bad.line, default: []].append(cell + visit.tr(bad.why))
        }
        return RefusedRows.sheet(of: [table], why, fileName: list.fileName, visit)
    }

    func example(_ visit: Visit) throws -> Answer {
        let sheet = Spreadsheet(
            name: visit.tr("Example"), heading: visit.tr("Put your own in the place of this row"),
            table: DataTable(
                columns: door.example.map { .init($0.title, width: 22) },
                rows: [TableRow(door.example.map { .text($0.value) })]))
        return try .importSheet(sheet, named: "example")
    }

    private func questions(about list: ImportedList, _ visit: Visit) async throws -> [ListQuestion] {
        let (table, asked) = try await tableAndQuestions(list, visit)
        return asked + (try await outcome(of: list, table, visit).questions ?? [])
    }

    private func question(_ visit: Visit) async throws -> ColumnQuestion {
        let school = try visit.uuid(endpoint.ownerParameter)
        let names = try await columnNames(visit)
        return ColumnQuestion(school: school, kinds: [.init(door.kind, door.words.title)], names: names)
    }

    private func choices(_ visit: Visit) async throws -> [ListDoor.Choice] {
        guard let about = door.about else { return [] }
        let school = try visit.uuid(endpoint.ownerParameter)
        let choices = try await database.read { try about.choices(school, $0) }
        return about.isTranslated ? choices.map { ListDoor.Choice($0.value, visit.tr($0.title)) } : choices
    }

    private func converted(_ content: Data, _ name: String, about: String, answers: [String: String]) async throws -> ListDoor.Converted {
        if let unpacking = door.reading.unpacking,
            let roster = try await OneRoster.read(content, name: name, school: SchoolInZip.id(in: about))
        {
            return ListDoor.Converted(try unpacking(roster))
        }
        let file = try await TableFile.read(content, name: name)
        if let documents = door.documents, let document = try await BackgroundThread.run({ try documents.read(file) }) {
            var converted: ListDoor.Converted = ListDoor.Converted(file)
            converted.document = document
            return converted
        }
        if let asking = door.reading.asking {
            return try await BackgroundThread.run { try asking(file, answers) } ?? ListDoor.Converted(file)
        }
        return ListDoor.Converted(try door.reading.converting(file) ?? file)
    }

    /// Reads a file, and adds a header where its program writes none.
    private func read(
        _ content: Data, _ name: String, about: String, answers: [String: String] = [:], _ question: ColumnQuestion
    ) async throws -> ListDoor.Converted {
        let converted = try await converted(content, name, about: about, answers: answers)
        let file = converted.file
        let isKnown = { (try? Table(file, as: [question.names.callsColumns(of: door.kind)])) != nil }
        guard !door.reading.titles.isEmpty, !isKnown(), !question.isWorthAsking(about: file) else { return converted }
        return ListDoor.Converted(try file.titled(door.reading.titles))
    }

    private func table(_ list: ImportedList, _ visit: Visit) async throws -> Table {
        guard let table = try await tableAndQuestions(list, visit).0 else { throw Problem.notFound }
        return table
    }

    private func take(_ list: ImportedList, _ table: Table?, _ context: ListDoor.Context, in tx: borrowing Transaction) throws
        -> ListOutcome
    {
        if let table { return try door.take(table, context, tx, outbox) }
        guard let documents = door.documents else { throw Problem.notFound }
        return try documents.take(list.content, context, tx, outbox)
    }

    /// A document has no table.
    private func tableAndQuestions(_ list: ImportedList, _ visit: Visit) async throws -> (Table?, [ListQuestion]) {
        if list.isDocument { return (nil, []) }
        let question = try await question(visit)
        let read = try await read(list.content, list.fileName, about: list.about, answers: list.answers, question)
        return (try Table(read.file, as: [question.names.callsColumns(of: door.kind)]), read.questions)
    }

    /// Returns the stored result of loading a list, or the result of a dry run if it is not loaded yet.
    private func outcome(of list: ImportedList, _ table: Table?, _ visit: Visit) async throws -> ListOutcome {
        if let outcome = list.outcome { return outcome }
        let context = try context(list, visit, isPreview: true, RowsDone(of: table?.rows.count ?? 0, for: visit))
        return try await database.dryRun { [self] tx in
            try tx.allowTime(for: visit)
            return try take(list, table, context, in: tx)
        }
    }

    private func context(
        _ list: ImportedList, _ visit: Visit, isPreview: Bool, _ done: RowsDone
    ) throws -> ListDoor.Context {
        ListDoor.Context(
            school: try visit.uuid(endpoint.ownerParameter), viewer: visit.viewer, now: visit.now, about: list.about,
            isPreview: isPreview, done: done, answers: list.answers)
    }
}
