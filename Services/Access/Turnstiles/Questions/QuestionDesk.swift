import Foundation
import Kernel
import Logging
import Postgres
import RabbitMQ
import Synchronization

/// Handles one message of the questions' queue: reads it, decides, answers, and only then writes anything.
final class QuestionDesk: Sendable {
    /// The size limits of a whole question, and of each text in it.
    private static let maximumBytes = (message: 4096, text: 200)
    /// How often a faultless question is kept for the device's page.
    private static let samplePause: TimeInterval = 60
    /// The most questions of one device handled at once.
    /// All schools share the queue, and a faulty device must not fill it.
    static let mostOfOneDevice = 20

    private let deciding: Database
    private let recording: Database
    private let logger: Logger
    private let patience: Duration
    private let send: @Sendable (GateAnswer, _ gate: String) async throws -> Void
    /// The last known direction of each one-way device, by name, for use while the database is down.
    private let directions = Mutex<[String: Direction]>([:])
    private let inHand = Mutex<[String: Int]>([:])
    private let lastSamples = Mutex<[UUID: Date]>([:])

    /// - Parameters:
    ///   - deciding: connections that nothing else uses.
    ///   - recording: for what is written after the answer.
    ///   - patience: how long the database may take before a question counts as failed.
    init(
        deciding: Database, recording: Database, logger: Logger, patience: Duration = .seconds(2),
        send: @escaping @Sendable (GateAnswer, _ gate: String) async throws -> Void
    ) {
        self.deciding = deciding
        self.recording = recording
        self.logger = logger
        self.patience = patience
        self.send = send
        // Prometheus sees the first failure as an increase only if the series was there before it.
        for outcome in ["undecided", "unanswered"] { DecideAtGate.count(outcome, by: 0) }
    }

    func handle(_ delivery: Delivery, at now: Date) async {
        // It has waited for a consumer that died: its gate has long decided by itself.
        guard !delivery.isRedelivered else { return DecideAtGate.count("stale") }
        let name = Device.name(inKey: delivery.routingKey)
        defer { count(-1, of: name) }
        guard count(1, of: name) <= Self.mostOfOneDevice else { return DecideAtGate.count("tooMany") }
        let (question, fault) = Self.read(delivery.body)
        guard let question else {
            DecideAtGate.count("notUnderstood")
            return await note(delivery, from: name, fault: fault, at: now)
        }
        guard let asked = await answer(question, of: name, at: now) else { return }
        let problem = fault ?? (asked.number == nil ? .unreadableCard : nil)
        if problem != nil || isSampleDue(asked.device.id, at: now) { await note(delivery, from: name, fault: problem, at: now) }
    }

    /// Changes the count of a device's questions in progress, and returns the new count.
    @discardableResult
    private func count(_ change: Int, of name: String) -> Int {
        inHand.withLock { counts in
            let count = counts[name, default: 0] + change
            counts[name] = count == 0 ? nil : count
            return count
        }
    }

    /// Decides a question and sends the answer; returns nil when the device is not in service or the database fails.
    private func answer(_ question: GateQuestion, of name: String, at now: Date) async -> DecideAtGate? {
        do {
            let decided = try await withDeadline(patience) { [deciding] in
                try await deciding.read { tx -> (asked: DecideAtGate, decision: DecideAtGate.Decision)? in
                    guard let device = try Device.named([name], in: tx)[name], !device.isEnded else { return nil }
                    let asked = DecideAtGate(device: device, question: question, now: now)
                    return (asked, try asked.decide(in: tx))
                }
            }
            guard let (asked, decision) = decided else { return nil }
            await tell(name, decision.verdict.answer(to: question))
            directions.withLock { $0[name] = asked.device.direction }
            await asked.record(decision, in: recording, logger: logger)
            return asked
        } catch {
            let direction = directions.withLock { $0[name] } ?? question.direction.flatMap(Direction.init(sent:))
            let verdict = GateVerdict.afterFailure(direction: direction)
            if let verdict { await tell(name, verdict.answer(to: question)) }
            DecideAtGate.count(verdict?.code ?? "unanswered")
            logger.warning("a gate's question could not be decided", metadata: ["device": "\(name)", "error": "\(error)"])
            return nil
        }
    }

    private func tell(_ name: String, _ answer: GateAnswer) async {
        do {
            try await send(answer, name)
        } catch {
            logger.warning("an answer did not reach the broker", metadata: ["device": "\(name)", "error": "\(error)"])
        }
    }

    /// The question, if it can be answered, and what is wrong with it.
    private static func read(_ body: [UInt8]) -> (GateQuestion?, DeviceMessage.Fault?) {
        guard body.count <= maximumBytes.message else { return (nil, .noText) }
        let question: GateQuestion
        do {
            question = try JSONDecoder().decode(GateQuestion.self, from: Data(body))
        } catch DecodingError.dataCorrupted {
            return (nil, .notJSON)
        } catch {
            return (nil, .wrongFields)
        }
        guard [question.id, question.card].allSatisfy({ $0.utf8.count <= maximumBytes.text && !$0.hasZero }) else { return (nil, .noText) }
        let isFormKnown = question.form.map { CardNumber.Notation(rawValue: $0.lowercased()) != nil } ?? true
        return (question, isFormKnown ? nil : .unknownNotation)
    }

    private func isSampleDue(_ device: UUID, at now: Date) -> Bool {
        lastSamples.withLock { last in
            guard now.timeIntervalSince(last[device] ?? .distantPast) >= Self.samplePause else { return false }
            last[device] = now
            return true
        }
    }

    private func note(_ delivery: Delivery, from name: String, fault: DeviceMessage.Fault?, at now: Date) async {
        let message = DeviceMessage(device: name, kind: .question, receivedAt: now, body: delivery.body, fault: fault)
        do {
            try await recording.transaction { try DeviceMessage.note([message], in: $0) }
        } catch {
            logger.warning("a question was not noted for its device", metadata: ["device": "\(name)", "error": "\(error)"])
        }
    }
}
