import Foundation
import Postgres

/// Decides to which telephone number a ping goes (TX-1). Every sender asks here before each attempt.
enum PingNumbers {
    /// Returns the numbers by ping. A ping that may go to no number is omitted.
    ///
    /// A code goes to the number for which it was asked, and anything else to a number that is confirmed or signed for at this moment.
    static func of(_ pings: [Ping], at now: Date, in tx: borrowing Transaction) throws -> [UUID: String] {
        let texts: [Ping] = pings.filter { $0.channel == .gateway && $0.kind != .code }
        let phones: [UUID: Addresses] = try ContactAddress.phones(of: texts.map(\.personID), in: tx)
        var numbers: [UUID: String] = [:]
        for ping in texts { numbers[ping.id] = phones[ping.personID]?.of(ping.schoolID) }
        let codes: [UUID] = pings.filter { $0.kind == .code }.map(\.id)
        guard !codes.isEmpty else { return numbers }
        let rows: [(UUID, String)] = try tx.rows(
            "select k.id, k.phone from phone_code k where k.id = any(\(codes)) and \(PhoneCodes.isLive(at: now))",
            as: UUID.self, String.self)
        for (id, phone) in rows { numbers[id] = phone }
        return numbers
    }
}

extension Ping {
    /// Returns a failure's reason as it may be logged and stored. A provider's answer may quote the request, and with it a code.
    func withoutCode(_ reason: String) -> String { kind == .code ? reason.replacing(/[0-9]{4,}/, with: "…") : reason }

    /// Returns the outcome with a reason that may be logged and stored.
    func withoutCode(_ outcome: PingOutcome) -> PingOutcome {
        switch outcome {
        case .sent, .gone: outcome
        case .refused(let reason): .refused(withoutCode(reason))
        case .later(let reason, let pause): .later(withoutCode(reason), after: pause)
        }
    }
}
