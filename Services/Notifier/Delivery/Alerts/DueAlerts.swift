import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The waiting alerts of some people on one channel, with the data that decide whether and when to send them.
struct DueAlerts: Sendable {
    /// Each recipient's language and unsubscribe token; empty unless the channel is e-mail.
    let readers: [UUID: MailReaders.Reader]
    let children: [UUID: ChildRecord]
    private let channel: AlertChannel
    private let zones: [UUID: SchoolZone]
    private let languages: [UUID: Language]
    private let hours: [UUID: QuietHours]
    private let lastTold: [UUID: Date]
    private let notices: [UUID: Notice]
    /// By person and notice, the value that a corrected mark had before its alert began to wait.
    private let earlierMarks: [UUID: [UUID: String]]
    private let waiting: [UUID: [(notice: UUID, kind: AlertKind?)]]
    private let grants: [UUID: [UUID: Set<Topic>]]
    private let bans: GiverRights
    private let reach: AlertChannel.Reach
    private let consents: LetterConsents
    private let standings: [UUID: ChildStanding]
    private let absences: KnownAbsences
    private let unheard: UnheardHomeDays
    /// The trips to which charges and refunds among the notices may belong.
    private let trips: [TripStory]
    /// By person, the children whom he represents; empty unless an absence or a trip's money is to be e-mailed.
    private let represented: [UUID: Set<UUID>]
    /// By notice, the school at which its child began that day, where an order has moved him to another since.
    private let formerSchools: [UUID: UUID]
    /// The notices from the gradebooks of schools that keep their marks elsewhere now (BS-2).
    private let hidden: Set<UUID>

