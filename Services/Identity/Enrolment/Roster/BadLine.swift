import Tables

/// A line of an imported list that was refused, with the reason.
struct BadLine: Error, Equatable, Codable, Sendable, CustomStringConvertible {
    let file: String
    let line: Int
    let why: Sentence
    /// The faulty column's title in the file, with its cell in `value`; nil if the whole line is at fault.
    var column: String?
    var value: String?
    /// The name of the person whom the refusal concerns, if not the row's first person.
    var subject: String?

    init(file: String, line: Int, why: Sentence, column: String? = nil, value: String? = nil) {
        self.file = file
        self.line = line
        self.why = why
        self.column = column
        self.value = value
    }

    /// A row that could not be read, with the cell that is meant.
    init(_ error: any Error, in row: Table.Row, of table: Table) {
        guard let refused = error as? LineRefused else {
            self.init(file: table.name, line: row.line, why: Sentence("\(error)"))
            return
        }
        let title = refused.column.flatMap { table.title(of: $0) }
        let value = refused.column.flatMap { table.place(of: $0) }.flatMap { row.cells.indices.contains($0) ? row.cells[$0] : nil }
        // An empty cell is named in the sentence itself, as the file calls it.
        let known = refused.column.flatMap { title ?? table.kind.column($0)?.title }
        let namesColumn = refused.column.map { refused.why.values == [$0] } ?? false
        let why = namesColumn ? Sentence(refused.why.text, all: [known ?? ""]) : refused.why
        self.init(file: table.name, line: row.line, why: why, column: title, value: value?.isEmpty == true ? nil : value)
    }

    var reason: String {
        guard let column, let value else { return "\(why)" }
        return "\(column) «\(value)»: \(why)"
    }

    var description: String { "\(file):\(line): \(reason)" }
}

/// What a line may be refused for; the file and the line number are added by whoever reads the file.
struct LineRefused: Error, Equatable {
    let why: Sentence
    /// The key of the faulty column, if any.
    let column: String?

    init(_ text: String, _ values: String..., at column: String? = nil) { self.init(Sentence(text, all: values), at: column) }

    init(_ why: Sentence, at column: String? = nil) {
        self.why = why
        self.column = column
    }
}
