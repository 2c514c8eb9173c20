import Events
import Tables

/// The lists of a school: what their columns are called, by us and by people.
enum RosterKind: String, CaseIterable, Sendable, Codable {
    case pupils, guardians, staff, contacts, schools, classes, families

    var table: TableKind {
        switch self {
        case .pupils: Self.ofPupils.preferringOthers(to: Self.identifiers + Self.registeredAddress)
        case .guardians: Self.ofGuardians.preferringOthers(to: Self.identifiers)
        case .staff: Self.ofStaff
        case .contacts: Self.ofContacts
        case .schools: Self.ofSchools
        case .classes: Self.ofClasses
        case .families: Self.ofFamilies.preferringOthers(to: Self.identifiers + Self.registeredAddress)
        }
    }

    private typealias Column = TableKind.Column
    private static let wholeName = ["surname", "given_name", "patronymic"]

    /// Returns column titles made of each word and each person: «Фамилия», «Фамилия ученика» and so on.
    private static func titles(_ words: [String], of whom: [String], alone: Bool) -> [String] {
        (alone ? words : []) + words.flatMap { word in whom.map { "\(word) \($0)" } }
    }

    static let pupil = ["ученика", "учащегося", "обучающегося", "ребёнка", "воспитанника"]
    /// Another system's identifier is a pupil's number only in a list that has no other.
    private static let identifiers: [String] = titles(["идентификатор"], of: pupil, alone: true)
    /// The address of registration is the home address only in a list that does not say where the pupil lives.
    static let registeredAddress: [String] = titles(
        [
            "адрес регистрации", "адрес по регистрации", "адрес постоянной регистрации", "адрес регистрации по месту жительства",
            "адрес по месту регистрации", "место регистрации", "адрес прописки", "адрес по прописке", "прописка",
        ], of: pupil, alone: true)
    private static let guardian = [
        "родителя", "законного представителя", "представителя", "родителя законного представителя", "матери", "отца",
    ]
    private static let employee = ["сотрудника", "работника", "учителя", "педагога"]
    private static let name = ["ФИО", "Ф.И.О.", "Фамилия, имя, отчество", "Фамилия, имя"]

    private static let school = Column("school", "школа", "код школы", "образовательная организация", "ОО", value: .line)
    private static let phone = Column(
        "phone", "телефон", "мобильный телефон", "моб. телефон", "моб. тел.", "сотовый", "сотовый телефон", "номер телефона",
        "контактный телефон",
        "телефон родителя", value: .number)
    private static let email = Column(
        "email", "почта", "электронная почта", "эл. почта", "e-mail", "электронный адрес", "адрес электронной почты", value: .line)

    private static let ofPupils = TableKind(
        "pupils",
        [
            school, Column("class", "класс", "класс/группа", "наименование класса", "класс обучения", value: .className, isBlockwise: true),
            Column(
                "pupil_number",
                titles: titles(["номер", "личный номер", "код", "идентификатор"], of: pupil, alone: true) + [
                    "номер личного дела", "№ личного дела", "табельный номер", "id",
                ],
                value: .number),
            Column(
                "full_name", titles: titles(name, of: pupil, alone: true) + ["ученик", "обучающийся"], value: .fullName, gives: wholeName),
            Column("surname", titles: titles(["фамилия"], of: pupil, alone: true), value: .line, isRequired: true),
            Column("given_name", titles: titles(["имя"], of: pupil, alone: true), value: .line, isRequired: true),
            Column("patronymic", titles: titles(["отчество"], of: pupil, alone: true), value: .line),
            Column("gender", titles: titles(["пол"], of: pupil, alone: true), value: .gender),
            Column(
                "birth_date",
                titles: titles(["дата рождения", "д.р.", "день рождения"], of: pupil, alone: true) + [
                    "дата рожд.", "date of birth", "birthday",
                ],
                value: .day, isRequired: true),
            Column(
                "admitted_on", "дата зачисления", "дата зачисления в ОО", "дата поступления",
                "дата поступления в школу",
                "дата прибытия", "дата приёма в школу", "зачислен", value: .day),
            Column(
                "address",
                titles: titles(
                    [
                        "домашний адрес", "адрес", "адрес проживания", "адрес места жительства", "место жительства",
                        "фактический адрес", "адрес фактического проживания",
                    ], of: pupil, alone: true) + registeredAddress, value: .line),
        ])

    /// A list of pupils that has classes but no birth dates. Only a page takes it, because its preview asks for them.
    static let classList: TableKind = TableKind(
        "pupils",
        ofPupils.columns.map { column in
            Column(
                column.key, titles: column.titles, value: column.value,
                isRequired: column.key == "class" || column.isRequired && column.key != "birth_date",
                gives: column.gives,
                isBlockwise: column.isBlockwise)
        }
    ).preferringOthers(to: identifiers + registeredAddress)

