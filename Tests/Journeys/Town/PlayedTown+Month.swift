import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import JournalCore
@testable import Ledger
@testable import Messaging

/// What happens in the town's month, and after it.
extension PlayedTown {
    func play(_ day: Day) async throws {
        setClock(day, 6, 30)
        if try await DuePlacements(context: jobs(of: "identity")).round(at: now) > 0 { try await carry() }
        try await recordIllness(on: day, isInTime: true)
        setClock(day, 8, 10)
        try await recordIllness(on: day, isInTime: false)
        try await passGates(on: day)
        try await carry()
        if plan.mornings.contains(day) {
            setClock(day, 11)
            try await CountAttendance(context: jobs(of: "journal")).round(at: now)
            _ = try await CountPortions(context: jobs(of: "canteen")).round(at: now)
            try await saveFirstPages(on: day)
        }
        setClock(day, 14)
        try await confirmMeals(on: day)
        setClock(day, 15)
        for change in plan.changes where change.entered == day { try await enter(change) }
        if day + 1 == plan.move { try await transfer() }
    }

    /// Some schools close the month and pay. Then the officer raises a rate from the month's third day, and some schools recount.
    func endMonth() async throws {
        let today: Day = plan.last + 2
        setClock(today, 10)
        let signers: [String: String] = [
            "head": "И. П. Главнова", "chief-accountant": "О. Н. Балансова", "author": "А. Счётова", "telephone": "8 (495) 123-45-67",
        ]
        for (number, school) in TownPlan.schools.enumerated() where school.isFeeding {
            let (ledger, desk): (String, Browser) = (address("ledger", number), try await accountant(number))
            if school.traits.contains(.closes) {
                try await desk.submit("\(ledger)/month/signers", signers)
                try await desk.submit("\(ledger)/month/closing", ["month": month(of: plan.first)])
            }
            for (place, contract) in try await contracts(at: number).enumerated() {
                // A first contract is paid for its act, and a second one gets an advance.
                let payment: [String: String] = [
                    "id": UUID.v7().text, "amount": "\(100 + 10 * number + place)", "day": today.iso, "number": "\(place + 1)",
                    "month": place == 0 ? month(of: plan.first) : "", "contract-id": contract.text,
                ]
                try await desk.submit("\(ledger)/supplier/payments", payment)
            }
            try await save(address("canteen", number) + "/export.zip", by: director(number), as: "\(school.name)/canteen-before.zip")
        }
        let rate: [String: String] = ["rate": "85,50", "rate-from": (plan.first + 2).iso]
        try await office("town").submit(categoryAddress(TownPlan.primaryCategory) + "/rates", rate)
        try await tellCategories()
        for (number, school) in TownPlan.schools.enumerated() where school.traits.contains(.recounts) {
            try await accountant(number).applyProposedRecount(at: address("ledger", number) + "/recount", reason: "Новая ставка")
        }
        try await carry()
        setClock(today, 11)
        _ = try await PublishMealMonths(context: jobs(of: "ledger")).round(at: now)
        try await carry()
    }

    func month(of day: Day) -> String { String(day.iso.prefix(7)) }

    /// Delivers what has been said, and changed categories on the pages' clock: by the real one, the month has not begun.
    func tellCategories() async throws {
        for body in try await take(MealCategoryChanged.name, from: "canteen") {
            let heard: Received<MealCategoryChanged> = try Envelope.decode(body, as: MealCategoryChanged.self, with: EventCoding.decoder)
            try await portal.at("ledger") { [now] tx, _ in try WhenRightsChange.react(to: heard, in: tx, at: now) }
        }
        try await carry()
    }

    private func workingClasses(on day: Day) -> [(offset: Int, element: TownPlan.Class)] {
        TownPlan.classes.enumerated().filter { plan.isWorking($0.element.school, on: day) }
    }

    private func recordIllness(on day: Day, isInTime: Bool) async throws {
        for (home, own) in workingClasses(on: day) where TownPlan.schools[own.school].isTeaching {
            let ill: [Int] = plan.members(of: home, on: day).filter { plan.presence[day]?[$0] == .ill(isInTime: isInTime) }
            guard !ill.isEmpty else { continue }
            let ticks: [String: String] = DaySchool.field("pupil", texts: ill.map { id(pupil: $0).text })
            try await portal.browser(of: id("T\(home)"))
                .submit("/journal/classes/\(id(home: home).text)/reasons", ticks.merging(["from": day.iso, "reason": "illness"]) { $1 })
        }
    }

