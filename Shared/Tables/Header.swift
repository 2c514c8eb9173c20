import Kernel

/// One or two rows of a sheet, read as the titles of its columns.
struct Header {
    /// The person whom a column describes, where a list has a child and its parents in one row.
    struct Person {
        /// The person's word in the genitive, as titles have it: «ФИО матери».
        let genitive: String
        let isParent: Bool

        private static let all: [String: Person] = {
            let forms: [(Bool, [String])] = [
                (true, ["матери", "мать", "мама", "мамы", "маме"]), (true, ["отца", "отец", "отце", "папа", "папы", "папе"]),
                (true, ["родителя", "родитель", "родители", "родителей", "родителе", "родителях"]),
                (true, ["представителя", "представитель", "представителе", "представители"]), (true, ["опекуна", "опекун", "опекуне"]),
                (false, ["ребёнка", "ребенка", "ребёнок", "ребенок", "ребёнке", "ребенке"]), (false, ["ученика", "ученик", "ученике"]),
                (false, ["обучающегося", "обучающийся", "обучающемся", "обучающиеся"]),
                (false, ["учащегося", "учащийся", "учащемся", "учащиеся"]),
            ]
            return Dictionary(uniqueKeysWithValues: forms.flatMap { form in form.1.map { ($0, Person(form.1[0], isParent: form.0)) } })
        }()

        private init(_ genitive: String, isParent: Bool) { (self.genitive, self.isParent) = (genitive, isParent) }

        /// Finds the person that a title names: «Мать», «Сведения об отце», or «Родитель 2», whose number is kept.
        init?(namedIn title: String) {
            let words = ClassTitle.words(title.prefix(200).lowercased())
            let named = words.compactMap { Self.all[$0] }
            guard let person = named.first(where: \.isParent) ?? named.first else { return nil }
            self.init(
                ([person.genitive] + words.filter { $0.count == 1 && Int($0) != nil }).joined(separator: " "), isParent: person.isParent)
        }
    }

    /// The ways to read one title.
    struct Readings {
        let whole: HeaderName
        /// The title with its bracketed person in the genitive: «ФИО (мать)» is «ФИО матери».
        let ofPerson: HeaderName?
        /// The title without its brackets, «Дата рождения (дд.мм.гггг)», or without its unit, «Цена, руб.».
        let bare: [HeaderName]
        let isParents: Bool
        /// The beginning of the word for another adult in its brackets: «ФИО (классного руководителя)».
        let adult: String?
        let longer: LongerTitle

        init(_ title: String) {
            whole = HeaderName(title)
            let front = String(title.prefix { $0 != "(" })
            let person = Person(namedIn: String(title.dropFirst(front.count)))
            ofPerson = person.map { HeaderName("\(front) \($0.genitive)") }
            isParents = person?.isParent ?? false
            adult = front.count < title.count ? LongerTitle.adult(namedIn: String(title.dropFirst(front.count))) : nil
            longer = LongerTitle(front)
            var shorter = front.count < title.count ? [front] : []
            if let bracket = title.lastIndex(of: "("), bracket > front.endIndex { shorter.insert(String(title[..<bracket]), at: 0) }
            if let comma = front.lastIndex(of: ","), Header.isUnit(String(front[comma...])) { shorter.append(String(front[..<comma])) }
            bare = shorter.map { HeaderName($0) }
        }
    }

    /// The indices of the header's rows in its sheet.
    let rows: Range<Int>
    /// The columns' titles, made distinct where the file repeats one.
    let titles: [String]
    let readings: [Readings]
    /// Whether merged cells or the words of the upper row show that both rows are the header.
    let isCertain: Bool
    /// The titles that came several times and were given to the person named on their left.
    let attributed: [String]

    init(_ written: [String], rows: Range<Int>, isCertain: Bool = false) {
        var titles = written.prefix(TableLimits.columns).map(Self.title)
        var attributed: [String] = []
        func repeated() -> Set<Int> {
            let places = Dictionary(grouping: titles.indices.filter { !titles[$0].isEmpty }) { titles[$0].lowercased() }
            return Set(places.values.filter { $0.count > 1 }.joined())
        }
        let twice = repeated()
        var person: Person?
        for index in titles.indices where !twice.isEmpty {
            if let named = Person(namedIn: titles[index]) {
                person = named
            } else if twice.contains(index), let person {
                titles[index] += " (\(person.genitive))"
                attributed.append(titles[index])
            }
        }
        for index in twice.isEmpty ? [] : repeated() { titles[index] += " (\(Sheet.letters(ofColumn: index)))" }
        (self.rows, self.titles, self.isCertain, self.attributed) = (rows, titles, isCertain, attributed)
        readings = titles.map { Readings(String($0.prefix(200))) }
    }

