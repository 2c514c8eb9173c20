import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Handles a contract's request for certificate money, or for less of it. Every new version gets an answer.
struct WhenFundingIsAsked {
    /// The consumer, one message per transaction: each locks a register and a child, and two batches could deadlock.
    static let hearing = Hearing(
        queue: "ledger.funding", batch: 1,
        [
            .batch(FundingRequested.self, endUnnamed: { try endUnnamed(in: $0, $1, at: Date()) }) { requests, transaction, outbox in
                for request in requests {
                    try WhenFundingIsAsked(request: request.event, version: request.version).react(in: transaction, outbox, at: Date())
                }
            }
        ])

    let request: FundingRequested
    /// The request's version, combined with its publisher's epoch; only a higher one applies.
    let version: Int64

    /// Decides and books the request; throws `NotYet` until Ledger knows the child and the organisation.
    func react(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let contract = request.contractID
        try Funding.lock(contract, in: transaction)
        let known = try Funding.of(contract, in: transaction)
        if let known, known.heardVersion >= version {
            // Whoever asks the same again has missed the answer.
            if known.heardVersion == version { try outbox.publish(known.changed, in: transaction) }
            return
        }
        if known?.registerID != nil {
            try transaction.execute(
                """
                update funding set heard_version = \(version), request_version = \(request.version), heard_at = \(now)
                where contract_id = \(contract)
                """)
        } else {
            try decide(in: transaction, outbox, at: now)
        }
        try noteWhatIsNotOwed(in: transaction)
        try SettleFunding(contract: contract).run(in: transaction, outbox, at: now)
    }

    private func decide(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let year = request.price(rate: nil, freeBalance: .zero).year
        let certificate =
            request.takesNoEffect ? nil : try CertificateAccount.locked(request.personID, year, on: request.confirmedOn, in: transaction)
        let decision = FundingDecision(request, certificate.map { FundingDecision.Means($0, for: request) } ?? FundingDecision.Means())
        if decision.refusal == .cap { try certificate?.terms.review(refused: decision.split.certificate, in: transaction, outbox) }
        guard decision.state == .reserved else { return try store(decision, register: nil, in: transaction, at: now) }
        guard let certificate else { throw NotYet("the child of contract \(request.contractID.text) is not known") }
        let contract = request.contractID
        let register = certificate.registerID
        let split = decision.split
        let months = split.months
        try store(decision, register: register, in: transaction, at: now)
        try transaction.execute("insert into funding_budget (register_id, year) values (\(register), \(split.year)) on conflict do nothing")
        try transaction.execute(
            """
            insert into funding_month (contract_id, register_id, organisation_id, month, first_on, last_on, certificate, parents)
            select \(contract), \(register), \(request.organisationID), new.*
            from unnest(\(months.map(\.month)), \(months.map(\.firstDay)), \(months.map(\.lastDay)), \(months.map(\.certificate)),
                \(months.map(\.parents))) as new
            """)
        if certificate.balance.nominal != nil { try certificate.freeze(in: transaction) }
        try FundingMovement.post(
            months.map { FundingMovement(month: $0.month, source: .budget, target: .reserve, amount: $0.certificate) }, of: contract,
            register: register, year: split.year, on: Directory.zone(of: register, in: transaction).day(of: now), at: now, in: transaction)
        if split.parents > .zero { try ParentsPart.open(for: request, split, in: transaction, at: now) }
    }

    private func store(_ decision: FundingDecision, register: UUID?, in transaction: borrowing Transaction, at now: Date) throws {
        let split = decision.split
        try transaction.execute(
            """
            insert into funding (contract_id, person_id, organisation_id, programme, heard_version, request_version, heard_at, version,
                state, refusal, register_id, year, first_on, last_on, is_inherited, price, normative_cost, certificate_part, parents_part)
            values (\(request.contractID), \(request.personID), \(request.organisationID), \(request.programme), \(version),
                \(request.version), \(now), 0, \(decision.state.rawValue), \(decision.refusal?.rawValue), \(register), \(split.year),
                \(split.from), \(split.until), \(request.isInherited), \(split.price), \(split.normativeCost), \(split.certificate),
                \(split.parents))
            on conflict (contract_id) do update
            set person_id = excluded.person_id, organisation_id = excluded.organisation_id, programme = excluded.programme,
                heard_version = excluded.heard_version, request_version = excluded.request_version, heard_at = excluded.heard_at,
                state = excluded.state, refusal = excluded.refusal, register_id = excluded.register_id, year = excluded.year,
                first_on = excluded.first_on, last_on = excluded.last_on, is_inherited = excluded.is_inherited, price = excluded.price,
                normative_cost = excluded.normative_cost, certificate_part = excluded.certificate_part, parents_part = excluded.parents_part
            """)
    }

    /// Records the contract's end and its undelivered shares of months.
    ///
    /// Both only ever lower what is owed: what has gone back may be reserved by another contract by now.
    private func noteWhatIsNotOwed(in transaction: borrowing Transaction) throws {
        if request.isWithdrawn || request.endsOn != nil {
            try transaction.execute(
                """
                update funding
                set state = 'ended', ends_on = least(ends_on, case when \(request.isWithdrawn) then first_on - 1 else \(request.endsOn) end)
                where contract_id = \(request.contractID) and register_id is not null
                """)
        }
        guard !request.undelivered.isEmpty else { return }
        let months = request.undelivered.map { Month(of: $0.month).first }
        let delivered = request.undelivered.map { 100 - min(max($0.percent, 0), 100) }
        try transaction.execute(
            """
            update funding_month m set delivered = said.delivered
            from (select month, min(delivered) as delivered from unnest(\(months), \(delivered)) as one (month, delivered) group by month) said
            where m.contract_id = \(request.contractID) and m.month = said.month and said.delivered < m.delivered
            """)
    }

    /// Ends the contracts missing from a full republication by Journal, which has therefore lost them.
    @discardableResult
    static func endUnnamed(in run: ClosedRun, _ transaction: borrowing Transaction, at now: Date) throws -> Int {
        let isLost: SQL = "heard_at < \(run.id.moment ?? now) and \(run.omits("f.contract_id"))"
        return try Funding.endWithMonth(where: isLost, limit: ClosedRun.limit, in: transaction, at: now)
    }
}
