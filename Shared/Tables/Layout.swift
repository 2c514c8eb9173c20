/// Which column of a header fills which field of a kind of list.
struct Layout {
    /// How well a title names a field; the best comes first.
    private enum Match: Comparable {
        case said, key, title, shortened, ofParent, longer, lesser, counter
    }

    private static let counters = Set(
        ["№", "№ п/п", "п/п", "№ пп", "N", "N п/п", "№№", "номер п/п", "№ по порядку"].map { HeaderName($0) })
    /// The words of which a row counter's title must have one: «Количество» may begin with 1 and 2 and is no counter.
    private static let numberWords: Set = ["№", "n", "номер", "код", "id", "number"]
    private static let letters = Set(["буква", "литера", "литер", "буква класса", "литера класса"].map { HeaderName($0) })
    private static let grades = Set(["параллель", "год обучения", "номер класса"].map { HeaderName($0) })

    let header: Header
    /// The column index of each field, by its key.
    private(set) var places: [String: Int] = [:]
    /// The column that has the letter of the class, or its grade, where the class's own column has only the other.
    private(set) var classHalf: Int?
    private(set) var doubts: [Table.Doubt] = []
    /// Why a column is not used, by its index, where the reason is more specific than an unknown title.
    private(set) var reasons: [Int: Sentence] = [:]

    /// The columns that were recognised without some words of their titles.
    private(set) var longer: Set<Int> = []

    /// - Parameter rows: those below the header; without them, columns are judged by their titles alone.
    init(_ header: Header, of kind: TableKind, above rows: ArraySlice<Sheet.Row> = []) {
        self.header = header
        let counter = Self.counter(header, kind, rows)
        var claims: [(match: Match, field: Int, column: Int)] = []
        for (column, readings) in header.readings.enumerated() where !header.titles[column].isEmpty {
            if kind.said[readings.whole] == "" { reasons[column] = Sentence("It was said that this column is not needed.") }
            if column == counter || Self.counters.contains(readings.whole) { reasons[column] = Sentence("It only counts the rows.") }
            guard column != counter else { continue }
            let claimed: Int = claims.count
            for field in kind.columns.indices {
                guard let match = Self.match(readings, kind.columns[field], of: kind) else { continue }
                claims.append((match != .said && Self.isLesser(readings, in: kind) ? .lesser : match, field, column))
            }
            guard claims.count == claimed else { continue }
            claims += Self.fields(withLonger: readings, of: kind).map { (.longer, $0, column) }
        }
        var byField: [Int: (match: Match, column: Int)] = [:]
        var byColumn: [Int: (match: Match, field: Int)] = [:]
        // Of equally good titles with dates, «Дебет (Сальдо на 30.11.2026)», the latest comes first, and of one date the rightmost.
        let ranks: [Int] = header.titles.enumerated().map { column, title in
            let dates: [Int] = title.prefix(200).split { !$0.isNumber && $0 != "." }.compactMap { word in
                let parts: [Int] = word.split(separator: ".").compactMap { $0.count <= 4 ? Int($0) : nil }
                return parts.count == 3 ? parts[2] % 100 * 10_000 + parts[1] * 100 + parts[0] : nil
            }
            return dates.max().map { -1 - $0 * header.titles.count - column } ?? column
        }
        claims.sort { ($0.match, $0.field, ranks[$0.column]) < ($1.match, $1.field, ranks[$1.column]) }
        for (match, field, column) in claims {
            let title = header.titles[column]
            let meaning = kind.columns[field].title
            switch (byField[field], byColumn[column]) {
            case (nil, nil):
                (byField[field], byColumn[column]) = ((match, column), (match, field))
                places[kind.columns[field].key] = column
                if match == .longer { longer.insert(column) }
            case (let taken?, nil):
                let first = header.titles[taken.column]
                if reasons[column] == nil { reasons[column] = Sentence("The column «%@» is read instead.", first) }
                // What was said of an earlier file does not outweigh a title that names the field. An empty column and a copy are no rivals.
                let isRival = taken.match == match || taken.match == .said && match <= .title
                guard isRival, rows.contains(where: { !$0[column].isEmpty && $0[column] != $0[taken.column] }) else {
                    continue
                }
                let sentence = Sentence("Both «%@» and «%@» could be «%@». The first is read.", first, title, meaning)
                doubts.append(Table.Doubt(titles: [first, title], sentence: sentence))
            case (nil, let taken?) where taken.match == match && rows.contains { !$0[column].isEmpty }:
                let sentence = Sentence(
                    "The column «%@» could be «%@» or «%@». It is read as the first.", title, kind.columns[taken.field].title, meaning)
                doubts.append(Table.Doubt(titles: [title], sentence: sentence))
            default: break
            }
        }
        findClassHalf(kind, rows)
        doubtBeginnings(kind, rows)
    }

    private static func isLesser(_ readings: Header.Readings, in kind: TableKind) -> Bool {
        kind.lesser.contains(readings.whole) || readings.bare.contains(where: kind.lesser.contains)
    }

