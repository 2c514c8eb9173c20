import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Lists
import Postgres
import Tables

/// Writes the data that OneRoster has no file for as human-readable CSV (EX-6).
/// The archive's tables come first, then lessons, timetable and calendar, then ``YearRecords``.
struct OwnTables {
    private struct OwnTable {
        let name: String
        let about: String
        let columns: [String]
        /// The query that returns each row as one array of strings.
        let rows: SQL
    }

    let year: ExportedYear

    /// Writes the tables and a README into the ZIP, calling `progress` with the completed fraction, up to 1.
    func write(to zip: ZipWriter, withMarks: Bool, in tx: borrowing Transaction, progress: (Double) -> Void) throws {
        let archived = withMarks ? YearTable.allCases : [.absences]
        let own = [lessons, homework, timetable, clubHours, bells, classHours, classDays, calendar, homePeriods, curricula]
        for (done, table) in archived.enumerated() {
            try YearTables.write(year: year.year, of: year.school.id, to: zip, tables: [table], only: year.ownPupils, in: tx)
            progress(Double(done + 1) / Double(archived.count + 1))
        }
        for table in own {
            try zip.add(table.name, CSV(.spreadsheet, columns: table.columns, rows: try tx.rows(table.rows, as: [String].self)).data)
        }
        let records: [ExportTable] = try YearRecords(year: year).tables(withMarks: withMarks, in: tx)
        for file in records.map(\.csv) { try zip.add(file.name, file.content) }
        var files = archived.map { ($0.fileName, $0.about, $0.columns) } + own.map { ($0.name, $0.about, $0.columns) }
        files += records.map { ("\($0.name).csv", $0.about, $0.columns) }
        let lines =
            [
                "\(year.school.name): \(year.year)/\(year.year + 1) учебный год, выгрузка от \(year.today.iso).", "",
                "Здесь то, для чего нет места в OneRoster. Люди и группы лежат в отдельном архиве OneRoster;",
                "идентификатор ученика (код человека) в этих таблицах — его sourcedId в users.csv.",
                "Таблицы: CSV в UTF-8, разделитель — точка с запятой, даты вида 2026-09-01, дни недели от 1 (понедельник) до 7.",
                "Замечаний, записок родителей и сообщений в выгрузке нет.",
                "Что ещё в неё не входит и почему, сказано на странице «Выгрузка данных».",
            ] + files.flatMap { ["", "\($0.0) — \($0.1)", "Столбцы: \($0.2.joined(separator: "; "))."] }
        try zip.add("README.txt", Data(("\u{feff}" + lines.joined(separator: "\r\n") + "\r\n").utf8))
        progress(1)
    }

    private var school: UUID { year.school.id }

    private func isInYear(_ day: SQL) -> SQL { "\(day) between \(year.days.lowerBound) and \(year.days.upperBound)" }

    private static func text(_ day: SQL) -> SQL { "coalesce(to_char(\(day), 'YYYY-MM-DD'), '')" }

    static func names(_ people: SQL) -> SQL {
        """
        coalesce((select string_agg(n.listed, ', ' order by \(SQL.nameOrder(text: "n.listed")))
            from \(Directory.names) n where n.person_id = any(\(people))), '')
        """
    }

    /// The titles of the classes of group `g`.
    static let classes: SQL = """
        coalesce((select string_agg(c.title, ', ' order by c.title) from study_group c where c.id = any(g.class_ids)), '')
        """
    static let group: SQL = "case when g.kind = 'wholeClass' then '' else g.title end"

    private var lessons: OwnTable {
        OwnTable(
            name: "lessons.csv", about: "записанные уроки с темами и домашними заданиями.",
            columns: ["Класс", "Группа", "Предмет", "Дата", "Урок", "Тема", "Домашнее задание", "Задано на"],
            rows: """
                select array[
                    \(Self.classes), \(Self.group), l.subject, \(Self.text("l.day")), l.number::text, coalesce(l.topic, ''),
                    coalesce(l.homework, ''), \(Self.text("l.due_on"))]
                from lesson l join study_group g on g.id = coalesce(l.group_id, l.class_id)
                where l.class_id = any(\(year.places)) and \(isInYear("l.day")) order by 1
                """)
    }

