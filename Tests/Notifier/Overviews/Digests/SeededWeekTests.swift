import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// Plays weeks with every kind of event, and holds both letters to the cabinet and to what each reader may know.
@Suite("Letters of seeded weeks", .database(NotifierService.migrations)) struct SeededWeekTests {
    /// Something that may happen to Masha.
    private struct Happening: Sendable {
        /// Its place in the order in which a parent weighs things; nil for what never leads a day with marks.
        let tier: Int?
        /// What the first sentence of a letter that it leads says.
        var lead = ""
        let topic: Topic
        /// What stands in no letter without it, and in none to a reader without its topic.
        let token: String
        let facts: Notice.Facts

        /// Whether it is an open matter, which the later letters of the week repeat.
        var staysOpen: Bool { [0, 1, 4].contains(tier) || [.loan, .lowBalance].contains(facts.kind) }
    }

    /// The part of the home page's JSON with its figures.
    private struct Home: Decodable {
        struct Row: Decodable {
            let time: String
            let line: String
            let shownMark: String?
            let sum: String?
        }
        struct Kid: Decodable {
            let childName: String
            let whole: String
            let rest: String
            let moneyNote: String
            let log: [Row]
        }
        let kids: [Kid]
    }

    private let school: SchoolOfTests
    private let week: WeekOfTests
    private let format = Words(catalogue: .init(), language: .russian, zone: .moscow).format

    init() {
        school = SchoolOfTests()
        week = WeekOfTests(school: school)
    }

    private var happenings: [Happening] {
        let later: Day = school.day + 20
        let sum = Money(roubles: 70)
        func bill(_ name: String) -> Notice.Bill {
            Notice.Bill(
                tillName: "Касса", items: [SoldItem(name: name, quantity: 1, price: sum, parts: [])], amount: sum)
        }
        let risk = TermRisk(subject: "Химия", period: "2 четверть", lastDay: later, cause: .lowAverage, figure: 233)
        let lesson = Notice.ChangedLesson(
            id: .v7(), subject: "Черчение", day: later, number: 3, state: .cancelled, staleAt: week.at(25, 12))
        return [
            Happening(
                tier: 0, lead: "за 1-ю четверть «2» по геометрии", topic: .diary, token: "Геометри",
                facts: .mark(.init(subject: "Геометрия", value: "2", work: "1 четверть"))),
            Happening(
                tier: 1, lead: "пропустила урок", topic: .attendance, token: "записки нет",
                facts: .attendance(.init(subject: "Литература", lessonNumber: 4, state: .absent))),
            Happening(
                tier: nil, topic: .meals, token: "Полдник",
                facts: .refusal(bill("Полдник"), kind: .collective, reason: .notEnoughMoney, bannedGoods: nil)),
            Happening(
                tier: nil, topic: .diary, token: "Муму",
                facts: .loanReminder(.overdue, title: "Муму", dueOn: school.day - 9)),
            Happening(
                tier: 4, lead: "по химии за 2-ю четверть пока выходит двойка", topic: .diary, token: "балл 2,33", facts: .termRisk(risk)),
            Happening(
                tier: 5, lead: "за год «4» по музыке", topic: .diary, token: "Музыка",
                facts: .mark(.init(subject: "Музыка", value: "4", work: "год"))),
            Happening(
                tier: 6, lead: "замечание по физике", topic: .remarks, token: "Тайное",
                facts: .remark(subject: "Физика", text: "Тайное слово")),
            Happening(
                tier: 7, lead: "оставил комментарий", topic: .diary, token: "Молодец",
                facts: .comment(subject: "Физика", text: "Молодец")),
            Happening(tier: 8, lead: "отменён урок черчения", topic: .diary, token: "Черчение", facts: .lesson(lesson)),
            Happening(
                tier: nil, topic: .money, token: "меньше 9",
                facts: .lowBalance(available: Money(roubles: 5000), threshold: Money(roubles: 9000))),
            Happening(
                tier: 10, lead: "столовая ответила", topic: .meals, token: "Подогреем",
                facts: .complaintAnswer(saleID: .v7(), items: bill("Суп").items, text: "Подогреем")),
            Happening(
                tier: 11, lead: "зачисл", topic: .certificate, token: "Керамика",
                facts: .enrolment(.enrolled, programme: "Керамика", objectionUntil: nil)),
            Happening(
                tier: 12, lead: "на новом месте", topic: .diary, token: "Гимназия",
                facts: .transfer(.confirmed, destination: "7 «А», Гимназия", firstDay: later)),
            Happening(
                tier: 14, lead: "опоздала", topic: .attendance, token: "на 7 мин",
                facts: .attendance(.init(subject: "Русский язык", lessonNumber: 5, state: .late, minutesLate: 7))),
            Happening(
                tier: nil, topic: .attendance, token: "бабушка", facts: .pickup(PickupNews(time: .midnight, collector: "Нина (бабушка)"))),
            Happening(
                tier: nil, topic: .money, token: "счёт пополнен на 70", facts: .topUp(amount: sum, method: .bankCard)),
            Happening(tier: nil, topic: .attendance, token: "было ошибочным", facts: .withdrawnAlert(WithdrawnAlert(kind: .leftEarly))),
            Happening(tier: nil, topic: .money, token: "Фехтование", facts: .service(.subscribed, title: "Фехтование")),
            Happening(tier: nil, topic: .money, token: "платежа онлайн", facts: .movement(.cardReturn, amount: -sum * 2)),
        ]
    }

    /// The class test of next Tuesday, which only the weekly letter leads with.
    private static let classTest: (tier: Int, lead: String) = (13, "контрольную по физике 24 ноября")

    private func notice(_ facts: Notice.Facts, _ topic: Topic, on day: Int, _ hour: Int, _ minute: Int = 0) -> Notice {
        Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: school.day - 4 + day,
            at: week.at(day, hour, minute), audience: facts.kind == .remark || topic == .money ? .guardians : .family,
            topic: topic, facts: facts, version: 1)
    }

    /// Passages, a lunch, perhaps the buffet, and one to three marks.
    private func routine(on day: Int, _ dice: inout SeededGenerator) -> [Notice] {
        func bought(_ kind: PurchaseKind, kopecks: Int) -> Notice {
            let bill = Notice.Bill(tillName: "Касса", items: [], amount: Money(kopecks: Int64(kopecks)))
            return notice(.purchase(bill, kind: kind, meal: kind == .collective ? "lunch" : nil), .meals, on: day, 12)
        }
        var notices: [Notice] = [
            notice(.entered(place: "Главный вход"), .attendance, on: day, 8, dice.below(25)),
            notice(.left(place: "Главный вход"), .attendance, on: day, 15, dice.below(60)),
            bought(.collective, kopecks: 8000 + dice.below(5000)),
        ]
        if dice.chance(50) { notices.append(bought(.personal, kopecks: 1000 + dice.below(5000))) }
        for number in 1...(1 + dice.below(3)) {
            // A «2» would lead.
            let value: Int = [5, 3, 4, 5][dice.below(4)]
            let mark = Notice.Mark(subject: WeekOfTests.subjects[number - 1], lessonNumber: number, value: "\(value)")
            notices.append(notice(.mark(mark), .diary, on: day, 8 + number))
        }
        return notices
    }

    /// Returned work is told only while its submission is open, so `SettledWeekTests` plays it from events.
    @Test("every kind of notice is played, but a pupil's own courses, the calendar's eves and returned work") func kinds() {
        var dice = SeededGenerator(seed: 0)
        let played = Set(happenings.map(\.facts.kind) + routine(on: 0, &dice).map(\.kind))
        expectEqual(Set(Notice.Kind.allCases).subtracting(played), [.course, .unusualDay, .returnedWork])
    }

    @Test(
        "NT-02, JR-15: the weightiest fact leads, figures are the cabinet's, and nobody reads what is closed to him",
        arguments: Seeds.of([0, 4, 7, 1, 2, 3, 5, 6], atLeast: 3))
    func weeks(seed: Int) async throws {
        var dice = SeededGenerator(seed: seed)
        // The later the seed, the lighter its weightiest fact may be.
        let chosen: [Happening] = happenings.filter {
            $0.tier ?? 99 >= seed % 8 * 2 && dice.chance(seed == 0 ? 100 : 65)
        }
        let days: [Int] = chosen.map { _ in dice.below(5) }
        var notices: [Notice] = zip(chosen, days).map { notice($0.facts, $0.topic, on: $1, 13) }
        for day in 0..<5 { notices += routine(on: day, &dice) }
        try await week.tell(only: notices, balance: Money(roubles: 5000))

        var cabinet: [Home.Kid] = []
        for day in 0..<5 {
            let kid: Home.Kid = try await home(on: day)
            cabinet.append(kid)
            let today: [Happening] = zip(chosen, days).filter { $1 == day }.map(\.0)
            let letter = try #require(try await week.letter(.daily, to: school.mother, on: day))
            let open: [Happening] = zip(chosen, days).filter { $0.staysOpen && $1 < day }.map(\.0)
            let weightiest: Happening? = today.first { $0.tier != nil }
            check(letter, leadsWith: weightiest?.lead ?? " по алгебре", tells: today + open)
            checkDay(letter, against: kid)
        }
        let letter = try #require(try await week.letter(.weekly, to: school.mother))
        let weightiest: Happening? = chosen.first { $0.tier ?? 99 < Self.classTest.tier }
        check(letter, leadsWith: weightiest?.lead ?? Self.classTest.lead, tells: chosen)
        checkWeek(letter, against: cabinet)
        try await checkStrangers(to: chosen, &dice)
    }

    private func home(on day: Int) async throws -> Home.Kid {
        let path = "/notifier/home?day=\((school.day - 4 + day).iso)"
        let json: String = try await school.withClient { [school] in
            try await school.get($0, path, school.mother, accept: "application/json").1
        }
        return try #require(
            try JSONDecoder().decode(Home.self, from: Data(json.utf8)).kids.first { $0.childName == "Маша" })
    }

    private func check(_ letter: QueuedLetter, leadsWith lead: String, tells happened: [Happening]) {
        let sentences: [Substring] = letter.text.unbound.split(separator: "\n")
        let first: String = sentences[1].components(separatedBy: ". ")[0]
        // Egor has the same class test, so it is said without names.
        expect(first.lowercased().contains(lead.lowercased()) && first.contains("Маш") == (lead != Self.classTest.lead), "\(first)")
        let subject: String = letter.subject.unbound.components(separatedBy: ". ")[0].lowercased()
        let fact: String = lead == Self.classTest.lead ? "контрольная по физике 24 ноября" : lead.lowercased()
        expect(subject.contains(fact) && subject.prefix(12).contains("маш"), "\(subject)")
        #expect(!letter.subject.contains("Тайное") && !letter.subject.contains("Молодец"))
        for form in letter.forms {
            for one in happenings {
                let isTold: Bool = happened.contains { $0.token == one.token }
                expectEqual(form.lowercased().contains(one.token.lowercased()), isTold, "\(one.token) in \(form)")
            }
        }
    }

    /// What the purchases of a kind cost, by the cabinet's rows.
    private func spent(_ rows: [Home.Row], atBuffet: Bool) -> String? {
        let sums: [Money] = rows.filter { $0.line.hasPrefix("Буфет") == atBuffet }.compactMap { row in
            guard let sum = row.sum, !sum.hasPrefix("+"), let digits = Int64(sum.filter(\.isNumber)) else { return nil }
            return Money(kopecks: sum.contains(",") ? digits : digits * 100)
        }
        return sums.isEmpty ? nil : format.money(sums.total).unbound
    }

    private func figures(of rows: [Home.Row], _ kid: Home.Kid) -> [String] {
        let doors: [String] = rows.compactMap { row in
            row.line.hasPrefix("Вошла") ? "вход \(row.time)" : row.line.hasPrefix("Вышла") ? "выход \(row.time)" : nil
        }
        let sums: [String?] = [
            spent(rows, atBuffet: false).map { " на \($0)" }, spent(rows, atBuffet: true).map { "буфет на \($0)" },
        ]
        let account: String = "На счёте \(kid.whole)\(kid.rest), \(kid.moneyNote)".unbound.replacing(",00 ", with: " ")
        return doors + sums.compactMap(\.self) + [account]
    }

    private func marks(in subject: String, _ rows: [Home.Row]) -> [String] {
        rows.filter { $0.line == subject }.compactMap(\.shownMark)
    }

    private func checkDay(_ letter: QueuedLetter, against kid: Home.Kid) {
        let all: [String] = figures(of: kid.log, kid)
        #expect(all.count >= 4)
        let times: [Substring] = all.prefix(2).compactMap { $0.split(separator: " ").last }
        for form in letter.forms {
            for figure in all.dropFirst(2) + ["в школе \(times[1])–\(times[0])"] {
                #expect(form.contains(figure), "\(figure) in \(form)")
            }
        }
        for subject in WeekOfTests.subjects {
            let lines: [Substring] = letter.text.split(separator: "\n").filter { $0.hasPrefix("- \(subject): ") }
            let told: [String] = lines.compactMap { $0.firstMatch(of: /: ([2-5])( \(|$)/).map { String($0.output.1) } }
            expectEqual(told, marks(in: subject, kid.log), "\(subject)")
        }
    }

    private func checkWeek(_ letter: QueuedLetter, against cabinet: [Home.Kid]) {
        let rows: [Home.Row] = cabinet.flatMap(\.log)
        let text: String = letter.text.unbound
        for figure in figures(of: rows, cabinet[4]) { #expect(text.contains(figure), "\(figure) in \(text)") }
        for subject in WeekOfTests.subjects where !marks(in: subject, rows).isEmpty {
            let values: String = marks(in: subject, rows).joined(separator: " ")
            #expect(
                text.contains("- \(subject): \(values)\n") || text.contains("- \(subject): \(values) ("), "\(subject)")
        }
        let missed: Int = rows.count { $0.line.hasPrefix("Пропуск") }
        for form in letter.forms {
            #expect(form.contains(missed == 0 ? "была на всех 26 уроках" : "была на 25 уроках из 26"))
        }
    }

    /// An aunt with some topics, and the pupil herself.
    private func checkStrangers(to happened: [Happening], _ dice: inout SeededGenerator) async throws {
        let topics: [Topic] = dice.some(of: [Topic.diary, .remarks, .attendance, .meals, .money, .certificate])
        let grant = Guardianship(childID: school.masha, topics: topics, isPrimary: false, until: nil, isLegal: false)
        let rights = RightsChanged(personID: school.aunt, version: 2, roles: [], children: [grant])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        var read: [String] = []
        for (kind, day) in (0..<5).map({ (DigestKind.daily, $0) }) + [(.weekly, 4)] {
            guard let letter = try await week.letter(kind, to: school.aunt, on: day) else { continue }
            read += letter.forms + [letter.subject.unbound]
            #expect(!letter.text.contains("/absence") && !letter.text.contains("/messages/new"))
        }
        let all: String = read.joined().lowercased()
        for one in happened {
            expectEqual(all.contains(one.token.lowercased()), topics.contains(one.topic), "\(one.token)")
        }
        let signs: [(Topic, String)] = [
            (.diary, "текстовые задачи"), (.attendance, "в школе 8:"), (.meals, "обед"), (.money, "на счёте"),
        ]
        for (topic, sign) in signs { expectEqual(all.contains(sign), topics.contains(topic), "\(sign)") }
        expect(!all.contains("егор") && (topics.contains(.remarks) || !all.contains("замечани")))

        try await expect(week.letter(.daily, to: school.masha) == nil)
        for day in 0..<5 {
            let path = "/notifier/home?day=\((school.day - 4 + day).iso)"
            let page: String = try await school.withClient { [school] in try await school.get($0, path, school.masha).1
            }
            expect(page.contains("Вошла в школу") && !page.contains("Тайное") && !page.contains("амечание"))
        }
    }
}
