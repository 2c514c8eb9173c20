import Events
import Foundation
import Kernel
import Postgres

/// A reading of a device in service, with the time at which it really happened and whose card it was then.
struct JudgedReading {
    /// The result of a reading, as stored in `reading.outcome`.
    enum Outcome: String {
        /// Somebody known went through. `SettlePassages` renames it if it repeats another, or does not count.
        case passage
        /// Somebody went through with a card that is blocked, or is nobody's here.
        case unknownCard
        case refused, abandoned
    }

    /// The reading's position in its batch.
    let index: Int
    let reading: Reading
    let device: Device
    let receivedAt: Date
    var clock: DeviceClock.Verdict
    let day: Day
    let isStored: Bool
    /// The moment as of which the card is judged; for a live reading our own clock, which best places a recent block.
    private let judgedAt: Date
    private var number: CardNumber?
    /// The card's holder; nil for a card that is nobody's at this school.
    private(set) var person: UUID?
    private(set) var card: UUID?
    /// The leaver whose card it was, for a card that is nobody's now.
    private var leaver: UUID?
    /// Why the card does not open; nil when it does.
    private var reason: RefusalReason?

    init(_ arrival: RecordReadings.Arrival, index: Int, device: Device, zone: SchoolZone, outage: Outage?) {
        let delay: RecordReadings.Delay = arrival.delay ?? RecordReadings.Delay(outage: outage, aheadSeconds: device.clockAheadSeconds)
        let waited = arrival.clockAtSending.flatMap {
            delay.outage?.arrival(ofSent: $0, ahead: delay.aheadSeconds, takenAt: arrival.receivedAt)
        }
        // What has not waited long is judged as ever, by our own clock.
        let came = waited.flatMap { $0 < arrival.receivedAt - DeviceClock.tolerance ? $0 : nil } ?? arrival.receivedAt
        func verdict(_ time: Date?) -> DeviceClock.Verdict {
            DeviceClock.verdict(deviceTime: time, sentAt: arrival.sentAt, receivedAt: came, isStored: arrival.isStored)
        }
        let own: DeviceClock.Verdict = verdict(arrival.reading.deviceTime)
        clock =
            arrival.place.map { place in
                DeviceClock.Verdict(
                    occurredAt: verdict(place.anchor).occurredAt - place.lead, isRepaired: true, aheadSeconds: own.aheadSeconds,
                    isTimeUnknown: true)
            } ?? own
        isStored = arrival.isStored
        self.index = index
        self.device = device
        reading = arrival.reading
        receivedAt = arrival.receivedAt
        day = zone.day(of: clock.occurredAt)
        // Gates count whole seconds: what made one refuse may have happened within that second.
        let stored = clock.occurredAt + (arrival.reading.result == .refused ? 1 : 0)
        judgedAt = arrival.isStored ? stored : came
        number = reading.card
        person = reading.person
    }

    var occurredAt: Date { clock.occurredAt }

    /// The direction of passage: a one-way device's own direction overrides the one that it sends.
    var direction: Direction? { device.direction ?? reading.direction }

    /// Whether the card is suspended or expired. It is probably still in its holder's hand.
    var isLapsed: Bool { reason == .suspended || reason == .expired }

    var outcome: Outcome {
        switch reading.result {
        case .passed: reason == nil || isLapsed ? .passage : .unknownCard
        case .refused, .doubtful: .refused
        case .abandoned: .abandoned
        }
    }

    /// The reading of somebody who went through, as `Stretch` reads it from its row.
    var touch: Touch {
        Touch(
            id: .derived(from: device.id, reading.key), schoolID: device.schoolID, deviceID: device.id,
            key: reading.key, time: occurredAt, receivedAt: receivedAt, direction: direction,
            isTimeRepaired: clock.isRepaired, buildingID: device.buildingID, isTimeUnknown: clock.isTimeUnknown, card: card,
            isLapsed: isLapsed)
    }

    /// What the guard is shown: the gate stayed shut, or let through a card that does not open.
    var refusal: Refusal? {
        guard outcome == .refused || reading.result == .passed && reason != nil else { return nil }
        let id = reading.question.map { Refusal.id(ofQuestion: $0, card: number, at: device.id, on: day) }
        return Refusal(
            id: id ?? .derived(from: device.id, reading.key + (outcome == .passage ? " let through" : "")), schoolID: device.schoolID,
            deviceID: device.id, personID: person ?? leaver,
            card: number.flatMap { reading.user == nil ? nil : $0.text } ?? reading.cardText, reason: (reason ?? .byGate).rawValue,
            direction: direction, occurredAt: occurredAt, day: day, wasLetThrough: reading.result == .passed,
            isTimeUnknown: clock.isTimeUnknown, isDoubtful: person != nil && (reading.result == .doubtful || isBlockedCardUsed))
    }

