import Directory
import Foundation
import HTTPTypes
import Kernel
import Lists
import Postgres
import Tables
import Web

/// Imports a cyclic menu or a day's menu from a file: through a preview, or in one step for programs.
struct MenuFileForms {
    static let path = "/canteen/kitchen/cycle-lists"
    let database: Database

    /// The day and the ration chosen in the upload form.
    private struct Target {
        let day: Day
        let ration: String

        /// The day and the ration as one string, stored with the uploaded file.
        var text: String { "\(day.iso) \(ration)" }

        var page: String { Routes.address("/canteen/kitchen/day", query: ["day": day]) }
        /// The address of the form for uploading another file.
        var upload: String { page + "#from-file" }

        init(day: Day, ration: String) { (self.day, self.ration) = (day, ration) }

        init(_ list: ImportedList) throws {
            guard let day = Day(String(list.about.prefix(10))) else { throw Problem.notFound }
            self.init(day: day, ration: String(list.about.unicodeScalars.dropFirst(11)))
        }
    }

    /// A file that waits for its preview, or has been loaded.
    private struct Kept {
        let list: ImportedList
        let target: Target
        let source: TableFile
        let file: MenuFile
        let question: ColumnQuestion
    }

    private static func school(_ visit: Visit, in tx: borrowing Transaction) throws -> UUID { try MenuOwner(of: visit).id(visit, in: tx) }

    /// Returns the page that a preview leads back to, and the address of the form for uploading another file.
    private static func origin(of target: Target, _ visit: Visit) -> (title: String, page: String, upload: String) {
        let owner: MenuOwner = MenuOwner(of: visit)
        guard owner != .kitchen else { return (visit.tr("Menu of the day"), target.page, target.upload) }
        return (visit.tr("Cyclic menu"), owner.cycle(of: target.ration), owner.links(visit).upload)
    }

    /// A caterer has no drafts, so a day's menu has no place with him.
    private static func checked(_ file: MenuFile, _ visit: Visit) throws(FileRefused) -> MenuFile {
        guard case .day = file.days, MenuOwner(of: visit) != .kitchen else { return file }
        throw FileRefused(Sentence("This is the menu of one day. Load a cyclic menu here."))
    }

    private func sent(_ visit: Visit) async throws -> (upload: FormFile, file: MenuFile, target: Target) {
        let reader = try await visit.formReader()
        let inputs = DraftForm.upload
        let (typed, upload) = try reader.read(inputs.ration, inputs.list)
        // Two spellings of a caterer's ration would become one at a school.
        let caterer: UUID? = MenuOwner(of: visit).caterer
        let ration: String = try await database.read { tx in
            guard let caterer else { return typed }
            return try CyclicMenu.of(caterer, in: tx).ration(named: typed)
        }
        let names = try await database.read { try ColumnNames.of(Self.school(visit, in: $0), in: $0) }
        let file: MenuFile
        do {
            let source: TableFile = try await TableFile.read(upload.content, name: upload.name)
            file = try await Self.checked(MenuFile.read(source, ration: ration, names: names), visit)
        } catch let refused as FileRefused {
            throw FieldErrors(inputs.list, visit.tr(refused.sentence))
        }
        guard file.canBeStored || !file.bad.isEmpty else { throw FieldErrors(inputs.list, visit.tr("The list is empty.")) }
        let day: Day? = caterer == nil ? reader[inputs.day] : nil
        return (upload, file, Target(day: day ?? visit.today + 1, ration: ration))
    }

    private func keep(_ upload: FormFile, _ target: Target, _ visit: Visit, in tx: borrowing Transaction) throws -> UUID {
        try ImportedList.keep(
            upload, at: Self.path, Self.school(visit, in: tx), about: target.text, by: visit.viewer.personID, now: visit.now,
            isLong: visit.isAboutLongList, in: tx)
    }

    private func store(_ file: MenuFile, as id: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        let school = try Self.school(visit, in: tx)
        guard let list = try ImportedList.read(id, at: Self.path, school, in: tx) else { throw Problem.notFound }
        let day = try Target(list).day
        try list.loadOnce(at: visit.now, in: tx) {
            try file.store(school, on: day, by: visit.viewer.personID, in: tx, at: visit.now)
            return file.outcome(for: day)
        }
    }

