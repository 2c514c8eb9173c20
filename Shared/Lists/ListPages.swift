import Foundation
import Kernel
import Tables
public import Web

/// The upload page of a list: the file field and a link to a sample file.
struct ImportListPage: Page {
    static let template = "lists/bring"

    let title: String
    let section: String
    let back: String
    let backAddress: String
    let action: String
    /// The field for the option chosen with the file; nil where the endpoint has none.
    let about: Field?
    /// The message shown instead of the form when there is no option to choose.
    let nothing: String?
    let takesFiles: Bool
    /// Whether a file is sent as soon as it is chosen.
    let isSentAtOnce: Bool
    let file: Field
    /// The question which school of a ZIP is the reader's.
    var zipSchool: Field?
    let example: String?
    /// The label of the button that sends the file.
    let look: String

    init(_ visit: Visit, _ door: ListDoor, _ choices: [ListDoor.Choice], _ form: FormRenderer) throws {
        let inputs = ListInputs(door)
        title = visit.tr(door.words.title)
        let home = try door.home(of: visit)
        section = home.section
        back = visit.tr(home.title)
        let asked: String? = inputs.about.flatMap { form.reader?[$0] ?? visit.query($0) }
        backAddress = home.address.replacing("{about}", with: choices.first { $0.value == asked }?.value ?? "")
        action = door.address(of: try visit.uuid(door.endpoint.ownerParameter))
        nothing = choices.isEmpty ? door.about.map { visit.tr($0.nothing) } : nil
        takesFiles = nothing == nil
        let unchosen = door.about?.unchosen
        isSentAtOnce = choices.count < 2 || unchosen != nil
        about = inputs.about.map { input in
            form.field(
                unchosen == nil ? input : input.or(""), visit.query(input), among: choices.map { (value: $0.value, title: $0.title) },
                blank: choices.count > 1 || unchosen != nil ? visit.tr(unchosen ?? "choose") : nil)
        }
        example = door.example.isEmpty ? nil : action + "-example"
        file = form.field(inputs.file)
        look = door.words.steps.map { visit.tr($0.look) } ?? visit.tr("Look at the list")
    }
}

/// A cell that cannot be imported, with its row and column as the file's author sees them.
struct BadCell: Sendable {
    let line: Int
    let column: String?
    let value: String?
    let why: Sentence
    var subject: String?

    /// Returns the bad cells of a table's refused and damaged rows.
    ///
    /// The table reader's own error for a cell is preferred to the importer's reason, as the more precise.
    static func all(of table: Table, _ bad: [ListOutcome.BadRow]) -> [BadCell] {
        let rows = Dictionary(table.rows.map { ($0.line, $0) }, uniquingKeysWith: { first, _ in first })
        let broken = Dictionary(table.damage.map { ($0.line, $0) }, uniquingKeysWith: { first, _ in first })
        // A damaged row is named whether its importer speaks of it or not.
        let named = Set(bad.map(\.line))
        let all = bad + table.damage.filter { !named.contains($0.line) }.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
        return all.map { one in
            let subject = one.subject ?? table.subject(of: broken[one.line]?.cells ?? rows[one.line]?.cells ?? [])
            if let why = broken[one.line]?.why { return BadCell(line: one.line, column: nil, value: nil, why: why, subject: subject) }
            let refused = table.kind.columns.lazy.compactMap { column in
                rows[one.line]?.refusal(of: column.key).map { (column.key, $0) }
            }.first
            guard let (key, why) = refused, let place = table.place(of: key), let row = rows[one.line] else {
                return BadCell(line: one.line, column: nil, value: nil, why: one.why, subject: subject)
            }
            let value = row.cells.indices.contains(place) ? CellValue.text.shown(row.cells[place].shortenedCell) : ""
            return BadCell(line: one.line, column: table.header[place], value: value, why: why, subject: subject)
        }
    }
}

