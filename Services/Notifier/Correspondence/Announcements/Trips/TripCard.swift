import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a trip means for one child: its day and price, what has changed, and the balance afterwards (PO-1 to PO-3).
///
/// The home page, the trip's page, its e-mails and the digests all take their words from here.
struct TripCard: Sendable {
    /// The card in a reader's language, without the child's name.
    struct Text: Sendable, Equatable {
        /// «10 января, 9:00–14:00 · 450 ₽».
        let facts: String
        let changes: [String]
        let money: String?
        /// The address of the page of payment, where the money is short.
        let topUp: String?

        /// Returns the whole card as one paragraph, with a request for an answer after the day and the price.
        func detail(plea: String?) -> String {
            let lead: String = [facts, plea].compactMap(\.self).joined(separator: " · ")
            let sentences: [String] = changes + [money].compactMap(\.self)
            return sentences.isEmpty ? lead : "\(lead). \(sentences.joined(separator: " "))"
        }
    }

    /// A top-up is offered where the payment leaves money for fewer school days than this.
    private static let daysOfReserve: Int = 3

    let tripID: UUID
    let childID: UUID
    let isCancelled: Bool
    let isAnswered: Bool
    let goes: Bool
    /// What the family owes for the place in all.
    var owed: Money
    /// Whether the reader is asked for a consent, so that the card says what it would cost.
    var offersConsent: Bool
    private let plan: TripPlan
    /// The edits since the family last answered, and at least the latest one.
    let revision: TripRevision?
    private let paid: Money
    private let unpaid: Money
    private let returned: Money
    /// Nil while Ledger has told nothing of the account.
    private let free: Money?
    /// What else waits for money on the account.
    private let otherDues: Money
    /// How long the money lasts once the price and the other dues are paid.
    private var forecast: MoneyForecast?

    var day: Day { plan.from }
    var price: Money { plan.price }
    var address: String { AnnouncementKind.trip.address(of: tripID) }

    /// The balance once the trip is paid or refunded; negative where the money is short.
    private var balanceAfterwards: Money? { free.map { $0 + paid - cost } }
    private var cost: Money { offersConsent ? price : owed }
    private var leavesLittle: Bool { forecast.map { $0.schoolDays < Self.daysOfReserve } ?? false }

    /// Returns a card for every pair of a trip and a child, in one statement. The caller checks who may see which.
    static func all(
        of trips: [UUID], for children: [UUID], on today: Day, at now: Date, in tx: borrowing Transaction
    ) throws -> [TripCard] {
        guard !trips.isEmpty, !children.isEmpty else { return [] }
        let priced: [UUID: MoneyForecast.Diner] = tx.memory(MealHabits.Priced.self).diners[today] ?? [:]
        let unpriced: [UUID] = children.filter { priced[$0] == nil }
        let rows: [(card: TripCard, habits: JSON<MealHabits>?)] = try tx.records(
            """
            select t.announcement_id, child.id as child_id, \(TripPlan.columns), t.revisions, q.is_cancelled,
                q.closes_at > \(now) and not q.is_cancelled as is_open, coalesce(p.goes, false) as goes,
                case when q.is_cancelled then 0 else coalesce(p.owed_kopecks, 0) end as owed,
                coalesce(m.paid_kopecks, 0) as paid, coalesce(m.unpaid_kopecks, 0) as unpaid,
                coalesce(m.returned_kopecks, 0) as returned,
                (select balance_kopecks - held_kopecks from child_account where child_id = child.id) as free,
                p.id as place_id, coalesce((select dues from child_dues where child_id = child.id), '[]') as dues,
                case when child.id = any(\(unpriced)) then \(MealHabits.json(of: "child.id", upTo: today)) end as habits,
                exists (select from question_answered where announcement_id = t.announcement_id and child_id = child.id) as is_answered,
                (select max(answered_at) from trip_answer where trip_id = t.announcement_id and child_id = child.id) as answered_at
            from trip t join question q on q.announcement_id = t.announcement_id
            cross join unnest(\(children.withoutRepeats)::uuid[]) with ordinality as child (id, number)
            left join trip_place p on p.trip_id = t.announcement_id and p.child_id = child.id
            left join trip_payment m on m.place_id = p.id
            where t.announcement_id = any(\(trips)) order by t.begins_at, t.announcement_id, child.number
            """
        ) { row in try (TripCard(row: row, on: today), row["habits"]) }
        var cards: [TripCard] = []
        for (var card, habits) in rows {
            if let free = card.free, card.price > card.paid,
                let diner = try habits?.value.diner(on: today, in: tx) ?? priced[card.childID]
            {
                card.forecast = MoneyForecast(free: free + card.paid - card.price - card.otherDues, of: diner, today: today)
            }
            cards.append(card)
        }
        return cards
    }

