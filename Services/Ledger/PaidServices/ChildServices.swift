import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Everything about a child's paid services that a page of his needs.
struct ServicesReading: Sendable {
    let account: Account
    /// All of his school, what he had elsewhere, the parents' parts of his contracts, and his trips.
    let services: [PaidService]
    let subscriptions: [Subscription]
    let dues: [ServiceDue]
    /// The ids of those that are offered to him by grade and class.
    let offered: Set<UUID>
    /// What orders and a scheduled change of year will end.
    let comingEnd: ComingEnd
    /// The last days at former schools where there were subscriptions.
    let formerStays: [Departure.Stay: Day]

    /// Returns his last day at the school of a catalogue's service, which may have passed; nil while he stays.
    func lastDay(at service: PaidService) -> Day? {
        guard service.isInCatalogue else { return nil }
        if service.schoolID == account.schoolID { return comingEnd.awayFrom.map { $0 - 1 } }
        return formerStays[Departure.Stay(child: account.personID, school: service.schoolID)]
    }

    /// Whether he is at a service's school on a day that is today or later.
    func attends(_ service: PaidService, on day: Day) -> Bool {
        account.isOpen && account.schoolID == service.schoolID && comingEnd.awayFrom.map { day < $0 } ?? true
    }

    /// Whether he is a pupil of any school on a day that is today or later, as a contract requires.
    func isPupil(on day: Day) -> Bool { account.isOpen && comingEnd.goneFrom.map { day < $0 } ?? true }

    func service(_ id: UUID) -> PaidService? { services.first { $0.id == id } }

    /// The subscription that counts: the one that runs, else the latest.
    func subscription(to service: UUID) -> Subscription? {
        let own = subscriptions.filter { $0.serviceID == service }
        return own.first { $0.isAlive(on: account.today) } ?? own.first
    }

    /// The last day that is paid from today on.
    func paidUntil(_ service: UUID) -> Day? {
        dues.filter { $0.serviceID == service && $0.state == .paid && $0.last >= account.today }.map(\.last).max()
    }

    /// Whether he can be subscribed now, but for places and money.
    func isOpen(_ service: PaidService) -> Bool {
        attends(service, on: max(account.today, service.terms.from)) && service.isOffered(on: account.today)
            && offered.contains(service.id)
            && subscription(to: service.id).map { $0.endsOn != nil } ?? true
            && !(service.rhythm == .once && paidUntil(service.id) != nil)
    }
}

extension Transaction {
    /// What a page of a child's services reads; nil when he has no account.
    func servicesReading(of child: UUID, at now: Date) throws -> ServicesReading? {
        try servicesReadings(of: [child], at: now).first
    }

    /// The same for several children, in their order and in as many statements; without those who have no account.
    func servicesReadings(of children: [UUID], at now: Date) throws -> [ServicesReading] {
        let found = try accounts(.children(children), at: now)
        let accounts = children.compactMap { child in found.first { $0.personID == child } }
        guard !accounts.isEmpty else { return [] }
        let subscriptions = try subscriptions(.accounts(accounts.map(\.id)))
        let dues = try serviceDues(.accounts(accounts.map(\.id)))
        let pupils = try Directory.children(children, in: self)
        let ends: [UUID: ComingEnd] = try ComingEnd.of(accounts, in: self)
        let former: [Departure.Stay] = accounts.flatMap { account in
            subscriptions.filter { $0.accountID == account.id && $0.schoolID != account.schoolID }
                .map { Departure.Stay(child: $0.child, school: $0.schoolID) }
        }
        let formerStays: [Departure.Stay: Day] = try Departure.lastDays(of: Set(former), at: now, in: self)
        // Two days only where the children's schools stand on both sides of midnight.
        var services: [Day: [PaidService]] = [:]
        for day in Set(accounts.map(\.today)) {
            services[day] = try paidServices(.family(schools: accounts.map(\.schoolID), and: subscriptions.map(\.serviceID)), on: day)
        }
        return accounts.map { account in
            let (all, own) = (services[account.today] ?? [], subscriptions.filter { $0.accountID == account.id })
            let ofSchool = all.filter { $0.schoolID == account.schoolID && $0.isInCatalogue }
            let elsewhere = all.filter { service in
                (service.schoolID != account.schoolID || !service.isInCatalogue) && own.contains { $0.serviceID == service.id }
            }
            let pupil = pupils.first { $0.id == account.personID }
            let offered = ofSchool.filter { $0.audience.includes(grade: pupil?.className?.grade, classID: pupil?.classID) }
            let end: ComingEnd = ends[account.personID] ?? ComingEnd()
            return ServicesReading(
                account: account, services: (ofSchool + elsewhere).map { $0.of(pupil?.classID, awayFrom: end.awayFrom) },
                subscriptions: own, dues: dues.filter { $0.accountID == account.id },
                offered: Set(offered.map(\.id)), comingEnd: end, formerStays: formerStays)
        }
    }
}

