import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The forms that confirm who of a class ate, and undo those charges.
struct EatenForm {
    struct Fields: Inputs {
        let day = CanteenInputs.day
        let meal = CanteenInputs.meal
        let eaten = Input.identifier("eaten").many
        /// The children to charge again after a refused or undone charge.
        let again = Input.identifier("again").many
        /// The children who bought this meal at a till and had another portion with the class.
        let second = Input.identifier("second").many
        /// The sum on the button, in kopecks; if the actual sum differs, it is shown first and nothing is charged.
        let shownSum = Input.whole("kopecks", in: 0...1_000_000_000).optional
    }

    struct UndoFields: Inputs {
        let day = CanteenInputs.day
        let meal = CanteenInputs.meal
        let sales = Input.identifier("sale").many
    }

    static let inputs = Fields()
    static let undoInputs = UndoFields()
    let database: Database
    let outbox: Outbox

    func confirm(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        guard let day = reader[inputs.day], let meal = reader[inputs.meal] else { throw Problem.badRequest }
        let (eaten, again, second, shown) = try reader.read(inputs.eaten, inputs.again, inputs.second, inputs.shownSum)
        let confirm = ConfirmMeal(
            schoolClass: schoolClass, day: day, meal: meal, ticks: MealTicks(eaten: Set(eaten), again: Set(again), second: Set(second)),
            by: visit.viewer.personID, shownSum: shown.map { Money(kopecks: Int64($0)) })
        let asked: Int
        do {
            asked = try await database.transaction { [outbox] in try confirm.run(in: $0, outbox: outbox, at: visit.now) }
        } catch ConfirmMeal.Refused.notNow {
            throw FieldErrors(["form": visit.tr("A meal is confirmed on its day or within a week after it.")])
        } catch ConfirmMeal.Refused.otherSum(let sum) {
            let words = visit.tr("Nothing is charged yet: the sum is now %@. Check the list and press again.", visit.format.money(sum))
            throw FieldErrors(["form": words])
        }
        if asked > 0 { try await waitForLedger(schoolClass, day) }
        await CanteenNews.ordersChanged.tell(database)
        return Self.backToList(schoolClass, day, meal)
    }

    func undo(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.undoInputs
        guard let day = reader[inputs.day], let meal = reader[inputs.meal] else { throw Problem.badRequest }
        let sales = try reader.read(inputs.sales)
        guard !sales.isEmpty else { throw FieldErrors(["form": visit.tr("Tick whose charge to take back.")]) }
        let undo = UndoMeal(schoolClass: schoolClass, day: day, meal: meal, sales: Set(sales))
        let undone = try await database.transaction { [outbox] in try undo.run(in: $0, outbox: outbox, at: visit.now) }
        guard undone > 0 else {
            throw FieldErrors(["form": visit.tr("A charge can be taken back on the day it was made; later it takes a refund.")])
        }
        try await waitForLedger(schoolClass, day)
        return Self.backToList(schoolClass, day, meal)
    }

    private static func backToList(_ schoolClass: UUID, _ day: Day, _ meal: MealKind) -> Answer {
        .seeOther(Routes.address("/canteen/classes/{class}/eaten", schoolClass, query: ["day": day, "meal": meal.rawValue]))
    }

    /// Waits up to a second and a half for Ledger's answers, so that the page can show them. Otherwise it says that they are on their way.
    private func waitForLedger(_ schoolClass: UUID, _ day: Day) async throws {
        for _ in 0..<10 {
            let waiting = try await database.rows(
                """
                select 1 from sale where class_id = \(schoolClass) and day = \(day)
                    and (state = 'pending' or state = 'completed' and undone_because is not null) limit 1
                """, as: Int.self)
            if waiting.isEmpty { return }
            try await Task.sleep(for: .milliseconds(150))
        }
    }
}
