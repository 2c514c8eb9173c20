import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A paid service of a school's catalogue as it stands on a day (ID-35).
struct PaidService: Equatable {
    let id: UUID
    let schoolID: UUID
    let providerID: UUID
    let provider: String
    let title: String
    let about: String
    let terms: ServiceTerms
    let places: Int?
    let audience: ServiceAudience
    let isClosed: Bool
    /// The price from a day on, in their order.
    let prices: [Price]
    /// How many seats are taken today.
    let subscribers: Int
    /// It is the parents' part of one child's contract (``ParentsPart``). Its prices are the sums of its months.
    var isOfContract = false
    /// It is the price of one child's place on a trip (``SettleTripPlace``). Its price is what is owed.
    var isOfTrip: Bool = false
    /// The school's calendar, for a monthly service.
    var calendar: SchoolDays = SchoolDays()
    /// The class of the pupil for whom periods are asked; nil asks for the whole school.
    var schoolClass: UUID?
    /// That pupil's first day away from the school; nil while he stays.
    var awayFrom: Day?
    /// The day from which the school or organisation that gives it is closed. Nothing is charged for that day or a later one.
    var closingDay: Day?

    struct Price: Equatable {
        let from: Day
        let price: Money
    }

    var rhythm: ServiceRhythm { terms.rhythm }

    var isInCatalogue: Bool { !isOfContract && !isOfTrip }

    /// The same as a condition on a service `s`.
    static let inCatalogue: SQL = "(s.contract_id is null and s.trip_place_id is null)"

    /// The `closingDay` of a service `s`.
    static let closingDay: SQL = Directory.closingDay(
        ofSchool: """
            coalesce((select organisation_id from funding where contract_id = s.contract_id),
                (select school_id from trip_place where id = s.trip_place_id), s.school_id)
            """)

    /// For how many days a leaver's seat waits for his order to be cancelled.
    static let daysSeatIsKept: Int = 7

    /// Returns the condition that a subscription `b` to a service `s` takes a seat on a day.
    ///
    /// A leaver's seat is kept for seven days from his first day away, or from a backdated order, whatever he has paid for.
    fileprivate static func takesSeat(on day: Day) -> SQL {
        let away: SQL = Departure.firstDay(of: "m.person_id", from: "s.school_id", today: "\(day)::date")
        let endedByOrder: SQL = "case when b.may_resume and b.ended_by_change is null then (b.ended_at at time zone m.time_zone)::date end"
        return """
            case when b.ends_on is null then true when b.ends_on < \(day) and not b.may_resume then false else (
                select case when coalesce(gone.since > \(day), true) then b.ends_on >= \(day)
                    else (b.ends_on >= \(day) or b.ended_by_change is null)
                        and greatest(gone.since, \(endedByOrder)) > \(day - daysSeatIsKept) end
                from meals_account m cross join lateral (select \(away) offset 0) gone (since) where m.id = b.account_id) end
            """
    }

    /// Returns the service with the periods of a pupil of a class, whose own holidays may make a month free.
    ///
    /// - Parameter awayFrom: his first day away from the school, before which his last month ends.
    func of(_ schoolClass: UUID?, awayFrom: Day?) -> PaidService {
        var service: PaidService = self
        service.schoolClass = schoolClass
        service.awayFrom = awayFrom
        return service
    }

    /// What a whole period costs that begins on a day.
    func price(on day: Day) -> Money? { prices.last { $0.from <= day }?.price ?? prices.first?.price }

    /// The price that comes after a day, if it is another one.
    func coming(after day: Day) -> Price? { prices.first { $0.from > day && $0.price != price(on: day) } }

    var placesLeft: Int? { places.map { max($0 - subscribers, 0) } }

    /// Whether somebody can still subscribe on a day, places aside.
    func isOffered(on day: Day) -> Bool {
        !isClosed && !isSchoolClosed(on: max(day, terms.from)) && (terms.until.map { day <= $0 } ?? true)
    }

    func isSchoolClosed(on day: Day) -> Bool { closingDay.map { $0 <= day } ?? false }

    /// Whether one payment buys all days up to a last one.
    var isPaidOnceForTerm: Bool { rhythm == .once && isInCatalogue && terms.until != nil }

    /// What is owed for the period that holds a day.
    func period(holding day: Day, startsOn: Day) -> ServicePeriod? {
        terms.period(holding: day, startsOn: startsOn, price: price(on:)).flatMap { rests(in: $0) ? nil : untilDeparture($0) }
    }

