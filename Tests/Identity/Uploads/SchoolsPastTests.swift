import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("Lists as a school has them", .database(School.migrations)) struct SchoolsPastTests {
    let school = School(database: TestDatabase.current.database)

    /// The curator is signed in; the path of her school's lists is handed on.
    private func story(_ tell: @escaping @Sendable (Browser, String) async throws -> Void) async throws {
        try await school.story { browser, story in
            try await story.school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let ids: [UUID] = try await story.school.database.rows("select id from school", as: UUID.self)
            try await tell(browser, "/identity/schools/\(try #require(ids.first).text)/lists")
        }
    }

    private func bring(_ list: String, to place: String, _ browser: Browser) async throws -> String {
        try #require(try await browser.post(place, [:], file: "file", named: "list.csv", Data(list.utf8)).location)
    }

    private func texts(_ statement: SQL) async throws -> [String] {
        try await school.database.rows(statement, as: String.self)
    }

    @Test("Unclear names are asked about, shared cells are shown divided, and the result says what was loaded")
    func names() async throws {
        try await story { browser, place in
            let list = """
                Ученик;Класс;Дата рождения;Пол;Адрес регистрации;Родители;Телефоны
                Мэй Ли;5А;14.03.2015;ж;Тверь, Речная, 5;Ада Пробина, Глеб Пробин;89000000101, 89000000102
                """
            let stored: SQL = """
                select concat_ws('|', p.surname, b.address, (select count(*) from guardianship where child_id = p.id))
                from person p join book_entry b on b.person_id = p.id where 'Ли' in (p.surname, p.given_name)
                """
            // A wrong answer is mended by the same list, and makes no second child.
            for (order, surname) in [("surname-first", "Мэй"), ("given-first", "Ли")] {
                let preview: String = try await bring(list, to: place, browser)
                let asked: String = try await browser.get(preview).body
                #expect(asked.contains("фамилия Ли, имя Мэй") && !asked.contains(">Загрузить</button>"))
                #expect(asked.contains("Пробин Глеб") && asked.contains("отец · +7 900 000-01-02"))
                let field = String(try #require(asked.firstMatch(of: /order-[0-9a-f-]{36}/)).output)
                try await expectEqual(browser.post(preview + "/names", [field: order]).location, preview)
                try await expect(browser.get(preview).body.contains(">Загрузить</button>"))
                _ = try await browser.post(preview)
                try await expectEqual(texts(stored), ["\(surname)|Тверь, Речная, 5|2"])
            }
            let refused: String = try await bring("ФИО;Класс;Дата рождения\nЯна Тестова;5А;вчера", to: place, browser)
            _ = try await browser.post(refused)
            let result: String = try await browser.get(refused).body
            #expect(result.contains("Ничего не загружено") && !result.contains("Готово."))
        }
        let both = "ФИО;Класс;Дата рождения;Адрес регистрации;Адрес проживания\nЯна Тестова;5А;06.05.2015;Ржев;Тверь"
        let roster = try Roster(files: [("list.csv", both)])
        expect(roster.pupils.map(\.content.address) == ["Тверь"] && !roster.hasDoubts)
    }

    @Test("MV-2: day of admission, identifier and address are kept; the list again changes nothing and moves no day")
    func past() async throws {
        try await story { browser, place in
            let today: Day = SchoolZone.moscow.day(of: Date())
            let list = """
                Идентификатор обучающегося;Дата зачисления;Класс;ФИО;Дата рождения;Адрес проживания
                7000001;01.09.2022;5а;Пробин Ян Ильич;04.03.2015;Тверь, Речная, 5
                7000002;\(today.iso);5а;Мерина Ада Львовна;07.06.2015;
                P1;02.09.2020;7Б;Ветрова Анна Михайловна;07.03.2013;Тверь, Новая, 1
                """
            let preview: String = try await bring(list, to: place, browser)
            try await expect(browser.get(preview).body.contains("Тверь, Речная, 5"))
            _ = try await browser.post(preview)
            let kept: SQL = """
                select concat_ws('|', p.roster_number, u.since_on, b.address,
                    (select count(*) from order_line where person_id = p.id))
                from pupil u join person p on p.id = u.person_id join book_entry b on b.person_id = p.id
                where u.since_on is not null order by p.roster_number
                """
            let expected: [String] = [
                "7000001|2022-09-01|Тверь, Речная, 5|0", "7000002|\(today.iso)|1", "P1|2020-09-02|Тверь, Новая, 1|0",
            ]
            try await expectEqual(texts(kept), expected)

            let again: String = try await bring(list.replacing("01.09.2022", with: "01.09.2023"), to: place, browser)
            try await expect(browser.get(again).body.contains("остаётся дата зачисления из записей школы"))
            _ = try await browser.post(again)
            try await expectEqual(texts(kept), expected)

            let id: String = try #require(
                try await texts("select id::text from person where roster_number = '7000001'").first)
            let card: String = try await browser.get("/identity/people/\(id)").body
            expect(card.contains("В школе с") && card.contains("Тверь, Речная, 5") && !card.contains("В классе с"))
        }
    }

    @Test("A command's list with «Идентификатор» doubles nobody whom the school knows by another number")
    func identifier() async throws {
        try await story { _, _ in
            let code: String = try #require(try await texts("select code from school").first)
            let anna = "\(code);7Б;Ветрова Анна Михайловна;07.03.2013"
            let lists: [String] = [
                "Идентификатор;Номер личного дела;Школа;Класс;ФИО;Дата рождения\n7000001;P1;\(anna)",
                "Идентификатор;Школа;Класс;ФИО;Дата рождения\n7000001;\(anna)",
                "Школа;Идентификатор ученика;ФИО ученика;ФИО родителя\n\(code);7000001;Ветрова Анна;Юдина Ия Львовна",
            ]
            let numbers: SQL = "select p.roster_number from pupil u join person p on p.id = u.person_id order by 1"
            let before: [String] = try await texts(numbers)
            for list in lists {
                let roster = try Roster(files: [("list.csv", list)])
                let report = try await ImportRoster(roster: roster).run(school.database, school.outbox)
                #expect(report.badLines.isEmpty && !roster.hasDoubts)
                try await expectEqual(texts(numbers), before)
            }
        }
    }

    @Test("Names beside classes are a list of pupils", arguments: ["ФИО", "Фамилия, имя обучающегося", "Ученик"])
    func classList(title: String) throws {
        let file = try TableFile(text: "\(title);Класс\nПробин Ян;5А\n", name: "list.csv")
        try expect(Roster(file, as: ListUpload.kinds).isClassList)
    }

    @Test("A pupil who has changed classes gets the day of admission for his first class")
    func moved() async throws {
        try await story { browser, place in
            let list =
                "Номер;Класс;ФИО;Дата рождения;Дата зачисления\nP1;8Б;Ветрова Анна Михайловна;07.03.2013;01.09.2020\n"
            _ = try await browser.post(try await bring(list, to: place, browser))
            let stays: SQL = """
                select concat_ws('|', c.from_on, u.since_on = c.until_on + 1)
                from past_class c join pupil u using (person_id)
                """
            try await expectEqual(texts(stays), ["2020-09-01|t"])
        }
    }

    @Test(
        "A class list without birth dates is completed in its preview",
        arguments: [
            "Класс;ФИО\n5А;Пробин Ян Ильич\n5А;Ли Мэй\n",
            "Класс;ФИО ребёнка;ФИО матери\n5А;Пробин Ян Ильич;Пробина Ада Львовна\n5А;Ли Мэй;\n",
        ])
    func birthDates(list: String) async throws {
        try await story { browser, place in
            let preview: String = try await bring(list, to: place, browser)
            let asked: String = try await browser.get(preview).body
            for name in ["born-2", "born-3", "gender-3"] { #expect(asked.contains("name=\"\(name)\""), "\(name)") }
            let wrong = try await browser.post(preview + "/missing", ["born-2": "1913-03-04"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"born-2-wrong\""))
            let typed: [String: String] = ["born-2": "2015-03-04", "born-3": "2015-06-07", "gender-3": "female"]
            try await expectEqual(browser.post(preview + "/missing", typed).location, preview)
            try await expect(browser.get(preview).body.contains("value=\"2015-03-04\""))
            _ = try await browser.post(preview)
            let born: SQL = """
                select concat_ws('|', surname, gender, birth_on)
                from person where surname in ('Пробин', 'Ли') order by birth_on
                """
            try await expectEqual(texts(born), ["Пробин|male|2015-03-04", "Ли|female|2015-06-07"])
        }
    }

    @Test(
        "Each parent gets the number that a cell says is his or hers",
        arguments: [
            ("89160000011 (мама), 89160000012 (папа)", "11 12"),
            ("папа: 8 (916) 000-00-12, мама: +7 916 000-00-11", "11 12"),
            ("89160000012 папа 89160000011 мама", "11 12"), ("89160000011 (мама), 89160000013 (бабушка)", "11 -"),
            ("89160000013, папа 89160000012", "- 12"),
        ])
    func phones(cell: String, endings: String) throws {
        for title in ["Телефон", "Телефоны родителей"] {
            let list = """
                ФИО ребёнка;Класс;Дата рождения;ФИО матери;ФИО отца;\(title)
                Пробин Ян Ильич;5А;04.03.2015;Пробина Ада Львовна;Пробин Илья Львович;\(cell)
                """
            let roster = try Roster(TableFile(text: list, name: "list.csv"), as: ListUpload.kinds)
            let given: [String] = roster.guardians.map { String($0.content.contact.phone?.suffix(2) ?? "-") }
            expect(given.joined(separator: " ") == endings && !roster.hasDoubts, "\(title)")
        }
    }
}
