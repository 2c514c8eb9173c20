import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("The silent turnstiles of a municipality", .serialized, .database(AccessService.migrations)) struct TownGatesTests {
    private struct Listed: Decodable, Equatable {
        let schoolId: UUID
        let turnstiles: Int
        let silent: Int?
    }

    private let site: SchoolWithLibrary = SchoolWithLibrary()
    private let town: UUID = .v7()

    private func join(_ school: UUID, _ name: String, in tx: borrowing Transaction) throws {
        let record: SchoolChanged = SchoolChanged(
            schoolID: school, version: 2, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], municipalityID: town)
        try Directory.apply([Told(record)], in: tx)
        try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: school, version: 1, grade: 1, letter: "Я"))], in: tx)
    }

    @Test("CT-2, CT-8: unheard devices and missing data are no zero, and more schools need no more statements") func rows() async throws {
        try await site.story { [self] client in
            let address: String = "/access/municipalities/\(town.text)/today"
            try await site.database.transaction { [self] tx in
                let record: SchoolChanged = SchoolChanged(
                    schoolID: town, version: 1, name: "Округ", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true)
                let roles: [RoleHeld] = [RoleHeld(schoolID: town, role: .educationOfficer)]
                try Directory.apply([Told(record)], in: tx)
                try Directory.apply([Told(RightsChanged(personID: site.secretary, version: 2, roles: roles, children: []))], in: tx)
                try join(site.school, "Набережная", in: tx)
            }
            for name in ["gate-1", "gate-2"] { try await site.openGate(name) }
            let officer: Browser = try await site.browser(client, site.secretary)
            try await expect(officer.get(address).body.contains("на связь: Набережная."))
            let few: StatementLog = StatementLog()
            _ = try await few.noting { try await officer.get(address + "/line") }

            try await site.database.execute("update device set last_seen_at = \(site.now - 7200)")
            for isMissing in [false, true] {
                let event: PassagesConfirmed = PassagesConfirmed(
                    schoolID: site.school, checkedAt: .distantFuture, day: Day(daysSince1970: 0), passageCount: 0,
                    buildings: [.init(buildingID: site.school, completeUntil: isMissing ? site.now - 7200 : .distantFuture)])
                try await site.database.transaction { try GateGaps.store([event], in: $0) }
                let shown: String = try await officer.get(address + "/line").body.replacing("\u{A0}", with: " ")
                expectEqual(shown.contains("0 из 2"), !isMissing)
                expectEqual(shown.contains("нет данных турникетов<"), isMissing)
                expectEqual(shown.contains("нет данных турникетов этих школ: Набережная."), isMissing)
            }

            try await site.database.transaction { [self] tx in
                for number in 1...99 { try join(.v7(), "Школа \(number)", in: tx) }
                try tx.execute(
                    "insert into device_silence (device_id, id, since) select id, id, last_seen_at from device where name = 'gate-2'")
            }
            let many: StatementLog = StatementLog()
            let line: String = try await many.noting { try await officer.get(address + "/line") }.body.replacing("\u{A0}", with: " ")
            expectEqual(many.statements.count, few.statements.count)
            expect(line.contains("data-row=\"\(site.school.text)\"") && line.contains("1 из 2") && line.contains("нет турникетов"))
            expect(!line.contains("<html") && !line.contains("на связь"))
            try await expectEqual(officer.get(address + ".xlsx").status, .ok)
            let program: APIProgram = try await APIProgram(client, site.database, scopes: ["town"], at: [town])
            let listed: [Listed] = try await program.rows("/access/api/v1/municipalities/\(town.text)/turnstiles")
            expectEqual(listed.count, 100)
            expectEqual(listed.filter { $0.silent != nil }, [Listed(schoolId: site.school, turnstiles: 2, silent: 1)])
            try await expect(site.browser(client, site.gateGuard).get(address).status != .ok)
        }
    }
}
