import ArgumentParser
import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Lists
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("Copying products and the cyclic menu", .database(CanteenService.migrations)) struct MenuCopyTests {
    private let canteen = CanteenOfTests()
    private let second = UUID.v7()
    private let curator = UUID.v7()

    private static func cycle(_ ration: String, _ dish: String) -> [Int: [DraftMeal]] {
        [1: [DraftMeal(kind: .lunch, ration: ration, shift: "", dishes: [DraftDish(name: dish, price: Money(roubles: 40))])]]
    }

    /// Adds a second school with tea at its own price, and gives the first a cyclic menu.
    private func prepare() async throws {
        let school = SchoolChanged(
            schoolID: second, version: 1, name: "Вторая", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        let roles: [RoleHeld] = [canteen.school, second].map { RoleHeld(schoolID: $0, role: .curator, classID: nil) }
        try await canteen.database.transaction { tx in
            try Directory.apply([Told(school)], in: tx)
            try Directory.apply([Told(RightsChanged(personID: curator, version: 1, roles: roles, children: [], ended: false))], in: tx)
            try CyclicMenu.replace("1-4 классы", with: Self.cycle("1-4 классы", "Суп"), school: canteen.school, in: tx)
            _ = try Product.put("чай", group: "", price: Money(roubles: 99), school: second, in: tx)
        }
    }

    private func template(of id: UUID) async throws -> MenuTemplate {
        try await canteen.database.read { try MenuTemplate.read(from: id, at: CanteenOfTests.noon, in: $0) }
    }

    private func prices(at id: UUID) async throws -> [String: Money] {
        try await template(of: id).products.reduce(into: [:]) { $0[$1.name.lowercased()] = $1.price }
    }

    @Test("The checklist leads to a preview, and the copy keeps the school's own prices") func page() async throws {
        try await Counter.story(canteen) { counter in
            try await prepare()
            let root: String = "/canteen/schools/\(second.text)"
            let reader: Browser = try await counter.reader(curator)
            try await expect(reader.get(root + "/needs").body.contains(root + "/menu-copy"))
            var form: [String: String] = ["from": canteen.school.text]
            let preview: String = try await reader.post(root + "/menu-copy", form).body
            expect(preview.contains("Булочка") && preview.contains("1-4 классы"))
            try await expectEqual(prices(at: second).count, 1)
            form["seen"] = String(try #require(preview.firstMatch(of: /name="seen" value="([^"]+)"/)).output.1)
            try await expectEqual(reader.post(root + "/menu-copy", form).status, .seeOther)
            let expected: [String: Money] = try await prices(at: canteen.school).merging(["чай": Money(roubles: 99)]) { $1 }
            try await expectEqual(prices(at: second), expected)
            try await expectEqual(template(of: second).cycle.days, Self.cycle("1-4 классы", "Суп"))
            try await expect(!reader.get(root + "/needs").body.contains("/menu-copy"))
        }
    }

    @Test("Replacing keeps the school's spelling of a ration, and is idempotent") func replacing() async throws {
        try await canteen.open()
        try await prepare()
        try await canteen.database.transaction {
            try CyclicMenu.replace("1–4 Классы", with: Self.cycle("1–4 Классы", "Щи"), school: second, in: $0)
        }
        func copy(_ more: [String]) async throws -> String {
            var said: [String] = []
            try await CopyOptions.parse(["--from", "Школа № 7", "--to", "Вторая"] + more)
                .run(canteen.database, canteen.outbox, read: MenuTemplate.read) { said.append($0) }
            return said.joined(separator: "\n")
        }
        try await expect(copy([]).contains("keeps its own cyclic menu"))
        _ = try await copy(["--replace", "products", "cycle"])
        try await expectEqual(template(of: second).cycle.days, Self.cycle("1–4 Классы", "Суп"))
        let expected: [String: Money] = try await prices(at: canteen.school)
        try await expectEqual(prices(at: second), expected)
        try await expect(copy(["--replace", "products", "cycle"]).contains(": 0 changes"))
    }
}