    /// The next period that is owed, within a year.
    func next(after day: Day, startsOn: Day) -> ServicePeriod? {
        var passed: Day = day
        for _ in 0...12 {
            guard let period = terms.next(after: passed, startsOn: startsOn, price: price(on:)) else { return nil }
            guard rests(in: period) else { return untilDeparture(period) }
            passed = period.last
        }
        return nil
    }

    /// Returns a month in which the pupil leaves or the school closes as its share of the days before, and nil for a period that begins
    /// when the school is closed. The closing cuts the term of a service that is paid once in the same way.
    private func untilDeparture(_ period: ServicePeriod) -> ServicePeriod? {
        guard !isSchoolClosed(on: period.first) else { return nil }
        if isPaidOnceForTerm, let closingDay, closingDay <= period.last {
            let share: Money = ServiceTerms.share(
                of: period.amount, days: period.first.days(until: closingDay), of: period.first.days(until: period.last) + 1)
            return ServicePeriod(key: period.key, first: period.first, last: closingDay - 1, amount: share)
        }
        let ends: [Day] = [awayFrom, closingDay].compactMap(\.self).filter { period.first < $0 && $0 <= period.last }
        guard rhythm == .month, isInCatalogue, let end = ends.min(), let whole = price(on: period.first) else { return period }
        let share: Money = ServiceTerms.share(of: whole, days: period.first.days(until: end), of: Month(of: period.first).length)
        return ServicePeriod(key: period.key, first: period.first, last: end - 1, amount: share)
    }

    private func rests(in period: ServicePeriod) -> Bool { !isOfContract && terms.rests(in: period, by: calendar, for: schoolClass) }

    /// What the statement says a period was: the books explain themselves, in the language of the school.
    func words(_ period: ServicePeriod) -> String {
        switch rhythm {
        case .once: title
        case .month: Self.words(title, inMonthOf: period.first)
        case .visit: Self.words(title, on: period.first)
        }
    }

    static func words(_ title: String, on day: Day) -> String {
        "\(title), \(day.day)\u{a0}\(Words.ofMonths[day.month - 1])"
    }

    static func words(_ title: String, inMonthOf day: Day) -> String { "\(title), \(Words.months[day.month - 1]) \(day.year)" }

    private enum Words {
        static let months = [
            "январь", "февраль", "март", "апрель", "май", "июнь", "июль", "август", "сентябрь", "октябрь", "ноябрь", "декабрь",
        ]
        static let ofMonths = [
            "января", "февраля", "марта", "апреля", "мая", "июня", "июля", "августа", "сентября", "октября", "ноября", "декабря",
        ]
    }
}

extension PaidService: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], schoolID: row["school_id"], providerID: row["provider_id"], provider: row["provider"], title: row["title"],
            about: row["about"],
            terms: ServiceTerms(
                rhythm: ServiceRhythm(rawValue: row["rhythm"]) ?? .once, from: row["offered_from"],
                until: row["offered_until"], holidaysPaidFrom: row["holidays_paid_from"]),
            places: row["places"], audience: ServiceAudience(grades: row["grades"], classes: row["classes"]), isClosed: row["is_closed"],
            prices: zip(row["price_days", as: [Day].self], row["prices", as: [Money].self]).map { PaidService.Price(from: $0, price: $1) },
            subscribers: row["subscribers"], isOfContract: row["is_of_contract"], isOfTrip: row["is_of_trip"],
            calendar: row["calendar", as: JSON<SchoolDaysChanged>?.self].map { SchoolDays($0.value) } ?? SchoolDays(),
            closingDay: row["closing_day"])
    }
}

/// A child's subscription to a service.
struct Subscription: Equatable {
    let id: UUID
    let serviceID: UUID
    let accountID: UUID
    let child: UUID
    let schoolID: UUID
    let startsOn: Day
    let endsOn: Day?
    let subscribedBy: UUID
    let endedBy: UUID?
    let changedAt: Date
    let version: Int64
    let accountNumber: String
    let pupilCode: String
    /// The last day of the rights of the guardian who subscribed; nil while they have no end.
    var giverUntil: Day?

    /// Whether the service is his on a day.
    func holds(on day: Day) -> Bool { startsOn <= day && (endsOn.map { day <= $0 } ?? true) }

    /// Returns its first day after the days that are paid or owed already.
    func firstDay(after covered: Day?) -> Day { covered.map { max($0 + 1, startsOn) } ?? startsOn }

    /// Whether it is his now or will be.
    func isAlive(on day: Day) -> Bool { endsOn.map { day <= $0 } ?? true }
}

extension Subscription: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], serviceID: row["service_id"], accountID: row["account_id"], child: row["person_id"], schoolID: row["school_id"],
            startsOn: row["starts_on"], endsOn: row["ends_on"], subscribedBy: row["subscribed_by"], endedBy: row["ended_by"],
            changedAt: row["changed_at"], version: row["version"], accountNumber: row["number"], pupilCode: row["pupil_code"],
            giverUntil: row["giver_until"])
    }
}

