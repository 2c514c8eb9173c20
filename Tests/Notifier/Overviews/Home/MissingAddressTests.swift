import Events
import Foundation
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Home without an address for e-mails", .database(NotifierService.migrations)) struct MissingAddressTests {
    private let school: TalkingSchool = TalkingSchool(seed: 1661)
    private static let warning: String = "Письма из школы приходить не будут."
    /// Pages only ask whether a mail server is set, and never connect to it.
    private static let mail: [String: String] = ["mail.url": "smtp://127.0.0.1:1"]

    private func enter(_ email: String?, new: String? = nil, isConfirmed: Bool = false, isListed: Bool = false, version: Int64) async throws
    {
        let contact = ContactChanged(
            personID: school.mother(0).id, version: version, email: email, emailConfirmed: isConfirmed, emailFromSchool: isListed,
            newEmail: new, language: "ru")
        try await school.database.transaction { try NotifierHearings.remember(contacts: [Received(contact)], in: $0) }
    }

    @Test("an adult is warned, with the way to mend it, exactly while no address gets e-mails") func warned() async throws {
        try await school.story(Self.mail) { browsers in
            let mother: Browser = try await browsers.of(school.mother(0))
            func line() async throws -> String {
                let lines: [Substring] = try await mother.get("/notifier/home").body.split(separator: "\n")
                return String(lines.first { $0.contains(Self.warning) } ?? "")
            }
            try await expect(line().contains("/identity/profile#email"))
            try await expect(!browsers.of(school.pupil(0)).get("/notifier/home").body.contains(Self.warning))
            try await enter(nil, new: "typed@example.org", version: 1)
            let waiting: String = try await line()
            #expect(waiting.contains("typed@example.org") && waiting.contains("/identity/profile/confirmation"))
            try await enter("listed@example.org", new: "typed@example.org", isListed: true, version: 2)
            try await expectEqual(line(), "")
            try await enter("own@example.org", isConfirmed: true, version: 3)
            try await expectEqual(line(), "")

            try await enter(nil, new: "typed@example.org", version: 4)
            try await school.database.execute(
                """
                insert into information_application (person_id, school_id, email, phone, applied_on)
                values (\(school.mother(0).id), \(school.schools[0]), 'paper@example.org', '+79160000001', \(school.today))
                """)
            try await expectEqual(line(), "")
            try await school.database.execute("delete from information_application")
            try await expectEqual(line(), waiting)
            try await mother.post("/notifier/letters", [("rhythm", "never"), ("hour", "19"), ("weekday", "5")])
            try await expectEqual(line(), "")
        }
    }

    @Test("a site that sends no e-mail asks for no address") func withoutMail() async throws {
        try await school.story { browsers in
            try await expect(!browsers.of(school.mother(0)).get("/notifier/home").body.contains(Self.warning))
        }
    }
}