    private func passGates(on day: Day) async throws {
        let now: Date = now
        let arrivals: [RecordReadings.Arrival] = try plan.pupils.indices.compactMap { pupil in
            let school: Int = TownPlan.classes[plan.home(of: pupil, on: day)].school
            guard TownPlan.schools[school].hasGates, plan.isWorking(school, on: day), case .comes? = plan.presence[day]?[pupil] else {
                return nil
            }
            let card: String = Self.card(of: pupil)
            let reading: Reading = Reading(
                device: "hall\(school)", key: "\(pupil) \(day)", deviceTime: now, card: try CardNumber(card), cardText: card,
                direction: .entered)
            return RecordReadings.Arrival(reading: reading, receivedAt: now, sentAt: now, isStored: false)
        }
        try await portal.at("access") {
            try expectEqual(RecordReadings(arrivals: arrivals).run(in: $0, outbox: $1).passages, arrivals.count, "passages on \(day)")
        }
    }

    private func confirmMeals(on day: Day) async throws {
        for (home, own) in workingClasses(on: day) where TownPlan.schools[own.school].isFeeding && plan.hasMenu(own.school, on: day) {
            let hungry: [Int] = plan.members(of: home, on: day).filter { plan.presence[day]?[$0] == .comes(eats: true) }
            let meals: [(MealKind, [Int])] = [
                (.breakfast, hungry.filter { plan.pupils[$0].hasBreakfast }), (.lunch, hungry.filter { plan.pupils[$0].hasLunch }),
            ]
            for (meal, eaters) in meals where !eaters.isEmpty {
                let confirm: ConfirmMeal = ConfirmMeal(
                    schoolClass: id(home: home), day: day, meal: meal, ticks: MealTicks(eaten: Set(eaters.map { id(pupil: $0) })),
                    by: id("T\(home)"))
                try await portal.at("canteen") {
                    try expectEqual(confirm.run(in: $0, outbox: $1, at: now), eaters.count, "\(meal) of \(own.name) on \(day)")
                }
            }
        }
        try await carry()
    }

    /// The mover's new school accepts her on Friday from Saturday, and orders her meals from Monday.
    private func transfer() async throws {
        let identity: SixServices.Member = portal.six.member("identity")
        let school: Int = TownPlan.classes[TownPlan.moversClass].school
        let ask: AskTransfer = AskTransfer(
            childID: id(pupil: TownPlan.mover), classID: id(home: TownPlan.moversClass), by: id("MOTHER"), now: now)
        let asked: UUID = try await identity.database.transaction { try ask.run(in: $0, identity.outbox) }
        try await carry()
        let confirm: ConfirmTransfer = ConfirmTransfer(id: asked, by: id("D\(school)"), now: now, firstDay: plan.move)
        try await portal.at("identity") { _ = try confirm.run(in: $0, $1) }
        try await carry()
        setClock(plan.move, 6)
        try await expectEqual(DueTransfers(context: jobs(of: "identity")).round(at: now), 1)
        try await carry()
        try await order(for: [TownPlan.mover], at: school, from: plan.move + 2)
    }

    /// Delivers what has been said. Ledger decides charges on the pages' clock, because it books no meal on a day that lies ahead.
    func carry() async throws {
        let charges: [Received<Charge>] = try await take(Charge.name, from: "canteen").map {
            try Envelope.decode($0, as: Charge.self, with: EventCoding.decoder)
        }
        if !charges.isEmpty { try await portal.at("ledger") { try WhenChargeIsAsked(now: now).react(to: charges, in: $0, $1) } }
        try await carryInOneBatch(ChargeAccepted.name, from: "ledger", to: ["canteen", "journal"])
        try await carryInOneBatch(PassageRecorded.name, from: "access", to: ["canteen", "journal"])
        try await portal.carry()
    }

    /// Delivers a day's most numerous messages at once, and only to the services whose figures depend on them.
    private func carryInOneBatch(_ type: String, from sender: String, to readers: [String]) async throws {
        let messages: [Messaging.Subscription.Arrived] = try await take(type, from: sender).map {
            Messaging.Subscription.Arrived(body: $0, routingKey: type, receivedAt: Date())
        }
        guard !messages.isEmpty else { return }
        for reader in readers {
            for hearing in portal.six.member(reader).unheard {
                for subscription in hearing.subscriptions where subscription.name == type {
                    try await portal.at(reader) { [queue = hearing.queue] tx, outbox in
                        try subscription.handle(messages.map { try subscription.read($0, EventCoding.decoder) }, queue, tx, outbox)
                    }
                }
            }
        }
    }

    private func take(_ type: String, from service: String) async throws -> [[UInt8]] {
        try await portal.six.member(service).database.rows(
            "with taken as (delete from outbox where type = \(type) returning seq, body) select body from taken order by seq",
            as: Bytes.self
        ).map(\.bytes)
    }
}
