import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("The school's wardrobe", .serialized, .database(AccessService.migrations)) struct WardrobeTests {
    private let school = SchoolWithLibrary()

    @Test("SC-04: a card gets a hook and frees it, from two places at once too; held twice it means once", arguments: Seeds.of(0..<4))
    func hooks(seed: Int) async throws {
        try await school.open()
        let wardrobe = Wardrobe(school: school.school)
        let database = school.database
        try await database.transaction { try wardrobe.set(hooks: 3, in: $0) }
        var dice = SeededGenerator(seed: seed)
        var now = school.now
        for _ in 0..<15 {
            now += 60
            let before = Set(try await database.read { try wardrobe.coats(in: $0) }.map(\.person))
            let moment = now
            let people = dice.some(of: school.pupils)
            let touched = try await withThrowingTaskGroup(of: (UUID, Wardrobe.Touched).self) { group in
                for person in people + people {
                    group.addTask { (person, try await database.transaction { try wardrobe.touch(person, at: moment, in: $0) }) }
                }
                return try await group.reduce(into: [(UUID, Wardrobe.Touched)]()) { $0.append($1) }
            }
            let coats = try await database.read { try wardrobe.coats(in: $0) }
            expect(Set(coats.map(\.hook)).count == coats.count && coats.allSatisfy { (1...3).contains($0.hook) })
            let after = Set(coats.map(\.person))
            for person in school.pupils {
                if !people.contains(person) { expectEqual(before.contains(person), after.contains(person)) }
                if people.contains(person), before.contains(person) { #expect(!after.contains(person)) }
            }
            // Nobody is sent away while a hook is free.
            if touched.contains(where: { $0.1 == .full }) { #expect(before.count + people.count > 3) }
        }
    }

    @Test("SC-04: the attendant reads the number in large; a family sees nothing of it") func page() async throws {
        try await school.story { [school] client in
            let path = "/access/schools/\(school.school.text)/wardrobe"
            let keeper = try await school.browser(client, school.gateGuard)
            let hung = try await keeper.visit(
                try #require(try await keeper.post(path, ["who": SchoolWithLibrary.card, "once": UUID().text]).location))
            expect(hung.body.contains("№ 1</p>") && hung.body.contains("Повесьте сюда") && hung.body.contains("Белова Маша"))
            try await expectEqual(keeper.post(path, ["who": "Никтоев", "once": UUID().text]).status, .unprocessableContent)
            try await expectEqual(keeper.post("\(path)/hooks", ["hooks": "0"]).status, .unprocessableContent)
            for stranger in [school.mother, school.librarian, school.masha] {
                try await expectEqual(school.browser(client, stranger).get(path).status, .notFound)
            }
        }
    }
}
