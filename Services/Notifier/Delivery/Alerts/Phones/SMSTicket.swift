import Foundation
import Kernel
import Postgres

/// The decision whether a claimed ping may go to Kannel or SMS.RU now (TX-3, TX-6).
enum SMSTicket: Sendable {
    /// The counter that counts it; nil for a code to somebody who belongs to no school.
    case admitted(SMSCounter?)
    case refused(String)

    /// How many requests for one absence may stay unanswered. Each may have reached the family, and cost money.
    static let mostUnanswered: Int = 3

    /// Decides about each ping, and records that the admitted ones may be sent, so that a crash counts as a lost answer.
    static func issue(for pings: [Ping], at now: Date, in tx: borrowing Transaction) throws -> [UUID: SMSTicket] {
        let placeless: [UUID] = pings.filter { $0.schoolID == nil }.map(\.personID)
        let schools: [UUID: [UUID]] = try SMSAllowance.schools(of: placeless, at: now, in: tx)
        let allowances: [UUID: SMSAllowance] = try SMSAllowance.of(pings.compactMap(\.schoolID) + schools.values.joined(), in: tx)
        var tickets: [UUID: SMSTicket] = [:]
        var bySchool: [UUID: [Ping]] = [:]
        for ping in pings {
            let candidates: [UUID] = ping.schoolID.map { [$0] } ?? schools[ping.personID] ?? []
            if ping.maybeSent >= (ping.kind == .absences ? mostUnanswered : 1) {
                tickets[ping.id] = .refused("an earlier request got no answer, and may have sent it")
            } else if let school = candidates.first(where: { ping.isCode || allowances[$0]?.kinds.contains(ping.kind) == true }) {
                bySchool[school, default: []].append(ping)
            } else {
                tickets[ping.id] = ping.isCode ? .admitted(nil) : .refused("the school may not send this kind by SMS")
            }
        }
        // Every replica locks the schools in the same order.
        for (school, own) in bySchool.sorted(by: { $0.key < $1.key }) {
            let counter: SMSCounter = try SMSCounter(of: school, at: now, in: tx)
            let room: Int = try (allowances[school] ?? .usual).monthlyLimit - counter.add(0, in: tx)
            var admitted: Int = 0
            for ping in own {
                let mayGo: Bool = admitted < room || ping.kind == .absences || ping.isCode
                tickets[ping.id] = mayGo ? .admitted(counter) : .refused("the school's monthly limit of SMS is reached")
                if mayGo { admitted += 1 }
            }
            try counter.add(admitted, in: tx)
        }
        let leaving: [UUID] = tickets.compactMap { id, ticket in if case .admitted = ticket { id } else { nil } }
        if !leaving.isEmpty { try tx.execute("update ping set maybe_sent = maybe_sent + 1 where id = any(\(leaving))") }
        return tickets
    }

    /// Records the answer to an admitted ping, and returns what becomes of the ping.
    static func settle(
        _ ping: Ping, countedIn counter: SMSCounter?, _ answer: SMSAnswer, askedAt: Date, in tx: borrowing Transaction
    ) throws -> PingOutcome {
        let outcome: PingOutcome =
            switch answer {
            case .accepted, .queued: .sent
            case .busy(let reason), .accountFault(let reason): .later(reason)
            case .refused(let reason), .overLimit(let reason), .unlisted(let reason): .refused(reason)
            case .lost(let reason): ping.kind == .absences ? .later(reason) : .refused("it may have been sent: \(reason)")
            }
        switch answer {
        case .accepted, .queued, .lost: try counter?.warnIfDue(in: tx)
        case .busy, .accountFault, .refused, .overLimit, .unlisted:
            // The ping is locked before its counter, as in `issue`.
            try tx.execute("update ping set maybe_sent = greatest(0, maybe_sent - 1) where id = \(ping.id)")
            try counter?.add(-1, in: tx)
        }
        try SMSFaults.note(answer, askedAt: askedAt, in: tx)
        return outcome
    }
}
