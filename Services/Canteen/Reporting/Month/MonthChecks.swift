import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The problems that would make a month's reports wrong, to be reviewed before closing (SM-12); none blocks it.
struct MonthChecks: Sendable {
    enum Kind: String, Sendable, CaseIterable {
        /// A child was charged for a day on which he was absent, by the attendance register, a parents' note or his class's day at home.
        case absent
        /// A category has paid more than it owes by today's documents and rates (`BudgetDay`) and the accountant's decisions.
        case overclaimed
        /// The budget has paid less than it owes.
        case unclaimed
        /// A sale or its reversal that Ledger has not answered, or that a comparison could not settle.
        case unsettled
        /// A day with a menu on which nobody of a class with free meals was charged.
        case unconfirmed
        /// A till's sale numbers have gaps: some of its sales have not arrived.
        case notSent
        /// A child has a category of compensation on a day on which Journal does not have him taught at home.
        case notAtHome
        /// A child is taught at home and has no category of compensation.
        case notCompensated
    }

    struct Finding: Sendable, Equatable {
        enum Subject: Sendable, Hashable {
            case pupil(UUID)
            case schoolClass(UUID)
            case till(String)
            /// Members of staff together, whom the check does not name.
            case staff
        }

        let kind: Kind
        let subject: Subject
        let day: Day
        var amount: Money = .zero
    }

    /// The period in which a pupil has a category while in one class.
    private struct Holding: Sendable {
        let person: UUID
        /// Nil for one day on which the accountant has decided that the budget pays for a certain grade.
        let classID: UUID?
        let category: MealCategory
        let grade: Int
        let from: Day
        let until: Day
        /// Whether the category and the document still hold on the day after `until`.
        let outlastsStay: Bool
        /// Whether it is for one day, which the pupil began in the class before an order moved him.
        let isOfBegunDay: Bool

        /// What the pupil keeps on the day on which he moved or left, as in `Coverage.ofLeaver`.
        func offer(leavingOn day: Day) -> BudgetDay.Category? { outlastsStay && until == day - 1 ? ofGrade(on: day) : nil }

        func offer(on day: Day) -> BudgetDay.Category? { from <= day && day <= until ? ofGrade(on: day) : nil }

        private func ofGrade(on day: Day) -> BudgetDay.Category? {
            category.rates.category(category.id, isByGrade: category.kind == .grade, inGrade: grade, on: day)
        }
    }

    typealias Period = (pupil: UUID, first: Day, last: Day)

    /// The problems found, ordered by day.
    let findings: [Finding]

