import Kernel
import Tables

/// What the columns of a plan hold, by their titles.
struct PlanColumns: Sendable, Equatable {
    enum Role: String, Sendable {
        case number, section, topic, hours, work, homework, minutes, control, practical, date
    }

    /// By title, the name of the role that a school has given to a column; empty for one that is not needed.
    typealias Chosen = [String: String]

    let titles: [String]
    /// What each column holds; nil for a column that is not read.
    let roles: [Role?]

    /// The first column of a role.
    subscript(role: Role) -> Int? { roles.firstIndex(of: role) }

    /// The columns of a plan without a header, which has only topics.
    static let bare = PlanColumns(titles: [""], roles: [.topic])
}

extension PlanColumns {
    /// Detects the columns from a table's header; nil if the row is not a header.
    ///
    /// - Parameters:
    ///   - second: the header's second row. A title with nothing above it belongs to the title on its left.
    ///   - chosen: outweighs what the titles say.
    init?(_ first: [String], _ second: [String] = [], chosen: Chosen = [:]) {
        var titles: [String] = []
        var roles: [Role?] = []
        var above = ""
        for index in 0..<max(first.count, second.count) {
            let top = first.dropFirst(index).first ?? ""
            let below = second.dropFirst(index).first ?? ""
            if !top.isEmpty || below.isEmpty { above = top }
            titles.append("\(above) \(below)".oneLine)
            roles.append(Self.role(of: titles[index]) ?? (Self.role(of: above) == .date ? .date : nil))
        }
        roles = Self.withoutRivals(roles, titles)
        for (index, title) in titles.enumerated() {
            guard let name = chosen[title] else { continue }
            let role = Role(rawValue: name)
            roles = roles.map { $0 == role ? nil : $0 }
            roles[index] = role
        }
        guard let topic = roles.firstIndex(of: .topic) else { return nil }
        let isPlain = ["тема", "темы", "тема урока", "темы уроков", "тема занятия", "topic"].contains(
            titles[topic].foldedWords.joined(separator: " "))
        guard isPlain || chosen[titles[topic]] != nil || roles.count(where: { $0 != nil }) > 1 else { return nil }
        guard !first.contains(where: { Int($0) != nil }) else { return nil }
        self.init(titles: titles, roles: roles)
    }

    /// Tells the columns of a table without a head by their cells: topics, with numbers before them or hours after.
    ///
    /// It is nil where several columns have words, or the first row may be a head of unknown titles.
    init?(ofHeadless rows: [Sheet.Row]) {
        let wide: [Sheet.Row] = rows.filter { row in
            row.cells.count { !$0.isEmpty } > 1 && StatedTotal(row.cells) == nil && SideRow(row.cells) == nil
        }
        let all: Range<Int> = 0..<(wide.map(\.cells.count).max() ?? 0)
        func isWords(_ cell: String) -> Bool {
            cell.contains(where: \.isLetter) && PlanWords.hours(cell) == nil && PlanWords.numbers(cell) == nil
        }
        let wordy: [Int] = all.filter { column in wide.contains { isWords($0[column]) } }
        guard wordy.count == 1, let topic = wordy.first else { return nil }
        let number: Int? = all.first { column in
            column < topic && wide.allSatisfy { PlanWords.numbers($0[column]) != nil }
        }
        let hours: Int? = all.first { column in column > topic && wide.allSatisfy { PlanWords.hours($0[column]) != nil }
        }
        guard number != nil || hours != nil else { return nil }
        self.init(
            titles: all.map { _ in "" },
            roles: all.map { $0 == topic ? .topic : $0 == number ? .number : $0 == hours ? .hours : nil })
    }

    /// What the question about a plan's columns offers.
    static let kind = TableKind(
        "lesson plan",
        [
            .init("number", "номер урока"), .init("section", "раздел"), .init("topic", "тема", isRequired: true),
            .init("hours", "количество часов"), .init("work", "вид работы"), .init("homework", "домашнее задание"),
            .init("minutes", "минут на домашнее задание"), .init("control", "контрольные работы"),
            .init("practical", "практические работы"), .init("date", "дата"),
        ])

    /// Returns ``kind`` with the meanings that these titles have by themselves. A role has one column there.
    static func kind(withTitles titles: [String]) -> TableKind {
        let roles = withoutRivals(titles.map(role(of:)), titles)
        let names = roles.indices.map { roles[..<$0].contains(roles[$0]) ? "" : roles[$0]?.rawValue ?? "" }
        return kind.calling(Dictionary(zip(titles, names)) { first, _ in first })
    }

