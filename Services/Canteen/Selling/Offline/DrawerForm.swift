import Directory
import Kernel
import Postgres
import Web

/// A cashier counts her drawer at the end of the shift.
struct DrawerForm {
    struct Fields: Inputs {
        let float: Input<Money> = Input.sum("float", .tr("Change at the start of the shift"), in: Self.sums).or(.zero)
        let counted: Input<Money> = .sum("counted", .tr("In the drawer now"), in: Self.sums)

        private static let sums: ClosedRange<Money> = Money.zero...Money(roubles: 1_000_000)
    }

    static let inputs = Fields()
    let database: Database

    func count(_ visit: Visit) async throws -> Answer {
        let (float, counted) = try await visit.formReader().read(Self.inputs.float, Self.inputs.counted)
        let count = Drawer.Count(
            cashier: visit.viewer.personID, float: float, counted: counted, countedAt: visit.now)
        try await database.transaction { tx in
            let school: SchoolRecord = try TillForm.place(of: visit, in: tx).school
            try count.save(at: school.id, on: school.zone.day(of: visit.now), in: tx)
        }
        return .seeOther("/canteen/till/shift")
    }
}
