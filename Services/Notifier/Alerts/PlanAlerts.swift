import Directory
import Events
import Foundation
import Kernel
import Postgres

/// When something happens to a child, whoever wants to be told gets an alert by each way he has chosen: in the transaction that writes the
/// notice, so that neither is without the other.
enum PlanAlerts {
    /// An alert waits this long, so that events close in time share one letter or ping.
    static let gathering: TimeInterval = 60

    private struct Alert {
        let notice: Notice
        let kind: AlertKind
        let person: UUID
        let channel: AlertChannel

        /// Nobody who waits for his child to arrive waits for what else may happen.
        var isAtOnce: Bool { channel != .email && kind.isImmediate }
    }

    private struct ChildsDay: Hashable {
        let child: UUID
        let day: Day
    }

    /// Breakfast and lunch that are not paid are told once: which of these notices tell of a child and day for the second time.
    private static func toldOfUnpaid(_ notices: [Notice], in tx: borrowing Transaction) throws -> Set<UUID> {
        let unpaid = notices.filter(\.isUnpaidMeal).sorted { ($0.at, $0.id) < ($1.at, $1.id) }
        guard !unpaid.isEmpty else { return [] }
        var told = Set(
            try tx.rows(
                """
                select distinct n.child_id, n.day from notice n join alert a on a.notice_id = n.id
                where n.child_id = any(\(unpaid.map(\.childID))) and n.day = any(\(unpaid.map(\.day))) and n.kind = 'refusal'
                    and a.kind = \(AlertKind.money.rawValue)
                """, as: UUID.self, Day.self
            ).map { child, day in ChildsDay(child: child, day: day) })
        return Set(unpaid.filter { !told.insert(ChildsDay(child: $0.childID, day: $0.day)).inserted }.map(\.id))
    }

    /// - Parameter isNews: whether a notice tells a person anything that he has not been told by a channel.
    static func plan(
        _ notices: [Notice], at now: Date, in tx: borrowing Transaction, isNews: (Notice, UUID, AlertChannel) -> Bool = { _, _, _ in true }
    ) throws {
        let all = notices.compactMap { notice -> (notice: Notice, kind: AlertKind)? in
            guard !notice.isOld, !notice.isEnded, let kind = AlertKind(notice), now < kind.expiry(of: notice) else { return nil }
            return (notice, kind)
        }
        let repeated = try toldOfUnpaid(all.map(\.notice), in: tx)
        let modules = try all.isEmpty ? [:] : ConnectedModules.of(all.compactMap(\.notice.schoolID), in: tx)
        let news = all.filter { one in
            guard !repeated.contains(one.notice.id) else { return false }
            guard let school = one.notice.schoolID, let connected = modules[school] else { return true }
            return connected.tells(one.notice)
        }
        guard !news.isEmpty else { return }
        let children = Array(Set(news.map(\.notice.childID)))
        let today = (news.map(\.notice.day).max() ?? SchoolZone.moscow.day(of: now))
        let grants = try Directory.grants(about: children, on: today, in: tx)
        let guardians = Dictionary(grouping: grants, by: \.childID)
        let choices = try AlertChoices(about: children, in: tx)
        let withDevice = try AlertChannel.push.reached(Array(Set(grants.map(\.guardianID))), in: tx)
        var alerts: [Alert] = []
        for (notice, kind) in news {
            for grant in guardians[notice.childID] ?? [] where Sharing(guardianWith: grant.topics).alerts(notice) {
                let person = grant.guardianID
                for channel in AlertChannel.sending where channel != .push || withDevice.contains(person) {
                    guard choices.isOn(kind, by: channel, for: person, about: notice.childID), isNews(notice, person, channel) else {
                        continue
                    }
                    alerts.append(Alert(notice: notice, kind: kind, person: person, channel: channel))
                }
            }
        }
        guard !alerts.isEmpty else { return }
        // In an order that is the same in every copy, so that copies never wait in a ring.
        alerts.sort { ($0.notice.id, $0.person, $0.channel.rawValue) < ($1.notice.id, $1.person, $1.channel.rawValue) }
        let due = alerts.map { $0.isAtOnce ? now : now.addingTimeInterval(gathering) }
        try tx.execute(
            """
            insert into alert (notice_id, person_id, child_id, kind, happened_at, channel, due_at)
            select * from unnest(\(alerts.map(\.notice.id)), \(alerts.map(\.person)), \(alerts.map(\.notice.childID)),
                \(alerts.map(\.kind.rawValue)), \(alerts.map(\.notice.at)), \(alerts.map(\.channel.rawValue)), \(due))
            on conflict do nothing
            """)
        if alerts.contains(where: \.isAtOnce) { tx.afterCommit(SendPings.asked) }
    }
}
