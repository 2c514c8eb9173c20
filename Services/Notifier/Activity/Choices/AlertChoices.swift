import Foundation
import Kernel
import Postgres

/// The stored alert choices of some people, each for one adult, child, kind and channel (BY-13).
struct AlertChoices: Sendable {
    private struct Key: Hashable {
        let person: UUID
        let child: UUID
        let kind: String
        let channel: String
    }

    private let chosen: [Key: Bool]

    private init(_ condition: SQL, in tx: borrowing Transaction) throws {
        let rows = try tx.records("select person_id, child_id, kind, channel, is_on from alert_choice where \(condition)") { row in
            try (
                Key(person: row["person_id"], child: row["child_id"], kind: row["kind"], channel: row["channel"]),
                row["is_on", as: Bool.self]
            )
        }
        chosen = Dictionary(rows, uniquingKeysWith: { $1 })
    }

    /// Everything that these people have chosen.
    init(of people: [UUID], in tx: borrowing Transaction) throws { try self.init("person_id = any(\(people))", in: tx) }

    /// What anybody has chosen about these children.
    init(about children: [UUID], in tx: borrowing Transaction) throws { try self.init("child_id = any(\(children))", in: tx) }

    /// Whether a channel that sends may be on for this kind: by default, or by one of these choices.
    func mayBeSent(_ kind: AlertKind) -> Bool {
        if AlertChannel.sending.contains(where: kind.isOn(by:)) { return true }
        return chosen.contains { key, isOn in
            isOn && key.kind == kind.rawValue && key.channel != AlertChannel.cabinet.rawValue
        }
    }

    /// Returns whether an alert is on, by choice or by default.
    ///
    /// - Parameter child: the person's own ID for alerts that concern no child.
    func isOn(_ kind: AlertKind, by channel: AlertChannel, for person: UUID, about child: UUID) -> Bool {
        chosen[Key(person: person, child: child, kind: kind.rawValue, channel: channel.rawValue)] ?? kind.isOn(by: channel)
    }

    /// Stores one person's choices. For anything without a stored choice the default of its kind applies.
    static func choose(
        _ choices: [(child: UUID, kind: AlertKind, channel: AlertChannel, isOn: Bool)], for person: UUID, in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            insert into alert_choice (person_id, child_id, kind, channel, is_on)
            select \(person), t.* from unnest(\(choices.map(\.child)), \(choices.map(\.kind.rawValue)), \(choices.map(\.channel.rawValue)),
                \(choices.map(\.isOn))) as t
            on conflict (person_id, child_id, kind, channel) do update set is_on = excluded.is_on
            """)
    }
}

extension AlertChoices {
    /// The stored kind, and the form's value, of the e-mail that says only who has written a message.
    static let messageNotes: String = "message-notes"

    /// Returns whether somebody is mailed who wrote to him. By default an adult is, unless he has switched copies of messages off.
    func wantsMessageNotes(_ person: UUID, isPupil: Bool) -> Bool {
        func choice(_ kind: String) -> Bool? {
            chosen[Key(person: person, child: person, kind: kind, channel: AlertChannel.email.rawValue)]
        }
        return choice(Self.messageNotes) ?? (!isPupil && choice(AlertKind.messages.rawValue) != false)
    }

    static func chooseMessageNotes(_ isOn: Bool, for person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into alert_choice (person_id, child_id, kind, channel, is_on)
            values (\(person), \(person), \(messageNotes), \(AlertChannel.email.rawValue), \(isOn))
            on conflict (person_id, child_id, kind, channel) do update set is_on = excluded.is_on
            """)
    }
}

extension QuietHours {
    /// Returns each person's quiet hours, or the default ones if none are chosen.
    static func of(_ people: [UUID], in tx: borrowing Transaction) throws -> [UUID: QuietHours] {
        let rows = try tx.rows(
            """
            select person_id, quiet_from::text, quiet_until::text from alert_reader
            where person_id = any(\(people)) and quiet_from is not null and quiet_until is not null
            """, as: UUID.self, String.self, String.self)
        let chosen = rows.compactMap { person, from, until in
            TimeOfDay(from).flatMap { from in TimeOfDay(until).map { (person, QuietHours(from: from, until: $0)) } }
        }
        return Dictionary(people.map { ($0, usual) } + chosen, uniquingKeysWith: { $1 })
    }
}
