import Support

/// Compares the names in `row["name"]` with the columns of the statements whose rows they read, within one module.
///
/// It starts from each call of `records` and `record`, puts the statement together from the `SQL` values that it names, and follows the row
/// into initializers and functions. Where the text does not tell the columns (`*`, a list of columns chosen at run time), and for code that no
/// call leads to, a name must at least be a word of the module's SQL.
struct ColumnCheck {
    /// What is wrong, a line each.
    private(set) var problems: Set<String> = []
    /// The reads that were compared with a complete list of columns.
    private(set) var exact: Set<Read> = []
    /// All reads of the module.
    private(set) var reads: Set<Read> = []

    /// One `row["name"]`.
    struct Read: Hashable {
        let column: String
        let file: String
        let line: Int
    }

    /// Where code stands: its file, the types around it, and the local names that it sees.
    private struct Scope {
        let file: String
        var types: [String] = []
        /// The function around, when its first parameter is `SQL`.
        var function: (name: String, statement: String)?
        /// Without a value for a name that is not `SQL` with a known text.
        var locals: [String: SwiftToken?] = [:]
    }

    /// A member that is `SQL` with its literal, or one that takes a `DatabaseRow` with its body. An initializer has its type's name.
    private struct Member {
        let tokens: [SwiftToken]
        let scope: Scope
    }

    private struct Call {
        let receiver: String?
        let inside: [SwiftToken]
        let closure: [SwiftToken]?
        let scope: Scope

        /// Whether it calls a function of this type.
        func isOn(_ types: [String]) -> Bool {
            receiver == "Self" ? scope.types.starts(with: types) : receiver == types.last || types == ["Transaction"]
        }
    }

    private var statements: [String: [Member]] = [:]
    private var readers: [String: [Member]] = [:]
    /// By the name of the function.
    private var calls: [String: [Call]] = [:]
    private var literals: [String] = []

    /// - Parameter schema: the texts of the module's `.sql` files.
    init(_ files: [SwiftFile], schema: [String] = []) {
        for file in files { collect(file.tokens, Scope(file: file.path), isType: true) }
        for call in calls["records", default: []] + calls["record", default: []] {
            // A function that runs its first parameter is checked with the statement of each of its callers.
            if let function = call.scope.function, call.inside.arguments.first?.map(\.word) == [function.statement] {
                for caller in calls[function.name] ?? [] where caller.isOn(call.scope.types) { check(call, statementOf: caller) }
            } else {
                check(call, statementOf: call)
            }
        }
        for reader in readers.values.joined() { reads.formUnion(reads(in: reader.tokens, reader.scope)) }
        let sql = literals + schema
        for read in reads.subtracting(exact) where !sql.contains(where: { Self.has(word: read.column, $0) }) {
            problems.insert("\(read.file):\(read.line): no SQL of the module has the word «\(read.column)»")
        }
    }

    private mutating func check(_ call: Call, statementOf caller: Call) {
        guard let statement = caller.inside.arguments.first, let line = statement.first?.line else { return }
        let columns = ResultColumns(of: text(of: statement, caller.scope))
        var found = reads(in: call.closure ?? [], call.scope, shorthand: true)
        if var named = call.inside.arguments.dropFirst().first {
            // `as: Loan.self`, `Loan.init(row:)` or `Self.event`.
            if named.label != nil { named.removeFirst(2) }
            found += reads(by: named.compactMap(\.word).filter { $0 != "self" && $0 != "init" }, call.scope, depth: 0)
        }
        reads.formUnion(found)
        if columns.isComplete { exact.formUnion(found) }
        for read in found {
            let count = columns.names.count { $0 == read.column }
            if count > 1 || (count == 0 && columns.isComplete) {
                problems.insert(
                    "\(read.file):\(read.line): the statement at \(caller.scope.file):\(line) has \(count) columns «\(read.column)»")
            }
        }
    }

    // MARK: Declarations and calls

    private static let declaring: Set = ["let", "var", "func", "init"]
    private static let typeKeywords: Set = ["struct", "enum", "class", "actor", "extension"]

    private mutating func collect(_ tokens: [SwiftToken], _ outer: Scope, isType: Bool = false) {
        var scope = outer
        // The scope of the next pair of braces, when they are the body of a type or a function.
        var body: (scope: Scope, isType: Bool)?
        for index in tokens.indices {
            let token = tokens[index]
            if let word = token.word {
                let isMember = tokens.at(index - 1)?.isSign(".") == true
                if let arguments = tokens.at(index + 1)?.inside("("), tokens.at(index - 1)?.word != "func", word != "init" {
                    let receiver = isMember ? tokens.at(index - 2)?.word : "Self"
                    let call = Call(receiver: receiver, inside: arguments, closure: tokens.at(index + 2)?.inside("{"), scope: scope)
                    calls[word, default: []].append(call)
                } else if !isMember, isType || word == "struct", Self.typeKeywords.contains(word) {
                    body = (scope, true)
                    body?.scope.types += Self.path(at: index + 1, in: tokens)
                } else if !isMember, Self.declaring.contains(word) {
                    if let inner = declare(at: index, in: tokens, &scope, isType: isType) { body = (inner, false) }
                }
            } else if let inner = token.inside("{") {
                collect(inner, body?.scope ?? scope, isType: body?.isType ?? false)
                body = nil
            } else {
                // A literal of one word may be the very name that is read.
                literals += token.texts?.filter { $0.utf8.contains(0x20) } ?? []
                for child in token.children { collect(child, scope) }
            }
        }
    }

