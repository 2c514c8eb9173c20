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
        /// Charges meals that the page showed as dismissed.
        case chargeDismissed = "charge-dismissed"
    }

    struct Fields: Inputs {
        let charges: Input<[UUID]> = Input<UUID>.identifier("charge").many
        let decision: Input<Decision> = Input<Decision>.choice("decision", of: Decision.allCases).explained(.tr("Choose one."))
    }

    /// How many meals the form that was just sent has decided.
    struct Outcome: Inputs {
        let charged: Input<Int> = Input<Int>.whole("charged", in: 0...1_000_000)
        let dismissed: Input<Int> = Input<Int>.whole("dismissed", in: 0...1_000_000)
        /// Those that were not charged because somebody had dismissed them meanwhile.
        let skipped: Input<Int> = Input<Int>.whole("skipped", in: 0...1_000_000)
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
        let (count, skipped): (Int, Int) = try await database.transaction { [outbox] tx in
            let booked: BookedMonth = try BookedMonth.of(school, month, in: tx)
            try Serving.lock(Array(Set(DeclinedMeal.all(of: booked, in: tx).filter { wanted.contains($0.chargeID) }.map(\.child))), in: tx)
            // A till or a tutor may have charged one before the lock was taken.
            let meals: [DeclinedMeal] = try DeclinedMeal.all(of: booked, in: tx).filter { wanted.contains($0.chargeID) }
            let by: UUID = visit.viewer.personID
            guard decision != .dismiss else { return try (DeclinedMeal.dismiss(meals, by: by, in: tx, at: visit.now), 0) }
            let due: [DeclinedMeal] = meals.filter { decision == .chargeDismissed || !$0.isDismissed }
            return try (DeclinedMeal.charge(due, of: booked, by: by, in: tx, outbox, at: visit.now), meals.count - due.count)
        }
        return .seeOther(
            Routes.address(
                "/canteen/schools/{school}/month/checks", school,
                query: [
                    "month": month.iso, "charged": decision == .dismiss ? nil : count, "dismissed": decision == .dismiss ? count : nil,
                    "skipped": skipped > 0 ? skipped : nil,
                ]))
    }

    /// Returns what the form that led to this page has done; nil if none did.
    static func done(_ visit: Visit) -> String? {
        let charged: Int? = visit.query(outcome.charged)
        guard let count = charged ?? visit.query(outcome.dismissed) else { return nil }
        if let skipped = visit.query(outcome.skipped) {
            return visit.tr("Meals sent to be charged: %@.", count) + " "
                + visit.tr("Skipped, because they were left without a charge meanwhile: %@.", skipped)
        }
        guard count > 0 else { return visit.tr("Nothing was changed: these meals are decided already.") }
        return charged == nil ? visit.tr("Meals left without a charge: %@.", count) : visit.tr("Meals sent to be charged: %@.", count)
    }
}
