import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A school's change from one year to the next, as it is stored (MV-11).
struct YearChange: Sendable {
    /// The numbers and dates of the change's orders and council minutes. The secretary can number an order later.
    struct Papers: Codable, Sendable, Equatable {
        /// The order numbers, keyed by the raw value of one of ``kinds``.
        var numbers: [String: String] = [:]
        var signedOn: Day?
        var council: SignedPaper?

        /// The kinds of order that a change issues; pupils who repeat the year go into the promotion order.
        static let kinds: [OrderKind] = [.promotion, .graduation, .leaving, .enrolment]

        static func kind(for line: OrderKind) -> OrderKind { line == .repeating ? .promotion : line }

        subscript(kind: OrderKind) -> SignedPaper? {
            guard let number = numbers[kind.rawValue], let signedOn else { return nil }
            return SignedPaper(number: number, day: signedOn)
        }
    }

    /// What the last application did.
    struct Applied: Codable, Sendable {
        let day: Day
        let classes: [ClassStep]
        let tally: YearTally
    }

    let schoolID: UUID
    /// The school year that ends: 2026 for 2026/27.
    let year: Int
    /// Whether the school has begun the change; until then nothing is stored.
    var isBegun = false
    var state: YearChangeState = .prepared
    var day: Day?
    var papers = Papers()
    var confirmedBy: UUID?
    var applied: Applied?
    /// The year's results as Journal published them; nil until they arrive.
    var results: YearResultsChanged?

    var id: UUID { .derived(from: schoolID, "change of year \(year)") }

    /// The days on which it may take effect.
    var season: ClosedRange<Day> { date(7, 1)...date(10, 31) }
    /// 1 June: a pupil who gets a class on or after this day is taken to be in next year's class.
    var summer: Day { date(6, 1) }
    /// The day that is planned, or else the one that is proposed.
    var expectedDay: Day { day ?? firstDay }
    /// The day on which the new year begins.
    private var firstDay: Day { results?.nextFirstDay.flatMap { season.contains($0) ? $0 : nil } ?? date(9, 1) }
    /// `2026/27 → 2027/28`.
    var years: String { [year, year + 1].map { "\($0)/\(String(($0 + 1) % 100 + 100).dropFirst())" }.joined(separator: " → ") }

    /// Returns the day that the form offers. That of an undone change is over, and would apply it again at once.
    func offeredDay(on today: Day) -> Day { day.flatMap { $0 > today ? $0 : nil } ?? max(firstDay, today) }

    private func date(_ month: Int, _ day: Int) -> Day { Day(year: year + 1, month: month, day: day) ?? Day.range.upperBound }

    /// Returns the ending school year of the change that is current on a day; it advances on 1 November.
    static func year(on today: Day) -> Int { today.month > 10 ? today.year : today.year - 1 }

    /// Returns the school's current change of year; a still scheduled earlier one takes precedence.
    static func current(at school: UUID, on today: Day, in tx: borrowing Transaction) throws -> YearChange {
        let year = year(on: today)
        let stored = try tx.record(
            "\(columns) where school_id = \(school) and (year = \(year) or state = 'scheduled') order by year limit 1", as: YearChange.self)
        return stored ?? YearChange(schoolID: school, year: year)
    }

    /// The current change, begun if it was not, and locked: whatever alters it starts here.
    static func begin(at school: UUID, on today: Day, in tx: borrowing Transaction, _ outbox: Outbox) throws -> YearChange {
        let change = try current(at: school, on: today, in: tx)
        let isNew = try tx.execute(
            "insert into year_change (id, school_id, year) values (\(change.id), \(school), \(change.year)) on conflict do nothing")
        if isNew == 1 { try YearChangeFacts.publish(change.id, to: outbox, in: tx) }
        return try lock(change.id, in: tx) ?? change
    }