    /// Returns the indices of the fields that a title names once its further words are dropped.
    private static func fields(withLonger readings: Header.Readings, of kind: TableKind) -> [Int] {
        guard kind.said[readings.whole] == nil, !readings.isParents, readings.adult == nil else { return [] }
        // Where parents have columns too, only a pupil's own column is the pupil's.
        let isAboutPupils: Bool = !kind.knowsParents && kind.columns.contains(where: \.isChilds)
        for reading in readings.longer.readings {
            let found: [Int] = kind.columns.indices.filter { index in
                let field: TableKind.Column = kind.columns[index]
                return field.names.contains(reading.name) && !counters.contains(reading.name)
                    && (!reading.isOfPupil || field.isChilds || field.isClass || isAboutPupils)
            }
            if !found.isEmpty { return found }
        }
        return []
    }

    /// Asks about an unused column whose title begins like that of a field which no column fills: «Категория по приказу».
    private mutating func doubtBeginnings(_ kind: TableKind, _ rows: ArraySlice<Sheet.Row>) {
        guard !rows.isEmpty else { return }
        let given: Set<String> = Set(kind.columns.filter { places[$0.key] != nil }.flatMap { $0.gives + [$0.key] })
        let open: [TableKind.Column] = kind.columns.filter { field in
            !given.contains(field.key) && (field.gives.isEmpty || !field.gives.contains(where: given.contains))
        }
        for (column, readings) in header.readings.enumerated()
        where reasons[column] == nil && column != classHalf && !places.values.contains(column) {
            guard !readings.isParents, readings.adult == nil, !kind.foreign.contains(readings.whole),
                let field = open.first(where: { readings.longer.beginnings.contains(where: $0.names.contains) }),
                rows.contains(where: { !$0[column].isEmpty })
            else { continue }
            let title: String = header.titles[column]
            let sentence = Sentence("The column «%@» may be «%@». It is not read.", title, field.title)
            doubts.append(Table.Doubt(titles: [title], sentence: sentence))
        }
    }

    private static func match(_ readings: Header.Readings, _ field: TableKind.Column, of kind: TableKind) -> Match? {
        if let key = kind.said[readings.whole] { return key == field.key ? .said : nil }
        if field.names.contains(readings.whole) {
            return counters.contains(readings.whole) ? .counter : readings.whole == HeaderName(field.key) ? .key : .title
        }
        if readings.ofPerson.map(field.names.contains) == true { return .title }
        guard readings.bare.contains(where: field.names.contains) else { return nil }
        if let adult = readings.adult, !kind.speaks(of: adult) { return nil }
        return !readings.isParents ? .shortened : kind.knowsParents && !field.isChilds ? .ofParent : nil
    }

    /// Returns the first column's index if it only numbers the rows, lest its «Номер» be taken for a person's number.
    private static func counter(_ header: Header, _ kind: TableKind, _ rows: ArraySlice<Sheet.Row>) -> Int? {
        guard !rows.isEmpty, let first = header.titles.firstIndex(where: { !$0.isEmpty }),
            let field = kind.columns.first(where: { match(header.readings[first], $0, of: kind).map { $0 > .key } == true }),
            !field.isRequired, field.gives.isEmpty, case .number = field.value,
            ClassTitle.words(header.titles[first].prefix(200).lowercased()).contains(where: numberWords.contains)
        else { return nil }
        // Titles of blocks and signatures stand in this column too, and each block may count anew.
        let below = rows.prefix(12).filter { $0.cells.count { !$0.isEmpty } > 1 && $0[first] != header.titles[first] }.map { $0[first] }
            .filter { $0.contains(where: \.isNumber) }.prefix(8).map { Int($0.hasSuffix(".") ? String($0.dropLast()) : $0) }
        guard below.first == 1, zip(below, below.dropFirst()).allSatisfy({ $1 == 1 || $1 != nil && $0 == $1.map { $0 &- 1 } }) else {
            return nil
        }
        return below.count <= 2 || below.contains(2) ? first : nil
    }

    private mutating func findClassHalf(_ kind: TableKind, _ rows: ArraySlice<Sheet.Row>) {
        guard let key = kind.columns.first(where: \.isClass)?.key else { return }
        func free(_ names: Set<HeaderName>) -> Int? {
            header.readings.indices.first { column in
                let readings = header.readings[column]
                return ([readings.whole] + readings.bare).contains(where: names.contains) && !places.values.contains(column)
                    && kind.said[readings.whole] == nil
            }
        }
        let letter = free(Self.letters)
        let grade = free(Self.grades)
        guard let place = places[key] else {
            if let letter, let grade { (places[key], classHalf) = (grade, letter) }
            return
        }
        classHalf = letter ?? grade
        // «Класс» merged above both.
        guard classHalf == nil, header.titles.dropFirst(place + 1).first?.isEmpty ?? true else { return }
        if rows.prefix(20).contains(where: { $0[place + 1].count == 1 && Int($0[place]) != nil }) { classHalf = place + 1 }
    }
}
