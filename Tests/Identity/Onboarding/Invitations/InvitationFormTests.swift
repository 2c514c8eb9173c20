import Events
import Foundation
import Support
import Testing

@testable import Identity

@Suite("The form that invites an adult", .database(School.migrations)) struct InvitationFormTests {
    let school = School(database: TestDatabase.current.database)

    @Test("Each topic has a row of its own, with its explanation below the tick")
    func topics() async throws {
        try await school.story { browser, story in
            try await story.school.give("G1", login: "olga")
            _ = try await story.signIn(browser, "olga")
            let page = try await browser.get("/identity/family").body
            for text in ["Ваш доступ: все разделы", "Кого вы приглашаете"] { #expect(page.contains(text), "\(text)") }
            let rows = page.matches(of: /<li>\s*<div class="check">\s*<input [^>]*>\s*<label .*<\/label>\s*<\/div>\s*<div class="hint"/)
            expectEqual(rows.count, Topic.allCases.count)
        }
    }
}
