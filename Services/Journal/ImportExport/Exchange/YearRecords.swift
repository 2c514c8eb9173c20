import Directory
import Foundation
import JournalCore
import Kernel
import Lists
import Postgres

/// The exported tables of what a school keeps beside its gradebooks: debts, plans, portfolios and contracts (EX-3).
struct YearRecords {
    private typealias Column = ExportTable.Column

    let year: ExportedYear

    private var school: UUID { year.school.id }
    private var pupils: [UUID] { year.people.values.filter { $0.stay != nil }.map(\.id) }

    func tables(withMarks: Bool, in tx: borrowing Transaction) throws -> [ExportTable] {
        let ofMarks: [ExportTable] = try withMarks ? [owedMarks(in: tx), debts(in: tx), earlierMarks(in: tx), coursePasses(in: tx)] : []
        let ofLessons: [ExportTable] = try [releases(in: tx), substitutions(in: tx), classTests(in: tx), plans(in: tx)]
        return try ofMarks + ofLessons + [extendedDay(in: tx), achievements(in: tx), programmes(in: tx), contracts(in: tx)]
    }

    private func isInYear(_ day: SQL) -> SQL { "\(day) between \(year.days.lowerBound) and \(year.days.upperBound)" }

    // MARK: Marks

    private func owedMarks(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Класс", OwnTables.classes), .text("Группа", OwnTables.group), .text("Предмет", "l.subject"),
            .day("Дата", "l.day"), .text("Урок", "l.number"),
            .text("Работа", "case when o.place = 1 then l.work else w.title end"), .day("Сдать до", "o.due_on"),
            .text("Кто поставил", "o.noted_by_name"),
        ]
        let source: SQL = """
            owed_mark o join lesson l on l.id = o.lesson_id
            join study_group g on g.id = coalesce(l.group_id, l.class_id)
            left join further_work w on (w.lesson_id, w.place) = (o.lesson_id, o.place)
            where o.person_id = any(\(pupils)) and l.class_id = any(\(year.places)) and \(isInYear("l.day"))
            order by l.day, l.number, o.place
            """
        let about = "«точки»: работы, за которые ученик ещё должен получить оценку."
        return try ExportTable("owed-marks", about: about, of: "o.person_id", columns, from: source, in: tx)
    }

    private func debts(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Учебный год", "r.year || '/' || r.year + 1"), .text("Параллель", "r.grade"),
            .text("Предмет", "r.subject"), .text("Годовая оценка", "r.value"), .day("Начало срока", "t.since_on"),
            .text("Дней болезни", "t.ill_days"), .day("Первая пересдача", "one.day"),
            .text("Оценка за первую", "one.value"),
            .day("Вторая пересдача", "two.day"), .text("Оценка за вторую", "two.value"),
        ]
        let source: SQL = """
            result r left join debt_term t on t.result_id = r.id
            left join debt_attempt one on one.result_id = r.id and one.number = 1
            left join debt_attempt two on two.result_id = r.id and two.number = 2
            where r.school_id = \(school) and r.year <= \(year.year) and r.part = 'year' and not r.ended
                and (r.value in ('2', '1', 'н/а', 'незач') or coalesce(one.day, two.day) is not null)
            order by r.year, r.subject
            """
        let about = """
            академические задолженности этого и прежних лет с их пересдачами. Срок и дни болезни — если их внесла школа.
            """
        return try ExportTable("debts", about: about, of: "r.person_id", columns, from: source, in: tx)
    }

    private func earlierMarks(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Предмет", "subject"), .text("Школа", "school"), .day("Последний день там", "day"),
            .text("Оценки", "array_to_string(marks, ' ')"),
        ]
        let source: SQL = "earlier_mark where person_id = any(\(pupils)) and \(isInYear("day")) order by subject, day"
        let about = "оценки, с которыми ученик пришёл из другой школы."
        return try ExportTable("earlier-marks", about: about, of: "person_id", columns, from: source, in: tx)
    }

    private func coursePasses(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [.text("Группа", "g.title"), .text("Предмет", "g.subject"), .text("Кто поставил", "c.set_by_name")]
        let source: SQL = """
            study_group g join course_pass c on c.group_id = g.id
            where g.school_id = \(school) and c.year = \(year.year) order by g.title, g.id
            """
        return try ExportTable(
            "course-passes", about: "зачтённые курсы внеурочной деятельности.", of: "c.person_id", columns, from: source, in: tx)
    }

    // MARK: Lessons

    /// A release names no school, so only those that begin during a stay at this one are its own.
    private func releases(in tx: borrowing Transaction) throws -> ExportTable {
        let here: [ExportedYear.Person] = year.people.values.filter { $0.stay != nil }
        let lastDays: [Day] = here.map { $0.leftOn ?? year.days.upperBound }
        let columns: [Column] = [.text("Предмет", "r.subject"), .day("С", "r.from_on"), .day("По", "r.until_on")]
        let source: SQL = """
            unnest(\(here.map(\.id))::uuid[], \(lastDays)::date[]) as own (person_id, last_on)
            join lesson_release r on r.person_id = own.person_id and r.from_on <= own.last_on
            where r.from_on <= \(year.days.upperBound) and r.until_on >= \(year.days.lowerBound)
            order by r.from_on, r.id
            """
        return try ExportTable(
            "releases", about: "освобождения от уроков.", of: "r.person_id", columns, from: source, in: tx)
    }

    private func extendedDay(in tx: borrowing Transaction) throws -> ExportTable {
        let kinds: [String: String] = ["here": "в группе", "collected": "забрали", "alone": "самостоятельно", "lessons": "на уроки"]
        let columns: [Column] = [
            .text("Группа", "g.title"), .moment("Когда", "d.happened_at", in: year.school.zone), .text("Запись", "d.kind", words: kinds),
            .text("Кто забрал", "d.collected_by_name"), .text("Причина", "d.reason"),
        ]
        let source: SQL = """
            door_press d join lesson l on l.id = d.lesson_id join study_group g on g.id = l.class_id
            where d.person_id = any(\(pupils)) and d.school_id = \(school) and \(isInYear("d.day")) and not d.undone and d.kind <> 'absent'
            order by d.happened_at, d.id
            """
        let about: String = "группы продлённого дня: когда ребёнок пришёл и кто его забрал."
        return try ExportTable("extended-day", about: about, of: "d.person_id", columns, from: source, in: tx)
    }

    private func substitutions(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Класс", OwnTables.classes), .text("Группа", OwnTables.group), .day("Дата", "h.held_on"),
            .text("Урок", "h.held_number"), .flag("Отменён", "h.is_cancelled"), .text("Предмет", "h.subject"),
            .text("Учителя", OwnTables.names("h.teacher_ids")), .text("Кабинеты", "array_to_string(h.rooms, ', ')"),
            .day("Дата по расписанию", "h.home_on"), .text("Урок по расписанию", "h.home_number"),
            .text("Предмет по расписанию", "h.was_subject"),
            .text("Учителя по расписанию", OwnTables.names("h.was_teacher_ids")),
        ]
        let source: SQL = """
            lesson_change h join study_group g on g.id = h.group_id
            where h.school_id = \(school) and \(isInYear("h.held_on")) order by h.held_on, h.held_number, g.title
            """
        return try ExportTable(
            "substitutions", about: "замены, переносы и отмены уроков.", columns, from: source, in: tx)
    }

    private func classTests(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Класс", OwnTables.classes), .text("Группа", OwnTables.group), .text("Предмет", "w.subject"),
            .day("Дата", "w.day"), .text("Урок", "w.number"), .text("Работа", "w.title"),
        ]
        let source: SQL = """
            control_work w join study_group g on g.id = coalesce(w.group_id, w.class_id)
            where w.school_id = \(school) and not w.ended and \(isInYear("w.day")) order by w.day, w.number, g.title
            """
        return try ExportTable("class-tests", about: "график контрольных работ.", columns, from: source, in: tx)
    }

    private func plans(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Параллель", "p.grade"), .text("Предмет", "p.subject"), .text("Автор", "p.made_by_name"),
            .text("Номер", "l.number"), .text("Раздел", "l.section"), .text("Тема", "l.topic"),
            .text("Работа", "l.work"),
            .text("Домашнее задание", "l.homework"), .text("Код плана", "p.id"),
        ]
        let source: SQL = """
            lesson_plan p join plan_line l on l.plan_id = p.id
            where p.school_id = \(school) and p.year = \(year.year) order by p.grade, p.subject, p.id, l.number
            """
        return try ExportTable("lesson-plans", about: "планы уроков, по строке на урок.", columns, from: source, in: tx)
    }

    // MARK: Beyond lessons

    private func achievements(in tx: borrowing Transaction) throws -> ExportTable {
        let results: [String: String] = ["1": "1 место", "2": "2 место", "3": "3 место", "у": "участие"]
        let columns: [Column] = [
            .text("Раздел", "s.title"), .text("Название", "a.title"), .text("Предмет", "a.subject"),
            .text("Форма", "a.form"), .day("Дата", "a.day"), .text("Этап", "s.rounds -> (r.number - 1) ->> 'title'"),
            .text("Результат", "r.value", words: results), .flag("Подтверждено", "r.is_confirmed"),
        ]
        let source: SQL = """
            achievement_section s join achievement a on a.section_id = s.id
            left join achievement_result r on r.achievement_id = a.id
            where s.school_id = \(school) and \(isInYear("a.day")) order by a.day, a.id, r.number
            """
        let about = "портфолио за этот год, по строке на этап, без приложенных файлов."
        return try ExportTable("achievements", about: about, of: "a.person_id", columns, from: source, in: tx)
    }

    private static let payments: [String: String] = [
        "free": "бесплатно", "paid": "платно", "certificate": "сертификатом",
    ]

    private func programmes(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Программа", "p.title"), .text("Описание", "p.about"), .text("Возраст с", "p.from_age"),
            .text("Возраст по", "p.until_age"), .text("Часов", "p.hours"),
            .text("Оплата", "p.payment", words: Self.payments),
            .text("Группа", "g.title"), .day("С", "g.starts_on"), .day("По", "g.ends_on"), .text("Мест", "g.places"),
        ]
        let source: SQL = """
            programme p left join programme_group g on g.programme_id = p.id
                and g.starts_on <= \(year.days.upperBound) and g.ends_on >= \(year.days.lowerBound)
            where p.organisation_id = \(school) order by p.title, p.id, g.title
            """
        let about = "программы дополнительного образования с группами этого года."
        return try ExportTable("programmes", about: about, columns, from: source, in: tx)
    }

    /// A contract is the organisation's own paper, also with a pupil of another school. It has the signed name.
    private func contracts(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("ФИО", "c.full_name"), .text("Программа", "p.title"), .text("Группа", "g.title"),
            .text("Оплата", "c.payment", words: Self.payments), .text("Сертификат", "c.certificate"),
            .money("Стоимость", "c.whole_price"), .day("С", "c.starts_on"), .day("По", "c.ends_on"),
            .flag("Ещё не вступил в силу", "c.waits_for is not null"), .day("Не действует с", "c.closed_on"),
            .text("Почему", "c.closed_as", words: ["refused": "отказ", "terminated": "расторгнут"]),
            .text(ExportTable.personCode, "c.person_id"),
        ]
        let source: SQL = """
            study_contract c join programme_group g on g.id = c.group_id join programme p on p.id = g.programme_id
            where c.organisation_id = \(school) and c.starts_on <= \(year.days.upperBound)
                and c.ends_on >= \(year.days.lowerBound)
            order by p.title, g.title, \(SQL.nameOrder(text: "c.full_name")), c.id
            """
        let about = "договоры дополнительного образования, в том числе с учениками других школ."
        return try ExportTable("study-contracts", about: about, columns, from: source, in: tx)
    }
}