    init(
        _ alerts: [(person: UUID, notice: UUID, kind: String)], by channel: AlertChannel, at now: Date, in tx: borrowing Transaction
    ) throws {
        self.channel = channel
        let people = Array(Set(alerts.map(\.person))).sorted()
        zones = try Directory.zones(of: people, in: tx)
        hours = try QuietHours.of(people, in: tx)
        waiting = Dictionary(grouping: alerts, by: \.person)
            .mapValues { $0.map { (notice: $0.notice, kind: AlertKind(rawValue: $0.kind)) } }
        let stored: [Notice] = try Notice.these(alerts.map(\.notice), in: tx)
        let ids = Array(Set(stored.map(\.childID)))
        children = Dictionary(try Directory.children(ids, in: tx).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let standings: [UUID: ChildStanding] = try Self.standings(for: stored, children, at: now, in: tx)
        self.standings = standings
        notices = Dictionary(stored.map { ($0.id, $0.updated(by: standings[$0.childID]?.account)) }, uniquingKeysWith: { $1 })
        earlierMarks = try Self.earlierMarks(of: notices.values.filter { $0.kind == .mark }.map(\.id), by: channel, in: tx)
        absences = try KnownAbsences(
            beside: stored, for: people, by: channel, children, notes: standings.mapValues(\.notes), at: now, in: tx)
        let childOf: [UUID: UUID] = Dictionary(stored.map { ($0.id, $0.childID) }) { $1 }
        unheard = try UnheardHomeDays(
            among: stored, readers: alerts.compactMap { alert in childOf[alert.notice].map { (person: alert.person, child: $0) } }, in: tx)
        trips = try TripStory.all(behind: channel == .email ? stored : [], in: tx)
        formerSchools = try Self.formerSchools(of: notices, children, in: tx)
        hidden = try Self.hidden(among: stored, children, in: tx)
        grants = Dictionary(grouping: try Directory.grants(of: people, at: now, in: tx), by: \.guardianID)
            .mapValues { Dictionary($0.map { ($0.childID, $0.topics) }, uniquingKeysWith: { $1 }) }
        bans = try Sharing.bans(of: people, for: stored, in: tx)
        consents = try LetterConsents(of: people + ids, in: tx)
        reach = try channel.reach(people, in: tx)
        languages = try Language.ofReaders(people, in: tx)
        let hasAbsence: Bool = channel == .email && stored.contains { $0.isUnexplainedAbsence(despite: []) }
        represented = hasAbsence || !trips.isEmpty ? try Self.represented(by: people, in: tx) : [:]
        guard channel == .email else {
            (readers, lastTold) = ([:], [:])
            return
        }
        readers = try MailReaders.of(people, in: tx)
        lastTold = Dictionary(
            try tx.rows(
                """
                select person_id, max(ended_at) from alert where person_id = any(\(people)) and state = 'told' and channel = 'email' group by 1
                """, as: UUID.self, Date.self), uniquingKeysWith: { $1 })
    }

    private static func represented(by people: [UUID], in tx: borrowing Transaction) throws -> [UUID: Set<UUID>] {
        try tx.rows(
            "select guardian_id, child_id from \(Directory.representatives) r where guardian_id = any(\(people))", as: UUID.self, UUID.self
        ).reduce(into: [:]) { $0[$1.0, default: []].insert($1.1) }
    }

    private static func formerSchools(
        of notices: [UUID: Notice], _ children: [UUID: ChildRecord], in tx: borrowing Transaction
    ) throws -> [UUID: UUID] {
        let foreign: [UUID] = notices.values.filter { $0.schoolID != nil && $0.schoolID != children[$0.childID]?.schoolID }.map(\.id)
        guard !foreign.isEmpty else { return [:] }
        let rows: [(UUID, UUID)] = try tx.rows(
            """
            select n.id, n.school_id from notice n
            where n.id = any(\(foreign)) and exists (
                select from \(Directory.places(of: "n.child_id", on: "n.day")) p
                where p.is_finishing and p.school_id = n.school_id offset 0)
            """, as: UUID.self, UUID.self)
        return Dictionary(rows) { $1 }
    }

    private static func hidden(among notices: [Notice], _ children: [UUID: ChildRecord], in tx: borrowing Transaction) throws -> Set<UUID> {
        let placed: [(notice: UUID, school: UUID)] = notices.filter(ConnectedModules.isOfGradebook).compactMap { notice in
            (notice.schoolID ?? children[notice.childID]?.schoolID).map { (notice: notice.id, school: $0) }
        }
        guard !placed.isEmpty else { return [] }
        let modules: [UUID: ConnectedModules] = try ConnectedModules.of(placed.map(\.school), in: tx)
        return Set(placed.filter { modules[$0.school]?.has(.gradebook) == false }.map(\.notice))
    }

    /// The school whose alert a notice is.
    private func school(of notice: Notice) -> UUID? { formerSchools[notice.id] ?? children[notice.childID]?.schoolID }

    /// Reads the present state of the children whose notices may have been settled while their alerts waited.
    private static func standings(
        for notices: [Notice], _ children: [UUID: ChildRecord], at now: Date, in tx: borrowing Transaction
    ) throws -> [UUID: ChildStanding] {
        // An entry in the register names no school, and is of its child's.
        func school(_ notice: Notice) -> UUID? { notice.schoolID ?? children[notice.childID]?.schoolID }
        let asking: [Notice] = notices.filter { ChildStanding.settledKinds.contains($0.kind) }
        guard !asking.isEmpty else { return [:] }
        let schools: [SchoolRecord] = try Directory.schools(Array(Set(asking.compactMap(school))), in: tx)
        let zones: [UUID: SchoolZone] = Dictionary(schools.map { ($0.id, $0.zone) }) { $1 }
        let byDay: [Day: [Notice]] = Dictionary(grouping: asking) { (school($0).flatMap { zones[$0] } ?? .moscow).day(of: now) }
        var standings: [UUID: ChildStanding] = [:]
        for (day, own) in byDay { standings.merge(try ChildStanding.all(of: Array(Set(own.map(\.childID))), on: day, in: tx)) { $1 } }
        return standings
    }

    private static func earlierMarks(
        of notices: [UUID], by channel: AlertChannel, in tx: borrowing Transaction
    ) throws -> [UUID: [UUID: String]] {
        guard !notices.isEmpty else { return [:] }
        return try tx.rows(
            """
            select person_id, notice_id, earlier_mark from alert
            where notice_id = any(\(notices)) and channel = \(channel.rawValue) and earlier_mark is not null
            """, as: UUID.self, UUID.self, String.self
        ).reduce(into: [:]) { $0[$1.0, default: [:]][$1.1] = $1.2 }
    }

    var people: [UUID] { waiting.keys.sorted() }

    func zone(of person: UUID) -> SchoolZone { zones[person] ?? .moscow }

    /// Returns the person's address for a notice: one that may get alerts from the child's school.
    func address(of person: UUID, for notice: Notice) -> String? { reach.addresses[person]?.of(school(of: notice)) }

    func words(for person: UUID, _ catalogue: Catalogue) -> Words {
        Words(catalogue: catalogue, language: languages[person] ?? .russian, zone: zone(of: person))
    }

    /// Returns the rights by which a person is told these notices.
    func grounds(of told: [Notice], for person: UUID) -> DeliveryGrounds {
        .children(told.reduce(into: [:]) { $0[$1.childID] = grants[person]?[$1.childID] ?? [] })
    }

    /// Returns the report of some notices of one child, with the family's notes and the present state of its trips.
    ///
    /// An unexplained absence is told with all of its day's unexplained lessons.
    func report(of told: [Notice], about child: UUID, for person: UUID, _ words: Words) -> ChildReport {
        let own: [TripStory] = represented[person]?.contains(child) == true ? trips.filter { $0.childID == child } : []
        let notes: [AbsenceNote] = standings[child]?.notes ?? []
        let days: [Day] = told.filter { $0.isUnexplainedAbsence(despite: notes) }.map(\.day)
        let others: [Notice] = (standings[child]?.notices ?? []).filter { notice in
            notice.attendance != nil && days.contains(notice.day) && notice.isUnexplainedAbsence(despite: notes)
                && !told.contains { $0.id == notice.id }
        }
        let sharing: Sharing = Sharing(guardianWith: grants[person]?[child] ?? [])
        return ChildReport(
            alerts: told + others.map(sharing.told), about: children[child], notes: standings[child]?.notes,
            trips: own.told(to: person, seesMoney: true, words), words)
    }

    /// The payment that these notices of one child lead to; nil unless they tell its reader that money lacks.
    func topUp(after told: [Notice], for person: UUID) -> TopUpOffer? {
        guard let child = told.first?.childID, grants[person]?[child]?.contains(.money) == true, let standing = standings[child],
            told.contains(where: standing.needsMoney)
        else { return nil }
        return standing.account?.topUp(for: child) ?? TopUpOffer(child: child, free: .zero, forecast: nil)
    }

    /// Returns the latest days among these notices of one child that lack a note; nil if the person may not write one.
    func daysToExplain(after told: [Notice], for person: UUID) -> MissedDays? {
        guard let child = told.first?.childID, represented[person]?.contains(child) == true, let standing = standings[child] else {
            return nil
        }
        return MissedDays(latestOf: told.filter { $0.isUnexplainedAbsence(despite: standing.notes) }.map(\.day))
    }

    enum Fate: Sendable, Equatable {
        case later(Date)
        /// The notices to send now, oldest first, and the IDs of those to drop. Any others go on waiting.
        case now([Notice], dropped: [UUID])
    }

    func fate(of person: UUID, at now: Date) -> Fate {
        let all = waiting[person] ?? []
        let wanted: [Notice] = all.compactMap { alert in
            notices[alert.notice].flatMap { isWanted($0, alert.kind, by: person, at: now) ? unheard.told($0, to: person) : nil }
        }
        let told =
            wanted
            .map { Sharing(guardianWith: grants[person]?[$0.childID] ?? []).told($0) }
            .compactMap { $0.replacing(mark: earlierMarks[person]?[$0.id]) }
            .sorted { ($0.at, $0.id) < ($1.at, $1.id) }
        let ids = Set(told.map(\.id))
        let dropped: [UUID] = all.map(\.notice).filter { !ids.contains($0) }
        let awake = (hours[person] ?? .usual).next(after: now, in: zone(of: person))
        let apart = lastTold[person].map { $0.addingTimeInterval(SendAlerts.apart) } ?? now
        // Who needs none of it is not waited for.
        guard !told.isEmpty, max(awake, apart) > now else { return .now(told, dropped: dropped) }
        // HM-5: days at home wait for no other letter, and for the end of quiet hours only if the next school morning stays as it was.
        // Nor do the withdrawal of a false alert and a meal that a till refused wait for another letter.
        let pressing: [Notice] = told.filter { notice in
            notice.homeDaysNews.map { $0.isPressing || awake <= now } ?? ((notice.withdrawsAlert || notice.isRefusedMeal) && awake <= now)
        }
        return pressing.isEmpty ? .later(max(awake, apart)) : .now(pressing, dropped: dropped)
    }

    /// Whether the notice is still valid and recent, and the person may and can still be told of it.
    private func isWanted(_ notice: Notice, _ kind: AlertKind?, by person: UUID, at now: Date) -> Bool {
        guard let kind, AlertKind(notice) == kind, !notice.isEnded, now < kind.expiry(of: notice), !hidden.contains(notice.id),
            reach.gets(person, from: school(of: notice)),
            !consents.stop(lettersTo: person), !consents.stop(lettersAbout: notice.childID, to: person),
            let topics = grants[person]?[notice.childID]
        else { return false }
        let today: Day = zone(of: person).day(of: now)
        let sharing: Sharing = Sharing(guardianWith: topics).limited(by: bans, of: person, about: notice.childID, today: today)
        return sharing.alerts(notice) && standings[notice.childID]?.isSettled(notice) != true && absences.isNews(notice, to: person)
    }
}

extension Notice {
    /// Returns a warning of a low balance with the present balance and how long it lasts, and any other notice as it is.
    fileprivate func updated(by account: ChildAccount?) -> Notice {
        guard let account, case .lowBalance(_, let threshold) = facts else { return self }
        var notice: Notice = self
        notice.facts = .lowBalance(available: account.free, threshold: threshold)
        notice.forecast = account.forecast
        return notice
    }