    /// - Parameter mayAnswer: whoever answers is told the price, even if the account is closed to him (AC-06).
    func text(_ words: Words, seesMoney: Bool, mayAnswer: Bool = false) -> Text {
        let showsPrice: Bool = (seesMoney || mayAnswer) && !isCancelled
        let sum: String = price > .zero ? words.format.money(price) : words.tr("free of charge")
        let left: Money? = seesMoney && cost > paid ? balanceAfterwards.map { $0 - otherDues } : nil
        let shortBalance: Money? = left.flatMap { $0 < .zero || leavesLittle ? $0 : nil }
        let money: [String] = seesMoney ? [payment(words), balance(words)].compactMap(\.self) : []
        return Text(
            facts: plan.times.text(words.format) + (showsPrice ? " · \(sum)" : ""),
            changes: isCancelled ? [] : revision?.sentences(words, showsPrice: showsPrice) ?? [],
            money: money.isEmpty ? nil : money.joined(separator: " "),
            topUp: shortBalance.map { TopUpOffer(child: childID, free: $0, forecast: forecast).path })
    }

    /// Says what was charged or returned, or is about to be.
    private func payment(_ words: Words) -> String? {
        let format: Format = words.format
        if paid > owed { return words.tr("%@ will be refunded.", format.money(paid - owed)) }
        if paid < owed {
            return unpaid > .zero
                ? words.tr("%@ will be charged within five minutes of a top-up.", format.money(owed - paid))
                : words.tr("%@ will be charged to the account.", format.money(owed - paid))
        }
        let sentences: [String] = [
            paid > .zero ? words.tr("%@ is paid from the account.", format.money(paid)) : nil,
            returned > .zero ? words.tr("%@ was returned to the account.", format.money(returned)) : nil,
        ].compactMap(\.self)
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    /// Says what the account holds once the trip is paid or refunded, and before a payment what else needs that money.
    func balance(_ words: Words) -> String? {
        guard let remainder = remainder(words), let after = balanceAfterwards else { return nil }
        guard cost > paid else { return remainder }
        var sentences: [String] = [remainder]
        if otherDues > .zero {
            sentences.append(words.tr("Another %@ is due for other trips and services.", words.format.money(otherDues)))
        }
        if let forecast, leavesLittle, after >= otherDues {
            sentences.append(words.tr("That will not last: a day's meals usually cost %@.", words.format.money(forecast.dailyCost)))
        }
        return sentences.joined(separator: " ")
    }

    private func remainder(_ words: Words) -> String? {
        guard let after = balanceAfterwards, cost > .zero || paid > .zero || returned > .zero else { return nil }
        let sum: String = words.format.money(after)
        if cost > paid, after < .zero { return words.tr("The account is %@ short of the price.", words.format.money(-after)) }
        if cost > min(paid, owed) { return words.tr("After the payment, %@ will be left for meals and other costs.", sum) }
        return paid > owed ? words.tr("The balance will be %@.", sum) : words.tr("The account now holds %@.", sum)
    }
}

extension TripCard {
    private init(row: DatabaseRow, on today: Day) throws {
        let place: UUID? = try row["place_id"]
        let dues: [UnpaidDue] = try row["dues", as: JSON<[UnpaidDue]>.self].value
        let others: [UnpaidDue] = dues.filter { $0.isOwed(on: today) && (place == nil || $0.tripPlaceID != place) }
        let all: [TripRevision] = try row["revisions", as: JSON<[TripRevision]>.self].value
        let answeredAt: Date = try row["answered_at", as: Date?.self] ?? .distantPast
        let isAnswered: Bool = try row["is_answered"]
        try self.init(
            tripID: row["announcement_id"], childID: row["child_id"], isCancelled: row["is_cancelled"], isAnswered: isAnswered,
            goes: row["goes"], owed: row["owed"], offersConsent: row["is_open", as: Bool.self] && !isAnswered, plan: TripPlan(row: row),
            revision: TripRevision.summary(of: Array(all.suffix(max(1, all.count { $0.madeAt >= answeredAt })))),
            paid: row["paid"], unpaid: row["unpaid"],
            returned: row["returned"], free: row["free"], otherDues: others.map(\.amount).total)
    }
}
