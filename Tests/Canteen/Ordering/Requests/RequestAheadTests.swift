import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// Tomorrow Masha goes from the third grade to the seventh, which a subject teacher will lead, and Timur leaves.
@Suite("Requests of the coming classes", .database(CanteenService.migrations)) struct RequestAheadTests {
    private let canteen = CanteenOfTests()
    private let change: UUID = .v7()
    private let teacher: UUID = .v7()

    private var day: Day { canteen.today + 1 }

    /// Nil withdraws the change.
    private func schedule(_ version: Int64, masha next: UUID?) async throws {
        let places: ComingPlaces? = next.map {
            ComingPlaces(
                pupils: [.init(personID: canteen.masha, classID: $0), .init(personID: canteen.timur, classID: nil)],
                teachers: [.init(personID: teacher, classID: canteen.otherClass)])
        }
        let heard: Received<YearChangeChanged> = Received(
            YearChangeChanged(
                changeID: change, version: version, schoolID: canteen.school, year: 2025,
                state: places == nil ? .prepared : .scheduled, day: day, coming: places), time: canteen.now)
        try await canteen.database.transaction {
            try WhenYearChanges.react(to: heard, in: $0, canteen.outbox, at: canteen.now)
        }
    }

    private func isOrdered() async throws -> Bool {
        let orders: MealOrders = try await canteen.database.read {
            try MealOrders(of: [canteen.masha], at: [canteen.school], on: day, in: $0)
        }
        return orders[canteen.masha, .lunch, at: canteen.school].isWanted
    }

    @Test("MV-13: the coming teacher alone orders for the coming pupils, and her request follows the plan")
    func prepared() async throws {
        try await Counter.story(canteen) { counter in
            try await canteen.serve()
            let role = RoleHeld(schoolID: canteen.school, role: .subjectTeacher)
            let rights = RightsChanged(personID: teacher, version: 1, roles: [role], children: [])
            try await canteen.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            try await canteen.order(canteen.today, of: canteen.timur, isStanding: true, at: canteen.now - 86_400)
            let coming: Browser = try await counter.reader(teacher)
            let present: Browser = try await counter.reader(canteen.classTeacher)
            let path = "/canteen/coming-classes/\(canteen.otherClass.text)/meals"
            let tick = "\(canteen.masha.text).lunch"
            let form: [String: String] = ["day": day.iso, "seen": tick, "eats": tick, "until": "all"]
            try await expectEqual(coming.get(path).status, .notFound)

            try await schedule(1, masha: canteen.otherClass)
            let page: Browser.Seen = try await coming.get(path + "?day=\(canteen.today)")
            PagesTests.isWhole(page)
            #expect(page.body.contains(tick) && !page.body.contains(canteen.timur.text))
            try await expectEqual(present.get(path).status, .notFound)
            let family: Places = try await canteen.database.read { tx in
                try Places(of: Directory.children([canteen.timur], in: tx), school: canteen.school, on: day, in: tx)
            }
            expect(family.pupils.count == 1 && family.all.isEmpty && family.unserved.isEmpty)
            let own = "/canteen/classes/\(canteen.ownClass.text)/meals"
            try await expect(present.get(own + "?day=\(day)").body.contains("в этом классе другие ученики"))
            try await expectEqual(present.post(own, form).status, .unprocessableContent)
            let early: [String: String] = form.merging(["day": canteen.today.iso]) { $1 }
            try await expectEqual(coming.post(path, early).status, .unprocessableContent)
            try await expectEqual(coming.post(path, form).status, .seeOther)
            try await expect(isOrdered())
            let portions: String = try await counter.reader(canteen.cook)
                .get("/canteen/kitchen/portions?day=\(day)").body
            expect(portions.contains("Обед: 1") && portions.contains("Плов") && !portions.contains("Борщ"))

            try await schedule(2, masha: canteen.ownClass)
            try await expect(!isOrdered())
            try await schedule(3, masha: nil)
            try await expect(!isOrdered())
            try await schedule(4, masha: canteen.otherClass)
            try await expect(isOrdered())
        }
    }

    @Test("MV-13: a free meal that ends with the grade is published ahead, and its order does not outlive it")
    func toldAhead() async throws {
        try await canteen.open()
        let free = MealCategory(
            id: .v7(), schoolID: canteen.school, title: "Начальная школа", kind: .grade, grades: 1...4, meals: [.lunch],
            budget: .federal, rates: [MealRate(from: day - 200, amount: Money(roubles: 80))])
        try await canteen.database.transaction { try SaveCategory(category: free).run(in: $0, outbox: canteen.outbox) }
        try await canteen.order(canteen.today, isStanding: true, by: .family, at: canteen.now - 86_400)
        try await expect(isOrdered())
        try await schedule(1, masha: canteen.otherClass)
        try await expect(!isOrdered())
        let round = PublishNewYearMeals(context: JobContext(canteen.database, canteen.outbox))
        try await expectEqual(round.round(at: canteen.now), 1)
        try await expectEqual(round.round(at: canteen.now + 3600), 0)
        let told: [NewYearMealsChanged] = try await canteen.database.read {
            try PublishNewYearMeals.told(KeysetPage(limit: 9), in: $0)
        }
        expectEqual(told.first?.children, [ChildMealsChange(personID: canteen.masha, noLongerFree: ["lunch"])])
    }

    @Test("MV-13: the day on which a change of year was undone does not count as a free day of the old year", arguments: [true, false])
    func afterUndoing(isPromoted: Bool) async throws {
        try await canteen.open()
        let free = MealCategory(
            id: .v7(), schoolID: canteen.school, title: "Седьмые классы", kind: .grade, grades: 7...7, meals: [.lunch],
            budget: .regional, rates: [MealRate(from: day - 200, amount: Money(roubles: 80))])
        try await canteen.database.transaction { tx in
            try SaveCategory(category: free).run(in: tx, outbox: canteen.outbox)
            try tx.execute(
                "insert into directory_begun_day values (\(canteen.masha), \(canteen.today), \(canteen.school), \(canteen.otherClass))")
        }
        try await schedule(1, masha: isPromoted ? canteen.otherClass : canteen.ownClass)
        try await expectEqual(PublishNewYearMeals(context: JobContext(canteen.database, canteen.outbox)).round(at: canteen.now), 1)
        let told: [NewYearMealsChanged] = try await canteen.database.read { try PublishNewYearMeals.told(KeysetPage(limit: 9), in: $0) }
        expectEqual(told.first?.children, isPromoted ? [ChildMealsChange(personID: canteen.masha, newlyFree: ["lunch"])] : [])
    }
}
