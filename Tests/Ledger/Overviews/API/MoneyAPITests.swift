import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Balances and movements in the API", .database(LedgerService.migrations)) struct MoneyAPITests {
    private struct Balance: Decodable, Equatable {
        let personId: UUID
        let balance: Int64
    }

    private struct Line: Decodable, Equatable {
        let id: UUID
        let personId: UUID
        let kind: String
        let amount: Int64
    }

    private let school: SchoolOfTests = SchoolOfTests()
    private var today: ClosedRange<Day> { school.today...school.today }

    private func address(_ list: String, at place: UUID? = nil) -> String {
        "/ledger/api/v1/schools/\((place ?? school.school).text)/\(list)"
    }

    @Test("a period has the lines of its days by the school's clock, and they add up to the balances") func period() async throws {
        try await Cabinet.story(school) { [self] cabinet in
            try await cabinet.introduceSchool()
            let midnight: Date = SchoolZone.moscow.start(of: school.today)
            try await school.topUp(school.masha, 1, at: midnight - 1)
            try await school.topUp(school.masha, 500, at: midnight)
            let lunch: Charge = school.charge(school.masha, 90)
            try await school.decide([lunch])
            try await school.withdraw([lunch])
            let gift: TransferInFamily = TransferInFamily(
                id: .v7(), from: school.masha, to: school.egor, amount: .roubles(30), by: school.mother)
            _ = try await school.database.transaction { try gift.run(in: $0, school.outbox, at: school.now) }
            try await school.topUp(school.timur, 7, at: midnight + 86_400)

            let program: APIProgram = try await APIProgram(cabinet.client, school.database, scopes: ["money"], at: [school.school])
            let lines: [Line] = try await program.rows(address("movements"), during: today)
            expectEqual(Set(lines.map(\.id)).count, 5)
            let own: [Line] = try await program.rows(address("movements?account_id=\(Account.id(of: school.masha).text)"), during: today)
            expectEqual(own.map { "\($0.kind) \($0.amount)" }, ["topUp 50000", "charge -9000", "reversal 9000", "familyTransfer -3000"])
            let all: [Line] = try await program.rows(address("movements"), during: (school.today - 1)...(school.today + 1))
            let balances: [Balance] = try await program.rows(address("accounts"))
            expectEqual(
                Dictionary(balances.map { ($0.personId, $0.balance) }, uniquingKeysWith: +),
                Dictionary(all.map { ($0.personId, $0.amount) }, uniquingKeysWith: +))
            try await expectEqual(program.freeTextFields(of: "ledger"), ["Account.number"])
        }
    }

    @Test("each school has only the lines that were posted while it held the account") func moved() async throws {
        try await Cabinet.story(school) { [self] cabinet in
            try await cabinet.introduceSchool()
            let lyceum: SchoolChanged = SchoolChanged(
                schoolID: .v7(), version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [])
            try await school.database.transaction { _ = try Directory.apply([Told(lyceum)], in: $0) }
            for (step, place) in [school.school, lyceum.schoolID, school.school, lyceum.schoolID].enumerated() {
                let moment: Date = school.now + Double(step) * 60
                let pupil: PupilChanged = PupilChanged(
                    personID: school.masha, version: Int64(step) + 2, schoolID: place, accountNumber: "0270000001", pupilCode: "I44F2EUE1",
                    ended: false)
                try await school.database.transaction {
                    try WhenPupilAppears(pupil: pupil, version: pupil.version).react(in: $0, school.outbox, at: moment)
                }
                try await school.topUp(school.masha, Int64(step) + 1, at: moment + 1)
            }
            let places: [UUID] = [school.school, lyceum.schoolID]
            let program: APIProgram = try await APIProgram(cabinet.client, school.database, scopes: ["money"], at: places)
            let former: [Line] = try await program.rows(address("movements"), during: today)
            expectEqual(former.map(\.amount), [100, 300])
            let present: [Line] = try await program.rows(address("movements", at: lyceum.schoolID), during: today)
            expectEqual(present.map(\.amount), [200, 400])
            let left: [Balance] = try await program.rows(address("accounts"))
            expectEqual(Set(left.map(\.personId)), [school.egor, school.timur])
            try await school.topUp(school.egor, 5)
            let moved: [Line] = try await program.rows(address("movements?account_id=\(Account.id(of: school.masha).text)"), during: today)
            expectEqual(moved, former)
            for foreign in [Account.id(of: school.egor), UUID()] {
                let list: String = "movements?account_id=\(foreign.text)&from=\(school.today.iso)&to=\(school.today.iso)"
                try await expectEqual(program.status(of: address(list, at: lyceum.schoolID)), .notFound)
            }
        }
    }
}
