import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Web

/// Turns due push and gateway alerts into queued pings (BY-13).
///
/// Alerts wait through quiet hours, and are dropped if outdated, expired or no longer open to the recipient.
struct ComposePings: Sendable {
    let catalogue: Catalogue
    /// Whether the gateway is Kannel or SMS.RU, which get only the kinds that a school is allowed, each as one short text.
    var writesSMS: Bool = false

    /// The maximum number of alerts processed in one batch.
    static let portion = 500

    /// The notices that share one ping; each urgent kind gets a ping of its own, and in SMS every kind does.
    private struct Group: Hashable {
        let child: UUID
        let separateKind: AlertKind?
    }

    /// The new state and due time of each alert.
    private struct Verdicts {
        var alerts: [(notice: UUID, person: UUID)] = []
        var states: [String] = []
        var due: [Date?] = []

        mutating func add(_ notices: [UUID], of person: UUID, _ state: String, due moment: Date? = nil) {
            for notice in notices {
                alerts.append((notice, person))
                states.append(state)
                due.append(moment)
            }
        }
    }

    /// Processes one batch of due alerts and returns its size.
    func compose(for readers: ItemFilter = .all, at now: Date, in tx: borrowing Transaction) throws -> Int {
        // Copies share the alerts: which one is at, the others pass by.
        let rows = try tx.rows(
            """
            select person_id, notice_id, kind, channel from alert where state = 'waiting' and channel <> 'email' and due_at <= \(now)
                and \(readers.allows("person_id"))
            order by due_at limit \(Self.portion) for update skip locked
            """, as: UUID.self, UUID.self, String.self, String.self)
        for channel in [AlertChannel.push, .gateway] {
            let alerts = rows.compactMap { person, notice, kind, itsChannel in
                itsChannel == channel.rawValue ? (person: person, notice: notice, kind: kind) : nil
            }
            if !alerts.isEmpty { try compose(alerts, by: channel, at: now, in: tx) }
        }
        return rows.count
    }

    private func compose(
        _ alerts: [(person: UUID, notice: UUID, kind: String)], by channel: AlertChannel, at now: Date, in tx: borrowing Transaction
    ) throws {
        let due = try DueAlerts(alerts, by: channel, at: now, in: tx)
        let devices = channel == .push ? Dictionary(grouping: try PushDevice.of(due.people, in: tx), by: \.personID) : [:]
        let isSMS: Bool = writesSMS && channel == .gateway
        let allowances: [UUID: SMSAllowance] = try SMSAllowance.of(isSMS ? due.children.values.map(\.schoolID) : [], in: tx)
        func isAllowed(_ notice: Notice) -> Bool {
            guard isSMS else { return true }
            guard let school = due.children[notice.childID]?.schoolID, let kind = AlertKind(notice) else { return false }
            return allowances[school]?.kinds.contains(kind) == true
        }
        var verdicts = Verdicts()
        var pings: [Ping] = []
        for person in due.people {
            switch due.fate(of: person, at: now) {
            case .later(let moment):
                verdicts.add(alerts.filter { $0.person == person }.map(\.notice), of: person, "waiting", due: moment)
            case .now(let wanted, let dropped):
                let told: [Notice] = wanted.filter(isAllowed)
                verdicts.add(told.map(\.id), of: person, "told")
                verdicts.add(dropped + wanted.filter { !isAllowed($0) }.map(\.id), of: person, "dropped")
                let places: [UUID?] = channel == .push ? (devices[person] ?? []).map(\.id) : [nil]
                for ping in self.pings(told, to: person, by: channel, due, at: now) {
                    pings += places.map { place in
                        var one = ping
                        one.id = .v7(at: now)
                        one.deviceID = place
                        return one
                    }
                }
            }
        }
        try PingQueue.add(pings, at: now, in: tx)
        try tx.execute(
            """
            update alert a set state = t.state, due_at = coalesce(t.due, a.due_at),
                ended_at = case when t.state = 'waiting' then null else \(now) end
            from unnest(\(verdicts.alerts.map(\.notice)), \(verdicts.alerts.map(\.person)), \(verdicts.states), \(verdicts.due))
                as t (notice, person, state, due)
            where a.notice_id = t.notice and a.person_id = t.person and a.channel = \(channel.rawValue) and a.state = 'waiting'
            """)
    }

    /// Returns a person's pings for these notices: one for each child, and one more for each urgent kind.
    private func pings(
        _ told: [Notice], to person: UUID, by channel: AlertChannel, _ due: DueAlerts, at now: Date
    ) -> [Ping] {
        let words = due.words(for: person, catalogue)
        let isSMS: Bool = writesSMS && channel == .gateway
        let groups = Dictionary(grouping: told) { notice in
            Group(child: notice.childID, separateKind: AlertKind(notice).flatMap { $0.isUrgent || isSMS ? $0 : nil })
        }
        return groups.sorted { ($0.key.child, $0.value[0].at) < ($1.key.child, $1.value[0].at) }.map { group, notices in
            let said = PingText(notices, of: due.children[group.child], words)
            let kind = notices.last.flatMap { AlertKind($0) } ?? .passages
            let expires = notices.map(kind.expiry).min() ?? now
            let day: String = Routes.address("/notifier/children/{child}/day", group.child)
            return Ping(
                id: .v7(at: now), personID: person, channel: channel, kind: kind, title: said.title, text: said.text,
                path: due.topUp(after: notices, for: person)?.path ?? day, expiresAt: expires,
                schoolID: due.children[group.child]?.schoolID, grounds: due.grounds(of: notices, for: person),
                smsText: isSMS ? SMSText.of(notices, kind: kind, about: due.children[group.child], words) : nil)
        }
    }
}
