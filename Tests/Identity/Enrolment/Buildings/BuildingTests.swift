import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("A school's buildings", .database(School.migrations)) struct BuildingTests {
    private let school: School = School(database: TestDatabase.current.database)

    /// The published buildings, as every reader's Directory has them.
    private func told(_ office: Office) async throws -> [SchoolBuilding] {
        try await school.database.read { try Directory.school(office.id, in: $0)?.buildings ?? [] }
    }

    @Test("a building is added with its classes, renamed, emptied and removed, and each step is published")
    func life() async throws {
        try await school.office { office in
            let path: String = "\(office.path)/buildings"
            let third: UUID = try await school.classID("3А")
            try await expectEqual(office.browser.post("\(path)/\(office.id.text)", ["name": "На Речной"]).status, .seeOther)
            try await expect(told(office).isEmpty)
            try await expectEqual(office.browser.post(path, ["name": "<Началка>", "class": third.text]).status, .seeOther)
            let both: [SchoolBuilding] = try await told(office)
            expect(both.map(\.name) == ["На Речной", "<Началка>"] && both.map(\.classIDs) == [[], [third]])
            expectEqual(both.first?.id, office.id)
            let page: String = try await office.browser.get(path).body
            #expect(page.contains("&lt;Началка&gt;") && page.contains("<p class=\"s\"><a href=\"\(office.path)/orders\">"))

            for wrong in [["name": "на речной"], ["name": ""], ["name": "Третье", "class": UUID.v7().text]] {
                try await expectEqual(office.browser.post(path, wrong).status, .unprocessableContent, "\(wrong)")
            }
            for wrong in ["\(path)/\(UUID.v7().text)", "\(path)/\(office.id.text)/end"] {
                try await expectEqual(office.browser.post(wrong, ["name": "Чужое"]).status, .notFound)
            }
            try await expectEqual(told(office), both)

            let own: String = "\(path)/\(try #require(both.last).id.text)"
            _ = try await office.browser.post(own, ["name": "Филиал"])
            try await expectEqual(told(office).last.map { "\($0.name) \($0.classIDs.count)" }, "Филиал 0")
            try await expectEqual(office.browser.post("\(own)/end").status, .seeOther)
            try await expect(told(office).isEmpty)
        }
    }

    @Test("a new class begins in the building of its grade, or else of its letter")
    func newClasses() async throws {
        try await school.office { office in
            _ = try await office.browser.post("\(office.path)/buildings", ["name": "Началка", "class": school.classID("3А").text])
            var expected: Set<UUID> = [try await school.classID("3А")]
            for (name, isThere) in [("3Б", true), ("4А", true), ("7А", false), ("1А", false)] {
                try await expectEqual(office.browser.post("\(office.path)/classes", ["class": name]).status, .seeOther)
                if isThere { expected.insert(try await school.classID(name)) }
            }
            try await expectEqual(Set(told(office).flatMap(\.classIDs)), expected)
        }
    }
}
