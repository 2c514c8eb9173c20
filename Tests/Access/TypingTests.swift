import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("What people type at the gate and in the library", .serialized, .database(AccessService.migrations)) struct TypingTests {
    private let school = SchoolWithLibrary()
    private var place: String { "/access/schools/\(school.school.text)" }

    @Test("All that is wrong with a book is said at once, and a long subject is not cut") func book() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            let long = String(repeating: "ы", count: 101)
            let seen = try await librarian.post("\(place)/books", ["title": "Алгебра", "subject": long, "year": "23", "copies": "много"])
            expectEqual(seen.status, .unprocessableContent)
            for text in ["subject-wrong", "year-wrong", "copies-wrong", long, "Алгебра", "много"] {
                #expect(seen.body.contains(text), "\(text)")
            }
            try await expectEqual(librarian.get("\(place)/books").body.contains("Алгебра"), false)
        }
    }

    @Test("An inventory number is found with the spaces that it was written with") func inventoryNumber() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            try await expectEqual(librarian.post("\(place)/books", ["title": "Сказки", "numbers": "Б  17"]).status, .seeOther)
            try await expectEqual(
                librarian.post("\(place)/library/loans", ["reader": school.masha.text, "book": "Б  17"]).status, .seeOther)
            try await expectEqual(school.open(of: school.masha).map(\.number), ["Б  17"])
            try await expectEqual(librarian.post("\(place)/library/returns", ["copy": " Б  17 "]).status, .seeOther)
            try await expect(school.open(of: school.masha).isEmpty)
        }
    }

    @Test("A search that is too long says so and finds nothing") func search() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            _ = try await school.book("Сказки", copies: 1)
            let long = String(repeating: "-", count: 301)
            for path in ["books?q=", "library?reader="] {
                let seen = try await librarian.get("\(place)/\(path)\(long)")
                expect(seen.status == .ok && seen.body.contains("не больше 300 знаков") && seen.body.contains(long), "\(path)")
                #expect(!seen.body.contains("Сказки"))
            }
        }
    }

    @Test("A visitor's days and hours are read as people write them, and his pass by its digits in groups") func visitor() async throws {
        try await school.story { [school, place] client in
            let teacher = try await school.browser(client, school.teacher)
            let keeper = try await school.browser(client, school.gateGuard)
            let until = (school.today + 2).iso.split(separator: "-").reversed().joined(separator: ".")
            let made = try await teacher.post("/access/visitors", ["name": "Орлова Вера", "until": until, "begins": "8-30"])
            expectEqual(made.status, .seeOther)
            let visitor = try #require(
                try await school.database.read { try Visitor.all(at: school.school, on: school.today, in: $0) }.first)
            expect(visitor.facts.until == school.today + 2 && visitor.facts.begins?.iso == "08:30")
            let grouped = "\(visitor.number.prefix(3))-\(visitor.number.dropFirst(3))"
            try await expectEqual(keeper.post("\(place)/visitors/pass", ["pass": grouped]).location?.contains("done=cameIn"), true)
        }
    }
}
