import Events
import Foundation
import Kernel
import Postgres

/// A child whom an order will enrol.
///
/// Until the order takes effect the child is stored as a departed pupil without a class.
struct Newcomer: Sendable {
    let schoolID: UUID
    let name: PersonName
    let gender: Gender
    let birthDate: Day
    /// The child's number in the school's lists; if nil, one is generated.
    let number: String?

    /// Stores the child and returns the new person's ID.
    ///
    /// - Throws: ``EntryRefused/numberTaken``.
    func enter(in tx: borrowing Transaction) throws -> UUID {
        let id = UUID.v7()
        let number = try number ?? MadeNumber.next(in: tx)
        let claimed = try tx.execute(
            "insert into list_number (school_id, number, person_id) values (\(schoolID), \(number), \(id)) on conflict do nothing")
        guard claimed == 1 else { throw EntryRefused.numberTaken }
        // «roster»: a list that names him brings him in.
        try tx.execute(
            """
            insert into person (id, kind, roster_number, surname, given_name, patronymic, gender, birth_on, accent, ended, ended_by)
            values (\(id), 'pupil', \(number), \(name.surname), \(name.given), \(name.patronymic), \(gender.rawValue), \(birthDate),
                \(Accents.first(for: number).rawValue), true, 'roster')
            """)
        let numbers = try ImportPupils.newNumbers(1, in: tx)
        try tx.execute(
            """
            insert into pupil (person_id, school_id, account_number, pupil_code, ended)
            values (\(id), \(schoolID), \(numbers.accounts.first), \(numbers.codes.first), true)
            """)
        return id
    }
}
