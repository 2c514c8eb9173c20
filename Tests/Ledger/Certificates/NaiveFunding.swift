import Events
import Foundation
import Kernel

/// The rules of certificate money (CE-4 to CE-13) told slowly, in plain kopecks and lists of days. It keeps no balance and uses none of
/// Ledger's arithmetic: every sum is added up anew from the contracts.
struct NaiveFunding {
    struct Instalment {
        let firstDay: Day
        var certificate: Int64
        var parents: Int64
    }

    struct Contract {
        var said: ContractOfTests
        var answer: String
        /// Empty unless the money was reserved.
        var plan: [Instalment] = []

        /// The months that stand, less what was not delivered.
        var owed: [Instalment] {
            plan.filter { !said.isWithdrawn && $0.firstDay <= said.endsOn ?? $0.firstDay }.map { month in
                let share = Int64(100 - (said.undelivered.first { $0.month.month == month.firstDay.month }?.percent ?? 0))
                return Instalment(
                    firstDay: month.firstDay, certificate: month.certificate * share / 100, parents: month.parents * share / 100)
            }
        }
    }

    var caps: [Int: Int64] = [:]
    var inactive: Set<UUID> = []
    private(set) var contracts: [UUID: Contract] = [:]
    private var frozen: [UUID: [Int: Int64]] = [:]

    /// What stands in a year, of one child or of all.
    func months(of child: UUID? = nil, in year: Int) -> [Instalment] {
        contracts.values.filter { $0.said.from.year == year && $0.said.child == child ?? $0.said.child }.flatMap(\.owed)
    }

    func balance(of child: UUID, in year: Int, on day: Day) -> Int64 {
        let yearly: Int64 = year == 2026 ? 1_000_000 : 1_100_000
        let monthsLeft = Int64(day.year < year ? 12 : (day.month...12).count)
        return (frozen[child]?[year] ?? yearly * monthsLeft / 12) - months(of: child, in: year).reduce(0) { $0 + $1.certificate }
    }

    mutating func hear(_ said: ContractOfTests) {
        guard said.version > contracts[said.id]?.said.version ?? 0 else { return }
        if var known = contracts[said.id], !known.plan.isEmpty {
            known.said = said
            known.answer = said.isWithdrawn || said.endsOn != nil ? "ended" : "reserved"
            contracts[said.id] = known
        } else {
            let decided = decide(said)
            contracts[said.id] = decided
        }
    }

    private mutating func decide(_ said: ContractOfTests) -> Contract {
        if said.isWithdrawn || said.endsOn ?? said.from < said.from { return Contract(said: said, answer: "ended") }
        if inactive.contains(said.child) { return Contract(said: said, answer: "notActive") }
        let year = said.from.year
        let ofGroup = Array(ContractOfTests.groupFrom...ContractOfTests.groupUntil)
        let days = ofGroup.filter { $0 >= said.from && $0.year == year }
        let price = said.price * Int64(days.count) / Int64(ofGroup.count)
        let normative = said.direction == "technical" ? Int64(said.hours * 12_000 * days.count / ofGroup.count) : price
        let free = balance(of: said.child, in: year, on: said.confirmedOn)
        let part = min(price, normative, free)
        let used = months(in: year).reduce(0) { $0 + $1.certificate }
        if let cap = caps[year], part > 0, used + part > cap { return Contract(said: said, answer: "cap") }
        if price - part > said.agreed { return Contract(said: said, answer: "needsConsent") }
        if frozen[said.child]?[year] == nil { frozen[said.child, default: [:]][year] = free }
        let laterDays = days.filter { $0.month != said.from.month }
        let laterMonths = laterDays.filter { $0.day == 1 }
        var plan = [Instalment(firstDay: said.from, certificate: part, parents: price - part)]
        for first in laterMonths {
            func share(_ sum: Int64) -> Int64 { sum * Int64(laterDays.count) / Int64(days.count) / Int64(laterMonths.count) }
            plan.append(Instalment(firstDay: first, certificate: share(part), parents: share(price - part)))
            plan[0].certificate -= share(part)
            plan[0].parents -= share(price - part)
        }
        return Contract(said: said, answer: said.endsOn == nil ? "reserved" : "ended", plan: plan)
    }
}
