import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The hourly and daily limits on what one account may write, far above normal use, to prevent flooding.
enum WritingRate: Sendable, CaseIterable {
    case messages
    /// New questions and complaints.
    case appeals
    /// All entries in appeals, including answers.
    case appealWords

    /// The error thrown when the writer has reached a limit; `until` is when writing is allowed again.
    struct Reached: Error, Sendable {
        let until: Date

        /// Returns a 429 response that shows the form again, with the typed text and the time when it can be sent.
        func answer(
            _ visit: Visit, beside text: Input<String>, _ again: (FieldErrors) async throws -> some Page
        ) async throws -> Answer {
            let time = visit.format.moment(until.addingTimeInterval(60), now: visit.now)
            let errors = FieldErrors(text, visit.tr("You have sent a lot of messages. You can send this one later: %@.", time))
            return Answer.page(try await again(errors), .tooManyRequests)
                .with(.retryAfter, "\(max(1, Int(until.timeIntervalSince(visit.now))))")
        }
    }

    /// Returns the limits.
    ///
    /// - Parameter isStaff: whether the writer is staff, who answer many families and get higher limits.
    func maximum(isStaff: Bool) -> (inHour: Int, inDay: Int) {
        switch self {
        case .appeals: (5, 10)
        case .messages, .appealWords: isStaff ? (200, 1000) : (30, 100)
        }
    }

    /// Checks the writer's limits, and holds his lock until the transaction ends.
    ///
    /// - Throws: ``Reached``.
    func admit(_ writer: UUID, at now: Date, in tx: borrowing Transaction) throws {
        // What he sends at once is counted one after the other.
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(\("notifier writer \(writer.text)"), 0))")
        let (inHour, inDay) = maximum(isStaff: try !Directory.roles(of: writer, in: tx).isEmpty)
        let since = now.addingTimeInterval(-86_400)
        let written: SQL =
            switch self {
            case .messages: "select sent_at from message where written_by = \(writer) and sent_at > \(since)"
            case .appeals: "select asked_at from appeal where written_by = \(writer) and asked_at > \(since)"
            case .appealWords: "select said_at from appeal_entry where written_by = \(writer) and said_at > \(since)"
            }
        let moments = try tx.rows("\(written) order by 1 desc limit \(inDay)", as: Date.self)
        let windows: [(maximum: Int, seconds: TimeInterval)] = [(inHour, 3600), (inDay, 86_400)]
        let ends = windows.filter { moments.count >= $0.maximum }.map { moments[$0.maximum - 1].addingTimeInterval($0.seconds) }
        if let until = ends.max(), until > now { throw Reached(until: until) }
    }
}
