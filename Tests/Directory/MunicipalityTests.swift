import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("Municipalities", .database(Migrations.messaging, DirectoryParts.migrations)) struct MunicipalityTests {
    let database = TestDatabase.current.database

    @Test("CE-1: the roles of a municipality open its certificates, figures and staff, and nothing of any school, class, group or child")
    func reach() {
        let own: Set<Permission> = [
            .keepCertificates, .setCertificateTerms, .seeCertificateMoney, .payCertificates, .keepMunicipalStaff,
            .seeDepartment, .setTownRules, .issueAPIKeys, .grantAPIScopes,
        ]
        check(Role.ofMunicipalities, open: own)
    }

    @Test("CT-10: the roles of a caterer open his own pages, and nothing of any school, class, group or child") func reachOfCaterer() {
        check([.catererManager], open: [.runCatering, .seeCatererActs, .keepCatererStaff])
        check([.catererAccountant], open: [.seeCatererActs, .keepCatererBank])
    }

    private func check(_ held: [Role], open own: Set<Permission>) {
        for seed in 0..<5 as Range<UInt64> {
            var dice = SeededGenerator(seed: seed)
            var world = World(&dice)
            let official = dice.uuid()
            let municipality = dice.uuid()
            let roles = held.map { RoleHeld(schoolID: municipality, role: $0) }
            world.rights[official] = Entitlement.Rights(version: 1, roles: roles, children: [])
            let viewer = world.viewer(official, number: 1, isPupil: false)
            let entitlement = Entitlement(viewer: viewer, rights: world.rights[official], on: World.today)
            for permission in Permission.all {
                let allowed = Set(world.subjects.filter { world.decide(viewer, permission, about: $0) == .allowed })
                let expected: Set<Subject> = own.contains(permission) ? [.oneself, .anySchool] : permission.everyone ? [.oneself] : []
                expectEqual(allowed, expected, "\(permission.name)")
                let atHome = entitlement.decide(
                    permission, about: .school(municipality), place: .init(schoolID: municipality, classID: nil))
                expectEqual(atHome == .allowed, own.contains(permission), "\(permission.name)")
            }
        }
    }

    @Test("an earlier version reads rights with every role, and this one passes over the roles of a later one") func versions() throws {
        struct Earlier: Decodable {
            struct Held: Decodable { let role: String }
            let roles: [Held]
        }
        let place = UUID.v7()
        let all = RightsChanged(personID: .v7(), version: 1, roles: Role.allCases.map { RoleHeld(schoolID: place, role: $0) }, children: [])
        let written = try EventCoding.encoder.encode(all)
        let known = try EventCoding.decoder.decode(Earlier.self, from: written).roles.map(\.role)
        expect(known.count == 16 && known == Role.ofSchools.dropLast().map(\.rawValue))
        try expectEqual(EventCoding.decoder.decode(RightsChanged.self, from: written).roles.map(\.role), Role.allCases)
        let later = String(decoding: written, as: UTF8.self).replacingOccurrences(of: "authorisedBody", with: "mayor")
        try expectEqual(
            EventCoding.decoder.decode(RightsChanged.self, from: Data(later.utf8)).roles.map(\.role),
            Role.allCases.filter { $0 != .authorisedBody })
    }

    @Test("a municipality is in no list of schools, and is the register of a school for as long as that lies in it") func lists()
        async throws
    {
        let town = UUID.v7()
        let school = UUID.v7()
        @Sendable func tell(_ id: UUID, _ version: Int64, in place: UUID? = nil) async throws {
            let event = SchoolChanged(
                schoolID: id, version: version, name: id == town ? "Район" : "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [],
                isMunicipality: id == town ? true : nil, municipalityID: place)
            try await database.transaction { try Directory.apply([Told(event)], in: $0) }
        }
        try await tell(town, 1)
        for (version, place, register) in [(Int64(1), nil, school), (3, town, town), (2, nil, town), (4, nil, school)]
            as [(Int64, UUID?, UUID)]
        {
            try await tell(school, version, in: place)
            let (all, inside) = try await database.read {
                (try Directory.schools(in: $0), try Directory.schools(ofMunicipality: town, in: $0))
            }
            expect(all.map(\.registerID) == [register] && inside == (register == town ? all : []), "version \(version)")
        }
        await #expect(throws: SchoolChoice.Refusal.self) { try await database.read { try SchoolChoice(in: $0).school("Район") } }
        try await expectEqual(database.read { try Directory.school(town, in: $0)?.isMunicipality }, true)
    }

    @Test("an event that states no placements keeps the stored ones, unless it names another municipality") func placements() async throws {
        let towns: [UUID] = [.v7(), .v7()]
        let school: UUID = .v7()
        let day: Day = Day(daysSince1970: 20_000)
        let dated: [SchoolPlacement] = [
            SchoolPlacement(municipalityID: towns[0], last: day - 1), SchoolPlacement(municipalityID: towns[1], first: day),
        ]
        /// Returns the number of the first town's schools on the eve of the move and on its day.
        func tell(_ version: Int64, in town: UUID, _ placements: [SchoolPlacement]?) async throws -> [Int] {
            let event: SchoolChanged = SchoolChanged(
                schoolID: school, version: version, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [],
                municipalityID: town, placements: placements)
            return try await database.transaction { tx in
                try Directory.apply([Told(event)], in: tx)
                try Directory.apply([Told(ClassChanged(classID: school, schoolID: school, version: 1, grade: 5, letter: "А"))], in: tx)
                return try [day - 1, day].map { try Directory.teachingSchools(ofMunicipality: towns[0], during: $0...$0, in: tx).count }
            }
        }
        try await expectEqual(tell(1, in: towns[1], dated), [1, 0])
        try await expectEqual(tell(2, in: towns[1], nil), [1, 0])
        try await expectEqual(tell(3, in: towns[0], nil), [1, 1])
    }
}
