import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Adds a member of staff from a form, with all their roles at the school (SC-06).
struct EnterStaff: Sendable {
    /// One role to give; `className` is as typed, and empty for a role without a class.
    struct Post: Sendable, Equatable {
        let role: Role
        var className = ""
        var subject = ""
    }

    let schoolID: UUID
    let name: PersonName
    let gender: Gender
    let contact: RosterContact
    /// The person's number in the school's lists; if nil, one is generated.
    let number: String?
    let posts: [Post]
    let namesake: Namesake.Answer
    let by: UUID
    let now: Date

    /// - Returns: the person's identifier.
    /// - Throws: ``EntryRefused`` or ``AppointmentRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> UUID {
        if try isOneself(in: transaction) { throw AppointmentRefused.oneself }
        let id = try returning(in: transaction) ?? enter(in: transaction, outbox)
        for post in posts {
            try GiveRole(
                personID: id, school: schoolID, role: post.role, className: post.className, subject: post.subject, by: by, now: now
            ).run(in: transaction, outbox)
        }
        return id
    }

    /// Returns whether somebody who may add only teachers is entering his own name, which would make him a second account.
    private func isOneself(in tx: borrowing Transaction) throws -> Bool {
        guard try Appointment.of(by, at: schoolID, about: nil, in: tx).roles.isEmpty else { return false }
        let own: PersonName? = try tx.record("select surname, given_name, patronymic from person where id = \(by)") { try $0.name() }
        return own?.full.folded == name.full.folded
    }

    /// Returns the ID of the former staff member who is being rehired; nil for a new person.
    private func returning(in transaction: borrowing Transaction) throws -> UUID? {
        switch namesake {
        case .somebodyElse: return nil
        case .notAsked:
            guard try Namesake.find(name, kind: "staff", at: schoolID, in: transaction).isEmpty else { throw EntryRefused.namesakes }
            return nil
        case .returns(let id):
            guard try Namesake.find(name, kind: "staff", at: schoolID, in: transaction).contains(where: { $0.id == id }) else {
                throw EntryRefused.notOfThisSchool
            }
            return id
        }
    }

    private func enter(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> UUID {
        let number = try number ?? MadeNumber.next(in: transaction)
        let isTaken = try ListNumbers.owner(of: number, at: schoolID, in: transaction) != nil
        guard !isTaken else { throw EntryRefused.numberTaken }
        let person = RosterPerson(number: number, name: name, gender: gender)
        let written = try UpsertPeople(
            kind: "staff", school: schoolID,
            entries: [.init(number: number, name: name, gender: gender, fingerprint: person.fingerprint + "|")]
        ).run(in: transaction)
        guard let id = written.ids[number] else { throw EntryRefused.numberTaken }
        let touched = TouchedPeople(
            people: [id], rights: [id], contacts: try UpsertContacts(entries: [(id, contact)]).run(in: transaction).changed)
        try Audit.note(.personEntered, by: by, about: id, school: schoolID, at: now, in: transaction)
        try touched.publish(to: outbox, in: transaction)
        return id
    }
}
