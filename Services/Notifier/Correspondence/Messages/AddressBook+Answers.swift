import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The rules for replies, which follow today's rights rather than those at the time of the original message.
extension AddressBook {
    /// Returns the recipients of a reply in a message's thread; nil if the writer may not reply, or the other person may not receive it.
    static func addressees(
        answering message: Message, as writer: Viewer, at now: Date, on today: Day, in tx: borrowing Transaction
    ) throws -> Addressees? {
        guard let author = message.partner, try !isEmpty(of: writer, at: now, in: tx) else { return nil }
        let between = message.schools
        let plain = Addressees(people: [author: true], schools: between)
        let pupil = try Directory.child(author, in: tx)
        if let pupil, !writer.isPupil {
            if try isReached(writer, by: pupil, at: now, on: today, in: tx) { return plain }
            return try AddressBook(of: writer, at: now, in: tx).addressees(to: pupil, on: today, in: tx)
        }
        let own = try Directory.belonging(of: [writer.personID], on: today, in: tx)[writer.personID] ?? []
        if pupil == nil, writer.isPupil {
            let isStaff = try Directory.roles(of: [author], in: tx)[author]?.contains { own.contains($0.schoolID) } == true
            // His own parents are found without the statements of a whole address book.
            if try isStaff || Directory.guardians(of: writer.personID, topic: .messages, on: today, in: tx).contains(author) {
                return plain
            }
            return try AddressBook(of: writer, at: now, in: tx).reaches(author, on: today, in: tx) ? plain : nil
        }
        let shared: Set<UUID> = between.isEmpty ? own : between.intersection(own)
        return try Readership.includes(author, at: shared, answering: message.id, on: today, in: tx) ? plain : nil
    }

    /// Whether the writer is staff who may write to the families of one of these classes or groups.
    func hasFamilies(inAnyOf places: [UUID]) -> Bool {
        entries.contains { $0.isWhole && $0.audience.people == .guardians && places.contains($0.audience.place) }
    }

    /// Whether a child may write to an adult himself: to his own family, his teachers, the heads and specialists of his school.
    private static func isReached(
        _ adult: Viewer, by pupil: ChildRecord, at now: Date, on today: Day, in tx: borrowing Transaction
    ) throws -> Bool {
        // Whoever works at no school can only be of the family.
        if try Directory.roles(of: adult.personID, in: tx).isEmpty {
            return try !pupil.hasLeft && Directory.guardians(of: pupil.id, topic: .messages, on: today, in: tx).contains(adult.personID)
        }
        let child = Viewer(personID: pupil.id, sessionID: adult.sessionID, rightsNumber: 0, name: "", isPupil: true)
        return try AddressBook(of: child, at: now, in: tx).reaches(adult.personID, on: today, in: tx)
    }

    private func reaches(_ person: UUID, on today: Day, in tx: borrowing Transaction) throws -> Bool {
        let adults = Set(entries.map(\.audience).filter { $0.people != .pupils })
        let members = try AudienceMembers(of: adults, at: places(in: tx), on: today, in: tx)
        return adults.contains { members.of($0).contains { $0.personID == person } }
    }

    /// Returns the recipients as for a new message to the pupil: with the parents if another family writes.
    private func addressees(to pupil: ChildRecord, on today: Day, in tx: borrowing Transaction) throws -> Addressees? {
        func addressees(in place: UUID, _ tx: borrowing Transaction) throws -> Addressees? {
            try self.addressees([Recipient(Audience(.pupils, place), pupil.id)], on: today, in: tx)
        }
        if let home = pupil.classID, let found = try addressees(in: home, tx) { return found }
        // A group that is not in the book costs no statement, and the first that is has him.
        for group in try Directory.groups(of: pupil.id, on: today, in: tx) {
            if let found = try addressees(in: group.id, tx) { return found }
        }
        return nil
    }
}
