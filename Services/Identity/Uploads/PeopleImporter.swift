import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Spreadsheet
import Tables
import Web

/// Imports lists of people and ZIPs of OneRoster. Its preview also shows who would leave.
struct PeopleImporter: TableImporter {
    typealias Outcome = ImportRoster.Report

    let database: Database
    let outbox: Outbox

    var endpoint: ImportEndpoint {
        var endpoint = ImportEndpoint("/identity/schools/{school}/lists", parameter: "upload", .managePeople, file: UploadInputs.file)
        endpoint.query = UploadInputs.ofNewcomers
        endpoint.uploadInputs = UploadInputs.file.and(SchoolInZip.input, UploadInputs.ofNewcomers.inQuery)
        endpoint.loadInputs = UploadInputs.loading
        return endpoint
    }

    func uploadPage(_ visit: Visit, errors: FieldErrors) async throws -> ListsPage {
        let school: (id: UUID, name: String) = try await school(visit)
        let reader: Appointment = try await database.read { try Appointment.of(visit.viewer.personID, at: school.id, about: nil, in: $0) }
        var page = try await ListsPage(
            visit, school: school, givesRoles: !reader.roles.isEmpty, form: FormRenderer(for: visit, errors: errors))
        page.zipSchool = try await SchoolInZip.field(beside: UploadInputs.file, visit, errors: errors)
        return page
    }

    func receive(_ visit: Visit) async throws -> ReceivedFile {
        let reader: FormReader = try await visit.formReader()
        let sent = try reader.read(UploadInputs.file)
        if visit.isAsked(UploadInputs.ofNewcomers), try await Self.isOneRoster(sent) {
            throw FieldErrors(
                UploadInputs.file,
                visit.tr("A ZIP of OneRoster enters its people at once, so it goes to «People» → «Load lists».") + " "
                    + visit.tr("Here bring a table of the newcomers."))
        }
        let chosen: String = SchoolInZip.about(in: reader)
        let zip: OneRoster? = try await SchoolInZip.asking(of: sent, about: chosen, visit) {
            try await OneRoster.read(sent.content, name: sent.name, school: SchoolInZip.id(in: chosen))
        }
        if let zip {
            guard !zip.rows(.users).isEmpty else { throw FileRefused.noRows }
            return ReceivedFile(sent, about: chosen)
        }
        let names = try await columnNames(visit)
        let file = try await TableFile.read(sent.content, name: sent.name)
        let school = try visit.uuid("school")
        var roster: Roster?
        do throws(FileRefused) { roster = try Roster(file, as: ListUpload.kinds, names: names) } catch {
            // Where only its titles are strange, they are asked about.
            guard !error.isTooLarge, Self.question(school, names, about: file).isWorthAsking(about: file) else {
                throw error
            }
        }
        if let roster, roster.tables.allSatisfy({ $0.rows.isEmpty && $0.damage.isEmpty }) { throw FileRefused.noRows }
        let about = visit.isAsked(UploadInputs.ofNewcomers) ? ListUpload.ofNewcomers : ""
        return ReceivedFile(sent, about: about, asksForColumns: roster?.hasDoubts ?? true)
    }

    func columns(of upload: ListUpload, _ visit: Visit) async throws -> ColumnChoice {
        let school = try visit.uuid("school")
        let file = try await TableFile.read(upload.content, name: upload.fileName)
        return ColumnChoice(
            Self.question(school, try await columnNames(visit), about: file), about: file, section: "people",
            another: ListsPage.address(at: school, ofNewcomers: upload.isOfNewcomers))
    }

    func preview(of upload: ListUpload, _ visit: Visit, errors: FieldErrors) async throws -> ListPage {
        let roster = try await roster(upload, visit)
        let progress = try await progress(of: upload, visit)
        var tried: TriedList?
        if upload.outcome == nil, progress.loading == nil { tried = try await self.tried(upload, roster, visit) }
        let school: (id: UUID, name: String) = try await school(visit)
        let form = try await FormRenderer(for: visit, errors: errors)
        var page = ListPage(
            visit, school: school, upload, roster, tried: tried, loading: progress.loading, alarm: progress.failure,
            form: form)
        if let tried {
            let address: String = Routes.address(
                "/identity/schools/{school}/lists/{upload}/missing", school.id, upload.id)
            // A refused form that loads the list has none of these fields, and would show them empty.
            let isOwn: Bool = form.reader.map(MissingCells.isAnswered) ?? false
            page.missing = MissingCells(in: roster, refusing: tried.report.badLines)
                .question(sentTo: address, isOwn ? form : FormRenderer(for: visit, typed: nil), visit)
        }
        if !roster.pupils.isEmpty, !upload.isOfNewcomers {
            page.further = try await FurtherImports(after: upload, of: school.id, visit, database)
        }
        return page
    }