/// A paid service in the reader's words, for one child.
struct ServiceShown: Encodable, Sendable, Equatable {
    let id: UUID
    let title: String
    let about: String?
    let provider: String
    let rhythm: String
    let price: Money
    let priceText: String
    /// «since 2 September», «until 31 May».
    let term: String
    let places: String?
    /// How the child's subscription stands, and what comes next; nil for what is offered.
    let state: String?
    let next: String?
    /// Something is owed and the money is missing.
    let isWaiting: Bool
    let path: String
}

extension ServiceShown {
    init(_ service: PaidService, _ reading: ServicesReading, for visit: Visit) {
        guard !service.isOfContract else {
            self.init(ofContract: service, reading, for: visit)
            return
        }
        guard !service.isOfTrip else {
            self.init(ofTrip: service, reading, for: visit)
            return
        }
        let today = reading.account.today
        let subscription = reading.subscription(to: service.id)
        let alive = subscription.flatMap { $0.isAlive(on: today) ? $0 : nil }
        let owed = reading.dues.first { $0.serviceID == service.id && $0.state == .due }
        self.init(
            id: service.id, title: service.title, about: service.about.isEmpty ? nil : service.about, provider: service.provider,
            rhythm: service.rhythm.rawValue, price: service.price(on: today) ?? .zero,
            priceText: visit.words(service.price(on: max(today, service.terms.from)) ?? .zero, service.rhythm),
            term: visit.term(of: service, reading),
            places: service.placesLeft.map { $0 == 0 ? visit.tr("no places left") : visit.trn($0, "one place left", "%d places left") },
            state: alive.map { visit.state(of: $0, service, owed, reading) },
            next: alive.flatMap { visit.next(of: $0, service, owed, reading) }, isWaiting: owed != nil,
            path: Routes.address("/ledger/children/{child}/services/{service}", reading.account.personID, service.id))
    }
}

extension Visit {
    func words(_ price: Money, _ rhythm: ServiceRhythm) -> String {
        switch rhythm {
        case .once: tr("%@ once", money(price))
        case .month: tr("%@ a month", money(price))
        case .visit: tr("%@ a lesson", money(price))
        }
    }

    /// From when and until when a service is there.
    func term(_ terms: ServiceTerms, today: Day) -> String {
        let until = terms.until.map { date($0) }
        if terms.from > today {
            return until.map { tr("from %@ to %@", date(terms.from), $0) } ?? tr("from %@ on", date(terms.from))
        }
        return until.map { tr("until %@", $0) } ?? tr("open-ended")
    }

    /// Returns a service's term for one pupil, which his departure may shorten.
    fileprivate func term(of service: PaidService, _ reading: ServicesReading) -> String {
        let (terms, today): (ServiceTerms, Day) = (service.terms, reading.account.today)
        guard let last = reading.lastDay(at: service), terms.from <= last, terms.until.map({ last < $0 }) ?? true else {
            return term(terms, today: today)
        }
        let days: String = terms.from > today ? tr("from %@ to %@", date(terms.from), date(last)) : tr("until %@", date(last))
        return tr("%@ (the pupil's last day at the school)", days)
    }

    /// Says that a subscription ends, or has ended, on the pupil's last day at the school.
    func endByLeaving(on last: Day, today: Day) -> String {
        last < today
            ? tr("It ended with the pupil's leaving the school: the last day was %@.", date(last))
            : tr("It ends with the pupil's leaving the school: the last day is %@. Nothing more is charged.", date(last))
    }

    func nothingCharged(fromClosing day: Day) -> String {
        tr("Nothing is charged for %@, the school's closing day, or for later days.", date(day))
    }

    func refunded(fromClosing day: Day) -> String {
        nothingCharged(fromClosing: day) + " " + tr("What was paid for those days goes back to the account.")
    }

    func state(of subscription: Subscription, _ service: PaidService, _ owed: ServiceDue?, _ reading: ServicesReading) -> String {
        let today = reading.account.today
        if let owed, service.rhythm != .visit {
            return tr("not paid: %@, there is not enough money", money(owed.amount))
        }
        let lessons: Money = reading.dues.filter { $0.serviceID == service.id && $0.state == .due && $0.last >= today }.map(\.amount).total
        if lessons > .zero { return tr("Waiting to be paid: %@", money(lessons)) }
        guard reading.attends(service, on: today) else { return tr("the pupil has left the school") }
        if let end = subscription.endsOn {
            let last: Day = reading.comingEnd.awayFrom.map { min($0 - 1, end) } ?? end
            return service.rhythm == .once ? tr("paid") : tr("ends on %@, nothing more is charged", date(last))
        }
        if service.isSchoolClosed(on: max(today, subscription.startsOn)) { return tr("paused by the school's closing") }
        if subscription.startsOn > today { return tr("begins on %@", date(subscription.startsOn)) }
        let isRefunded: Bool = reading.dues.filter { $0.serviceID == service.id && $0.state == .paid && $0.last >= today }
            .allSatisfy { $0.refunded >= $0.amount }
        if let charged = reading.paidUntil(service.id), service.rhythm != .visit, !isRefunded {
            let paid: Day = min(charged, service.closingDay.map { $0 - 1 } ?? charged)
            guard service.rhythm == .month else { return tr("paid") }
            guard let last = reading.lastDay(at: service), last < paid else { return tr("paid until %@", date(paid)) }
            return UnusedDays.all(of: service, reading).isEmpty
                ? tr("paid until %@", date(last)) : tr("paid until %@, but ends on %@", date(paid), date(last))
        }
        guard let last = reading.lastDay(at: service) else { return tr("subscribed") }
        return tr("subscribed until %@", date(min(last, service.terms.until ?? last)))
    }