    /// Notes a declaration; for a function or an initializer, returns the scope of its body.
    private mutating func declare(at index: Int, in tokens: [SwiftToken], _ scope: inout Scope, isType: Bool) -> Scope? {
        let keyword = tokens[index].word
        guard let name = keyword == "init" ? scope.types.last : tokens.at(index + 1)?.word else { return nil }
        var inner = scope
        var literal: SwiftToken?
        if keyword == "func" || keyword == "init" {
            guard let end = tokens[index...].firstIndex(where: { $0.inside("{") != nil }), let body = tokens[end].inside("{") else {
                return nil
            }
            let parameters = tokens[index..<end].lazy.compactMap { $0.inside("(") }.first ?? []
            let first = parameters.arguments.first ?? []
            inner.function = first.last?.word == "SQL" ? first.at(first.count - 3)?.word.map { (name, $0) } : nil
            for parameter in parameters.arguments {
                if let name = parameter.prefix(while: { !$0.isSign(":") }).last?.word { inner.locals[name] = .some(nil) }
            }
            if parameters.contains(where: { $0.word == "DatabaseRow" }) {
                readers[name, default: []].append(Member(tokens: body, scope: inner))
            }
            if tokens[end - 1].word == "SQL" { literal = Self.result(of: body) }
        } else if tokens.at(index + 3)?.word == "SQL", let next = tokens.at(index + 4) {
            let value = tokens.at(index + 5)
            literal = next.inside("{").flatMap(Self.result) ?? (next.isSign("=") && value?.texts != nil ? value : nil)
        }
        if isType, let literal { statements[name, default: []].append(Member(tokens: [literal], scope: inner)) }
        if !isType { scope.locals[name] = .some(literal) }
        return keyword == "func" || keyword == "init" ? inner : nil
    }

    /// The literal that a body ends with, when it is the only result.
    private static func result(of body: [SwiftToken]) -> SwiftToken? {
        body.last?.texts != nil && (body.count == 1 || body[body.count - 2].word == "return") ? body.last : nil
    }

    /// The words of `A.B.c`, from its first.
    private static func path(at index: Int, in tokens: [SwiftToken]) -> [String] {
        guard let word = tokens.at(index)?.word else { return [] }
        return [word] + (tokens.at(index + 1)?.isSign(".") == true ? path(at: index + 2, in: tokens) : [])
    }

    /// The member that a path means: of the type that it names, else of the nearest type around, else the only one.
    private func member(_ path: [String], among members: [String: [Member]], _ scope: Scope) -> Member? {
        let path = path.flatMap { $0 == "Self" ? scope.types : [$0] }
        guard let name = path.last else { return nil }
        let named = (members[name] ?? []).filter { member in
            let full = member.scope.types + (member.scope.types.last == name ? [] : [name])
            return Array(full.suffix(path.count)) == path
        }
        func nearness(_ member: Member) -> Int {
            2 * zip(member.scope.types, scope.types).prefix { $0 == $1 }.count + (member.scope.file == scope.file ? 1 : 0)
        }
        let best = named.map(nearness).max()
        let nearest = named.filter { nearness($0) == best }
        return nearest.count == 1 ? nearest.first : nil
    }

    // MARK: Statements

    /// The text of an expression of the type `SQL`.
    private func text(of expression: [SwiftToken], _ scope: Scope, depth: Int = 0) -> String {
        guard depth < 8 else { return ResultColumns.unknownPart }
        if expression.count == 1, case .string(let texts, let values) = expression[0].kind {
            return zip(values, texts.dropFirst()).reduce(texts[0]) { "\($0) \(text(of: $1.0, scope, depth: depth + 1)) \($1.1)" }
        }
        // Without the label of `\(unescaped:)` and the point of `.posting(charge)`.
        let expression = Array(expression.dropFirst(expression.label == "unescaped" ? 2 : 0).drop { $0.isSign(".") })
        let path = Self.path(at: 0, in: expression)
        let isCall = expression.last?.inside("(") != nil
        guard expression.count == 2 * path.count - (isCall ? 0 : 1) else { return ResultColumns.unknownPart }
        if path.count == 1, let local = scope.locals[path[0]] {
            return local.map { text(of: [$0], scope, depth: depth + 1) } ?? ResultColumns.unknownPart
        }
        return member(path, among: statements, scope).map { text(of: $0.tokens, $0.scope, depth: depth + 1) } ?? ResultColumns.unknownPart
    }

    private static func has(word: String, _ text: String) -> Bool {
        text.contains(word) && text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.contains(word[...])
    }

    // MARK: Reads

    /// The reads in some code and in all that it gives its `row` to.
    ///
    /// - Parameter shorthand: whether `$0` is the row too.
    private func reads(in tokens: [SwiftToken], _ scope: Scope, shorthand: Bool = false, depth: Int = 0) -> [Read] {
        func isRow(_ token: SwiftToken?) -> Bool { token?.word == "row" || (shorthand && token?.word == "$0") }
        var found: [Read] = []
        for index in tokens.indices {
            let token = tokens[index]
            if isRow(tokens.at(index - 1)), let column = token.inside("[")?.first?.constant {
                found.append(Read(column: column, file: scope.file, line: token.line))
            } else if token.inside("(")?.arguments.contains(where: { isRow($0.last) && $0.count <= 3 }) == true {
                var start = index - 1
                while tokens.at(start - 1)?.isSign(".") == true, tokens.at(start - 2)?.word != nil { start -= 2 }
                found += reads(by: Self.path(at: start, in: tokens).filter { $0 != "init" }, scope, depth: depth + 1)
            }
            for child in token.children { found += reads(in: child, scope, shorthand: shorthand && token.inside("{") == nil, depth: depth) }
        }
        return found
    }

    private func reads(by path: [String], _ scope: Scope, depth: Int) -> [Read] {
        guard depth < 8, let reader = member(path, among: readers, scope) else { return [] }
        return reads(in: reader.tokens, reader.scope, depth: depth)
    }
}
