import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells families of absences, and withdraws an alert that proves false.
enum NewsOfAbsences {
    static func tell(_ received: [Received<DiscrepancyChanged>], at now: Date, in tx: borrowing Transaction) throws {
        try FalseAlerts.tell(received, at: now, in: tx, WhenSomethingHappens.notice) {
            $0.refutedAt == nil ? nil : .withdrawnAlert(WithdrawnAlert(kind: $0.kind))
        }
    }

    /// An absence that becomes a lateness, or gets a reason, does not end its notice and so is not withdrawn.
    static func tell(_ received: [Received<AttendanceChanged>], at now: Date, in tx: borrowing Transaction) throws {
        try FalseAlerts.tell(received, at: now, in: tx, WhenSomethingHappens.notice) {
            .withdrawnAlert(WithdrawnAlert(subject: $0.subject))
        }
    }
}
