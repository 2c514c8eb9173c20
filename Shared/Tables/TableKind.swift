/// A kind of list that can be imported: the titles and value types of its columns.
public struct TableKind: Sendable {
    public struct Column: Sendable {
        /// The key by which code asks for the column, `birth_date`; it is always accepted as a title too.
        public let key: String
        /// The accepted titles; the first one is used in messages.
        public let titles: [String]
        public let value: CellValue
        /// Whether a file without this column is not a list of this kind.
        public let isRequired: Bool
        /// The keys of the columns that this one can replace: «ФИО» gives surname, name and patronymic.
        public let gives: [String]
        /// Whether the value of a block may stand in its first row only.
        public let isBlockwise: Bool
        let names: Set<HeaderName>
        /// Whether one of its titles names a pupil: no parent's column may fill it then.
        let isChilds: Bool
        /// Whether its first title names a parent.
        let isParents: Bool

        public init(
            _ key: String, _ titles: String..., value: CellValue = .text, isRequired: Bool = false, gives: [String] = [],
            isBlockwise: Bool = false
        ) {
            self.init(key, titles: titles, value: value, isRequired: isRequired, gives: gives, isBlockwise: isBlockwise)
        }

        public init(
            _ key: String, titles: [String], value: CellValue = .text, isRequired: Bool = false, gives: [String] = [],
            isBlockwise: Bool = false
        ) {
            self.key = key
            self.titles = titles
            self.value = value
            self.isRequired = isRequired
            self.gives = gives
            self.isBlockwise = isBlockwise
            names = Set(([key] + titles).map { HeaderName($0) })
            isChilds = titles.contains { Header.Person(namedIn: $0)?.isParent == false }
            isParents = titles.first.flatMap { Header.Person(namedIn: $0) }?.isParent == true
        }

        var isClass: Bool { if case .className = value { true } else { false } }

        var isNumber: Bool { if case .number = value { true } else { false } }

        /// Whether it holds roubles.
        var isMoney: Bool {
            switch value {
            case .balance: true
            case .decimal: ["сумма", "цена", "долг"].contains(where: title.hasPrefix)
            default: false
            }
        }

        /// Whether it holds dates, perhaps with a time or within a term.
        var holdsDays: Bool {
            switch value {
            case .day: true
            case .line: titles.contains { $0.hasPrefix("дата") }
            default: false
            }
        }

        /// Whether it holds the name of a person, or a part of it.
        var isName: Bool {
            if case .fullName = value { return true }
            return ["surname", "given_name", "patronymic", "person_name"].contains(key)
        }

        /// The column's title in messages.
        public var title: String { titles.first ?? key }
    }

    /// The kind's identifier, by which a caller learns which kind a file was taken for.
    public let name: String
    public let columns: [Column]
    /// The column titles that mark a file as another kind of list.
    let foreign: Set<HeaderName>

    /// Whether the list goes on in every visible sheet that has its header. Otherwise it does so only where each sheet is a class's.
    let takesEverySheet: Bool
    /// Whether its importer reads ``Table/headings`` itself, and names those that it does not use.
    var readsHeadings = false
    /// The titles that fill their column only where no other title of the file does.
    var lesser: Set<HeaderName> = []
    /// A school's own column keys, by title; an empty key skips the column.
    var said: [HeaderName: String] = [:]
    /// The answers to ``Table/nameQuestions``.
    var nameOrders: [String: WrittenName.Order] = [:]
    /// Whether any of its columns is a parent's. If none is, «ФИО (матери)» is not its «ФИО».
    let knowsParents: Bool

    public init(_ name: String, _ columns: [Column], foreign: [String] = [], takesEverySheet: Bool = false) {
        self.name = name
        self.columns = columns
        self.foreign = Set(foreign.map { HeaderName($0) })
        self.takesEverySheet = takesEverySheet
        knowsParents = columns.contains { $0.titles.contains { Header.Person(namedIn: $0)?.isParent == true } }
    }

    /// Returns this kind for an importer that reads ``Table/headings``. A heading does not end a class's block then.
    public func readingHeadings() -> TableKind {
        var kind: TableKind = self
        kind.readsHeadings = true
        return kind
    }

    /// Returns this kind with some of its titles giving way, without a question, to any other title of their column.
    public func preferringOthers(to titles: [String]) -> TableKind {
        var kind: TableKind = self
        kind.lesser = Set(titles.map { HeaderName($0) })
        return kind
    }

    /// Whether its titles have a word for an adult, such as «учител», in a column of names or numbers.
    func speaks(of adult: String) -> Bool {
        columns.contains { !$0.isClass && $0.titles.contains { $0.lowercased().contains(adult) } }
    }

    var content: ClosingRows.Content {
        let personal: [String] = ["full_name", "pupil_number", "person_number", "phone"]
        if columns.contains(where: { $0.isName || $0.title == "ФИО" || personal.contains($0.key) }) { return .people }
        return column("question") == nil ? .things : .questions
    }

    /// The column of the class, if a title or the name of a sheet may fill it.
    var blockClass: Column? { columns.first { $0.isBlockwise && $0.isClass } }

    /// The column of the grades, which a title or the name of a sheet may fill.
    var grades: Column? { columns.first { if case .grades = $0.value { true } else { false } } }

    /// A list whose columns are only asked for by their keys.
    public init(_ name: String, keys: [String]) { self.init(name, keys.map { Column($0) }) }

    public func column(_ key: String) -> Column? { columns.first { $0.key == key } }
}
