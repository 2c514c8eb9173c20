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

@testable import Notifier

/// The second school has its own record of a mother, which is merged into her account.
@Suite("An application after a merging", .database(NotifierService.migrations)) struct MergedApplicationTests {
    private let school: TalkingSchool = TalkingSchool(seed: 21)
    private var account: UUID { school.mother(0).id }
    private var record: UUID { school.mother(2).id }
    private var child: UUID { school.pupil(2).id }

    private func apply(for parent: UUID, email: String = "signed@example.org", _ browsers: Browsers) async throws {
        let form: [(String, String)] = [("phone", "89160000001"), ("email", email), ("day", school.today.iso), ("on", "passages email")]
        let office = try await browsers.of(school.person(.secretary, of: 1))
        try await expectEqual(office.post("/notifier/applications/\(parent.text)", form).status, .seeOther)
    }

    private func hear(owner: UUID, version: Int64) async throws {
        let event: ListedPhoneChanged = ListedPhoneChanged(accountID: record, version: version, personID: owner, phone: nil, ended: true)
        try await school.database.transaction { try WhenAccountsMerge.follow([Received(event)], in: $0) }
    }

    private func giveChild(to parents: [UUID], version: Int64) async throws {
        let grant: Guardianship = Guardianship(childID: child, topics: Topic.allCases, isPrimary: true, isLegal: true)
        let rights: [RightsChanged] = [account, record].map {
            RightsChanged(personID: $0, version: version, roles: [], children: parents.contains($0) ? [grant] : [])
        }
        try await school.database.transaction { try Directory.apply(rights.map { Told($0) }, in: $0) }
    }

    /// Returns those of the two whose alerts about the child's passages are on and go to the signed number and address.
    private func reached() async throws -> [UUID] {
        try await school.database.read { [self] tx in
            let both: [UUID] = [account, record]
            let choices: AlertChoices = try AlertChoices(of: both, in: tx)
            let phones: [UUID: Addresses] = try ContactAddress.phones(of: both, in: tx)
            let emails: [UUID: Addresses] = try ContactAddress.emails(of: both, in: tx)
            return both.filter {
                choices.isOn(.passages, by: .email, for: $0, about: child) && phones[$0]?.of(school.schools[1]) == "+79160000001"
                    && emails[$0]?.of(school.schools[1]) == "signed@example.org"
            }
        }
    }

    private func holders() async throws -> [UUID] {
        try await school.database.rows("select person_id from information_application order by 1", as: UUID.self)
    }

    @Test("AX-07, ID-29: an application follows a merging and its undoing, whatever comes late") func follows() async throws {
        try await school.story { [self] browsers in
            try await apply(for: record, browsers)
            try await hear(owner: account, version: 2)
            try await hear(owner: record, version: 1)
            try await giveChild(to: [account], version: 2)
            try await expectEqual(reached(), [account])
            let office = try await browsers.of(school.person(.secretary, of: 1))
            try await expect(office.get("/notifier/applications").body.contains("signed@example.org"))
            // Saving the same paper again does not make it the account's own.
            try await apply(for: account, browsers)
            try await hear(owner: record, version: 4)
            try await hear(owner: account, version: 3)
            try await expectEqual(reached(), [record])
            try await expectEqual(holders(), [record])
        }
    }

    @Test("AX-07: an application follows a chain of mergings, also if it is recorded before the rights arrive") func chain() async throws {
        try await school.story { [self] browsers in
            let middle: UUID = .v7()
            try await hear(owner: middle, version: 2)
            try await apply(for: record, browsers)
            try await expectEqual(holders(), [middle])
            try await hear(owner: account, version: 3)
            try await expectEqual(reached(), [account])
        }
    }

    @Test("AX-07: the account's own application outranks a merged one, and ending it ends both") func own() async throws {
        try await school.story { [self] browsers in
            try await giveChild(to: [account, record], version: 2)
            try await apply(for: record, email: "other@example.org", browsers)
            try await apply(for: account, browsers)
            try await hear(owner: account, version: 2)
            try await expectEqual(reached(), [account])
            let office = try await browsers.of(school.person(.secretary, of: 1))
            try await expectEqual(office.post("/notifier/applications/\(account.text)/end").status, .seeOther)
            try await hear(owner: record, version: 3)
            try await expectEqual(holders(), [])
        }
    }
}
