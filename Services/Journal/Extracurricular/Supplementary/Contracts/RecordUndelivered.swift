import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// An organisation records the share of a month that it did not deliver, and Ledger returns its money (CE-10).
struct RecordUndelivered {
    struct Fields: Inputs {
        let month = Input.day("month", .tr("Month"))
        let percent = Input.whole(
            "percent", .tr("Not delivered, %"), in: 1...100, hint: .tr("Of the whole month. It can be raised later, but not lowered."))
        /// Whether the share applies to every contract of the group that has this month.
        let isForGroup = Input.tick("whole-group")
        /// The share whose sums the page has shown. A program that sends none is not asked again.
        let shown: Input<String?> = Input.line("shown", .tr("Month"), maximumLength: 60).optional
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    /// Returns the contract's funded months that have begun.
    static func months(of contract: StudyContract, on today: Day) -> [Day] {
        guard contract.term.waitsFor == nil, contract.term.closedAs != .refused, let funding = contract.funding, funding.wasReserved
        else { return [] }
        return (funding.answer?.months ?? []).map(\.month).filter { max($0, contract.term.starts) <= today }
    }

    func record(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let id = try visit.uuid("contract")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        try await database.transaction { [outbox] tx in
            try StudyGroups.lock(school, in: tx)
            guard let contract = try StudyContract.found("c.id = \(id) and c.organisation_id = \(school)", in: tx).first else {
                throw Problem.notFound
            }
            let (month, percent) = try reader.read(inputs.month, inputs.percent)
            let today = try Directory.zone(of: school, in: tx).day(of: visit.now)
            guard Self.months(of: contract, on: today).contains(month) else {
                throw FieldErrors(inputs.month, visit.tr("Choose a month of this contract that has begun."))
            }
            if let recorded = contract.funding?.undelivered(in: month), percent < recorded {
                throw FieldErrors(inputs.percent, visit.tr("%@ percent of this month have gone back already.", recorded))
            }
            let all = try reader[inputs.isForGroup] == true ? StudyContract.found("c.group_id = \(contract.groupID)", in: tx) : [contract]
            let share = UndeliveredShare(month: month, percent: percent)
            if let shown = reader[inputs.shown] ?? nil, shown != Self.key(of: reader) {
                throw FieldErrors(["shown": Self.warning(about: all, share, on: today, visit)])
            }
            try FundingRequests.tell(try Self.raise(all, to: share, on: today, in: tx), in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/study-contracts/{contract}", school, id, query: ["done": "share"]))
    }

    /// Names the share that a form asks for, so that a changed one is shown anew.
    static func key(of reader: FormReader) -> String {
        "\(reader[inputs.month]?.iso ?? "")/\(reader[inputs.percent] ?? 0)/\(reader[inputs.isForGroup] == true)"
    }

    /// Says what a share would return. The sums are approximate: Ledger does the rounding.
    private static func warning(
        about contracts: [StudyContract], _ share: UndeliveredShare, on today: Day, _ visit: Visit
    ) -> String {
        var certificates: Int64 = 0
        var parents: Int64 = 0
        for contract in contracts where months(of: contract, on: today).contains(share.month) {
            guard let funding = contract.funding,
                let owed = funding.answer?.months.first(where: { $0.month == share.month })
            else { continue }
            let before: Int = funding.undelivered(in: share.month)
            guard before < share.percent else { continue }
            certificates += owed.certificate.kopecks * Int64(share.percent - before) / Int64(100 - before)
            parents += owed.parents.kopecks * Int64(share.percent - before) / Int64(100 - before)
        }
        return visit.tr(
            "About %@ goes back to certificates and %@ to parents. This cannot be undone. Press again to confirm.",
            visit.format.money(Money(kopecks: certificates)), visit.format.money(Money(kopecks: parents)))
    }

    /// Raises the month's undelivered share on the contracts where it is smaller, and returns their identifiers.
    private static func raise(
        _ contracts: [StudyContract], to share: UndeliveredShare, on today: Day, in transaction: borrowing Transaction
    ) throws -> [UUID] {
        var raised: [UUID] = []
        for contract in contracts where months(of: contract, on: today).contains(share.month) {
            guard let funding = contract.funding, funding.undelivered(in: share.month) < share.percent else { continue }
            let shares = (funding.undelivered.filter { $0.month != share.month } + [share]).sorted { $0.month < $1.month }
            try transaction.execute(
                "update contract_funding set undelivered = \(JSON(shares)), version = version + 1 where contract_id = \(contract.id)")
            raised.append(contract.id)
        }
        return raised
    }
}
