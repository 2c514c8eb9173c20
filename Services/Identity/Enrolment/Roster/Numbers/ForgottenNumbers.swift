import Crypto
import Foundation
import Postgres

/// Numbers in the school's lists that stood for guardians who were forgotten. The list names them still; nobody is made of it again.
/// Who wants to come back comes by an invitation.
enum ForgottenNumbers {
    static func hash(_ number: String) -> Data { Data(SHA256.hash(data: Data("zvonok forgotten number ".utf8) + Data(number.utf8))) }

    /// Bars a guardian's numbers, each at the school whose lists have it.
    static func note(of person: UUID, now: Date, in transaction: borrowing Transaction) throws {
        let numbers = try transaction.rows(
            """
            select n.school_id, n.number from list_number n join person p on p.id = n.person_id
            where p.id = \(person) and not n.is_borrowed
                and (p.kind = 'guardian' or exists (select from guardianship g where g.guardian_id = p.id and g.source = 'roster'))
            """, as: UUID.self, String.self)
        for (school, number) in numbers {
            try transaction.execute(
                """
                insert into forgotten_number (school_id, number_hash, forgotten_at) values (\(school), \(hash(number)), \(now))
                on conflict do nothing
                """)
        }
    }

    /// Which of these numbers are forgotten ones.
    static func among(_ numbers: [String], at school: UUID, in transaction: borrowing Transaction) throws -> Set<String> {
        let byHash = Dictionary(numbers.map { (hash($0), $0) }, uniquingKeysWith: { first, _ in first })
        let found = try transaction.rows(
            "select number_hash from forgotten_number where school_id = \(school) and number_hash = any(\(Array(byHash.keys)))", as: Data.self)
        return Set(found.compactMap { byHash[$0] })
    }
}
