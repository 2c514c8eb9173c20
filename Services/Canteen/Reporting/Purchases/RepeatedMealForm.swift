import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The form with which the accountant returns a meal that was sold twice, or says that it was a second portion.
struct RepeatedMealForm {
    struct Fields: Inputs {
        let meal: Input<MealKind> = CanteenInputs.meal
        let isSecondPortion: Input<Bool> = .tick("second")
    }

    static let inputs = Fields()

    let database: Database
    let outbox: Outbox

    /// A form that comes twice, or from an outdated page, changes nothing and leads to the report as it stands.
    func decide(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        guard let sale = try await Sale.sale(visit.uuid("sale"), database), sale.schoolID == school else {
            throw Problem.notFound
        }
        let (meal, isSecondPortion) = try await visit.formReader().read(Self.inputs.meal, Self.inputs.isSecondPortion)
        let isDone: Bool = try await database.transaction { [outbox] tx in
            try RepeatedMeal.decide(
                meal, of: sale, isSecondPortion: isSecondPortion, by: visit.viewer.personID, at: visit.now, in: tx,
                outbox: outbox)
        }
        return .seeOther(DayReportPage.address(of: sale.day, at: school, isSaved: isDone))
    }
}
