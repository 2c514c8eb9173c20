import Foundation
import Kernel
import Postgres
import Service

/// Corrects daily subsidies after their school's calendar has changed (AC-08).
///
/// A day on which the child now eats at school is accrued. The money of any other day goes back to the municipality, unless the subsidy
/// paid for something on that day. Each correction is the difference between what the day should have and what the books have for it, so
/// repeating a review moves nothing.
enum ReviewSubsidies {
    /// How many days are reviewed, today included. Older days have been eaten and paid for, and stay as they are.
    static let days = 7
    /// How many days back a day at home is still followed when it is entered late or withdrawn (HM-10).
    static let daysAtHome: Int = 31

    /// Notes the daily subsidies of these schools. They are reviewed after the commit, one at a time, so that tills never wait for a school.
    static func request(for schools: [UUID], in tx: borrowing Transaction) throws {
        guard !schools.isEmpty else { return }
        // The update locks a row that is there already: a review that began earlier would not see the new calendar.
        try tx.execute(
            """
            insert into subsidy_review (subsidy_id)
            select s.id from meals_account m join subsidy s on s.meals_id = m.id
            where m.school_id = any(\(schools)) and s.every = 'schoolDay' and s.ended_at is null order by s.id
            on conflict (subsidy_id) do update set subsidy_id = excluded.subsidy_id
            """)
    }

    /// Notes one subsidy whose day is over, so that its money goes back if the child did not come.
    static func request(forSubsidy id: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("insert into subsidy_review (subsidy_id) values (\(id)) on conflict do nothing")
    }

    /// Reviews every subsidy that has been noted.
    ///
    /// - Returns: how many changed.
    @discardableResult
    static func run(_ database: Database, at now: Date) async throws -> Int {
        let noted = try await database.rows("select subsidy_id from subsidy_review order by subsidy_id", as: UUID.self)
        return try await Round.each("subsidy", of: noted, in: database) { id in
            try await database.transaction(.readCommitted) { tx in
                try tx.execute("delete from subsidy_review where subsidy_id = \(id)") == 1 && review(id, in: tx, at: now)
            } ? 1 : 0
        }
    }

    private static func review(_ id: UUID, in tx: borrowing Transaction, at now: Date) throws -> Bool {
        // Locks the child's account, and accrues the days up to today.
        var isChanged = try AccrueSubsidies.accrue(id, in: tx, at: now)
        guard let subsidy = try tx.record(DailySubsidy.select(id, at: now), as: DailySubsidy.self) else { return isChanged }
        let first = max(subsidy.startsOn, subsidy.today - (daysAtHome - 1))
        guard first <= subsidy.today else { return isChanged }
        let mealDays: MealDays = try MealDays(of: subsidy.child, at: subsidy.school, in: first...subsidy.today, tx)
        let calendar: [Day: Bool] = mealDays.subsidised(today: subsidy.today)
        try mealDays.note(on: id, since: first, in: tx)
        let booked = try BookedSubsidyDay.of(id, since: first, in: tx)
        let municipality = try tx.open(.municipality, of: subsidy.school, at: now)
        var balance = subsidy.balance
        // A public holiday or a summer day keeps what it has accrued, until a calendar takes it off.
        let period = (first...subsidy.today).filter { !mealDays.unserved.contains($0) }.filter {
            $0 > subsidy.today - days || mealDays.atHome.contains($0) || subsidy.daysAtHome.contains($0)
        }
        // School days first: their money may be what another day has to give back.
        for day in period.filter({ calendar[$0] == true }) + period.filter({ calendar[$0] != true }) {
            let known = booked[day] ?? BookedSubsidyDay()
            let change = calendar[day] == true ? subsidy.amount - known.accrued : known.isSpent ? .zero : -min(known.accrued, balance)
            guard change != .zero else { continue }
            try tx.post(
                Posting(
                    id: .derived(from: id, known.postings == 0 ? "accrual.\(day.iso)" : "correction.\(day.iso).\(known.postings)"),
                    kind: change > .zero ? .accrual : .expiry, accountID: id, amount: change > .zero ? change : -change, day: day,
                    what: subsidy.title, by: nil, legs: [.subsidy(id, change), .organisation(municipality, -change)]),
                at: now)
            balance += change
            isChanged = true
        }
        return isChanged
    }
}

/// A subsidy that has not ended, of a pupil who has not left.
private struct DailySubsidy: Record {
    let school: UUID
    let child: UUID
    let title: String
    let amount: Money
    let balance: Money
    let startsOn: Day
    let today: Day
    /// The days that were last known to be spent at home.
    let daysAtHome: [Day]

    static func select(_ id: UUID, at now: Date) -> SQL {
        """
        select s.school_id, m.person_id, s.title, s.amount, s.balance, s.starts_on, s.days_at_home,
            (\(now) at time zone b.time_zone)::date as today
        from subsidy s join meals_account m on m.id = s.meals_id join school_books b on b.school_id = s.school_id
        where s.id = \(id) and s.ended_at is null and m.is_open
        """
    }

    init(row: DatabaseRow) throws {
        school = try row["school_id"]
        child = try row["person_id"]
        title = try row["title"]
        amount = try row["amount"]
        balance = try row["balance"]
        startsOn = try row["starts_on"]
        today = try row["today"]
        daysAtHome = try row["days_at_home"]
    }
}

/// What the books have for one day of a subsidy.
private struct BookedSubsidyDay {
    /// What the municipality gave for the day, less what went back.
    var accrued = Money.zero
    /// How many movements make up `accrued`.
    var postings = 0
    var isSpent = false

    static func of(_ subsidy: UUID, since first: Day, in tx: borrowing Transaction) throws -> [Day: BookedSubsidyDay] {
        var days: [Day: BookedSubsidyDay] = [:]
        for (day, isAccrual, sum, count) in try tx.rows(
            """
            select t.business_on, t.kind in ('accrual', 'expiry'), sum(e.amount)::bigint, count(*)
            from entry e join transfer t on t.id = e.transfer_id
            where e.account_id = \(subsidy) and e.position is not null and t.business_on >= \(first) group by 1, 2
            """, as: Day.self, Bool.self, Money.self, Int.self)
        {
            var known = days[day] ?? BookedSubsidyDay()
            if isAccrual { (known.accrued, known.postings) = (sum, count) } else { known.isSpent = sum < .zero }
            days[day] = known
        }
        return days
    }
}
