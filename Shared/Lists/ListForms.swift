import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Spreadsheet
import Tables
import Web

/// The handlers of a ``ListDoor``'s routes.
struct ListForms: Sendable {
    let door: ListDoor
    let database: Database
    let outbox: Outbox

    private func names(_ school: UUID) async throws -> ColumnNames { try await database.read { try ColumnNames.of(school, in: $0) } }

    private func question(_ school: UUID, _ names: ColumnNames) -> ColumnQuestion {
        ColumnQuestion(school: school, kinds: [.init(door.kind, door.words.title)], names: names)
    }

    private func choices(_ visit: Visit) async throws -> [ListDoor.Choice] {
        guard let about = door.about else { return [] }
        let school = try visit.uuid("school")
        let choices = try await database.read { try about.choices(school, $0) }
        return about.unchosen == nil ? choices : choices.map { ListDoor.Choice($0.value, visit.tr($0.title)) }
    }

    func start(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> BringListPage {
        let form = try await FormRenderer(for: visit, errors: errors)
        return try BringListPage(visit, door, try await choices(visit), form)
    }

    /// Stores an upload. A file that is no such list is refused at its field; unknown column titles lead to the question about columns.
    func bring(_ visit: Visit) async throws -> Answer {
        let (reader, inputs) = (try await visit.formReader(), ListInputs(door))
        let school = try visit.uuid("school")
        let offered = try await choices(visit).map(\.value)
        let chosen = inputs.about?.checked(.tr("Choose one.")) { value, _ in offered.contains(value) }
        var errors = FieldErrors()
        let about = chosen.flatMap { reader.read(door.about?.unchosen == nil ? $0 : $0.or(""), noting: &errors) } ?? ""
        let sent = try reader.read(inputs.file, besides: errors)
        let names = try await names(school)
        let file: TableFile
        do { file = try await read(sent.content, sent.name, school, names) } catch let refused as FileRefused {
            throw FieldErrors(inputs.file, visit.tr(refused.sentence))
        }
        var table: Table?
        do throws(FileRefused) { table = try Table(file, as: [names.callsColumns(of: door.kind)]) } catch {
            guard question(school, names).isWorthAsking(about: file) else { throw FieldErrors(inputs.file, visit.tr(error.sentence)) }
        }
        if let table, table.rows.isEmpty, table.damage.isEmpty {
            throw FieldErrors(inputs.file, visit.tr("Below the names of the columns there is nothing."))
        }
        // A file with columns in doubt is kept whole until they are answered for.
        let settled = table?.doubts.isEmpty == true ? table : nil
        let bare = door.reading.keepsOnlyKnown ? settled : nil
        let kept = FormFile(name: sent.name, content: bare == nil ? sent.content : Data())
        let (viewer, now, path) = (visit.viewer.personID, visit.now, door.path)
        let id = try await database.transaction { tx in
            let id = try BroughtList.keep(kept, at: path, school, about: about, by: viewer, now: now, in: tx)
            if let bare { try BroughtList.keepOnlyKnown(of: bare, as: id, in: tx) }
            return id
        }
        return .seeOther("\(door.address(of: school))/\(id.text)" + (settled == nil ? "/columns" : ""))
    }

    private func converted(_ content: Data, _ name: String) async throws -> TableFile {
        if let unpacking = door.reading.unpacking, let roster = try await OneRoster.read(content, name: name) {
            return try unpacking(roster)
        }
        let file = try await TableFile.read(content, name: name)
        return try door.reading.converting(file) ?? file
    }

    /// A file of a program that writes no names of columns gets them.
    private func read(_ content: Data, _ name: String, _ school: UUID, _ names: ColumnNames) async throws -> TableFile {
        let file = try await converted(content, name)
        let isKnown = { (try? Table(file, as: [names.callsColumns(of: door.kind)])) != nil }
        guard !door.reading.titles.isEmpty, !isKnown(), !question(school, names).isWorthAsking(about: file) else { return file }
        return try file.titled(door.reading.titles)
    }

    func read(_ visit: Visit) async throws -> BroughtList {
        let (id, school, path) = (try visit.uuid("list"), try visit.uuid("school"), door.path)
        guard let list = try await database.read({ try BroughtList.read(id, at: path, school, in: $0) }) else { throw Problem.notFound }
        return list
    }

    private func table(_ list: BroughtList, _ visit: Visit) async throws -> Table {
        let school = try visit.uuid("school")
        let names = try await names(school)
        do {
            return try Table(try await read(list.content, list.fileName, school, names), as: [names.callsColumns(of: door.kind)])
        } catch let refused as FileRefused {
            throw Problem(.unprocessableContent, "This list cannot be read", detail: visit.tr(refused.sentence))
        }
    }

    func page(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> BroughtListPage {
        let list = try await read(visit)
        let table = try await table(list, visit)
        let (loading, failure) = try await database.read { tx in
            (try LoadingNow.of(list.id, for: visit, in: tx), try LoadingNow.failure(of: list.id, in: tx))
        }
        var outcome = list.outcome
        if outcome == nil, loading == nil { outcome = try await tried(table, list, visit) }
        let about = try await choices(visit).first { $0.value == list.about }?.title
        return try BroughtListPage(
            visit, door, list, about: about, table, outcome ?? ListOutcome([], isNews: false, bad: []),
            loading: list.outcome == nil ? loading : nil, alarm: errors["form"] ?? (list.outcome == nil ? failure : nil))
    }

    /// The preview: applies the list in a transaction that is rolled back.
    private func tried(_ table: Table, _ list: BroughtList, _ visit: Visit) async throws -> ListOutcome {
        struct Tried: Error { let outcome: ListOutcome }
        let bringing = try bringing(list, visit, isLook: true)
        do {
            return try await database.transaction { [door, outbox] tx -> ListOutcome in
                throw Tried(outcome: try door.take(table, bringing, tx, outbox))
            }
        } catch let tried as Tried {
            return tried.outcome
        }
    }

    private func bringing(_ list: BroughtList, _ visit: Visit, isLook: Bool, _ done: RowsDone = RowsDone()) throws -> ListDoor.Bringing {
        ListDoor.Bringing(
            school: try visit.uuid("school"), viewer: visit.viewer, now: visit.now, about: list.about, isLook: isLook, done: done)
    }

    func load(_ visit: Visit) async throws -> Answer {
        /// Rolls back a list for which the page offers no button, if the request is sent anyway.
        struct NothingToLoad: Error {}
        let (list, school) = (try await read(visit), try visit.uuid("school"))
        let rows = try await table(list, visit).rows.count
        let failed = visit.tr("Something went wrong on our side. Nothing was loaded.")
        try await LongLoading(list.id, rows: rows, for: visit, database).run(failure: { _ in failed }) { [self] done in
            // Read again in its turn: a list that waits holds only its bytes.
            let table = try await table(list, visit)
            let bringing = try bringing(list, visit, isLook: false, done)
            do {
                try await database.transaction { tx in
                    try list.loadOnce(at: bringing.now, in: tx) {
                        let outcome = try door.take(table, bringing, tx, outbox)
                        guard outcome.isNews else { throw NothingToLoad() }
                        return outcome
                    }
                }
            } catch is NothingToLoad {
                return
            }
            await door.afterwards(database)
        }
        return .seeOther("\(door.address(of: school))/\(list.id.text)")
    }

    func refused(_ visit: Visit) async throws -> Answer {
        let list = try await read(visit)
        let table = try await table(list, visit)
        let outcome: ListOutcome
        if let known = list.outcome { outcome = known } else { outcome = try await tried(table, list, visit) }
        var why: [Int: [String]] = [:]
        for bad in BadCell.all(of: table, outcome.bad) {
            why[bad.line, default: []].append((bad.column.map { "\($0) «\(bad.value ?? "")»: " } ?? "") + visit.tr(bad.why))
        }
        return try file(RefusedRows.sheet(of: [table], why, fileName: list.fileName, visit), named: "not-loaded")
    }

    func example(_ visit: Visit) throws -> Answer {
        let sheet = Spreadsheet(
            name: visit.tr("Example"), heading: visit.tr("Put your own in the place of this row"),
            table: DataTable(
                columns: door.example.map { .init($0.title, width: 22) },
                rows: [TableRow(door.example.map { .text($0.value) })]))
        return try file(sheet, named: "example")
    }

    private func file(_ sheet: Spreadsheet, named name: String) throws -> Answer {
        .bytes(try sheet.xlsx(), type: Spreadsheet.type).with(.contentDisposition, "attachment; filename=\"\(name).xlsx\"")
    }

    func columns(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ColumnsPage {
        let (list, school) = (try await read(visit), try visit.uuid("school"))
        let file = try await converted(list.content, list.fileName)
        return try await question(school, try await names(school)).page(
            visit, about: file, at: "\(door.address(of: school))/\(list.id.text)", another: door.address(of: school),
            section: door.home(of: visit).section, wrong: errors)
    }

    func name(_ visit: Visit) async throws -> Answer {
        let (list, school) = (try await read(visit), try visit.uuid("school"))
        let file = try await converted(list.content, list.fileName)
        try await question(school, try await names(school)).take(visit, about: file, database)
        if door.reading.keepsOnlyKnown {
            let table = try await table(list, visit)
            try await database.transaction { try BroughtList.keepOnlyKnown(of: table, as: list.id, in: $0) }
        }
        return .seeOther("\(door.address(of: school))/\(list.id.text)")
    }
}
