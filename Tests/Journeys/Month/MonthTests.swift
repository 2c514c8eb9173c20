import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Ledger

@Suite("The accountant's month") struct MonthTests {
    private typealias School = MonthSchool

    /// What a reader's list of October's compensation calls its child by.
    private static func listedChild(_ school: School, _ reader: Browser) async throws -> String {
        let list = try await reader.monthPage(school.canteen("compensation?month=2026-10"), as: MonthPages.Compensation.self)
        return try #require(list.children.first).id.lowercased()
    }

    @Test("SM-4, SM-6, SM-7, SM-8, SM-9, SM-10, D-05: October 2026 comes out to the kopeck on pages, in XLSX and in PDF")
    func example() async throws {
        try await School.run { school, readers in
            for day in School.schoolDays {
                school.setClock(day)
                if ![6, 7].contains(day.day) { try await school.confirm(.lunch, of: [.primary], in: school.junior, on: day) }
                try await school.confirm(.breakfast, of: [.disabled], in: school.senior, on: day)
                try await school.confirm(.lunch, of: [.disabled, .poor], in: school.senior, on: day)
            }
            school.setClock(School.november(1))
            let accountant = readers.accountant
            let director = readers.director
            let alias = try await Self.listedChild(school, accountant)
            let struck = [
                "month": "2026-10", "child": alias, "from": "16.10.2026", "until": "20.10.2026", "reason": "Санаторий",
            ]
            for _ in 1...2 { try await expectEqual(accountant.post(school.canteen("compensation/striking"), struck).status, .seeOther) }
            try await school.sign(accountant)
            try await school.close("2026-10", accountant)

            let sheets = try await director.monthPage(school.canteen("meal-sheets"), as: MonthPages.Sheets.self)
            expect(sheets.classes?.total?.figures == [42, 474_303, 105_000] && sheets.agreement.state == "agrees")
            var rows: [String: [Int64]] = [:]
            for address in sheets.classes?.rows.compactMap(\.address) ?? [] {
                for row in try await director.monthPage(address, as: MonthPages.Sheet.self).rows { rows[row.title] = row.figures }
                let sheet = try await director.get(address).body
                #expect(sheet.contains("прокрутите таблицу") && sheet.contains("прокручивается вбок"))
            }
            expectEqual(rows, ["Яшина Анна": [15, 106_635, 0], "Орлова Анна": [17, 285_668, 0], "Белова Анна": [10, 82_000, 105_000]])
            let month = Month(of: School.october(1))
            let act = try await school.site.ledger.database.read { try $0.supplierAct(of: school.id, month: month).total }
            expectEqual(act, Money(kopecks: 579_303))
            try await expect(accountant.get(school.ledger("month")).body.contains("5793,03"))
            try await expectEqual(accountant.monthPage(school.canteen("compensation"), as: MonthPages.Compensation.self).total, 235_256)
            let home = school.id(.atHome)
            try await expectEqual(
                school.site.ledger.database.read { try $0.account(of: home, at: school.site.now) }?.balance,
                Money(roubles: 5000))

            let report = try await accountant.monthWorkbook(school.ledger("meal-report.xlsx"))
            for line in [
                "«Начальная школа»|«федеральный»|«1–4»|1|71.09|15|1066.35", "«ОВЗ»|«региональный»|«5–11»|1|168.04|17|2856.68",
                "«Малоимущие»|«региональный»|«5–11»|1|82|10|820", "«Итого за месяц»|3|112.93|42|4743.03", "«октябрь 2026»",
                "8 (495) 123-45-67",
            ] { #expect(report.contains(line), "\(line) in \(report)") }
            let days = (Array(repeating: "«•»", count: 7) + Array(repeating: "«+»", count: 10)).joined(separator: "|")
            let byNumber = try await accountant.monthWorkbook(school.canteen("meal-sheets.xlsx"))
            #expect(byNumber.contains("1|«0270000002»|\(days)|17|10|1870|820|1050\n"), "\(byNumber)")
            let account = try #require(byNumber.split(separator: "\n").first { $0.hasPrefix("«0270000002»|") })
            expectEqual(account, "«0270000002»|0|5000|0|1050|0|3950")
            let senior = school.canteen("meal-sheet?class=\(school.senior.text)")
            let pupils = try await accountant.monthPage(senior, as: MonthPages.Sheet.self).groups.flatMap(\.pupils)
            let shown = try #require(pupils.first { $0.row.cost == 187_000 })
            expectEqual(shown.marks.joined(), String(repeating: "•", count: 7) + String(repeating: "+", count: 10))
            expect(shown.row.figures == [10, 82_000, 105_000] && shown.account == ["5000,00", "3950,00"])
            let byName = try await director.monthWorkbook(school.canteen("meal-sheets.xlsx"))
            #expect(byName.contains("1|«Белова Анна»|\(days)|17|10|1870|820|1050\n"), "\(byName)")
            let list = try await director.monthWorkbook(school.canteen("compensation.xlsx"))
            #expect(
                list.contains("1|«Домова Анна»|«6 «Б»»|«Приказ 17»|17|14|«14 × 168,04»|«16, 19, 20 октября: Санаторий»|2352.56"), "\(list)")

            let printed = [
                (
                    try await readers.teacher.monthPrint(school.canteen("meal-sheet.pdf?class=\(school.junior.text)")),
                    ["Яшина Анна", "Учителева", "1066,35"]
                ),
                (try await accountant.monthPrint(school.ledger("meal-report.pdf")), ["Главнова", "Балансова", "123-45-67", "4743,03"]),
                (try await accountant.monthPrint(school.canteen("compensation.pdf")), ["Домова", "Главнова", "Счётова", "2352,56"]),
            ]
            for (text, words) in printed {
                for word in words + ["октябрь 2026", "Школа № 7"] {
                    #expect(text.replacing(" ", with: "").contains(word.replacing(" ", with: "")), "\(word) in \(text)")
                }
                #expect(!text.contains("не закрыт"))
            }
            for pupil in School.Pupil.allCases {
                #expect(![report, byNumber, printed[1].0].contains { $0.contains(pupil.surname) })
                #expect(![byName, list, printed[0].0, printed[2].0].contains { $0.contains(pupil.account) })
            }
        }
    }

