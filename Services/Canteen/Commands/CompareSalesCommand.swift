import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service

/// Plans a comparison of sales with Ledger's charges: `canteen compare-sales --since 2026-11-01`.
struct CompareSalesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare-sales", abstract: "Compare sales with Ledger's charges from a day on, and settle what differs.",
        discussion: "The running service does the work. What it finds is on the accountant's page /canteen/sales/differences.")

    @OptionGroup var options: ServiceOptions
    @Option(help: "The first day: 2026-11-01.") var since: String

    func run() async throws {
        guard let day = Day(since) else { throw ValidationError("«\(since)» is no day; one is 2026-11-21") }
        try await withParts(of: CanteenService.self, options) { parts in
            let start = parts.zone.start(of: day)
            guard start <= Date() else { throw ValidationError("\(day) has not begun") }
            try await parts.database.transaction { try SalesComparison.plan(since: start, in: $0) }
        }
        print("the sales since \(day) will be compared")
    }
}
