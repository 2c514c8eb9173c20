import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Rotating secrets.key", .database(School.migrations)) struct KeyRotationTests {
    let school = School(database: TestDatabase.current.database)

    /// Olga switches her second step on while the key is «first».
    private func setUp() async throws -> (authenticator: TimeCode, printed: [RecoveryCode]) {
        try await school.open()
        try await school.give("G1", login: "olga")
        let id = try await school.id("G1")
        let now = school.now
        let letters = school.letters
        let box = SecretBox(key: "first")
        return try await school.database.transaction { transaction in
            let set = SetUpSecondFactor(personID: id, now: now)
            guard let code = try set.begin(box, in: transaction),
                let codes = try set.confirm(code.code(step: TimeCode.step(at: now)), keeping: nil, box, letters, in: transaction)
            else { throw NobodyHas(number: "G1") }
            return (code, codes)
        }
    }

    private func moment(_ minute: Int) -> Date { school.now.addingTimeInterval(Double(60 * minute)) }

    private func signsIn(_ code: String, _ box: SecretBox, minute: Int) async throws -> Bool {
        let now = moment(minute)
        guard case .secondStep(let ticket) = try await school.signIn("olga", address: "10.0.0.1", device: nil, at: now) else {
            return false
        }
        let proof = ProveSecondStep(ticket: ticket.text, code: code, address: "10.0.0.1", agent: "", device: nil, now: now)
        if case .signedIn = try await proof.run(school.database, box) { return true }
        return false
    }

    private func renew(_ box: SecretBox) async throws -> [RecoveryCode] {
        let id = try await school.id("G1")
        let now = school.now
        return try await school.database.transaction { try RecoveryCodes.make(for: id, box, now: now, in: $0) }
    }

    @Test("the authenticator and the printed codes work during and after two rotations, without the old keys")
    func twoRotations() async throws {
        let (authenticator, printed) = try await setUp()
        var minute = 0
        func expectBothWork(_ box: SecretBox) async throws {
            minute += 1
            try await expect(signsIn(authenticator.code(step: TimeCode.step(at: moment(minute))), box, minute: minute))
            try await expect(signsIn(printed[minute].text, box, minute: minute))
        }
        for (old, new) in [("first", "second"), ("second", "third")] {
            let both = SecretBox(key: new, previousKey: old)
            try await expectBothWork(both)
            try await expectEqual(ResealSecrets(box: both).run(school.database), .init(resealed: 1))
            try await expectEqual(ResealSecrets(box: both).run(school.database), .init(current: 1))
            try await expectBothWork(SecretBox(key: new))
            try await expectEqual(ResealSecrets(box: SecretBox(key: old)).run(school.database).unreadable.count, 1)
        }
    }

    @Test("codes that are printed in the middle of a rotation or after it work, and end the earlier ones")
    func renewedCodes() async throws {
        _ = try await setUp()
        let both = SecretBox(key: "second", previousKey: "first")
        let new = SecretBox(key: "second")
        let during = try await renew(both)
        _ = try await ResealSecrets(box: both).run(school.database)
        try await expect(signsIn(during[0].text, new, minute: 1))
        let after = try await renew(new)
        try await expect(signsIn(after[0].text, new, minute: 2))
        try await expect(!signsIn(during[1].text, new, minute: 3))
        try await expectEqual(school.database.rows("select count(codes_key) from second_factor", as: Int.self), [0])
    }

    @Test("with a wrong previous key the person is named and nothing is changed")
    func wrongKey() async throws {
        let (_, printed) = try await setUp()
        let report = try await ResealSecrets(box: SecretBox(key: "second", previousKey: "mistyped")).run(school.database)
        expectEqual(report, .init(unreadable: [try await school.id("G1")]))
        try await expect(signsIn(printed[0].text, SecretBox(key: "first"), minute: 1))
    }
}
