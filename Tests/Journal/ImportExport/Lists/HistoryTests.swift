import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// Lists of a school that changes systems in the middle of its year.
@Suite(.database(JournalService.migrations)) struct HistoryTests {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "journal")
    let school = UUID.v7(), schoolClass = UUID.v7(), masha = UUID.v7(), egor = UUID.v7(), biologist = UUID.v7()

    /// Friday, 20 November 2026, 12:47 in Moscow.
    static let now = Date(timeIntervalSince1970: 1_795_168_020)

    private func open() async throws {
        @Sendable func person(_ id: UUID, _ given: String, _ number: String) -> Told<PersonChanged> {
            Told(
                PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: "Ветрова", given: given, patronymic: "Ильинична"), gender: .female,
                    accent: .sea, rosterNumber: number, schoolID: school, isPupil: number.hasPrefix("P"), ended: false))
        }
        try await database.transaction { [self] tx in
            let told = SchoolChanged(
                schoolID: school, version: 1, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            try Directory.apply([Told(told)], in: tx)
            try Directory.apply(
                [Told(ClassChanged(classID: schoolClass, schoolID: school, version: 1, grade: 7, letter: "Б", ended: false))], in: tx)
            try Directory.apply([person(masha, "Маша", "P1"), person(egor, "Егор", "P2"), person(biologist, "Анна", "S1")], in: tx)
            try Directory.apply([pupil(masha, 1), pupil(egor, 2)], in: tx)
            let lists = [
                try ImportBells(table: NamedRows(text: "number,starts,ends\n2,9:25,10:10\n3,10:30,11:15\n4,12:20,13:05\n")).run(
                    school: school, in: tx),
                try ImportTerms(table: NamedRows(text: "name,starts,ends\n1,2026-09-01,2026-10-25\n2,2026-11-02,2026-12-28\n")).run(
                    school: school, in: tx),
                try ImportTimetable(
                    table: try NamedRows(
                        text:
                            "class,day,number,subject,teacher,room\n7Б,wed,2,Биология,S1,12\n7Б,fri,3,Биология,S1,12\n7Б,fri,4,История,,14\n"
                    )
                ).run(school: school, at: Self.now, in: tx),
            ]
            guard lists.allSatisfy(\.bad.isEmpty) else { throw Unacceptable("\(lists)") }
        }
    }

    private func pupil(_ id: UUID, _ number: Int) -> Told<PupilChanged> {
        Told(
            PupilChanged(
                personID: id, version: 1, schoolID: school, classID: schoolClass, accountNumber: "027000000\(number)",
                pupilCode: "I44F2EUE\(number)", rosterNumber: "P\(number)", ended: false))
    }

    private func lessons(_ text: String) async throws -> ImportReport {
        let list = ImportLessons(table: try NamedRows(text: text))
        let school = school
        let outbox = outbox
        return try await database.transaction { try list.run(school: school, at: Self.now, in: $0, outbox: outbox) }
    }

    private func take(_ list: PupilList, _ text: String) async throws -> ImportReport {
        let list = ImportPupilList(list: list, table: try NamedRows(text: text))
        let school = school
        let outbox = outbox
        return try await database.transaction { try list.run(school: school, at: Self.now, in: $0, outbox: outbox) }
    }

    /// What was told: the kind, whether it is history, and the day.
    private func told() async throws -> [String] {
        try await database.rows(
            """
            select split_part(type, '.', 2) || case when body ? 'republished' then ' history ' else ' news ' end || (body -> 'data' ->> 'day')
            from (select type, convert_from(body, 'UTF8')::jsonb as body, seq from outbox) as said order by 1, seq
            """, as: String.self)
    }

    @Test("lists without their optional columns keep a term's grades, a day's name, and a lesson's teacher and room")
    func lackingColumns() async throws {
        try await open()
        let school = school
        func bring(terms: String, days: String, week: String) async throws -> [String] {
            let reports: [ImportReport] = try await database.transaction { tx in
                [
                    try ImportTerms(table: NamedRows(text: terms)).run(school: school, in: tx),
                    try ImportCalendar(table: NamedRows(text: days)).run(school: school, in: tx),
                    try ImportTimetable(table: NamedRows(text: week)).run(school: school, at: Self.now, in: tx),
                ]
            }
            expect(reports.allSatisfy { $0.bad.isEmpty }, "\(reports)")
            return try await database.rows(
                """
                select name || grades::text from term union all select name from unusual_day
                union all select concat_ws(' ', subject, rooms, teacher_ids, until_on) from timetable_line order by 1
                """, as: String.self)
        }
        let whole: [String] = try await bring(
            terms: "name,starts,ends,grades\n2,2026-11-02,2026-12-28,7\n", days: "date,works_as,name\n2026-11-27,holiday,Праздник\n",
            week: "class,day,number,subject,teacher,room\n7Б,wed,2,Биология,S1,12\n")
        let repeated: [String] = try await bring(
            terms: "name,starts,ends\n2,2026-11-02,2026-12-29\n", days: "date,works_as\n2026-11-27,holiday\n",
            week: "class,day,number,subject\n7Б,wed,2,Биология\n")
        expectEqual(repeated, whole)
    }

    @Test("topics and homework stand at their lessons; earlier days are told as history, today as news, and a repeat tells nothing")
    func topics() async throws {
        try await open()
        let list = """
            class,date,number,subject,topic,homework,due
            7Б,2026-09-04,3,Биология,Клетка,§ 1,2026-09-09
            7 «б»,2026-11-18,2,,Лист,§ 14,
            7Б,2026-11-20,,Биология,Корень,,
            7Б,2026-11-25,2,Биология,,Принести листья,
            """
        let first = try await lessons(list)
        expect(first.taken == 4 && first.bad.isEmpty && first.notes.isEmpty, "\(first)")
        try await expectEqual(
            told(),
            [
                "lesson history 2026-09-04", "lesson history 2026-11-18", "lesson news 2026-11-20", "lesson news 2026-11-25",
            ])
        let written = try await database.rows(
            """
            select concat_ws('|', day, number, subject, topic, homework, due_on, to_char(recorded_at at time zone 'Europe/Moscow', 'MM-DD HH24:MI'))
            from lesson order by day
            """, as: String.self)
        expectEqual(written.first, "2026-09-04|3|Биология|Клетка|§ 1|2026-09-09|09-04 11:15")
        #expect(written[2].hasSuffix("Корень|11-20 12:47"))
        try await expectEqual(lessons(list), first)
        // An empty cell contradicts nothing, a full one replaces.
        try await expectEqual(lessons("class,date,number,topic,homework\n7Б,2026-09-04,3,,§ 2\n").taken, 1)
        try await expectEqual(
            database.rows("select topic || homework || version from lesson order by day limit 1", as: String.self),
            [
                "Клетка§ 22"
            ])
        try await expectEqual(told().count, 5)
    }

    @Test(
        "an earlier lesson is taken as it was held whatever the timetable has today, and marks find it; a later one must stand in the timetable"
    )
    func changedTimetable() async throws {
        try await open()
        let report = try await lessons(
            """
            class,date,number,subject,topic
            7Б,2026-09-04,3,Физика,Сила
            7Б,2026-09-03,5,Химия,Вода
            7Б,2026-11-27,3,Физика,Рычаг
            7Б,2026-10-28,3,Физика,Каникулы
            7Б,2026-09-04,3,Физика,Дважды
            7Б,2026-09-11,,Химия,Где
            7Б,2026-09-11,15,Химия,Номер
            8Б,2026-09-11,3,Химия,Класс
            7Б,11 сентября,3,Химия,День
            7Б,2026-09-02,7,,Без предмета
            """)
        expect(report.taken == 2 && report.notes.count == 1 && report.bad.map(\.line).sorted() == [4, 5, 6, 7, 8, 9, 10, 11], "\(report)")
        let marks = try await take(
            .marks,
            """
            pupil_number,date,number,subject,value,weight,work
            P1,2026-09-04,3,Физика,5,2,Контрольная
            P2,2026-09-04,3,Биология,5,,
            P2,2026-09-04,,Физика,4,,
            P1,2026-09-03,,Химия,4,,
            """)
        expect(marks.taken == 3 && marks.bad.map(\.line) == [3], "\(marks)")
        let given = try await database.rows(
            """
            select concat_ws(' ', subject, value, weight, work, to_char(given_at at time zone 'Europe/Moscow', 'MM-DD HH24:MI'))
            from mark join lesson on lesson.id = lesson_id order by value desc, subject
            """, as: String.self)
        // No bell rings for a fifth lesson: its marks stand at noon.
        expectEqual(given, ["Физика 5 2 Контрольная 09-04 11:15", "Физика 4 2 Контрольная 09-04 11:15", "Химия 4 1 09-03 12:00"])
        try await expect(told().allSatisfy { $0.contains("history") })
        try await expectEqual(take(.absences, "pupil_number,date,number,state\nP1,2026-09-04,3,absent\nP2,2026-11-18,,excused\n").taken, 2)
    }

    @Test("a cell has one mark: another one in the same list is refused, not lost without a word; a later list corrects it")
    func oneMark() async throws {
        try await open()
        let first = try await take(.marks, "pupil_number,date,number,value\nP1,2026-11-18,2,4\nP1,2026-11-18,2,3\nP1,2026-11-18,2,4\n")
        expect(first.taken == 2 && first.bad.map(\.line) == [3], "\(first)")
        _ = try await take(.marks, "pupil_number,date,number,value,comment\nP1,2026-11-18,2,5,пересдал\n")
        try await expectEqual(database.rows("select value || previous || version || comment from mark", as: String.self), ["542пересдал"])
        // Everything that is known of a mark is told anew when its work gets a name.
        _ = try await take(.marks, "pupil_number,date,number,value,work\nP2,2026-11-18,2,3,Опыт\n")
        try await expectEqual(database.rows("select version from mark order by value desc", as: Int.self), [3, 1])
        try await expectEqual(told().filter { $0.hasPrefix("mark") }.count, 4)
    }

    @Test("MK-1: two marks of a pupil in one lesson are two works where the list names them") func severalWorks() async throws {
        try await open()
        let list = """
            pupil_number,date,number,subject,value,weight,work,comment
            P1,2026-11-18,2,,4,1,Диктант,
            P1,2026-11-18,2,,5,1.5,Задание к диктанту,
            P2,2026-11-18,2,,3,,Диктант,
            """
        for _ in 1...2 {
            let report = try await take(.marks, list)
            expect(report.taken == 3 && report.bad.isEmpty, "\(report)")
        }
        try await expectEqual(
            database.rows("select concat_ws(' ', place, value, version) from mark order by place, value", as: String.self),
            [
                "1 3 1", "1 4 1", "2 5 1",
            ])
        try await expectEqual(database.rows("select title || tenths from further_work", as: String.self), ["Задание к диктанту15"])
        try await expectEqual(told().count, 3)
    }

    @Test(
        "JR-15, JR-16: a remark is brought in for the parents alone, a comment for both; who is to read it is never guessed; they wait for their pupil"
    )
    func remarks() async throws {
        try await open()
        let list = """
            pupil_number,date,text,for,subject,teacher
            P1,2026-10-06,Забыла форму,parents,,S1
            P1,2026-10-07,Отличный доклад,both,Биология,
            P1,2026-10-07,Кому это,,,
            P1,2026-10-07,Кому это,все,,
            P2,2026-10-08,Помог на субботнике,both,,Мария Ивановна
            P7,2026-10-08,Спорит,parents,,
            P1,2026-11-20,Сегодня молодец,both,,S1
            """
        let first = try await take(.remarks, list)
        expect(first.taken == 4 && first.waiting == 1 && first.bad.map(\.line) == [4, 5], "\(first)")
        try await expectEqual(take(.remarks, list), first)
        let said = try await database.rows(
            """
            select concat_ws('|', body, subject, written_by_name, to_char(written_at at time zone 'Europe/Moscow', 'HH24:MI')) from remark
            union all select concat_ws('|', body, subject, written_by_name, to_char(written_at at time zone 'Europe/Moscow', 'HH24:MI')) from comment
            order by 1
            """, as: String.self)
        expectEqual(
            said.map { $0.replacing("\u{A0}", with: " ") },
            [
                "Забыла форму|А. И. Ветрова|12:00", "Отличный доклад|Биология|А. И. Ветрова|10:10",
                "Помог на субботнике|Мария Ивановна|12:00",
                "Сегодня молодец|А. И. Ветрова|12:47",
            ])
        try await expectEqual(
            told(),
            [
                "comment history 2026-10-07", "comment history 2026-10-08", "comment news 2026-11-20", "remark history 2026-10-06",
            ])
        let seventh = ListedPupil(id: .v7(), school: school, schoolClass: schoolClass)
        let school = school
        let outbox = outbox
        let taken = try await database.transaction {
            try WaitingLines.apply(school: school, arrived: ("P7", seventh), at: Self.now, in: $0, outbox: outbox)
        }
        expectEqual(taken, 1)
        let (own, parents) = try await database.read { tx in
            let day = { (text: String) in Day(text) ?? Day(daysSince1970: 0) }
            return (
                try Remark.of([seventh.id], from: day("2026-10-01"), to: day("2026-10-31"), withRemarks: false, in: tx),
                try Remark.of([seventh.id], from: day("2026-10-01"), to: day("2026-10-31"), withRemarks: true, in: tx)
            )
        }
        expect(own.isEmpty && parents.map(\.text) == ["Спорит"])
    }
}
