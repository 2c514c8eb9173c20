import Kernel
import Tables

/// The columns of one adult in a list that has a child and its adults in one row.
enum AdultColumns: String, CaseIterable, Sendable {
    case parent, mother, father, parent2, custodian

    enum Field: String, CaseIterable, Sendable {
        case name, surname, given = "given_name", patronymic, gender, phone, email, relation, number

        /// The column titles for this field, without the word that names the adult.
        var words: [String] {
            switch self {
            case .name: ["ФИО", "Фамилия, имя, отчество", "Фамилия, имя"]
            case .surname: ["фамилия"]
            case .given: ["имя"]
            case .patronymic: ["отчество"]
            case .gender: ["пол"]
            case .phone:
                [
                    "телефон", "тел.", "мобильный телефон", "моб. телефон", "моб. тел.", "сотовый", "сотовый телефон", "номер телефона",
                    "контактный телефон", "phone", "телефоны", "контактные телефоны",
                ]
            case .email: ["почта", "электронная почта", "эл. почта", "e-mail", "email", "электронный адрес", "адрес электронной почты"]
            case .relation: ["кем приходится", "степень родства", "родство", "родственная связь", "relation"]
            case .number: ["номер", "код"]
            }
        }
    }

    /// How titles name the adult: «телефон матери», «мать: телефон».
    private var names: (genitive: [String], nominative: [String]) {
        switch self {
        case .parent:
            (
                [
                    "родителя", "законного представителя", "представителя", "родителя законного представителя", "родителей",
                    "родителей законных представителей", "родителя 1", "первого родителя", "представителя 1", "законного представителя 1",
                    "законных представителей", "матери и отца", "мамы и папы",
                ],
                [
                    "родитель", "законный представитель", "родитель законный представитель", "родитель 1", "представитель 1", "родители",
                    "законные представители", "родители законные представители",
                ]
            )
        case .mother: (["матери", "мамы"], ["мать", "мама"])
        case .father: (["отца", "папы"], ["отец", "папа"])
        case .parent2:
            (["второго родителя", "родителя 2", "представителя 2", "законного представителя 2"], ["родитель 2", "представитель 2"])
        case .custodian: (["опекуна", "попечителя"], ["опекун", "попечитель"])
        }
    }

    /// The adult's relation to the child when the row has no cell for it.
    var relation: String { self == .parent || self == .parent2 ? "" : names.nominative[0] }

    func key(_ field: Field) -> String { "\(rawValue)_\(field.rawValue)" }

    /// The keys of the name columns; a list that has any of them includes this adult.
    var nameKeys: [String] { [key(.name), key(.surname)] }

    /// The adult's columns. One adult's name is required, and any adult's name column satisfies that.
    var columns: [TableKind.Column] {
        let required = Self.parent.key(.name)
        let names = names
        return Field.allCases.map { field in
            let titles = field.words.flatMap { word in (names.genitive + names.nominative).map { "\(word) \($0)" } }
            let key = key(field)
            return TableKind.Column(
                key, titles: titles + (field == .name ? names.nominative : []),
                value: field == .gender ? .gender : field == .phone || field == .number ? .number : .line, isRequired: key == required,
                gives: nameKeys.contains(key) && key != required ? [required] : [])
        }
    }

    /// The adult of a row; nil where the row names none.
    ///
    /// - Parameter whole: the name that stands in one cell, as its column takes it apart.
    func person(in row: Table.Row, whole: PersonName?) throws -> RosterPerson? {
        let isWhole = !row[key(.name)].isEmpty && row[key(.surname)].isEmpty
        let column = key(isWhole ? .name : .surname)
        guard !Self.meansNobody(row[column]) else { return nil }
        let parts = PersonName(surname: row[column], given: row[key(.given)], patronymic: row[key(.patronymic)])
        // Digits are a phone or a date in the same cell, but «1» also stands for the palochka, as in «Ц1аева».
        guard let name = isWhole ? whole : parts, !name.given.isEmpty, name.full.count <= 200,
            !name.full.contains(where: { $0.isNumber && $0 != "1" || "@;,()/".contains($0) })
        else { throw LineRefused("Write surname, name and patronymic of one adult here, and nothing else.", at: column) }
        if let why = row.refusal(of: key(.number)) { throw LineRefused(why, at: key(.number)) }
        var person = try RosterPerson(number: row[key(.number)], name: name, in: row, gender: key(.gender), relation: relation(in: row))
        if !isWhole, row.lacks(key(.patronymic)) { person.lacking.insert(.patronymic) }
        return person
    }

    func relation(in row: Table.Row) -> String { row[key(.relation)].isEmpty ? relation : row[key(.relation)] }

    /// Whether a cell is empty, a dash, or words such as «нет данных».
    static func meansNobody(_ cell: String) -> Bool {
        guard let first = cell.foldedWords.first else { return true }
        return ["нет", "не", "отсутствует", "умер", "умерла", "прочерк", "сведений", "данных", "лишен", "лишена", "мать", "одинокая"]
            .contains(first) && cell.split(separator: " ").dropFirst().allSatisfy { $0.first?.isUppercase != true }
    }
}