    /// Returns the current change, begun and locked, for an edit that is allowed only before it is applied.
    ///
    /// - Throws: ``YearRefused/isApplied``.
    static func edit(at school: UUID, on today: Day, in tx: borrowing Transaction, _ outbox: Outbox) throws -> YearChange {
        let change = try begin(at: school, on: today, in: tx, outbox)
        guard change.state != .applied else { throw YearRefused.isApplied }
        return change
    }

    static func lock(_ id: UUID, in tx: borrowing Transaction) throws -> YearChange? {
        try tx.record("\(columns) where id = \(id) for update", as: YearChange.self)
    }

    private static let columns: SQL = "select school_id, year, state, day_on, papers, confirmed_by, applied, results from year_change"
}

extension YearChange: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            schoolID: row["school_id"], year: row["year"], isBegun: true, state: YearChangeState(rawValue: row["state"]) ?? .prepared,
            day: row["day_on"], papers: row["papers", as: JSON<Papers>.self].value, confirmedBy: row["confirmed_by"],
            applied: row["applied", as: JSON<Applied>?.self]?.value, results: row["results", as: JSON<YearResultsChanged>?.self]?.value)
    }
}

/// Publishes the events about changes of year.
enum YearChangeFacts {
    /// Increments the change's version and publishes it.
    ///
    /// - Parameter isAwaited: whether the services must confirm again, so that earlier confirmations lapse.
    static func changed(_ id: UUID, isAwaited: Bool = false, at now: Date, to outbox: Outbox, in tx: borrowing Transaction) throws {
        try tx.execute("update year_change set version = version + 1, asked_at = \(now) where id = \(id)")
        guard let fact = try publish(id, to: outbox, in: tx), isAwaited else { return }
        try tx.execute("update year_change set awaited_version = \(Received(fact, epoch: outbox.epoch).version) where id = \(id)")
    }

    @discardableResult
    static func publish(_ id: UUID, to outbox: Outbox, in tx: borrowing Transaction) throws -> YearChangeChanged? {
        let found = try facts("c.id = \(id)", limit: 1, in: tx)
        try outbox.publish(found, in: tx)
        for fact in found { try Directory.noteComingYear(Received(fact, epoch: outbox.epoch), in: tx) }
        return found.first
    }

    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [YearChangeChanged] {
        try facts(page.condition(on: "c.id"), limit: page.limit, in: tx)
    }

    private static func facts(_ which: SQL, limit: Int, in tx: borrowing Transaction) throws -> [YearChangeChanged] {
        try tx.records(
            """
            select c.id, c.version, c.school_id, c.year, c.state, c.times_applied, c.day_on, c.class_steps, c.applied,
                case when c.state = 'scheduled' then c.coming end as coming,
                coalesce((select jsonb_agg(jsonb_build_object(
                        'personID', s.person_id, 'fromClassID', s.from_class_id, 'toClassID', s.to_class_id, 'placeVersion', s.place_version)
                        order by s.person_id)
                    from year_change_step s where s.change_id = c.id and c.state in ('applied', 'undone')), '[]'::jsonb) as pupils
            from year_change c where \(which) order by c.id limit \(limit)
            """
        ) { row in
            let state = try YearChangeState(rawValue: row["state"]) ?? .prepared
            // An undone change speaks of what was applied, whatever was scheduled and withdrawn since.
            let applied = try state == .scheduled ? nil : row["applied", as: JSON<YearChange.Applied>?.self]?.value
            let day = try row["day_on", as: Day?.self]
            let classes = try row["class_steps", as: JSON<[ClassStep]>.self].value
            return try YearChangeChanged(
                changeID: row["id"], version: row["version"], schoolID: row["school_id"], year: row["year"], state: state,
                timesApplied: row["times_applied"], day: state == .prepared ? nil : applied?.day ?? day,
                classes: state == .prepared ? [] : applied?.classes ?? classes, pupils: row["pupils", as: JSON<[PupilStep]>.self].value,
                coming: row["coming", as: JSON<ComingPlaces>?.self]?.value)
        }
    }
}
