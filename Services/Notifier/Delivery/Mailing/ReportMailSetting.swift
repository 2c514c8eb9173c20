import Events
import Foundation
import Messaging
import Postgres
import Service

/// The scheduled job that publishes whether e-mail is sent. It repeats itself for an Identity that was upgraded or restored meanwhile.
struct ReportMailSetting: ScheduledJob {
    static let name: String = "mail setting reported"

    let context: JobContext
    let sendsMail: Bool
    var pause: Duration { .seconds(3600) }

    func round(at now: Date) async throws -> Int {
        try await database.transaction { try outbox.publish(MailSettingReported(sendsMail: sendsMail, at: now), in: $0) }
        return 0
    }
}
