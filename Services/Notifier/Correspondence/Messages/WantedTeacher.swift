import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The teacher whom a link to a new message names by what he is to a child, so that it holds when teachers change.
struct WantedTeacher: Inputs {
    let child = Input.identifier("child").optional
    /// The subject that he teaches; the class teacher stands in where nobody does.
    let taught = Input.line("taught", maximumLength: 200).optional
    let classTeacher = Input.tick("classTeacher")

    /// The keys of the recipients to tick. The page ticks only those whom its reader may write to.
    ///
    /// - Parameter members: the people of the book's audiences; the read that has fetched them knows the groups' teachers too.
    func recipients(in book: AddressBook, _ members: AudienceMembers, for visit: Visit, in tx: borrowing Transaction) throws -> [String] {
        let sent = visit.queryReader
        let subject: String? = sent[taught]
        guard subject != nil || sent[classTeacher] == true, let id: UUID = sent[child],
            id == visit.viewer.personID || visit.viewer.children.contains(where: { $0.id == id }),
            let record = try Directory.child(id, in: tx), let home = record.classID
        else { return [] }
        let audience: Audience = Audience(.teachers, home)
        var people: [UUID] = []
        if let subject, let groups = book.groupsOfChildren[id] { people = try Self.teachers(of: subject, in: [home] + groups, visit, tx) }
        if people.isEmpty { people = members.of(audience).filter(\.isClassTeacher).map(\.personID) }
        return people.map { Recipient(audience, $0).key }
    }

    /// Returns who teaches a child a subject today.
    static func teachers(of subject: String, to child: ChildRecord, _ visit: Visit, in tx: borrowing Transaction) throws -> [UUID] {
        let groups: [UUID: String] = try Directory.groups(beside: [child.id], on: visit.today, in: tx)[child.id] ?? [:]
        return try teachers(of: subject, in: [child.classID].compactMap(\.self) + groups.keys, visit, tx)
    }

    private static func teachers(of subject: String, in groups: [UUID], _ visit: Visit, _ tx: borrowing Transaction) throws -> [UUID] {
        try Directory.teachers(of: groups, on: visit.today, in: tx).values.joined().filter { $0.subject == subject }.map(\.personID)
    }
}