    /// - Parameter days: all of the month's entries, corrections included.
    init(of booked: BookedMonth, days: [FedDay], _ roster: MonthRoster, today: Day, in transaction: borrowing Transaction) throws {
        let school = booked.school
        let month = booked.month
        let fed = days.filter { month.contains($0.day) }
        let eaters = Array(Set(fed.map(\.person)))
        let periods: [String: [Period]] = try Self.periods(of: eaters, at: school, in: month, transaction)
        var away: Set<FedDay.Key> = try MissedDays.byRegister(of: eaters, in: month, roster, transaction)
        for note in periods["note"] ?? [] {
            for day in month.days where note.first <= day && day <= note.last { away.insert(FedDay.Key(person: note.pupil, day: day)) }
        }
        let calendar = try MealCalendar.of(school, from: month.first, through: month.last, in: transaction)
        func isClassAtHome(_ day: FedDay) -> Bool {
            calendar.home(on: day.day, of: roster.seat(of: day.person, on: day.day)?.classID)?.cooking == .forNobody
        }
        let decided: Set<FedDay.Key> = Set((periods["decided"] ?? []).map { FedDay.Key(person: $0.pupil, day: $0.first) })
        var found = fed.filter { away.contains($0.key) || isClassAtHome($0) && !decided.contains($0.key) }.map {
            Finding(kind: .absent, subject: .pupil($0.person), day: $0.day, amount: $0.cost)
        }

        let holdings = try Self.holdings(at: school, in: month, transaction)
        let ofPupils = Dictionary(grouping: holdings, by: \.person)
        let covered = fed.filter { ofPupils[$0.person] != nil || !$0.parts.isEmpty }
        let sales = try MealSales(of: Array(Set(covered.map(\.person))), at: school, in: month, transaction)
        let begun: [(UUID, Day)] = (periods["begun"] ?? []).map { ($0.pupil, $0.first) }
        for day in covered {
            let isBegun: Bool = begun.contains { $0 == (day.person, day.day) }
            let isHere: Bool = roster.isInClass(day.person, on: day.day)
            let isDecided: Bool = decided.contains(day.key)
            let own: [Holding] = (ofPupils[day.person] ?? []).filter {
                isDecided ? $0.classID == nil : $0.classID != nil && $0.isOfBegunDay == isBegun
            }
            let held = own.compactMap { isHere || isBegun || isDecided ? $0.offer(on: day.day) : $0.offer(leavingOn: day.day) }
            let differences = sales.differences(of: day, held)
            if differences.total > .zero {
                found.append(Finding(kind: .unclaimed, subject: .pupil(day.person), day: day.day, amount: differences.total))
            } else if !differences.isEmpty {
                let excess = -differences.filter { $0 < .zero }.total
                found.append(Finding(kind: .overclaimed, subject: .pupil(day.person), day: day.day, amount: excess))
            }
        }

        let charged = Dictionary(grouping: fed) { roster.seat(of: $0.person, on: $0.day)?.classID }.mapValues { Set($0.map(\.day)) }
        for case (let schoolClass?, let held) in Dictionary(grouping: holdings, by: \.classID) {
            let missed = calendar.served.subtracting(charged[schoolClass] ?? []).filter { day in
                day < today && !calendar.isDayOff(day, for: schoolClass) && calendar.home(on: day, of: schoolClass) == nil
                    && held.contains { $0.offer(on: day) != nil }
            }
            found += missed.map { Finding(kind: .unconfirmed, subject: .schoolClass(schoolClass), day: $0) }
        }
        found += try Self.unsettled(at: school, in: month, transaction)
        found += try Self.homeMismatches(of: booked, roster, entitled: periods["home"] ?? [], today: today, in: transaction)
        findings = found.sorted { $0.day < $1.day }
    }

    /// Returns the eaters' whole days of absence by their parents' notes (`note`), the days that pupils began before an order moved
    /// them (`begun`), the days whose payer the accountant has chosen (`decided`), and the periods of compensation (`home`).
    /// A trip is no absence: a pupil may eat before it.
    private static func periods(
        of eaters: [UUID], at school: UUID, in month: Month, _ transaction: borrowing Transaction
    ) throws -> [String: [Period]] {
        let rows: [(String, UUID, Day, Day)] = try transaction.rows(
            """
            select 'note', person_id, from_on, until_on from absence_note
            where person_id = any(\(eaters)) and is_whole and not ended and until_on >= \(month.first) and from_on <= \(month.last)
                and reason <> \(ToldAbsence.trip)
            union all
            select 'begun', person_id, day, day from \(DiningPlace.finishing(at: school, on: Array(month.first...month.last))) b
            union all
            select 'decided', person_id, day, day from \(decidedDays(at: school, in: month)) d
            union all
            select 'home', person_id, greatest(from_on, \(month.first)), least(until_on, \(month.last)) from entitled
            where school_id = \(school) and kind = 'home' and from_on <= \(month.last) and until_on >= \(month.first)
            """, as: String.self, UUID.self, Day.self, Day.self)
        return rows.reduce(into: [:]) { $0[$1.0, default: []].append((pupil: $1.1, first: $1.2, last: $1.3)) }
    }

    /// A subquery of the `DecidedMealDay`s that Ledger has published, with the columns `person_id, day, grade`.
    private static func decidedDays(at school: UUID, in month: Month) -> SQL {
        """
        (select (one ->> 'personID')::uuid as person_id, (one ->> 'day')::date as day, (one ->> 'grade')::integer as grade
        from booked_month b, jsonb_array_elements(b.decided_days) one where b.school_id = \(school) and b.month = \(month.first))
        """
    }

