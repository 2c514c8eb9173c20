import Events
public import Foundation
import Kernel
public import Messaging
public import Postgres

/// What a service takes on to know people: its tables and the queue that fills them.
public enum DirectoryParts {
    /// The tables of `Directory`, for the service's schema.
    public static let migrations = Migrations("directory", in: .module)

    /// Classes and pupils whose places have just been written.
    public struct Placed: Sendable {
        public let classes: [UUID]
        public let pupils: [UUID]
    }

    /// Hears from Identity about schools, classes, pupils, rights, keys and ended sessions, and from Journal about groups and school days.
    ///
    /// - Parameters:
    ///   - queue: `canteen.directory`.
    ///   - names: Whether the names of people are heard and stored, a school's contact persons included; Ledger says no.
    ///   - groups: Whether Journal's groups are heard: where it matters who learns and teaches together.
    ///   - schoolsChanged: What the service does in the same transaction for the schools that Identity has published again.
    ///   - placed: What the service does in the same transaction, so that nothing of its own is behind the places of pupils.
    ///   - daysChanged: What the service does in the same transaction for the schools whose school days have changed.
    ///   - rightsChanged: What the service does in the same transaction for the people whose roles or children have changed.
    public static func hearing(
        queue: String, names: Bool = true, groups: Bool = false,
        schoolsChanged: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void = { _, _, _ in },
        placed: @escaping @Sendable (Placed, borrowing Transaction, Outbox) throws -> Void = { _, _, _ in },
        daysChanged: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void = { _, _, _ in },
        rightsChanged: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void = { _, _, _ in },
        afterBatch: (@Sendable (Database) async -> Void)? = nil
    ) -> Hearing {
        var subscriptions: [Subscription] = [
            state(SchoolChanged.self, table: "directory_school") { told, tx, outbox in
                try Directory.apply(told, names: names, in: tx)
                try schoolsChanged(told.map(\.event.schoolID), tx, outbox)
            }.needing(revision: 6),
            state(SchoolDaysChanged.self, table: "directory_school_days") { told, tx, outbox in
                try daysChanged(try Directory.apply(told, in: tx), tx, outbox)
            }.needing(revision: 2),
            state(ClassChanged.self, table: "directory_class") { told, tx, outbox in
                try Directory.apply(told, in: tx)
                try placed(Placed(classes: told.map(\.event.classID), pupils: []), tx, outbox)
            },
            state(PupilChanged.self, table: "directory_pupil") { told, tx, outbox in
                try Directory.apply(told, in: tx)
                try placed(Placed(classes: [], pupils: told.map(\.event.personID)), tx, outbox)
            }.needing(revision: 3),
            rights(then: rightsChanged).needing(revision: 5),
            state(SigningKeyChanged.self, table: "directory_signing_key") { told, tx, _ in try Directory.apply(told, in: tx) },
            state(APIKeyChanged.self, table: "directory_api_key") { told, tx, _ in try Directory.apply(told, in: tx) },
            .batch(SessionEnded.self, neverSkip: true) { received, tx, _ in
                try Directory.apply(ended: received.map(\.event), in: tx)
            },
        ]
        if names {
            subscriptions.append(
                state(PersonChanged.self, table: "directory_person") { told, tx, _ in try Directory.apply(told, in: tx) }
                    .needing(revision: 2))
        }
        if groups {
            subscriptions.append(
                state(GroupChanged.self, table: "directory_group") { told, tx, _ in try Directory.apply(told, in: tx) })
        }
        return Hearing(queue: queue, afterBatch: afterBatch, subscriptions)
    }

    /// Until such a message is applied its person is answered «access is being updated», so it is never given up.
    private static func rights(then changed: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void) -> Subscription {
        .batch(
            RightsChanged.self, neverSkip: true,
            endUnnamed: { run, tx in try endUnnamedRights(run, tx) },
            { received, tx, outbox in
                try Directory.apply(received.map { Told($0.event, epoch: $0.epoch, at: $0.time, isRepublished: $0.isRepublished) }, in: tx)
                try changed(received.map(\.event.personID), tx, outbox)
            })
    }

    private static func state<E: VersionedEvent>(
        _ type: E.Type, table: String,
        _ apply: @escaping @Sendable ([Told<E>], borrowing Transaction, Outbox) throws -> Void
    ) -> Subscription {
        .batch(
            type,
            endUnnamed: { run, tx in try end(table, unnamedIn: run, in: tx) },
            { received, tx, outbox in
                try apply(received.map { Told($0.event, epoch: $0.epoch, at: $0.time, isRepublished: $0.isRepublished) }, tx, outbox)
            })
    }

    @discardableResult
    static func endUnnamedRights(_ run: ClosedRun, _ tx: borrowing Transaction) throws -> Int {
        let ended: Int = try end("directory_rights", unnamedIn: run, in: tx)
        try tx.execute(
            """
            delete from directory_guardianship g using directory_rights r where r.id = g.guardian_id and r.ended
            """)
        return ended
    }

    /// Ends a batch of what its owner did not name when it named everything, but not what it said after it had begun.
    static func end(_ table: String, unnamedIn run: ClosedRun, in tx: borrowing Transaction) throws -> Int {
        guard let begun = run.id.moment else { return 0 }
        return try tx.execute(
            """
            update \(unescaped: table) set ended = true where id = any(array(
                select id from \(unescaped: table) t where not ended and told_at < \(begun) and \(run.omits("t.id"))
                limit \(ClosedRun.limit) for no key update))
            """)
    }
}
