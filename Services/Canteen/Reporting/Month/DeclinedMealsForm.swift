import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The accountant charges or dismisses the ticked declined meals of a month.
struct DeclinedMealsForm {
    enum Decision: String, CaseIterable, Sendable {
        case charge, dismiss
    }

    struct Fields: Inputs {
        let charges: Input<[UUID]> = Input<UUID>.identifier("charge").many
        let decision: Input<Decision> = Input<Decision>.choice("decision", of: Decision.allCases).explained(.tr("Choose one."))
    }

    /// How many meals the form that was just sent has decided.
    struct Outcome: Inputs {
        let charged: Input<Int> = Input<Int>.whole("charged", in: 0...1_000_000)
        let dismissed: Input<Int> = Input<Int>.whole("dismissed", in: 0...1_000_000)
    }

    static let inputs: Fields = Fields()
    static let outcome: Outcome = Outcome()

    let database: Database
    let outbox: Outbox

    /// A form that comes twice, or from an outdated page, decides only the meals that still stand as it showed them.
    func decide(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let month: Month = Month(askedIn: visit)
        let (ticked, decision) = try await visit.formReader().read(Self.inputs.charges, Self.inputs.decision)
        guard !ticked.isEmpty else { throw FieldErrors(Self.inputs.charges, visit.tr("Tick at least one meal.")) }
        let wanted: Set<UUID> = Set(ticked)
        let count: Int = try await database.transaction { [outbox] tx in
            let booked: BookedMonth = try BookedMonth.of(school, month, in: tx)
            try Serving.lock(Array(Set(DeclinedMeal.all(of: booked, in: tx).filter { wanted.contains($0.chargeID) }.map(\.child))), in: tx)
            // A till or a tutor may have charged one before the lock was taken.
            let meals: [DeclinedMeal] = try DeclinedMeal.all(of: booked, in: tx).filter { wanted.contains($0.chargeID) }
            return try decision == .charge
                ? DeclinedMeal.charge(meals, of: booked, by: visit.viewer.personID, in: tx, outbox, at: visit.now)
                : DeclinedMeal.dismiss(meals, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther(
            Routes.address(
                "/canteen/schools/{school}/month/checks", school,
                query: ["month": month.iso, "charged": decision == .charge ? count : nil, "dismissed": decision == .dismiss ? count : nil]))
    }

    /// Returns what the form that led to this page has done; nil if none did.
    static func done(_ visit: Visit) -> String? {
        let charged: Int? = visit.query(outcome.charged)
        guard let count = charged ?? visit.query(outcome.dismissed) else { return nil }
        guard count > 0 else { return visit.tr("Nothing was changed: these meals are decided already.") }
        return charged == nil ? visit.tr("Meals left without a charge: %@.", count) : visit.tr("Meals sent to be charged: %@.", count)
    }
}
