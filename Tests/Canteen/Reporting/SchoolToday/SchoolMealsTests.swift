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

@Suite("A school's meals for its head", .database(CanteenService.migrations)) struct SchoolMealsTests {
    let canteen = CanteenOfTests()

    @Test("The head reads the kitchen's counts and the classes without a request, and no child's name") func counts() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let person = UUID.v7()
            let role = RoleHeld(schoolID: canteen.school, role: .deputyHead, classID: nil)
            _ = try await canteen.database.transaction { tx in
                try Directory.apply([Told(RightsChanged(personID: person, version: 1, roles: [role], children: [], ended: false))], in: tx)
            }
            // Nobody awaits a request from a class without pupils.
            let empty = Told(ClassChanged(classID: .v7(), schoolID: canteen.school, version: 1, grade: 7, letter: "Г"))
            try await canteen.database.transaction { try Directory.apply([empty], in: $0) }
            try await canteen.order(canteen.today, at: canteen.morning)
            let head = try await counter.reader(person)
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            let address = "/canteen/schools/\(canteen.school.text)/today"
            let line = try await head.get(address + "/line").body
            expect(line.contains(">1 <small>обед заказан") && line.contains("Нет заявки от 7\u{a0}«А».") && !line.contains("<html"))
            try await expect(cook.get("/canteen/kitchen/portions?day=\(canteen.today)").body.contains("Обед: 1"))
            let page = try await head.get(address)
            PagesTests.isWhole(page)
            expect(page.body.contains("<b>1</b> (0)") && page.body.contains("3\u{a0}«Б»") && !page.body.contains("Маша"))
            try await expectEqual(cook.get(address).status, .notFound)
            // On a class's page the head reads its order, but is not led to the form that makes it.
            let eaters: String = "/canteen/classes/\(canteen.ownClass.text)/eaters"
            let order: String = try await head.get(eaters).body
            expect(order.contains("Сегодня едят") && !order.contains("/meals\""))
            try await expectEqual(cook.get(eaters).status, .notFound)
            try await expectEqual(counter.mother().get(eaters).status, .notFound)

            // A class that is on a trip has not forgotten to order, nor has the family.
            let place = TripPlaceChanged(
                placeID: .v7(), version: 1, tripID: .v7(), schoolID: canteen.school, personID: canteen.masha,
                title: "Поход", destination: "", from: canteen.today, until: canteen.today, leavesAt: .midnight,
                returnsAt: .midnight, owed: .zero, cancelsMeals: true, leaderID: person, at: canteen.morning,
                ended: false)
            try await canteen.database.transaction {
                try WhenChildIsAway.react(toTrip: Received(place), in: $0, canteen.outbox, at: canteen.morning)
            }
            try await expect(head.get(address + "/line").body.contains("Нет заявки от 7\u{a0}«А»."))
            let portions: String = try await cook.get("/canteen/kitchen/portions?day=\(canteen.today)").body
            #expect(portions.contains("без питания: 3") && portions.contains("Нет заявки: 7"))
            let short = "/canteen/children/\(canteen.masha.text)/meals-in-short?day=\(canteen.today)"
            try await expect(counter.mother().get(short).body.contains("Обед</a> отменён."))
        }
    }

    @Test("The list of needs names a menu that is missing or has run out, and who writes it")
    func needs() async throws {
        try await Counter.story(canteen) { counter in
            let canteen: CanteenOfTests = counter.canteen
            let person: UUID = .v7()
            let role = RoleHeld(schoolID: canteen.school, role: .curator)
            let rights = RightsChanged(personID: person, version: 1, roles: [role], children: [])
            try await canteen.database.transaction { tx in
                try Directory.apply([Told(rights)], in: tx)
                try tx.execute("delete from menu")
            }
            let curator: Browser = try await counter.reader(person)
            let address = "/canteen/schools/\(canteen.school.text)/needs"
            let empty: String = try await curator.get(address).body
            #expect(empty.contains("ещё не опубликовано. Кто это делает") && !empty.contains("/canteen/kitchen"))
            for (day, isDone) in [(canteen.today - 1, false), (canteen.today, true)] {
                try await canteen.database.execute(
                    "insert into menu (id, school_id, day) values (\(UUID.v7()), \(canteen.school), \(day))")
                try await expectEqual(curator.get(address).body.contains("Нет меню начиная"), !isDone)
            }
        }
    }
}
