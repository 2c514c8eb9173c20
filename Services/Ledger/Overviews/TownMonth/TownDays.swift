import Directory
import Events
import Foundation
import Kernel
import Postgres

/// One figure of a municipality's month by school and by the day of the meals. A child counts once in each of its sums.
struct TownDays: Sendable {
    struct School: Sendable {
        let record: SchoolRecord
        let figures: BudgetReport.Figures
    }

    /// The schools that have a part in the figure, by name.
    let schools: [School]
    let days: [Day: BudgetReport.Figures]
    let total: BudgetReport.Figures

    /// Reads all schools by the same number of statements, however many there are (CT-8).
    init(_ figure: TownFigure, in tx: borrowing Transaction) throws {
        try figure.allowTime(in: tx)
        var bySchool: [UUID: BudgetReport.Figures] = [:]
        var byDay: [Day: BudgetReport.Figures] = [:]
        var whole: BudgetReport.Figures = BudgetReport.Figures([])
        let sums: [(UUID?, Day?, BudgetReport.Figures)] = try tx.records(
            """
            select school_id, day, count(distinct account_id) as children, sum(child_days)::bigint as child_days,
                sum(amount)::bigint as amount
            from \(figure.entries) entry group by grouping sets ((school_id), (day), ()) having count(*) > 0
            """
        ) { try ($0["school_id"], $0["day"], BudgetReport.Figures($0)) }
        for (school, day, figures) in sums {
            switch (school, day) {
            case (let school?, _): bySchool[school] = figures
            case (nil, let day?): byDay[day] = figures
            case (nil, nil): whole = figures
            }
        }
        schools = try Directory.schools(Array(bySchool.keys), in: tx).compactMap { record in
            bySchool[record.id].map { School(record: record, figures: $0) }
        }
        days = byDay
        total = whole
    }
}
