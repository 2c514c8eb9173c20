import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A contract that has asked for the money of a certificate, as Ledger has decided and booked it.
struct Funding: Equatable {
    /// Who pays what for the contract's days of one financial year.
    struct Split: Equatable {
        let from: Day
        let until: Day
        let price: Money
        let normativeCost: Money
        var certificate: Money
        var parents: Money

        var year: Int { from.year }
        var months: [ContractPrice.Month] { ContractPrice.months(from: from, until: until, certificate: certificate, parents: parents) }
    }

    let contractID: UUID
    let child: UUID
    let organisationID: UUID
    let programme: String
    /// The version of the last consumed request, combined with its publisher's epoch.
    let heardVersion: Int64
    let requestVersion: Int64
    let version: Int64
    let state: FundingState
    let refusal: FundingRefusal?
    /// The register whose budget pays; nil until the money is reserved.
    let registerID: UUID?
    let split: Split
    let endsOn: Day?
    let isInherited: Bool
    /// The next day on which something is to be booked for the contract.
    let nextOn: Day?
    /// The contract's months; empty until the money is reserved.
    var months: [FundingMonth] = []

    /// The months on whose first day the contract is still in force (CE-9).
    var standingMonths: [FundingMonth] { months.filter { $0.firstDay <= endsOn ?? $0.firstDay } }

    /// The event that publishes this state to other services.
    var changed: FundingChanged {
        let told =
            state == .needsConsent
            ? split.months.map { FundedMonth(month: $0.month, certificate: $0.certificate, parents: $0.parents, isPaid: false) }
            : standingMonths.map {
                FundedMonth(month: $0.month, certificate: $0.certificateOwed, parents: $0.parentsOwed, isPaid: $0.isPaid)
            }
        return FundingChanged(
            contractID: contractID, version: version, requestVersion: requestVersion, personID: child, organisationID: organisationID,
            programme: programme, state: state, refusal: refusal, year: split.year, price: split.price, normativeCost: split.normativeCost,
            certificatePart: split.certificate, parentsPart: split.parents, months: told,
            returned: months.map { $0.certificate - $0.reserved - $0.paid }.total, isInherited: isInherited)
    }
}

/// A month of a reserved contract, with the balances of its two accounts.
struct FundingMonth: Equatable {
    /// The first day of the calendar month.
    let month: Day
    let firstDay: Day
    let lastDay: Day
    /// The certificate's part of the month as it was reserved; `parents` is the parents' part.
    let certificate: Money
    let parents: Money
    /// The share of the month that is delivered, in percent; 0 for a month after the contract's end.
    let delivered: Int
    let isPaid: Bool
    let reserved: Money
    let paid: Money

    var certificateOwed: Money { ContractPrice.share(of: certificate, delivered, outOf: 100) }
    var parentsOwed: Money { ContractPrice.share(of: parents, delivered, outOf: 100) }
}

extension Funding.Split {
    init(_ price: ContractPrice) {
        self.init(
            from: price.from, until: price.until, price: price.price, normativeCost: price.normativeCost,
            certificate: price.certificatePart, parents: price.parentsPart)
    }
}

extension Funding {
    /// Locks a contract for deciding or booking, even before it has a row. Take this lock before any other.
    static func lock(_ contract: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(current_schema() || '.funding.' || \(contract.text), 0))")
    }

    static func of(_ contract: UUID, in transaction: borrowing Transaction) throws -> Funding? {
        try read("contract_id = \(contract)", in: transaction).first
    }

    /// Ends the contracts `f` that match a condition with the current month; the next run of the job books that.
    ///
    /// It is for contracts that Journal no longer has, which nobody could terminate.
    /// Call it before a certificate is locked.
    ///
    /// - Returns: how many were ended, at most `limit`.
    @discardableResult
    static func endWithMonth(where condition: SQL, limit: Int = .max, in transaction: borrowing Transaction, at now: Date) throws -> Int {
        let running = try transaction.rows(
            """
            select contract_id, register_id from funding f where next_on is not null and ends_on is null and \(condition)
            order by 1 limit \(limit)
            """, as: UUID.self, UUID.self)
        for (contract, register) in running {
            let today = try Directory.zone(of: register, in: transaction).day(of: now)
            try transaction.execute(
                """
                update funding set state = 'ended', ends_on = least(ends_on, \(ContractPrice.lastDay(ofMonth: today))), next_on = \(today)
                where contract_id = \(contract)
                """)
        }
        return running.count
    }

    /// Returns a page of all fundings in the order of their IDs, for republishing.
    static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [Funding] {
        try read(page.rows(by: "contract_id"), in: transaction)
    }

    private static func read(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Funding] {
        var found = try transaction.records(
            """
            select contract_id, person_id, organisation_id, programme, heard_version, request_version, version, state, refusal,
                register_id, first_on, last_on, price, normative_cost, certificate_part, parents_part, ends_on, is_inherited, next_on
            from funding where \(condition)
            """
        ) { row in
            try Funding(
                contractID: row["contract_id"], child: row["person_id"], organisationID: row["organisation_id"],
                programme: row["programme"], heardVersion: row["heard_version"], requestVersion: row["request_version"],
                version: row["version"], state: FundingState(rawValue: row["state"]) ?? .ended,
                refusal: row["refusal", as: String?.self].flatMap(FundingRefusal.init), registerID: row["register_id"],
                split: Split(
                    from: row["first_on"], until: row["last_on"], price: row["price"], normativeCost: row["normative_cost"],
                    certificate: row["certificate_part"], parents: row["parents_part"]),
                endsOn: row["ends_on"], isInherited: row["is_inherited"], nextOn: row["next_on"])
        }
        guard found.contains(where: { $0.registerID != nil }) else { return found }
        let months = try transaction.records(
            """
            select contract_id, month, first_on, last_on, certificate, parents, delivered, is_paid, reserved, paid
            from funding_month where contract_id = any(\(found.map(\.contractID))) order by month
            """
        ) { row in
            let month = try FundingMonth(
                month: row["month"], firstDay: row["first_on"], lastDay: row["last_on"], certificate: row["certificate"],
                parents: row["parents"], delivered: row["delivered"], isPaid: row["is_paid"], reserved: row["reserved"], paid: row["paid"])
            return (contract: try row["contract_id", as: UUID.self], month: month)
        }
        let byContract = Dictionary(grouping: months, by: \.contract)
        for place in found.indices { found[place].months = byContract[found[place].contractID]?.map(\.month) ?? [] }
        return found
    }
}
