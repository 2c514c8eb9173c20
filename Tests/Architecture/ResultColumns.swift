/// The names that PostgreSQL gives the columns of a statement's result, as far as its text tells.
struct ResultColumns {
    /// Stands in a statement's text for a part whose text is not known.
    static let unknownPart = "…"

    private(set) var names: [String] = []
    /// False when `*` or an unknown part may bring more columns.
    private(set) var isComplete = true

    private static let endsOfList: Set = ["from", "where", "union", "except", "intersect", "order", "group", "limit", "for"]

    init(of statement: String) {
        var rest = Array(statement.utf8)[...]
        self.init(Self.terms(&rest))
    }

    private enum Term: Equatable {
        case word(String)
        case sign(Unicode.Scalar)
        case brackets([Term])

        var word: String? { if case .word(let word) = self { word } else { nil } }
    }

    private init(_ terms: [Term]) {
        guard let start = terms.lastIndex(of: .word("returning")) ?? terms.firstIndex(of: .word("select")) else {
            // The first branch of a union names its columns.
            if case .brackets(let first) = terms.first { self.init(first) } else { self.init(names: [], isComplete: false) }
            return
        }
        var list = terms[(start + 1)...]
        if list.first == .word("distinct") { list = list.dropFirst(list.dropFirst().first == .word("on") ? 3 : 1) }
        let end = list.indices.first { index in
            Self.endsOfList.contains(list[index].word ?? "") && !["distinct", "within", "as"].contains(terms[index - 1].word)
        }
        let items = list[..<(end ?? list.endIndex)].split(separator: .sign(",")).map(Array.init)
        let isOpen = items.contains { $0.last == .sign("*") || $0.last == .word(Self.unknownPart) }
        self.init(names: items.compactMap(Self.name), isComplete: !isOpen)
    }

    private init(names: [String], isComplete: Bool) {
        self.names = names
        self.isComplete = isComplete
    }

    /// An alias, or the name of a column, a function or a subquery's column; nil for any other expression.
    private static func name(of item: [Term]) -> String? {
        if item.dropLast().last == .word("as") { return item.last?.word }
        let uncast = Array(item.prefix { $0 != .sign(":") })
        if item.dropFirst(uncast.count).contains(where: { $0.word == nil && ![.sign(":"), .sign("["), .sign("]")].contains($0) }) {
            return nil
        }
        if uncast.count == 1, case .brackets(let inner) = uncast[0] {
            return inner.first == .word("select") ? ResultColumns(inner).names.first : name(of: inner)
        }
        if uncast.count == 1 || (uncast.count == 3 && uncast[1] == .sign(".")) { return uncast.last?.word }
        guard uncast.count > 1, case .brackets = uncast[1] else { return nil }
        return uncast.count == 2 || ["filter", "over", "within"].contains(uncast[2].word) ? uncast[0].word : nil
    }

    /// Reads up to the bracket that closes the current group, and that bracket.
    private static func terms(_ rest: inout ArraySlice<UInt8>) -> [Term] {
        func isInWord(_ byte: UInt8) -> Bool {
            (byte | 0x20 >= 0x61 && byte | 0x20 <= 0x7A) || (byte >= 0x30 && byte <= 0x39) || byte == 0x5F || byte >= 0x80
        }
        var terms: [Term] = []
        while let byte = rest.popFirst() {
            switch Unicode.Scalar(byte) {
            case " ", "\n", "\"": break
            case "(": terms.append(.brackets(Self.terms(&rest)))
            case ")": return terms
            case "'":
                rest = rest.drop { $0 != byte }.dropFirst()
                terms.append(.sign("'"))
            case "-" where rest.first == byte: rest = rest.drop { $0 != 0x0A }
            case _ where isInWord(byte):
                let tail = rest.prefix(while: isInWord)
                rest = rest.dropFirst(tail.count)
                terms.append(.word(String(decoding: [byte] + tail, as: UTF8.self).lowercased()))
            case let sign: terms.append(.sign(sign))
            }
        }
        return terms
    }
}
