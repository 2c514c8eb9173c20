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

@Suite("The sentences that open a letter", .database(NotifierService.migrations)) struct OpeningTests {
    /// Something that the generator makes happen to a child.
    private struct Story {
        /// What happened, in other words than the letter's.
        let truth: String
        /// What the opening must contain.
        let token: String
        /// What it contains instead if the child's gender is unknown.
        var verbless: String?
        var topic: Topic = .diary
        let facts: [Notice.Facts]
    }

    private static let subjects: [(name: String, spoken: String)] = [
        ("Алгебра", "алгебре"), ("Биология", "биологии"), ("Физика", "физике"), ("Литература", "литературе"),
        ("Русский язык", "русскому"), ("Мир вокруг нас", "предмету «Мир вокруг нас»"),
    ]
    private static let names: [[(String, Gender?)]] = [
        [("Маша", .female), ("Ксения", .female), ("Айгуль", .female), ("Саша", nil)],
        [("Тимофей", .male), ("Пётр", .male), ("Никита", .male), ("Ким", nil)],
    ]

    private let school: SchoolOfTests = SchoolOfTests()
    private var week: WeekOfTests { WeekOfTests(school: school) }

    private func notices(_ facts: [Notice.Facts], _ topic: Topic = .diary, of child: UUID, on day: Int = 4) -> [Notice] {
        facts.map { one in
            Notice(
                id: .v7(), childID: child, schoolID: school.school, day: school.day - 4 + day, at: week.at(day, 14),
                audience: one.kind == .remark ? .guardians : .family, topic: topic, facts: one, version: 1)
        }
    }

    private func quarter(_ values: [String]) -> [Notice.Facts] {
        zip(Self.subjects, values).map { .mark(Notice.Mark(subject: $0.name, value: $1, work: "2 четверть")) }
    }

    private func rename(_ child: UUID, _ name: String, _ gender: Gender?) async throws {
        try await school.database.execute(
            "update directory_person set given_name = \(name), gender = \(gender?.rawValue ?? "") where id = \(child)")
    }

    private func opening(of letter: QueuedLetter?) throws -> String {
        try #require(letter?.text.unbound.components(separatedBy: "\n\n").dropFirst().first)
    }

    private func marks(_ dice: inout SeededGenerator) -> [Story] {
        let place: Int = dice.below(Self.subjects.count)
        let (subject, spoken): (String, String) = Self.subjects[place]
        let good: String = "\(3 + dice.below(3))"
        let word: String = ["3": "тройка", "4": "четвёрка"][good] ?? "пятёрка"
        func mark(_ value: String, was: String? = nil, work: String? = nil) -> Notice.Facts {
            .mark(Notice.Mark(subject: subject, lessonNumber: place + 1, value: value, previousValue: was, work: work, comment: "Тайна"))
        }
        func term(_ value: String, others: String) -> [Notice.Facts] { quarter(Self.subjects.indices.map { $0 == place ? value : others }) }
        let risk: TermRisk = TermRisk(subject: subject, period: "2 четверть", lastDay: school.day + 30, cause: .lowAverage, figure: 233)
        return [
            Story(
                truth: "lesson mark \(good), \(subject)", token: "\(good) по \(spoken)", verbless: "\(word) по \(spoken)",
                facts: [mark(good, work: "Тайна")]),
            Story(
                truth: "test mark 2, \(subject)", token: "2 за контрольную по \(spoken)", verbless: "двойка за контрольную по \(spoken)",
                facts: [mark("2", work: "Контрольная: Тайна")]),
            Story(truth: "lesson marks 5, 5, 4, 5", token: "три пятёрки и четвёрк", facts: ["5", "5", "4", "5"].map { mark($0) }),
            Story(
                truth: "all quarter marks are 4", token: "на одни четвёрки", verbless: "за четверть — шесть четвёрок",
                facts: term("4", others: "4")),
            Story(
                truth: "quarter: 3 in \(subject), the rest better", token: "тройкой — по \(spoken)",
                verbless: "пять пятёрок и тройка (по \(spoken))", facts: term("3", others: "5")),
            Story(truth: "quarter: 2 in \(subject), five others 4", token: "четверть «2» по \(spoken)", facts: term("2", others: "4")),
            Story(truth: "risk of a 2 for the quarter, \(subject)", token: "пока выходит двойка", facts: [.termRisk(risk)]),
        ]
    }

    private func events(_ dice: inout SeededGenerator) -> [Story] {
        let place: Int = dice.below(5)
        let (subject, spoken): (String, String) = Self.subjects[place]
        let genitive: String = ["алгебры", "биологии", "физики", "литературы", "русского"][place]
        let minutes: Int = 5 + dice.below(18)
        func entry(_ state: AttendanceState, _ index: Int) -> Notice.Facts {
            .attendance(Notice.Attendance(subject: Self.subjects[index].name, lessonNumber: index + 1, state: state, minutesLate: minutes))
        }
        let bill: Notice.Bill = Notice.Bill(tillName: "Буфет", items: [], amount: Money(roubles: 70))
        return [
            Story(truth: "remark, \(subject)", token: "замечание", facts: [.remark(subject: subject, text: "Тайна")]),
            Story(
                truth: "teacher's comment, \(subject)", token: "комментарий по \(spoken)",
                facts: [.comment(subject: subject, text: "Тайна")]),
            Story(truth: "unexplained absence, \(subject)", token: "урок \(genitive)", topic: .attendance, facts: [entry(.absent, place)]),
            Story(truth: "excused from 3 lessons", token: "3 урока", topic: .attendance, facts: (0..<3).map { entry(.excused, $0) }),
            Story(truth: "\(minutes) min late, \(subject)", token: "на \(minutes) мин", topic: .attendance, facts: [entry(.late, place)]),
            Story(
                truth: "walked out early, 11:20", token: "до конца уроков", topic: .attendance,
                facts: [.discrepancy(.leftEarly, lessonNumbers: [4, 5], passedGateAt: TimeOfDay(hour: 11, minute: 20))]),
            Story(
                truth: "canteen replied to a complaint", token: "ответила на вашу жалобу", topic: .meals,
                facts: [.complaintAnswer(saleID: .v7(), items: [], text: "Тайна")]),
            Story(
                truth: "purchase refused by the daily limit", token: "дневной лимит", topic: .meals,
                facts: [.refusal(bill, kind: .personal, reason: .dailyLimit, bannedGoods: nil)]),
            Story(
                truth: "admitted to the programme Керамика", token: "«Керамика»", topic: .certificate,
                facts: [.enrolment(.enrolled, programme: "Керамика", objectionUntil: nil)]),
            Story(truth: "library book overdue", token: "Муму", facts: [.loanReminder(.overdue, title: "Муму", dueOn: school.day - 9)]),
        ]
    }

    @Test("BY-08: a child whom nothing has seen leads with the missing entry, which one «н» does not shrink to a lesson")
    func missingEntry() async throws {
        try await week.tell(only: [], balance: Money(roubles: 5000))
        let absence = Notice.Attendance(subject: "Алгебра", lessonNumber: 3, state: .absent, minutesLate: nil)
        let facts: [Notice.Facts] = [.discrepancy(.absentWithoutReason, lessonNumbers: [], passedGateAt: nil), .attendance(absence)]
        try await school.database.transaction { try Notice.tell(notices(facts, .attendance, of: school.masha), in: $0) }
        try await week.play()
        for kind in [DigestKind.daily, .weekly] {
            let letter = try #require(try await week.letter(kind, to: school.mother))
            for text in [letter.subject.unbound, try opening(of: letter)] {
                #expect(text.contains("вход в школу не отмечен"), "\(text)")
                #expect(!text.contains("алгебр"), "\(text)")
            }
        }
    }

    @Test("the latest report of a class says who was seen, in whatever order the reports arrive") func sightings() async throws {
        func report(_ minute: Double, _ seen: [UUID]) -> PresenceReported {
            let record = PresenceRecord(kind: .lesson, second: 9 * 3600)
            return PresenceReported(
                schoolID: school.school, classID: school.schoolClass, day: school.day, reportedAt: week.at(4, 9) + minute * 60,
                people: seen.map { PersonPresence(personID: $0, records: [record]) })
        }
        for one in [report(1, [school.masha]), report(3, [school.egor]), report(2, [school.masha]), report(1, [school.masha])] {
            try await school.database.transaction { try WhenPupilsAreSeen.store(one, in: $0) }
        }
        try await expectEqual(school.database.rows("select child_id from sighting where is_seen", as: UUID.self), [school.egor])
    }

    /// With `ZVONOK_TEST_PAGES` set to a folder, it plays 30 letters and writes their openings and the truth there.
    /// `ZVONOK_SEED` chooses other letters.
    @Test("JR-15: each child's facts stand in at most two sentences that quote no teacher") func generated() async throws {
        let folder: String? = ProcessInfo.processInfo.environment["ZVONOK_TEST_PAGES"]
        try await week.tell(only: [], balance: Money(roubles: 5000))
        try await school.database.execute(
            "update child_average set averages = jsonb_set(jsonb_build_array(averages -> 0), '{0,steps}', '[]')")
        try await school.database.execute(
            "insert into child_average (child_id, averages, version) select \(school.egor), averages, version from child_average")
        let seed: UInt64 = ProcessInfo.processInfo.environment["ZVONOK_SEED"].flatMap { UInt64($0) } ?? 1
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        var openings: String = ""
        var english: String = ""
        var truths: String = ""
        for number in 1...(folder == nil ? 10 : 30) {
            let kind: DigestKind = number.isMultiple(of: 3) ? .weekly : .daily
            var children: [(name: String, stories: [Story], tokens: [String])] = []
            var all: [Notice] = []
            for (child, names) in zip([school.masha, school.egor], Self.names) {
                let (name, gender): (String, Gender?) = names[dice.below(names.count)]
                try await rename(child, name, gender)
                var stories: [Story] = Array(marks(&dice).shuffled(using: &dice).prefix(dice.chance(75) ? 1 : 0))
                stories += events(&dice).shuffled(using: &dice).prefix(stories.isEmpty || dice.chance(70) ? 1 : 0)
                all += stories.flatMap { notices($0.facts, $0.topic, of: child, on: kind == .daily ? 4 : 2) }
                children.append((name, stories, stories.map { gender == nil ? $0.verbless ?? $0.token : $0.token }))
            }
            try await school.database.transaction { [all] tx in
                try tx.execute("delete from notice")
                try Notice.tell(all, in: tx)
            }
            try await week.play()
            let letter: QueuedLetter = try #require(try await week.letter(kind, to: school.mother))
            let text: String = try opening(of: letter)
            #expect(!(text + letter.subject + letter.html.components(separatedBy: "<h1")[0]).contains("Тайна"))
            openings += "\(number). \(letter.text.unbound.prefix { $0 != "\n" })\n\(text)\n\n"
            english += try "\(number). " + opening(of: await week.letter(kind, to: school.mother, language: "en")) + "\n\n"
            truths += "\(number).\n" + (kind == .weekly ? "Both: a physics test is planned for 24 November\n" : "")
            for (name, stories, tokens) in children {
                let stem: String = name == "Пётр" ? "Петр" : String(name.prefix(3))
                let line: Substring = try #require(text.split(separator: "\n").first { $0.contains(name) || $0.contains(stem) })
                #expect(line.ranges(of: ". ").count <= 1 && tokens.allSatisfy { line.contains($0) }, "\(line)")
                truths += "\(name): \(stories.map(\.truth).joined(separator: "; "))\n"
            }
        }
        let samples: [String] = [
            "Ксения got a 5 in physics. She is late returning «Муму» to the library.",
            "Саша had a canteen purchase declined (daily limit reached).", "Никита finished the quarter with straight 4s.",
            "Тимофей is heading for a 2 in algebra for Quarter 2", "Your children have a class test in physics on 24 November.",
            "Маша missed the biology lesson with no reason given", "Пётр left school at 11:20, before lessons ended.",
        ]
        if seed == 1 { expectEqual(samples.filter { !english.contains($0) }, []) }
        #expect(!english.contains("Тайна"))
        guard let folder else { return }
        try english.write(toFile: "\(folder)/openings-english.txt", atomically: true, encoding: .utf8)
        try openings.write(toFile: "\(folder)/openings.txt", atomically: true, encoding: .utf8)
        try truths.write(toFile: "\(folder)/openings-truth.txt", atomically: true, encoding: .utf8)
    }

    @Test("verbs follow the gender, and an unknown one needs none") func genders() async throws {
        try await school.open()
        let catalogue: Catalogue = try await school.parts.pages.catalogue
        let facts: [Notice.Facts] = [
            .mark(Notice.Mark(subject: "Русский язык", lessonNumber: 1, value: "2", work: "Контрольная работа")),
            .remark(subject: "Русский язык", text: "Тайна"),
        ]
        let cases: [(name: String, gender: Gender?, start: String)] = [
            ("Маша", .female, "Маша получила 2"), ("Никита", .male, "Никита получил 2"), ("Саша", nil, "У Саши двойка"),
            ("Ким", nil, "У вашего ребёнка (Ким) двойка"),
        ]
        for one in cases {
            try await rename(school.masha, one.name, one.gender)
            let found: ChildRecord? = try await school.database.read { [school] in try Directory.child(school.masha, in: $0) }
            let child: ChildRecord = try #require(found)
            let said: [String] = [Language.russian, .english].map { language in
                let words: Words = Words(catalogue: catalogue, language: language, zone: .moscow)
                let report: ChildReport = ChildReport(alerts: notices(facts, of: child.id), about: child, words)
                return ChildOpening(report, of: child, nil, today: school.day, words).lead(without: []).sentence
            }
            let second: String = one.gender == nil ? "Кроме того, замечание по русскому" : "Учитель оставил замечание по русскому"
            expectEqual(said[0], "\(one.start) за контрольную по русскому. " + second)
            expectEqual(said[1], "\(one.name) got a 2 for a class test in Russian. The teacher left a remark")
        }
    }

    @Test("a retaken mark is no headline, and what teachers wrote is announced once") func toldOnce() async throws {
        try await school.open()
        try await rename(school.masha, "Маша", .female)
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let found: ChildRecord? = try await school.database.read { [school] in try Directory.child(school.masha, in: $0) }
        let child: ChildRecord = try #require(found)
        func mark(_ value: String, _ work: String?, lesson: Int = 1) -> Notice.Facts {
            .mark(Notice.Mark(subject: "Физика", lessonNumber: lesson, value: value, work: work))
        }
        let retake: String = "Тест, пересдача"
        let remark: Notice.Facts = .remark(subject: "Физика", text: "Тайна")
        let cases: [(facts: [Notice.Facts], said: String)] = [
            ([mark("2", "Тест"), mark("4", retake)], "пересдала работу по физике на 4"),
            ([mark("2", "Тест"), mark("2", retake), mark("4", retake)], "пересдала работу по физике на 4"),
            ([mark("3", "Тест"), mark("2", retake)], "пересдала работу по физике на 2"),
            ([mark("2", nil), mark("5", "пересдача")], "пересдала работу по физике на 5"),
            ([mark("2", "Тест"), mark("4", retake, lesson: 2)], "получила 2 за тест по физике. Она пересдала работу по физике на 4"),
            (
                [mark("2", "Тест"), remark, .comment(subject: "Физика", text: "Тайна")],
                "получила 2 за тест по физике. Учитель оставил замечание по физике"
            ),
            (
                [remark, .comment(subject: "Алгебра", text: "Тайна")],
                "получила замечание по физике. Учитель оставил комментарий по алгебре"
            ),
        ]
        for one in cases {
            let report: ChildReport = ChildReport(alerts: notices(one.facts, of: child.id), about: child, words)
            let said: String = ChildOpening(report, of: child, nil, today: school.day, words).lead(without: []).sentence.unbound
            expectEqual(said, "Маша \(one.said)")
            expectEqual(report.matters.count, one.facts.count)
        }
        let alert: ChildReport = ChildReport(alerts: notices(cases[1].facts, of: child.id), about: child, words)
        expectEqual(alert.headlines.map(\.unbound), ["физика — 4"])
        expectEqual(alert.weight, .mark)
    }

    @Test("the subject begins with the weightiest child, and a low balance that can wait follows the news") func subject() async throws {
        let mark: Notice.Facts = .mark(Notice.Mark(subject: "Физика", lessonNumber: 3, value: "2", work: "Контрольная работа"))
        let low: Notice.Facts = .lowBalance(available: Money(roubles: 5000), threshold: Money(roubles: 6000))
        let ofMasha: [Notice] = notices([low], .money, of: school.masha) + notices([.entered(place: "")], .attendance, of: school.masha)
        try await week.tell(only: ofMasha + notices([mark], of: school.egor), balance: Money(roubles: 5000))
        let letter: QueuedLetter = try #require(try await week.letter(.daily, to: school.mother))
        expectEqual(letter.subject.unbound, "Егор получил 2 за контрольную по физике. Также в письме: Маша")
        try expect(opening(of: letter).contains("Маша пришла в школу в 14:00. На счёте"))
    }

    @Test("a club is no lesson, and holidays are not given their own name as a reason") func names() async throws {
        try await school.open()
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let found: ChildRecord? = try await school.database.read { [school] in try Directory.child(school.masha, in: $0) }
        let child: ChildRecord = try #require(found)
        for (subject, said) in [("ГПД", "в группе продлённого дня"), ("Керамика", "«Керамика»")] {
            let missed: Notice.Facts = .attendance(Notice.Attendance(subject: subject, lessonNumber: 15, state: .absent))
            let report: ChildReport = ChildReport(alerts: notices([missed], of: child.id), about: child, words)
            let sentence: String = ChildOpening(report, of: child, nil, today: school.day, words).lead(without: []).sentence
            #expect(sentence.hasPrefix("Маша пропустила занятие \(said)"), "\(sentence)")
        }
        let holidays: HomeDays = HomeDays(kind: .holidays, first: school.day, last: school.day + 3, reason: "Дополнительные каникулы")
        expectEqual(words.line(holidays).unbound.replacing("\u{2060}", with: ""), "Дополнительные каникулы 20–23 ноября")
    }

    @Test("a question leads if it closes before the next letter, and plans are in the order of days") func timing() async throws {
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let question: OpenMatter = OpenMatter(
            kind: .question, headline: "Музей", link: Matter.Link(title: "", path: "/"), since: week.at(0, 12), due: week.at(5, 0))
        let leads: [String?] = (3...5).map { day in
            LetterContent.Lead(asking: [question], before: week.at(day, 19), words)?.sentence.unbound
        }
        let asked: String = "Школа ждёт вашего ответа не позже 20 ноября: «Музей»"
        expectEqual(leads, [nil, nil, asked])
        expectEqual(words.dates([school.day - 2, school.day]).unbound, "18 и 20 ноября")
        let plans: [Matter] = [
            Matter(weight: .nextDay, headline: nil, line: "", day: school.day + 1),
            .work("", in: "Физика", on: school.day + 1, leads: true, words),
            .calendar(HomeDays(kind: .remote, first: school.day + 3, last: school.day + 4), leads: true, words),
            .work("", in: "Химия", on: school.day + 5, leads: true, words),
        ]
        let background: ChildReport.Background = ChildReport.Background(childID: school.masha, isWoman: true, today: school.day)
        expectEqual(ChildReport([], background, plans: plans.reversed(), words).ahead, plans)
    }

    @Test("a quarter is summed up only when all its marks are known, those of earlier letters included") func quarters() async throws {
        let all: [Notice.Facts] =
            quarter(["3", "4", "4", "4", "4"]) + [.mark(.init(subject: "Поведение", value: "зач", work: "2 четверть"))]
        try await week.tell(only: notices(Array(all.dropFirst()), of: school.masha), balance: Money(roubles: 5000))
        let early: QueuedLetter = try #require(try await week.letter(.daily, to: school.mother))
        try expect(opening(of: early).hasPrefix("Маша получила за 2-ю четверть четыре четвёрки."))
        #expect(early.text.unbound.contains("Четвёрки: биология, литература, русский язык, физика. Поведение — зачёт"))
        try await school.database.transaction { try Notice.tell(notices([all[0]], of: school.masha, on: 0), in: $0) }
        try await week.play()
        let whole: String = try opening(of: await week.letter(.daily, to: school.mother))
        #expect(whole.hasPrefix("Маша закончила четверть с одной тройкой — по алгебре."))
    }
}