    @Test("SM-12, ID-33: what would make the papers wrong is listed, and each reader finds only his own")
    func beforeClosing() async throws {
        try await School.run { school, readers in
            let first = School.october(1)
            let second = School.october(2)
            for day in [first, second] {
                school.setClock(day)
                try await school.confirm(.lunch, of: [.disabled, .paying], in: school.senior, on: day)
            }
            try await school.confirm(.lunch, of: [.primary, .mover], in: school.junior, on: second)
            // One misses both lessons and one only the first; a third has a note.
            let lessons = (1...2).map {
                LessonSlot(
                    lessonID: .v7(), number: $0, startsAt: .midnight, endsAt: .midnight, subject: "Чтение", isCancelled: false,
                    isClub: false)
            }
            try await school.site.hear(
                ClassDayChanged(classDayID: .v7(), classID: school.junior, schoolID: school.id, day: second, version: 1, lessons: lessons))
            for (pupil, lesson) in [(School.Pupil.primary, lessons[0]), (.primary, lessons[1]), (.mover, lessons[0])] {
                try await school.site.hear(
                    AttendanceChanged(
                        attendanceID: .v7(), version: 1, personID: school.id(pupil), classID: school.junior, lessonID: lesson.lessonID,
                        day: second,
                        lessonNumber: lesson.number, subject: lesson.subject, state: .absent, at: school.site.now))
            }
            try await school.site.hear(
                AbsenceNoteChanged(
                    noteID: .v7(), version: 1, personID: school.id(.disabled), schoolID: school.id, classID: school.senior, from: first,
                    until: first,
                    reason: .illness, state: .sent, at: school.site.now))
            try await school.give(.poor, to: .paying, from: 2)
            try await school.save(.disabled, rates: [(1, 16_804), (2, 10_000)])
            school.setClock(School.october(3))
            let checks = school.canteen("month/checks?month=2026-10")
            try await expectEqual(
                readers.director.monthPage(checks, as: MonthPages.Checks.self).lines,
                [
                    "absent Орлова Анна: 1 октября", "absent Яшина Анна: 2 октября", "overclaimed Орлова Анна: 2 октября",
                    "unclaimed Котова Анна: 2 октября", "unconfirmed 2 «А»: 1 октября", "notAtHome Домова Анна: 1, 2 октября",
                ])

            let own = "month=2026-10&class=\(school.junior.text)"
            let other = "month=2026-10&class=\(school.senior.text)"
            let ofSchool =
                ["month/checks", "month/steps", "month/agreement", "meal-sheets"].map {
                    school.canteen("\($0)?month=2026-10")
                }
                + ["month", "meal-report", "meal-report/lines"].map { school.ledger("\($0)?month=2026-10") }
                + ["meal-sheet?\(other)", "meal-sheet/lines?\(other)"].map(school.canteen)
            let ofClass = ["meal-sheet?\(own)", "meal-sheet/lines?\(own)&child=\(school.id(.primary).text)"].map(school.canteen)
            for path in ofSchool + ofClass {
                let seen = try await readers.accountant.get(path)
                expect(seen.status == .ok && !School.Pupil.allCases.contains { seen.body.contains($0.surname) }, "\(path)")
                try await expectEqual(readers.teacher.get(path).status, ofClass.contains(path) ? .ok : .notFound, "\(path)")
            }
            for path in [
                "compensation", "meal-sheets.pdf", "meal-sheet.xlsx?\(other)", "meal-sheet",
                "meal-sheet/lines?\(own)&child=\(school.id(.paying).text)",
            ] {
                try await expectEqual(readers.teacher.get(school.canteen(path)).status, .notFound, "\(path)")
            }
            try await expectEqual(readers.director.post(school.ledger("month/closing"), ["month": "2026-09"]).status, .notFound)
        }
    }