    /// Every row at the top of a sheet that may be the header, and every pair of rows.
    static func candidates(in sheet: Sheet) -> [Header] {
        let top = sheet.rows.indices.prefix(HeaderSearch.depth)
        let pairs = top.compactMap { Header(pairAt: $0, in: sheet) }
        let taken = Set(pairs.filter(\.isCertain).flatMap(\.rows))
        let single = top.filter { !taken.contains($0) }.map { Header(sheet.rows[$0].cells, rows: $0..<($0 + 1)) }
        return (single + pairs).sorted { ($0.rows.upperBound, $0.rows.count) < ($1.rows.upperBound, $1.rows.count) }
    }

    /// Two rows of which the upper one groups the titles of the lower one; nil where they do not look so.
    init?(pairAt index: Int, in sheet: Sheet) {
        guard index + 1 < sheet.rows.count else { return nil }
        let upper = sheet.rows[index]
        let lower = sheet.rows[index + 1]
        let width = min(max(upper.cells.count, lower.cells.count), TableLimits.columns)
        guard lower.number == upper.number + 1, (1..<max(1, width)).contains(where: { upper[$0].isEmpty && !lower[$0].isEmpty }),
            lower.cells.count(where: { !$0.isEmpty }) >= 2, !lower.cells.contains(where: Self.isValue)
        else { return nil }
        let merges = sheet.merges.filter { $0.rows.lowerBound == upper.number }
        let filled = upper.cells.filter { !$0.isEmpty }
        // One cell at the left above everything is the list's title.
        guard filled.count > 1 || lower.cells.prefix(upper.cells.prefix(while: \.isEmpty).count).contains(where: { !$0.isEmpty }) else {
            return nil
        }
        var group = ""
        var groups: Set<String> = []
        let titles = (0..<width).map { column -> String in
            if !upper[column].isEmpty {
                group = lower[column].isEmpty && merges.isEmpty ? "" : Self.title(upper[column])
            } else if !merges.isEmpty, !merges.contains(where: { $0.columns.contains(column) }) {
                group = ""
            }
            guard !lower[column].isEmpty, !group.isEmpty else { return lower[column].isEmpty ? upper[column] : lower[column] }
            groups.insert(group)
            if Self.isUnit(lower[column]) { return "\(group) (\(lower[column]))" }
            return "\(lower[column]) (\(Person(namedIn: group)?.genitive ?? group))"
        }
        let isDeep = merges.contains { $0.rows.upperBound == lower.number } && merges.contains { $0.rows.upperBound == upper.number }
        let namesParent = groups.contains { ClassTitle.words($0).count <= 4 && Person(namedIn: $0)?.isParent == true }
        // A first row of the list may lie below a header with a gap; it would not leave a title's cell empty or repeat itself.
        let isLowerOfTitles = Set(lower.cells).count < lower.cells.count || (0..<width).contains { lower[$0].isEmpty }
        let isGrouping = filled.count * 2 <= width + 1 && (isLowerOfTitles || !merges.isEmpty)
        self.init(
            titles, rows: index..<(index + 2), isCertain: !filled.contains(where: Self.isValue) && (isDeep || namesParent && isGrouping))
    }

    /// A title is repeated beside each of its values, so a long one is cut off.
    private static func title(_ cell: String) -> String { cell.utf8.count > 300 ? String(cell.prefix(300)) : cell }

    private static func isUnit(_ text: String) -> Bool { CellValue.units.contains(text.lowercased().filter { $0.isLetter || $0 == "₽" }) }

    /// Returns whether a cell is a number, a date or a class, and so belongs to a data row and not to a header.
    static func isValue(_ cell: String) -> Bool {
        guard cell.contains(where: \.isNumber) else { return false }
        if case (_, nil) = CellValue.day.read(cell) { return true }
        return !cell.contains(where: \.isLetter) || cell.count <= 4 && CellValue.className.read(cell).refused == nil
    }
}
