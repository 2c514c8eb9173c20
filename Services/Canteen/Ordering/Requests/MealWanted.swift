import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Whether a child's meal is ordered, by his family or his class; read before and after one of the family changes it.
struct MealWanted: Sendable {
    private let child: ChildRecord
    private let meal: MealKind
    private let day: Day
    private let onDay: Bool
    /// By the standing orders alone.
    private let fromDayOn: Bool

    init(_ meal: MealKind, by child: ChildRecord, on day: Day, in tx: borrowing Transaction) throws {
        self.child = child
        self.meal = meal
        self.day = day
        let orders = try MealOrders(of: [child.id], at: [child.schoolID], on: day, in: tx)
        let order: MealOrder = orders[child.id, meal, at: child.schoolID]
        let days: SchoolDays = try Directory.schoolDays(of: child.schoolID, in: tx)
        let learning: LearningDay = days.learningDay(day, of: child.classID ?? SchoolDays.noClass, pupil: child.id)
        onDay = order.isWanted && (order.comes || StayingHome.Cooking(learning) != .forThoseWhoCome)
        let standing = try MealOrders(
            of: [child.id], at: [child.schoolID], on: day, isStandingOnly: true, in: tx)
        fromDayOn = standing[child.id, meal, at: child.schoolID].isWanted
    }

    /// Returns what the other parents are to be told of an adult's change.
    func changes(since before: MealWanted, by adult: UUID, at now: Date) -> [AdultChangedMeal] {
        changes(since: before, at: now).map {
            AdultChangedMeal(
                personID: child.id, changedBy: adult, meal: $0.meal, day: day, isStanding: $0.isStanding, isWanted: $0.isWanted, at: now)
        }
    }

    /// Returns what the parents are to be told; nothing where the meal is as it was.
    func changes(since before: MealWanted, at now: Date) -> [PupilChangedMeal] {
        func change(isStanding: Bool, isWanted: Bool) -> PupilChangedMeal {
            PupilChangedMeal(
                personID: child.id, schoolID: child.schoolID, meal: meal.rawValue, day: day, isStanding: isStanding,
                isWanted: isWanted, at: now)
        }
        let standing: [PupilChangedMeal] =
            fromDayOn == before.fromDayOn ? [] : [change(isStanding: true, isWanted: fromDayOn)]
        // A change for good speaks of its first day too.
        let isTold: Bool = onDay == before.onDay || !standing.isEmpty && onDay == fromDayOn
        return standing + (isTold ? [] : [change(isStanding: false, isWanted: onDay)])
    }
}