/// The preview of an imported list, or the result of loading it.
public struct ImportedListPage: Page {
    public static let template = "lists/show"
    /// The maximum number of refused rows on the page; the downloadable file has all.
    static let shownLines = 40

    struct Count: Encodable, Sendable {
        let label: String
        let value: Int
    }

    struct Step: Encodable, Sendable {
        let label: String
        let target: String
    }

    struct Line: Encodable, Sendable {
        let place: String
        let subject: String?
        let column: String?
        let value: String?
        let why: String
    }

    /// The page's navigation section and the URLs that it links to.
    public struct Links: Sendable {
        let section: String
        let back: (title: String, address: String)
        let another: String
        let action: String

        /// - Parameters:
        ///   - back: the page to return to, with its title in the user's language.
        ///   - another: the URL at which another file is uploaded.
        ///   - action: the URL to which the button that loads the list posts.
        public init(section: String, back: (title: String, address: String), another: String, action: String) {
            (self.section, self.back, self.another, self.action) = (section, back, another, action)
        }
    }

    public private(set) var title: String
    public let section: String
    let back: String
    let backAddress: String
    let another: String
    let fileName: String
    /// The title of the option chosen with the file, if there was one.
    let about: String?
    let action: String
    /// Only a table has ``rows``, ``refused`` and ``columns``; they are empty for any other list.
    let isTable: Bool
    private(set) var rows = ""
    let alarm: String?
    private(set) var loading: LoadingNow?
    let liveAddress: String
    let isDone: Bool
    /// Messages about the list as a whole.
    let remarks: [String]
    let account: AccountView
    let counts: [Count]
    let badLines: Folded<Line>
    let badHeading: String?
    let badMore: String?
    private(set) var refused = ""
    private(set) var columns = ""
    /// The first records that will be stored.
    let stored: Folded<ListOutcome.Stored>
    let storedMore: String?
    private(set) var mayTake: Bool
    let nextStep: Step?
    var further: FurtherImports?
    let matrix: MatrixView?
    private(set) var questions: [Field] = []
    /// Whether the list cannot be loaded before a question is answered.
    private(set) var awaitsAnswer: Bool = false
    /// What the button that loads sends with the answers; nil without questions.
    private(set) var digest: String?

    /// The preview or the result of a list that has routes of its own, because it is no table or belongs to something else than a school.
    ///
    /// - Parameters:
    ///   - outcome: with its `account` and what is `stored`. The page is a result once the list has an outcome of its own.
    ///   - about: what the list is for, in the reader's language.
    public init(_ visit: Visit, _ list: ImportedList, _ outcome: ListOutcome, about: String? = nil, links: Links, alarm: String? = nil) {
        self.init(visit, list, outcome, table: nil, showsStored: list.outcome == nil, about: about, links: links, alarm: alarm)
    }

    init(
        _ visit: Visit, _ door: ListDoor, _ list: ImportedList, about: String?, _ table: Table?, _ outcome: ListOutcome,
        loading: LoadingNow?, alarm: String?
    ) throws {
        let home = try door.home(of: visit)
        let another = door.address(of: try visit.uuid(door.endpoint.ownerParameter))
        let links = Links(
            section: home.section, back: (visit.tr(home.title), home.address.replacing("{about}", with: list.about)),
            another: home.address.contains("{about}") ? "\(another)?about=\(list.about)" : another, action: "\(another)/\(list.id.text)")
        self.init(
            visit, list, outcome, table: table, showsStored: list.outcome == nil && loading == nil, about: about, links: links, alarm: alarm
        )
        if loading != nil { (title, mayTake) = (visit.tr("The list is being loaded"), false) }
        if let steps = door.words.steps { title = visit.tr(loading != nil ? steps.loading : isDone ? steps.loaded : steps.preview) }
        self.loading = loading
        guard let table else { return }
        rows = visit.trn(outcome.rowCount ?? table.rows.count + table.damage.count, "%d row", "%d rows")
        (refused, columns) = (action + "/refused", action + "/columns")
    }