/// What is owed, or was, for a period of a child's service.
struct ServiceDue: Equatable {
    enum State: String, Encodable, Sendable {
        case due, paid, lapsed
    }

    let id: UUID
    let subscriptionID: UUID
    let serviceID: UUID
    let accountID: UUID
    let period: String
    let first: Day
    let last: Day
    let amount: Money
    let what: String
    let state: State
    let attempts: Int
    let chargeID: UUID?
    let madeAt: Date
    let endedAt: Date?
    /// Given back of it (AC-12).
    let refunded: Money
}

extension ServiceDue: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], subscriptionID: row["subscription_id"], serviceID: row["service_id"], accountID: row["account_id"],
            period: row["period"], first: row["first_on"], last: row["last_on"], amount: row["amount"], what: row["what"],
            state: ServiceDue.State(rawValue: row["state"]) ?? .lapsed, attempts: row["attempts"], chargeID: row["charge_id"],
            madeAt: row["made_at"], endedAt: row["ended_at"], refunded: row["refunded"])
    }
}

/// Which services to read. Only `family` finds those of contracts and trips.
enum ServiceKey {
    case schools([UUID])
    case one(UUID)
    /// All of these schools, and these of others.
    case family(schools: [UUID], and: [UUID])
}

/// Which subscriptions to read.
enum SubscriptionKey {
    case accounts([UUID])
    case service(UUID)
    case one(UUID)
    /// Those of a service in a class or of some children.
    case children([UUID], of: UUID)
    /// For republishing; without those of contracts and trips, which have events of their own.
    case page(KeysetPage)
}

/// Which dues to read.
enum DueKey {
    /// The latest of each account.
    case accounts([UUID])
    /// Those of a service whose first day is this one.
    case visits(of: UUID, on: Day)
    /// Those of a service for which the money is missing.
    case unpaid(UUID)
    /// Those of one child's service.
    case service(UUID, of: UUID)
}

extension Transaction {
    /// The services asked for, open ones first, by title.
    ///
    /// - Parameter day: decides who is subscribed.
    func paidServices(_ key: ServiceKey, on day: Day) throws -> [PaidService] {
        let condition: SQL =
            switch key {
            case .schools(let schools): "s.school_id = any(\(schools)) and \(PaidService.inCatalogue)"
            case .one(let id): "s.id = \(id) and \(PaidService.inCatalogue)"
            case .family(let schools, let others):
                "s.school_id = any(\(schools)) and \(PaidService.inCatalogue) or s.id = any(\(others))"
            }
        return try records(
            """
            select s.id, s.school_id, s.provider_id, p.name as provider, s.title, s.about, s.rhythm, s.offered_from, s.offered_until,
                s.places, s.grades, s.classes, s.closed_at is not null as is_closed, coalesce(w.days, '{}') as price_days,
                coalesce(w.prices, '{}') as prices, s.contract_id is not null as is_of_contract, s.holidays_paid_from,
                s.trip_place_id is not null as is_of_trip, \(PaidService.closingDay) as closing_day,
                case when s.rhythm = 'month' then \(Directory.calendar(ofSchool: "s.school_id")) end as calendar,
                (select count(*) from subscription b where b.service_id = s.id and \(PaidService.takesSeat(on: day))) as subscribers
            from paid_service s
            join provider p on p.account_id = s.provider_id
            left join lateral (
                select array_agg(l.starts_on order by l.starts_on) as days, array_agg(l.price order by l.starts_on) as prices
                from (
                    (select distinct on (starts_on) starts_on, price from service_price
                    where service_id = s.id order by starts_on, number desc)
                    union all
                    select first_on, parents * delivered / 100 from funding_month where contract_id = s.contract_id and delivered > 0
                    union all
                    select from_on, owed from trip_place where id = s.trip_place_id
                ) l
            ) w on true
            where \(condition)
            order by s.closed_at is not null, s.title, s.id limit 1000
            """, as: PaidService.self)
    }

    func paidService(_ id: UUID, on day: Day) throws -> PaidService? { try paidServices(.one(id), on: day).first }

