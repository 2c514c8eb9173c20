import Foundation
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("Children and their adults in one row") struct FamilyRowTests {
    private func roster(_ text: String) throws -> Roster { try Roster(files: [("list.csv", text)]) }

    private func adults(_ roster: Roster) -> [String] {
        roster.guardians.map(\.content).map {
            ([$0.relation, $0.person.name.full] + $0.contact.shown).filter { !$0.isEmpty }.joined(separator: ", ")
        }
    }

    private func said(_ roster: Roster) -> String { roster.tables.flatMap(\.account.lines).joined(separator: "\n") }

    @Test("A note about a row of a further sheet names sheet and row") func sheets() throws {
        let header = "ФИО;Дата рождения;ФИО матери"
        let child = "Лосев Ян Ильич;01.02.2013;Лосева Инна Марковна"
        let book = SampleBook([
            .init("7А", "\(header)\nЗуев Лев Ильич;03.02.2013;Зуева Вера Львовна"), .init("7Б", "\(header)\n\(child)\n\(child)"),
        ])
        let list = try Roster(TableFile(book.xlsx, name: "list.xlsx"), as: RosterKind.allCases)
        #expect(said(list).contains("stands in rows 2 («7Б») and 3 («7Б»)"))
        expectEqual(list.guardians.map(\.row), ["2 («7А»)", "2 («7Б»)", "3 («7Б»)"])
    }

    @Test("The child's name and phone stay the child's, with or without a birth date", arguments: [true, false])
    func childs(hasBirthDate: Bool) throws {
        let (title, day) = hasBirthDate ? (";Дата рождения", ";02.03.2013") : ("", "")
        let list = try roster(
            "Класс;Номер ученика;Фамилия;Имя;Пол\(title);Телефон;ФИО родителя;Телефон родителя\n"
                + "7Б;Q1;Лосев;Фёдор;м\(day);89160000001;Кедрова Инна Марковна;89160000002\n")
        expect(adults(list) == ["Кедрова Инна Марковна, +7 916 000-00-02"] && list.bad == [] && !list.hasDoubts)
        expectEqual(list.pupils.map(\.content.person.name.full), hasBirthDate ? ["Лосев Фёдор"] : [])
        #expect(said(list).contains("«Телефон» (89160000001)"))
    }

    @Test(
        "Mother and father each get their own contacts, however the header says whose they are",
        arguments: [
            "Класс;ФИО;Дата рождения;ФИО матери;Телефон матери;Почта матери;ФИО отца;Телефон отца",
            "Класс;ФИО;Дата рождения;Мать;Телефон;E-mail;Отец;Телефон",
            "Класс;ФИО;Дата рождения;Мать;;;Отец;\n;;;ФИО;Телефон;Почта;ФИО;Телефон",
        ])
    func both(header: String) throws {
        let list = try roster(
            header + "\n7Б;Лосев Фёдор Ильич;02.03.2013;Цой Анна;89160000001;a@example.org;Лосев Илья Янович;89160000002\n")
        expectEqual(adults(list), ["мать, Цой Анна, +7 916 000-00-01, a@example.org", "отец, Лосев Илья Янович, +7 916 000-00-02"])
        expect(list.pupils.count == 1 && list.bad == [] && !list.hasDoubts)
        expectEqual(list.guardians.map(\.content.person.gender), [.female, .male])
    }

    @Test(
        "A phone that could be two people's goes to nobody, and is asked about",
        arguments: ["ФИО матери;ФИО отца;Телефон", "Телефон;ФИО матери;ФИО отца"])
    func whosePhone(titles: String) throws {
        let cells = titles.replacing("ФИО матери", with: "Лосева Инна").replacing("ФИО отца", with: "Лосев Илья").replacing(
            "Телефон", with: "89160000001")
        let list = try roster("Класс;ФИО;Дата рождения;\(titles)\n7Б;Лосев Фёдор Ильич;02.03.2013;\(cells)\n")
        expect(adults(list) == ["мать, Лосева Инна", "отец, Лосев Илья"] && list.hasDoubts && said(list).contains("89160000001"))
    }

    @Test("The only column of sex is the child's, and is asked about behind an adult whose sex no title tells", arguments: [true, false])
    func whoseSex(isMother: Bool) throws {
        let adult = isMother ? "матери" : "родителя"
        let list = try roster("Класс;ФИО;Дата рождения;ФИО \(adult);Пол\n7Б;Цой Саша;02.03.2013;Цой Инна Марковна;м\n")
        expect(list.pupils.map(\.content.person.gender) == [.male] && list.guardians.map(\.content.person.gender) == [.female])
        expectEqual(list.hasDoubts, !isMother)
    }

    @Test("A dash is no father, a bad phone refuses only its owner, and a child may stand once for each adult")
    func oddRows() throws {
        let list = try roster(
            """
            Класс;ФИО;Дата рождения;ФИО матери;Телефон матери;ФИО отца;Телефон отца
            7Б;Лосев Фёдор Ильич;02.03.2013;Лосева Инна;;нет данных;89160000009
            7Б;Лосев Фёдор Ильич;02.03.2013;—;;Лосев Илья;
            7Б;Котов Ян Ильич;02.03.2013;Котова Ада;звонить вечером;Котов Илья;
            """)
        expect(adults(list) == ["мать, Лосева Инна", "отец, Лосев Илья", "отец, Котов Илья"] && list.pupils.count == 2)
        expectEqual(list.described(list.bad).map(\.subject), ["Котова Ада"])
        #expect(said(list).contains("89160000009") && said(list).contains("rows 2 and 3"))
    }

    @Test("Of two phones in a cell the first is stored and the other named", arguments: [", ", " ", "/", " или "])
    func twoPhones(separator: String) throws {
        let list = try roster(
            "Класс;ФИО;Дата рождения;ФИО отца;Телефон отца\n"
                + "7Б;Лосев Ян Ильич;02.03.2013;Лосев Илья;8 916 000-00-01\(separator)89160000002\n")
        expectEqual(adults(list), ["отец, Лосев Илья, +7 916 000-00-01"])
        #expect(said(list).contains("(89160000002): Only the first"))
        expectNil(PhoneCell.read("8 916 000-00-01 23")?.others)
    }

    @Test("A signature is named as not used, and a row that could be a person's stays refused") func signatures() throws {
        let list = try roster(
            """
            Класс;ФИО;Дата рождения
            7Б;Лосев Ян Ильич;02.03.2013
            7Б;Директор Лев Ильич;
            ;Котов Я.И.;
            ;Классный руководитель Громова А.И.;
            Директор ______ Зуева
            """)
        expectEqual(list.bad.map(\.line), [3, 4])
        #expect(said(list).contains("Громова А.И.): It is a signature.") && said(list).contains("Зуева): It is a signature."))
        let staff = try roster("Должность;ФИО\nУчитель;Кедрова Юлия Олеговна\nКлассный руководитель;Громова А.И.\n")
        expectEqual(staff.bad.map(\.line), [3])
    }

    @Test("A surname alone tells no sex, and nobody at school was born in the future, this year or a century ago")
    func refused() throws {
        let year = SchoolZone.moscow.day(of: Date()).year
        let people = [
            ("Цой Анна", 12), ("Калина Иван", 12), ("Годов Лев Ильич", -2), ("Годов Пётр Ильич", 0), ("Годов Ян Ильич", 112),
            ("Лосев Никита", 12),
        ]
        let list = try roster("Класс;ФИО;Дата рождения\n" + people.map { "7Б;\($0);14.05.\(year - $1)\n" }.joined())
        expectEqual(list.described(list.bad).map(\.subject), people.dropLast().map(\.0))
        expect(list.pupils.map(\.content.person.gender) == [.male] && said(list).contains("Лосев Никита is taken for male"))
    }

    @Test(
        "Nothing that is added to a list of people vanishes",
        arguments: [
            "Класс;ФИО;Дата рождения\n7Б;Лосев Фёдор Ильич;02.03.2013\n7А;Котов Ян Ильич;02.03.2013",
            "Ученик;Класс;Кем приходится;ФИО родителя;Телефон\nЛосев Фёдор;7Б;мать;Лосева Инна Марковна;89160000001",
            "Класс;ФИО;Дата рождения;ФИО матери;Телефон матери;ФИО отца\n7Б;Лосев Фёдор Ильич;02.03.2013;Лосева Инна;89160000001;Лосев Илья",
            "ФИО;Должность;Предмет\nКедрова Юлия Олеговна;Учитель;Химия", "Класс\n7Б\n7А",
            "Вопрос;Кто отвечает;Телефон\nПитание;Зуева В. Л.;89160000001",
        ])
    func addedCells(sample: String) async {
        let vanished = await AddedCells.vanished(from: SampleBook(sample), seeds: 0..<16) { xlsx in
            let list = try Roster(try TableFile(xlsx, name: "list.xlsx"), as: ListUpload.kinds)
            let stored = list.pupils.map { "\($0.content)" } + list.guardians.map { "\($0.content)" } + list.staff.map { "\($0.content)" }
            return (stored + list.contacts.map { "\($0.content)" } + [said(list)] + list.bad.map { "row \($0.line)" }).joined(
                separator: "\n")
        }
        expectEqual(vanished, [])
    }

    @Test("Nothing that is added to a list of СНИЛС or of certificates vanishes")
    func otherLists() async {
        for (kind, sample) in [
            (ImportSnils.list, "Номер;СНИЛС\nP1;112-233-445 95"),
            (RegisterList.kind, "ФИО;Дата рождения;Номер сертификата\nЛосев Фёдор Ильич;02.03.2013;0123456789"),
        ] {
            // Both importers take a row or refuse it by its number.
            let vanished = await AddedCells.vanished(from: SampleBook(sample), seeds: 0..<16) { xlsx in
                let table = try Table(try TableFile(xlsx, name: "list.xlsx"), as: [kind])
                return (table.account.lines + (table.rows.map(\.line) + table.damage.map(\.line)).map { "row \($0)" }).joined(
                    separator: "\n")
            }
            expectEqual(vanished, [], "\(kind.name)")
        }
    }

    @Test("A file over the limit is refused by its size")
    func overLimit() throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).csv")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data().write(to: file)
        try FileHandle(forWritingTo: file).truncate(atOffset: 300 << 20)
        expectEqual(#expect(throws: RosterUnreadable.self) { try Roster(paths: [file.path]) }?.reason, "\(TableLimits.tooLarge)")
    }
}

