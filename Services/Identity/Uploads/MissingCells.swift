import Events
import Foundation
import Kernel
import Postgres
import Tables
import Web

/// The pupils' rows that lack a birth date, a sex or, in a ZIP of OneRoster, a class.
///
/// The preview asks for them, and the answers stay with the upload.
struct MissingCells: Sendable {
    struct Fields: Inputs {
        let birthDate: Input<Day?> = Input.day("born-{row}", .tr("Born")).optional
        let gender: Input<Gender?> = Input<Gender>.choice("gender-{row}", .tr("Gender"), of: [.female, .male]).optional
        let className: Input<ClassName?> = Input.className("class-{row}", .tr("Class")).optional
    }

    /// The preview's form.
    struct Question: Encodable, Sendable {
        let address: String
        let fields: [Field]
        /// Whether a row is still refused for what it lacks.
        let isOpen: Bool
        /// How many rows are asked about once these are complete.
        let more: String?
    }

    private struct Row: Sendable {
        let line: Int
        let label: String
        let lacksBirthDate: Bool
        let lacksGender: Bool
        var lacksClass = false
        let typed: TypedCells

        var isOpen: Bool {
            if lacksClass, typed.className == nil { return true }
            return lacksBirthDate && typed.birthDate == nil || lacksGender && typed.gender == nil
        }
    }

    static let fields = Fields()
    /// More than a class has.
    private static let maximumAsked = 40

    private var rows: [Row] = []

    /// - Parameter bad: the lines that the preview refuses.
    init(in roster: Roster, refusing bad: [BadLine]) {
        rows = roster.gaps.map { gap in
            Row(
                line: gap.line, label: String(gap.name.prefix(150)), lacksBirthDate: gap.lacksBirthDate,
                lacksGender: false, lacksClass: gap.lacksClass, typed: roster.typed[gap.line] ?? TypedCells())
        }
        guard let table = roster.tables.first, let kind = RosterKind(rawValue: table.kind.name),
            [.pupils, .families, .guardians].contains(kind), table.places["class"] != nil
        else { return }
        // A list of parents without birth dates names children who are there: only those who are not are asked about.
        let entersChildren: Bool = kind == .pupils || table.places["birth_date"] != nil
        let unknown: [String] = [WhoIsMeant.noSuchPupil, ExpectNewcomers.noSuchChild]
        let refused: Set<Int> = Set(bad.filter { entersChildren || unknown.contains($0.why.text) }.map(\.line))
        let hasNewChildren: Bool = kind == .families && !entersChildren && !(refused.isEmpty && roster.typed.isEmpty)
        let withAdults: Set<Int> = Set(roster.guardians.map(\.number) + bad.map(\.line))
        for row in table.rows {
            let isAlone: Bool = hasNewChildren && !withAdults.contains(row.line)
            guard refused.contains(row.line) || isAlone || roster.typed[row.line] != nil,
                let name = Self.child(in: row, of: kind)
            else { continue }
            let lacksGender: Bool = (kind == .guardians || row["gender"].isEmpty) && Gender(toldBy: name) == nil
            guard row["birth_date"].isEmpty || lacksGender else { continue }
            rows.append(
                Row(
                    line: row.line, label: String((row["class"].isEmpty ? name.full : "\(name.full), \(row["class"])").prefix(150)),
                    lacksBirthDate: row["birth_date"].isEmpty, lacksGender: lacksGender,
                    typed: roster.typed[row.line] ?? TypedCells()))
        }
    }

    private static func child(in row: Table.Row, of kind: RosterKind) -> PersonName? {
        guard kind != .guardians else { return WrittenName(row["pupil_name"]).likeliest }
        guard !row["surname"].isEmpty, !row["given_name"].isEmpty else { return nil }
        return PersonName(surname: row["surname"], given: row["given_name"], patronymic: row["patronymic"])
    }

