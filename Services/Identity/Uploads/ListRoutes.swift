import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Lists
import Postgres
import Spreadsheet
import Tables
import Web

/// The routes that upload, preview and load lists of people. Refused rows come back as a file.
struct ListRoutes: Sendable {
    let cabinet: Cabinet
    let pages: Pages

    func add(to book: inout RouteBook) {
        let school = RouteSubject.school(parameter: "school")
        book.page("/identity/schools/{school}/lists", .managePeople, about: school, inputs: UploadInputs.ofNewcomers) {
            try await newPage($0)
        }
        book.form(
            "/identity/schools/{school}/lists", .managePeople, about: school, most: 10 << 20, inputs: UploadInputs.file,
            again: { try await newPage($0, errors: $1) }
        ) { try await bring($0) }
        book.page("/identity/schools/{school}/lists/{upload}", .managePeople, about: school) { try await page($0) }
        book.form(
            "/identity/schools/{school}/lists/{upload}", .managePeople, about: school, inputs: UploadInputs.loading,
            again: { try await page($0, errors: $1) }
        ) { try await take($0) }
        let list = "/identity/schools/{school}/lists/{upload}"
        book.page(list + "/columns", .managePeople, about: school, inputs: ColumnQuestion.inputs.kind) { try await columns($0) }
        book.form(
            list + "/columns", .managePeople, about: school, inputs: ColumnQuestion.inputs, again: { try await columns($0, errors: $1) }
        ) { try await name($0) }
        book.live(list + "/loading", .managePeople, about: school) { visit in
            let (_, upload) = try await upload(visit)
            return LoadingNow.live(upload.id, for: visit, cabinet.database, pages)
        }
        book.file("/identity/schools/{school}/lists/{upload}/refused", .managePeople, about: school, holding: .refusedRows) {
            try await refused($0)
        }
        book.markHeavy(from: "/identity/schools/{school}/lists")
        for kind in ExampleList.kinds {
            book.file("/identity/schools/{school}/list-examples/\(kind.rawValue)", .managePeople, about: school, holding: .noNames) {
                visit in
                Self.file(try ExampleList.sheet(kind, visit).xlsx(), named: kind.rawValue)
            }
        }
    }

    private static func file(_ content: Data, named name: String) -> Answer {
        .bytes(content, type: Spreadsheet.type).with(.contentDisposition, "attachment; filename=\"\(name).xlsx\"")
    }

