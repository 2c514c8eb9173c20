import Events
import Foundation
import Kernel
import Logging
import Postgres
import RabbitMQ
import Support
import Synchronization
import Testing

@testable import Access
@testable import Journal
@testable import JournalCore
@testable import Messaging

@Suite("A morning without the PERCo-Web server, from the bridge to the mother's alerts", .serialized) struct PercoJourneyTests {
    /// Lessons begin at 8:30, and a missing entry is told an hour later. The longer outage lasts beyond that.
    @Test("GA-5, GA-6: an hour or more without the server alerts nobody falsely, and doubles no passage", arguments: [60, 105])
    func outage(minutes: Int) async throws {
        var dice = SeededGenerator(seed: 12200)
        let plan = DayPlan(using: &dice)
        let due: [Int] = DayPlan.pupils.filter { pupil in
            let home: Int = DayPlan.schoolClass(of: pupil)
            return plan.shift(of: home, on: 0) == 1 && !plan.classesWithoutGate.contains(home) && pupil != plan.pupilWithoutCard
        }
        try #require(due.count >= 3)
        let (early, absent, unseen): (Int, Int, [Int]) = (due[0], due[1], Array(due.dropFirst(2)))
        try await DaySchool.with(plan) { school in
            let morning = try await PercoMorning(school)
            let outage: Range<Int> = 485..<485 + minutes
            var alarmed: Set<Int> = []
            for minute in 475...605 {
                school.setClock(to: DayPlan.Moment(0, 0, minute))
                for pupil in minute == 480 ? [early] : minute == 495 ? unseen : [] {
                    morning.server.store(PercoModel.Event(at: school.now, DaySchool.card(of: pupil)))
                }
                morning.server.with { state in
                    state.isAway = outage.contains(minute)
                    if state.isAway { state.token = nil }
                }
                // The first backlog reaches the broker, but its confirmation is lost.
                try await morning.playMinute(losingConfirmations: minute == outage.upperBound)
                guard minute.isMultiple(of: 5) else { continue }
                try await morning.tellJournal()
                alarmed.formUnion(try await school.alarms().map(\.pupil))
                if outage.contains(minute) { expectEqual(alarmed, [], "minute \(minute)") }
                if minute >= 495, minute != outage.upperBound, minute != outage.upperBound + 5 {
                    try await expectEqual(morning.isDataMissing(), outage.contains(minute), "minute \(minute)")
                }
            }
            expectEqual(alarmed, [absent], "only the true absence is told, once the data have come")
            let entered: [UUID] = ([early] + unseen).map { school.pupils[$0] }.sorted()
            let passages: [UUID] = try await school.portal.six.member("access").database.rows(
                "select person_id from passage", as: UUID.self)
            let notices: [UUID] = try await school.portal.six.member("notifier").database.rows(
                "select child_id from notice where kind = 'entered'", as: UUID.self)
            expectEqual([passages.sorted(), notices.sorted()], [entered, entered])
        }
    }
}

/// A PERCo-Web server and its bridge at a `DaySchool`. It hands messages over itself, so that their consumers read the school's clock.
private struct PercoMorning: Sendable {
    let server: PercoModel = PercoModel()
    private let school: DaySchool
    private let link: CarriedLink = CarriedLink()
    private let poller: PercoPoller

    init(_ school: DaySchool) async throws {
        let settings = DeviceSettings(make: .perco, cards: CardFormat(notation: .decimal, bits: 32), serial: "7")
        try await school.portal.at("access") { tx, outbox in
            _ = try RegisterDevice(school: school.school, name: "perco", place: "Вход", direction: nil, settings: settings)
                .run(in: tx, outbox: outbox)
        }
        school.setClock(to: DayPlan.Moment(0, 6))
        try await school.announceLessons()
        self.school = school
        poller = PercoPoller(
            PercoOptions(address: "http://perco.test", login: "zvonok", password: "secret"),
            devices: [BridgedDevice(name: "perco", passwordHash: "", settings: settings, direction: nil, zone: DaySchool.zone)], link: link,
            logger: NotedLog().logger, send: { [server] in try server.answer($0, token: $1, body: $2) }, clock: { school.now })
    }

    /// The bridge polls, and Access takes its checkpoint and the bridge's messages, and looks for silent devices.
    func playMinute(losingConfirmations: Bool) async throws {
        link.state.withLock { $0.losesConfirmations = losingConfirmations }
        await poller.poll()
        let now: Date = school.now
        let checkpoint = RawMessage(routingKey: ReadingQueue.checkpointKey, body: ReadingQueue.checkpoint(at: now), receivedAt: now)
        let sent: [RawMessage] = link.state.withLock { exchange(&$0.queue, with: []) }
            .map { RawMessage(routingKey: $0.routingKey, body: $0.body, receivedAt: now) }
        let hearing: Hearing = ReadingQueue.hearing(report: ReadingReport(logger: NotedLog().logger))
        try await school.portal.at("access") { tx, outbox in
            for message in [checkpoint] + sent {
                let subscription: Int = try #require(hearing.subscription(for: nil, key: message.routingKey))
                try hearing.subscriptions[subscription].handle([message], "", tx, outbox)
            }
            try WhenStatusArrives.react(to: sent.filter { $0.routingKey.hasSuffix(".status") }, replies: ModeReplies.Owed(), in: tx)
            _ = try Silence.begin(at: now, in: tx, outbox: outbox)
            _ = try Silence.end(in: tx, outbox: outbox)
        }
    }

    /// Journal hears of the passages and of how far they are complete, and looks for missing pupils.
    func tellJournal() async throws {
        let bodies: [Bytes] = try await school.portal.six.member("access").database.rows(
            "delete from outbox where type = \(PassagesConfirmed.name) returning body", as: Bytes.self)
        let confirmations: [PassagesConfirmed] = try bodies.map {
            try Envelope.decode($0.bytes, as: PassagesConfirmed.self, with: EventCoding.decoder).event
        }
        try await school.portal.carry()
        try await school.portal.at("journal") { try WhenGateDataArrive.react(to: confirmations, at: school.now, in: $0, $1) }
        try await school.lookForMissing()
        try await school.portal.carry()
    }

    func isDataMissing() async throws -> Bool {
        try await school.portal.six.member("access").database.read {
            try !GateGaps.of(school: school.school, at: school.now, in: $0).isEmpty
        }
    }
}

/// A link for one device, which queues what is published.
private final class CarriedLink: BridgeLink {
    struct NoAnswer: Error {}

    struct State {
        var queue: [BrokerMessage] = []
        var memory: ControllerMemory = ControllerMemory()
        var losesConfirmations: Bool = false
    }

    let statuses: SentStatuses = SentStatuses()
    let state: Mutex<State> = Mutex(State())

    func publish(_ messages: [EdgeMessage], from device: BridgedDevice) throws {
        try state.withLock { state in
            state.queue += try messages.map { try $0.brokerMessage(from: device.name, to: "school.edge") }
            if state.losesConfirmations { throw NoAnswer() }
        }
    }

    func change<Result: Sendable>(memoryOf device: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result)
        -> Result
    {
        state.withLock { change(&$0.memory) }
    }

    func lastMemory(of device: BridgedDevice) -> ControllerMemory? { state.withLock { $0.memory } }
    func devices(_ lookup: BridgedDevice.Lookup) -> [BridgedDevice] { [] }
    func ask(_ question: GateQuestion, at device: BridgedDevice) throws -> GateAnswer { throw NoAnswer() }
    func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) throws { throw NoAnswer() }
}
