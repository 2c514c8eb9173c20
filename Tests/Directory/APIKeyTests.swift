import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("What an API key may read", .database(Migrations.messaging, DirectoryParts.migrations)) struct APIKeyTests {
    private static let zones: [String] = ["Europe/Kaliningrad", "Asia/Kamchatka"]
    private static let grantingRoles: [APIScope: Role] = [
        .roster: .director, .passages: .director, .meals: .director, .journal: .director, .money: .accountant, .town: .authorisedBody,
    ]

    private let database: Database = TestDatabase.current.database
    private let lastDay: Day = Day(daysSince1970: 20_800)

    @Test("Each scope is granted by one role, over its own whole school")
    func grantors() {
        let school: UUID = .v7()
        for scope in APIScope.allCases {
            let granting: [Role] = Role.allCases.filter { scope.mayBeGranted(by: [RoleHeld(schoolID: school, role: $0)], at: school) }
            expectEqual(granting, [Self.grantingRoles[scope]].compactMap(\.self))
            let confined: [RoleHeld] = Role.allCases.flatMap {
                [RoleHeld(schoolID: .v7(), role: $0), RoleHeld(schoolID: school, role: $0, classID: .v7())]
            }
            #expect(!scope.mayBeGranted(by: confined, at: school))
        }
    }

    @Test("A key reads only while it is valid and admitted, and its grantor has the role", arguments: Seeds.of(0..<6 as Range<UInt64>))
    func decisions(seed: UInt64) async throws {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        let schools: [UUID] = [dice.uuid(), dice.uuid()]
        let roles: [RoleHeld] = schools.flatMap { school in
            [Role.director, .accountant, .authorisedBody, .deputyHead].map { RoleHeld(schoolID: school, role: $0) }
        }
        let people: [RightsChanged] = (0..<5).map { number in
            RightsChanged(personID: dice.uuid(), version: 1, roles: dice.some(of: roles, percent: 60), children: [], ended: number == 0)
        }
        let known: [SchoolChanged] = zip(schools, Self.zones).map {
            SchoolChanged(schoolID: $0, version: 1, name: "Школа", timeZone: $1, modules: [], contacts: [], ended: false)
        }
        try await database.transaction { tx in
            try Directory.apply(known.map { Told($0) }, in: tx)
            try Directory.apply(people.map { Told($0) }, in: tx)
        }
        for number in 0..<8 {
            let secret: APISecret = APISecret()
            let admissions: [APIAdmission] = dice.some(of: schools, percent: 75).map { school in
                let grants: [APIGrant] = dice.some(of: APIScope.allCases, percent: 70).map {
                    APIGrant(scope: $0, grantorID: people[Int.random(in: people.indices, using: &dice)].personID)
                }
                return APIAdmission(schoolID: school, grants: grants)
            }
            let key: APIKeyChanged = APIKeyChanged(
                keyID: dice.uuid(), version: 1, secretHash: secret.hash, lastDay: lastDay, admissions: admissions, ended: number == 0)
            try await database.transaction { try Directory.apply([Told(key)], in: $0) }
            // Within these hours the last day ends first in Kamchatka, and then in Kaliningrad.
            let now: Date = SchoolZone.moscow.start(of: lastDay + 1) + Double(Int.random(in: -30...3, using: &dice) * 3600)
            try await compare(key, secret, at: now, schools: known, people: people)
        }
        try await expectNil(Directory.apiKey(with: APISecret(), at: nil, in: database))
    }

    private func compare(
        _ key: APIKeyChanged, _ secret: APISecret, at now: Date, schools: [SchoolChanged], people: [RightsChanged]
    ) async throws {
        let everywhere: KnownAPIKey = try #require(try await Directory.apiKey(with: secret, at: nil, in: database))
        var readable: [APIScope: [UUID]] = [:]
        for school in schools {
            let here: KnownAPIKey = try #require(try await Directory.apiKey(with: secret, at: school.schoolID, in: database))
            let admission: APIAdmission? = key.admissions.first { $0.schoolID == school.schoolID }
            let zone: SchoolZone = admission == nil ? .moscow : try #require(SchoolZone(school.timeZone))
            for scope in APIScope.allCases {
                let grantor: UUID? = admission?.grants.first { $0.scope == scope }?.grantorID
                let role: RoleHeld = RoleHeld(schoolID: school.schoolID, role: try #require(Self.grantingRoles[scope]))
                var expected: KnownAPIKey.Decision = admission == nil ? .notAdmitted : .lacksScope
                if people.contains(where: { $0.personID == grantor && !$0.ended && $0.roles.contains(role) }) { expected = .allowed }
                if key.ended || now >= zone.start(of: lastDay + 1) { expected = .invalid }
                expectEqual(here.decide(scope, at: school.schoolID, now: now), expected)
                if expected == .allowed { readable[scope, default: []].append(school.schoolID) }
            }
        }
        for scope in APIScope.allCases {
            expectEqual(everywhere.decideAtAnySchool(scope, now: now).schools, readable[scope, default: []].sorted())
        }
    }

    @Test("A restored copy keeps only what the key could read both in the backup and before the restore", arguments: [false, true])
    func restored(isRevoked: Bool) async throws {
        let id: UUID = .v7()
        let school: UUID = .v7()
        let director: UUID = .v7()
        let secret: APISecret = APISecret()
        func state(_ version: Int64, _ scopes: [APIScope], ended: Bool = false) -> Told<APIKeyChanged> {
            let admission: APIAdmission = APIAdmission(schoolID: school, grants: scopes.map { APIGrant(scope: $0, grantorID: director) })
            return Told(
                APIKeyChanged(
                    keyID: id, version: version, secretHash: secret.hash, lastDay: lastDay, admissions: [admission], ended: ended))
        }
        let backup: Told<APIKeyChanged> = state(1, [.roster, .passages])
        let later: Told<APIKeyChanged> = state(2, [.roster, .meals], ended: isRevoked)
        try await database.transaction { tx in
            try Directory.apply([backup], in: tx)
            try Directory.apply([later], in: tx)
            try tx.execute("delete from directory_api_key")
            try Directory.apply([backup], in: tx)
            for act in try tx.records("select \(ProtectiveAct.columns) from protective_act", as: ProtectiveAct.self) {
                _ = try Directory.reapply(act, in: tx)
            }
            try Directory.apply([backup], in: tx)
        }
        let key: KnownAPIKey = try #require(try await Directory.apiKey(with: secret, at: nil, in: database))
        expectEqual(key.admissions.flatMap(\.grants).map(\.scope), [.roster])
        expectEqual(key.isRevoked, isRevoked)
    }

    @Test("A secret is recognised by its form, and is not printed")
    func secrets() {
        let secret: APISecret = APISecret()
        expectEqual(APISecret(secret.text)?.hash, secret.hash)
        expectNil(APISecret(String(secret.text.dropLast())))
        expectEqual("\(secret)", "zvk_…")
    }
}
