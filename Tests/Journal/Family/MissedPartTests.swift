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
        expectEqual(page.status, .ok)
        let chosen: [String] = page.body.matches(of: /value="([^"]+)" selected/).map { String($0.output.1) }
        #expect(chosen.isEmpty || page.body.contains("<details open>"))
        return chosen.joined(separator: " ")
    }

    /// Returns the last day that the form proposes, or an empty text for one day.
    private func lastDay(_ query: String, _ client: TestClient) async throws -> String? {
        let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
        let body: String = try await mother.get(notesPath + query).body
        return body.firstMatch(of: /name="until" type="date" value="([^"]*)"/).map { String($0.output.1) }
    }

    @Test("JR-17: of two days with one missed lesson each, the form proposes the first day's lesson") func twoParts() async throws {
        try await open()
        try await write([school.masha: "5"], on: 13, number: 3)
        try await write([school.masha: "н"], on: 13, number: 4, subject: "История")
        try await write([school.masha: "н"], on: 20, number: 3)
        try await write([school.masha: "5"], on: 20, number: 4, subject: "История")
        try await school.serve { [self] client in
            try await expectEqual(proposed("?day=2026-11-13&until=2026-11-20", client), "4 4")
            try await expectEqual(lastDay("?day=2026-11-13&until=2026-11-20", client), "")
        }
    }

    @Test("JR-17: a child who falls ill at noon gets one note, which ends before the day of her return") func illAtNoon() async throws {
        try await open()
        try await write([school.masha: "5"], on: 13, number: 3)
        try await write([school.masha: "н"], on: 13, number: 4, subject: "История")
        try await write([school.masha: "н"], on: 18)
        try await write([school.masha: "н"], on: 20, number: 3)
        try await school.serve { [self] client in
            let query: String = "?day=2026-11-13&until=2026-11-20"
            try await expectEqual(proposed(query, client), "")
            try await expectEqual(lastDay(query, client), "2026-11-20")
            try await write([school.masha: "5"], on: 20, number: 4, subject: "История")
            try await expectEqual(proposed(query, client), "")
            try await expectEqual(lastDay(query, client), "2026-11-18")
        }
    }

    @Test("JR-17: a roll call that found her present divides the days") func cameBack() async throws {
        try await open()
        try await write([school.masha: "н"], on: 11)
        try await write([school.masha: "н"], on: 13, number: 3)
        try await write([school.masha: "н"], on: 18)
        try await school.serve { [self] client in
            try await expectEqual(lastDay("?day=2026-11-11&until=2026-11-18", client), "2026-11-18")
            try await write([school.egor: "н"], on: 13, number: 4, subject: "История")
            try await expectEqual(lastDay("?day=2026-11-11&until=2026-11-18", client), "")
            try await expectEqual(proposed("?day=2026-11-13&until=2026-11-18", client), "3 3")
            try await expectEqual(lastDay("?day=2026-11-13&until=2026-11-18", client), "")
        }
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
            try await expect(mother.plainPage(notesPath + "?day=2026-11-13").contains("Ещё пропущено: 2"))
            try await expectEqual(mother.post(notesPath, form).status, .seeOther)
            let confirmation: String = try await mother.get(notesPath + "?done=sent").body
            expect(confirmation.contains("ещё нет объяснения: 2") && confirmation.contains("href=\"\(notesPath)?day=2026-11-13\""))
            try await expectEqual(proposed("?day=2026-11-13", client), "new-2 new-2")
            try await expect(!mother.plainPage(notesPath + "?day=2026-11-13").contains("Ещё пропущено"))
            try await expectEqual(mother.post(notesPath, ["from": "2026-11-13", "first": "new-2", "last": "new-2"]).status, .seeOther)
            try await expect(!mother.plainPage(notesPath + "?done=sent").contains("ещё нет объяснения"))
        }
    }
}
