import Directory
import Events
import JournalCore
import Kernel
import Lists
import Tables

/// The import table of group memberships: one row for each pupil or teacher in each group.
/// A OneRoster ZIP is converted to this table.
enum GroupList {
    static let teacher = "teacher"
    static let pupil = "pupil"
    /// The column of OneRoster's `classes.csv` that holds a `GroupPurpose`.
    static let purposeColumn: String = "metadata.zvonok.purpose"

    static let kind = TableKind(
        "groups",
        [
            .init("subject", "Предмет", value: .line, isRequired: true), .init("group", "Группа", "название группы", value: .label),
            .init("classes", "Классы", "класс", value: .line),
            .init(
                "kind", "Вид группы",
                value: .word(GroupKind.allCases.map { (word: $0.rawValue, written: spellings($0)) })),
            .init("purpose", "Назначение", value: .word(GroupPurpose.allCases.map { (word: $0.rawValue, written: spellings($0)) })),
            .init("role", "Кто", "роль", value: .word([(pupil, ["ученик", "ученица", "student"]), (teacher, ["учитель", "teacher"])])),
            .init("number", "Номер", "номер в списках", "личный номер", "табельный номер", value: .label, isRequired: true),
            .init("name", "ФИО", "фамилия и имя", value: .line), .init("from", "Начало", value: .day), .init("until", "Конец", value: .day),
            .init("group_code", "Код группы"), .init("person_code", "Код человека"),
        ])

    private static func spellings(_ kind: GroupKind) -> [String] {
        [kind.rawValue.lowercased(), written(kind), written(kind).folded].map { $0.filter(\.isLetter) }
    }

    private static func written(_ kind: GroupKind) -> String {
        switch kind {
        case .wholeClass: "весь класс"
        case .subgroup: "подгруппа"
        case .merged: "объединённые классы"
        case .club: "кружок"
        case .course: "курс"
        case .supplementary: "дополнительное образование"
        }
    }

    private static func spellings(_ purpose: GroupPurpose) -> [String] {
        ([purpose.rawValue.lowercased()] + names(of: purpose).flatMap { [$0, $0.folded] }).map { $0.filter(\.isLetter) }
    }

    private static func names(of purpose: GroupPurpose) -> [String] {
        switch purpose {
        case .extracurricular: ["внеурочная деятельность", "внеурочная", "внеурочка", "курс"]
        case .club: ["кружок", "секция"]
        case .extendedDay: ["группа продлённого дня", "гпд", "продлёнка"]
        case .individual: ["индивидуально"]
        }
    }

    /// Converts a OneRoster ZIP to a table: its enrollments under their row numbers, then the groups without members.
    static func table(of zip: OneRoster) throws -> TableFile {
        var account = zip.account
        account.guess(Sentence("Rows are counted in enrollments.csv."))
        func isHomeroom(_ group: OneRoster.Row) -> Bool { group["classType"].lowercased() == "homeroom" }
        func cells(of group: OneRoster.Row) -> [String] {
            let subject = zip.row(group["courseSourcedId"], of: .courses)?["title"] ?? group.list("subjects").first ?? group["title"]
            let title = group[OneRosterFile.Extra.group].isEmpty ? group["title"] : group[OneRosterFile.Extra.group]
            let kind = GroupKind(rawValue: group[OneRosterFile.Extra.kind]).map(written) ?? ""
            let purpose: String = GroupPurpose(rawValue: group[purposeColumn]).flatMap { names(of: $0).first } ?? ""
            return [subject, title, group[OneRosterFile.Extra.classes], kind, purpose]
        }
        var rows: [Sheet.Row] = []
        var filled: Set<String> = []
        for row in zip.rows(.enrollments) {
            guard let group = zip.row(row["classSourcedId"], of: .classes), !isHomeroom(group),
                let user = zip.row(row["userSourcedId"], of: .users)
            else { continue }
            let name = [user["familyName"], user["givenName"]].joined(separator: " ")
            guard let role = ["student": "ученик", "teacher": "учитель"][row["role"].lowercased()] else {
                account.skip(row: row.line, cells: [name, row["role"]], why: Sentence("A group has only pupils and teachers."))
                continue
            }
            filled.insert(group.id)
            let days: [String] = [String(row["beginDate"].prefix(10)), zip.lastDay(of: row)?.iso ?? row["endDate"]]
            rows.append(
                Sheet.Row(number: row.line, cells: cells(of: group) + [role, zip.number(of: user), name] + days + [group.id, user.id]))
        }
        let last = zip.rows(.enrollments).last?.line ?? 1
        for (place, group) in zip.rows(.classes).filter({ !isHomeroom($0) && !filled.contains($0.id) }).enumerated() {
            rows.append(Sheet.Row(number: last + 1 + place, cells: cells(of: group) + ["", "", "", "", "", group.id, ""]))
        }
        let homerooms = zip.rows(.classes).filter(isHomeroom).map { $0["title"] }
        account.skip(Sentence("Homerooms"), cells: homerooms, why: Sentence("They are the school's classes, which come with the people."))
        guard !rows.isEmpty else { throw FileRefused(Sentence("The ZIP has no groups that learn a subject: see its classes.csv.")) }
        return TableFile(zip, rows: [Sheet.Row(number: 1, cells: kind.columns.map(\.title))] + rows, leftOut: account)
    }
}

extension ListDoor {
    /// The import endpoint at which the deputy head or the curator uploads groups with their pupils and teachers.
    static let groups = ListDoor(
        "/journal/schools/{school}/group-lists", .manageGroups, from: [Home("groups", "Groups", "/journal/groups")],
        Words(
            title: "Load groups and teachers", field: "A ZIP of OneRoster, or a list of groups",
            hint: "Rosters in OneRoster 1.2 or 1.1, or a table like the example. The curator loads the people first, from the same ZIP."),
        kind: GroupList.kind, reading: .oneRoster { try GroupList.table(of: $0) },
        example: [
            ("Предмет", "Английский язык"), ("Группа", "1 группа"), ("Классы", "7Б"), ("Вид группы", "подгруппа"), ("Кто", "ученик"),
            ("Номер", "1001"), ("ФИО", "Ветрова Анна"),
        ]
    ) { table, context, tx, outbox in
        try StudyGroups.lock(context.school, in: tx)
        let outcome = try ImportGroups(table, school: context.school, at: context.now, in: tx).run(in: tx)
        if !context.isPreview { try GroupStates.tell(in: tx, outbox: outbox) }
        context.done.add(table.rows.count)
        return outcome
    }
}
