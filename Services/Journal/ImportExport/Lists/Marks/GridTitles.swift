/// What the titles of a file's tables, the names of its sheets and its own name say, for each table.
struct GridTitles {
    struct Found<Value> {
        let value: Value
        /// The text that says it.
        let source: String
    }

    private let file: MarkFile
    /// For each table, the one whose titles hold for it: a table without titles goes on with the one above.
    let origins: [Int]

    init(_ file: MarkFile) {
        self.file = file
        var origins: [Int] = []
        for (index, grid) in file.grids.enumerated() {
            let above: MarkGrid? = index > 0 ? file.grids[index - 1] : nil
            let goesOn: Bool =
                grid.titles.allSatisfy { GridHeading.isMonth($0.text) }
                && above?.sheet == grid.sheet && above?.hasPupils == grid.hasPupils
            origins.append(goesOn ? origins[index - 1] : index)
        }
        self.origins = origins
    }

    /// The file's name without its extension.
    var fileTitle: String { String(file.name[..<(file.name.lastIndex(of: ".") ?? file.name.endIndex)]) }

    /// Returns what `read` finds for each table.
    ///
    /// Where some tables of a sheet or file say it themselves, its name does not speak for the others: their titles
    /// may name somebody or something that is not known here.
    func find<Value>(inFileName: Value? = nil, _ read: (String) -> Value?) -> [Found<Value>?] {
        func found(_ text: String) -> Found<Value>? { read(text).map { Found(value: $0, source: text) } }
        let own: [Found<Value>?] = file.grids.map { $0.titles.compactMap { found($0.text) }.first }
        let titled: Set<String> = Set(own.indices.filter { own[$0] != nil }.map { file.grids[$0].sheet })
        let all: [Found<Value>?] = origins.map { origin in
            let sheet: String = file.grids[origin].sheet
            return titled.contains(sheet) ? own[origin] : found(sheet)
        }
        guard all.allSatisfy({ $0 == nil }) else { return all }
        let ofFile: Found<Value>? = inFileName.map { Found(value: $0, source: fileTitle) } ?? found(fileTitle)
        return all.map { _ in ofFile }
    }

    /// Returns how a question calls a table: by its sheet, and by its first row where the sheet has several.
    func name(of index: Int) -> String {
        let grid: MarkGrid = file.grids[origins[index]]
        let sheet: String = grid.sheet.isEmpty ? file.name : grid.sheet
        guard Set(origins).count(where: { file.grids[$0].sheet == grid.sheet }) > 1 else { return sheet }
        return "\(sheet), \(grid.titles.first?.text.prefix(60) ?? "\(grid.rows.first?.number ?? 1)")"
    }
}
