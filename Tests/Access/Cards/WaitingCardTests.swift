import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Cards that wait for their person", .database(AccessService.migrations)) struct WaitingCardTests {
    @Test("ID-38: a leaver's line is in his file and goes with him, not that of another school; nobody's line goes after 180 days")
    func kept() async throws {
        let database = TestDatabase.current.database
        let leaver = UUID.v7()
        let school = UUID.v7()
        let now = Date()
        let pupil = PupilChanged(
            personID: leaver, version: 1, schoolID: school, classID: nil, accountNumber: "0270000001", pupilCode: "I44F2EUE1",
            rosterNumber: "7", ended: true)
        let reading = KeptReading(
            of: leaver, by: Viewer(personID: .v7(), sessionID: .v7(), rightsNumber: 1, name: ""), on: SchoolZone.moscow.day(of: now))
        let file = try await database.transaction { tx in
            try Directory.apply([Told(pupil)], in: tx)
            try tx.execute(
                """
                insert into waiting_card (school_id, person_number, number, kind)
                values (\(school), '7', 'A1', 'fob'), (\(school), '8', 'A2', 'fob'), (\(UUID.v7()), '7', 'A3', 'fob')
                """)
            return try WhatIsKept.book.file(reading, service: "access", in: tx)
        }
        expectEqual(file.parts.flatMap(\.rows).map { $0["number"] }, ["A1"])
        try await database.transaction { try WhatIsKept.book.forget(leaver, in: $0) }
        try await expectEqual(database.rows("select number from waiting_card order by 1", as: String.self), ["A2", "A3"])
        let sweeper = SweepWaitingCards(context: JobContext(database, Outbox(service: "test")))
        try await expectEqual(sweeper.round(at: now + 179 * 86_400), 0)
        try await expectEqual(sweeper.round(at: now + 181 * 86_400), 2)
    }
}
