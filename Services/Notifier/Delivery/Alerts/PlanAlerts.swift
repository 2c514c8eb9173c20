import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Queues an alert for each guardian and chosen channel when a notice about a child is written.
///
/// It runs in the notice's transaction, so that neither is stored without the other.
enum PlanAlerts {
    /// An alert waits this long, so that events close in time share one letter or ping.
    static let gathering: TimeInterval = 60
    /// The alert of a correction or a result waits this long after its last change, for the teacher may still undo it.
    static let markHold: TimeInterval = 180

    private struct Alert {
        let notice: Notice
        let kind: AlertKind
        let person: UUID
        let channel: AlertChannel

        /// Whether the alert skips the gathering delay, as do a phone alert of a passage, news of days at home, and a refused meal.
        var isAtOnce: Bool { channel != .email && kind.isImmediate || notice.homeDaysNews != nil || notice.isRefusedMeal }

        var isHeld: Bool { kind == .marks || notice.kind == .termRisk }

        var wait: TimeInterval {
            if isAtOnce { return 0 }
            guard isHeld else { return gathering }
            return notice.mark?.mayBeSlip == true ? MarkChanged.slipWindow : markHold
        }
    }

    private struct UnpaidMeal: Hashable {
        let child: UUID
        let day: Day
        /// The name of a meal that a till refused; nil for all of the day's meals with the class.
        let meal: String?
    }

    /// Returns the IDs of notices that repeat a child's unpaid meals of a day, or a till's refusal of the same meal on that day.
    private static func toldOfUnpaid(_ notices: [Notice], in tx: borrowing Transaction) throws -> Set<UUID> {
        let unpaid = notices.filter { $0.isUnpaidMeal || $0.isRefusedMeal }.sorted { ($0.at, $0.id) < ($1.at, $1.id) }
        guard !unpaid.isEmpty else { return [] }
        var told: Set<UnpaidMeal> = Set(
            try tx.rows(
                """
                select distinct n.child_id, n.day, case when not \(StoredFacts.isWithClass) then coalesce(item ->> 'name', '') end
                from notice n join alert a on a.notice_id = n.id
                left join lateral jsonb_path_query(n.facts, '$.items[*] ? (exists(@.parts[0]))') item on true
                where n.child_id = any(\(unpaid.map(\.childID))) and n.day = any(\(unpaid.map(\.day))) and n.kind = 'refusal'
                    and a.kind = \(AlertKind.money.rawValue)
                """, as: UUID.self, Day.self, String?.self
            ).map { child, day, meal in UnpaidMeal(child: child, day: day, meal: meal) })
        var repeated: Set<UUID> = []
        for notice in unpaid {
            let names: [String?] = notice.isUnpaidMeal ? [nil] : notice.refusedMeals
            let meals: [UnpaidMeal] = names.map { UnpaidMeal(child: notice.childID, day: notice.day, meal: $0) }
            if told.isSuperset(of: meals) { repeated.insert(notice.id) }
            told.formUnion(meals)
        }
        return repeated
    }

