import Directory
import Events
import Foundation
import Kernel
import Messaging
import Metrics
import Postgres
import Service

/// Charges every subscription for the period that runs, and ends what is over (ID-35).
///
/// Looks a few times an hour, so that a month begins soon after half past midnight wherever the school is, and money that has come is found
/// soon. Copies may look at once and be killed anywhere: a period of a child's service is owed once and paid once, by the row of the
/// account and unique keys. A month in which nobody looked is not charged afterwards.
struct ChargeSubscriptions: ScheduledJob {
    static let name = "paid services"
    let context: JobContext
    var pause = Duration.seconds(300)

    func round(at now: Date) async throws -> Int { try await Self.bringUpToDate(database, outbox, at: now) }

    /// Everything that is due at a moment, each in a transaction of its own.
    ///
    /// - Returns: how much changed.
    static func bringUpToDate(_ database: Database, _ outbox: Outbox, at now: Date) async throws -> Int {
        let resting: [UUID] = try await database.read { try $0.schoolsOnHoliday(at: now) }
        return try await Round.run(in: database) { round in
            for step in Step.allCases {
                var last: UUID?
                while true {
                    let page = try await database.read { [last] in
                        try $0.serviceWork(step, after: last, resting: resting, at: now)
                    }
                    guard let end = page.last else { break }
                    last = end.id
                    // One name through all steps: a subscription that could not be ended is not charged.
                    try await round.each("subscription", of: page, id: \.subscription) { work in
                        try await database.transaction { try $0.take(step, work.id, outbox, at: now) } ? 1 : 0
                    }
                }
            }
        }
    }

    enum Step: CaseIterable {
        /// Unpaid when the period was over.
        case lapse
        /// The pupil's leaving, or the end of the subscriber's rights, was taken back.
        case resume
        /// The pupil has left, the subscriber has lost his rights, the service is over.
        case end
        /// The school is open on days whose price went back because of its closing.
        case reopen
        /// An unpaid month reaches beyond the last day of the pupil, the service or the school.
        case shorten
        /// A period has begun.
        case begin
        /// A place on a trip waited for its account, what was unpaid of it has been written off, or its school closes before its end.
        case trip
        /// The money has come.
        case retry
        /// A paid month or term reaches the school's closing day.
        case giveBack
    }
}

/// The condition that the pupil's stay or the giver's rights no longer hold for a subscription `u` to a service `s`.
private func hasLapsed(at now: Date) -> SQL {
    let giverHasRights = Directory.giverHasRights("u.subscribed_by", about: "m.person_id", on: "(\(now) at time zone m.time_zone)::date")
    return "(not m.is_open or m.school_id <> s.school_id or not \(giverHasRights))"
}

/// Running subscriptions `u` that are over, with their accounts `m`.
private func subscriptionsOver(at now: Date) -> SQL {
    """
    subscription u join paid_service s on s.id = u.service_id
    join school_books b on b.school_id = s.school_id join meals_account m on m.id = u.account_id
    where u.ends_on is null and (\(hasLapsed(at: now)) or s.closed_at is not null
        or s.offered_until < (\(now) at time zone b.time_zone)::date
        or s.rhythm = 'once' and exists (
            select from service_due d where d.subscription_id = u.id
                and (d.state = 'lapsed' and d.made_at >= coalesce(u.resumed_at, '-infinity')
                    or d.last_on < (\(now) at time zone b.time_zone)::date)))
    """
}

extension Transaction {
    /// Returns the schools with monthly services whose present month has no school day.
    fileprivate func schoolsOnHoliday(at now: Date) throws -> [UUID] {
        try rows(
            """
            select b.school_id, (\(now) at time zone b.time_zone)::date as today from school_books b
            where exists (select from paid_service s where s.school_id = b.school_id and s.rhythm = 'month')
            """, as: UUID.self, Day.self
        ).compactMap { school, today in
            // A calendar that cannot be read fails its own school's subscriptions, and no other's.
            (try? Directory.schoolDays(of: school, in: self))?.teaches(in: Month(of: today)) == false ? school : nil
        }
    }

