import Foundation
import Kernel
import Postgres
import Web

/// The charges, refunds, corrections and reversals behind a row or a day of a class's sheet.
struct SheetLinesPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let title: String
        let what: String
        let cost: Money
        let costText: String
        /// A text that splits the cost among budget, subsidy and parents.
        let shares: String
        /// The address of the pupil's page; nil where the reader may not open it.
        var pupilPage: String?
    }

    struct Query: Inputs {
        let sheet = MealSheets.query
        let child = Input.identifier("child")
        let day = CanteenInputs.day
    }

    private struct Movement: Sendable {
        let person: UUID
        let day: Day
        let meal: MealKind?
        let kind: String
        let sums: MealSums
    }

    static let template = "month/lines"
    static let query = Query()
    let title: String
    let section: String
    let about: String
    let lines: [Line]
    let total: Line
    let back: String
    /// The address of the page of the pupil whom the title names.
    let pupilPage: String?

    init(for visit: Visit, _ database: Database) async throws {
        let child = visit.query(Self.query.child)
        let day = visit.query(Self.query.day)
        let (read, movements, links) = try await database.read { tx in
            let read = try MealSheets(for: visit, isOne: true, in: tx)
            let all = read.sheets.flatMap { $0.fed + $0.corrections }
            let keys = Set(all.filter { $0.person == (child ?? $0.person) && $0.day == (day ?? $0.day) }.map(\.key))
            guard child == nil || all.contains(where: { $0.person == child }) else { throw Problem.notFound }
            let movements = try tx.records(
                """
                select m.person_id, m.day, m.meal, m.kind, m.cost, m.budget, m.subsidy
                from \(read.booked.movements(of: Array(Set(keys.map(\.person))))) m
                where m.cost <> 0 or m.kind = 'correction' order by m.day, m.made_at, m.kind, m.id
                """
            ) { row in
                try Movement(
                    person: row["person_id"], day: row["day"],
                    meal: row["meal", as: String?.self].flatMap(MealKind.init(rawValue:)), kind: row["kind"],
                    sums: MealSums(cost: row["cost"], budget: row["budget"], subsidy: row["subsidy"]))
            }
            // A link beside an account's number would tell whose it is.
            let links: StaffLinks? = read.naming.isNamed ? try StaffLinks(visit, pupils: keys.map(\.person), in: tx) : nil
            return (read, movements.filter { keys.contains(FedDay.Key(person: $0.person, day: $0.day)) }, links)
        }
        let naming = read.naming
        let booked = read.booked
        let schoolClass = visit.query(MealSheets.query.schoolClass)
        if let child { visit.looks(at: child) }
        func date(_ day: Day) -> String { visit.format.date(day, thisYear: visit.today.year) }
        func line(_ title: String, _ what: String, _ sums: MealSums) -> Line {
            let shares: [(Money, String)] = [
                (sums.budget, visit.tr("budget %@", visit.format.money(sums.budget))),
                (sums.subsidy, visit.tr("subsidy %@", visit.format.money(sums.subsidy))),
                (sums.parents, visit.tr("parents %@", visit.format.money(sums.parents))),
            ]
            return Line(
                title: title, what: what, cost: sums.cost, costText: visit.format.column(sums.cost),
                shares: shares.filter { $0.0 != .zero }.map(\.1).joined(separator: ", "))
        }
        title = child.map(naming.pupil) ?? day.map(date) ?? visit.tr("Meal sheet")
        pupilPage = child.flatMap { links?.pupil($0) }
        section = visit.sections.contains("month") ? "month" : "class-meals"
        about = "\(visit.tr("Meal sheet, %@", naming.schoolClass(schoolClass))) · \(booked.month.period(visit))"
        let ordered = child == nil ? movements.sorted { naming.order(of: $0.person) < naming.order(of: $1.person) } : movements
        lines = ordered.map { one in
            let way = [
                "refund": visit.tr("refunded since"), "reversal": visit.tr("the sale was undone"), "correction": visit.tr("recounted"),
            ][one.kind]
            let what = [child == nil && day == nil ? date(one.day) : nil, one.meal.map { visit.tr($0.title) }, way].compactMap(\.self)
            var shown: Line = line(child == nil ? naming.pupil(one.person) : date(one.day), what.joined(separator: ", "), one.sums)
            if child == nil { shown.pupilPage = links?.pupil(one.person) }
            return shown
        }
        total = line(visit.tr("Altogether"), "", movements.map(\.sums).total)
        back = Routes.address(
            "/canteen/schools/{school}/meal-sheet", booked.school, query: ["month": booked.month.iso, "class": schoolClass])
    }
}
