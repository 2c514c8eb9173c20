import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Saying who ate.
struct EatenForm {
    struct Fields: Inputs {
        let day = CanteenInputs.day
        let meal = CanteenInputs.meal
        let eaten = Input.identifier("eaten").many
        /// Who could not pay and is charged once more.
        let again = Input.identifier("again").many
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func confirm(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let (reader, inputs) = (try await visit.formReader(), Self.inputs)
        guard let day = reader[inputs.day], let meal = reader[inputs.meal] else { throw Problem.badRequest }
        let (eaten, again) = try reader.read(inputs.eaten, inputs.again)
        let confirm = ConfirmMeal(
            schoolClass: schoolClass, day: day, meal: meal, eaten: Set(eaten), again: Set(again), by: visit.viewer.personID)
        let asked: Int
        do {
            asked = try await database.transaction { [outbox] in try confirm.run(in: $0, outbox: outbox, at: visit.now) }
        } catch ConfirmMeal.Refused.notNow {
            throw FieldErrors(["form": visit.tr("A meal is confirmed on its day or within a week after it.")])
        }
        if asked > 0 { try await settled(schoolClass, day) }
        await CanteenService.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/classes/{class}/eaten", schoolClass, query: ["day": day, "meal": meal.rawValue]))
    }

    /// The tutor reads at once who could pay: Ledger mostly answers in a moment. If not, the page says that it is being charged.
    private func settled(_ schoolClass: UUID, _ day: Day) async throws {
        for _ in 0..<10 {
            let waiting = try await database.rows(
                "select 1 from sale where class_id = \(schoolClass) and day = \(day) and state = 'pending' limit 1", as: Int.self)
            if waiting.isEmpty { return }
            try await Task.sleep(for: .milliseconds(150))
        }
    }
}
