/// The remaining rows, cells and text that one file may expand to.
///
/// Whatever a file repeats by reference is spent each time, so the memory and the time of reading it follow from the
/// budget, not from the file's size.
public struct TableBudget: Sendable {
    /// The budget of a file uploaded to a service, whose memory all schools share.
    public static let page = TableBudget(
        rows: pageRows, cells: pageCells, text: TableLimits.bytes, unpacked: 100 << 20, interpreterMemory: 200 << 20,
        refusal: FileRefused(
            Sentence(
                "The file holds too much for one upload: at most %@ rows, %@ cells and %@ MB of text. Bring it in parts.", "\(pageRows)",
                "\(pageCells)", "\(TableLimits.bytes >> 20)")))
    /// For an operator's command, which is a process of its own.
    public static let command = TableBudget(
        rows: TableLimits.rows, cells: TableLimits.cells, text: 200 << 20, unpacked: TableLimits.unpacked, interpreterMemory: 1 << 30,
        refusal: TableLimits.tooLarge)

    /// For all files of a ZIP of OneRoster together; each of them is also held to ``page``.
    static var oneRoster: TableBudget {
        var budget = page
        budget.rows *= 2
        return budget
    }

    /// The maximum rows of an upload; the preview of a list of pupils takes about 3 KB a row.
    private static let pageRows = 50_000
    private static let pageCells = 1_000_000

    private(set) var rows: Int
    private(set) var cells: Int
    /// The remaining text, in bytes of UTF-8.
    private(set) var text: Int
    /// The bytes that may be read from a ZIP.
    let unpacked: Int
    /// The address space of the process that reads XLS and HTML; it counts towards the service's memory.
    let interpreterMemory: Int
    /// The error for a file that exceeds the budget.
    public let refusal: FileRefused

    /// Returns this budget with fewer rows, cells and bytes of text.
    public func limited(rows: Int, cells: Int, text: Int) -> TableBudget {
        TableBudget(rows: rows, cells: cells, text: text, unpacked: unpacked, interpreterMemory: interpreterMemory, refusal: refusal)
    }

    public mutating func spend(rows: Int = 0, cells: Int = 0, text: Int = 0) throws(FileRefused) {
        self.rows -= rows
        self.cells -= cells
        self.text -= text
        guard self.rows >= 0, self.cells >= 0, self.text >= 0 else { throw refusal }
    }

    mutating func spend(row: [String]) throws(FileRefused) {
        var bytes = 0
        for cell in row { bytes += cell.utf8.count }
        try spend(rows: 1, cells: row.count, text: bytes)
    }
}