    /// Queues the alerts for these notices.
    ///
    /// - Parameter isNews: whether a notice adds anything to what a person already got on a channel.
    static func plan(
        _ notices: [Notice], at now: Date, in tx: borrowing Transaction, isNews: (Notice, UUID, AlertChannel) -> Bool = { _, _, _ in true }
    ) throws {
        let fresh = notices.filter { !$0.isOld }
        let newest = Dictionary(fresh.map { ($0.id, $0) }) { $0.version < $1.version ? $1 : $0 }
        let timely = newest.values.compactMap { notice -> (notice: Notice, kind: AlertKind)? in
            guard !notice.isEnded, let kind = AlertKind(notice), now < kind.expiry(of: notice) else { return nil }
            return (notice, kind)
        }
        guard !timely.isEmpty else { return }
        // First, for of purchases and marks hardly anybody asks to be told.
        let choices = try AlertChoices(about: Array(Set(timely.map(\.notice.childID))), in: tx)
        let wanted: Set<AlertKind> = Set(timely.map(\.kind)).filter(choices.mayBeSent)
        let all = timely.filter { wanted.contains($0.kind) }
        let repeated = try toldOfUnpaid(all.map(\.notice), in: tx)
        let schools: [SchoolRecord] = try Directory.schools(all.compactMap(\.notice.schoolID), in: tx)
        // A mark or an absence names no school, and is of its child's.
        let unplaced: [UUID] = all.filter { $0.notice.schoolID == nil }.map(\.notice.childID)
        let ofClosed: [UUID] = try unplaced.isEmpty ? [] : Directory.pupilsOfClosedSchools(among: unplaced, at: now, in: tx)
        let news = all.filter { one in
            guard !repeated.contains(one.notice.id), !ofClosed.contains(one.notice.childID) else { return false }
            guard let school = schools.first(where: { $0.id == one.notice.schoolID }) else { return true }
            return !school.isClosed(at: now) && ConnectedModules(school.modules).tells(one.notice)
        }
        guard let today = news.map(\.notice.day).max() else { return }
        let children = Array(Set(news.map(\.notice.childID)))
        let grants = try Directory.grants(about: children, on: today, in: tx)
        let guardians = Dictionary(grouping: grants, by: \.childID)
        let withDevice = try AlertChannel.push.reached(Array(Set(grants.map(\.guardianID))), in: tx)
        let deeds: OwnDeeds = try OwnDeeds(among: news.map(\.notice), of: grants.map(\.guardianID), in: tx)
        var alerts: [Alert] = []
        for (notice, kind) in news {
            for grant in guardians[notice.childID] ?? [] where Sharing(guardianWith: grant.topics).alerts(notice) {
                let person = grant.guardianID
                for channel in AlertChannel.sending where channel != .push || withDevice.contains(person) {
                    let chosen: AlertKind = deeds.include(notice, of: person) ? .confirmations : kind
                    guard choices.isOn(chosen, by: channel, for: person, about: notice.childID), isNews(notice, person, channel) else {
                        continue
                    }
                    alerts.append(Alert(notice: notice, kind: kind, person: person, channel: channel))
                }
            }
        }
        guard !alerts.isEmpty else { return }
        let oldest = Dictionary(fresh.map { ($0.id, $0) }) { $1.version < $0.version ? $1 : $0 }
        try save(alerts, earlierMarks: oldest.compactMapValues(\.previousMark), at: now, in: tx)
        if alerts.contains(where: \.isAtOnce) { tx.afterCommit(SendPings.asked) }
    }

    /// A mark, an absence or a passage keeps its identifier when it is changed, or undone and given again. Unless it has been told, its
    /// alert then waits anew, also one that was dropped.
    private static func save(_ unsorted: [Alert], earlierMarks: [UUID: String], at now: Date, in tx: borrowing Transaction) throws {
        // In an order that is the same in every copy, so that copies never wait in a ring.
        let alerts = unsorted.sorted { ($0.notice.id, $0.person, $0.channel.rawValue) < ($1.notice.id, $1.person, $1.channel.rawValue) }
        let due = alerts.map { now.addingTimeInterval($0.wait) }
        let held = zip(alerts, due).map { alert, moment -> Date? in alert.isHeld ? moment : nil }
        try tx.executeLater(
            """
            insert into alert as known
                (notice_id, person_id, child_id, kind, happened_at, channel, due_at, notice_version, held_until, earlier_mark)
            select * from unnest(\(alerts.map(\.notice.id)), \(alerts.map(\.person)), \(alerts.map(\.notice.childID)),
                \(alerts.map(\.kind.rawValue)), \(alerts.map(\.notice.at)), \(alerts.map(\.channel.rawValue)), \(due),
                \(alerts.map(\.notice.version)), \(held), \(alerts.map { earlierMarks[$0.notice.id] }))
            on conflict (notice_id, person_id, channel) do update set state = 'waiting', ended_at = null, due_at = excluded.due_at,
                happened_at = excluded.happened_at, notice_version = excluded.notice_version, held_until = excluded.held_until
            where excluded.notice_version > known.notice_version and known.state <> 'told'
                and known.kind = any(\([AlertKind.marks.rawValue, AlertKind.absences.rawValue, AlertKind.passages.rawValue]))
            """)
    }
}

extension Notice {
    fileprivate var previousMark: String? { if case .mark(let mark) = facts { mark.previousValue } else { nil } }
}
