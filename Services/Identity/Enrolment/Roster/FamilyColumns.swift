import Kernel
import Lists
import Tables

/// Assigns each column to the child or an adult, in a list that has a child and its adults in one row.
///
/// A title that names nobody, such as «Телефон», belongs to the person on its left. Where that leaves a doubt, no adult
/// gets the column.
struct FamilyColumns {
    private typealias Field = AdultColumns.Field

    /// The table kind, with this file's columns assigned to their people.
    let kind: TableKind
    /// ``kind`` without the school's own column choices, which are stored only where they differ from it.
    let unanswered: TableKind
    private(set) var guesses: [Sentence] = []
    private(set) var doubts: [Sentence] = []
    /// Whether the school has chosen the meaning of any of this file's columns for a list of families.
    let isAnswered: Bool

    /// The field meant by each column title that names no person, keyed by the title's folded words.
    private static let bare: [[String]: Field] = Dictionary(
        [Field.given, .patronymic, .gender, .phone, .email, .relation].flatMap { field in field.words.map { ($0.foldedWords, field) } }
    ) { first, _ in first }

    /// Maps the column keys of a list of parents to those of a list of families.
    private static let ofGuardians = [
        "pupil_name": "full_name", "full_name": "parent_name", "guardian_surname": "parent_surname", "surname": "parent_surname",
        "given_name": "parent_given_name", "patronymic": "parent_patronymic", "gender": "parent_gender", "phone": "parent_phone",
        "email": "parent_email", "relation": "parent_relation", "guardian_number": "parent_number",
    ]

    /// - Returns: nil where the file does not name a child and an adult.
    init?(_ file: TableFile, names: ColumnNames) {
        let families = RosterKind.families.table
        let own = names.said(of: RosterKind.families.table)
        var said = Self.saidOfOtherLists(file, names).merging(own) { $1 }
        guard let found = FileColumns(of: file, as: families.calling(said)), found.missing.isEmpty else { return nil }
        let keys = Set(found.columns.compactMap(\.meaning))
        let adults = AdultColumns.allCases.filter { $0.nameKeys.contains(where: keys.contains) }
        let namesChild = keys.contains("full_name") || keys.contains("surname")
        var left: AdultColumns?
        var passed: [AdultColumns] = []
        var filled = keys
        for column in found.columns {
            let title = column.title
            let key = column.meaning ?? ""
            if let adult = adults.first(where: { $0.nameKeys.contains(key) }) {
                (left, passed) = (adult, passed + [adult])
                continue
            }
            if key == "birth_date", left != nil, said[title] == nil, Set(title.foldedWords).isDisjoint(with: Self.child) {
                doubts.append(Sentence("«%@» stands behind an adult's name. It is read as the child's.", title))
            }
            if ["full_name", "surname", "birth_date"].contains(key) { left = nil }
            // «Телефон родителя» in a list that has only «ФИО матери».
            let orphan = adults.contains(.parent) ? nil : Field.allCases.first { AdultColumns.parent.key($0) == key }
            guard said[title] == nil, let field = orphan ?? Self.bare[title.foldedWords] else { continue }
            // The list's only «Пол» behind an adult: a mother's and a father's need none, another adult's could be meant.
            if key == "gender", keys.contains("birth_date"), let left {
                if left != .mother, left != .father {
                    doubts.append(Sentence("«%@» stands behind an adult's name. It is read as the child's.", title))
                }
                continue
            }
            // Its cells say whose each number is.
            if field == .phone, adults.count > 1, Self.namesOwners(column.examples) { continue }
            let lacking = adults.filter { !filled.contains($0.key(field)) }
            let isContact = field == .phone || field == .email
            let isOfAdults = orphan != nil || field == .relation || !namesChild
            var owner = left.flatMap { left in
                lacking.contains(left) && passed.allSatisfy { $0 == left || !lacking.contains($0) } ? left : nil
            }
            if isOfAdults, adults.count == 1 { owner = lacking.first }
            if let named = owner, field == .given || field == .patronymic, !keys.contains(named.key(.surname)) { owner = nil }
            if let owner {
                said[title] = owner.key(field)
                filled.insert(owner.key(field))
                guesses.append(Sentence("The column «%@» is read as «%@».", title, families.column(owner.key(field))?.title ?? ""))
            } else if isContact, !lacking.isEmpty, !column.examples.isEmpty, left != nil || lacking.count == adults.count {
                doubts.append(Sentence("It is not clear whose «%@» is: it is given to no adult.", title))
            }
        }
        kind = families.calling(said)
        unanswered = families.calling(said.filter { own[$0.key] == nil })
        isAnswered = found.columns.contains { own[$0.title] != nil }
    }

    private static let child = Set(RosterKind.pupil.map(\.folded))

    private static func namesOwners(_ cells: [String]) -> Bool {
        !cells.isEmpty && cells.allSatisfy { NamedPhones($0) != nil }
    }

    /// Returns the meanings, by title, that the school chose for columns of its lists of pupils and of parents.
    private static func saidOfOtherLists(_ file: TableFile, _ names: ColumnNames) -> [String: String] {
        let parents = names.said(of: RosterKind.guardians.table).mapValues { ofGuardians[$0] ?? $0 }
        let pupils = names.said(of: RosterKind.pupils.table).filter { !$0.value.isEmpty }
        guard !parents.isEmpty else { return pupils }
        let columns = FileColumns(of: file, as: names.callsColumns(of: RosterKind.pupils.table))?.columns ?? []
        let childs = Set(columns.filter { $0.meaning != nil }.map(\.title))
        return parents.filter { !childs.contains($0.key) }.merging(pupils) { $1 }
    }

    /// Whether a table says no more than a list of parents does: one parent, and of the child only who it is.
    func isOfParentsOnly(_ table: Table) -> Bool {
        let ofChild: [String] = ["school", "class", "pupil_number", "full_name", "address"]
        return !isAnswered && doubts.isEmpty
            && table.places.keys.allSatisfy { $0.hasPrefix("parent_") || ofChild.contains($0) }
            && table.rows.allSatisfy { AdultColumns.parent.shared(in: $0, at: table.places["parent_name"]) == nil }
    }
}
