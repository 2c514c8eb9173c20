import Foundation
import Kernel
import Service
import Support
import Testing

@testable import Canteen
@testable import Postgres

/// The schema in which `drawer_count` could hold counts that `shift_count` lacks.
private let withLooseCounts: [Migrations] = CanteenService.migrations.map { series in
    guard series.name == "canteen" else { return series }
    return Migrations(
        series.name, files: series.files.filter { $0.number < 2300 }.map { ($0.name, $0.text) },
        functions: series.functions.filter { !["record_protections", "dated_rate", "entitled"].contains($0.name) }
            .map { ($0.name, $0.text) })
}

@Suite("Counts of a drawer without a shift", .database(withLooseCounts), .newConnections) struct DrawerCountUpgradeTests {
    let canteen: CanteenOfTests = CanteenOfTests()

    @Test("The upgrade makes a shift of a count that has none, and repeats no count that has one") func upgrade() async throws {
        let school: UUID = canteen.school
        let today: Day = canteen.today
        let known: ShiftCount = ShiftCount(
            shift: .v7(), cashier: canteen.cashier, day: today, float: Money(roubles: 100), counted: Money(roubles: 850),
            handedIn: Money(roubles: 700), countedAt: canteen.now)
        try await canteen.database.transaction { tx in
            try known.save(at: school, after: nil, in: tx)
            try tx.execute(
                """
                insert into drawer_count values (\(school), \(today), \(known.cashier), 10000, 85000, \(known.countedAt)),
                    (\(school), \(today - 1), \(known.cashier), 50000, 51000, \(known.countedAt - 86_400))
                """)
        }
        try await Migrations.apply(CanteenService.migrations, to: canteen.database)
        let counts: [ShiftCount] = try await canteen.database.read { try ShiftCount.all(at: school, on: (today - 1)...today, in: $0) }
        let loose: ShiftCount = ShiftCount(
            shift: try #require(counts.first?.shift), cashier: known.cashier, day: today - 1, float: Money(roubles: 500),
            counted: Money(roubles: 510), handedIn: .zero, countedAt: known.countedAt - 86_400)
        expectEqual(counts, [loose, known])
        let floats: [Money?] = try await canteen.database.read { tx in
            try [today - 1, today].map { try ShiftCount.last(at: nil, of: school, on: $0, in: tx)?.left }
        }
        expectEqual(floats, [nil, Money(roubles: 150)], "a count that does not say what was handed in proposes no float")
    }
}
