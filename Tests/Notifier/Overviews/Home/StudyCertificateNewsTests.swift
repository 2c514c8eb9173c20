import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("A certificate of study that is ready", .database(NotifierService.migrations)) struct StudyCertificateNewsTests {
    private let school = SchoolOfTests()

    @Test("It waits on the parents' home page for a week, and never on the pupil's", arguments: [0, 6, 7])
    func waits(daysAgo: Int) async throws {
        try await school.open()
        let ready = StudyCertificateReady(
            certificateID: .v7(), schoolID: school.school, personID: school.masha, day: school.day - daysAgo,
            at: school.at(11))
        for _ in 1...2 {
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(ready)], in: tx) {
                    WhenSomethingHappens.notice(of: $0.event, version: $0.version)
                }
            }
        }
        let school: SchoolOfTests = school
        try await school.withClient { client in
            let (_, home) = try await school.get(client, "/notifier/home", school.mother)
            expectEqual(home.contains("правка об обучении готова"), daysAgo < 7)
            try await expect(!school.get(client, "/notifier/home", school.masha).1.contains("обучении готова"))
        }
    }
}
