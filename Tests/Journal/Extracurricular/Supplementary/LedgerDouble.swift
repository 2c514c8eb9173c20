import Events
import Foundation
import Kernel
import Logging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalSupplementary

/// Says to Journal what Ledger would, about the robotics of a ``Palace``: 10,800 roubles for 72 hours, of which the register pays 120 each.
struct LedgerDouble: Sendable {
    let palace: Palace
    static let rate = Money(kopecks: 12_000)

    private var school: School { palace.school }

    /// Opens the palace with that price, and sets terms: 10,000 roubles in 2026 and 11,000 in 2027.
    func open() async throws {
        try await palace.open()
        try await school.database.execute("update programme set price = 1080000, hours = 72")
        try await setTerms(version: 1)
    }

    func setTerms(
        programmes: Int? = nil, isCapReached: Bool = false, years: [Int: Int64] = [2026: 1_000_000, 2027: 1_100_000], version: Int64 = 2
    ) async throws {
        let terms = years.sorted { $0.key < $1.key }.map {
            CertificateYearTerms(
                year: $0.key, nominal: Money(kopecks: $0.value), programmes: programmes, isCapReached: isCapReached,
                rates: [CertificateRate(direction: "technical", perHour: Self.rate)])
        }
        try await palace.setTerms(terms, version: version)
    }

    /// What Journal has published about a contract, the oldest first.
    func published<E: VersionedEvent>(_ type: E.Type, about contract: UUID) async throws -> [E] {
        try await school.database.rows(
            """
            select (convert_from(body, 'UTF8')::jsonb -> 'data')::text from outbox
            where type = \(E.name) and partition_key = \(contract) order by seq
            """, as: String.self
        ).map { try EventCoding.decoder.decode(E.self, from: Data($0.utf8)) }
    }

    func request(_ contract: UUID) async throws -> FundingRequested {
        try #require(try await published(FundingRequested.self, about: contract).last)
    }

    /// Answers a request with the split of a free balance. The state is the one that Ledger's rule gives, unless another is named.
    func answer(
        _ request: FundingRequested, _ state: FundingState? = nil, refusal: FundingRefusal? = nil, balance: Int64 = 1_100_000,
        version: Int64? = nil, at now: Date = School.noon
    ) async throws {
        let split = request.price(rate: Self.rate, freeBalance: Money(kopecks: balance))
        let answer = FundingChanged(
            contractID: request.contractID, version: version ?? request.version, requestVersion: request.version,
            personID: request.personID, organisationID: request.organisationID, programme: request.programme,
            state: state ?? (split.parentsPart > request.agreedParentsPart ? .needsConsent : .reserved), refusal: refusal, year: split.year,
            price: split.price, normativeCost: split.normativeCost, certificatePart: split.certificatePart, parentsPart: split.parentsPart,
            months: split.months.map { FundedMonth(month: $0.month, certificate: $0.certificate, parents: $0.parents, isPaid: false) })
        try await school.database.transaction { [outbox = school.outbox] in
            try WhenLedgerAnswers.react(to: answer, version: answer.version, at: now, in: $0, outbox)
        }
    }

    /// Reserves the money of every contract that waits for Ledger.
    func reserveAll(at now: Date = School.noon) async throws {
        let waiting = try await school.database.rows(
            "select id from study_contract where waits_for = 'ledger' and closed_on is null", as: UUID.self)
        for contract in waiting { try await answer(try await request(contract), .reserved, at: now) }
    }

    @discardableResult
    func round(at now: Date) async throws -> Int {
        try await ContractRound(context: JobContext(school.database, school.outbox)).round(at: now)
    }
}
