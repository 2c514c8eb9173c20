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

@testable import Journal
@testable import JournalCore
@testable import Web

/// On Fridays 7 «Б» has lessons 3 and 4. Today, the 20th, the fourth is going on.
@Suite("The lessons that a note proposes for a missed day", .serialized, .database(JournalService.migrations))
struct MissedPartTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private var notesPath: String { "/journal/children/\(school.masha.text)/absence" }

    /// Returns the first and the last lesson that the form has chosen, or an empty text for the whole day.
    private func proposed(_ query: String, _ client: TestClient) async throws -> String {
        let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
        let page: Browser.Seen = try await mother.get(notesPath + query)
        #expect(page.status == .ok)
        let chosen: [String] = page.body.matches(of: /value="([^"]+)" selected/).map { String($0.output.1) }
        #expect(chosen.isEmpty || page.body.contains("<details open>"))
        return chosen.joined(separator: " ")
    }

    @Test("JR-17: of an earlier day the form proposes the missed lessons, unless all were missed") func earlierDay() async throws {
        try await open()
        try await school.serve { [self] client in
            try await expectEqual(proposed("?day=2026-11-13", client), "")
            try await write([school.masha: "н"], on: 13, number: 3)
            try await expectEqual(proposed("?day=2026-11-13", client), "3 3")
            try await expectEqual(proposed("?day=2026-11-13&until=2026-11-16", client), "")
            try await write([school.masha: "н"], on: 13, number: 4, subject: "История")
            try await expectEqual(proposed("?day=2026-11-13", client), "")
        }
    }

    @Test("JR-17: today the form proposes the whole day until the child has been in a lesson") func today() async throws {
        try await open()
        try await write([school.masha: "н"], on: 20, number: 3)
        try await school.serve { [self] client in
            try await expectEqual(proposed("?day=2026-11-20", client), "")
            try await write([school.egor: "н"], on: 20, number: 4, subject: "История")
            try await expectEqual(proposed("?day=2026-11-20", client), "3 3")
            try await expectEqual(proposed("", client), "")
        }
    }

    @Test("JR-17: on the day of a move the form proposes the lesson of the class in which it was missed", arguments: [true, false])
    func dayOfMove(isInFormer: Bool) async throws {
        try await open()
        try await moveToSecondShift(on: 18)
        try await write([school.masha: "н"], on: 18, in: isInFormer ? nil : otherClass, subject: isInFormer ? "Биология" : "Химия")
        try await school.serve { [self] client in
            let expected: String = isInFormer ? "former-2 former-2" : "new-2 new-2"
            try await expectEqual(proposed("?day=2026-11-18", client), expected)
        }
    }

    @Test("JR-17: an attended lesson divides the missed ones, and the form proposes those that no note covers") func twoRuns() async throws
    {
        try await open()
        try await moveToSecondShift(on: 13)
        try await write([school.masha: "н"], on: 13, number: 3)
        try await write([school.masha: "н"], on: 13, in: otherClass, subject: "Химия")
        try await school.serve { [self] client in
            try await expectEqual(proposed("?day=2026-11-13", client), "")
            try await write([school.egor: "н"], on: 13, number: 4, subject: "История")
            try await expectEqual(proposed("?day=2026-11-13", client), "former-3 former-3")
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let form: [String: String] = ["from": "2026-11-13", "first": "former-3", "last": "former-3"]
            try await expectEqual(mother.post(notesPath, form).status, .seeOther)
            try await expectEqual(proposed("?day=2026-11-13", client), "new-2 new-2")
        }
    }
}
