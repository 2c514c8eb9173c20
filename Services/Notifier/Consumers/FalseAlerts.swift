import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells families of attendance, and withdraws an alert that proves false for those who got it, on the same channels.
enum FalseAlerts {
    /// - Parameter withdrawal: what to say of an event that ends its notice; nil if the alert was true.
    static func tell<E: Event>(
        _ received: [Received<E>], at now: Date, in tx: borrowing Transaction, _ notice: (E, Int64) -> Notice,
        withdrawal: (E) throws -> Notice.Facts?
    ) throws {
        let news: [(event: E, notice: Notice)] = received.filter { !$0.isHistory }.map { ($0.event, notice($0.event, $0.version)) }
        try reinstate(news.map(\.notice).filter { !$0.isEnded }, in: tx)
        try NotifierHearings.tell(received, at: now, in: tx) { notice($0.event, $0.version) }
        let withdrawals: [(original: UUID, notice: Notice)] = try news.compactMap { event, ended in
            guard ended.isEnded, let facts = try withdrawal(event) else { return nil }
            let second: Notice = Notice(
                id: withdrawalID(of: ended.id), childID: ended.childID, schoolID: ended.schoolID, day: ended.day, at: now,
                audience: .guardians, topic: .attendance, facts: facts, version: ended.version)
            return (ended.id, second)
        }
        guard !withdrawals.isEmpty else { return }
        // The lock waits for an alert that is being sent just now.
        let alerts: [(notice: UUID, person: UUID, channel: String, isTold: Bool)] = try tx.rows(
            """
            select notice_id, person_id, channel, state = 'told' from alert
            where notice_id = any(\(withdrawals.map(\.original))) and (select ended from notice where id = notice_id)
            order by notice_id, person_id, channel for update
            """, as: UUID.self, UUID.self, String.self, Bool.self)
        for (original, second) in withdrawals where alerts.contains(where: { $0.notice == original && $0.isTold }) {
            guard try Notice.these([second.id], in: tx).allSatisfy(\.isEnded) else { continue }
            try Notice.tell([second], in: tx)
            try PlanAlerts.plan([second], at: now, in: tx) { _, person, channel in
                alerts.contains { $0 == (original, person, channel.rawValue, true) }
            }
            if case .withdrawnAlert = second.facts { try reviveAlerts(besideWithdrawn: second, at: now, in: tx) }
        }
    }

    /// A withdrawn alert may have stood for other missed lessons of its day, so their alerts are judged again.
    private static func reviveAlerts(besideWithdrawn notice: Notice, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update alert a set state = 'waiting', ended_at = null, due_at = \(now + PlanAlerts.gathering) from notice n
            where n.child_id = \(notice.childID) and n.day = \(notice.day) and n.kind = 'absence' and not n.ended
                and a.notice_id = n.id and a.state = 'dropped'
            """)
    }

    private static func withdrawalID(of notice: UUID) -> UUID { .derived(from: notice, "withdrawal") }

    /// Ends the withdrawals of notices that hold again. Whoever has got such a withdrawal is then alerted anew.
    private static func reinstate(_ notices: [Notice], in tx: borrowing Transaction) throws {
        guard !notices.isEmpty else { return }
        try tx.executeLater(
            """
            with overruled as (
                update notice set ended = true, version = again.version, changed_at = clock_timestamp()
                from unnest(\(notices.map(\.id)), \(notices.map { withdrawalID(of: $0.id) }), \(notices.map(\.version)))
                    as again (original, withdrawal, version)
                where notice.id = again.withdrawal and not notice.ended
                    and again.version > (select version from notice known where known.id = again.original)
                returning again.original, again.withdrawal)
            delete from alert using overruled join alert sent on sent.notice_id = overruled.withdrawal and sent.state = 'told'
            where alert.notice_id in (original, withdrawal) and alert.person_id = sent.person_id and alert.channel = sent.channel
            """)
    }
}
