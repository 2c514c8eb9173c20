public import Kernel

/// Takes the names of one column apart. Those whose words show their order decide it for the others.
public struct NameColumn: Sendable {
    /// One name, or all such names of a column, whose order the column does not show.
    public struct Question: Sendable {
        /// The key of its answer. It holds no name.
        public let key: String
        /// The column's title.
        public let title: String
        /// The first name that it is about, as written.
        public let example: String
        /// How many names it is about.
        public let count: Int
        /// The answer, or until there is one the order in which the names are read.
        public let order: WrittenName.Order
        /// Whether it has no answer yet.
        public let isOpen: Bool
    }

    /// The name of each cell; nil where it has none that can be taken apart.
    public private(set) var names: [PersonName?] = []
    /// What a preview should ask.
    public private(set) var questions: [Question] = []
    /// What the file's author should check.
    public private(set) var guesses: [Sentence] = []

    /// More names than these are asked about in groups, by the order that each suggests.
    private static let maximumAsked = 20

    /// Reads a column, with the answers to its ``questions`` by their keys.
    public init(_ cells: [String], title: String, answers: [String: WrittenName.Order] = [:]) {
        let written: [WrittenName] = cells.map(WrittenName.init)
        let sure: Set<WrittenName.Order> = Set(written.lazy.filter(\.isSure).compactMap(\.leaning))
        let leanings: [WrittenName.Order] = written.compactMap(\.leaning)
        let suggested: Set<WrittenName.Order> = Set(leanings)
        var shown: Set<WrittenName.Order> = sure.isEmpty ? Set([Self.order(in: title)].compactMap(\.self)) : sure
        // One «Роман Мэй» is too little to leave the usual order.
        if shown.isEmpty, suggested.count == 1, leanings != [.givenFirst] { shown = suggested }
        let isSettled: Bool = shown.count == 1 && (!sure.isEmpty || suggested.isSubset(of: shown))
        let isMostlyGivenFirst: Bool = leanings.count { $0 == .givenFirst } * 2 > leanings.count
        let usual: WrittenName.Order =
            (isSettled ? shown.first : nil) ?? (isMostlyGivenFirst ? .givenFirst : .surnameFirst)
        var doubtful: [Int] = []
        for (index, name) in written.enumerated() {
            // Where a column has both orders, «Богдан Мэй» may be in either.
            let own: WrittenName.Order? = name.leaning.flatMap { name.isSure || shown == [$0] ? $0 : nil }
            names.append(name[own ?? usual])
            if own == nil, name.leaning != nil || !isSettled, name.readings.count == 2 { doubtful.append(index) }
        }
        let isTogether: Bool = leanings.isEmpty || doubtful.count > Self.maximumAsked
        let alike: [[Int]] = [nil, WrittenName.Order.surnameFirst, .givenFirst].map { leaning in
            doubtful.filter { written[$0].leaning == leaning }
        }
        for group in isTogether ? alike : doubtful.map({ [$0] }) {
            guard let first = group.first else { continue }
            let key: String = "\(title) \(first)"
            let order: WrittenName.Order = answers[key] ?? written[first].leaning ?? usual
            for index in group { names[index] = written[index][order] }
            questions.append(
                Question(
                    key: key, title: title, example: cells[first], count: group.count, order: order,
                    isOpen: answers[key] == nil))
        }
        explain(cells, written, title: title)
    }

    private mutating func explain(_ cells: [String], _ written: [WrittenName], title: String) {
        let turned: Int? = names.indices.first { index in
            guard let name = names[index], name != written[index][.surnameFirst] else { return false }
            return name.patronymic.flatMap(Gender.init(patronymic:)) == nil
        }
        if let turned, let name = names[turned] {
            guesses.append(
                Sentence(
                    "The column «%@» has names with the surname last: in «%@» the surname is «%@».", title,
                    cells[turned], name.surname))
        }
        for question in questions where question.isOpen {
            guesses.append(
                Sentence(
                    "The column «%@» does not show which word of «%@» is the surname. «%@» is taken for it.", title,
                    question.example, WrittenName(question.example)[question.order]?.surname ?? ""))
        }
    }

    /// Returns the order that a title spells out: «ФИО», «Имя и фамилия».
    private static func order(in title: String) -> WrittenName.Order? {
        let words: [String] = title.foldedWords
        if words.contains("фио") || words.contains("фи") { return .surnameFirst }
        guard let surname = words.firstIndex(where: ["фамилия", "ф"].contains),
            let given = words.firstIndex(of: "имя") ?? words.firstIndex(of: "и")
        else { return nil }
        return surname < given ? .surnameFirst : .givenFirst
    }
}

extension Table {
    /// Gives each row the parts of its name in the order that the whole column shows.
    mutating func settleNames() {
        for column in kind.columns where places["surname"] == nil {
            guard case .fullName = column.value, let place = places[column.key] else { continue }
            let read = NameColumn(rows.map { $0[column.key] }, title: header[place], answers: kind.nameOrders)
            nameQuestions += read.questions
            for guess in read.guesses { account.guess(guess) }
            let given: [String] = column.gives.filter { places[$0] == nil }
            for (index, name) in read.names.enumerated() {
                guard let name, name.surname != rows[index]["surname"] else { continue }
                let parts: [String: String] = [
                    "surname": name.surname, "given_name": name.given, "patronymic": name.patronymic ?? "",
                ]
                var values: [String: String] = [column.key: rows[index][column.key]]
                for key in given { values[key] = parts[key] ?? "" }
                rows[index] = rows[index].correcting(values)
            }
        }
    }
}

extension TableKind {
    /// Returns this kind with the answers to ``Table/nameQuestions``, by their keys.
    public func ordering(names answers: [String: WrittenName.Order]) -> TableKind {
        var kind: TableKind = self
        kind.nameOrders = answers
        return kind
    }
}