    /// A child and its adults in one row. The child may be named by its number alone, and needs no birth date if it is there already.
    private static let ofFamilies = TableKind(
        "families",
        ofPupils.columns.map { column in
            Column(
                column.key, titles: column.titles + (column.key == "full_name" ? ["ребёнок", "учащийся"] : []), value: column.value,
                isRequired: column.isRequired && column.key != "birth_date",
                gives: column.key == "pupil_number" ? ["surname", "given_name"] : column.gives, isBlockwise: column.isBlockwise)
        } + [
            Column("pupil_phone", titles: titles(AdultColumns.Field.phone.words, of: pupil, alone: false) + AdultColumns.Field.phone.words),
            Column("pupil_email", titles: titles(AdultColumns.Field.email.words, of: pupil, alone: false) + AdultColumns.Field.email.words),
            Column("relation", titles: AdultColumns.Field.relation.words),
        ] + AdultColumns.allCases.flatMap(\.columns))

    /// The columns of a list of parents.
    ///
    /// In the released format `surname` is the guardian's and a guardian number is required; titles with «родителя»
    /// need no number.
    private static let ofGuardians = TableKind(
        "guardians",
        [
            school,
            Column(
                "pupil_number",
                titles: titles(["номер", "личный номер", "код", "идентификатор"], of: pupil, alone: false),
                value: .number, isRequired: true),
            Column(
                "pupil_name", titles: titles(name, of: pupil, alone: false) + ["ребёнок", "ученик", "обучающийся", "учащийся"],
                value: .line,
                gives: ["pupil_number"]),
            Column("class", "класс", "класс ребёнка", value: .className, isBlockwise: true),
            Column("guardian_number", titles: titles(["номер", "код"], of: guardian, alone: false), value: .number, isRequired: true),
            Column("relation", "кем приходится", "степень родства", "родство", "родственная связь", value: .line),
            Column(
                "full_name",
                titles: titles(name, of: guardian, alone: false) + [
                    "родитель", "законный представитель", "родитель (законный представитель)",
                ],
                value: .fullName, gives: wholeName + ["guardian_number"]),
            Column(
                "guardian_surname", titles: titles(["фамилия"], of: guardian, alone: false), value: .line,
                gives: ["surname", "guardian_number"]),
            Column("surname", "фамилия", value: .line, isRequired: true),
            Column("given_name", titles: titles(["имя"], of: guardian, alone: true), value: .line, isRequired: true),
            Column("patronymic", titles: titles(["отчество"], of: guardian, alone: true), value: .line),
            Column("gender", titles: titles(["пол"], of: guardian, alone: true), value: .gender), phone, email,
        ])

    private static let ofStaff = TableKind(
        "staff",
        [
            school,
            Column(
                "staff_number",
                titles: titles(["номер", "личный номер", "код"], of: employee, alone: true) + ["табельный номер", "таб. №"], value: .number),
            Column(
                "full_name", titles: titles(name, of: employee, alone: true) + ["сотрудник", "учитель", "педагог"], value: .fullName,
                gives: wholeName),
            Column("surname", titles: titles(["фамилия"], of: employee, alone: true), value: .line, isRequired: true),
            Column("given_name", titles: titles(["имя"], of: employee, alone: true), value: .line, isRequired: true),
            Column("patronymic", titles: titles(["отчество"], of: employee, alone: true), value: .line),
            Column("gender", "пол", value: .gender),
            Column("role", "должность", "роль", "кем работает", value: .line, isRequired: true),
            Column("class", "класс", value: .className),
            Column("leads_class", "классное руководство", "классный руководитель", "кл. руководство", "кл. рук.", value: .className),
            Column("subject", "предмет", "предметы", "преподаваемый предмет", value: .line),
            Column("room", "кабинет", "№ кабинета", value: .number), phone,
            email,
        ])

    private static let ofContacts = TableKind(
        "contacts",
        [
            school, Column("question", "вопрос", "по какому вопросу", value: .line, isRequired: true),
            Column("name", "имя", "кто отвечает", "к кому обратиться", "ФИО", value: .line, isRequired: true), phone,
        ])

    private static let ofSchools = TableKind(
        "schools",
        [
            Column("school", "код школы", "код", value: .line, isRequired: true),
            Column("name", "название", "наименование", "название школы", value: .line, isRequired: true),
            Column("time_zone", "часовой пояс", value: .line), Column("modules", "модули", value: .line),
            Column("password_signs", value: .line),
            Column("second_factor", value: .line),
            Column("gradebook_name", "название журнала", value: .line), Column("gradebook_address", "адрес журнала", value: .line),
        ])

    private static let ofClasses = TableKind(
        "classes", [school, Column("class", "класс", "наименование класса", value: .className, isRequired: true)],
        // A list of people has classes too, and is none of classes where another of its columns was not understood.
        foreign: [
            "surname", "given_name", "full_name", "pupil_number", "staff_number", "guardian_number", "birth_date", "фамилия", "имя",
            "дата рождения",
        ]
            + name)
}
