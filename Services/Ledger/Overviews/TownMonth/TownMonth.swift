import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The sum of the reports on free meals of a municipality's schools, over one month or several (CT-3).
struct TownMonth: Sendable {
    typealias Figures = BudgetReport.Figures

    /// What a row of a report is about. Rows of different schools are added up if they agree in all of it.
    struct Subject: Sendable, Hashable {
        /// A title that the municipality has entered; nil for the schools' own categories, whose titles may name a child (CT-1).
        let title: String?
        /// The paying budget.
        let budget: MealBudget
        let grades: BudgetReport.Grades
    }

    struct Line: Sendable {
        let subject: Subject
        let isCorrection: Bool
        let figures: Figures
    }

    struct School: Sendable {
        enum State: String, Sendable {
            case closed, open
            /// The books have no meal of these months, so the school may have fed its pupils without Zvonok.
            case unknown
        }

        let id: UUID
        let name: String
        let state: State
        /// The days of these months on which it is the municipality's. A former school that only corrects earlier days has none.
        let days: [ClosedRange<Day>]
        let lines: [Line]
        /// The total of the months' own days, in which a child of two categories is one child.
        let own: Figures
        let shares: BudgetShares
        /// The closed months that these months correct.
        let correctedMonths: Set<Month>
        /// Whether the accountant has yet to decide about the municipality's meals of these months or earlier ones.
        let awaitsRecount: Bool
    }

    let id: UUID
    let name: String
    let months: ClosedRange<Month>
    let schools: [School]
    /// The rows of all schools together, in which a child counts once wherever he ate.
    let lines: [Line]
    /// The total of the months' own days; nil if no school has data.
    let own: Figures?
    /// The part of `shares` that corrects closed months.
    let correctedShares: BudgetShares

    /// What each budget finances, corrections included.
    var shares: BudgetShares { schools.map(\.shares).reduce(BudgetShares(), +) }
    /// The figure «Total with corrections», of which every other figure is a part.
    var whole: TownFigure { TownFigure(town: id, months: months) }

    func rows(areCorrections: Bool) -> [Line] { lines.filter { $0.isCorrection == areCorrections } }
}

extension Sequence<TownMonth.Line> {
    var amount: Money { map(\.figures.amount).total }
    var childDays: Int { reduce(0) { $0 + $1.figures.childDays } }
}

extension TownMonth {
    /// Reads all schools by the same number of statements, however many there are (CT-8).
    init(of id: UUID, months: ClosedRange<Month>, today: Day, in tx: borrowing Transaction) throws {
        let whole: TownFigure = TownFigure(town: id, months: months)
        try whole.allowTime(in: tx)
        let sums: [UUID?: [Sum]] = try Dictionary(grouping: Self.sums(of: whole, in: tx), by: \.school)
        let expected: [SchoolRecord] = try Directory.teachingSchools(ofMunicipality: id, during: whole.days, in: tx).filter { school in
            school.days(of: whole).contains { !school.isClosed(on: $0.lowerBound) }
        }
        let records: [SchoolRecord] = try Directory.schools(expected.map(\.id) + sums.keys.compactMap(\.self), in: tx)
        let books: [UUID: Books] = try Self.books(of: records, in: whole, sums: sums, today: today, tx)
        let shares: [UUID: BudgetShares] = try BudgetShares.bySchool(of: whole.entries, in: tx)
        self.id = id
        self.months = months
        name = try Directory.school(id, in: tx)?.name ?? ""
        schools = records.map { record in
            let found: [Sum] = sums[record.id] ?? []
            let isKnown: Bool = books[record.id]?.hasMeals == true || !found.isEmpty
            return School(
                id: record.id, name: record.name, state: !isKnown ? .unknown : books[record.id]?.isClosed == true ? .closed : .open,
                days: record.days(of: whole), lines: Self.lines(found), own: Self.own(found), shares: shares[record.id] ?? BudgetShares(),
                correctedMonths: Set(found.filter(\.isCorrection).flatMap(\.eatenIn).map(Month.init(of:))),
                awaitsRecount: isKnown && books[record.id]?.awaitsRecount == true)
        }
        lines = Self.lines(sums[nil] ?? [])
        own = schools.contains { $0.state != .unknown } ? Self.own(sums[nil] ?? []) : nil
        let corrections: TownFigure = TownFigure(town: id, months: months, part: .corrections)
        let corrected: [UUID: BudgetShares] =
            lines.contains(where: \.isCorrection) ? try BudgetShares.bySchool(of: corrections.entries, in: tx) : [:]
        correctedShares = corrected.values.reduce(BudgetShares(), +)
    }

    private struct Books {
        let isClosed: Bool
        let hasMeals: Bool
        let awaitsRecount: Bool
    }

    private struct Sum {
        /// Nil for all schools together.
        let school: UUID?
        /// Nil for the total of all rows.
        let subject: Subject?
        let isCorrection: Bool
        let figures: Figures
        /// The first days of the months in which the meals were eaten.
        let eatenIn: [Day]
        /// The first day of the last month whose report has a part in the sum.
        let lastReport: Day
    }

