import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Identity
@testable import Ledger

/// Enters the plan's changes, and checks that the past keeps its figures.
extension PlayedTown {
    private struct Figure: Hashable, Sendable {
        let name: String
        /// The last day that it depends on.
        let day: Day
    }

    /// Enters a change. No figure of a day before its first one may differ, and new terms change no figure at all before their recount.
    func enter(_ change: TownPlan.Change) async throws {
        let before: [Figure: String] = try await figures(on: change.entered)
        try await send(change)
        try await tellCategories()
        var moved: Set<Figure> = try await figures(differingFrom: before, on: change.entered)
        if case .terms = change.subject {
            expectEqual(moved, [], "\(change) before its recount")
            try await recountWaiting()
            moved = try await figures(differingFrom: before, on: change.entered)
        }
        expectEqual(moved.filter { $0.day < change.from }, [], "\(change)")
        expectEqual(!moved.isEmpty, change.from <= change.entered, "whether \(change) reaches any figure")
    }

    private func send(_ change: TownPlan.Change) async throws {
        let now: Date = now
        switch change.subject {
        case .terms(let meals, let budget):
            let form: [String: String] = [
                "title": TownPlan.townCategory, "grade-from": "5", "grade-to": "11", "budget": budget, "terms-from": change.from.iso,
            ]
            try await office("town").submit(
                categoryAddress(TownPlan.townCategory), form.merging(DaySchool.field("meal", texts: meals)) { $1 })
        case .caterer(let school):
            let caterers: [String] = TownPlan.schools[school].caterers
            let form: [String: String] = [
                "former": id(caterers[0]).text, "caterer": id(caterers[1]).text, "first": change.from.iso, "confirmed": "yes",
                "roles-asked": "yes",
            ]
            try await director(school).submit(address("identity", school) + "/caterer-change", form)
            try await portal.carry()
            try await signContract(with: caterers[1], at: school, from: change.from)
        case .municipality(let school):
            let move: PlaceSchools = PlaceSchools(schools: ["school\(school)"], municipality: "neighbour", from: change.from, now: now)
            try await portal.at("identity") { try move.run(in: $0, $1) }
        case .closing(let school):
            let closing: ChangeSchool = ChangeSchool(school: id(school: school), change: .close(from: change.from), now: now)
            try await portal.at("identity") { _ = try closing.run(in: $0, $1) }
        }
    }

    /// Every accountant whose school has meals to recount confirms what the page proposes.
    private func recountWaiting() async throws {
        let waiting: [UUID] = try await portal.six.member("ledger").database.rows("select school_id from account_to_recount", as: UUID.self)
        for school in TownPlan.schools.indices where waiting.contains(id(school: school)) {
            try await accountant(school).applyProposedRecount(at: address("ledger", school) + "/recount", reason: "Новые условия")
        }
        try await carry()
    }

    private func figures(differingFrom before: [Figure: String], on today: Day) async throws -> Set<Figure> {
        let after: [Figure: String] = try await figures(on: today)
        return Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
    }

    /// Returns each day's attendance, each day's sums of both towns by budget, and the debts of the schools that change their caterer.
    private func figures(on today: Day) async throws -> [Figure: String] {
        var figures: [Figure: String] = try await portal.six.member("ledger").database.read { try money(on: today, in: $0) }
        let file: Data = try await office("town").bytes("/journal/\(town)/today.xlsx")
        let sheets: [Sheet] = try TableFile(file, name: "attendance.xlsx").grids()
        for row in sheets.last?.rows ?? [] {
            if let day: Day = Day(row[0]) { figures[Figure(name: "attendance", day: day)] = row.cells.joined(separator: " ") }
        }
        expect(figures.keys.contains { $0.name == "attendance" } || today < plan.mornings[0], "the file of \(today) has no days")
        return figures
    }

    private func money(on today: Day, in tx: borrowing Transaction) throws -> [Figure: String] {
        var figures: [Figure: String] = [:]
        let month: Month = Month(of: today)
        for name in ["town", "neighbour"] {
            for budget in MealBudget.allCases {
                for (day, sums) in try TownDays(TownFigure(town: id(name), months: month...month, budget: budget), in: tx).days {
                    figures[Figure(name: "\(name), \(budget)", day: day)] = "\(sums.children) \(sums.childDays) \(sums.amount)"
                }
            }
        }
        for (number, school) in TownPlan.schools.enumerated() where school.caterers.count > 1 {
            let accounts: SupplierAccounts = try SupplierAccounts(of: id(school: number), in: tx)
            // No change may alter what a school owes its caterers together.
            figures[Figure(name: "\(school.name), all contracts", day: plan.first)] = "\(accounts.account(of: nil).debt())"
            let first: Money = accounts.account(of: accounts.terms.contract(on: plan.first).id).debt()
            figures[Figure(name: "\(school.name), first contract", day: today)] = "\(first)"
        }
        return figures
    }
}
