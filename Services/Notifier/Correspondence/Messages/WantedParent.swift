import Directory
import Foundation
import Postgres
import Web

/// The parent whom a link to a new message names with his child, because only the address book knows through which group he is reached.
struct WantedParent: Inputs {
    let child: Input<UUID?> = Input.identifier("child").optional
    let parent: Input<UUID?> = Input.identifier("parent").optional

    /// Returns the key of the recipient to tick; nil unless the book has the parents of the child's class or of one of his groups.
    func recipient(in book: AddressBook, for visit: Visit, in tx: borrowing Transaction) throws -> String? {
        let sent: FormReader = visit.queryReader
        guard let person: UUID = sent[parent], let id: UUID = sent[child], let record = try Directory.child(id, in: tx) else { return nil }
        let open: [Audience] = book.entries.filter { $0.isWhole && $0.audience.people == .guardians }.map(\.audience)
        if let home = open.first(where: { $0.place == record.classID }) { return Recipient(home, person).key }
        let groups: [UUID: String] = try Directory.groups(beside: [id], on: visit.today, in: tx)[id] ?? [:]
        return open.first { groups[$0.place] != nil }.map { Recipient($0, person).key }
    }
}
