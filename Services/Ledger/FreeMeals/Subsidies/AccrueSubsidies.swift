import Foundation
import Kernel
import Metrics
import Postgres
import Service

/// Brings every subsidy up to its school's day: money by its schedule from the municipality, and the rest back to it when
/// the term has ended (AC-08).
///
/// Looks a few times an hour, so that a day begins soon after midnight wherever the school is. Copies may look at once: each
/// subsidy is brought up to date under the lock of its child, and a day's transfer has one id, so no day counts twice.
struct AccrueSubsidies: ScheduledJob {
    static let name = "subsidies"
    let context: JobContext
    var pause = Duration.seconds(600)

    /// For a statement with a subsidy `s` and its account `m`: the last day that brings money to a pupil who has left; else null.
    private static let lastDayOfLeaver: SQL = "case when not m.is_open then coalesce(m.left_on - 1, s.accrued_through) end"

    /// For the same: the day on which a leaver's rest goes back, unless the term ends first (MV-13). His leaving may be taken back, so it
    /// waits thirty days, and for November in the months in which a year changes.
    static let restOfLeaverGoesBack: SQL = """
        case when not m.is_open then greatest(
            m.left_on + 30,
            case when extract(month from m.left_on) between 7 and 10 then make_date(extract(year from m.left_on)::integer, 11, 1) end) end
        """

    func round(at now: Date) async throws -> Int { try await Self.bringUpToDate(database, at: now) }

    /// Every subsidy that is behind, each in a transaction of its own.
    ///
    /// - Returns: how many changed.
    static func bringUpToDate(_ database: Database, at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            try await round.attempt("reviews") { try await ReviewSubsidies.run(database, at: now) }
            try await accrueAll(database, at: now, in: round)
        }
    }

    private static func accrueAll(_ database: Database, at now: Date, in round: Round) async throws {
        var last: UUID?
        while true {
            let page = try await database.read { [last] tx in
                try tx.rows(
                    """
                    select s.id from subsidy s join school_books b on b.school_id = s.school_id
                    join meals_account m on m.id = s.meals_id
                    cross join lateral (select (\(now) at time zone b.time_zone)::date as day) today
                    where s.ended_at is null and (s.accrued_through < least(today.day, s.valid_until, \(lastDayOfLeaver))
                            or s.valid_until < today.day or s.ended_by is not null or \(restOfLeaverGoesBack) <= today.day)
                        and (\(last)::uuid is null or s.id > \(last))
                    order by s.id limit 200
                    """, as: UUID.self)
            }
            guard let end = page.last else { return }
            last = end
            try await round.each("subsidy", of: page) { id in
                try await database.transaction { try accrue(id, in: $0, at: now) } ? 1 : 0
            }
        }
    }

    /// Brings one subsidy up to date.
    ///
    /// - Returns: whether anything changed.
    static func accrue(_ id: UUID, in transaction: borrowing Transaction, at now: Date) throws -> Bool {
        guard
            let (meals, child) = try transaction.first(
                "select m.id, m.person_id from subsidy s join meals_account m on m.id = s.meals_id where s.id = \(id)", as: UUID.self, UUID.self)
        else { return false }
        _ = try transaction.lock(accounts: [meals])
        guard
            let subsidy = try transaction.record(
                """
                select s.school_id, s.amount, s.every, s.starts_on, s.valid_until, s.accrued_through, s.ended_by is not null as is_revoked,
                    s.ended_at is not null as is_ended, s.title, \(lastDayOfLeaver) as last_day, \(restOfLeaverGoesBack) as back_on,
                    s.accrued_through = any(s.days_at_home) as was_at_home
                from subsidy s join meals_account m on m.id = s.meals_id where s.id = \(id)
                """, as: SubsidyToAccrue.self),
            let rhythm = SubsidyRhythm(rawValue: subsidy.every),
            let (today) = try transaction.first(
                "select (\(now) at time zone time_zone)::date from school_books where school_id = \(subsidy.schoolID)", as: Day.self),
            !subsidy.isEnded
        else { return false }
        let (school, amount, title) = (subsidy.schoolID, subsidy.amount, subsidy.title)
        let until = subsidy.validUntil
        let through = subsidy.accruedThrough
        let isOver = subsidy.isRevoked || until < today || subsidy.backOn.map { $0 <= today } == true
        let last = min(today, subsidy.lastDay ?? today)
        let municipality = try transaction.open(.municipality, of: school, at: now)
        let schedule = SubsidySchedule(rhythm: rhythm, startsOn: subsidy.startsOn, until: until)
        // The certificate gave the days of its term their money also when nobody looked until it was over; what was not
        // spent by then goes back in the same moment, so nothing is posted for days that can no more be paid for.
        var calendar: [Day: Bool] = [:]
        if !isOver, through < last, rhythm == .schoolDay {
            let coming: MealDays = try MealDays(of: child, at: school, in: (through + 1)...last, transaction)
            calendar = coming.subsidised(today: today)
            try coming.note(on: id, since: today - ReviewSubsidies.daysAtHome, in: transaction)
            if subsidy.wasAtHome { try ReviewSubsidies.request(forSubsidy: id, in: transaction) }
        }
        let days = isOver ? [] : schedule.due(after: through, today: last, calendar: calendar)
        for day in days {
            try transaction.post(
                Posting(
                    id: .derived(from: id, "accrual.\(day.iso)"), kind: .accrual, accountID: id, amount: amount, day: day, what: title,
                    by: nil, legs: [.subsidy(id, amount), .organisation(municipality, -amount)]),
                at: now)
        }
        if !isOver, through < last {
            try transaction.execute("update subsidy set accrued_through = \(min(last, until)) where id = \(id)")
        }
        if isOver { try end(id, title, municipality, today, in: transaction, at: now) }
        return isOver || !days.isEmpty
    }

    /// The rest goes back to the municipality.
    private static func end(
        _ id: UUID, _ title: String, _ municipality: UUID, _ today: Day, in transaction: borrowing Transaction, at now: Date
    ) throws {
        guard let (rest, position) = try transaction.first("select balance, position from subsidy where id = \(id)", as: Money.self, Int64.self)
        else { return }
        if rest > .zero {
            try transaction.post(
                Posting(
                    id: .derived(from: id, "expiry.\(position)"), kind: .expiry, accountID: id, amount: rest, day: today, what: title,
                    by: nil, legs: [.subsidy(id, -rest), .organisation(municipality, rest)]),
                at: now)
        }
        try transaction.execute("update subsidy set ended_at = \(now) where id = \(id)")
    }
}

/// A subsidy as it stands once its child's account is locked.
private struct SubsidyToAccrue: Record {
    let schoolID: UUID
    let amount: Money
    let every: String
    let startsOn: Day
    let validUntil: Day
    let accruedThrough: Day
    let isRevoked: Bool
    let isEnded: Bool
    let title: String
    /// Of a pupil who has left: his last day, and when the rest goes back.
    let lastDay: Day?
    let backOn: Day?
    /// Whether the last day that was accrued was a day at home.
    let wasAtHome: Bool

    init(row: DatabaseRow) throws {
        schoolID = try row["school_id"]
        amount = try row["amount"]
        every = try row["every"]
        startsOn = try row["starts_on"]
        validUntil = try row["valid_until"]
        accruedThrough = try row["accrued_through"]
        isRevoked = try row["is_revoked"]
        isEnded = try row["is_ended"]
        title = try row["title"]
        lastDay = try row["last_day"]
        backOn = try row["back_on"]
        wasAtHome = try row["was_at_home"]
    }
}
