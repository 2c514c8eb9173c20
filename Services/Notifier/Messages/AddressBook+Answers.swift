import Directory
import Events
import Foundation
import Kernel
import Postgres

/// An old message opens no way that is closed today.
extension AddressBook {
    /// Who gets his answer to a message that he was sent; nil when he may not answer it.
    func addressees(answering message: Message, as writer: Viewer, at now: Date, on today: Day, in tx: borrowing Transaction) throws
        -> Addressees?
    {
        guard !message.isOwn, !entries.isEmpty else { return nil }
        let author = message.writtenBy
        let between = Set(try tx.first("select school_ids from message where id = \(message.id)", as: [UUID].self) ?? [])
        let plain = Addressees(people: [author: true], schools: between)
        let own = try Directory.belonging(of: [writer.personID], on: today, in: tx)[writer.personID] ?? []
        let pupil = try Directory.child(author, in: tx)
        if let pupil, !writer.isPupil {
            // Those to whom the child may write himself: his own family, his teachers, the heads and specialists of his school.
            let child = Viewer(personID: pupil.id, sessionID: writer.sessionID, rightsNumber: 0, name: "", isPupil: true)
            if try AddressBook(of: child, at: now, in: tx).reaches(writer.personID, on: today, in: tx) { return plain }
            return try addressees(to: pupil, on: today, in: tx)
        }
        if pupil == nil, writer.isPupil {
            let isStaff = try Directory.roles(of: author, in: tx).contains { own.contains($0.schoolID) }
            return try isStaff || reaches(author, on: today, in: tx) ? plain : nil
        }
        return between.isEmpty || !between.isDisjoint(with: own) ? plain : nil
    }

    private func reaches(_ person: UUID, on today: Day, in tx: borrowing Transaction) throws -> Bool {
        for entry in entries where entry.audience.people != .pupils {
            if try entry.audience.members(on: today, in: tx).contains(where: { $0.personID == person }) { return true }
        }
        return false
    }

    /// As of a new message to the child: where another family writes, with his parents.
    private func addressees(to pupil: ChildRecord, on today: Day, in tx: borrowing Transaction) throws -> Addressees? {
        let places = try [pupil.classID].compactMap(\.self) + Directory.groups(of: pupil.id, on: today, in: tx).map(\.id)
        for place in places {
            if let found = try addressees([Recipient(Audience(.pupils, place), pupil.id)], on: today, in: tx) { return found }
        }
        return nil
    }
}
