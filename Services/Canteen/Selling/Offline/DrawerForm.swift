import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A cashier counts her drawer to close her shift, or corrects a count of today.
struct DrawerForm {
    struct Fields: Inputs {
        let float: Input<Money> = Input.sum("float", .tr("Change at the start of the shift"), in: Self.sums).or(.zero)
        let counted: Input<Money> = .sum("counted", .tr("In the drawer now"), in: Self.sums)
        let handedIn: Input<Money> = Input.sum(
            "handed-in", .tr("Of it, handed in"), in: Self.sums, hint: .tr("The rest stays in the drawer as the next shift's change.")
        ).or(.zero)
        /// The sender's shift of today that is corrected, or a token from which the shift that is closed gets its id.
        let shift: Input<UUID?> = Input.identifier("shift").optional

        private static let sums: ClosedRange<Money> = Money.zero...Money(roubles: 1_000_000)
    }

    static let inputs = Fields()
    let database: Database

    func count(_ visit: Visit) async throws -> Answer {
        let inputs: Fields = Self.inputs
        let (float, counted, handedIn, named) = try await visit.formReader().read(
            inputs.float, inputs.counted, inputs.handedIn, inputs.shift)
        guard handedIn <= counted else { throw FieldErrors(inputs.handedIn, visit.tr("That is more than was counted in the drawer.")) }
        let cashier: UUID = visit.viewer.personID
        try await database.transaction { tx in
            let (school, till) = try TillForm.place(of: visit, in: tx)
            let day: Day = school.zone.day(of: visit.now)
            try tx.execute("select pg_advisory_xact_lock(hashtextextended(\("drawer of " + cashier.text), 0))")
            let shifts: [Drawer] = try Drawer.own(of: cashier, at: school.id, on: day, in: tx)
            let meant: UUID? = named.map { id in
                shifts.contains { $0.count?.shift == id } ? id : .derived(from: cashier, "shift of form \(id.text)")
            }
            // A form that names no shift corrects the last one, unless a sale has opened another.
            let shift: UUID = meant ?? shifts.last?.count?.shift ?? .v7(at: visit.now)
            let known: ShiftCount? = shifts.compactMap(\.count).first { $0.shift == shift }
            if let known, (known.float, known.counted, known.handedIn) == (float, counted, handedIn) { return }
            // A correction stays at the till of its shift, from whichever computer it is sent.
            let previous: UUID? = try known == nil ? ShiftCount.last(at: till?.id, of: school.id, on: day, in: tx)?.shift : nil
            try ShiftCount(
                shift: shift, cashier: cashier, day: day, float: float, counted: counted, handedIn: handedIn, countedAt: visit.now,
                till: known == nil ? till?.id : known?.till
            ).save(at: school.id, after: previous, in: tx)
        }
        return .seeOther("/canteen/till/shift")
    }
}