    private var homework: OwnTable {
        OwnTable(
            name: "homework.csv", about: "дополнительные и личные домашние задания, без приложенных файлов.",
            columns: ["Класс", "Группа", "Предмет", "Дата", "Урок", "Задание", "Задано на", "Кому, если не всем"],
            rows: """
                select array[
                    \(Self.classes), \(Self.group), h.subject, \(Self.text("h.day")), h.number::text, h.body, \(Self.text("h.due_on")),
                    \(Self.names("array(select person_id from homework_task_pupil where task_id = h.id)"))]
                from homework_task h join study_group g on g.id = coalesce(h.group_id, h.class_id)
                where h.class_id = any(\(year.places)) and \(isInYear("h.day")) order by 1
                """)
    }

    /// The shift of line `t` of group `g` today, or on the day of the line and the year that is nearest to today.
    private var shift: SQL {
        let latest: Day = min(year.today, year.schoolDays.upperBound)
        let day: SQL = "greatest(t.from_on, \(year.schoolDays.lowerBound)::date, least(t.until_on, \(latest)::date))"
        return """
            coalesce(
                (select h.shift from class_hours h
                    where h.school_id = \(school) and g.class_ids[1] = any(h.class_ids)
                        and (h.weekdays = '{}' or t.weekday = any(h.weekdays))
                        and h.from_on <= \(day) and (h.until_on is null or h.until_on >= \(day))
                    order by h.position desc, h.id desc limit 1),
                (select c.shift from shift_change c
                    where c.school_id = \(school) and c.class_id = g.class_ids[1] and c.from_on <= \(day) order by c.from_on desc limit 1),
                (select shift from class_shift where class_id = g.class_ids[1]), 1)
            """
    }

    private var timetable: OwnTable {
        OwnTable(
            name: "timetable.csv", about: "расписание без замен. «Недели»: 1 — каждую неделю, 10 — первую из двух, 01 — вторую.",
            columns: ["Класс", "Группа", "День недели", "Урок", "Предмет", "Учителя", "Кабинеты", "Недели", "Смена", "Действует с", "По"],
            rows: """
                select array[
                    \(Self.classes), \(Self.group), t.weekday::text, t.number::text, t.subject, \(Self.names("t.teacher_ids")),
                    array_to_string(t.rooms, ', '), t.weeks, \(shift)::text,
                    \(Self.text("t.from_on")), \(Self.text("t.until_on"))]
                from timetable_line t join study_group g on g.id = t.group_id
                where t.school_id = \(school) and (t.from_on is null or t.from_on <= \(year.schoolDays.upperBound))
                    and (t.until_on is null or t.until_on >= \(year.schoolDays.lowerBound))
                order by 1
                """)
    }

    private var clubHours: OwnTable {
        let clubs = year.groups.filter { $0.kind != .wholeClass }.map(\.place)
        return OwnTable(
            name: "club-hours.csv", about: "часы кружков и курсов; строки с более поздней датой заменяют прежние.",
            columns: ["Группа", "Предмет", "Действует с", "День недели", "Начало", "Конец", "Кабинет"],
            rows: """
                select array[
                    g.title, coalesce(g.subject, ''), \(Self.text("h.from_on")), weekly ->> 'weekday', weekly ->> 'starts', weekly ->> 'ends',
                    coalesce(h.room, '')]
                from club_hours h join study_group g on g.id = h.group_id cross join jsonb_array_elements(h.times) as weekly
                where h.group_id = any(\(clubs)) and h.from_on <= \(year.days.upperBound) order by 1
                """)
    }

    private var bells: OwnTable {
        OwnTable(
            name: "bells.csv", about: "звонки на день выгрузки. День недели указан, если у него свои звонки.",
            columns: ["Смена", "День недели", "Урок", "Начало", "Конец"],
            rows: """
                select array[
                    shift::text, coalesce(nullif(weekday, 0)::text, ''), number::text, to_char(starts_at, 'HH24:MI'), to_char(ends_at, 'HH24:MI')]
                from (
                    select 1 as shift, 0 as weekday, number, starts_at, ends_at from bell where school_id = \(school)
                    union all select shift, weekday, number, starts_at, ends_at from special_bell where school_id = \(school)
                ) as bells order by shift, weekday, number
                """)
    }

