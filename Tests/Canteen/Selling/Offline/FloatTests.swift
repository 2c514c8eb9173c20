import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("A till's float", .database(CanteenService.migrations)) struct FloatTests {
    let canteen: CanteenOfTests = CanteenOfTests()

    private func staff(_ role: Role, _ counter: Counter) async throws -> Browser {
        let rights = RightsChanged(personID: .v7(), version: 1, roles: [.init(schoolID: canteen.school, role: role)], children: [])
        try await canteen.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        return try await counter.reader(rights.personID, sections: ["till", "desk"])
    }

    private func addTill(_ name: String) async throws -> String {
        let id: UUID = .v7()
        try await canteen.database.execute(
            "insert into till (id, school_id, name, key_hash) values (\(id), \(canteen.school), \(name), \(Till.hash(name)))")
        return id.text
    }

    @Test("A drawer agrees with a model over any shifts, or the day's report names each difference", arguments: Seeds.of(0..<3))
    func shifts(seed: Int) async throws {
        try await Counter.story(canteen) { counter in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let page: String = "/canteen/till/shift"
            let tills: [String] = try await [addTill("Зал \(seed)"), addTill("Буфет \(seed)")]
            var left: [String: Int] = [:]
            var differences: [String] = []
            for step in 0..<8 {
                let till: String = tills[dice.below(2)]
                let cashier: Browser = try await staff(.cashier, counter)
                await cashier.keep(TillPage.cookie, till)
                if let rest = left[till] { try await expect(cashier.get(page).body.contains("осталось \(rest)"), "step \(step)") }
                let slip: Int = left[till] == nil ? 0 : [0, 0, -5, 20][dice.below(4)]
                let float: Int = left[till, default: 700] + slip
                let surplus: Int = [0, 0, -3, 7][dice.below(4)]
                let handedIn: Int = dice.below(40)
                let count: [String: String] = ["float": "\(float)", "counted": "\(float + surplus)", "handed-in": "\(handedIn)"]
                try await expectEqual(cashier.post(page, count).status, .seeOther, "step \(step)")
                left[till] = float + surplus - handedIn
                if slip != 0 || surplus != 0 { differences.append("\(surplus * 100)_\(slip * 100)") }
            }
            let report: String = try await staff(.accountant, counter).get("/canteen/sales").body
            expectEqual(report.matches(of: /name="seen" value="([^"]+)"/).map { String($0.output.1) }.sorted(), differences.sorted())
        }
    }

    @Test("A till proposes what its last shift left; another float holds, and waits for the accountant until she marks it")
    func float() async throws {
        try await Counter.story(canteen) { counter in
            let page: String = "/canteen/till/shift"
            let first: Browser = try await staff(.cashier, counter)
            let second: Browser = try await staff(.cashier, counter)
            let accountant: Browser = try await staff(.accountant, counter)
            func isWaiting() async throws -> Bool { try await accountant.get("/canteen/sales/waiting").body.contains("Смены за") }
            let hall: String = try await addTill("Зал")
            await first.keep(TillPage.cookie, hall)
            try await second.keep(TillPage.cookie, addTill("Буфет"))
            var count: [String: String] = ["shift": UUID.v7().text, "float": "905", "counted": "905", "handed-in": "400"]
            try await expectEqual(first.post(page, count).status, .seeOther)
            try await expect(!second.get(page).body.contains("осталось 505"))
            await second.keep(TillPage.cookie, hall)
            try await expect(second.get(page).body.contains("осталось 505"))
            try await expect(!isWaiting())

            for _ in 1...2 { try await expectEqual(second.post(page, ["float": "500", "counted": "500"]).status, .seeOther) }
            let closed: String = try await second.get(page).body
            expect(closed.contains("С продажами сходится") && closed.contains("прежняя смена оставила 505"))
            expect(closed.contains("Смена № 1 закрыта · "), "The heading names its cashier.")
            try await expect(isWaiting())
            try await expect(accountant.get("/canteen/sales").body.contains(#"name="seen" value="0_-500""#))
            let shifts: [UUID] = try await canteen.database.rows(
                "select shift_id from shift_count where follows_id is not null", as: UUID.self)
            let address: String = "/canteen/schools/\(canteen.school.text)/drawer-reviews"
            var mark: [String: String] = try ["day": canteen.today.iso, "shift": #require(shifts.first).text, "seen": "0_-100"]
            try await expectEqual(accountant.post(address, mark).status, .seeOther)
            try await expect(isWaiting())
            mark["seen"] = "0_-500"
            for _ in 1...2 { try await expectEqual(accountant.post(address, mark).status, .seeOther) }
            try await expect(!isWaiting())

            // A correction of the earlier shift changes the later one's difference, and is not the till's last count.
            count["handed-in"] = "300"
            try await expectEqual(first.post(page, count).status, .seeOther)
            try await expect(isWaiting())
            try await expect(first.get("\(page).json").body.contains("осталось 500"))
            count["handed-in"] = "405"
            try await expectEqual(first.post(page, count).status, .seeOther)
            try await expect(!isWaiting())
        }
    }
}