    private func newPage(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ListsPage {
        let id = try visit.uuid("school")
        let name = try await cabinet.database.read { try $0.first("select name from school where id = \(id)", as: String.self) }
        guard let name else { throw Problem.notFound }
        return ListsPage(visit, school: (id, name), errors: errors)
    }

    /// Stores an upload. It is parsed at once, so that a file that is no list is refused at its field.
    private func bring(_ visit: Visit) async throws -> Answer {
        let input = UploadInputs.file
        let file = try await visit.formReader().read(input)
        let (school, viewer, now) = (try visit.uuid("school"), visit.viewer.personID, visit.now)
        let names = try await cabinet.database.read { try ColumnNames.of(school, in: $0) }
        let table: TableFile
        do {
            if let zip = try await OneRoster.read(file.content, name: file.name) {
                guard !zip.rows(.users).isEmpty else { throw FileRefused(Sentence("Below the names of the columns there is nothing.")) }
                let id = try await cabinet.database.transaction { try ListUpload.keep(file, at: school, by: viewer, now: now, in: $0) }
                return .seeOther(Routes.address("/identity/schools/{school}/lists/{upload}", school, id))
            }
            table = try await TableFile.read(file.content, name: file.name)
        } catch let refused as FileRefused {
            throw FieldErrors(input, visit.tr(refused.sentence))
        }
        var roster: Roster?
        do throws(FileRefused) { roster = try Roster(table, as: ListUpload.kinds, names: names) } catch {
            // Where only its titles are strange, they are asked about.
            guard !error.isTooLarge, Self.question(school, names, about: table).isWorthAsking(about: table) else {
                throw FieldErrors(input, visit.tr(error.sentence))
            }
        }
        if let roster, !roster.tables.contains(where: { !$0.rows.isEmpty || !$0.damage.isEmpty }) {
            throw FieldErrors(input, visit.tr("Below the names of the columns there is nothing."))
        }
        let isOfNewcomers = visit.isAsked(UploadInputs.ofNewcomers)
        let id = try await cabinet.database.transaction {
            try ListUpload.keep(file, at: school, by: viewer, now: now, isOfNewcomers: isOfNewcomers, in: $0)
        }
        if roster?.hasDoubts ?? true { return .seeOther(Routes.address("/identity/schools/{school}/lists/{upload}/columns", school, id)) }
        return .seeOther(Routes.address("/identity/schools/{school}/lists/{upload}", school, id))
    }

    private static func question(_ school: UUID, _ names: ColumnNames, about file: TableFile) -> ColumnQuestion {
        let family = FamilyColumns(file, names: names)
        let kinds = ListUpload.kinds.map { kind -> ColumnQuestion.Kind in
            guard kind == .families, let family else { return .init(kind.table, kind.title) }
            return .init(family.unanswered, kind.title, doubts: family.doubts)
        }
        let read = try? Roster(file, as: ListUpload.kinds, names: names)
        return ColumnQuestion(school: school, kinds: kinds, names: names, readAs: read?.tables.first?.kind.name)
    }

    private func columns(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ColumnsPage {
        let (school, upload) = try await upload(visit)
        let names = try await cabinet.database.read { try ColumnNames.of(school.id, in: $0) }
        let file = try await upload.fileWithColumns()
        return try await Self.question(school.id, names, about: file).page(
            visit, about: file, at: Routes.address("/identity/schools/{school}/lists/{upload}", school.id, upload.id),
            another: ListsPage.address(at: school.id, ofNewcomers: upload.isOfNewcomers), section: "people", wrong: errors)
    }

    private func name(_ visit: Visit) async throws -> Answer {
        let (school, upload) = try await upload(visit)
        let names = try await cabinet.database.read { try ColumnNames.of(school.id, in: $0) }
        let file = try await upload.fileWithColumns()
        try await Self.question(school.id, names, about: file).take(visit, about: file, cabinet.database)
        return .seeOther(Routes.address("/identity/schools/{school}/lists/{upload}", school.id, upload.id))
    }

    private func upload(_ visit: Visit) async throws -> (school: (id: UUID, name: String), upload: ListUpload) {
        let (school, id) = (try visit.uuid("school"), try visit.uuid("upload"))
        let found = try await cabinet.database.read { transaction -> (String, ListUpload)? in
            guard let name = try transaction.first("select name from school where id = \(school)", as: String.self),
                let upload = try ListUpload.read(id, at: school, in: transaction)
            else { return nil }
            return (name, upload)
        }
        guard let (name, upload) = found else { throw Problem.notFound }
        return ((school, name), upload)
    }

    private func read(_ visit: Visit) async throws -> (school: (id: UUID, name: String), upload: ListUpload, roster: Roster) {
        let (school, upload) = try await upload(visit)
        do { return (school, upload, try await upload.roster(of: school.id, today: visit.today, cabinet.database)) } catch let refused
            as FileRefused
        {
            throw Problem(.unprocessableContent, "This list cannot be read", detail: visit.tr(refused.sentence))
        }
    }

    private func page(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ListPage {
        let (school, upload, roster) = try await read(visit)
        let (loading, failure) = try await cabinet.database.read { tx in
            (try LoadingNow.of(upload.id, for: visit, in: tx), try LoadingNow.failure(of: upload.id, in: tx))
        }
        var tried: TriedList?
        if upload.report == nil, loading == nil { tried = try await self.tried(upload, roster, at: school.id, visit) }
        return ListPage(
            visit, school: school, upload, roster, tried: tried, loading: upload.report == nil ? loading : nil,
            alarm: upload.report == nil ? failure : nil, form: try await FormRenderer(for: visit, errors: errors))
    }

    private func tried(_ upload: ListUpload, _ roster: Roster, at school: UUID, _ visit: Visit) async throws -> TriedList {
        guard upload.isOfNewcomers else {
            let list = ImportRoster(roster: roster, scope: ImportScope(school: school, by: visit.viewer.personID))
            return try await TriedList.run(list, of: school, cabinet.database, cabinet.outbox)
        }
        let list = ExpectNewcomers(roster: roster, school: school, by: visit.viewer.personID, today: visit.today, now: visit.now)
        do { return try await list.tried(cabinet.database, cabinet.outbox) } catch let refused as YearRefused {
            throw Problem(refused, visit)
        }
    }

    private func expect(_ upload: ListUpload, _ roster: Roster, at school: UUID, _ visit: Visit) async throws -> Answer {
        let list = ExpectNewcomers(
            roster: roster, school: school, by: visit.viewer.personID, today: visit.today, now: visit.now,
            trustsNumbers: try await visit.formReader()[UploadInputs.loading.trustsNumbers] ?? false)
        let outbox = cabinet.outbox
        do { try await cabinet.database.transaction { try list.take(upload.id, in: $0, outbox) } } catch let refused as YearRefused {
            throw Problem(refused, visit)
        }
        return .seeOther(Routes.address("/identity/schools/{school}/lists/{upload}", school, upload.id))
    }

    private func take(_ visit: Visit) async throws -> Answer {
        let (school, upload) = try await upload(visit)
        if upload.isOfNewcomers { return try await expect(upload, read(visit).roster, at: school.id, visit) }
        let rows = try await read(visit).roster.tables.map(\.rows.count).reduce(0, +)
        let (reader, inputs) = (try await visit.formReader(), UploadInputs.loading)
        let isComplete = reader[inputs.isComplete] ?? false
        let scope = ImportScope(
            school: school.id, by: visit.viewer.personID, renumbers: reader[inputs.renumbers] ?? false,
            trustsNumbers: reader[inputs.trustsNumbers] ?? false)
        let leaving = isComplete ? reader[inputs.leaving] : nil
        let (database, outbox) = (cabinet.database, cabinet.outbox)
        let failed = visit.tr("Something went wrong on our side. Nothing was loaded.")
        let loading = LongLoading(upload.id, rows: rows, for: visit, database)
        try await loading.run(failure: { ($0 as? FieldErrors)?[inputs.leaving] ?? failed }) { done in
            // Read again in its turn: a list that waits holds only its bytes.
            let list = ImportRoster(roster: try await read(visit).roster, isComplete: isComplete, scope: scope)
            let command = TakeList(upload: upload.id, school: school.id, list: list, leaving: leaving, now: visit.now)
            do {
                try await database.transaction { try command.run(in: $0, outbox) { done.add($0) } }
            } catch TakeList.Refused.confirm(let count) {
                throw FieldErrors(
                    inputs.leaving,
                    visit.tr("By this list %@ pupils would leave. Write this number, or say that the list is not complete.", count))
            }
        }
        return .seeOther(Routes.address("/identity/schools/{school}/lists/{upload}", school.id, upload.id))
    }

    private func refused(_ visit: Visit) async throws -> Answer {
        let (school, upload, roster) = try await read(visit)
        let bad: [BadLine]
        if let report = upload.report {
            bad = report.badLines
        } else {
            bad = try await tried(upload, roster, at: school.id, visit).report.badLines
        }
        let why = Dictionary(grouping: bad, by: \.line).mapValues { $0.map { visit.tr($0) } }
        return Self.file(try RefusedRows.sheet(of: roster.tables, why, fileName: upload.fileName, visit).xlsx(), named: "not-loaded")
    }
}
