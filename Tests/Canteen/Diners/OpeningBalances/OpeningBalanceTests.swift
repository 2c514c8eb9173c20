import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Lists
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

/// A director at her pages, in a school whose pupils are Мария and Тимур Ким.
private struct Head {
    let canteen: CanteenOfTests
    let browser: Browser

    var root: String { "/canteen/schools/\(canteen.school.text)" }

    init(_ counter: Counter) async throws {
        let canteen: CanteenOfTests = counter.canteen
        let person: UUID = .v7()
        try await canteen.database.transaction { tx in
            let roles: [RoleHeld] = [RoleHeld(schoolID: canteen.school, role: .director, classID: nil)]
            try Directory.apply([Told(RightsChanged(personID: person, version: 1, roles: roles, children: [], ended: false))], in: tx)
            for (id, given) in [(canteen.masha, "Мария"), (canteen.timur, "Тимур")] {
                let name: PersonName = PersonName(surname: "Ким", given: given)
                try Directory.apply(
                    [Told(PersonChanged(personID: id, version: 1, name: name, gender: .male, accent: .sea, isPupil: true))], in: tx)
            }
        }
        self.canteen = canteen
        browser = try await counter.reader(person, sections: ["categories"])
    }

    /// Loads a list, and returns its preview.
    @discardableResult
    func load(_ list: String) async throws -> String {
        let sent: Browser.Seen = try await browser.post(root + "/balance-lists", [:], file: "file", named: "остатки.csv", Data(list.utf8))
        let preview: String = try #require(sent.location)
        let page: String = try await browser.get(preview).body
        _ = try await browser.post(preview)
        return page
    }

    func lists() async throws -> [OpeningList] {
        try await canteen.database.read { [school = canteen.school] in try OpeningList.all(of: school, in: $0) }
    }

    func send(_ list: OpeningList?, total: String, setsAside: Bool = false, repeats: Bool = false) async throws -> Int {
        let form: [String: String] = [
            "list": list?.id.text ?? "", "day": canteen.today.iso, "total": total, "set-aside": "\(setsAside)", "repeat": "\(repeats)",
        ]
        return try await browser.post(root + "/opening-balances", form).status.code
    }
}

