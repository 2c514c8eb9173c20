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
import Web

@testable import Canteen

@Suite("The orders of a parent whose rights end", .database(CanteenService.migrations)) struct LapsedOrderTests {
    private let canteen: CanteenOfTests = CanteenOfTests()
    private let father: UUID = .v7()

    private var today: Day { canteen.today }

    private func say(_ isWanted: Bool, by parent: UUID, on day: Day, isStanding: Bool = true) async throws {
        let order = OrderMeals(
            school: canteen.school, day: day, isStanding: isStanding, side: .family,
            choices: [.init(child: canteen.masha, meal: .lunch, isWanted: isWanted)], by: parent)
        try await canteen.database.transaction { try order.run(in: $0, at: canteen.morning) }
    }

    /// - Parameter last: This is the father's last day with rights, or nil if they hold.
    private func hear(_ version: Int64, until last: Day?, isErased: Bool = false, at now: Date) async throws {
        let grant = Guardianship(childID: canteen.masha, topics: Topic.allCases, isPrimary: true, until: nil)
        let rights = RightsChanged(
            personID: father, version: version, roles: [], children: last == nil && !isErased ? [grant] : [],
            formerChildren: last.map { [FormerGuardianship(childID: canteen.masha, until: $0)] }, ended: isErased)
        try await canteen.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try WhenRightsOrPlacesChange.follow(rightsOf: [father], at: now, in: tx, canteen.outbox)
        }
    }

    /// Returns whether lunch is wanted today and on the next three days.
    private func lunches() async throws -> [Bool] {
        let days: [Day] = (0...3).map { today + $0 }
        return try await canteen.database.read { tx in
            let week: [Day: MealOrders] = try MealOrders.ofDays(days, of: [canteen.masha], at: [canteen.school], in: tx).orders
            return try days.map { day in
                let orders: MealOrders = try MealOrders(of: [canteen.masha], at: [canteen.school], on: day, in: tx)
                expectEqual(week[day], orders)
                return orders[canteen.masha, .lunch, at: canteen.school].isWanted
            }
        }
    }

    @Test("His cancellation lapses and holds again on open days only; the word it replaced counts meanwhile", arguments: [true, false])
    func cancellation(isOrderedByMother: Bool) async throws {
        try await canteen.open()
        if isOrderedByMother {
            try await say(true, by: canteen.mother, on: today)
        } else {
            try await canteen.order(today, isStanding: true, at: canteen.morning)
        }
        try await say(false, by: father, on: today)
        try await hear(1, until: today + 1, at: canteen.now)
        try await expectEqual(lunches(), [false, false, true, true])
        for _ in 1...2 { try await hear(2, until: today - 5, at: canteen.now) }
        try await expectEqual(lunches(), [false, true, true, true])
        try await hear(3, until: nil, at: canteen.now + 86_400)
        try await expectEqual(lunches(), [false, true, false, false])
        try await hear(4, until: today, at: canteen.now + 2 * 86_400)
        try await hear(5, until: nil, isErased: true, at: canteen.now + 2 * 86_400)
        try await expectEqual(lunches(), [false, true, false, true])
    }

    @Test("He can neither order nor cancel for a day after his last one")
    func afterLastDay() async throws {
        try await Counter.story(canteen) { counter in
            try await canteen.serve()
            let grant = Guardianship(childID: canteen.masha, topics: Topic.allCases, isPrimary: true, until: today + 1)
            let rights = RightsChanged(personID: father, version: 1, roles: [], children: [grant])
            try await canteen.database.transaction { tx in _ = try Directory.apply([Told(rights)], in: tx) }
            let browser: Browser = try await counter.reader(father, kids: [.init(id: canteen.masha, name: "Маша", accent: "sea")])
            let path: String = "/canteen/children/\(canteen.masha.text)/orders"
            for wanted in ["yes", "no"] {
                let last: Browser.Seen = try await browser.post(path, ["day": (today + 1).iso, "meal": "lunch", "wanted": wanted])
                let later: Browser.Seen = try await browser.post(path, ["day": (today + 2).iso, "meal": "lunch", "wanted": wanted])
                expect(last.status == .seeOther && later.status == .conflict)
            }
            let earlier = Guardianship(childID: canteen.masha, topics: Topic.allCases, isPrimary: true, until: today)
            let page: String = "/canteen/meals?day=\(today + 1)"
            try await expect(browser.get(page).body.contains(path))
            try await canteen.database.transaction { tx in
                _ = try Directory.apply([Told(RightsChanged(personID: father, version: 2, roles: [], children: [earlier]))], in: tx)
            }
            try await expect(!browser.get(page).body.contains(path))
        }
    }

    @Test("The mother's undoing neither adopts nor removes his word")
    func undoing() async throws {
        try await canteen.open()
        try await canteen.order(today, isStanding: true, at: canteen.morning)
        try await say(false, by: father, on: today + 1)
        func changeAndUndo() async throws {
            try await canteen.database.transaction { tx in
                let child: ChildRecord = try #require(try Directory.child(canteen.masha, in: tx))
                let before: FamilyWords = try FamilyWords.of(child, .lunch, on: today + 1, in: tx)
                try OrderMeals(
                    school: canteen.school, day: today + 1, isStanding: false, side: .family,
                    choices: [.init(child: child.id, meal: .lunch, isWanted: true)], by: canteen.mother
                ).run(in: tx, at: canteen.now)
                try before.restore(child, .lunch, on: today + 1, by: canteen.mother, in: tx, at: canteen.now)
            }
        }
        try await changeAndUndo()
        try await hear(1, until: today, at: canteen.now)
        try await changeAndUndo()
        try await expectEqual(lunches(), [true, true, true, true])
        try await hear(2, until: nil, at: canteen.now)
        try await expectEqual(lunches(), [true, false, false, false])
    }

    @Test("A note that comes back with its author's rights does not cancel a meal that was cooked meanwhile")
    func restoredNote() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await canteen.order(today, isStanding: true, at: canteen.morning)
        let id: UUID = .v7()
        for (version, heard) in [(Int64(1), canteen.morning), (2, canteen.morning), (3, canteen.now)] {
            try await canteen.hear(
                canteen.note(id, version: version, until: today + 1, at: canteen.morning, ended: version == 2), at: heard)
        }
        let told: MealsCancelled? = try await canteen.cancelled().last
        expect(told?.late.map(\.day) == [today] && told?.saved.map(\.day) == [today + 1])
        try await expect(canteen.places(today).contains(where: \.isOrdered))
    }
}
