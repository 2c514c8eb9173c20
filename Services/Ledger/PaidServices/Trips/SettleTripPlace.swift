import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Charges or gives back the difference between what is owed for a place on a trip and what was paid.
///
/// The price is a paid service of one child, provided by the school that makes the trip. The service is closed from its
/// first moment and the subscription has its end, so nobody can join it, change its price or leave it.
struct SettleTripPlace {
    let id: UUID

    private var service: UUID { TripPlace.serviceID(of: id) }
    private var subscription: UUID { .derived(from: id, "ledger.subscription") }

    /// Nothing is charged for a trip that reaches its school's closing day, and the price of one that has not begun goes back.
    ///
    /// - Returns: false while Ledger does not know the account or the school, and while a closing holds back the price of a coming
    ///   trip, since the school may be reopened; `ChargeSubscriptions` tries again.
    @discardableResult
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        guard let child = try TripPlace.of(id, in: tx)?.child, try !tx.lock(accounts: [Account.id(of: child)]).isEmpty,
            var place = try TripPlace.of(id, in: tx), let account = try tx.account(of: child, at: now)
        else { return false }
        let dues: [ServiceDue] = try tx.serviceDues(.service(service, of: account.id))
        let paid: Money = dues.filter { $0.state == .paid }.map { $0.amount - $0.refunded }.total
        let school: SchoolRecord? = try Directory.school(place.schoolID, in: tx)
        let isClosed: Bool = place.owed > .zero && school?.isClosed(on: place.until) == true
        let isHeldBack: Bool = isClosed && place.from >= account.today
        if isClosed { place.owed = isHeldBack ? .zero : min(place.owed, paid) }
        if dues.isEmpty, place.owed > .zero {
            guard let school else { return false }
            try open(place, providedBy: school.name, account, in: tx, at: now)
        }
        try describe(place, today: account.today, in: tx)
        try giveBack(paid - place.owed, of: dues, place, in: tx, outbox, at: now)
        let missing: Money = try place.owed - paid - writtenOff(of: dues, in: tx)
        let waiting: ServiceDue? = dues.first { $0.state == .due }
        if waiting?.amount != missing {
            // What is owed never changes: another sum is owed in its place.
            if let waiting {
                try UnpaidDues.cancel(where: "id = \(waiting.id)", of: account.id, in: tx, outbox, at: now)
            }
            if missing > .zero { try charge(missing, number: dues.count + 1, place, account, in: tx, outbox, at: now) }
        }
        try tx.execute("update trip_place set is_settled = \(!isHeldBack) where id = \(id) and is_settled = \(isHeldBack)")
        try TripPlace.publishPayment(of: id, in: tx, outbox, at: now)
        return !isHeldBack
    }

    private func open(
        _ place: TripPlace, providedBy school: String, _ account: Account, in tx: borrowing Transaction, at now: Date
    ) throws {
        let provider: UUID = try tx.openProvider(school, of: account.schoolID, at: now)
        try tx.execute(
            """
            insert into paid_service (id, school_id, provider_id, title, about, rhythm, offered_from, offered_until,
                entered_by, entered_at, closed_by, closed_at, trip_place_id)
            values (\(service), \(account.schoolID), \(provider), \(place.title), '', 'once', \(place.from),
                \(place.until), \(place.leaderID), \(now), \(place.leaderID), \(now), \(id))
            on conflict (id) do nothing
            """)
        try tx.execute(
            """
            insert into subscription (id, service_id, account_id, school_id, starts_on, ends_on, subscribed_by,
                subscribed_at, ended_at)
            values (\(subscription), \(service), \(account.id), \(account.schoolID), \(place.from), \(place.until),
                \(place.leaderID), \(now), \(now))
            on conflict (id) do nothing
            """)
    }

    /// Gives the service the trip's title and days. It stands among the family's services while something is owed.
    private func describe(_ place: TripPlace, today: Day, in tx: borrowing Transaction) throws {
        let last: Day = place.owed > .zero ? place.until : min(place.from, today) - 1
        try tx.execute(
            """
            update paid_service set title = \(place.title), offered_from = \(place.from), offered_until = \(place.until)
            where id = \(service)
            """)
        try tx.execute(
            "update subscription set starts_on = \(place.from), ends_on = \(last) where id = \(subscription)")
    }

    private func writtenOff(of dues: [ServiceDue], in tx: borrowing Transaction) throws -> Money {
        try tx.rows(
            "select amount from service_due where id = any(\(dues.map(\.id))) and write_off_id is not null",
            as: Money.self
        ).total
    }

    private func giveBack(
        _ excess: Money, of dues: [ServiceDue], _ place: TripPlace, in tx: borrowing Transaction, _ outbox: Outbox,
        at now: Date
    ) throws {
        var left: Money = excess
        for due in dues where due.state == .paid {
            let part: Money = min(left, due.amount - due.refunded)
            let giveBack = GiveBackDue(due: due, amount: part, child: place.child, by: place.leaderID)
            guard let refund = try giveBack.run(in: tx, outbox, at: now) else { continue }
            try tx.execute("insert into trip_refund (id, place_id, amount) values (\(refund), \(id), \(part))")
            left = left - part
        }
    }

    private func charge(
        _ amount: Money, number: Int, _ place: TripPlace, _ account: Account, in tx: borrowing Transaction,
        _ outbox: Outbox, at now: Date
    ) throws {
        let period = "trip.\(number)"
        let due: UUID = .derived(from: subscription, "due.\(period)")
        try tx.execute(
            """
            insert into service_due (id, subscription_id, service_id, account_id, period, first_on, last_on, amount,
                what, made_at)
            values (\(due), \(subscription), \(service), \(account.id), \(period), \(place.from), \(place.until),
                \(amount), \(PaidService.words(place.title, on: place.from)), \(now))
            """)
        _ = try ChargeDue(due: due, by: nil, notesRefusal: false).run(in: tx, outbox, at: now)
    }
}