    /// Imports a file without a preview and redirects to the day's page, which lists what was not used.
    func load(_ visit: Visit) async throws -> Answer {
        let (upload, file, target) = try await sent(visit)
        if !file.canBeStored, let bad = file.bad.first {
            let words = [visit.tr("Line %@ cannot be read. Nothing was changed.", bad.line), visit.tr(bad.why)]
            throw FieldErrors(DraftForm.upload.list, words.joined(separator: " "))
        }
        let id = try await database.transaction { tx in
            let id = try keep(upload, target, visit, in: tx)
            try store(file, as: id, visit, in: tx)
            return id
        }
        let named = file.account.isEmpty && file.bad.isEmpty && file.date ?? target.day == target.day ? nil : id.text
        let day = file.isList ? nil : target.day
        return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day, "saved": day == nil ? nil : "1", "list": named]))
    }

    /// Stores an upload and redirects to its preview, or first to the question about ambiguous columns.
    func bring(_ visit: Visit) async throws -> Answer {
        let (upload, file, target) = try await sent(visit)
        let id = try await database.transaction { try keep(upload, target, visit, in: $0) }
        return .seeOther(MenuOwner(of: visit).list(id) + (file.doubts.isEmpty ? "" : "/columns"))
    }

    private func kept(_ visit: Visit) async throws -> Kept {
        let id = try visit.uuid("list")
        let (school, list, names) = try await database.read { tx in
            let school = try Self.school(visit, in: tx)
            return (school, try ImportedList.read(id, at: Self.path, school, in: tx), try ColumnNames.of(school, in: tx))
        }
        guard let list else { throw Problem.notFound }
        let target = try Target(list)
        do {
            let source = try await TableFile.read(list.content, name: list.fileName)
            let file = try await Self.checked(MenuFile.read(source, ration: target.ration, names: names), visit)
            let question = ColumnQuestion(school: school, kinds: [file.question], names: names)
            return Kept(list: list, target: target, source: source, file: file, question: question)
        } catch let refused as FileRefused {
            throw Problem(.unprocessableContent, "This list cannot be read", detail: visit.tr(refused.sentence))
        }
    }

    func page(_ visit: Visit) async throws -> ImportedListPage {
        let kept = try await kept(visit)
        let list = kept.list
        let target = kept.target
        let about =
            switch kept.file.days {
            case .cycle: visit.tr("Replaces the cyclic menu of «%@»", target.ration)
            case .day: visit.tr("Replaces the meals of «%@» in the draft of %@", target.ration, visit.format.date(target.day))
            }
        let owner: MenuOwner = MenuOwner(of: visit)
        let origin: (title: String, page: String, upload: String) = Self.origin(of: target, visit)
        return ImportedListPage(
            visit, list, list.outcome ?? kept.file.outcome(for: target.day) { CyclicMenu.title(of: $0, visit) }, about: about,
            links: .init(section: owner.section, back: (origin.title, origin.page), another: origin.upload, action: owner.list(list.id)))
    }

    func take(_ visit: Visit) async throws -> Answer {
        let kept = try await kept(visit)
        if kept.file.canBeStored { try await database.transaction { try store(kept.file, as: kept.list.id, visit, in: $0) } }
        return .seeOther(MenuOwner(of: visit).list(kept.list.id))
    }

    func columns(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ColumnsPage {
        let kept = try await kept(visit)
        let owner: MenuOwner = MenuOwner(of: visit)
        return try await kept.question.page(
            visit, about: kept.source, at: owner.list(kept.list.id) + "/columns", another: Self.origin(of: kept.target, visit).upload,
            section: owner.section, wrong: errors)
    }

    /// Saves the user's answers about what the file's columns mean.
    func name(_ visit: Visit) async throws -> Answer {
        let kept = try await kept(visit)
        try await kept.question.take(visit, about: kept.source, database)
        return .seeOther(MenuOwner(of: visit).list(kept.list.id))
    }
}

/// The report, on the day's page, of what an import without a preview has left out.
struct LoadedMenuFile: Encodable, Sendable {
    let remarks: [String]
    /// The refused rows, each with its reason.
    let refused: [String]
    let account: AccountView
    let address: String

    init?(_ id: UUID, of school: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws {
        guard let outcome = try ImportedList.read(id, at: MenuFileForms.path, school, in: transaction)?.outcome else { return nil }
        remarks = (outcome.remarks ?? []).map { visit.tr($0) }
        refused = outcome.bad.map { "\(visit.tr(Sentence("Row %@", "\($0.line)"))): \(visit.tr($0.why))" }
        account = AccountView(outcome.account ?? CellAccount(), visit)
        address = MenuOwner.kitchen.list(id)
    }
}
