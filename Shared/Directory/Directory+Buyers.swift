import Events
public import Foundation
import Kernel
public import Postgres

extension Directory {
    /// Returns a school's staff as a till names its buyers, by surname: records with `isStaff`, of that school,
    /// and without class, account number or ИДН. No other function returns them among children.
    ///
    /// Whoever is or was a pupil is left out, because his account is the one that his family sees.
    /// - Parameter people: only these; nil for everybody.
    public static func staffAsBuyers(
        ofSchool school: UUID, among people: [UUID]? = nil, in tx: borrowing Transaction
    ) throws -> [ChildRecord] {
        let asked: SQL = people.map { "and held.person_id = any(\($0))" } ?? ""
        return try tx.records(
            """
            select n.id, n.surname, n.given_name, n.patronymic, n.gender from directory_person n
            where not n.ended and not n.is_pupil and n.id = any(array(
                select held.person_id from directory_role held where held.school_id = \(school) \(asked)))
            order by \(SQL.nameOrder(of: "n")), n.id
            """
        ) { row in
            try ChildRecord(
                id: row["id"],
                name: PersonName(surname: row["surname"], given: row["given_name"], patronymic: row["patronymic"]),
                gender: Gender(rawValue: row["gender"]), accent: .sea, schoolID: school, classID: nil, className: nil,
                accountNumber: "", pupilCode: "", rosterNumber: nil, hasLeft: false, isStaff: true)
        }.labelled()
    }
}