    /// Returns the rows ordered by title, budget and grades. The schools' own categories come last, and corrections after them.
    private static func lines(_ sums: [Sum]) -> [Line] {
        func order(_ line: Line) -> (Int, String, String, String) {
            let subject: Subject = line.subject
            let group: Int = (line.isCorrection ? 2 : 0) + (subject.title == nil ? 1 : 0)
            return (group, subject.title ?? "", subject.budget.rawValue, subject.grades.rawValue)
        }
        return sums.compactMap { sum in sum.subject.map { Line(subject: $0, isCorrection: sum.isCorrection, figures: sum.figures) } }
            .sorted { order($0) < order($1) }
    }

    private static func own(_ sums: [Sum]) -> Figures { sums.first { $0.subject == nil && !$0.isCorrection }?.figures ?? Figures([]) }

    /// Reads the state of each school's books, for the months in which it is the municipality's or corrects the municipality's days.
    private static func books(
        of schools: [SchoolRecord], in whole: TownFigure, sums: [UUID?: [Sum]], today: Day, _ tx: borrowing Transaction
    ) throws -> [UUID: Books] {
        let firsts: [Day] = schools.map { Month(of: $0.days(of: whole).first?.lowerBound ?? whole.days.lowerBound).first }
        let lasts: [Day] = schools.map { school in
            let placed: Day = school.days(of: whole).last?.upperBound ?? whole.days.lowerBound - 1
            return min(placed, school.closedOn.map { $0 - 1 } ?? placed)
        }
        let reports: [Day] = zip(schools, lasts).map { school, last in
            (sums[school.id] ?? []).map(\.lastReport).reduce(Month(of: last).first, max)
        }
        // Only an account's first day to recount is stored, so the recount may touch every day from that one until today.
        let rows: [(UUID, Books)] = try tx.records(
            """
            with placed as materialized \(Directory.placements(inMunicipality: whole.town))
            select s.id, exists (select from closed_month where school_id = s.id and month >= s.last_report offset 0) as is_closed,
                exists (select from closed_month where school_id = s.id and month between s.first_month and s.last_day offset 0)
                    or exists (select from told_month where school_id = s.id and month between s.first_month and s.last_day offset 0)
                    or exists (select from cash_movement where school_id = s.id and month between s.first_month and s.last_day offset 0)
                    as has_meals,
                exists (
                    select from account_to_recount due join placed using (school_id)
                    where school_id = s.id and due.first_day <= least(s.last_day, placed.until_on)
                        and placed.from_on <= least(s.last_day, \(today)::date)
                    offset 0) as awaits_recount
            from unnest(\(schools.map(\.id))::uuid[], \(firsts)::date[], \(lasts)::date[], \(reports)::date[])
                s (id, first_month, last_day, last_report)
            """
        ) { try ($0["id"], Books(isClosed: $0["is_closed"], hasMeals: $0["has_meals"], awaitsRecount: $0["awaits_recount"])) }
        return Dictionary(uniqueKeysWithValues: rows)
    }

    private static func sums(of whole: TownFigure, in tx: borrowing Transaction) throws -> [Sum] {
        try tx.records(
            """
            select school_id, title, budget, is_primary, is_correction, count(distinct account_id) as children,
                sum(child_days)::bigint as child_days, sum(amount)::bigint as amount, jsonb_agg(distinct eaten_in) as eaten_in,
                max(month) as last_report
            from (
                select school_id, account_id, title, budget, is_primary, month, day < month as is_correction,
                    date_trunc('month', day::timestamp)::date as eaten_in, sum(child_days) as child_days, sum(amount) as amount
                from \(whole.entries) entry group by 1, 2, 3, 4, 5, 6, 7, 8
            ) child
            group by is_correction, rollup (school_id), rollup ((title, budget, is_primary))
            """
        ) { row in
            let title: String? = try row["title"]
            let grades: BudgetReport.Grades = try row["is_primary", as: Bool?.self] == true ? .primary : .senior
            let budget: MealBudget? = try row["budget", as: String?.self].flatMap { MealBudget(rawValue: $0) }
            return try Sum(
                school: row["school_id"], subject: budget.map { Subject(title: title, budget: $0, grades: grades) },
                isCorrection: row["is_correction"], figures: Figures(row), eatenIn: row["eaten_in", as: JSON<[Day]>.self].value,
                lastReport: row["last_report"])
        }
    }
}

extension SchoolRecord {
    /// Returns the days of a figure's months on which the school is its municipality's, the earliest first.
    fileprivate func days(of figure: TownFigure) -> [ClosedRange<Day>] {
        placements.filter { $0.municipalityID == figure.town }.compactMap { placement in
            let first: Day = max(placement.first ?? figure.days.lowerBound, figure.days.lowerBound)
            let last: Day = min(placement.last ?? figure.days.upperBound, figure.days.upperBound)
            return first <= last ? first...last : nil
        }
    }
}