@Suite("Lists of opening balances", .serialized, .database(CanteenService.migrations)) struct OpeningBalanceTests {
    let canteen = CanteenOfTests()

    @Test("IN-1: a list is sent once, with the act's total, and its unmatched rows are set aside explicitly") func sending() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let preview: String = try await head.load(
                "ФИО;Класс;Лицевой счёт;Остаток\nКим Мария;3Б;0041200731;350,00\nГромов Пётр;5А;0041200732;-128,00\n")
            for text in ["Такого ученика в школе нет", "Учеников без строки: 1"] { expect(preview.contains(text)) }
            expect(!preview.contains("загрузить нельзя"))
            let draft: OpeningList? = try await head.lists().first
            try await expectEqual(head.send(draft, total: "350", setsAside: true), 422)
            try await expectEqual(head.send(draft, total: "222"), 422)
            for _ in 1...2 { try await expectEqual(head.send(draft, total: "222,00", setsAside: true), 303) }
            try await expectEqual(
                head.canteen.database.rows("select count(*) from outbox where type = \(OpeningListSent.name)", as: Int.self), [1])
            let event: OpeningListSent = try #require(try await head.lists().first?.event)
            expectEqual(event.balances, [.init(personID: head.canteen.masha, amount: Money(roubles: 350), formerNumber: "0041200731")])
            expectEqual(event.setAside, Money(roubles: -128))
            expectEqual(event.setAsideNumbers, ["0041200732"])

            let review: OpeningReviewChanged = OpeningReviewChanged(
                listID: event.listID, schoolID: event.schoolID, day: event.day, total: Money(roubles: 222), sentBy: event.sentBy,
                sentAt: event.sentAt, decision: .init(isConfirmed: true, by: .v7(), at: event.sentAt))
            try await head.canteen.database.transaction { try OpeningList.remember(review, version: 2, in: $0) }
            let page: Browser.Seen = try await head.browser.get(head.root + "/opening-balances")
            PagesTests.isWhole(page)
            expect(page.body.contains("Громов Пётр") && page.body.contains("подтверждён бухгалтером"))
        }
    }

    @Test("IN-1, IN-4: a doubtful row reaches nobody, and a later list still finds a pupil who has changed school") func matching()
        async throws
    {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let canteen: CanteenOfTests = counter.canteen
            try await head.load("ФИО;Класс;Остаток\nКим Мария;3Б;много\nКим Тимур;7А;1\n")
            try await expect(head.lists().isEmpty)
            try await head.load("ФИО;Класс;Баланс;Долг\nКим Мария;3Б;10;\nКим М.;3Б;20;\nТимур Ким;7 а;;5\n")
            let first: OpeningList? = try await head.lists().first
            expectEqual(first?.rows.map(\.personID), [nil, nil, canteen.timur])
            try await expectEqual(head.send(first, total: "25", setsAside: true), 303)
            let moved: PupilChanged = PupilChanged(
                personID: canteen.timur, version: 2, schoolID: .v7(), accountNumber: "0270000002", pupilCode: "I44F2EUE2")
            _ = try await canteen.database.transaction { try Directory.apply([Told(moved)], in: $0) }
            try await head.load("ФИО;Класс;Остаток\nКим Тимур;7А;(7,00)\n")
            let draft: OpeningList? = try await head.lists().first { $0.sentAt == nil }
            expectEqual(draft?.rows.map(\.personID), [canteen.timur])
            expectEqual(draft?.total, Money(roubles: -7))
        }
    }

    @Test("IN-1: unmatched rows lose their names after 1100 days, in a draft too, and the list keeps its total")
    func retention() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let database: Database = head.canteen.database
            try await head.load("ФИО;Класс;Лицевой счёт;Остаток\nКим Мария;3Б;0041200731;350,00\nГромов Пётр;5А;0041200732;-128,00\n")
            try await expectEqual(head.send(head.lists().first, total: "222", setsAside: true), 303)
            try await head.load("ФИО;Класс;Остаток\nКим Тимур;7А;1\nЛескова Вера;7Б;2\n")
            let now: Date = Date()
            try await database.execute(
                "update opening_list set loaded_at = case when sent_at is null then \(now + 2 * 86_400)::timestamptz else \(now) end")
            let before: [OpeningList] = try await head.lists()
            let sweeper: SweepSetAsideNames = SweepSetAsideNames(try await CanteenService.parts(database: database))
            let steps: [(days: Double, blanked: Int, names: [String])] = [
                (1099, 0, ["Лескова Вера", "Громов Пётр"]), (1101, 1, ["Лескова Вера", ""]), (1103, 1, ["", ""]), (1104, 0, ["", ""]),
            ]
            for step in steps {
                try await expectEqual(sweeper.round(at: now + step.days * 86_400), step.blanked)
                try await expectEqual(head.lists().flatMap(\.setAside).map(\.name), step.names)
            }
            let after: [OpeningList] = try await head.lists()
            expectEqual(after.map(\.total), [Money(roubles: 3), Money(roubles: 222)])
            expectEqual(after.flatMap(\.rows).map(\.className), ["7А", "", "3Б", ""])
            expectEqual(after.map(\.event), before.map(\.event))
            let page: String = try await head.browser.get(head.root + "/opening-balances").body
            expect(page.contains("имя не хранится · 0041200732") && !page.contains("Громов Пётр"))
        }
    }

    @Test("IN-1: the row of the total is checked by the rule that reads the other rows") func totals() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            for (debt, total, differs) in [("(40)", "-30", false), ("40-", "(30,00)", false), ("–40", "30-", false), ("(40)", "10", true)] {
                let preview: String = try await head.load("ФИО;Класс;Остаток\nКим Мария;3Б;10\nКим Тимур;7А;\(debt)\nИтого;;\(total)\n")
                expectEqual(preview.contains("указан итог"), differs)
            }
        }
    }

    @Test("IN-4, IN-5: a correction shows what it changes and whose number it takes, and a repeat is sent only on purpose")
    func correcting() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let header: String = "ФИО;Класс;Лицевой счёт;Остаток\n"
            try await head.load(header + "Ким Мария;3Б;0041200731;350\n")
            try await expectEqual(head.send(head.lists().first, total: "350"), 303)
            try await expect(head.load(header + "Ким Мария;3Б;;300\n").contains("350,00 → 300,00"))
            try await expect(head.load(header + "Ким Тимур;7А;41200731;5\n").contains("за другим учеником"))
            try await expect(!head.load(header + "Ким Тимур;7А;41200731;5\nКим Мария;3Б;77777;350\n").contains("за другим учеником"))
            try await expect(head.load(header + "Ким Мария;3Б;41200731;350\n").contains("Отправлять его не нужно"))
            let draft: OpeningList? = try await head.lists().first { $0.sentAt == nil }
            try await expectEqual(head.send(draft, total: "350"), 422)
            try await expectEqual(head.send(draft, total: "350", repeats: true), 303)
        }
    }

    @Test("IN-4, IN-6: a later list needs no act, and recognises the set-aside rows", arguments: [false, true])
    func settingAside(isStoredUnlinked: Bool) async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let database: Database = head.canteen.database
            let first: String = "ФИО;Класс;Остаток\nКим Мария;3Б;350\nКим Тимур;8А;900\nГромов Пётр;5А;40\n"
            func draft() async throws -> OpeningList? { try await head.lists().first { $0.sentAt == nil } }
            func correct() async throws -> Int {
                // Lists are ordered by the moment of loading, and the test's clock may stand still.
                try await database.execute("update opening_list set loaded_at = loaded_at - interval '1 hour'")
                let form: [String: String] = try await ["list": draft()?.id.text ?? "", "set-aside": "yes"]
                return try await head.browser.post(head.root + "/opening-balances", form).status.code
            }
            try await head.load(first)
            try await expectEqual(correct(), 422)
            try await expectEqual(head.send(draft(), total: "1290", setsAside: true), 303)
            try await head.load("ФИО;Класс;Остаток\nКим Тимур;7А;900\n")
            try await expectEqual(correct(), 303)
            if isStoredUnlinked {
                try await database.execute("update opening_row set aside_id = null")
                try await database.execute("update opening_list set is_linked = false")
            }
            let lists: [OpeningList] = try await database.transaction { try OpeningList.locked(of: head.canteen.school, in: $0) }
            let rows: [[OpeningListSent.SetAsideRow]] = lists.compactMap { $0.event?.setAsideRows }
            expectEqual(rows.map { $0.map(\.isPosted) }, [[true], [false, false]])
            expectEqual(rows.first?.first?.id, rows.last?.first?.id)
            expectEqual(lists.map(\.isCorrection), [true, false])
            let page: String = try await head.browser.get(head.root + "/opening-balances").body
            expect(page.contains("Громов Пётр") && !page.contains("Ким Тимур · 8А"))

            try await head.load(first)
            try await expectEqual(draft()?.setAside.map(\.asideID), lists.last?.setAside.map(\.asideID))
            try await expectEqual(correct(), 422)
            let blanking: [String: String] = ["list": lists.last?.id.text ?? "", "line": "3"]
            try await expectEqual(head.browser.post(head.root + "/opening-balances/blanking", blanking).status, .seeOther)
            try await expectEqual(head.lists().flatMap(\.setAside).map(\.name), ["Ким Тимур", "", "Ким Тимур", ""])
            try await expect(head.load(first).contains("это отложенная строка"))
        }
    }

    @Test("IN-1: a column of debts with both signs is not loaded before the answer") func bothSigns() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let preview: String = try await head.load("ФИО;Класс;Задолженность\nКим Мария;3Б;128,00\nКим Тимур;7А;-350,00\n")
            expect(preview.contains("Что означает минус в столбце «Задолженность»?"))
            try await expect(head.lists().isEmpty)
        }
    }

    @Test("IN-1: signs and the sides of a turnover sheet are read by the answer, in CSV as in XLSX") func sides() throws {
        let sheet: String = """
            ФИО;Класс;Сальдо на начало периода;;Обороты за период;;Сальдо на конец периода;
            ;;Дебет;Кредит;Дебет;Кредит;Дебет;Кредит
            Ким Мария;3Б;;10;200;62;128;
            Ким Тимур;7А;5;;45;400;;350
            """
        let short: String = "ФИО;Класс;Сальдо;\n;;Дебет;Кредит\nКим Мария;3Б;128;\nКим Тимур;7А;;350"
        let dated: String = sheet.replacing("начало периода", with: "01.11.2026").replacing("конец периода", with: "30.11.2026")
        let files: [(file: Data, question: String)] = [
            (Data(dated.utf8), "sides"), (Data(dated.replacing("за период", with: "за 01.11.2026 - 30.11.2026").utf8), "sides"),
            (Data(sheet.utf8), "sides"), (SampleBook(sheet, merges: ["A1:A2", "B1:B2", "C1:D1", "E1:F1", "G1:H1"]).xlsx, "sides"),
            (Data(short.utf8), "sides"), (Data("ФИО;Долг\nКим Мария;128\nКим Тимур;-350".utf8), "minus in debt"),
            (Data("ФИО;Сальдо\nКим Мария;128\nКим Тимур;-350".utf8), "minus in balance"),
        ]
        for (file, question) in files {
            let table: Table = try Table(TableFile(file, name: ""), as: [ImportOpeningBalances.kind])
            expectEqual(BalanceColumns(table, answers: [:]).questions.map(\.key), [question])
            for (answer, expected) in [("money", ["-128.00", "350.00"]), ("debt", ["128.00", "-350.00"])] {
                let columns: BalanceColumns = BalanceColumns(table, answers: [question: answer])
                let sums: [String] = table.rows.map { if case .read(let sum) = columns.sum(of: $0) { "\(sum)" } else { "refused" } }
                expectEqual(sums, expected, "\(table.header)")
            }
        }
    }

    private static let turnovers: String = """
        Счет;Сальдо на начало периода;;Обороты за период;;Сальдо на конец периода;
        Контрагенты;Дебет;Кредит;Дебет;Кредит;Дебет;Кредит
        76.05;5;10;245;462;128;350
        Ким Мария;;10;200;62;128;
        Ким Тимур;5;;45;400;;350
        Итого;5;10;245;462;128;350
        """

    @Test("IN-1: of 1C's turnover sheet the closing balances are read, and the account's row is a total")
    func turnoverSheet() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let school: UUID = head.canteen.school
            let roll: OpeningRoll = try await head.canteen.database.read { try OpeningRoll(of: school, after: [], in: $0) }
            func read(_ file: Data) throws -> ImportOpeningBalances {
                let table: Table = try Table(TableFile(file, name: ""), as: [ImportOpeningBalances.kind])
                return ImportOpeningBalances(table, roll: roll, answers: ["sides": "money"])
            }
            for file in [Data(Self.turnovers.utf8), SampleBook(Self.turnovers, merges: ["B1:C1", "D1:E1", "F1:G1"]).xlsx] {
                let list: ImportOpeningBalances = try read(file)
                expectEqual(list.entries.map(\.amount), [Money(roubles: -128), Money(roubles: 350)])
                expectEqual(list.entries.map(\.child?.id), [head.canteen.masha, head.canteen.timur])
                expect(list.canBeLoaded)
            }
            try expect(!read(Data(Self.turnovers.replacing("76.05;5;10;245;462;128", with: "76.05;5;10;245;462;100").utf8)).canBeLoaded)
        }
    }

    @Test("IN-1: of pairs that have the same titles none is preselected") func samePairs() throws {
        let file: TableFile = try TableFile(Data(Self.turnovers.drop { $0 != "\n" }.dropFirst().utf8), name: "")
        expectEqual(FileColumns(of: file, as: ImportOpeningBalances.kind)?.columns.compactMap(\.meaning), ["full_name"])
    }

    @Test("IN-6: the old file does not bring a blanked name back") func blanking() async throws {
        try await Counter.story(canteen) { counter in
            let head: Head = try await Head(counter)
            let file: String = "ФИО;Класс;Лицевой счёт;Остаток\nКим Мария;3Б;0041200731;350\nГромов Пётр;5А;0041200732;40\n"
            try await head.load(file)
            let list: OpeningList? = try await head.lists().first
            try await expectEqual(head.send(list, total: "390", setsAside: true), 303)
            _ = try await head.browser.post(head.root + "/opening-balances/blanking", ["list": list?.id.text ?? "", "line": "2"])
            try await head.load(file)
            try await expectEqual(head.lists().flatMap(\.setAside).map(\.label), ["0041200732", "0041200732"])
        }
    }

    @Test("IN-1: the hint about namesakes asks only for what the row lacks") func namesakes() {
        expectEqual(
            OpeningRoll.hint(aboutNamesakes: ["иванов", "иван"], hasClass: true),
            Sentence("Several pupils of this class have this name: write it in full, or add a column «ИДН»."))
    }

    @Test("IN-1: a balance is read as people and spreadsheets write it") func spellings() {
        for debt in ["-1280,00", "−1 280", "–1280.0", "1280-", "(1 280,00)", "-1280 руб."] {
            expectEqual(WrittenBalance.sum(debt), Money(roubles: -1280))
        }
        expectEqual(["", "—", "нет данных"].map(WrittenBalance.sum), [.zero, .zero, nil])
        expectEqual(["0041 200-731", "Белова", "0"].map(WrittenBalance.number), ["0041200731", nil, nil])
    }
}
