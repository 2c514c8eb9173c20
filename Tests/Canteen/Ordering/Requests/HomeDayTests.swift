import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// Masha and Timur have standing lunches. Today and tomorrow have a menu, and today's orders closed at 9:00.
@Suite("Meals of pupils who stay at home, and of the second shift", .database(CanteenService.migrations)) struct HomeDayTests {
    private let canteen: CanteenOfTests = CanteenOfTests()
    private let period: UUID = .v7()

    private var today: Day { canteen.today }
    private var tomorrow: Day { canteen.today + 1 }
    private var classPage: String { "/canteen/classes/\(canteen.ownClass.text)/meals" }

    private func prepare() async throws {
        try await canteen.serve()
        for child in [canteen.masha, canteen.timur] { try await canteen.order(today, of: child, isStanding: true, at: canteen.morning) }
    }

    private func home(_ kind: HomePeriodKind, until last: Day? = nil, pupil: UUID? = nil, at moment: Date) -> HomePeriod {
        HomePeriod(
            id: period, kind: kind, first: today, last: last ?? tomorrow, classIDs: pupil == nil ? [canteen.ownClass] : [], pupilID: pupil,
            reason: pupil == nil ? "грипп." : nil, changedAt: moment)
    }

    /// Publishes a calendar at a moment. Canteen hears it twice, and only at noon.
    private func publish(
        _ version: Int64, _ periods: [HomePeriod] = [], cancelled: [Day] = [], shifts: [ShiftOfClasses] = [], at moment: Date
    ) async throws {
        let event: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: canteen.school, version: version, terms: [TermDays(first: today - 30, last: today + 30)], workingDays: [tomorrow],
            homePeriods: periods, cancelledDays: [DaysOfClasses(classIDs: [canteen.ownClass], days: cancelled)], shifts: shifts, at: moment)
        try await canteen.database.transaction { tx in
            try Directory.apply([Told(event)], in: tx)
            for _ in 1...2 {
                let days: [Day] = try FollowHomeDays.run(at: canteen.school, now: canteen.now, in: tx)
                try NotedMeals.retell(at: canteen.school, on: days, now: canteen.now, in: tx, canteen.outbox)
            }
        }
    }

    /// Returns whether Masha's lunch is cooked today and tomorrow.
    private func lunches() async throws -> [Bool] {
        try await [canteen.places(today), canteen.places(tomorrow)].map { $0.contains { $0.meal == .lunch && $0.isOrdered } }
    }

    @Test("HM-3: meals go off and come back only on days that are still open, and prolonging makes no day late")
    func deadlines() async throws {
        try await canteen.open()
        try await prepare()
        try await publish(1, [home(.remote, until: today, at: canteen.morning)], at: canteen.morning)
        try await expectEqual(lunches(), [false, true])
        try await publish(2, [home(.remote, at: canteen.now)], at: canteen.now)
        try await expectEqual(lunches(), [false, false])
        try await expectEqual(canteen.places(today, of: canteen.otherClass).map(\.isOrdered), [true])
        try await publish(3, at: canteen.now)
        try await expectEqual(lunches(), [false, true])
        // She came all the same.
        try await expectEqual(canteen.confirm(), 1)
    }

    @Test("HM-10: a late period leaves the day cooked, and nobody pays for what he did not eat", arguments: [false, true])
    func late(isOfPupil: Bool) async throws {
        try await canteen.open()
        try await prepare()
        try await canteen.database.transaction { tx in
            try OrderRules(closesAt: OrderRules.usual.closesAt, isDayBefore: false, isUneatenPaid: true)
                .save(for: canteen.school, by: canteen.cook, in: tx, at: canteen.now)
        }
        try await canteen.hear(canteen.note(from: tomorrow, at: canteen.morning))
        let late: HomePeriod = home(isOfPupil ? .taughtAtHome : .suspended, pupil: isOfPupil ? canteen.masha : nil, at: canteen.now)
        try await publish(1, [late], at: canteen.now)
        try await expectEqual(lunches(), [true, false])
        try await expect(!canteen.places(today).contains(where: \.isExpected))
        try await expectEqual(canteen.confirm([]), 0)
        try await publish(2, at: canteen.now)
        try await expectEqual(canteen.cancelled().map(\.saved.count), [1, 0, 1])
        try await expectEqual(canteen.confirm([]), 1)
    }

    @Test("HM-4: a class whose lessons are all cancelled is not cooked for, and the pages say why there are no meals")
    func pages() async throws {
        try await Counter.story(canteen) { counter in
            try await prepare()
            let cook: Browser = try await counter.reader(canteen.cook)
            let teacher: Browser = try await counter.reader(canteen.classTeacher)
            let mother: Browser = try await counter.mother()
            try await publish(1, cancelled: [tomorrow], at: canteen.now)
            let portions: String = try await cook.get("/canteen/kitchen/portions?day=\(tomorrow)").body
            expect(portions.contains("Обед: 1") && portions.contains("все уроки отменены") && !portions.contains("Борщ"))
            for (version, kind, words) in [(Int64(2), HomePeriodKind.remote, "дистанционные уроки (грипп)"), (3, .holidays, "каникулы")] {
                try await publish(version, [home(kind, at: canteen.now)], at: canteen.now)
                for (reader, path) in [(cook, "/canteen/kitchen/portions"), (teacher, classPage), (mother, "/canteen/meals")] {
                    let page: Browser.Seen = try await reader.get("\(path)?day=\(tomorrow)")
                    PagesTests.isWhole(page)
                    #expect(page.body.contains(words) && !page.body.contains("name=\"until\""), "\(path)")
                }
            }
            try await publish(4, [home(.holidays, until: today, at: canteen.now)], at: canteen.now)
            try await expect(mother.get("/canteen/meals?day=\(tomorrow)").body.contains("В этот день питания нет</span>"))
        }
    }

    @Test("HM-2: on a frost day she eats only if her family or teacher says that she comes", arguments: [false, true])
    func mayStay(isByTeacher: Bool) async throws {
        try await Counter.story(canteen) { counter in
            try await prepare()
            try await canteen.order(tomorrow, by: .family, at: canteen.morning)
            try await publish(1, [home(.mayStayHome, at: canteen.morning)], at: canteen.morning)
            try await expectEqual(lunches(), [false, false])
            let box: String = "\(canteen.masha.text).lunch"
            if isByTeacher {
                let teacher: Browser = try await counter.reader(canteen.classTeacher)
                let page: String = try await teacher.get("\(classPage)?day=\(tomorrow)").body
                #expect(page.contains("name=\"eats\" value=\"\(box)\">") && !page.contains("value=\"all\""))
                try await expectEqual(teacher.post(classPage, ["day": tomorrow.iso, "seen": box, "eats": box]).status, .seeOther)
            } else {
                let mother: Browser = try await counter.mother()
                try await expect(mother.get("/canteen/meals?day=\(tomorrow)").body.contains("Придёт в школу"))
                let order: [String: String] = ["day": tomorrow.iso, "meal": "lunch", "wanted": "yes"]
                try await expectEqual(mother.post("/canteen/children/\(canteen.masha.text)/orders", order).status, .seeOther)
            }
            try await expectEqual(lunches(), [false, true])
            try await publish(2, [home(.remote, at: canteen.now)], at: canteen.now)
            try await expectEqual(lunches(), [false, false])
        }
    }

    @Test("HM-1: the preview counts the portions that go off and names the day for which it is too late")
    func preview() async throws {
        try await Counter.story(canteen) { counter in
            let id: UUID = .v7()
            let rights: RightsChanged = RightsChanged(
                personID: id, version: 1, roles: [RoleHeld(schoolID: canteen.school, role: .director)], children: [])
            try await canteen.database.transaction { tx in _ = try Directory.apply([Told(rights)], in: tx) }
            let head: Browser = try await counter.reader(id)
            let path: String = "/canteen/schools/\(canteen.school.text)/home-portions?first=\(today)&last="
            let both: String = "\(path)\(today + 3)&class=\(canteen.ownClass.text)&class=\(canteen.otherClass.text)"
            try await expectEqual(head.get(both).body, "")
            try await prepare()
            let said: String = try await head.get(both).body
            expect(said.contains("обед — 4") && said.contains("ноября снимать поздно") && said.contains("порций: 2"))
            let holidays: String = try await head.get(both + "&kind=holidays").body
            #expect(holidays.contains("обед — 6") && !holidays.contains("поздно"))
            try await expect(head.get(both + "&shift=2").body.contains("которые снимутся, нет"))
            try await expect(head.get("\(path)\(today + 3000)&pupil=\(canteen.masha.text)").body.contains("Посчитаны только дни"))
            for name in ["class", "pupil"] { try await expectEqual(head.get("\(path)\(today)&\(name)=\(id.text)").status, .notFound) }
            try await expectEqual(head.get("\(path)\(today - 1)&class=\(canteen.ownClass.text)").status, .badRequest)
        }
    }

    @Test("The second shift orders, cancels and sends notes until a deadline of its own")
    func secondShift() async throws {
        try await Counter.story(canteen) { counter in
            try await prepare()
            let cook: Browser = try await counter.reader(canteen.cook)
            let portions: String = "/canteen/kitchen/portions?day=\(today)"
            try await expect(!cook.get(portions).body.contains("second-time"))
            try await publish(1, shifts: [ShiftOfClasses(classIDs: [canteen.ownClass], shift: 2, weekdays: [5])], at: canteen.morning)
            // A form without the second field leaves it as it is.
            for form in [["time": "09:00", "second-time": "13:30"], ["time": "09:00"]] {
                try await expectEqual(cook.post("/canteen/kitchen/orders", form).status, .seeOther)
            }
            let page: String = try await cook.get(portions).body
            #expect(page.contains("second-time") && page.contains("2-я смена"))
            let teacher: Browser = try await counter.reader(canteen.classTeacher)
            try await expectEqual(teacher.post(classPage, ["day": today.iso, "all": "breakfast"]).status, .seeOther)
            try await expect(counter.mother().get("/canteen/meals?day=\(today)").body.contains("name=\"until\""))
            await #expect(throws: OrderMeals.Refused.closed) { try await canteen.order(today, of: canteen.timur, at: canteen.now) }
            for child in [canteen.masha, canteen.timur] { try await canteen.hear(canteen.note(of: child, at: canteen.now)) }
            try await expectEqual(canteen.cancelled().map { [$0.saved.count, $0.late.count] }, [[2, 0], [0, 1]])
        }
    }
}