    @Test("SM-8: a page says that sales and books agree, or names the payer and the day that differ") func difference() async throws {
        try await School.run { school, readers in
            @Sendable func agreement() async throws -> MonthPages.Agreement {
                try await readers.accountant.monthPage(school.canteen("meal-sheets?month=2026-10"), as: MonthPages.Sheets.self).agreement
            }
            school.setClock(School.october(1))
            let lost = try await school.sell(lunchFor: School.prices.primary, to: .primary, on: School.october(1))
            try await expectEqual(agreement().state, "waiting")
            try await expectEqual(school.sumUp(), 1)
            try await expectEqual(school.sumUp(), 0)
            try await expectEqual(agreement().state, "agrees")
            school.setClock(School.october(2))
            try await school.sell(lunchFor: School.prices.primary, withBun: true, to: .primary, on: School.october(2))
            try await expectEqual(agreement().state, "agreedThen")
            try await school.sumUp()
            // As after a restore of Canteen.
            try await school.site.canteen.database.transaction {
                try $0.pipeline(["delete from attempt where sale_id = \(lost)", "delete from sale where id = \(lost)"])
            }
            try await expectEqual(
                agreement().differences.map { $0.replacing("\u{A0}", with: " ") },
                [
                    "Начальная школа: продано на 71,09 ₽, по данным учёта 142,18 ₽. Дни: 1 октября."
                ])
        }
    }

