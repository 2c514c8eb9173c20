import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service

@testable import Ledger

/// The register of certificates of `SchoolOfTests`, as its messages show it.
struct RegisterOfTests {
    let school: SchoolOfTests
    let municipality = UUID.v7()

    /// Says that a school lies in the municipality, or in none.
    func place(_ id: UUID, inMunicipality: Bool, version: Int64) async throws {
        let states = [
            SchoolChanged(
                schoolID: municipality, version: 1, name: "Город Озёрск", timeZone: "Europe/Moscow", modules: [], contacts: [],
                isMunicipality: true),
            SchoolChanged(
                schoolID: id, version: version, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [],
                municipalityID: inMunicipality ? municipality : nil),
        ]
        try await school.database.transaction { try Directory.apply(states.map { Told($0) }, in: $0) }
    }

    func type(_ number: String, for child: UUID, wasActivated: Bool = false, lastDay: Day? = nil, after seconds: Double = 0) async throws {
        let typed = CertificateTyped(
            personID: child, version: 1, number: number, wasActivated: wasActivated, lastDay: lastDay, at: school.now + seconds)
        try await school.database.transaction { try WhenNumberIsClaimed.react(to: typed, in: $0, school.outbox, at: school.now) }
    }

    func print(_ number: String, for child: UUID) async throws {
        let printed = CertificatePrinted(personID: child, number: number)
        try await school.database.transaction { try WhenNumberIsClaimed.react(to: printed, in: $0, school.outbox, at: school.now) }
    }

    func enter(_ number: String, for child: UUID) async throws {
        let entry = EnterCertificate(
            child: child, school: school.school, year: 2026, number: number, nominal: .roubles(6000), programmes: 0, chosenOn: nil,
            by: school.accountant)
        try await school.database.transaction { try entry.run(in: $0, school.outbox, at: school.now) }
    }

    @discardableResult
    func decide(
        _ action: CertificateAction, _ child: UUID, _ number: String? = nil, lastDay: Day? = nil, register: UUID? = nil, id: UUID = .v7()
    ) async throws -> CertificateRefusal? {
        let command = RegisterCertificate(
            commandID: id, personID: child, registerID: register ?? school.school, action: action, number: number, lastDay: lastDay,
            reason: "Нет документов", by: school.accountant)
        return try await school.database.transaction {
            try WhenKeeperDecides(command: command, now: school.now).react(in: $0, school.outbox)
        }
    }

    func set(_ register: UUID, nominal: Int64, cap: Int64? = nil) async throws {
        let terms = SetTerms(register: register, year: 2026, nominal: .roubles(nominal), cap: cap.map(Money.roubles), by: school.accountant)
        try await school.database.transaction { try terms.run(in: $0, school.outbox, at: school.now) }
    }

    @discardableResult
    func round(daysLater: Double = 0) async throws -> Int {
        try await PublishCertificates(context: JobContext(school.database, school.outbox))
            .round(at: school.now + daysLater * 86_400)
    }

    private struct Body<E: Event>: Decodable { let data: E }

    /// The last message of a type that was published about a child or a register.
    func last<E: Event>(_ type: E.Type, _ aggregate: UUID) async throws -> E? {
        try await school.database.rows("select body from outbox where type = \(E.name) order by seq", as: Data.self)
            .map { try EventCoding.decoder.decode(Body<E>.self, from: $0).data }.last { $0.aggregate == aggregate }
    }

    func told(_ child: UUID) async throws -> CertificateAccountChanged? { try await last(CertificateAccountChanged.self, child) }
}
