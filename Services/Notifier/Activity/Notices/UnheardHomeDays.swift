import Foundation
import Kernel
import Postgres

/// The readers who get a change of days at home although no alert and no digest has told them of those days (HM-5).
struct UnheardHomeDays: Sendable {
    /// Days that have stood on the home page for this long count as known.
    static let unseen: TimeInterval = 86_400

    /// The readers by notice.
    private let unaware: [UUID: Set<UUID>]

    init(among notices: [Notice], readers: [(person: UUID, child: UUID)], in tx: borrowing Transaction) throws {
        let changes: [UUID] = notices.filter { !$0.isEnded && $0.homeDaysNews?.announcedAt != nil }.map(\.id)
        guard !changes.isEmpty else {
            unaware = [:]
            return
        }
        let people: [UUID] = readers.map { $0.person }
        let children: [UUID] = readers.map { $0.child }
        // A digest leaves out its last seconds but reads the present calendar, hence the minute.
        let rows: [(UUID, UUID)] = try tx.rows(
            """
            select n.id, r.person_id
            from notice n join unnest(\(people)::uuid[], \(children)::uuid[]) as r (person_id, child_id) on r.child_id = n.child_id,
                to_timestamp((n.facts #>> '{homeDays,announcedAt}')::float8) as announced_at
            where n.id = any(\(changes))
                and not exists (
                    select from notice e join alert a on a.notice_id = e.id and a.person_id = r.person_id and a.state = 'told'
                    where e.child_id = n.child_id and e.day between n.day - 2 and n.day and e.id <> n.id
                        and e.happened_at between announced_at and n.happened_at
                        and e.facts #>> '{homeDays,days,first}' <= n.facts #>> '{homeDays,days,last}'
                        and e.facts #>> '{homeDays,days,last}' >= n.facts #>> '{homeDays,days,first}')
                and not exists (
                    select from digest d
                    where d.person_id = r.person_id and d.state not in ('empty', 'refused')
                        and d.until > announced_at - interval '1 minute' and d.until < n.happened_at)
            """, as: UUID.self, UUID.self)
        unaware = rows.reduce(into: [:]) { $0[$1.0, default: []].insert($1.1) }
    }

    /// Returns a notice as a reader gets it. One who has not heard of the days gets those that remain as new, and nil if none do.
    func told(_ notice: Notice, to reader: UUID) -> Notice? {
        guard unaware[notice.id]?.contains(reader) == true, let news = notice.homeDaysNews else { return notice }
        guard news.change != .withdrawn, news.change != .left, news.days.last >= notice.day else { return nil }
        var told: Notice = notice
        told.facts = .homeDays(HomeDaysNews(change: .entered, days: news.days, isPressing: news.isPressing))
        return told
    }
}
