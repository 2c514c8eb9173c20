import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// One thing that a legal guardian has told a school about his child's way home (AF-6).
package struct PickupPermission: Sendable {
    enum Content: Sendable, Equatable {
        case collector(name: String, relation: String, phone: String)
        case alone(from: TimeOfDay)
        /// The guardian's own number, which he gives to the group's teacher.
        case ownPhone(String)

        /// The collector as people read him: «Нина Петровна (бабушка)».
        var collector: String? { if case .collector(let name, let relation, _) = self { "\(name) (\(relation))" } else { nil } }

        var aloneFrom: TimeOfDay? { if case .alone(let from) = self { from } else { nil } }

        var ownPhone: String? { if case .ownPhone(let phone) = self { phone } else { nil } }
    }

    let id: UUID
    let child: UUID
    let school: UUID
    let content: Content
    let giver: UUID
    let givenAt: Date
    var withdrawnBy: UUID?
    var withdrawnAt: Date?

    /// Reads the rows `p` that match a condition.
    static func rows(_ condition: SQL, in tx: borrowing Transaction) throws -> [PickupPermission] {
        try tx.records(
            """
            select id, person_id, school_id, name, relation, phone, alone_from, given_by, given_at, withdrawn_by, withdrawn_at
            from pickup_permission p where \(condition)
            """
        ) { row in
            let content: Content
            if let from = try row["alone_from", as: TimeOfDay?.self] {
                content = .alone(from: from)
            } else if let name = try row["name", as: String?.self] {
                content = try .collector(name: name, relation: row["relation"], phone: row["phone"])
            } else {
                content = try .ownPhone(row["phone"])
            }
            return try PickupPermission(
                id: row["id"], child: row["person_id"], school: row["school_id"], content: content, giver: row["given_by"],
                givenAt: row["given_at"], withdrawnBy: row["withdrawn_by"], withdrawnAt: row["withdrawn_at"])
        }
    }

    /// Stores a new permission or its withdrawal, and publishes it. A guardian's own number is nobody else's news.
    func save(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        var stored: (name: String?, relation: String?, phone: String?) = (nil, nil, content.ownPhone)
        if case .collector(let name, let relation, let phone) = content { stored = (name, relation, phone) }
        try tx.execute(
            """
            insert into pickup_permission (id, person_id, school_id, name, relation, phone, alone_from, given_by, given_at)
            values (\(id), \(child), \(school), \(stored.name), \(stored.relation), \(stored.phone), \(content.aloneFrom), \(giver),
                \(givenAt))
            on conflict (id) do update set withdrawn_by = \(withdrawnBy), withdrawn_at = \(withdrawnAt)
            """)
        if content.ownPhone == nil { try outbox.publish(event, in: tx) }
    }

    /// Withdraws the permissions that an act names, each in the name of whoever withdrew it.
    package static func withdraw(by act: ProtectiveAct, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        for (id, guardian) in try act.details(as: [String: UUID?].self) {
            for var permission in try rows("id = \(UUID(uuidString: id)) and withdrawn_at is null", in: tx) {
                permission.withdrawnAt = act.at
                permission.withdrawnBy = guardian
                try permission.save(in: tx, outbox)
            }
        }
    }

    private var event: PickupPermissionChanged {
        let isOver: Bool = withdrawnAt != nil
        return PickupPermissionChanged(
            permissionID: id, version: isOver ? 2 : 1, personID: child, schoolID: school, givenBy: giver, collector: content.collector,
            aloneFrom: content.aloneFrom, changedBy: isOver ? withdrawnBy : giver, changedAt: withdrawnAt ?? givenAt, ended: isOver)
    }

    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [PickupPermissionChanged] {
        try rows("(name is not null or alone_from is not null) and \(page.rows(by: "id"))", in: tx).map(\.event)
    }
}
