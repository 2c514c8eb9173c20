import Directory
import Foundation
import Kernel
import Logging
import Metrics
import Postgres

/// Answers a gate's online question: may this card pass here now?
///
/// Deciding only reads. What the guard is to see is written afterwards, and its failure changes no answer.
struct DecideAtGate: Sendable {
    /// A verdict with what its record needs.
    struct Decision: Sendable, Equatable {
        let verdict: GateVerdict
        /// Whose card it is, at this school.
        var person: UUID?
        let day: Day
    }

    let device: Device
    let question: GateQuestion
    let now: Date

    /// The device's only direction outranks what it sends, as with readings.
    var direction: Direction? { device.direction ?? question.direction.flatMap(Direction.init(sent:)) }

    var number: CardNumber? {
        device.settings.cards.read(question.card, as: question.form.flatMap { CardNumber.Notation(rawValue: $0.lowercased()) })
    }

    /// Decides the question, with three statements for a card on the way in.
    ///
    /// Lessons are read only for a way that may lead out, and presence only where it decides.
    func decide(in tx: borrowing Transaction) throws -> Decision {
        let school = device.schoolID
        let zone = try Directory.zone(of: school, in: tx)
        let day = zone.day(of: now)
        let number = number
        var facts = GateVerdict.Facts(isFire: try FireMode.isOn(school: school, in: tx), direction: direction)
        if facts.isFire { return Decision(verdict: GateVerdict(facts), day: day) }
        let admission = try number.map { try Admission.of($0, at: school, on: day, in: tx) } ?? .refused(.unreadable, nil)
        facts.fault = admission.reason
        if facts.direction != .entered, let person = admission.person {
            facts.exit = try PupilsDay.of(person, at: school, on: day, in: tx)?.exit(at: zone.timeOfDay(of: now)) ?? .free
        }
        if facts.direction == nil, facts.fault != nil || facts.exit != .free, let number {
            facts.isInside = try isInside(admission.person, orHolderOf: number, on: day, in: tx)
        }
        return Decision(verdict: GateVerdict(facts), person: admission.person, day: day)
    }

    /// Counts the verdict, and shows the guard a card that does not open. Call it after the answer has gone.
    func record(_ decision: Decision, in database: Database, logger: Logger) async {
        Self.count(decision.verdict.code)
        guard let fault = decision.verdict.fault else { return }
        // Without a direction, these two verdicts are given only to somebody who is inside.
        let way = direction ?? (decision.verdict.allows || fault == .earlyLeave ? .left : nil)
        do {
            try await database.transaction { tx in
                let unknown: [CardNumber] = fault == .unknownCard ? [number].compactMap(\.self) : []
                let leavers = try LeaversCards(for: unknown, in: tx)
                let leaver = unknown.first.flatMap { leavers.holder(of: $0, at: device.schoolID) }
                try Refusal.record(
                    question: question.id, at: device, card: question.card, number: number,
                    person: decision.person ?? leaver,
                    reason: fault.rawValue, direction: way, time: now, day: decision.day, wasLetThrough: decision.verdict.allows, in: tx)
            }
            await GateNews.tell(device.schoolID, database)
        } catch {
            logger.warning("a refusal was not recorded", metadata: ["device": "\(device.name)", "error": "\(error)"])
        }
    }

    /// Counts a question in the metrics under its answer's reason, or the reason why it got none.
    static func count(_ outcome: String, by number: Int = 1) {
        Counter(label: "access_questions_total", dimensions: [("outcome", outcome)]).increment(by: number)
    }

    /// Whether the card's holder is inside the school.
    ///
    /// If the card names nobody, any possible or recent holder counts: one of two look-alikes, a pupil who left today.
    private func isInside(_ person: UUID?, orHolderOf number: CardNumber, on day: Day, in tx: borrowing Transaction) throws -> Bool {
        let inside: SQL = "presence.school_id = \(device.schoolID) and \(Presence.isInside(on: day, at: now))"
        if let person {
            return try tx.first("select true from presence where person_id = \(person) and \(inside)", as: Bool.self) ?? false
        }
        let cards = try tx.rows(
            """
            select c.value, c.mask from presence join card c on c.person_id = presence.person_id
            where \(inside) and c.low16 = \(number.low16) and (c.status <> 'ended' or c.changed_at > \(now - 86_400))
            """, as: Int64.self, Int64.self)
        return cards.contains { CardNumber(value: UInt64(bitPattern: $0), mask: UInt64(bitPattern: $1)).matches(number) }
    }
}