    /// The news that a blocked card has opened the gate. The touches of one minute share its identifier.
    var blockedCardUse: PassageRecorded? {
        guard isBlockedCardUsed, let person else { return nil }
        let told: PassageDirection = PassageDirection(direction)
        let minute: Int = Int(occurredAt.timeIntervalSince1970 / 60)
        return PassageRecorded(
            passageID: .derived(from: device.id, "blocked card of \(person.text) \(told.rawValue) \(minute)"), schoolID: device.schoolID,
            deviceID: device.id, place: device.place, direction: told, occurredAt: occurredAt, receivedAt: receivedAt, day: day,
            repaired: clock.isRepaired, buildingID: device.buildingID, isTimeUnknown: clock.isTimeUnknown ? true : nil,
            blockedCardHolderID: person)
    }

    private var isBlockedCardUsed: Bool { reading.result == .passed && reason == .blocked }

    /// What may be wrong with how the device is set up.
    var fault: DeviceMessage.Fault? {
        if reading.slips.contains(.unknownNotation) { return .unknownNotation }
        if reading.slips.contains(.unknownResult) { return .unknownResult }
        if reading.slips.contains(.unknownDirection), device.direction == nil { return .unknownDirection }
        if reason == .unreadable { return .unreadableCard }
        if reason == .unknownCard, leaver == nil { return number == nil ? .unknownUser : .unknownCard }
        if reason == .notOfThisSchool { return .unknownCard }
        if !reading.hasRepeatKey { return .noRepeatKey }
        if reading.slips.contains(.unreadableTime) { return .unreadableTime }
        if clock.isTimeUnknown, reading.deviceTime != nil { return .unknownTime }
        return clock.aheadSeconds == nil ? nil : .wrongClock
    }

    /// Sets each reading's person and reason for refusal, with one statement for all cards.
    static func findHolders(_ all: inout [JudgedReading], in tx: borrowing Transaction) throws {
        try findUsers(&all, in: tx)
        var asked: [Int] = []
        var questions: [PastCards.Question] = []
        for (index, one) in all.enumerated() where one.person == nil {
            guard let number = one.number else {
                all[index].reason = one.reading.user == nil ? .unreadable : .unknownCard
                continue
            }
            asked.append(index)
            questions.append(
                .init(
                    number: number, schoolID: one.device.schoolID, time: one.judgedAt, day: one.day,
                    hasPassed: one.reading.result == .passed || one.reading.result == .doubtful))
        }
        for (index, admission) in zip(asked, try PastCards.admissions(of: questions, in: tx)) {
            (all[index].person, all[index].reason) = (admission.person, admission.reason)
            all[index].card = admission.card?.id
        }
        let unknown = zip(asked, questions).filter { index, _ in all[index].reason == .unknownCard }
        let leavers = try LeaversCards(for: unknown.map(\.1.number), in: tx)
        for (index, question) in unknown {
            all[index].leaver = leavers.holder(of: question.number, at: question.schoolID)
        }
    }

    /// Resolves user numbers to cards of the allow-list, if the device keeps one, or else to the terminal's own users.
    private static func findUsers(_ all: inout [JudgedReading], in tx: borrowing Transaction) throws {
        let numbered = all.indices.filter { all[$0].reading.user != nil }
        for (school, indices) in Dictionary(
            grouping: numbered.filter { all[$0].device.settings.keepsList }, by: { all[$0].device.schoolID })
        {
            let users = indices.map { index in all[index].reading.user.flatMap(all[index].device.listUser) }
            let cards = try AllowList.cards(ofUsers: users.compactMap(\.self), school: school, in: tx)
            for (index, user) in zip(indices, users) { all[index].number = user.flatMap { cards[$0] }?.number }
        }
        let left = numbered.filter { all[$0].number == nil }
        let people = try TerminalUser.people(left.map { ReadingKey(device: all[$0].device.id, key: all[$0].reading.user ?? "") }, in: tx)
        for index in left { all[index].person = people[ReadingKey(device: all[index].device.id, key: all[index].reading.user ?? "")] }
    }
}
