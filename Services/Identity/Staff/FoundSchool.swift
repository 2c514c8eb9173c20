import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Founds a school with its first person, who enters everybody else in the browser.
///
/// He is curator, who keeps people and lists, and operator, who may name a director: nobody else is there yet who could.
struct FoundSchool: Sendable {
    static let roles: [Role] = [.curator, .operatorOfSystem]

    let code: String
    let name: String
    let zone: SchoolZone
    let curator: PersonName
    let gender: Gender
    let now: Date

    /// Repeatable: a school that is there stays as it is, and so does its curator.
    ///
    /// - Returns: the school, and who looks after it.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> (school: UUID, curator: UUID) {
        let proposed = UUID.v7(at: now)
        let isNew =
            try transaction.execute(
                """
                insert into school (id, code, name, time_zone, password_signs) values (\(proposed), \(code), \(name), \(zone.identifier), true)
                on conflict (code) do nothing
                """) == 1
        guard let school = try transaction.first("select id from school where code = \(code)", as: UUID.self) else {
            return (proposed, proposed)
        }
        if isNew { try TouchedPeople(schools: [school]).publish(to: outbox, in: transaction) }
        if let known = try Namesake.find(curator, kind: "staff", at: school, in: transaction).first(where: { !$0.hasLeft }) {
            return (school, known.id)
        }
        let number = try MadeNumber.next(in: transaction)
        let person = RosterPerson(number: number, name: curator, gender: gender)
        let written = try UpsertPeople(
            kind: "staff", entries: [.init(number: number, name: curator, gender: gender, fingerprint: person.fingerprint + "|")]
        ).run(in: transaction)
        guard let id = written.ids[number] else { return (school, proposed) }
        for role in Self.roles {
            try transaction.execute(
                """
                insert into role_held (id, person_id, school_id, role, source)
                values (\(UUID.v7(at: now)), \(id), \(school), \(role.rawValue), 'appointment')
                """)
            try Audit.note(.roleGiven, by: nil, about: id, school: school, detail: ["role": role.rawValue], at: now, in: transaction)
        }
        try TouchedPeople(people: [id], rights: [id]).publish(to: outbox, in: transaction)
        return (school, id)
    }
}
