import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("What a family reads about days at home", .serialized, .database(JournalService.migrations)) struct DiaryAtHomeTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var nextWeek: String { school.diary + "?week=2026-11-23" }

    private func feed(for reader: Browser) async throws -> String {
        let made = try await reader.post("/journal/children/\(school.masha.text)/calendar")
        return String(try #require(made.body.firstMatch(of: /\/journal\/calendars\/\w+/)?.output))
    }

    /// The unfolded text of the feed's first event that has some words; empty if there is none.
    private func event(with words: String, in feed: String, _ reader: Browser) async throws -> String {
        let text: String = try await reader.get(feed, accept: "text/calendar").body.replacing("\r\n ", with: "")
        return text.components(separatedBy: "BEGIN:VEVENT").first { $0.contains(words) } ?? ""
    }

    @Test("HM-5: diary and feed say why and until when, and the feed's sequence grows with each change") func told() async throws {
        try await school.story { [self] client in
            let head = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let feed = try await feed(for: mother)
            let lesson = "DTSTART:20261125T062500Z"
            try await expect(event(with: lesson, in: feed, mother).contains("LOCATION:12"))
            let period = try await school.keepAtHome(.remote, "2026-11-24", "2026-11-26", by: head)
            let diary = try await mother.plainPage(nextWeek)
            #expect(diary.contains("Уроки идут дистанционно: 24–26 ноября. Мороз. Приказ: № 112"))
            expectEqual(diary.components(separatedBy: "<span>Уроки идут дистанционно</span>").count, 4)
            expectEqual(diary.components(separatedBy: "Мороз").count, 2)
            let remote = try await event(with: lesson, in: feed, mother)
            #expect(remote.contains("LOCATION:Дистанционно") && remote.contains("SEQUENCE:1"))

            try await expectEqual(head.post(period + "/last-day", ["last": "2026-11-27", "sure": "1"]).status, .seeOther)
            let longer = try await event(with: "UID:home-", in: feed, mother)
            expect(longer.contains("DTEND;VALUE=DATE:20261128") && longer.contains("SEQUENCE:1") && longer.contains("Мороз"))
            try await school.withdrawPeriod(at: period, by: head)
            try await expectEqual(event(with: "UID:home-", in: feed, mother), "")
            try await expect(event(with: lesson, in: feed, mother).contains("SEQUENCE:2"))

            let holidays = try await school.keepAtHome(.holidays, "2026-11-23", "2026-11-29", by: head)
            try await expectEqual(event(with: lesson, in: feed, mother), "")
            try await school.withdrawPeriod(at: holidays, by: head)
            try await expect(event(with: lesson, in: feed, mother).contains("SEQUENCE:3"))

            try await school.keepAtHome(.taughtAtHome, "2026-11-23", "2026-12-28", pupil: school.egor, by: head)
            try await expectEqual(event(with: "UID:home-", in: feed, mother), "")
            try await expect(!mother.plainPage(nextWeek).contains("на дому"))

            try await school.keepAtHome(.taughtAtHome, "2026-11-23", "2026-11-29", pupil: school.masha, by: head)
            try await school.keepAtHome(.suspended, "2026-11-27", "2026-11-27", by: head)
            let own: String = try await mother.plainPage(nextWeek)
            #expect(own.contains("Обучение на дому. Ниже — что проходит класс") && !own.contains("отменён"))
            try await expectEqual(event(with: lesson, in: feed, mother), "")
        }
    }

    @Test("a club that goes on is cancelled for a pupil who is kept at home") func club() async throws {
        try await school.story { [self] client in
            let club: UUID = .v7()
            let times: [WeeklyTime] = try #require(WeeklyTime.read("ср 15:00–15:45"))
            let first: Day = try #require(Day("2026-11-01"))
            try await school.database.transaction { [school] tx in
                _ = try StudyGroups.found(club, .club, "Шахматы", "Шахматы", classes: [], school: school.school, in: tx)
                try ClubTimetable.set(times, room: nil, of: club, from: first, in: tx)
                try tx.execute("insert into study_group_member (group_id, person_id, from_on) values (\(club), \(school.masha), \(first))")
            }
            try await school.keepAtHome(.remote, "2026-11-25", "2026-11-25", by: school.reader(school.director, client))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(mother.plainPage(nextWeek).contains("<del>Шахматы</del>"))
            try await expect(mother.plainPage(school.diary).contains(">Шахматы</th>"))
        }
    }

    @Test("a pupil who changes class within a period reads only his own days of it, and a preview counts him") func moving() async throws {
        try await school.story { [self] client in
            let head = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let other: UUID = .v7()
            let move = ComingMove(day: try #require(Day("2026-11-26")), schoolID: school.school, classID: other)
            try await school.database.transaction { [school] tx in
                let made = ClassChanged(classID: other, schoolID: school.school, version: 1, grade: 7, letter: "В", ended: false)
                let moved = PupilChanged(
                    personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0270000001",
                    pupilCode: "I44F2EUE1", pastClasses: [], comingMoves: [move])
                try Directory.apply([Told(made)], in: tx)
                try Directory.apply([Told(moved)], in: tx)
                try JournalService.placed(DirectoryParts.Placed(classes: [other], pupils: []), at: School.noon, in: tx, school.outbox)
            }
            let address: String = "/journal/schools/\(school.school.text)/home-periods"
            let form: [String: String] = ["kind": "remote", "first": "2026-11-24", "last": "2026-11-27", "reason": "грипп"]
            let preview = try await head.post(address, form.merging(["class": other.text]) { $1 })
            #expect(preview.body.contains("<dt>Учеников</dt><dd>1</dd>"))
            let saved = try await head.post(address, form.merging(["class": school.schoolClass.text, "sure": "1"]) { $1 })
            expectEqual(saved.status, .seeOther)
            try await school.hearOwnDays()
            let diary = try await mother.plainPage(nextWeek)
            #expect(diary.contains("дистанционно: 24–25 ноября. Грипп"))
            expectEqual(diary.components(separatedBy: "<span>Уроки идут дистанционно</span>").count, 3)
        }
    }

    @Test("HM-6: a remote lesson's link reaches only the families of its own pupils, and only while it is remote")
    func link() async throws {
        try await divided.open()
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let ivanova = try await school.reader(divided.ivanova, client)
            let petrova = try await school.reader(divided.petrova, client)
            func form(_ group: UUID) -> String { "/journal/groups/\(group.text)/lessons/2026-11-24/3/link" }
            try await expectEqual(petrova.post(form(second), ["link": "https://meet.example/two"]).status, .conflict)
            let period = try await school.keepAtHome(.remote, "2026-11-24", "2026-11-26", by: head)
            for wrong in [
                "http://meet.example/a", "javascript:alert(1)", "https://bank.example@evil.example", "https://", "https://a.b/ c",
            ] {
                let refused = try await petrova.post(form(second), ["link": wrong])
                expect(refused.status == .unprocessableContent && refused.body.contains("aria-invalid"), "\(wrong)")
            }
            try await expectEqual(ivanova.post(form(second), ["link": "https://meet.example/one"]).status, .notFound)
            try await expectEqual(ivanova.post(form(first), ["link": "https://meet.example/one"]).status, .seeOther)
            let saved = try await petrova.post(form(second), ["link": "https://meet.example/two"])
            try await expect(petrova.plainPage(saved.location ?? "").contains("href=\"https://meet.example/two\""))
            try await expectEqual(school.database.rows("select count(*) from lesson", as: Int.self), [0])

            // By surname, Masha is in the second group.
            let diary = try await mother.plainPage(nextWeek)
            #expect(diary.contains("meet.example/two") && !diary.contains("meet.example/one"))
            try await expect(!petrova.plainPage(nextWeek).contains("meet.example"))
            let feed = try await feed(for: mother)
            try await expect(event(with: "meet.example", in: feed, mother).contains("meet.example/two"))
            try await expectEqual(event(with: "meet.example/one", in: feed, mother), "")
            try await school.withdrawPeriod(at: period, by: head)
            try await expect(!mother.plainPage(nextWeek).contains("meet.example"))
        }
    }

    @Test("a note is not needed for days at home, its deadline skips them, and a free meal is not said to cost anything")
    func note() async throws {
        try await school.story { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let page = "/journal/children/\(school.masha.text)/absence"
            let friday: Day = SchoolZone.moscow.day(of: School.noon)
            try await school.keepAtHome(.suspended, "2026-11-23", "2026-11-25", by: school.reader(school.director, client))
            try await expectEqual(mother.post(page, ["from": "2026-11-25"]).status, .unprocessableContent)
            try await expectEqual(mother.post(page, ["from": "2026-11-20"]).status, .seeOther)
            let id = try #require(try await school.database.rows("select id from absence_note", as: UUID.self).first)
            try await school.database.transaction { [school] tx in
                for day in [friday + 3, friday + 6] {
                    let menu = MenuPublished(
                        menuID: .v7(), version: 1, schoolID: school.school, day: day, meals: [],
                        orderUntil: SchoolZone.moscow.date(day, .midnight))
                    try MealCutOff.remember(Received(menu), in: tx)
                }
                let meals = MealsCancelled(
                    noteID: id, version: 1, personID: school.masha, schoolID: school.school, at: School.noon, day: friday, saved: [],
                    late: [CancelledMeal(day: friday, meal: "lunch", price: Money(kopecks: 0))])
                try NoteMeals.remember(Received(meals), in: tx)
            }
            let seen = try await mother.plainPage(page)
            #expect(seen.contains("это питание бесплатное") && !seen.contains("платить нужно"))
            #expect(seen.contains("26 ноября") && !seen.contains("23 ноября"))
            try await school.database.execute(
                "insert into shift_change values (\(school.school), \(school.schoolClass), \(friday + 6), 2)")
            let shifted: String = try await mother.plainPage(page)
            #expect(shifted.contains("пока идёт приём заказов") && !shifted.contains("можно отменить до"), "the hour is the first shift's")
        }
    }
}