    private init(
        _ visit: Visit, _ list: ImportedList, _ outcome: ListOutcome, table: Table?, showsStored: Bool, about: String?, links: Links,
        alarm: String?
    ) {
        (isDone, isTable) = (list.outcome != nil, table != nil)
        let hasRefusals: Bool = !outcome.bad.isEmpty || table?.damage.isEmpty == false
        let done: String = outcome.heading.map { visit.tr($0) } ?? visit.titleOfLoadedList(isNews: outcome.isNews, hasRefusals: hasRefusals)
        title = isDone ? done : visit.tr("What the list would do")
        (section, back, backAddress, another, action) = (links.section, links.back.title, links.back.address, links.another, links.action)
        (fileName, self.about, self.alarm, liveAddress) = (list.fileName, about, alarm, links.action + "/loading")
        let passing: [Sentence] = isDone ? [] : outcome.previewRemarks ?? []
        remarks = ((outcome.remarks ?? []) + passing).map { visit.tr($0) }
        var whole = list.account ?? table?.account ?? CellAccount()
        if let own = outcome.account { whole.add(list.account == nil ? own : own.withoutExcerpts) }
        whole.withdraw(outcome.withdrawn ?? [])
        account = AccountView(whole, visit)
        counts = outcome.counts.map { Count(label: visit.tr($0.label), value: $0.value) }
        let cells =
            table.map { BadCell.all(of: $0, outcome.bad) }
            ?? outcome.bad.map { BadCell(line: $0.line, column: nil, value: nil, why: $0.why, subject: $0.subject) }
        // Only a table's refused rows come back as a file.
        let bad: [Line] = cells.prefix(table == nil ? CellAccount.limit : Self.shownLines).map { cell in
            Line(
                place: visit.tr(whole.worded(table?.place(ofLine: cell.line) ?? Sentence("Row %@", "\(cell.line)"))),
                subject: cell.subject?.isEmpty == false ? cell.subject : nil, column: cell.column, value: cell.value,
                why: visit.tr(cell.why))
        }
        badLines = Folded(bad, shown: 4, visit)
        badHeading =
            cells.isEmpty
            ? nil
            : isDone
                ? visit.trn(cells.count, "%d row was not loaded", "%d rows were not loaded")
                : visit.trn(cells.count, "%d row cannot be loaded", "%d rows cannot be loaded")
        badMore =
            table != nil && cells.count > bad.count ? visit.tr("These are the first %@. All of them are in the file.", bad.count) : nil
        let wrong = Set(cells.map(\.line))
        let good = showsStored && outcome.stored == nil ? table?.rows.filter { !wrong.contains($0.line) } ?? [] : []
        let own = showsStored ? outcome.stored ?? [] : []
        let shown =
            own.prefix(ListOutcome.shownRows).map { ListOutcome.Stored($0.cells.map { (visit.tr($0.title), $0.value) }) }
            + good.prefix(ListOutcome.shownRows).map { ListOutcome.Stored(table?.shown($0) ?? []) }
        stored = Folded(shown, shown: 3, visit)
        storedMore =
            own.count + good.count > shown.count ? visit.tr("These are the first %@ of %@.", shown.count, own.count + good.count) : nil
        mayTake = !isDone && outcome.isNews
        nextStep = isDone ? outcome.nextStep.map { Step(label: visit.tr($0.title), target: $0.action) } : nil
        matrix = showsStored ? outcome.matrix.map { MatrixView($0, visit) } : nil
    }

    /// Shows questions, and takes away the button that loads while one is open.
    mutating func ask(_ asked: [ListQuestion], _ form: FormRenderer) {
        questions = asked.map { $0.field(form) }
        digest = ListQuestion.digest(of: asked)
        awaitsAnswer = asked.contains(where: \.isOpen)
        mayTake = mayTake && !awaitsAnswer
    }
}
