import Foundation
import Kernel
import Postgres

/// A person is called differently from now on. Guardians do it themselves (ID-22).
struct RenamePerson: Sendable {
    let personID: UUID
    let name: PersonName

    func run(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update person set surname = \(name.surname), given_name = \(name.given), patronymic = \(name.patronymic),
                version = version + 1
            where id = \(personID)
            """)
    }
}