    /// Returns what was typed for an upload, by line.
    static func typed(for upload: UUID, in transaction: borrowing Transaction) throws -> [Int: TypedCells] {
        try transaction.first(
            "select cells from list_completion where list_id = \(upload)", as: JSON<[Int: TypedCells]>.self)?.value
            ?? [:]
    }

    /// Returns the form; nil when no row lacks anything. Of many rows it has the first that are still open.
    func question(sentTo address: String, _ form: FormRenderer, _ visit: Visit) -> Question? {
        guard !rows.isEmpty else { return nil }
        let open: [Row] = rows.filter(\.isOpen)
        let asked: [Row] = (open + rows.filter { !$0.isOpen }).prefix(Self.maximumAsked).sorted { $0.line < $1.line }
        let genders: [(value: Gender?, title: String)] = [(.female, visit.tr("fem.")), (.male, visit.tr("masc."))]
        var fields: [Field] = []
        for row in asked {
            if row.lacksClass {
                let label: String = visit.tr("%@: class", row.label)
                fields.append(form.field(Self.fields.className.row(row.line), row.typed.className, label: label))
            }
            if row.lacksBirthDate {
                let label: String = visit.tr("%@: birth date", row.label)
                fields.append(form.field(Self.fields.birthDate.row(row.line), row.typed.birthDate, label: label))
            }
            if row.lacksGender {
                fields.append(
                    form.field(
                        Self.fields.gender.row(row.line), row.typed.gender, among: genders, blank: visit.tr("choose"),
                        label: visit.tr("%@: sex", row.label)))
            }
        }
        let beyond: Int = open.count - Self.maximumAsked
        return Question(
            address: address, fields: fields, isOpen: rows.contains(where: \.isOpen),
            more: beyond > 0 ? visit.tr("Rows that are asked about after these: %@.", beyond) : nil)
    }

    /// Whether a form is the answer to this question.
    static func isAnswered(by reader: FormReader) -> Bool { !namedRows(in: reader).isEmpty }

    private static func namedRows(in reader: FormReader) -> Set<String> {
        Set(reader.rows(of: fields.birthDate) + reader.rows(of: fields.gender) + reader.rows(of: fields.className))
    }

    /// Stores the form's fields for the rows of a list. An emptied field takes its answer back.
    ///
    /// - Throws: `FieldErrors`.
    static func store(
        _ reader: FormReader, for upload: UUID, _ roster: Roster, _ visit: Visit, in transaction: borrowing Transaction
    ) throws {
        let isWaiting: Bool? = try transaction.first(
            "select taken_at is null from brought_list where id = \(upload) for update", as: Bool.self)
        guard isWaiting == true else { return }
        var all: [Int: TypedCells] = try typed(for: upload, in: transaction)
        var errors = FieldErrors()
        let named: Set<String> = namedRows(in: reader)
        for line in roster.tables.flatMap(\.rows).map(\.line) where named.contains("\(line)") {
            let birthDate: Input<Day?> = fields.birthDate.row(line)
            let gender: Input<Gender?> = fields.gender.row(line)
            var cells: TypedCells = all[line] ?? TypedCells()
            if reader.has(birthDate), let day = reader.read(birthDate, noting: &errors) { cells.birthDate = day }
            if reader.has(gender), let chosen = reader.read(gender, noting: &errors) { cells.gender = chosen }
            let className: Input<ClassName?> = fields.className.row(line)
            if reader.has(className), let name = reader.read(className, noting: &errors) { cells.className = name }
            if let day = cells.birthDate, !PupilLine.isBirthDate(day, today: visit.today) {
                errors[birthDate] = visit.tr(PupilLine.noBirthDate)
            }
            all[line] = cells == TypedCells() ? nil : cells
        }
        try errors.throwIfAny()
        try transaction.execute(
            """
            insert into list_completion (list_id, cells) values (\(upload), \(JSON(all)))
            on conflict (list_id) do update set cells = excluded.cells
            """)
    }
}
