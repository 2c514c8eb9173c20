import Foundation
import Kernel
import Postgres

/// The days of a school's week, each with what the kitchen has written for it.
struct MenuWeek: Sendable {
    struct OneDay: Sendable {
        let day: Day
        /// Whether the school serves meals on this day.
        let isFed: Bool
        let published: [DraftMeal]
        let draft: MenuDraft?

        /// Whether the day has a published menu or a draft.
        var isWritten: Bool { draft != nil || !published.isEmpty }
        /// Whether the day has a draft that is complete enough to publish.
        var isReady: Bool { draft.map { !$0.meals.isEmpty && $0.meals.allSatisfy(\.flaws.isEmpty) } ?? false }
    }

    let days: [OneDay]
    let cycle: CyclicMenu

    init(of school: UUID, around day: Day, in transaction: borrowing Transaction) throws {
        let monday = day.monday
        let sunday = day.monday + 6
        let calendar = try MealCalendar.of(school, from: monday, through: sunday, in: transaction)
        let served = try MenuOfDay.served(school: school, from: monday, until: sunday, in: transaction)
        let drafts = try MenuDraft.of(school, from: monday, until: sunday, in: transaction)
        days = (monday...sunday).map { day in
            OneDay(day: day, isFed: calendar.hasMeals(day), published: (served[day] ?? []).map { DraftMeal($0.meal) }, draft: drafts[day])
        }
        cycle = try CyclicMenu.of(school, in: transaction)
    }

    /// Returns those of `rations` that have no meal in a day's draft or menu; empty if the day has neither.
    ///
    /// A ration whose name gives no grades or special group counts as feeding everybody.
    func lacking(of rations: [String], on one: OneDay) -> [String] {
        func isForAll(_ name: String) -> Bool { RationName.of(name).grades == nil && !RationName.of(name).isForFew }
        let written = Set((one.draft?.meals ?? one.published).map(\.ration)).map(cycle.ration(named:))
        guard !written.isEmpty, !written.contains(where: isForAll) else { return [] }
        return rations.filter { !written.contains($0) && !isForAll($0) }
    }

    /// The days that the cycle may fill: children eat on them, they are not over, and nobody has written their menu.
    func open(from today: Day) -> [Day] { days.filter { $0.isFed && $0.day >= today && !$0.isWritten }.map(\.day) }
}
