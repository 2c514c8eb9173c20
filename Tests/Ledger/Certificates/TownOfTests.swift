import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Ledger

/// A municipality with a school, its children's certificates and two organisations, in the database of the running test case.
struct TownOfTests: Sendable {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "ledger")
    let municipality = UUID.v7()
    let school = UUID.v7()
    let robots = UUID.v7()
    let dance = UUID.v7()
    var zone = SchoolZone.moscow

    static func day(_ iso: String) -> Day { Day(iso) ?? Day.range.lowerBound }

    func noon(_ day: Day) -> Date { zone.start(of: day) + 12 * 3600 }
    func noon(_ iso: String) -> Date { noon(Self.day(iso)) }

    /// With a nominal of 10,000 roubles in 2026 and 11,000 in 2027, and 120 roubles an hour for technical programmes.
    func open() async throws {
        let places = [(municipality, "Город Энск"), (school, "Школа № 7"), (robots, "Дом техники"), (dance, "Студия танца")].map {
            id, name in
            SchoolChanged(
                schoolID: id, version: 1, name: name, timeZone: zone.identifier, modules: [], contacts: [],
                isMunicipality: id == municipality,
                municipalityID: id == school ? municipality : nil)
        }
        try await database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try tx.openBooks(of: school, version: 1, zone: zone, at: noon("2026-08-01"))
            try tx.execute(
                """
                insert into certificate_terms (register_id, year, nominal)
                values (\(municipality), 2026, 1000000), (\(municipality), 2027, 1100000)
                """)
            try tx.execute(
                """
                insert into certificate_rate (register_id, year, direction, per_hour)
                values (\(municipality), 2026, 'technical', 12000), (\(municipality), 2027, 'technical', 12000)
                """)
        }
    }

    func cap(_ kopecks: Int64?, in year: Int) async throws {
        try await database.execute("update certificate_terms set cap = \(kopecks) where register_id = \(municipality) and year = \(year)")
    }

    /// A pupil with a certificate, and so many kopecks on his account.
    func child(with kopecks: Int64 = 0, action: CertificateAction = .activate) async throws -> UUID {
        let child = UUID.v7()
        let now = noon("2026-08-01")
        try await enrol(child, at: school)
        let command = RegisterCertificate(commandID: .v7(), personID: child, registerID: municipality, action: action, by: .v7())
        try await expect(database.transaction { try WhenKeeperDecides(command: command, now: now).react(in: $0, outbox) } == nil)
        if kopecks > 0 { try await topUp(child, kopecks, at: now) }
        return child
    }

    func enrol(_ child: UUID, at school: UUID, version: Int64 = 1) async throws {
        let pupil = PupilChanged(
            personID: child, version: version, schoolID: school, accountNumber: String(child.text.suffix(10)),
            pupilCode: String(child.text.suffix(9)), ended: false)
        try await database.transaction {
            try WhenPupilAppears(pupil: pupil, version: version).react(in: $0, outbox, at: noon("2026-08-01"))
        }
    }

    func topUp(_ child: UUID, _ kopecks: Int64, at now: Date) async throws {
        let topUp = TopUpAtDesk(id: .v7(), child: child, amount: Money(kopecks: kopecks), receipt: UUID().uuidString, by: school)
        _ = try await database.transaction { try topUp.run(in: $0, outbox, at: now) }
    }

    /// Ledger hears of a contract.
    @discardableResult
    func hear(_ contract: ContractOfTests, on day: String) async throws -> FundingChanged {
        try await hear(contract, at: noon(day))
    }

    @discardableResult
    func hear(_ contract: ContractOfTests, at now: Date) async throws -> FundingChanged {
        try await database.transaction {
            try WhenFundingIsAsked(request: contract.request, version: contract.version).react(in: $0, outbox, at: now)
        }
        return try await answer(to: contract)
    }

    @discardableResult
    func round(on day: String) async throws -> Int { try await PayContracts.bringUpToDate(database, outbox, at: noon(day)) }

    func answer(to contract: ContractOfTests) async throws -> FundingChanged {
        try #require(try await database.read { try Funding.of(contract.id, in: $0) }).changed
    }

    /// Reserved, paid and free, in kopecks.
    func certificate(of child: UUID, _ year: Int, on day: String) async throws -> [Int64] {
        let account = try await database.transaction { try CertificateAccount.locked(child, year, on: Self.day(day), in: $0)?.balance }
        let balance = try #require(account)
        return [balance.reserved, balance.paid, balance.free].map(\.kopecks)
    }

    func balance(of child: UUID) async throws -> Int64 {
        try #require(try await database.read { try $0.account(of: child, at: Date()) }).balance.kopecks
    }

    func register(of organisation: UUID, _ month: String) async throws -> [MonthlyRegister.Line] {
        try await database.read {
            let account: RegisterAccount = try .of(RegisterParties(payer: municipality, organisation: organisation), in: $0)
            return try MonthlyRegister(of: account, month: Month(of: Self.day(month + "-01")), in: $0).lines
        }
    }

    func firstDifference() async throws -> String? { try await database.read { try VerifyBooks.firstDifference(in: $0) } }
}

/// A contract as Journal holds it, in a group from 1 September 2026 to 31 May 2027.
struct ContractOfTests: Sendable {
    static let groupFrom = TownOfTests.day("2026-09-01")
    static let groupUntil = TownOfTests.day("2027-05-31")

    let id = UUID.v7()
    let child: UUID
    let organisation: UUID
    var version: Int64 = 1
    var programme = "Робототехника"
    var direction = "technical"
    var price: Int64 = 1_080_000
    var hours = 72
    var from = groupFrom
    var confirmedOn = groupFrom
    var agreed: Int64 = 0
    var chargedFrom: Day?
    var reservedBefore: Int64?
    var endsOn: Day?
    var undelivered: [UndeliveredShare] = []
    var isWithdrawn = false

    /// Its next version.
    func changed(_ change: (inout ContractOfTests) -> Void) -> ContractOfTests {
        var next = self
        next.version += 1
        change(&next)
        return next
    }

    var request: FundingRequested {
        FundingRequested(
            contractID: id, version: version, personID: child, organisationID: organisation, programme: programme, direction: direction,
            wholePrice: Money(kopecks: price), hours: hours, groupFrom: Self.groupFrom, groupUntil: Self.groupUntil, from: from,
            until: min(Self.groupUntil, TownOfTests.day("\(from.year)-12-31")), confirmedOn: confirmedOn,
            agreedParentsPart: Money(kopecks: agreed), chargedFrom: chargedFrom, reservedBefore: reservedBefore.map(Money.init(kopecks:)),
            endsOn: endsOn, undelivered: undelivered, isWithdrawn: isWithdrawn)
    }
}
