import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Adds a pupil's parent from a form.
///
/// The parent gets the same access as an imported one, and keeps it when a complete list omits them.
struct EnterParent: Sendable {
    let childID: UUID
    let name: PersonName
    let gender: Gender
    let relation: String?
    let contact: RosterContact
    /// The parent's number in the school's lists; if nil, one is generated.
    let number: String?
    /// The answer about namesakes; `returns` picks another pupil's parent, whose name and contacts stay unchanged.
    let namesake: Namesake.Answer
    let by: UUID
    let now: Date

    /// - Throws: ``EntryRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let school = try transaction.first(
            "select school_id from pupil where person_id = \(childID) and not ended for update", as: UUID.self)
        guard let school else { throw EntryRefused.notOfThisSchool }
        var touched = TouchedPeople()
        let found = try known(at: school, in: transaction)
        if try EndedRights(about: [childID], in: transaction).bar(found, called: name, from: childID) { throw EntryRefused.rightsEnded }
        let parent = try found ?? enter(at: school, &touched, in: transaction)
        let hadParent = try transaction.first("select exists (select from guardianship where child_id = \(childID))", as: Bool.self)
        let granted = try transaction.execute(
            """
            insert into guardianship as g (guardian_id, child_id, relation, is_primary, topics, source, granted_at, by_hand)
            values (\(parent), \(childID), \(relation),
                not exists (select from guardianship where child_id = \(childID) and is_primary and not ended),
                \(Topic.allCases.map(\.rawValue))::text[], 'roster', \(now), true)
            on conflict (guardian_id, child_id) do update set relation = excluded.relation, is_primary = excluded.is_primary,
                topics = excluded.topics, source = 'roster', granted_at = excluded.granted_at, by_hand = true, until_on = null,
                granted_by = null, ended = false, ended_by = null
            where g.ended or g.source = 'family'
            """)
        guard granted > 0 else { return }
        if hadParent == false { touched.people.formUnion(try Accents.repaint([childID], in: transaction)) }
        try Audit.note(.parentAdded, by: by, about: parent, school: school, at: now, in: transaction)
        try touched.publish(to: outbox, in: transaction)
        try RightsOf.changed([parent], in: transaction, outbox)
    }

    private func known(at school: UUID, in transaction: borrowing Transaction) throws -> UUID? {
        if let number {
            let line = GuardianLine(
                child: .line(0), person: RosterPerson(number: number, name: name, gender: gender), relation: "", contact: contact)
            if let staff = try ParentsOnStaff(school: school).named(by: [NumberClaim(line)], kind: "staff", in: transaction)[number],
                try SchoolsOf.person(staff, in: transaction).contains(school)
            {
                return staff
            }
        }
        guard namesake != .somebodyElse else { return nil }
        let namesakes = try KnownParent.called(name, at: school, in: transaction)
        guard case .returns(let id) = namesake else {
            guard namesakes.isEmpty else { throw EntryRefused.namesakes }
            return nil
        }
        guard namesakes.contains(where: { $0.id == id }) else { throw EntryRefused.notOfThisSchool }
        return id
    }

    private func enter(at school: UUID, _ touched: inout TouchedPeople, in transaction: borrowing Transaction) throws -> UUID {
        let number = try number ?? MadeNumber.next(in: transaction)
        let isTaken = try ListNumbers.owner(of: number, at: school, in: transaction) != nil
        guard !isTaken, try ForgottenNumbers.among([number], at: school, in: transaction).isEmpty else { throw EntryRefused.numberTaken }
        let person = RosterPerson(number: number, name: name, gender: gender)
        let written = try UpsertPeople(
            kind: "guardian", school: school, entries: [.init(number: number, name: name, gender: gender, fingerprint: person.fingerprint)]
        ).run(in: transaction)
        guard let id = written.ids[number] else { throw EntryRefused.numberTaken }
        touched.people.insert(id)
        touched.contacts = try UpsertContacts(entries: [(id, contact)]).run(in: transaction).changed
        return id
    }
}

/// Removes a parent who was added by hand, revoking their unused invitations and the access they delegated.
struct RemoveParent: Sendable {
    let childID: UUID
    let parentID: UUID
    let by: UUID
    let now: Date

    /// Removes the parent; returns false if they were not added to this child by hand.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let school = try transaction.first("select school_id from pupil where person_id = \(childID) for update", as: UUID.self)
        // Ended as by the lists, so that a list that names him later brings him back.
        let ended = try transaction.execute(
            """
            update guardianship set ended = true, ended_by = 'roster', is_primary = false
            where guardian_id = \(parentID) and child_id = \(childID) and by_hand and not ended
            """)
        guard ended > 0 else { return false }
        try transaction.execute(
            """
            update invitation set revoked_at = \(now)
            where person_id = \(parentID) and child_id = \(childID) and used_at is null and revoked_at is null
            """)
        var changed = try EndGrantsWithGiver(ended: [(parentID, childID)]).run(in: transaction)
        changed.formUnion(try EndMissing.nameFirst(of: [childID], in: transaction) + [parentID])
        try Audit.note(.parentRemoved, by: by, about: parentID, school: school, at: now, in: transaction)
        try RightsOf.changed(changed, in: transaction, outbox)
        return true
    }
}

/// An adult with access to pupils of a school.
struct KnownParent: Sendable {
    let id: UUID
    let name: PersonName
    /// The names of the adult's children at this school, such as `Ветрова Анна`.
    let children: [String]

    /// Returns up to 12 parents at the school with this surname and given name, whatever their patronymic.
    static func called(_ name: PersonName, at school: UUID, in transaction: borrowing Transaction) throws -> [KnownParent] {
        let key = "\(name.surname) \(name.given)"
        let whole = SQL.folded("\(key)::text")
        let beginning = SQL.folded("\(FindPeople.literal(key) + " %")::text")
        return try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic,
                array_agg(c.surname || ' ' || c.given_name order by \(SQL.nameOrder(of: "c"))) as children
            from pupil u join guardianship g on g.child_id = u.person_id join person p on p.id = g.guardian_id
                join person c on c.id = u.person_id
            where u.school_id = \(school) and not g.ended and not p.ended and p.merged_into is null
                and (p.search_name = \(whole) or p.search_name like \(beginning))
            group by p.id order by \(SQL.nameOrder(of: "p")), p.id limit 12
            """
        ) { try KnownParent(id: $0["id"], name: $0.name(), children: $0["children"]) }
    }
}
