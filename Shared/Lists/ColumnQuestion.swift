public import Foundation
public import Postgres
public import Tables
public import Web

/// The step of an import that asks the user what a file's columns mean, and stores the answer.
public struct ColumnQuestion: Sendable {
    public struct Kind: Sendable {
        public let table: TableKind
        /// The kind's title in English; the catalogue has the Russian.
        public let title: String
        /// The importer's doubts about how to read this file.
        let doubts: [Sentence]

        public init(_ table: TableKind, _ title: String, doubts: [Sentence] = []) {
            self.doubts = doubts
            self.table = table
            self.title = title
        }
    }

    /// The fields of the answer.
    public struct Fields: Inputs {
        /// Which kind of list it is; also a parameter of the question's page.
        public let kind = Input.line("kind", maximumLength: 100)
        /// What the column with this index means; empty for one that is not needed.
        let column = Input.line("column-{row}", maximumLength: 100).or("")
    }

    /// The form's fields, for declaring the question's routes.
    public static let inputs = Fields()

    let school: UUID
    /// Which kinds of list the page takes.
    let kinds: [Kind]
    let names: ColumnNames
    /// The name of the kind as which the file is read, where it can be read.
    let readAs: String?

    public init(school: UUID, kinds: [Kind], names: ColumnNames, readAs: String? = nil) {
        self.readAs = readAs
        self.school = school
        self.kinds = kinds
        self.names = names
    }

    /// Returns whether the file has a column title that none of the kinds of list recognizes.
    public func isWorthAsking(about file: TableFile) -> Bool {
        let unknown = kinds.compactMap { kind in
            FileColumns(of: file, as: names.callsColumns(of: kind.table)).map { Set($0.columns.filter { $0.meaning == nil }.map(\.title)) }
        }
        return unknown.dropFirst().reduce(unknown.first ?? []) { $0.intersection($1) }.isEmpty == false
    }

    /// Returns the page that asks about a file's columns.
    ///
    /// - Parameters:
    ///   - address: the URL of the question's page.
    ///   - another: the URL at which another file is uploaded.
    public func page(
        _ visit: Visit, about file: TableFile, at address: String, another: String, section: String, wrong: FieldErrors = FieldErrors()
    ) async throws -> ColumnsPage {
        let form = try await FormRenderer(for: visit, errors: wrong)
        guard let chosen = chosen(form.reader ?? visit.queryReader, file),
            let found = FileColumns(of: file, as: names.callsColumns(of: chosen.table))
        else { throw Problem.notFound }
        let meanings = chosen.table.columns.map { (value: $0.key, title: $0.title.prefix(1).uppercased() + $0.title.dropFirst()) }
        let doubts = found.doubts.map(\.sentence)
        return ColumnsPage(
            title: visit.tr("What stands in the columns?"), section: section, fileName: file.name, action: address,
            another: another,
            kinds: kinds.count < 2
                ? nil
                : LinkRow(
                    visit.tr("Which list is it?"),
                    kinds.map {
                        .init(visit.tr($0.title), "\(address)?kind=\($0.table.name)", isCurrent: $0.table.name == chosen.table.name)
                    }),
            kind: chosen.table.name,
            needed: found.missing.isEmpty ? nil : visit.tr("Not found yet: %@.", found.missing.map { "«\($0)»" }.joined(separator: ", ")),
            doubts: (doubts + chosen.doubts.filter { !doubts.contains($0) }).map { visit.tr($0) }, alarm: wrong["form"],
            columns: found.columns.enumerated().map { index, column in
                form.field(
                    Self.inputs.column.row(index), column.meaning, among: meanings, blank: visit.tr("not needed"), label: column.title,
                    hint: column.examples.isEmpty ? nil : column.examples.joined(separator: " · "))
            })
    }

    /// Validates and stores the user's answer about the columns.
    ///
    /// - Throws: `FieldErrors` when the file still cannot be read with it.
    public func take(_ visit: Visit, about file: TableFile, _ database: Database) async throws {
        let reader = try await visit.formReader()
        guard let chosen = chosen(reader, file), let found = FileColumns(of: file, as: chosen.table) else { throw Problem.badRequest }
        var errors = FieldErrors()
        var places: [String: String] = [:]
        var said: [String: String] = [:]
        let asked = FileColumns(of: file, as: names.callsColumns(of: chosen.table))?.doubts ?? []
        let doubted = Set((found.doubts + asked).flatMap(\.titles))
        for (index, column) in found.columns.enumerated() {
            let input = Self.inputs.column.row(index).checked(.tr("Choose one.")) { key, _ in chosen.table.column(key) != nil }
            guard let key = reader.read(input, noting: &errors) else { continue }
            if let other = places[key] { errors[input] = visit.tr("The column «%@» says this already.", other) }
            if !key.isEmpty { places[key] = column.title }
            if key != column.meaning ?? "" || doubted.contains(column.title) { said[column.title] = key }
        }
        let missing = FileColumns(of: file, as: chosen.table.calling(said))?.missing ?? chosen.table.missing(Set(places.keys))
        if !missing.isEmpty {
            errors["form"] = visit.tr("Columns are missing: %@.", missing.map { "«\($0)»" }.joined(separator: ", "))
        }
        try errors.throwIfAny()
        do throws(FileRefused) { _ = try Table(file, as: [chosen.table.calling(said)]) } catch {
            throw FieldErrors(["form": visit.tr(error.sentence)])
        }
        let answer = ColumnAnswer(kind: chosen.table, titles: found.columns.map(\.title), names: said)
        try await database.transaction { [school, names] in try names.remember(answer, of: school, in: $0) }
    }

    /// Returns the kind that the user chose, else the one the file is read as, else the one with most known columns.
    private func chosen(_ reader: FormReader, _ file: TableFile) -> Kind? {
        if reader.has(Self.inputs.kind) { return kinds.first { $0.table.name == reader[Self.inputs.kind] } }
        if let read = kinds.first(where: { $0.table.name == readAs }) { return read }
        let known = kinds.map { kind in
            FileColumns(of: file, as: names.callsColumns(of: kind.table))?.columns.count { $0.meaning != nil } ?? 0
        }
        return zip(kinds, known).max { $0.1 < $1.1 }?.0
    }
}
