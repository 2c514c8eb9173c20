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

@Suite("Passages in the API", .database(AccessService.migrations)) struct PassagesAPITests {
    private struct Row: Decodable, Equatable {
        let id: UUID
        let personId: UUID
        let direction: String
        let occurredAt: String?
        let isCorrected: Bool
    }

    private let site: SchoolWithLibrary = SchoolWithLibrary()

    private func address(_ school: UUID) -> String { "/access/api/v1/schools/\(school.text)/passages" }

    @Test("a period has the school's own passages of its days, as the guard has corrected them") func period() async throws {
        try await site.story { [self] client in
            try await site.openGate()
            let day: Day = site.today - 2
            let midnight: Date = SchoolZone.moscow.start(of: day)
            for (place, seconds) in [-1.0, 0, 40_000, 86_399, 86_400].enumerated() {
                try await site.pass(place, .entered, at: midnight + seconds)
            }
            let other: UUID = try await site.neighbour().school
            let program: APIProgram = try await APIProgram(client, site.database, scopes: ["passages"], at: [site.school, other])
            let rows: [Row] = try await program.rows(address(site.school), during: day...day)
            expectEqual(Set(rows.map(\.personId)), Set(site.pupils[1...3]))
            let first: Row = try #require(rows.first { $0.personId == site.pupils[1] })
            expect(first.occurredAt?.hasPrefix("\(day.iso)T00:00:00") ?? false)
            expect(first.occurredAt?.hasSuffix("+03:00") ?? false)
            let all: [Row] = try await program.rows(address(site.school), during: (day - 3)...site.today)
            expectEqual(all.count, 5)

            let cancelled: Row = try #require(rows.first { $0.personId == site.pupils[2] })
            let moved: Row = try #require(rows.first { $0.personId == site.pupils[3] })
            try await site.database.transaction { [site] tx in
                for (id, change) in [(first.id, CorrectPassage.Change.set(.left, nil)), (cancelled.id, .takeBack)] {
                    _ = try CorrectPassage(passage: id, school: site.school, change: change, reason: "Ошибка", by: site.gateGuard)
                        .run(at: site.now, in: tx, outbox: site.outbox)
                }
                try tx.execute("update passage set school_id = \(other), is_time_unknown = true where id = \(moved.id)")
            }
            let corrected: Row = Row(
                id: first.id, personId: first.personId, direction: "left", occurredAt: first.occurredAt, isCorrected: true)
            try await expectEqual(program.rows(address(site.school), during: day...day), [corrected])
            let elsewhere: Row = Row(id: moved.id, personId: moved.personId, direction: "entered", occurredAt: nil, isCorrected: false)
            try await expectEqual(program.rows(address(other), during: day...day), [elsewhere])
            try await expectEqual(program.freeTextFields(of: "access"), [])
        }
    }
}
