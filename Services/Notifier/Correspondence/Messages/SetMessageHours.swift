import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves or removes a staff member's hours for messages, and moves the alerts that are waiting.
struct SetMessageHours: Sendable {
    struct Fields: Inputs {
        let weekdays: Input<[Int]> = Input.whole("weekday", in: 1...7).many
        let begins: Input<TimeOfDay> = Input.time("begins", .tr("From"))
        let ends: Input<TimeOfDay> = Input.time("ends", .tr("Until"))
        let isRemoved: Input<Bool> = Input.box("remove")
    }

    static let inputs: Fields = Fields()
    let database: Database

    static func requireStaff(_ person: UUID, in tx: borrowing Transaction) throws {
        guard try !Directory.roles(of: person, in: tx).isEmpty else { throw Problem.notFound }
    }

    func save(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let person: UUID = visit.viewer.personID
        let hours: MessageHours? = reader[Self.inputs.isRemoved] == true ? nil : try Self.typed(reader, visit)
        try await database.transaction { tx in
            try Self.requireStaff(person, in: tx)
            if let hours {
                try tx.execute(
                    """
                    insert into message_hours (person_id, weekdays, begins, ends)
                    values (\(person), \(hours.weekdays.sorted()), \(hours.begins.iso)::time, \(hours.ends.iso)::time)
                    on conflict (person_id) do update set weekdays = excluded.weekdays, begins = excluded.begins, ends = excluded.ends
                    """)
            } else {
                try tx.execute("delete from message_hours where person_id = \(person)")
            }
            try Self.moveWaitingAlerts(visit, in: tx)
        }
        return .seeOther("/notifier/messages/hours?saved=1")
    }

    private static func typed(_ reader: FormReader, _ visit: Visit) throws -> MessageHours {
        let (weekdays, begins, ends) = try reader.read(inputs.weekdays, inputs.begins, inputs.ends)
        guard !weekdays.isEmpty else { throw FieldErrors(inputs.weekdays, visit.tr("Tick at least one day.")) }
        guard begins < ends else { throw FieldErrors(inputs.ends, visit.tr("The end must be later than the start.")) }
        return MessageHours(weekdays: Set(weekdays), begins: begins, ends: ends, zone: visit.zone)
    }

    private static func moveWaitingAlerts(_ visit: Visit, in tx: borrowing Transaction) throws {
        let person: UUID = visit.viewer.personID
        let quiet: QuietHours = try QuietHours.of([person], in: tx)[person] ?? .usual
        let hours: MessageHours? = try MessageHours.of([person], in: tx)[person]
        let due: Date = hours?.next(after: visit.now) ?? quiet.next(after: visit.now, in: visit.zone)
        let moved: SQL = """
            set try_after = \(due), expires_at = greatest(expires_at, \(due.addingTimeInterval(AlertKind.messages.lifetime)))
            where person_id = \(person) and state = 'waiting' and attempts = 0
            """
        try tx.execute("update letter \(moved) and kind = \(LetterKind.message.rawValue)")
        try tx.execute("update ping \(moved) and kind = \(AlertKind.messages.rawValue)")
    }
}
