import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres

/// The tables of a school's export that no importer reads: whose the accounts are, and what families have signed.
///
/// They have the school's present pupils and its leavers. A pupil who went on to another school of this installation is
/// in that school's export, with his account.
struct SchoolRecords {
    private typealias Column = ExportTable.Column

    let school: UUID
    let zone: SchoolZone

    /// The owners of the accounts in Ledger's export, which has no names (D-05).
    func owners(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Лицевой счёт", "own.account_number"), .text("ИДН", "own.pupil_code"), .text("ФИО", Self.name("p")),
            .text("Класс", Self.className), .text("Кто", "own.who"),
            .text(ExportTable.personCode, "p.id"),
        ]
        let source: SQL = """
            (select person_id, true as is_pupil, case when ended then 'выбывший ученик' else 'ученик' end as who,
                    account_number, pupil_code, case when not ended then class_id end as class_id
                from pupil where school_id = \(school)
                union all
                select person_id, false, case when bool_and(ended) then 'бывший сотрудник' else 'сотрудник' end, null, null, null
                from role_held where school_id = \(school) group by person_id) own
            join person p on p.id = own.person_id left join \(SQL.classes(of: school)) k on k.id = own.class_id
            order by own.is_pupil desc, \(SQL.nameOrder(of: "p")), p.id
            """
        let about = """
            чьи счета в выгрузке бухгалтера. Счёт ученика ищите там по номеру, счёт сотрудника — по коду человека.
            """
        return try ExportTable("account-owners", about: about, columns, from: source, in: tx)
    }

    func papers(in tx: borrowing Transaction) throws -> [ExportTable] {
        try [consents(in: tx), consentTexts(in: tx), contracts(in: tx), pastClasses(in: tx), certificates(in: tx)]
    }

    /// Each building with each of its open classes; a building without classes has one row.
    func buildings(in tx: borrowing Transaction) throws -> ExportTable {
        let known: [SchoolBuilding] = try SchoolBuildings.of(school, in: tx)
        let classes: [ListedClass] = try ListedClass.of(school, in: tx)
        let rows: [[String]] = known.flatMap { building -> [[String]] in
            let own: [ListedClass] = classes.filter { one in known.first { $0.classIDs.contains(one.id) }?.id ?? school == building.id }
            return own.isEmpty ? [[building.name, ""]] : own.map { [building.name, $0.name.compact] }
        }
        return ExportTable("buildings", about: "здания школы и их классы.", columns: ["Здание", "Класс"], rows: rows)
    }

    private func consents(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Согласие", "t.title"), .text("Редакция", "t.version"),
            .text("Решение", "case when c.given then 'дано' else 'отозвано' end"), .moment("Когда", "c.at", in: zone),
            .text("Кто решил", Self.name("signer")), .text("Код текста", "t.id"),
        ]
        let source: SQL = """
            \(Self.pupils) join consent c on c.person_id = p.id join consent_text t on t.id = c.text_id
            join person signer on signer.id = c.by_person_id
            where u.school_id = \(school) and (t.school_id is null or t.school_id = \(school)) and c.cancelled_at is null
            order by \(SQL.nameOrder(of: "p")), p.id, t.purpose, c.at, c.id
            """
        let about = "все решения о согласиях учеников. По каждому виду согласия действует последнее."
        return try ExportTable("consents", about: about, Self.ofPupil(columns), from: source, in: tx)
    }

    private func consentTexts(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Код текста", "id"), .text("Согласие", "title"), .text("Редакция", "version"),
            .moment("Опубликована", "published_at", in: zone), .text("Текст", "body"),
        ]
        let source: SQL = "consent_text where school_id is null or school_id = \(school) order by purpose, published_at"
        return try ExportTable(
            "consent-texts", about: "тексты согласий во всех редакциях.", columns, from: source, in: tx)
    }

    private func contracts(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Лицевой счёт", "u.account_number"), .text("Кто подписал", Self.name("signer")),
            .day("Подписан", "c.signed_on"), .moment("Заменён или прекращён", "c.ended_at", in: zone),
        ]
        let source: SQL = """
            \(Self.pupils) join contract c on c.child_id = p.id join person signer on signer.id = c.guardian_id
            where u.school_id = \(school) order by \(SQL.nameOrder(of: "p")), p.id, c.entered_at
            """
        let about = "договоры с родителями об оплате услуг в школе."
        return try ExportTable("contracts", about: about, Self.ofPupil(columns), from: source, in: tx)
    }

    private func pastClasses(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [.text("Класс", Self.className), .day("С", "c.from_on"), .day("По", "c.until_on")]
        let source: SQL = """
            class k join past_class c on c.class_id = k.id join person p on p.id = c.person_id
            where k.school_id = \(school) order by \(SQL.nameOrder(of: "p")), p.id, c.until_on
            """
        let about = "прежние классы всех, кто учился в школе."
        return try ExportTable("past-classes", about: about, Self.ofPupil(columns), from: source, in: tx)
    }

    private func certificates(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [.text("Год", "c.year"), .text("Номер", "c.number"), .day("Выдана", "c.issued_on")]
        let source: SQL = """
            study_certificate c join person p on p.id = c.person_id
            where c.school_id = \(school) order by c.year, c.number
            """
        let about = "выданные справки об обучении."
        return try ExportTable("study-certificates", about: about, Self.ofPupil(columns), from: source, in: tx)
    }

    private static let pupils: SQL = "pupil u join person p on p.id = u.person_id"
    /// The class `k` as `ClassName.compact` writes it.
    private static let className: SQL = "k.grade || case when k.letter ~ '^[0-9]' then '.' else '' end || k.letter"

    private static func name(_ person: SQL) -> SQL {
        "concat_ws(' ', \(person).surname, \(person).given_name, \(person).patronymic)"
    }

    /// Puts the name of person `p` before the columns, and his code behind them.
    private static func ofPupil(_ columns: [Column]) -> [Column] {
        [.text("Ученик", name("p"))] + columns + [.text(ExportTable.personCode, "p.id")]
    }
}
