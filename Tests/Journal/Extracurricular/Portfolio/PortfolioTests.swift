import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal

/// What pupils achieve beside their lessons: from the family's form to the teacher's own portfolio.
@Suite("Portfolios", .serialized, .database(JournalService.migrations)) struct PortfolioTests {
    private let school = School()
    private var page: String { "/journal/children/\(school.masha.text)/portfolio" }
    private var adding: String { "/journal/children/\(school.masha.text)/new-achievement" }
    private var ofClass: String { "/journal/classes/\(school.schoolClass.text)/achievements" }
    private var points: String { "/journal/schools/\(school.school.text)/portfolio-points" }

    private func section(_ key: String) -> String { UUID.derived(from: school.school, "achievement section \(key)").text }

    private func olympiad(_ changes: [String: String] = [:]) -> [String: String] {
        [
            "section": section("olympiad"), "title": "Олимпиада по биологии", "subject": "Биология", "day": "2026-11-12", "form": "очно",
            "teacher": school.biologist.text, "round": "1", "result": "1",
        ].merging(changes) { $1 }
    }

    private func newest() async throws -> String {
        try await school.database.rows("select id from achievement order by added_at desc, id desc limit 1", as: UUID.self)[0].text
    }

    private func one(_ id: String) -> String { "/journal/children/\(school.masha.text)/achievements/\(id)" }

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style="] { #expect(!seen.body.contains(wrong)) }
    }

    private func rating(_ browser: Browser) async throws -> String? {
        try await browser.get(page).body.firstMatch(of: /<p class="big">([^<]*)</).map { String($0.output.1) }
    }

    @Test("PF-01 to PF-12: a mother adds with a diploma, it counts as soon as a teacher has confirmed it, and stands in his portfolio too")
    func story() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            Self.isWhole(try await mother.visit("/journal/portfolio"))
            try await expect(!mother.get(page).body.contains("Разделы портфолио"))
            let form = try await mother.get("\(adding)?section=\(section("olympiad"))")
            Self.isWhole(form)
            #expect(form.body.contains("Муниципальный") && form.body.contains("Ветрова Анна Петровна"))
            let diploma = Data("диплом-7".utf8)
            for _ in 1...2 {
                let added = try await mother.post(adding, olympiad(["once": "1"]), file: "files", named: "диплом.xyz", diploma)
                expect(added.status == .seeOther && added.location?.contains("done=added") == true)
            }
            try await expectEqual(mother.get(page).body.components(separatedBy: "<details id=\"section-").count, 2, "no empty section")
            let id = try await newest()
            let after = olympiad(["once": "1", "title": "Олимпиада по физике", "subject": "Физика"])
            try await expectEqual(mother.post(adding, after).status, .seeOther)
            try await expect(mother.get(page).body.contains(">Олимпиада по физике</a>"), "written into the same form after Back")
            try await school.database.execute("delete from achievement where subject = 'Физика'")
            let waiting = try await mother.get(page)
            Self.isWhole(waiting)
            #expect(waiting.body.contains("ноября 2026</small>"), "paper has the date")
            expect(waiting.body.contains("н/п") && waiting.body.components(separatedBy: ">Олимпиада по биологии</a>").count == 2)
            try await expectEqual(rating(mother), "0 баллов")

            let biologist = try await school.reader(school.biologist, client)
            let teacher = try await school.reader(school.classTeacher, client)
            try await expect(teacher.get("/journal/classes/\(school.schoolClass.text)/today").body.contains("1 достижение ждёт"))
            for (browser, list) in [(teacher, ofClass), (biologist, "/journal/achievements")] {
                let seen = try await browser.get(list)
                Self.isWhole(seen)
                for text in ["Белова Маша", "Олимпиада по биологии", "Школьный: 1 место", "диплом.xyz", "\(one(id))/confirmation"] {
                    #expect(seen.body.contains(text), "\(list): \(text)")
                }
            }
            let link = try #require(try await teacher.get(one(id)).body.firstMatch(of: /href="([^"]+\/files\/[^"]+)"/)?.output.1)
            try await expectEqual(biologist.bytes(String(link)), diploma)

            try await expectEqual(teacher.post("\(one(id))/return", ["reason": " "]).status, .unprocessableContent)
            try await expectEqual(teacher.post("\(one(id))/return", ["reason": "Это было в прошлом году"]).status, .seeOther)
            try await expect(!teacher.get(ofClass).body.contains("\(one(id))/confirmation"))
            try await expect(mother.get(one(id)).body.contains("Это было в прошлом году"))
            try await expectEqual(mother.post(one(id), olympiad(["day": "2025-11-12"])).status, .seeOther)
            // Nobody confirms what he has not read.
            let old = try await biologist.post("\(one(id))/confirmation", ["version": "1", "from": "teacher"])
            expectEqual(old.location, "/journal/achievements?done=changed")
            try await expectEqual(rating(mother), "0 баллов")
            for _ in 1...2 {
                let confirmed = try await biologist.post("\(one(id))/confirmation", ["version": "2", "from": "teacher"])
                expectEqual(confirmed.location, "/journal/achievements?done=confirmed")
            }
            try await expectEqual(rating(mother), "5 баллов")
            let own = try await biologist.get("/journal/achievements")
            expect(own.body.contains("1 достижение") && own.body.contains("Белова Маша") && !own.body.contains("/confirmation"))
            try await expect(!teacher.get("/journal/achievements").body.contains("Белова"))
        }
    }

    @Test("PF-08: a later round is filled in its cell; what is confirmed only staff change, the next round waits for itself")
    func rounds() async throws {
        try await school.story { [school] client in
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            let teacher = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post(adding, olympiad()).status, .seeOther)
            let id = try await newest()
            try await expectEqual(rating(pupil), "5 баллов", "what a teacher adds stands")
            func fill(_ browser: Browser, _ round: Int, _ result: String) async throws -> Browser.Seen {
                try await browser.post("\(one(id))/rounds/\(round)", ["result": result])
            }
            let changes: [(Browser, Int, String, String, String)] = [
                (pupil, 1, "2", "locked", "5 баллов"), (pupil, 2, "2", "saved", "5 баллов"), (pupil, 2, "у", "saved", "5 баллов"),
                (teacher, 2, "у", "saved", "7 баллов"), (pupil, 2, "", "locked", "7 баллов"), (teacher, 1, "3", "saved", "5 баллов"),
                (teacher, 2, "", "saved", "3 балла"),
            ]
            for (browser, round, result, done, sum) in changes {
                let filled = try await fill(browser, round, result)
                expect(filled.status == .seeOther && filled.location?.contains("done=\(done)") == true, "\(round) \(result)")
                try await expectEqual(rating(pupil), sum, "\(round) \(result)")
            }
            try await expectEqual(fill(teacher, 1, "4").status, .badRequest)
            try await expectEqual(fill(teacher, 9, "1").status, .notFound)
            try await expectEqual(pupil.post(one(id), olympiad(["title": "Другая"])).location?.hasSuffix("done=locked"), true)
            try await expectEqual(pupil.post("\(one(id))/withdrawal").location?.hasSuffix("done=locked"), true)
            for _ in 1...2 { try await expectEqual(teacher.post("\(one(id))/withdrawal").location?.hasSuffix("done=removed"), true) }
            try await expectEqual(school.database.rows("select count(*) from achievement_result", as: Int.self), [0])
        }
    }

    @Test("PF-04, PF-07: a club outside the school is in no teacher's portfolio; a wrong form says what is wrong and keeps what was typed")
    func outside() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let club = ["section": section("outside"), "title": "Музыкальная школа", "day": "2026-09-01", "teacher": school.biologist.text]
            let refused = try await mother.post(adding, club.merging(["title": "", "subject": "Скрипка", "day": "2027-01-01"]) { $1 })
            expect(refused.status == .unprocessableContent && refused.body.contains("value=\"Скрипка\""))
            #expect(refused.body.contains("Напишите название") && refused.body.contains("Укажите прошедший день"))
            #expect(refused.body.contains("value=\"\(section("outside"))\""))
            try await expectEqual(mother.post(adding, club.merging(["defence": "yes"]) { $1 }).status, .seeOther)
            let kept = try await school.database.rows("select count(*) from achievement where prepared_by is null", as: Int.self)
            expectEqual(kept, [1])
            let id = try await newest()
            let teacher = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post("\(one(id))/confirmation", ["version": "1"]).status, .seeOther)
            try await expectEqual(rating(mother), "6 баллов")
            try await expect(!school.reader(school.biologist, client).get("/journal/achievements").body.contains("Музыкальная"))
        }
    }

    @Test("PF-10, PF-13: the heads alone say what counts how much; every sum follows, and a round with results keeps its name")
    func settings() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.classTeacher, client)
            let director = try await school.reader(school.director, client)
            try await expectEqual(teacher.post(adding, olympiad()).status, .seeOther)
            try await expectEqual(teacher.get(points).status, .notFound)
            Self.isWhole(try await director.get(points))
            let form = [
                "section": section("olympiad"), "title": "Предметные олимпиады", "round-1": "Школа", "points-1-1": "11", "points-1-2": "7",
                "points-1-3": "5", "points-1-part": "2", "round-2": "Город", "points-2-1": "30", "forms": "очно, онлайн", "open": "yes",
            ]
            try await expectEqual(teacher.post(points, form).status, .notFound)
            let unnamed = try await director.post(points, form.merging(["round-1": "", "points-2-1": "много"]) { $1 })
            expect(unnamed.status == .unprocessableContent && unnamed.body.contains("уже есть результаты"))
            #expect(unnamed.body.contains("value=\"много\""))
            try await expectEqual(rating(teacher), "5 баллов")
            try await expectEqual(director.post(points, form).status, .seeOther)
            try await expectEqual(rating(teacher), "11 баллов")
            let seen = try await teacher.get(page).body
            #expect(seen.contains("Предметные олимпиады"))
            let new = ["section": "", "once": "7", "kind": "presence", "title": "Волонтёрство", "round-1": "Участие", "points-1-part": "3"]
            for _ in 1...2 { try await expectEqual(director.post(points, new).status, .seeOther) }
            // Sections without an achievement stand in the JSON alone.
            let whole = try await teacher.get(page + ".json").body
            #expect(whole.contains("Конкурсы"), "the others stay as they were proposed")
            expectEqual(whole.components(separatedBy: "\"title\":\"Волонтёрство\"").count, 2)
        }
    }

    @Test("PF-13: an achievement keeps the points of its school year, however often the table changes") func earlierYears() async throws {
        let table = ["section": section("olympiad"), "title": "Олимпиады", "round-1": "Школьный"]
        try await school.story { [school] client in
            let director = try await school.reader(school.director, client)
            for day in ["2026-05-12", "2026-11-12"] {
                try await expectEqual(director.post(adding, olympiad(["day": day, "title": "Олимпиада \(day)"])).status, .seeOther)
            }
            for (first, sum) in [("40", "45 баллов"), ("11", "16 баллов")] {
                try await expectEqual(director.post(points, table.merging(["points-1-1": first]) { $1 }).status, .seeOther)
                try await expectEqual(rating(director), sum)
            }
        }
        try await school.serve(at: School.noon.addingTimeInterval(365 * 86_400)) { [school] client in
            let director = try await school.reader(school.director, client)
            try await expectEqual(director.post(points, table.merging(["points-1-1": "100"]) { $1 }).status, .seeOther)
            try await expectEqual(rating(director), "16 баллов")
        }
    }

    @Test("PF-02: the study results come from the gradebook; the class average is not shown where it would tell of one pupil")
    func average() async throws {
        try await school.story { [school] client in
            let biologist = try await school.reader(school.biologist, client)
            let teacher = try await school.reader(school.classTeacher, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(biologist.post(school.lesson, ["cell-\(school.masha.text)": "5"]).status, .seeOther)
            try await expectEqual(teacher.post(adding, olympiad()).status, .seeOther)
            let small = try await mother.get(page).body
            expect(small.contains("5,00") && small.contains("100\u{a0}%") && !small.contains("В среднем по классу"))
            try await expect(!biologist.get(page).body.contains("5,00"), "who teaches one subject reads no other marks here")
            try await school.database.transaction { tx in
                try Directory.apply((3...5).map { Told(school.pupil(.v7(), $0)) }, in: tx)
            }
            let large = try await mother.get(page).body
            #expect(large.contains("В среднем по классу: <b>1</b>") && !large.contains("Агапов"))
        }
    }

    @Test(
        "D-12: whatever is added, confirmed, changed or counted in any order, a rating is the sum of what is confirmed",
        arguments: Seeds.of(0..<6))
    func anyOrder(seed: Int) async throws {
        try await school.story { [school] client in
            var dice = SeededGenerator(seed: seed)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let teacher = try await school.reader(school.classTeacher, client)
            let director = try await school.reader(school.director, client)
            let strangers = [
                try await school.reader(school.otherMother, client), try await school.reader(school.stranger, client),
                try await school.reader(school.egor, client, isPupil: true),
            ]
            /// What the test itself knows: each achievement, its rounds, and what has been confirmed.
            struct Known {
                struct Round {
                    let value: String
                    let isConfirmed: Bool
                }

                let id: String
                var isConfirmed: Bool
                var version = 1
                var rounds: [Int: Round]
            }
            var all: [Known] = []
            var worth: [[String: Int]] = [["1": 5, "2": 4, "3": 3, "у": 1], ["1": 10, "2": 8, "3": 6, "у": 2]]
            let values = ["1", "2", "3", "у"]
            for step in 1...14 {
                let isTeacher = dice.chance(40)
                let who = isTeacher ? teacher : mother
                switch all.isEmpty ? 0 : dice.below(6) {
                case 0:
                    let round = 1 + dice.below(2)
                    let value = values[dice.below(4)]
                    let form = olympiad(["once": "\(step)", "round": "\(round)", "result": value])
                    try await expectEqual(who.post(adding, form).status, .seeOther)
                    let person = isTeacher ? school.classTeacher : school.mother
                    let id = UUID.derived(from: person, "achievement \(school.masha.text) Олимпиада по биологии Биология \(step)")
                    all.append(
                        Known(id: id.text, isConfirmed: isTeacher, rounds: [round: Known.Round(value: value, isConfirmed: isTeacher)]))
                case 1, 2:
                    let place = dice.below(all.count)
                    let confirmed = try await teacher.post("\(one(all[place].id))/confirmation", ["version": "\(all[place].version)"])
                    expectEqual(confirmed.location?.hasSuffix("done=confirmed"), true)
                    all[place].isConfirmed = true
                    all[place].rounds = all[place].rounds.mapValues { Known.Round(value: $0.value, isConfirmed: true) }
                case 3, 4:
                    let place = dice.below(all.count)
                    let round = 1 + dice.below(2)
                    let value = (values + [""])[dice.below(5)]
                    let known = all[place]
                    try await expectEqual(who.post("\(one(known.id))/rounds/\(round)", ["result": value]).status, .seeOther)
                    let old = known.rounds[round]
                    let isLocked = !isTeacher && known.isConfirmed && old?.isConfirmed == true
                    let isSame = (old?.value ?? "") == value && !(isTeacher && old?.isConfirmed == false)
                    if isLocked || isSame { break }
                    all[place].rounds[round] = value.isEmpty ? nil : Known.Round(value: value, isConfirmed: isTeacher)
                    all[place].version += 1
                default:
                    worth = worth.map { $0.mapValues { _ in dice.below(50) } }
                    var form = ["section": section("olympiad"), "title": "Олимпиады", "open": "yes", "round-1": "А", "round-2": "Б"]
                    for (index, points) in worth.enumerated() {
                        for (value, count) in points { form["points-\(index + 1)-\(value == "у" ? "part" : value)"] = "\(count)" }
                    }
                    try await expectEqual(director.post(points, form).status, .seeOther)
                }
                let sum = all.filter(\.isConfirmed).flatMap(\.rounds).filter(\.value.isConfirmed)
                    .reduce(0) { $0 + (worth[$1.key - 1][$1.value.value] ?? 0) }
                let shown = try await rating(mother)?.prefix { $0.isNumber }
                expectEqual(shown.map { String($0) }, "\(sum)", "after step \(step)")
                let stranger = strangers[dice.below(strangers.count)]
                try await expectEqual(stranger.get(page).status, .notFound)
                if let known = all.last {
                    try await expectEqual(stranger.get(one(known.id)).status, .notFound)
                    try await expectEqual(stranger.post("\(one(known.id))/rounds/1", ["result": "1"]).status, .notFound)
                    try await expectEqual(stranger.post("\(one(known.id))/confirmation", ["version": "1"]).status, .notFound)
                }
            }
        }
    }
}
