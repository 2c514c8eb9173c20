import Events
import Foundation
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

/// Lists as schools have them, and not as a program would write them.
@Suite("Any list of a school", .database(School.migrations)) struct AnyListTests {
    let school = School(database: TestDatabase.current.database)

    /// Brings a text or bytes as somebody does on the page of his school.
    private func bring(_ data: Data, complete: Bool = false, renumbers: Bool = false) async throws -> ImportRoster.Report {
        let id = try #require(try await school.database.read { try $0.first("select id from school where code = 'demo'", as: UUID.self) })
        let roster = try Roster(try TableFile(data, name: "list"), as: ListUpload.kinds)
        let list = ImportRoster(
            roster: roster, isComplete: complete, scope: ImportScope(school: id, by: try await school.id("S1"), renumbers: renumbers))
        let outbox = school.outbox
        return try await school.database.transaction { try list.run(in: $0, outbox).report }
    }

    private func bring(_ text: String, complete: Bool = false, renumbers: Bool = false) async throws -> ImportRoster.Report {
        try await bring(Data(text.utf8), complete: complete, renumbers: renumbers)
    }

    private func pupils(_ column: String) async throws -> [String] {
        try await school.database.read {
            try $0.rows(
                "select \(unescaped: column)::text from person where kind = 'pupil' and not ended order by search_name", as: String.self)
        }
    }

    @Test("A windows-1251 list keeps its «ё», and a title above the header is no header")
    func windows() async throws {
        try await school.open()
        let text =
            "Список обучающихся, 2026/27 учебный год;;;;;;;\n;;;;;;;\nschool;class;pupil_number;surname;given_name;patronymic;gender;birth_date\n"
            + "demo;7Б;Q0101;Журавлёва;Майя;;f;2013-05-14\n"
        let data = try #require(text.data(using: .windowsCP1251))
        try await expectEqual(bring(data).pupils.added, 1)
        try await expect(pupils("surname").contains("Журавлёва"))
    }

    @Test("Days and genders are read as people write them")
    func values() async throws {
        let text =
            "school;class;pupil_number;surname;given_name;patronymic;gender;birth_date\n"
            + "demo;7Б;Q0301;Лебедева-Зорина;Алёна;;Женский;14.05.2013\ndemo;7Б;Q0302;Гаврилов;Тимур;Олегович;М;2013-09-30\n"
        let roster = try Roster(files: [("pupils.csv", text)])
        expect(roster.bad == [] && roster.pupils.map(\.content.birthDate.iso) == ["2013-05-14", "2013-09-30"])
        expectEqual(roster.pupils.map(\.content.person.gender), [.female, .male])
    }

    @Test("A number whose zeros a spreadsheet has dropped is the same number; where it would be somebody else's it is asked about")
    func zeros() async throws {
        let header = "school;class;pupil_number;surname;given_name;patronymic;gender;birth_date\n"
        var files = School.files
        files[2].text = header + "demo;7Б;000412;Ершов;Платон;Игоревич;m;2015-03-08\ndemo;7Б;001200;Котов;Илья;;m;2013-01-01\n"
        files.remove(at: 3)
        try await school.open(files)
        let platon = try await school.id("000412")
        files[2].text =
            header
            + "demo;7Б;412;Ершов;Платон;Игоревич;m;2015-03-08\ndemo;7Б;1200;Котов;Илья;;m;2013-01-01\ndemo;7Б;777;Лосев;Фёдор;;m;2013-02-02\n"
        let report = try await school.open(files, complete: true)
        expectEqual(report.pupils, .init(added: 1, unchanged: 2))
        try await expectEqual(school.id("000412"), platon)
        try await expectEqual(pupils("roster_number"), ["000412", "001200", "000777"])
        files[2].text = header + "demo;7Б;412;Щукин;Олег;;m;2012-02-02\n"
        let other = try await school.open(files)
        expect(other.badLines.map(\.why.values) == [["412", "000412"]] && other.pupils == .init())
        // Somebody's parents are found by the shortened number, too.
        let parents = try await school.open([
            ("guardians.csv", "pupil_number;guardian_number;surname;given_name;gender\n412;G9;Ершова;Инна;f\n")
        ])
        expect(parents.guardians.added == 1 && parents.badLines == [])
    }

    @Test("An empty cell contradicts nothing: one mother answers for both children")
    func mother() throws {
        let text = """
            pupil_number;guardian_number;relation;surname;given_name;patronymic;gender;phone;email
            Q0501;G0500;мать;Тихонова;Инна;Марковна;f;8 (900) 000-05-00;tikhonova@example.org
            Q0502;G0500;мать;Тихонова;Инна;Марковна;f;;

            """
        let roster = try Roster(files: [("guardians.csv", text)])
        expect(roster.bad == [] && roster.guardians.map(\.content.pupilNumber) == ["Q0501", "Q0502"])
        let turned = text.replacing("8 (900) 000-05-00;tikhonova@example.org", with: ";").replacing(
            "Марковна;f;;\n", with: "Марковна;f;+79000000500;\n")
        try expectEqual(Roster(files: [("guardians.csv", turned)]).guardians.first?.content.contact.phone, "+79000000500")
    }

    @Test("Lists without numbers: pupils, parents and staff are known by what schools write, and the same lists again change nothing")
    func unnumbered() async throws {
        try await school.open()
        let pupils = """
            № п/п;ФИО обучающегося;Дата рождения;Класс
            1;Лосев Фёдор Ильич;14.05.2013;5-А
            2;Лосева Анна Ильинична;02.03.2015;3А
            3;Ветрова Анна Михайловна;07.03.2013;7Б

            """
        let first = try await bring(pupils)
        // Anna Vetrova is there already, under the number of an earlier list.
        expect(first.pupils == .init(added: 2, unchanged: 1) || first.pupils == .init(added: 2, changed: 1))
        expect(first.classes.added == 1 && first.badLines == [])
        let parents = """
            Ученик;Класс;Кем приходится;ФИО родителя;Телефон
            Лосев Фёдор;5А;мать;Лосева Инна Марковна;8 916 000-00-77
            Лосева Анна;3А;мать;Лосева Инна Марковна;+7 (916) 000-00-77
            Лосев Фёдор;5А;отец;Лосев Илья Петрович;

            """
        try await expectEqual(bring(parents).guardians, .init(added: 2))
        let inna = try #require(
            try await school.database.read {
                try $0.first("select roster_number from person where given_name = 'Инна' and surname = 'Лосева'", as: String.self)
            })
        try await expectEqual(school.rights(inna)?.children.count, 2)
        let staff =
            "ФИО;Должность;Предмет;Классное руководство\nКедрова Юлия Олеговна;Учитель химии;Химия;5А\nЗуева Вера Львовна;Кассир;;\n"
        try await expectEqual(bring(staff).staff, .init(added: 1, unchanged: 1))
        try await school.forget()
        try await expectEqual(bring(pupils).pupils, .init(unchanged: 3))
        try await expectEqual(bring(parents).guardians, .init(unchanged: 2))
        try await expectEqual(bring(staff).staff, .init(unchanged: 2))
        let said = try await school.database.read { try $0.first("select count(*) from outbox", as: Int.self) }
        expectEqual(said, 0)
        // Complete, it knows who is missing by name.
        let complete = try await bring(pupils, complete: true)
        expectEqual(complete.pupils.ended, 2)
    }

    @Test("One list of children with their parents beside them is two lists")
    func sideBySide() async throws {
        try await school.open()
        let report = try await bring(
            "ФИО ребёнка;Дата рождения;Класс;ФИО родителя;Телефон родителя\nЛосев Фёдор Ильич;14.05.2013;7Б;Лосева Инна Марковна;89160000077\n"
        )
        expect(report.pupils.added == 1 && report.guardians.added == 1 && report.badLines == [])
    }

    @Test("Pupils who come under new numbers are asked about, and then are the same people with the same accounts")
    func renumbered() async throws {
        try await school.open()
        let anna = try await school.id("P1")
        let list = "Номер;Фамилия;Имя;Отчество;Дата рождения;Класс;Пол\nN77;Ветрова;Анна;Михайловна;07.03.2013;7Б;ж\n"
        let asked = try await bring(list)
        expect(asked.badLines.map(\.why.text) == [WhoIsMeant.otherNumber] && asked.pupils == .init())
        try await expectEqual(bring(list, renumbers: true).pupils, .init(changed: 1))
        try await expectEqual(school.id("N77"), anna)
    }

    @Test("A complete list whose numbers were changed ends everybody and makes him anew: the command says so")
    func cameAnew() async throws {
        let header = "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n"
        try await school.open()
        try await expectEqual(school.database.read { try CameAnew.all(in: $0) }, [])
        let report = try await school.open([("pupils.csv", header + "demo,7Б,N1,Ветрова,Анна,Михайловна,f,2013-03-07\n")], complete: true)
        expect(report.pupils.added == 1 && report.pupils.ended == 3)
        let anew = try await school.database.read { try CameAnew.all(in: $0) }
        expectEqual(anew, [CameAnew(name: "Ветрова Анна", before: "P1", now: "N1")])
        expect(CameAnew.warning(anew)?.contains("number: 1, namely Ветрова Анна (P1, now N1)") == true && CameAnew.warning([]) == nil)
    }

    @Test("On a page a list reaches no further than whoever brings it: no other school's people, no role above his own")
    func scope() async throws {
        try await school.open()
        try await school.open([
            ("school.csv", "school,name\nother,Другая школа\n"), ("classes.csv", "school,class\nother,7Б\n"),
            ("pupils.csv", "school,class,pupil_number,surname,given_name,gender,birth_date\nother,7Б,X5,Дальняя,Ева,f,2013-01-01\n"),
        ])
        let parent = try await bring("pupil_number;guardian_number;surname;given_name;gender\nX5;G77;Чужая;Инна;f\n")
        expect(parent.badLines.count == 1 && parent.guardians == .init())
        let far = try await school.id("X5")
        let alike = try await bring("Номер;Фамилия;Имя;Пол;Дата рождения;Класс\nX5;Дальняя;Ева;ж;01.01.2013;7Б\n")
        expect(alike.badLines.isEmpty && alike.pupils == .init(added: 1))
        let place = try await school.database.rows(
            "select s.code from pupil u join school s on s.id = u.school_id where u.person_id = \(far)", as: String.self)
        expectEqual(place, ["other"])
        try await expectEqual(bring("Школа;Класс\nДругая школа;9Я\n").badLines.count, 1)
        let above = try await bring(
            "ФИО;Должность\nЗуева Вера Львовна;Директор\nСавина Инна Петровна;Бухгалтер\nЗуева Вера Львовна;Повар\n")
        expectEqual(above.badLines.map(\.why.text), [AppointmentRefused.above.text, AppointmentRefused.oneself.text])
        expectEqual(Set(try await school.rights("S3")?.roles.map(\.role) ?? []), [.cashier, .kitchen])
        // What he could not take by hand he does not take by leaving it out.
        _ = try await bring("ФИО;Должность\nЗуева Вера Львовна;Кассир\n", complete: true)
        try await expectEqual(school.rights("S4")?.roles.map(\.role), [.operatorOfSystem])
        try await expectEqual(school.rights("S1")?.roles.map(\.role).contains(.curator), true)
    }

    @Test(
        "Posts are read as schools write them",
        arguments: [
            ("Учитель математики", Role.subjectTeacher), ("Зам. директора по УВР", .deputyHead), ("Заместитель директора", .deputyHead),
            ("Директор", .director),
            ("Педагог-психолог", .psychologist), ("Гл. бухгалтер", .accountant), ("Вахтёр", .gateGuard), ("classTeacher", .classTeacher),
            ("Буфетчик-кассир", .cashier), ("Уборщик служебных помещений", .employee), ("Дворник", .employee),
            ("Зам. директора по АХЧ", .employee),
            ("Заместитель директора по административно-хозяйственной работе", .employee),
        ])
    func posts(_ text: String, _ role: Role) { expectEqual(RoleTitle.read(text)?.role, role) }

    @Test(
        "A post that merely sounds like one of ours opens nothing",
        arguments: ["Оператор котельной", "Куратор", "Директориум", "Буфетчик", ""])
    func foreignPosts(_ text: String) {
        expectNil(RoleTitle.read(text))
    }
}