    private static func holdings(at school: UUID, in month: Month, _ transaction: borrowing Transaction) throws -> [Holding] {
        let categories: [MealCategory] = try MealCategory.all(of: school, in: transaction)
        return try transaction.records(
            """
            with held as materialized (
                select person_id, class_id, grade, category_id, entitlement_id, from_on, until_on, false as is_of_begun_day from entitled
                where school_id = \(school) and kind <> 'home' and from_on <= \(month.last)
                    and until_on >= \(month.first - 1)
                union all
                select person_id, class_id, grade, category_id, entitlement_id, from_on, until_on, true
                from (\(EntitledAtMeals.of(DiningPlace.finishing(at: school, on: Array(month.first...month.last))))) begun
                where kind <> 'home'
                union all
                select d.person_id, null, d.grade, c.id, null, d.day, d.day, false from \(decidedDays(at: school, in: month)) d
                join meal_category c on c.school_id = \(school) and c.kind <> 'home' and not c.ended
                    and d.grade is not null and d.day <= coalesce(c.valid_until, d.day)
                where c.kind = 'grade' or exists (
                    select from meal_entitlement e
                    where e.person_id = d.person_id and e.category_id = c.id and not e.ended
                        and d.day between e.valid_from and coalesce(e.valid_until, d.day) offset 0)
            )
            select e.person_id, e.class_id, e.grade, e.category_id, e.from_on, least(e.until_on, \(month.last)) as until_on,
                e.is_of_begun_day, (select valid_until from meal_entitlement where id = e.entitlement_id) as document_until
            from held e
            """
        ) { row -> Holding? in
            let id: UUID = try row["category_id"]
            guard let category = categories.first(where: { $0.id == id }) else { return nil }
            let until: Day = try row["until_on"]
            let ends: [Day?] = try [category.validUntil, row["document_until", as: Day?.self]]
            return try Holding(
                person: row["person_id"], classID: row["class_id"], category: category, grade: row["grade"], from: row["from_on"],
                until: until, outlastsStay: ends.allSatisfy { $0.map { $0 > until } ?? true }, isOfBegunDay: row["is_of_begun_day"])
        }.compactMap(\.self)
    }

    private static func unsettled(at school: UUID, in month: Month, _ transaction: borrowing Transaction) throws -> [Finding] {
        let ofMonth: SQL = "school_id = \(school) and day between \(month.first) and \(month.last)"
        let rows: [(UUID?, Day, Money, String?, [Int64])] = try transaction.rows(
            """
            select person_id, day, amount_kopecks, null::text, '{}'::bigint[] from (
                select id, person_id, day, amount_kopecks from sale
                where \(ofMonth) and (state = 'pending' or state = 'completed' and undone_because is not null)
                union
                select sale_id, person_id, day, amount_kopecks from sale_difference
                where \(ofMonth) and settled_at is null and checked_at is null
            ) unsettled
            union all
            select null, day, 0, till_name, array_agg(local_sequence) from sale
            where \(ofMonth) and till_id is not null and local_sequence is not null
            group by till_name, day having max(local_sequence)::numeric - min(local_sequence) >= count(distinct local_sequence)
            """, as: UUID?.self, Day.self, Money.self, String?.self, [Int64].self)
        let people: [UUID: PersonRecord] = try Directory.people(rows.compactMap { $0.0 }, in: transaction)
        return rows.compactMap { buyer, day, amount, till, numbers -> Finding? in
            if let buyer {
                let subject: Finding.Subject = people[buyer]?.isPupil == false ? .staff : .pupil(buyer)
                return Finding(kind: .unsettled, subject: subject, day: day, amount: amount)
            }
            guard let till, !DayReport.missing(among: numbers).isEmpty else { return nil }
            return Finding(kind: .notSent, subject: .till(till), day: day)
        }
    }
}