    /// Returns the notice with `earlier` as its mark's previous value; nil if the mark is back at that value.
    fileprivate func replacing(mark earlier: String?) -> Notice? {
        guard case .mark(var mark) = facts else { return self }
        guard mark.value != earlier else { return nil }
        mark.previousValue = earlier
        var notice = self
        notice.facts = .mark(mark)
        return notice
    }
}

extension AlertChannel {
    /// The people whom a channel can reach, and at which addresses.
    struct Reach: Sendable {
        /// The people whom the channel reaches without an address.
        var direct: Set<UUID> = []
        var addresses: [UUID: Addresses] = [:]

        /// Returns whether the channel can deliver a school's alerts to the person.
        func gets(_ person: UUID, from school: UUID?) -> Bool { direct.contains(person) || addresses[person]?.of(school) != nil }
    }

    func reach(_ people: [UUID], in tx: borrowing Transaction) throws -> Reach {
        switch self {
        case .cabinet: Reach(direct: Set(people))
        case .email: Reach(addresses: try ContactAddress.emails(of: people, in: tx))
        case .push: Reach(direct: Set(try PushDevice.of(people, in: tx).map(\.personID)))
        case .gateway: Reach(addresses: try ContactAddress.phones(of: people, in: tx))
        }
    }

    /// Returns the people whom this channel can reach with the alerts of at least one school.
    func reached(_ people: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        let found = try reach(people, in: tx)
        return found.direct.union(found.addresses.keys)
    }
}

extension Language {
    /// Returns the language in which each of these people gets notifications.
    static func ofReaders(_ people: [UUID], in tx: borrowing Transaction) throws -> [UUID: Language] {
        let rows = try tx.rows("select person_id, language from contact where person_id = any(\(people))", as: UUID.self, String.self)
        return Dictionary(rows.map { person, language in (person, Language(rawValue: language) ?? .russian) }, uniquingKeysWith: { $1 })
    }
}