    func load(_ upload: ListUpload, _ visit: Visit) async throws -> Answer {
        if upload.isOfNewcomers { return try await loadNewcomers(upload, visit) }
        let rows = try await roster(upload, visit).tables.map(\.rows.count).reduce(0, +)
        let reader = try await visit.formReader()
        let inputs = UploadInputs.loading
        let school = try visit.uuid("school")
        let isComplete = reader[inputs.isComplete] ?? false
        let scope = ImportScope(
            school: school, by: visit.viewer.personID, renumbers: reader[inputs.renumbers] ?? false,
            trustsNumbers: reader[inputs.trustsNumbers] ?? false)
        let leaving = isComplete ? reader[inputs.leaving] : nil
        let explain: @Sendable (any Error) -> String? = { ($0 as? FieldErrors)?[inputs.leaving] }
        return try await loadInBackground(upload, rows: rows, visit, explain: explain) { done in
            let list = ImportRoster(roster: try await roster(upload, visit), isComplete: isComplete, scope: scope)
            let command = TakeList(school: school, list: list, leaving: leaving)
            do {
                try await database.transaction { tx in
                    try tx.allowTime(for: visit)
                    try upload.loadOnce(at: visit.now, in: tx) { try command.run(in: tx, outbox) { done.add($0) } }
                }
            } catch TakeList.Refused.confirm(let count) {
                throw FieldErrors(
                    inputs.leaving,
                    visit.tr(
                        "By this list %@ pupils would leave. Write this number, or say that the list is not complete.",
                        count))
            }
        }
    }

    func refusedRows(of upload: ListUpload, _ visit: Visit) async throws -> Spreadsheet {
        let roster = try await roster(upload, visit)
        let report = if let report = upload.outcome { report } else { try await tried(upload, roster, visit).report }
        let why = Dictionary(grouping: report.badLines, by: \.line).mapValues { $0.map { visit.tr($0) } }
        return RefusedRows.sheet(of: roster.tables, why, fileName: upload.fileName, visit)
    }

    /// Stores what the unknown posts of an upload mean, and leads back to its preview.
    func choosePosts(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let upload: ListUpload = try await upload(namedBy: visit)
        let reader: FormReader = try await visit.formReader()
        // A file whose columns are not chosen yet has no posts, and its preview leads to that question.
        if upload.outcome == nil, let roster: Roster = try await readableRoster(upload, visit) {
            let posts = UnknownPosts(in: roster, at: school)
            try await database.transaction { try posts.store(reader, in: $0) }
        }
        return .seeOther(endpoint.address(of: upload.id, at: school))
    }

    /// Stores which word of an upload's unclear names is the surname, and leads back to its preview.
    func orderNames(_ visit: Visit) async throws -> Answer {
        let upload: ListUpload = try await upload(namedBy: visit)
        let reader: FormReader = try await visit.formReader()
        if let roster: Roster = try await readableRoster(upload, visit) {
            try await database.transaction { try UnclearNames(in: roster, of: upload.id).store(reader, in: $0) }
        }
        return .seeOther(endpoint.address(of: upload.id, at: try visit.uuid("school")))
    }

    /// Stores the classes, birth dates and sexes that were typed for an upload, and leads back to its preview.
    func complete(_ visit: Visit) async throws -> Answer {
        let upload: ListUpload = try await upload(namedBy: visit)
        let reader: FormReader = try await visit.formReader()
        if let roster: Roster = try await readableRoster(upload, visit) {
            try await database.transaction { try MissingCells.store(reader, for: upload.id, roster, visit, in: $0) }
        }
        return .seeOther(endpoint.address(of: upload.id, at: try visit.uuid("school")))
    }

    /// Returns the upload that the path names, if it is this school's.
    func upload(namedBy visit: Visit) async throws -> ListUpload {
        let id: UUID = try visit.uuid("upload")
        let owner: ImportOwner = try await owner(visit)
        guard let upload: ListUpload = try await database.read({ try find(id, of: owner, in: $0) }) else {
            throw Problem.notFound
        }
        return upload
    }