    /// What a step has to look at, in the order of ids.
    ///
    /// - Parameter resting: the schools whose month has no school day.
    fileprivate func serviceWork(
        _ step: ChargeSubscriptions.Step, after last: UUID?, resting: [UUID], at now: Date
    ) throws -> [(id: UUID, subscription: UUID)] {
        let work: SQL =
            switch step {
            case .lapse:
                """
                select d.id, coalesce(d.subscription_id, d.id) from service_due d join paid_service s on s.id = d.service_id
                join school_books b on b.school_id = s.school_id
                where d.state = 'due' and \(PaidService.inCatalogue)
                    and d.last_on < (\(now) at time zone b.time_zone)::date
                    and (\(last)::uuid is null or d.id > \(last)) order by d.id limit 200
                """
            case .resume:
                "select u.id, u.id from \(ResumeSubscription.due(at: now)) and (\(last)::uuid is null or u.id > \(last)) order by u.id limit 200"
            case .end:
                "select u.id, u.id from \(subscriptionsOver(at: now)) and (\(last)::uuid is null or u.id > \(last)) order by u.id limit 200"
            case .reopen:
                """
                select r.id, u.id from \(ClosedDays.reopened(at: now))
                    and (\(last)::uuid is null or r.id > \(last)) order by r.id limit 200
                """
            case .giveBack:
                """
                select d.id, d.subscription_id from \(ClosedDays.paid)
                    and (\(last)::uuid is null or d.id > \(last)) order by d.id limit 200
                """
            case .shorten:
                """
                select d.id, d.subscription_id from \(ShortenDue.overlong(at: now))
                    and (\(last)::uuid is null or d.id > \(last)) order by d.id limit 200
                """
            // Orders take effect at midnight: the first half hour lets a leaver's account close before his month begins.
            case .begin:
                """
                select u.id, u.id from subscription u join paid_service s on s.id = u.service_id
                join school_books b on b.school_id = s.school_id
                cross join lateral (select (\(now) at time zone b.time_zone)::date as day) today
                where u.ends_on is null and s.rhythm <> 'visit' and u.starts_on <= today.day and not exists (
                        select from service_due d
                        where d.service_id = u.service_id and d.account_id = u.account_id and d.state <> 'lapsed'
                            and case s.rhythm when 'month' then left(d.period, 7) = to_char(today.day, 'YYYY-MM') and d.last_on >= today.day
                                else d.period = 'once' end)
                    and (\(now) at time zone b.time_zone)::time >= '00:30' and not \(Self.waitsForYearChange)
                    and (s.rhythm <> 'month' or s.school_id <> all(\(resting)) or s.holidays_paid_from <= today.day)
                    and not \(ResumeSubscription.isInGrace(at: now)) and not \(Directory.isClosed(school: "s.school_id", at: "\(now)"))
                    and (\(last)::uuid is null or u.id > \(last)) order by u.id limit 200
                """
            case .trip:
                """
                select p.id, p.id from trip_place p join meals_account m on m.person_id = p.person_id
                where (not p.is_settled or p.unpaid > 0) and not (p.is_settled and exists (
                        select from service_due d join paid_service s on s.id = d.service_id
                        where d.account_id = m.id and d.state = 'due' and s.trip_place_id = p.id))
                    and (\(last)::uuid is null or p.id > \(last))
                union
                select p.id, p.id from trip_place p join meals_account m on m.person_id = p.person_id
                where p.from_on >= \(SchoolZone.moscow.day(of: now) - 1) and p.from_on >= (\(now) at time zone m.time_zone)::date
                    and p.paid + p.unpaid > 0 and \(Directory.closingDay(ofSchool: "p.school_id")) <= p.until_on
                    and (\(last)::uuid is null or p.id > \(last))
                order by 1 limit 200
                """
            case .retry:
                """
                select d.id, coalesce(d.subscription_id, d.id) from service_due d join paid_service s on s.id = d.service_id
                join meals_account m on m.id = d.account_id
                where d.state = 'due' and s.rhythm <> 'visit' and (m.balance - m.held >= d.amount or d.attempts = 0)
                    and (\(last)::uuid is null or d.id > \(last)) order by d.id limit 200
                """
            }
        return try rows(work, as: UUID.self, UUID.self).map { id, subscription in (id: id, subscription: subscription) }
    }

    /// - Returns: whether anything changed.
    fileprivate func take(_ step: ChargeSubscriptions.Step, _ id: UUID, _ outbox: Outbox, at now: Date) throws -> Bool {
        switch step {
        case .lapse:
            return try ChargeDue(due: id, by: nil, notesRefusal: false).run(in: self, outbox, at: now) == .lapsed
        case .resume:
            return try ResumeSubscription(id: id).run(in: self, outbox, at: now)
        case .end:
            guard let subscription = try subscriptions(.one(id)).first else { return false }
            _ = try lock(accounts: [subscription.accountID])
            let over: SQL = "select \(hasLapsed(at: now)) from \(subscriptionsOver(at: now)) and u.id = \(id)"
            guard let mayResume = try first(over, as: Bool.self) else { return false }
            return try EndSubscription(id: id, child: subscription.child, by: nil, mayResume: mayResume).run(in: self, outbox, at: now)
        case .reopen:
            return try ClosedDays.oweAgain(id, in: self, outbox, at: now)
        case .giveBack:
            return try ClosedDays.giveBack(of: id, in: self, outbox, at: now)
        case .shorten:
            return try ShortenDue(due: id).run(in: self, outbox, at: now)
        case .begin:
            guard let child = try subscriptions(.one(id)).first?.child else { return false }
            _ = try lock(accounts: [Account.id(of: child)])
            // What was read before the lock may be over by now.
            guard let subscription = try subscriptions(.one(id)).first, subscription.endsOn == nil,
                let account = try account(of: child, at: now), account.isOpen,
                let service = try paidService(subscription.serviceID, on: account.today), !service.isClosed,
                service.schoolID == account.schoolID, account.today <= subscription.giverUntil ?? account.today
            else { return false }
            let away: Day? = try Departure.firstDay(of: account, from: service.schoolID, in: self)
            let own: PaidService = try service.of(Directory.child(child, in: self)?.classID, awayFrom: away)
            let covered: Day? = service.rhythm == .month ? try coveredUntil(service.id, account.id, in: Month(of: account.today)) : nil
            guard away.map({ account.today < $0 }) ?? true,
                let period = own.period(holding: account.today, startsOn: subscription.firstDay(after: covered)),
                let due = try owe(period, of: own, by: subscription, at: now)
            else { return false }
            return try ChargeDue(due: due, by: nil, notesRefusal: false).run(in: self, outbox, at: now) == .paid
        case .trip:
            return try SettleTripPlace(id: id).run(in: self, outbox, at: now)
        case .retry:
            return try ChargeDue(due: id, by: nil, notesRefusal: false).run(in: self, outbox, at: now) == .paid
        }
    }

    /// For a statement with a service `s` and its school's `today.day`: whether no month begins yet, because a change of year may still
    /// make its subscribers leavers. That is so on the change's day and the two after it, and in the first week of September.
    private static let waitsForYearChange: SQL = """
        exists (
            select from year_change y
            where y.school_id = s.school_id and y.is_pending
                and (today.day - y.day between 0 and 2 or today.day - make_date(y.year + 1, 9, 1) between 0 and 6))
        """
}