    func subscriptions(_ key: SubscriptionKey) throws -> [Subscription] {
        let condition: SQL =
            switch key {
            case .accounts(let ids): "b.account_id = any(\(ids)) order by b.ends_on is not null, b.subscribed_at desc, b.id"
            case .service(let id): "b.service_id = \(id) order by b.ends_on is not null, m.number, b.subscribed_at desc"
            case .one(let id): "b.id = \(id)"
            case .children(let children, let service):
                "b.service_id = \(service) and m.person_id = any(\(children)) order by b.ends_on is not null, b.subscribed_at desc, b.id"
            case .page(let page):
                """
                \(page.condition(on: "b.id"))
                    and (select \(PaidService.inCatalogue) from paid_service s where s.id = b.service_id) order by b.id
                """
            }
        let most = if case .page(let page) = key { page.limit } else { 5_000 }
        return try records(
            """
            select b.id, b.service_id, b.account_id, m.person_id, b.school_id, b.starts_on, b.ends_on, b.subscribed_by, b.ended_by,
                coalesce(b.ended_at, greatest(b.subscribed_at, b.resumed_at)) as changed_at, b.version, m.number, m.pupil_code,
                (select min(e.until_on) from \(Directory.endsOfGuardianships) e
                where e.guardian_id = b.subscribed_by and e.child_id = m.person_id) as giver_until
            from subscription b join meals_account m on m.id = b.account_id
            where \(condition) limit \(most)
            """, as: Subscription.self)
    }

    private static let mostDues = 2_000

    /// What is and was owed, the newest first.
    func serviceDues(_ key: DueKey) throws -> [ServiceDue] {
        let condition: SQL =
            switch key {
            case .accounts(let ids):
                """
                d.id = any(array(
                    select latest.id from unnest(\(ids)) as asked (id) cross join lateral (
                        select id from service_due where account_id = asked.id order by made_at desc, id limit \(Self.mostDues)) latest))
                """
            case .visits(let service, let day): "d.service_id = \(service) and d.first_on = \(day)"
            case .unpaid(let id): "d.service_id = \(id) and d.state = 'due'"
            case .service(let id, let account): "d.account_id = \(account) and d.service_id = \(id)"
            }
        let most = if case .accounts(let ids) = key { ids.count * Self.mostDues } else { Self.mostDues }
        return try records(
            """
            select d.id, d.subscription_id, d.service_id, d.account_id, d.period, d.first_on, d.last_on, d.amount, d.what, d.state,
                d.attempts, d.charge_id, d.made_at, d.ended_at, coalesce(c.refunded, 0) as refunded
            from service_due d left join charge c on c.id = d.charge_id
            where \(condition)
            order by d.made_at desc, d.id limit \(most)
            """, as: ServiceDue.self)
    }

    /// All that a service was paid, less what was given back.
    func taken(by service: UUID) throws -> Money {
        try first(
            """
            select coalesce(sum(d.amount - coalesce(c.refunded, 0)), 0)::bigint
            from service_due d left join charge c on c.id = d.charge_id where d.service_id = \(service) and d.state = 'paid'
            """, as: Money.self) ?? .zero
    }

    /// The last day that is paid of a child's service; nil when no day from this one on is.
    func paidUntil(_ service: UUID, _ account: UUID, from day: Day) throws -> Day? {
        try first(
            """
            select max(last_on) from service_due
            where service_id = \(service) and account_id = \(account) and state = 'paid' and last_on >= \(day)
            """, as: Day?.self) ?? nil
    }

    /// The last day that is paid or owed of a child's monthly service in a month; nil when no day of that month is.
    func coveredUntil(_ service: UUID, _ account: UUID, in month: Month) throws -> Day? {
        try first(
            """
            select max(last_on) from service_due
            where service_id = \(service) and account_id = \(account) and state <> 'lapsed'
                and first_on >= \(month.first) and first_on < \(month.next.first)
            """, as: Day?.self) ?? nil
    }

    /// How a subscription stands, for those who are told.
    func subscriptionChanged(_ subscription: Subscription, on day: Day) throws -> SubscriptionChanged? {
        guard let service = try paidService(subscription.serviceID, on: day) else { return nil }
        return SubscriptionChanged(
            subscriptionID: subscription.id, version: subscription.version, personID: subscription.child, schoolID: subscription.schoolID,
            serviceID: service.id, title: service.title, rhythm: service.rhythm, price: service.price(on: day) ?? .zero,
            startsOn: subscription.startsOn, endsOn: subscription.endsOn,
            by: subscription.endsOn == nil ? subscription.subscribedBy : subscription.endedBy, at: subscription.changedAt,
            ended: !subscription.isAlive(on: day))
    }

    /// Returns one page of subscriptions for `republish`, each as it stands on its school's day.
    func subscriptionsTold(_ page: KeysetPage, at now: Date) throws -> [SubscriptionChanged] {
        try subscriptions(.page(page)).compactMap { subscription in
            try subscriptionChanged(subscription, on: Directory.zone(of: subscription.schoolID, in: self).day(of: now))
        }
    }
}