    private static func isOneRoster(_ sent: FormFile) async throws -> Bool {
        // A ZIP of several schools cannot be read before one is chosen.
        if let schools = try? await OneRoster.schools(in: sent.content), schools.count > 1 { return true }
        return try await OneRoster.read(sent.content, name: sent.name) != nil
    }

    private func readableRoster(_ upload: ListUpload, _ visit: Visit) async throws -> Roster? {
        do { return try await roster(upload, visit) } catch is FileRefused { return nil }
    }

    private func loadNewcomers(_ upload: ListUpload, _ visit: Visit) async throws -> Answer {
        let trustsNumbers = try await visit.formReader()[UploadInputs.loading.trustsNumbers] ?? false
        let list = try newcomers(await roster(upload, visit), trustsNumbers: trustsNumbers, visit)
        do {
            try await database.transaction { tx in
                try upload.loadOnce(at: visit.now, in: tx) { try list.run(in: tx, outbox).report }
            }
        } catch let refused as YearRefused {
            throw Problem(refused, visit)
        }
        return .seeOther(endpoint.address(of: upload.id, at: list.school))
    }

    private func newcomers(_ roster: Roster, trustsNumbers: Bool, _ visit: Visit) throws -> ExpectNewcomers {
        ExpectNewcomers(
            roster: roster, school: try visit.uuid("school"), by: visit.viewer.personID, today: visit.today,
            now: visit.now, trustsNumbers: trustsNumbers)
    }

    private func tried(_ upload: ListUpload, _ roster: Roster, _ visit: Visit) async throws -> TriedList {
        guard upload.isOfNewcomers else {
            let school = try visit.uuid("school")
            var list = ImportRoster(roster: roster, scope: ImportScope(school: school, by: visit.viewer.personID))
            let done: RowsDone = RowsDone(of: roster.tables.map(\.rows.count).reduce(0, +), for: visit)
            list.counted = { done.add($0) }
            return try await TriedList.run(list, of: school, for: visit, database, outbox)
        }
        do {
            return try await newcomers(roster, trustsNumbers: false, visit).tried(database, outbox)
        } catch let refused as YearRefused {
            throw Problem(refused, visit)
        }
    }

    /// Parses an upload, using the school's column choices or, for OneRoster, its stored people.
    private func roster(_ upload: ListUpload, _ visit: Visit) async throws -> Roster {
        let typed: [Int: TypedCells] = try await database.read { try MissingCells.typed(for: upload.id, in: $0) }
        let chosen: String = SchoolInZip.id(in: upload.about)
        if let zip = try await OneRoster.read(upload.content, name: upload.fileName, school: chosen) {
            let school = try visit.uuid("school")
            let known = try await database.read { try KnownPeople(of: school, in: $0) }
            return try Roster(zip, known: known, today: visit.today, typed: typed)
        }
        let file = try await TableFile.read(upload.content, name: upload.fileName)
        let school: UUID = try visit.uuid("school")
        let posts: [String: Role] = try await database.read { try UnknownPosts.chosen(at: school, in: $0) }
        let orders: [String: WrittenName.Order] = try await database.read {
            try UnclearNames.answers(for: upload.id, in: $0)
        }
        return try Roster(
            file, as: ListUpload.kinds, names: await columnNames(visit), posts: posts, typed: typed, nameOrders: orders)
    }

    private static func question(_ school: UUID, _ names: ColumnNames, about file: TableFile) -> ColumnQuestion {
        let family = FamilyColumns(file, names: names)
        let read = try? Roster(file, as: ListUpload.kinds, names: names)
        let kinds = ListUpload.kinds.map { kind -> ColumnQuestion.Kind in
            if kind == .pupils, read?.isClassList == true { return .init(RosterKind.classList, kind.title) }
            guard kind == .families, let family else { return .init(kind.table, kind.title) }
            return .init(family.unanswered, kind.title, doubts: family.doubts)
        }
        return ColumnQuestion(school: school, kinds: kinds, names: names, readAs: read?.tables.first?.kind.name)
    }

    private func school(_ visit: Visit) async throws -> (id: UUID, name: String) {
        let id = try visit.uuid("school")
        let name = try await database.read { try $0.first("select name from school where id = \(id)", as: String.self) }
        guard let name else { throw Problem.notFound }
        return (id, name)
    }
}
