import Events
import Foundation
import Kernel
import Postgres
import Tables

/// A child who comes with the change of year. No other service knows him or his parents until it is scheduled.
struct ExpectedPupil: Sendable, Equatable {
    struct Adult: Codable, Sendable, Equatable {
        /// The adult's number in the school's lists; empty if there is none.
        var number: String
        let name: PersonName
        let gender: Gender
        let relation: String
        let phone: String?
        let email: String?
    }

    var id: UUID = .v7()
    var number: String?
    var name: PersonName
    var gender: Gender
    var birthDate: Day
    var className: ClassName
    var adults: [Adult] = []
    /// The child's person ID: that of an existing or former pupil, or the one created for the enrolment order.
    var personID: UUID?
    /// Whether the child already attends the school, and so is not enrolled again.
    var isPresent = false
    /// Why one of his adults was not taken.
    var refusal: Sentence?
    /// Whether his adults have been entered as they stand here.
    var isEntered = false
    /// The home address, which goes into the alphabetical book when he comes.
    var address: String?

    /// Returns the newcomers of a change of year, sorted by class and name.
    static func all(of change: YearChange, in tx: borrowing Transaction) throws -> [ExpectedPupil] {
        try tx.records(
            """
            with known as materialized (
                select p.id, p.roster_number, p.birth_on, \(SQL.folded("p.surname || ' ' || p.given_name")) as name,
                    u.ended or u.class_id is null as ended
                from pupil u join person p on p.id = u.person_id where u.school_id = \(change.schoolID))
            select n.id, n.roster_number, n.surname, n.given_name, n.patronymic, n.gender, n.birth_on, n.grade, n.letter, n.adults, n.refusal,
                n.is_entered, n.address, k.id as person_id, coalesce(not k.ended, false) as is_present
            from year_change_newcomer n left join lateral (
                select k.id, k.ended from known k
                where k.id = n.person_id
                    or k.birth_on = n.birth_on and (k.roster_number = n.roster_number or k.name = \(SQL.folded("n.surname || ' ' || n.given_name")))
                order by k.ended, k.id = n.person_id desc limit 1) as k on true
            where n.change_id = \(change.id)
            order by n.grade, n.letter, \(SQL.nameOrder(of: "n")), n.id
            """
        ) { row in
            try ExpectedPupil(
                id: row["id"], number: row["roster_number"], name: row.name(), gender: Gender(rawValue: row["gender"]) ?? .female,
                birthDate: row["birth_on"], className: row.className(), adults: row["adults", as: JSON<[Adult]>.self].value,
                personID: row["person_id"], isPresent: row["is_present"], refusal: row["refusal", as: JSON<Sentence>?.self]?.value,
                isEntered: row["is_entered"], address: row["address"])
        }
    }

    /// Writes the addresses of the newcomers who have come into the alphabetical book.
    static func writeAddresses(of change: YearChange, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update book_entry b set address = n.address from year_change_newcomer n
            where n.change_id = \(change.id) and n.address is not null
                and b.school_id = \(change.schoolID) and b.person_id = n.person_id
            """)
    }

    static func save(_ pupils: [ExpectedPupil], of change: YearChange, in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        try tx.execute(
            """
            insert into year_change_newcomer (
                change_id, id, roster_number, surname, given_name, patronymic, gender, birth_on, grade, letter, adults, person_id, refusal,
                address)
            select \(change.id), t.* from unnest(
                \(pupils.map(\.id))::uuid[], \(pupils.map(\.number))::text[], \(pupils.map(\.name.surname))::text[],
                \(pupils.map(\.name.given))::text[], \(pupils.map(\.name.patronymic))::text[], \(pupils.map(\.gender.rawValue))::text[],
                \(pupils.map(\.birthDate))::date[], \(pupils.map(\.className.grade))::integer[], \(pupils.map(\.className.letter))::text[],
                \(pupils.map { JSON($0.adults) })::jsonb[], \(pupils.map(\.personID))::uuid[], \(pupils.map { $0.refusal.map { JSON($0) } })::jsonb[],
                \(pupils.map(\.address))::text[]
            ) as t
            on conflict (id) do update set roster_number = excluded.roster_number, surname = excluded.surname, given_name = excluded.given_name,
                patronymic = excluded.patronymic, gender = excluded.gender, birth_on = excluded.birth_on, grade = excluded.grade,
                letter = excluded.letter, adults = excluded.adults, person_id = excluded.person_id, refusal = excluded.refusal,
                address = excluded.address,
                is_entered = year_change_newcomer.is_entered and year_change_newcomer.adults = excluded.adults
            """)
    }
}
