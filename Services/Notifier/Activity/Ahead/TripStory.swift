import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The present state of one child's part in a trip that his family has answered. Home, alerts and digests print its one sentence.
///
/// Only legal representatives are told it.
struct TripStory: Sendable, Codable, Equatable {
    /// A refusal that holds.
    private struct Refusal: Sendable, Codable, Equatable {
        /// Nil for one on paper.
        let parent: UUID?
    }

    let id: UUID
    let childID: UUID
    let title: String
    let day: Day
    private let isCancelled: Bool
    private let goes: Bool
    private let refusals: [Refusal]
    private let owed: Money
    private let paid: Money
    /// What waits for money on the account.
    private let unpaid: Money
    private let returned: Money
    /// The adults whose rights to the child end before the trip.
    private let closedTo: [UUID]
    /// When the family last answered, in seconds since 1970.
    private let answered: TimeInterval

    var isRefused: Bool { !isCancelled && !refusals.isEmpty }
    var answeredAt: Date { Date(timeIntervalSince1970: answered) }
    var address: String { Routes.address("/notifier/trips/{trip}", id) }

    func isOpen(to reader: UUID) -> Bool { !closedTo.contains(reader) }

    func isCharged(by notice: Notice) -> Bool {
        if case .service(.charged, let what) = notice.facts { notice.childID == childID && isNamed(in: what) } else { false }
    }

    func isRefunded(by notice: Notice) -> Bool {
        if case .service(.refunded, let what) = notice.facts { notice.childID == childID && isNamed(in: what) } else { false }
    }

    /// Whether a notice tells of the charge after a consent, or of the refund after a refusal.
    func followsAnswer(_ notice: Notice) -> Bool { isCharged(by: notice) || isRefused && isRefunded(by: notice) }

    /// Ledger names a trip's charge by the title, a comma and the day.
    private func isNamed(in charge: String) -> Bool { charge.hasPrefix(title + ", ") }

    /// The rows of `PublishedDays` that tell the stories of these children's trips which begin on a day or later.
    static func rows(of children: [UUID], from day: Day) -> SQL {
        """
        select 'story' as part, asked.child_id as owner, t.from_on as day, jsonb_build_object(
            'id', a.id, 'childID', asked.child_id, 'title', a.title, 'day', t.from_on, 'isCancelled', q.is_cancelled,
            'goes', coalesce(p.goes, false), 'owed', case when q.is_cancelled then 0 else coalesce(p.owed_kopecks, 0) end,
            'paid', coalesce(m.paid_kopecks, 0), 'unpaid', coalesce(m.unpaid_kopecks, 0), 'returned', coalesce(m.returned_kopecks, 0),
            'answered', extract(epoch from asked.answered_at),
            'closedTo', \(Outing.adults(of: "asked.child_id", leavingBefore: "t.from_on")),
            'refusals', array(
                select jsonb_build_object('parent', voice) from (
                    select distinct on (1) case when not w.is_on_paper then w.answered_by end as voice, w.is_yes from trip_answer w
                    where w.trip_id = a.id and w.child_id = asked.child_id and w.terms = t.terms and w.state = 'holds'
                    order by 1, w.id desc) as latest
                where not is_yes)) as body
        from (
            select trip_id, child_id, max(answered_at) as answered_at from trip_answer
            where child_id = any(\(children)) and state not in ('void', 'away') group by 1, 2) as asked
        join trip t on t.announcement_id = asked.trip_id join announcement a on a.id = asked.trip_id
        join question q on q.announcement_id = asked.trip_id
        left join trip_place p on p.trip_id = asked.trip_id and p.child_id = asked.child_id
        left join trip_payment m on m.place_id = p.id
        where t.from_on >= \(day) and a.withdrawn_at is null
        """
    }

    /// Returns the stories of these children's trips which begin on a day or later.
    static func all(of children: [UUID], from day: Day, in tx: borrowing Transaction) throws -> [TripStory] {
        guard !children.isEmpty else { return [] }
        return try tx.rows("select body from (\(rows(of: children, from: day))) as story order by day", as: JSON<TripStory>.self).map(
            \.value)
    }

    /// Returns the stories to which charges and refunds among these notices may belong. Without any it reads nothing.
    static func all(behind notices: [Notice], in tx: borrowing Transaction) throws -> [TripStory] {
        let moves: [Notice] = notices.filter { notice in
            switch notice.facts {
            case .service(.charged, _), .service(.refunded, _): true
            default: false
            }
        }
        guard let first = moves.map(\.day).min() else { return [] }
        return try all(of: moves.map(\.childID).withoutRepeats, from: first, in: tx)
    }

    /// Returns the sentence that follows the child's name: «не едет («Планетарий», 10 января): вы отказались; 450 ₽ вернули на счёт».
    func sentence(for reader: UUID, seesMoney: Bool, _ words: Words) -> String {
        let name: String = title.replacing("«", with: "„").replacing("»", with: "“")
        let trip: String = words.tr("on the trip «%@» on %@", name, words.format.date(day))
        let state: String =
            if isCancelled {
                words.tr("is not going %@: the trip is called off", trip)
            } else if refusals.contains(Refusal(parent: reader)) {
                words.tr("is not going %@: you declined", trip)
            } else if refusals.contains(where: { $0.parent != nil }) {
                words.tr("is not going %@: the other parent declined", trip)
            } else if isRefused {
                words.tr("is not going %@: the school has a signed refusal", trip)
            } else {
                goes ? words.tr("is going %@", trip) : words.tr("is not going yet %@: the school has no valid consent", trip)
            }
        return [state, seesMoney ? money(words) : nil].compactMap(\.self).joined(separator: "; ")
    }

    private func money(_ words: Words) -> String? {
        let format: Format = words.format
        if paid > owed { return words.tr("%@ will go back to the account", format.money(paid - owed)) }
        if paid < owed {
            let rest: String = format.money(owed - paid)
            return unpaid > .zero ? words.tr("%@ is not paid yet", rest) : words.tr("%@ will be charged", rest)
        }
        if paid == .zero { return returned > .zero ? words.tr("%@ went back to the account", format.money(returned)) : nil }
        return goes ? words.tr("%@ is paid", format.money(paid)) : words.tr("%@ is not refunded after the deadline", format.money(paid))
    }
}

extension TripStory {
    /// A story in one reader's words.
    struct Told: Sendable {
        let story: TripStory
        let sentence: String
        /// Whether it is told even without a charge or a refund, because the family has answered since the reader last heard.
        var isAnsweredAnew: Bool = false
    }
}

extension [TripStory] {
    /// Words the stories that a legal representative may read.
    ///
    /// - Parameter since: up to when his digests have told; nil outside a digest.
    func told(to reader: UUID, seesMoney: Bool, since: Date? = nil, _ words: Words) -> [TripStory.Told] {
        filter { $0.isOpen(to: reader) }.map { story in
            TripStory.Told(
                story: story, sentence: story.sentence(for: reader, seesMoney: seesMoney, words),
                isAnsweredAnew: story.answeredAt > since ?? .distantFuture)
        }
    }
}

extension Notice {
    /// Whether it only confirms what the family has done. A daily digest sums it up, but is not sent for it.
    func isConfirmation(beside trips: [TripStory]) -> Bool {
        switch facts {
        case .topUp, .mealsCancelled, .movement(.familyTransfer, _, _, _): !isEnded
        default: trips.contains { $0.followsAnswer(self) }
        }
    }
}