    /// Returns the roles with one column left for each, apart from numbers and dates.
    private static func withoutRivals(_ roles: [Role?], _ titles: [String]) -> [Role?] {
        var roles = roles
        // «Тема урока» beside «Раздел, тема»: the second is the section.
        let topics = roles.indices.filter { roles[$0] == .topic }
        let topic = topics.max { rank(ofTopic: titles[$0]) < rank(ofTopic: titles[$1]) } ?? 0
        for other in topics where other != topic {
            roles[other] = other < topic && !roles.contains(.section) && Self.rank(ofTopic: titles[other]) > 0 ? .section : nil
        }
        // Of several columns of hours «Всего» is the one, or that of the school's own programme.
        let ofHours: [Int] = roles.indices.filter { roles[$0] == .hours }
        if let all = ofHours.first(where: { titles[$0].foldedWords.contains { $0 == "всего" || $0.hasPrefix("рабоч") } }
        ) {
            for other in roles.indices where roles[other] == .hours && other != all { roles[other] = nil }
        }
        for index in roles.indices where roles[index] != .number && roles[index] != .date && roles[..<index].contains(roles[index]) {
            roles[index] = nil
        }
        return roles
    }

    static func role(of title: String) -> Role? {
        guard title.count < 120 else { return nil }
        let words = title.foldedWords
        func has(_ all: String...) -> Bool { words.contains(where: all.contains) }
        func begins(_ all: String...) -> Bool { words.contains { word in all.contains(where: word.hasPrefix) } }
        guard words.count <= 9, !words.contains(where: { Int($0) != nil }) else { return nil }
        let isHomework = begins("домаш") || has("дз", "дом", "homework") || words == ["д", "з"]
        if has("мин", "минут", "минуты", "minutes") || has("время") && (isHomework || begins("выполнен")) { return .minutes }
        if isHomework || words == ["задание"] { return .homework }
        if has("дата", "даты", "срок", "сроки", "неделя", "недели", "date") { return .date }
        let isCount = has("час", "часы", "часов", "часа", "ч", "всего", "кол", "количество", "hours")
        if isCount && begins("контрольн") || words == ["контрольные", "работы"] { return .control }
        if isCount && begins("практическ", "лаборатор") || words == ["практические", "работы"] { return .practical }
        if isCount { return begins("теор", "практик") ? nil : .hours }
        let isTopic = has("тема", "темы", "тем", "тематика", "topic")
        let isSection = begins("раздел") || has("глава", "модуль", "блок", "section")
        let isNumber = title.first == "№" || ["n", "no", "nn", "номер", "пп"].contains(words.first ?? "") || words == ["п", "п"]
        if isNumber && !has("тема") || words == ["урок"] { return isSection || has("темы", "четверти") ? nil : .number }
        if begins("деятельност"), !isTopic, has("вид", "виды", "форма", "формы") { return nil }
        if has("вид", "виды", "форма", "формы", "тип") && (has("работы", "работ", "задания") || begins("контрол")) || words == ["контроль"]
        {
            return .work
        }
        if isTopic { return .topic }
        if isSection { return .section }
        return ["содержание", "наименование", "название"].contains(words.first ?? "") ? .topic : nil
    }

    private static func rank(ofTopic title: String) -> Int {
        let words = title.foldedWords
        guard words.contains(where: { $0.hasPrefix("тем") || $0 == "topic" }) else { return 0 }
        if words.contains(where: { $0.hasPrefix("урок") || $0.hasPrefix("занят") }) { return 3 }
        return words.contains { $0.hasPrefix("раздел") } ? 1 : 2
    }

    /// Whether a title in a header's second row, such as «план» or «факт», belongs under «Дата».
    static func isOfDate(_ title: String) -> Bool { title.foldedWords.contains { $0.hasPrefix("план") || $0.hasPrefix("факт") } }

    /// Whether a row continues the header above it, with titles such as «план», «факт», «Всего», «п/п».
    static func isSecondRow(_ cells: [String]) -> Bool {
        let beginnings = ["план", "факт", "всего", "предметн", "метапредм", "личностн", "теори"]
        let endings = ["п п", "урока", "часов", "задание", "работы", "контрольные работы", "практические работы"]
        let filled = cells.filter { !$0.isEmpty }.map(\.foldedWords)
        func isKnown(_ words: [String]) -> Bool {
            endings.contains(words.joined(separator: " "))
                || words.count <= 2 && words.contains { word in beginnings.contains { word.hasPrefix($0) } }
        }
        guard !cells.contains(where: { PlanWords.numbers($0) != nil }), filled.allSatisfy({ $0.count <= 6 }) else { return false }
        // The dates of several classes: «7А», «7Б».
        let areClasses = cells.first == "" && filled.count > 1 && filled.allSatisfy { ClassName($0.joined()) != nil }
        return areClasses || filled.count(where: isKnown) >= (filled.count > 2 || cells.first != "" ? 2 : 1)
    }
}