    private var classHours: OwnTable {
        OwnTable(
            name: "class-hours.csv", about: "переходы классов в другую смену и их особые смены и звонки; нижняя строка важнее верхней.",
            columns: ["Класс", "Действует с", "По", "Дни недели", "Смена", "Свои звонки"],
            rows: """
                select array[
                    \(Self.classes), \(Self.text("g.from_on")), \(Self.text("g.until_on")), array_to_string(g.weekdays, ', '),
                    g.shift::text,
                    coalesce((
                        select string_agg(concat(ring ->> 'number', '. ', ring ->> 'startsAt', '–', ring ->> 'endsAt'), ', ' order by place)
                        from jsonb_array_elements(g.bells) with ordinality as rings (ring, place)), '')]
                from (
                    select 0 as position, array[class_id] as class_ids, from_on, null::date as until_on, '{}'::integer[] as weekdays, shift,
                        '[]'::jsonb as bells
                    from shift_change where school_id = \(school)
                    union all
                    select position, class_ids, from_on, until_on, weekdays, shift, bells from class_hours where school_id = \(school)
                ) as g
                where g.from_on <= \(year.days.upperBound) and (g.until_on is null or g.until_on >= \(year.days.lowerBound))
                order by g.position, g.from_on, 1
                """)
    }

    private var classDays: OwnTable {
        OwnTable(
            name: "class-days.csv", about: "учебные дни классов без расписания; строка действует до следующей строки того же класса.",
            columns: ["Класс", "Действует с", "Дни недели", "Обычное начало"],
            rows: """
                select array[
                    \(Self.classes), \(Self.text("g.from_on")), array_to_string(g.weekdays, ', '),
                    coalesce(to_char(g.starts_at, 'HH24:MI'), '')]
                from (select array[class_id] as class_ids, from_on, weekdays, starts_at from class_routine where school_id = \(school)) as g
                where g.from_on <= \(year.days.upperBound)
                order by g.from_on, 1
                """)
    }

    private var homePeriods: OwnTable {
        OwnTable(
            name: "home-periods.csv", about: "каникулы, карантины и другие дни дома. Если не названо, кто остаётся дома, это вся школа.",
            columns: ["Начало", "Конец", "Что это", "Классы", "Параллели", "Смена", "Ученик", "Причина", "Приказ", "Отменено"],
            rows: """
                select array[
                    \(Self.text("first_on")), \(Self.text("last_on")),
                    case kind when 'holidays' then 'каникулы' when 'suspended' then 'занятия приостановлены'
                        when 'remote' then 'дистанционное обучение' when 'mayStayHome' then 'можно остаться дома'
                        else 'обучение на дому' end,
                    \(Self.classes), array_to_string(grades, ', '), coalesce(shift::text, ''), \(Self.names("array[g.pupil_id]")),
                    coalesce(reason, ''), coalesce(order_text, ''), case when is_withdrawn then 'да' else '' end]
                from home_period g where school_id = \(school) and (\(isInYear("first_on")) or \(isInYear("last_on"))) order by 1
                """)
    }

    private var curricula: OwnTable {
        OwnTable(
            name: "curricula.csv", about: "предметы, которые ученики изучают не с классом, и формы обучения (строки без предмета).",
            columns: ["Ученик", "Код человека", "Предмет", "Начало", "Конец", "Как учится", "Группа"],
            rows: """
                select array[
                    \(Self.names("array[o.person_id]")), o.person_id::text, o.subject, \(Self.text("from_on")), \(Self.text("until_on")),
                    case way when 'inGroup' then 'в другой группе' when 'individually' then 'индивидуально' else 'не изучает' end,
                    coalesce((select title from study_group where id = o.group_id), '')]
                from own_subject o where school_id = \(school) and \(isInYear("until_on"))
                union all
                select array[
                    \(Self.names("array[f.person_id]")), f.person_id::text, '', \(Self.text("from_on")), '',
                    case form when 'fullTime' then 'очно' when 'partTime' then 'очно-заочно' when 'extramural' then 'заочно'
                        else 'семейное образование' end, '']
                from study_form f where school_id = \(school) and from_on < make_date(\(year.year + 1)::integer, 7, 1) order by 1
                """)
    }

    private var calendar: OwnTable {
        OwnTable(
            name: "calendar.csv", about: "учебные периоды, выходные и перенесённые дни.",
            columns: ["Начало", "Конец", "Что это", "Название", "Параллели", "По расписанию дня недели"],
            rows: """
                select array[\(Self.text("starts_on")), \(Self.text("ends_on")), 'период', name, array_to_string(grades, ', '), '']
                from term where school_id = \(school) and \(isInYear("starts_on"))
                union all
                select array[
                    \(Self.text("day")), \(Self.text("day")), case when works_as is null then 'выходной' else 'учебный день' end, name, '',
                    coalesce(works_as::text, '')]
                from unusual_day where school_id = \(school) and \(isInYear("day"))
                order by 1
                """)
    }
}
