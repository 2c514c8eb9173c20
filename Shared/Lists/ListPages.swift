import Foundation
import Kernel
import Tables
import Web

/// Where a list is brought: one field, and a list to begin with.
struct BringListPage: Page {
    static let template = "lists/bring"

    let title: String
    let section: String
    let back: String
    let backAddress: String
    let action: String
    /// Whose list it is, where that is asked.
    let about: Field?
    /// Said in the place of the form where there is nothing that a list could be about.
    let nothing: String?
    let takesFiles: Bool
    /// Whether a file is sent as soon as it is chosen.
    let isSentAtOnce: Bool
    let file: Field
    let example: String?

    init(_ visit: Visit, _ door: ListDoor, _ choices: [ListDoor.Choice], _ form: FormRenderer) throws {
        let inputs = ListInputs(door)
        title = visit.tr(door.words.title)
        let home = try door.home(of: visit)
        section = home.section
        back = visit.tr(home.title)
        backAddress = home.address
        action = door.address(of: try visit.uuid("school"))
        nothing = choices.isEmpty ? door.about.map { visit.tr($0.nothing) } : nil
        takesFiles = nothing == nil
        let unchosen = door.about?.unchosen
        isSentAtOnce = choices.count < 2 || unchosen != nil
        about = inputs.about.map { input in
            form.field(
                unchosen == nil ? input : input.or(""), visit.query(input), among: choices.map { (value: $0.value, title: $0.title) },
                blank: choices.count > 1 ? visit.tr(unchosen ?? "choose") : nil)
        }
        example = door.example.isEmpty ? nil : action + "-example"
        file = form.field(inputs.file)
    }
}

/// A cell that cannot be used, as its author finds it.
struct BadCell: Sendable {
    let line: Int
    let column: String?
    let value: String?
    let why: Sentence

    /// What the reader of lists says of a cell says more than what its importer makes of it.
    static func all(of table: Table, _ bad: [ListOutcome.BadRow]) -> [BadCell] {
        let rows = Dictionary(table.rows.map { ($0.line, $0) }, uniquingKeysWith: { first, _ in first })
        let broken = Dictionary(table.damage.map { ($0.line, $0.why) }, uniquingKeysWith: { first, _ in first })
        return bad.map { one in
            if let why = broken[one.line] { return BadCell(line: one.line, column: nil, value: nil, why: why) }
            let refused = table.kind.columns.lazy.compactMap { column in
                rows[one.line]?.refusal(of: column.key).map { (column.key, $0) }
            }.first
            guard let (key, why) = refused, let place = table.place(of: key), let row = rows[one.line] else {
                return BadCell(line: one.line, column: nil, value: nil, why: one.why)
            }
            return BadCell(
                line: one.line, column: table.header[place], value: row.cells.indices.contains(place) ? row.cells[place] : "", why: why)
        }
    }
}

/// What a list would do, or has done.
struct BroughtListPage: Page {
    static let template = "lists/show"
    /// So many rows that cannot be loaded are shown; the file has all.
    static let shownLines = 40

    struct Count: Encodable, Sendable {
        let label: String
        let value: Int
    }

    struct Line: Encodable, Sendable {
        let number: Int
        let column: String?
        let value: String?
        let why: String
    }

    /// How the first rows are understood.
    struct Sample: Encodable, Sendable {
        let cells: [Cell]
    }

    struct Cell: Encodable, Sendable {
        let title: String
        let value: String
    }

    let title: String
    let section: String
    let back: String
    let backAddress: String
    let another: String
    let fileName: String
    /// Whose it is, where that was asked.
    let about: String?
    let action: String
    let rows: String
    let alarm: String?
    let loading: LoadingNow?
    let liveAddress: String
    let isDone: Bool
    /// What is to be said of the list as a whole.
    let remarks: [String]
    let notes: [String]
    let counts: [Count]
    let bad: [Line]
    let badHeading: String?
    let badMore: String?
    let refused: String
    let columns: String
    let samples: [Sample]
    let hasSamples: Bool
    let mayTake: Bool

    init(
        _ visit: Visit, _ door: ListDoor, _ list: BroughtList, about: String?, _ table: Table, _ outcome: ListOutcome, loading: LoadingNow?,
        alarm: String?
    ) throws {
        isDone = list.outcome != nil
        another = door.address(of: try visit.uuid("school"))
        action = "\(another)/\(list.id.text)"
        title =
            loading != nil
            ? visit.tr("The list is being loaded") : isDone ? visit.tr("The list is loaded") : visit.tr("What the list would do")
        let home = try door.home(of: visit)
        section = home.section
        back = visit.tr(home.title)
        backAddress = home.address
        fileName = list.fileName
        self.about = about
        rows = visit.trn(table.rows.count + table.damage.count, "%d row", "%d rows")
        self.alarm = alarm
        self.loading = loading
        liveAddress = action + "/loading"
        remarks = (outcome.remarks ?? []).map { visit.tr($0) }
        notes = table.notes.map { visit.tr($0) }
        counts = outcome.counts.map { Count(label: visit.tr($0.label), value: $0.value) }
        let cells = BadCell.all(of: table, outcome.bad)
        bad = cells.prefix(Self.shownLines).map { Line(number: $0.line, column: $0.column, value: $0.value, why: visit.tr($0.why)) }
        badHeading =
            cells.isEmpty
            ? nil
            : isDone
                ? visit.trn(cells.count, "%d row was not loaded", "%d rows were not loaded")
                : visit.trn(cells.count, "%d row cannot be loaded", "%d rows cannot be loaded")
        badMore = cells.count > Self.shownLines ? visit.tr("These are the first %@. All of them are in the file.", Self.shownLines) : nil
        refused = action + "/refused"
        columns = action + "/columns"
        let wrong = Set(cells.map(\.line))
        let found = table.kind.columns.filter { table.places[$0.key] != nil }
        let first: [Table.Row] = isDone || loading != nil ? [] : Array(table.rows.lazy.filter { !wrong.contains($0.line) }.prefix(3))
        samples = first.map { row in
            Sample(
                cells: found.filter { !row[$0.key].isEmpty }.map { Cell(title: table.title(of: $0.key) ?? $0.title, value: row[$0.key]) })
        }
        hasSamples = !samples.isEmpty
        mayTake = !isDone && loading == nil && outcome.isNews
    }
}