    @Test("SM-10, SM-12: a month closes once, when it is over and as it was seen; a day is fed or compensated, also after the closing")
    func closing() async throws {
        try await School.run { school, readers in
            let accountant = readers.accountant
            @Sendable func compensation(_ month: String) async throws -> Int64 {
                try await accountant.monthPage(school.canteen("compensation?month=\(month)"), as: MonthPages.Compensation.self).total
            }
            @Sendable func refusal(_ path: String, _ form: [String: String]) async throws -> String {
                let seen = try await accountant.post(path, form)
                expectEqual(seen.status, .unprocessableContent, "\(form)")
                return seen.body
            }
            let closing = school.ledger("month/closing")
            let striking = school.canteen("compensation/striking")
            let rate = Int64(16_804)
            school.setClock(School.october(31), hour: 23)
            let eaten = try await school.sell(lunchFor: School.prices.lunch, to: .atHome, on: School.october(5))
            try await expectEqual(compensation("2026-10"), 16 * rate)
            let alias = try await Self.listedChild(school, accountant)
            var day = [
                "month": "2026-10", "child": alias, "from": "2026-10-06", "reason": "Болезнь", "day": "2026-10-06",
            ]
            try await expectEqual(accountant.post(striking, day).status, .seeOther)
            try await expectEqual(compensation("2026-10"), 15 * rate)
            try await expectEqual(accountant.post(school.canteen("compensation/restoring"), day).status, .seeOther)
            for (field, wrong) in [("from", "2026-10-04"), ("from", "2026-09-30"), ("child", school.id(.paying).text), ("reason", " ")] {
                _ = try await refusal(striking, day.merging([field: wrong]) { $1 })
            }
            try await expect(refusal(closing, ["month": "2026-10"]).contains("Закрыть месяц можно"))
            school.setClock(School.november(1), hour: 0)
            try await expect(refusal(closing, ["month": "2026-10"]).contains("Сначала укажите"))
            try await school.sign(accountant)
            // Until Canteen's fragment replaces its placeholder, the step and the question say that the check is missing.
            let unchecked = try await accountant.get(school.ledger("month?month=2026-10")).body
            #expect(unchecked.contains("Проверка пока не загрузилась") && unchecked.contains("Открыть проверку"))
            for step in ["Сверка с учётом", "Проверка перед закрытием", "Компенсация на дому"] {
                expect(unchecked.contains("\(step)</a></h3>"), "\(step)")
            }
            try await expect(refusal(closing, ["month": "2026-10", "kopecks": "100"]).contains("только что изменилась"))
            for _ in 1...2 { try await school.close("2026-10", accountant) }
            day["from"] = "2026-10-07"
            try await expect(refusal(striking, day).contains("Месяц закрыт"))

            school.setClock(School.november(2))
            try await school.sell(lunchFor: School.prices.lunch, to: .atHome, on: School.october(8))
            try await expectEqual([compensation("2026-10"), compensation("2026-11")], [16 * rate, -rate])
            try await school.refund(School.prices.lunch, of: eaten, to: .atHome)
            try await expectEqual(compensation("2026-11"), 0)
            try await school.save(.atHome, rates: [(1, rate), (22, rate + 100), (24, rate)])
            try await expectEqual([compensation("2026-10"), compensation("2026-11")], [16 * rate, 200])
            // December closes November with it, which has 18 school days; the corrections are not made again.
            school.setClock(School.november(62))
            try await school.close("2026-12", accountant)
            try await expectEqual([compensation("2026-11"), compensation("2027-01")], [18 * rate + 200, 0])
            let closed = try await school.site.ledger.database.rows("select month from closed_month order by month", as: Day.self)
            expectEqual(closed.map(\.iso), ["2026-10-01", "2026-11-01", "2026-12-01"])
        }
    }

    @Test("D-05: a name on the list of compensation leads the accountant to no account; document and reason go after their term")
    func compensatedChild() async throws {
        try await School.run { school, readers in
            school.setClock(School.november(1))
            let accountant = readers.accountant
            let child = school.id(.atHome).text
            let list = school.canteen("compensation?month=2026-10")
            let alias = try await Self.listedChild(school, accountant)
            try await expectEqual(Self.listedChild(school, readers.director), child)
            for (id, opens) in [(child, true), (alias, false)] {
                for path in ["/ledger/children/\(id)/statement", "/canteen/children/\(id)/purchases"] {
                    try await expectEqual(accountant.get(path).status, opens ? .ok : .notFound, "\(path)")
                }
                let form = ["month": "2026-10", "child": id, "from": "2026-10-06", "reason": "Больница"]
                let answer = try await accountant.post(school.canteen("compensation/striking"), form)
                expectEqual(answer.status, opens ? .unprocessableContent : .seeOther)
            }
            try await expect(!accountant.get(list).body.lowercased().contains(child))

            try await school.sign(accountant)
            try await school.close("2026-10", accountant)
            let sweeper = SweepMealDocuments(try await CanteenService.parts(database: school.site.canteen.database))
            for (days, isKept) in [(2199.0, true), (2200, false)] {
                _ = try await sweeper.round(at: school.site.now + days * 86_400)
                let page = try await accountant.get(list).body
                expect(page.contains("Больница") == isKept && page.contains("Приказ 17") == isKept)
                try await expectEqual(accountant.monthPage(list, as: MonthPages.Compensation.self).total, 16 * 16_804)
            }
        }
    }
}