@Suite("Who sees a child after a list", .database(School.migrations)) struct FamilyListTests {
    let school = School(database: TestDatabase.current.database)

    /// Each guardian with his children, of those whom the school did not have at first.
    private func links() async throws -> [String] {
        try await school.database.read {
            try $0.rows(
                """
                select p.given_name || ': ' || string_agg(c.given_name || ' ' || c.birth_on, ', ' order by c.birth_on)
                from guardianship g join person p on p.id = g.guardian_id join person c on c.id = g.child_id
                where p.roster_number like '0-%' group by p.id order by min(c.birth_on), 1
                """, as: String.self)
        }
    }

    @Test("An adult belongs to the child of his row; families are joined only by name and contact, and that is said")
    func joined() async throws {
        try await school.open()
        let list = """
            Класс;ФИО;Дата рождения;ФИО матери;Телефон матери;Почта матери
            7Б;Лосев Ян Ильич;01.02.2013;Лосева Инна Марковна;89160000011;
            7Б;Лосев Ян Ильич;02.02.2013;Лосева Инна Марковна;89160000012;
            7Б;Лосев Лев Ильич;03.02.2013;Лосева Инна Марковна;89160000011;inna@example.org
            7Б;Лосев Гог Ильич;04.02.2013;Лосева Инна Петровна;89160000011;
            7Б;Ветрова Анна Михайловна;07.03.2113;Чужая Ада Львовна;89160000013;
            """
        let report = try await school.open([("list.csv", list)])
        let expected = ["Инна: Ян 2013-02-01, Лев 2013-02-03", "Инна: Ян 2013-02-02", "Инна: Гог 2013-02-04"]
        try await expect(links() == expected && report.badLines.map(\.line) == [6])
        let said = report.account?.lines.joined(separator: "\n") ?? ""
        for words in ["of row 4 is taken for the parent of another child", "rows 2 and 3 is kept as two people", "stands beside both"] {
            #expect(said.contains(words), "\(words)")
        }
        let mails = try await school.database.read { try $0.rows("select email from contact where email like 'inna%'", as: String.self) }
        expectEqual(mails, ["inna@example.org"])
        // With a second school, a command finds the same parents again.
        try await school.open([("school.csv", "school,name\nother,Другая школа\n")])
        let again = try await school.open([("list.csv", "Школа;" + list.replacing("\n", with: "\ndemo;"))])
        expectEqual(again.guardians, .init(unchanged: 3))
        let wrong = try await school.open([("list.csv", "Номер ученика;ФИО ребёнка;ФИО родителя\nP1;Ёлкин Семён;Ёлкина Ада Львовна\n")])
        try await expect(links() == expected && wrong.badLines.map(\.why.values) == [["P1", "Ёлкин Семён"]])
    }

    @Test("The page asks whose a phone is, and shows sex, phones, unused columns and whom a refused row is about")
    func page() async throws {
        try await school.story { browser, story in
            try await story.school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let id = try #require(try await story.school.database.read { try $0.first("select id from school", as: UUID.self) })
            let list = """
                Класс;ФИО;Дата рождения;ФИО матери;ФИО отца;Телефон;Адрес
                7Б;Лосев Ян Ильич;01.02.2013;Лосева Инна;Лосев Илья;89160000011;Речная улица
                7Б;Калина Иван;01.02.2013;;;;
                """
            let place = "/identity/schools/\(id.text)/lists"
            let asked = try #require(try await browser.post(place, [:], file: "file", named: "list.csv", Data(list.utf8)).location)
            try await expect(browser.get(asked).body.contains("Непонятно, чей столбец «Телефон»"))
            let keys = ["class", "full_name", "birth_date", "mother_name", "father_name", "mother_phone", ""]
            let answer = Dictionary(uniqueKeysWithValues: keys.enumerated().map { ("column-\($0)", $1) } + [("kind", "families")])
            let seen = try await browser.get(try #require(try await browser.post(asked, answer).location)).body
            for text in ["пол женский · +7 916 000-00-11", "пол мужской", "Речная улица", "Калина Иван"] {
                #expect(seen.contains(text), "\(text)")
            }
        }
    }
}
