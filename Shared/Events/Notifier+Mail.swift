public import Foundation
import Kernel

/// Whether Notifier has a mail server. It reports this at its start and every hour, and the latest report holds.
public struct MailSettingReported: Event {
    public static let name: String = "notifier.mail-setting.reported.v1"

    public let sendsMail: Bool
    public let at: Date

    public init(sendsMail: Bool, at: Date) {
        self.sendsMail = sendsMail
        self.at = at
    }

    /// The setting belongs to the whole installation, so all reports share one identifier.
    public var aggregate: UUID { UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)) }

    public static var example: MailSettingReported { MailSettingReported(sendsMail: true, at: Example.moment) }
}
