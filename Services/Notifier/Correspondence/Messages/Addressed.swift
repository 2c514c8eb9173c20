import Directory
import Foundation
import Kernel
import Postgres
import Web

extension Mailbox {
    /// The individually chosen recipients, by message. Those addressed as a group are in the message's audiences.
    static func named(in messages: [UUID], in tx: borrowing Transaction) throws -> [UUID: [UUID]] {
        let rows = try tx.rows(
            "select message_id, person_id from message_copy where message_id = any(\(messages)) and is_named order by person_id",
            as: UUID.self, UUID.self)
        return Dictionary(grouping: rows, by: { message, _ in message }).mapValues { $0.map { _, person in person } }
    }
}

/// The recipients of some messages, for display as a line of names and audiences.
struct Addressed: Sendable {
    private let named: [UUID: [UUID]]
    private let people: Correspondents
    private let audiences: AudienceNames

    /// Reads the recipients of these messages.
    ///
    /// - Parameter schools: the asking heads' schools; people who belong only to other schools are omitted.
    init(_ messages: [Message], at schools: Set<UUID>? = nil, on today: Day, in tx: borrowing Transaction) throws {
        var named = try Mailbox.named(in: messages.map(\.id), in: tx)
        if let schools {
            let belonging = try Directory.belonging(of: Set(named.values.joined()), on: today, in: tx)
            named = named.mapValues { $0.filter { belonging[$0]?.isDisjoint(with: schools) != true } }
        }
        self.named = named
        people = try Correspondents(named: Directory.people(Array(named.values.joined()), in: tx))
        audiences = try AudienceNames(of: messages.reduce(into: []) { $0.formUnion($1.audiences) }, in: tx)
    }

    /// - Parameter maximumNames: how many names stand there; the others are counted.
    func line(_ message: Message, maximumNames: Int, _ visit: Visit) -> String {
        let together = message.audiences.sorted { $0.key < $1.key }.map { audiences.name(of: $0, visit) }
        let single = (named[message.id] ?? []).map { people.name($0, visit) }
        let all = together + single
        let rest = all.count - maximumNames
        return all.prefix(maximumNames).joined(separator: "; ") + (rest > 0 ? " " + visit.trn(rest, "and %d more", "and %d more") : "")
    }
}