    /// What is charged next, and when.
    func next(of subscription: Subscription, _ service: PaidService, _ owed: ServiceDue?, _ reading: ServicesReading) -> String? {
        let today = reading.account.today
        if subscription.endsOn == nil, let lapse = lapse(of: subscription, service, by: today, reading) { return lapse }
        if let owed, service.rhythm != .visit {
            let last: Day = [owed.last, reading.comingEnd.awayFrom.map { $0 - 1 }, subscription.giverUntil].compactMap(\.self).min() ?? today
            return tr("It is charged as soon as the money is there, until %@; after that nothing is owed.", date(last))
        }
        guard subscription.endsOn == nil else { return nil }
        let isPaidAhead: Bool = service.rhythm == .month || service.isPaidOnceForTerm
        let closing: String? = service.closingDay.map { isPaidAhead ? refunded(fromClosing: $0) : nothingCharged(fromClosing: $0) }
        if service.isSchoolClosed(on: today) { return closing }
        if service.rhythm == .visit { return tr("Charged when the teacher notes a lesson.") }
        // A month is charged some time after it has begun, and waits for a change of year.
        let isBegun: Bool = reading.dues.contains { $0.serviceID == service.id && $0.last >= today }
        let isAwaited: Bool = service.rhythm == .month && !isBegun && service.isOffered(on: today)
        let covered: Day? = reading.dues.filter { $0.serviceID == service.id && $0.state != .lapsed }.map(\.last).max()
        let from: Day = subscription.firstDay(after: covered)
        let running: ServicePeriod? = isAwaited ? service.period(holding: today, startsOn: from) : nil
        // The month may have been charged only up to a departure.
        let hasRest: Bool = service.rhythm == .month && from > today && from < Month(of: today).next.first
        let rest: ServicePeriod? = hasRest ? service.period(holding: from, startsOn: from) : nil
        guard let period = running ?? rest ?? service.next(after: today, startsOn: subscription.startsOn) else { return closing }
        if reading.comingEnd.changeEnds(service, by: period.first) {
            return tr("It ends with the change of year; nothing more is charged.")
        }
        if let lapse = lapse(of: subscription, service, by: period.first, reading) { return lapse }
        guard running == nil else { return tr("%@ for this month will be charged soon", money(period.amount)) }
        return tr("%@ is charged on %@", money(period.amount), date(period.first))
    }

    /// Says that the pupil's stay or the subscriber's rights have ended by a day; nil while both hold.
    private func lapse(of subscription: Subscription, _ service: PaidService, by day: Day, _ reading: ServicesReading) -> String? {
        guard reading.attends(service, on: day) else {
            return reading.comingEnd.changeEnds(service, by: day)
                ? tr("It ends with the change of year; nothing more is charged.")
                : reading.lastDay(at: service).map { endByLeaving(on: $0, today: reading.account.today) }
                    ?? tr("It ends with the pupil's leaving the school; nothing more is charged.")
        }
        guard let last = subscription.giverUntil, last < day else { return nil }
        return tr("It ends with the access of the adult who subscribed; nothing more is charged.")
    }
}

/// One child of the family with what he is subscribed to and what is offered to him.
struct ChildServices: Encodable, Sendable, Equatable {
    let child: UUID
    let title: String
    let accent: String
    let accountNumberText: String
    let balanceText: String
    let path: String
    let statementPath: String
    let subscribed: [ServiceShown]
    let offers: [ServiceShown]
    /// Whose account it is; nil where `title` is only the number.
    let holder: String?
}

extension ChildServices {
    init(_ reading: ServicesReading, for visit: Visit) {
        let account = reading.account
        let alive = Set(reading.subscriptions.filter { $0.isAlive(on: account.today) }.map(\.serviceID))
        let unpaid = Set(reading.dues.filter { $0.state == .due }.map(\.serviceID))
        let subscribed = reading.services.filter { alive.contains($0.id) || !$0.isInCatalogue && unpaid.contains($0.id) }
        let offers = reading.services.filter { !alive.contains($0.id) && reading.isOpen($0) }
        let claim = visit.viewer.claim(about: account.personID)
        self.init(
            child: account.personID, title: visit.childName(account), accent: claim?.accent.rawValue ?? "sea",
            accountNumberText: account.number.spacedNumber, balanceText: visit.money(account.balance),
            path: Routes.address("/ledger/children/{child}/services", account.personID),
            statementPath: Routes.address("/ledger/children/{child}/statement", account.personID),
            subscribed: subscribed.map { ServiceShown($0, reading, for: visit) },
            offers: offers.map { ServiceShown($0, reading, for: visit) },
            holder: claim?.name)
    }
}
