import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing
import Web

@testable import Identity

@Suite("Where a school keeps its marks", .database(School.migrations)) struct GradebookChoiceTests {
    let school: School = School(database: TestDatabase.current.database)

    private static let elsewhere: [String: String] = ["kept": "elsewhere", "name": "Моя школа", "address": "myschool.example/diary"]

    private static func published(_ school: School) async throws -> SchoolChanged {
        let id: UUID = try await school.place(coded: "demo")
        return try #require(try await school.database.read { try PeopleFacts.schools(.ids([id]), in: $0) }.first)
    }

    @Test("BS-1, BS-5: the curator chooses in either direction, and what a form leaves out stays") func form() async throws {
        let school: School = school
        try await school.open()
        try await school.database.execute("update school set modules = '{}'")
        try await school.withPages { client in
            let curator: Browser = try await school.signedIn("S1", at: client)
            let root: String = "/identity/schools/\(try await school.place(coded: "demo").text)"
            for wrong in [["address": "http://myschool.example/"], ["address": "javascript:alert(1)"], ["name": ""], ["kept": "nowhere"]] {
                let sent: [String: String] = Self.elsewhere.merging(wrong) { $1 }
                try await expectEqual(curator.post(root + "/gradebook", sent).status, .unprocessableContent, "\(wrong)")
            }
            try await expectEqual(school.signedIn("S3", at: client).post(root + "/gradebook", Self.elsewhere).status, .notFound)
            try await school.forget()
            for _ in 1...2 { try await expectEqual(curator.post(root + "/gradebook", Self.elsewhere).status, .seeOther) }
            try await expectEqual(school.said("identity.school.changed.v1"), 1)
            let system: OutsideGradebook = OutsideGradebook(name: "Моя школа", address: "https://myschool.example/diary")
            let chosen: SchoolChanged = try await Self.published(school)
            expectEqual(chosen.outsideGradebook, system)
            expect(Set(chosen.modules).isSuperset(of: ["entrance", "canteen", "wallet", "library", "wardrobe", "no-gradebook"]))

            _ = try await curator.post(root + "/modules", ["module": "canteen"])
            _ = try await curator.post(root + "/gradebook")
            try await expectEqual(Self.published(school).modules, ["management", "canteen", "no-gradebook"])
            _ = try await curator.post(root + "/gradebook", ["kept": "here"])
            let back: SchoolChanged = try await Self.published(school)
            expect(back.modules == ["management", "canteen"] && back.outsideGradebook == system)
        }
    }

    @Test("BS-1, BS-5: a list changes the choice only if it names one") func list() async throws {
        func load(_ modules: String, _ system: String = ",") async throws -> ImportRoster.Report {
            try await school.open([
                ("school.csv", "school,name,modules,gradebook_name,gradebook_address\ndemo,Школа,\(modules),\(system)\n")
            ])
        }
        _ = try await load("no-gradebook", "Моя школа,https://myschool.example/")
        try await expect(Set(Self.published(school).modules).isSuperset(of: ["canteen", "wallet", "no-gradebook"]))
        _ = try await load("canteen")
        try await school.open([("school.csv", "school,name\ndemo,Школа № 2\n")])
        let kept: SchoolChanged = try await Self.published(school)
        expect(kept.modules == ["canteen", "no-gradebook"] && kept.outsideGradebook?.name == "Моя школа")
        for (modules, system) in [("gradebook;no-gradebook", ","), ("canteen", "Моя школа,"), ("canteen", "А,http://myschool.example/")] {
            try await expectEqual(load(modules, system).badLines.count, 1, "\(modules) \(system)")
        }
        _ = try await load("gradebook")
        try await expectEqual(Self.published(school).modules, [])
    }

    @Test("BS-2: the search of such a school offers nothing about marks") func search() async throws {
        let school: School = school
        try await school.open()
        try await school.open([("school.csv", "school,name,modules\ndemo,Школа,no-gradebook\n")])
        try await school.withPages { client in
            let teacher: Browser = try await school.signedIn("S2", at: client)
            let found: String = try await teacher.get(Routes.address("/identity/search", query: ["q": "оценки дз кружок"])).body
            for address in ["/journal/gradebook", "guides/gradebook", "guides/handing-in", "/report\""] {
                expect(!found.contains(address), "\(address)")
            }
            expect(found.contains("guides/afternoon-groups"))
        }
    }
}
