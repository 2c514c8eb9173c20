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

/// Today is a Friday, and both it and the Saturday have a menu.
@Suite("Days without meals", .database(CanteenService.migrations)) struct DaysOffTests {
    private let canteen = CanteenOfTests()

    /// Publishes a term around today.
    private func publish(version: Int64, daysOff: [Day] = [], classDays: [DaysOfClasses] = []) async throws {
        let canteen = canteen
        let event = SchoolDaysChanged(
            schoolID: canteen.school, version: version, terms: [TermDays(first: canteen.today - 30, last: canteen.today + 30)],
            daysOff: daysOff, classDays: classDays)
        try await canteen.database.transaction { tx in
            for school in try Directory.apply([Told(event)], in: tx) {
                try WhenMealDaysChange.react(school, at: canteen.now, in: tx, canteen.outbox)
            }
        }
    }

    private func orderEveryDay() async throws {
        try await canteen.open()
        try await canteen.serve()
        for child in [canteen.masha, canteen.timur] {
            try await canteen.order(canteen.today, of: child, isStanding: true, at: canteen.morning)
        }
    }

    /// Whether each version of today's menu was published as ended.
    private func endings() async throws -> [Bool] {
        try await canteen.database.rows(
            """
            select (data ->> 'ended')::boolean from outbox cross join lateral (select convert_from(body, 'UTF8')::jsonb -> 'data' as data) event
            where type = \(MenuPublished.name) and data ->> 'day' = \(canteen.today.iso) order by (data ->> 'version')::int
            """, as: Bool.self)
    }

    @Test("CA-06: on a day that became a holiday nothing is cooked, offered or charged; the requests count again when it is taken back")
    func holiday() async throws {
        try await orderEveryDay()
        try await publish(version: 1, daysOff: [canteen.today])
        try await expectEqual(canteen.confirm(), 0)
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let portions = try await cook.get("/canteen/kitchen/portions?day=\(canteen.today)").body
            #expect(portions.contains("В этот день питания нет") && !portions.contains("Борщ"))
            #expect(!portions.contains("Заявки принимают") && !portions.contains("Приём заявок закрыт"))
            let offered = try await counter.mother().get("/canteen/meals").body
            #expect(offered.contains("В этот день питания нет") && !offered.contains("Борщ"))
            try await expect(cook.get("/canteen/kitchen").body.contains("Это день без питания"))
            let written = try await cook.get("/canteen/kitchen/day?day=\(canteen.today)&published=1").body
            #expect(written.contains("Это день без питания") && !written.contains("Опубликовано:"))
            try await expectEqual(cook.get("/canteen/food/\(canteen.school.text)/\(canteen.today)-sm.xlsx").status, .notFound)
        }
        try await publish(version: 2)
        try await expectEqual(endings(), [false, true, false])
        try await expectEqual(canteen.confirm(), 1)
        // What has been charged stays in sight.
        try await publish(version: 3, daysOff: [canteen.today])
        try await expectEqual(canteen.places(canteen.today).map(\.meal), [.lunch])
    }

    @Test("CA-06: on a Saturday only the classes eat that have lessons, and a kitchen's day without meals outranks the calendar")
    func saturday() async throws {
        try await orderEveryDay()
        let saturday = canteen.today + 1
        try await publish(version: 1, classDays: [DaysOfClasses(classIDs: [canteen.otherClass], days: [saturday])])
        try await expect(canteen.places(saturday).isEmpty)
        try await expectEqual(canteen.places(saturday, of: canteen.otherClass).map(\.isOrdered), [true])
        try await Counter.story(canteen) { counter in
            try await expect(counter.mother().get("/canteen/meals?day=\(saturday)").body.contains("В этот день класс не учится."))
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            try await expectEqual(
                cook.post("/canteen/kitchen/federal/breaks", ["from": saturday.iso, "until": saturday.iso]).status, .seeOther)
        }
        try await expect(canteen.places(saturday, of: canteen.otherClass).isEmpty)
    }

    @Test("BY-19: a menu is due for every school day, and its reminder ends when the day becomes a holiday")
    func dueMenus() async throws {
        try await orderEveryDay()
        let (canteen, monday) = (canteen, canteen.today + 3)
        let isReminded = try await canteen.database.transaction { tx in
            try Directory.school(canteen.school, in: tx).map {
                try RemindOfMenu.check($0, at: canteen.now + 4 * 3600, in: tx, canteen.outbox)
            }
        }
        expectEqual(isReminded, true)
        try await publish(version: 1, daysOff: [monday], classDays: [DaysOfClasses(classIDs: [canteen.otherClass], days: [monday + 5])])
        try await expectEqual(canteen.database.rows("select ended from menu_due", as: Bool.self), [true])
        let calendar = try await canteen.database.read { try MealCalendar.of(canteen.school, from: monday, through: monday + 6, in: $0) }
        expectEqual((0...6).filter { calendar.hasMeals(monday + $0) }, [1, 2, 3, 4, 5])
    }
}
