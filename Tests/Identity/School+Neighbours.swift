import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

extension School {
    func place(coded code: String) async throws -> UUID {
        try #require(try await database.rows("select id from school where code = \(code)", as: UUID.self).first)
    }

    /// A browser in which somebody of the lists has signed in, as `user-` and his number.
    func signedIn(_ number: String, at client: TestClient) async throws -> Browser {
        let browser = Browser(client)
        try await give(number, login: "user-\(number)")
        _ = try await Story(school: self).signIn(browser, "user-\(number)")
        return browser
    }

    /// - Returns: how many offers became roles.
    @discardableResult
    func acceptOffers(of person: UUID, at moment: Date = Date()) async throws -> Int {
        try await database.transaction { transaction in
            var accepted = 0
            for id in try transaction.rows("select id from role_offer where person_id = \(person)", as: UUID.self)
            where try AnswerRoleOffer(id: id, personID: person, accepts: true, now: moment).run(in: transaction, outbox) {
                accepted += 1
            }
            return accepted
        }
    }

    /// A role that nobody has offered, as stored data may have it.
    func store(_ role: Role, of number: String, at code: String, ended: Bool = false) async throws {
        let person = try await id(number)
        let place = try await place(coded: code)
        try await database.transaction { transaction in
            try transaction.execute(
                "insert into role_held (id, person_id, school_id, role, ended) values (\(UUID.v7()), \(person), \(place), \(role.rawValue), \(ended))"
            )
            try RightsOf.changed([person], in: transaction, outbox)
        }
    }
}

extension TwoSchools {
    /// Пётр moves to the other school, and his sister stays: their mother has to do with both.
    func moveBrother() async throws { try await confirm(ask("P2", to: classOfOther(7), by: "G1"), by: "X1") }
}
