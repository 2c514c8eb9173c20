import Directory
import Events
import Foundation
import Hummingbird
import JWTKit
import Kernel
import Logging
import Postgres
import Service
import Support
import Synchronization
import Tables
import Testing
import Web

@testable import Canteen
@testable import Ledger
@testable import Messaging

/// Canteen and Ledger with their pages, on a clock that the test sets. The test carries their messages, so it decides when each arrives.
final class WeekSchool: Sendable {
    static let monday = SchoolZone.moscow.day(of: Date(timeIntervalSince1970: 1_795_168_020)).monday
    static let rations = ["1-4 классы", "5-11 классы"]

    let canteen: Parts
    let ledger: Parts
    let id = UUID.v7()
    let mother = UUID.v7()
    let staff = UUID.v7()
    let classes = [UUID.v7(), UUID.v7()]
    let children = WeekModel.children.map { _ in UUID.v7() }
    private let clock = Mutex(SchoolZone.moscow.date(monday, .midnight))
    private let world = World()

    var now: Date { clock.withLock { $0 } }

    init(canteen: Database, ledger: Database) async throws {
        self.canteen = try await CanteenService.parts(database: canteen)
        self.ledger = try await LedgerService.parts(database: ledger)
    }

    func setClock(day: Int, hour: Int) {
        clock.withLock { $0 = SchoolZone.moscow.date(Self.monday + day, TimeOfDay.midnight.adding(minutes: hour * 60)) }
    }

    func moveClock(by seconds: TimeInterval) { clock.withLock { $0 += seconds } }

    /// Introduces everybody, pays money in, grants the subsidy, and orders a lunch for every child and day.
    func open(_ model: WeekModel) async throws {
        try await hear(
            SchoolChanged(schoolID: id, version: 1, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
        for (schoolClass, grade) in zip(classes, [4, 5]) {
            try await hear(ClassChanged(classID: schoolClass, schoolID: id, version: 1, grade: grade, letter: "А", ended: false))
        }
        for child in WeekModel.children { try await place(child, on: 0, model) }
        try await publishCalendar(model, withHoliday: false)
        let roles = [Role.kitchen, .accountant, .tutor].map { RoleHeld(schoolID: id, role: $0) }
        try await hear(RightsChanged(personID: staff, version: 1, roles: roles, children: []))
        let wards = children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) }
        try await hear(RightsChanged(personID: mother, version: 1, roles: [], children: wards))
        try await publishKey()
        try await ledger.database.transaction { [self] transaction in
            for child in children {
                _ = try TopUpAtDesk(
                    id: .v7(), child: child, amount: Money(roubles: .init(WeekModel.paidIn)), receipt: child.text.suffix(12).description,
                    by: staff
                )
                .run(in: transaction, ledger.outbox, at: now)
            }
            try GrantSubsidy(
                id: .v7(), child: children[WeekModel.subsidised], title: "Питание", certificate: "1", issuer: "УСЗН",
                validFrom: Self.monday,
                validUntil: Self.monday + 30, purpose: .collective, amount: Money(roubles: .init(WeekModel.subsidy)), rhythm: .schoolDay,
                by: nil
            ).run(in: transaction, ledger.outbox, at: now)
        }
        let lines = WeekModel.days.flatMap { day in
            zip(Self.rations, WeekModel.prices).map { ration, price in "\(ration),,\(Self.monday + day),Обед,Плов,200,\(price)" }
        }
        let menu = try NamedRows(text: (["ration,shift,date,meal,dish,yield_g,price_rub"] + lines).joined(separator: "\n"))
        try await canteen.database.transaction { [self] transaction in
            _ = try ImportMenu(menu, school: id).run(in: transaction, outbox: canteen.outbox)
            let lunches = Set(children.map { OrderMeals.Choice(child: $0, meal: .lunch, isWanted: true) })
            try OrderMeals(school: id, day: Self.monday, isStanding: true, side: .schoolClass, choices: lunches, by: staff)
                .run(in: transaction, at: now)
        }
    }

    /// Says, as Identity does, with which key tokens are signed.
    func publishKey() async throws {
        try await hear(
            SigningKeyChanged(
                keyID: world.keyID, version: 1, algorithm: "ES256", publicKey: world.key.publicKey.pemRepresentation,
                validFrom: Date(timeIntervalSince1970: 0), validUntil: .distantFuture, ended: false))
    }

    /// Says, as Identity does, where a child is from this day on.
    func place(_ child: Int, on day: Int, _ model: WeekModel) async throws {
        let first = try #require(model.schoolClass(of: child, on: 0))
        let current = model.schoolClass(of: child, on: day)
        let past = day == 0 ? [] : [PastClass(schoolID: id, classID: classes[first], until: Self.monday + (day - 1))]
        try await hear(
            PupilChanged(
                personID: children[child], version: Int64(day + 1), schoolID: id, classID: classes[current ?? first],
                accountNumber: "000000000\(child)", pupilCode: "I0000000\(child)",
                since: day == 0 || current == nil ? nil : Self.monday + day,
                pastClasses: past, ended: current == nil))
    }

    /// Says, as Journal does, which days are school days.
    func publishCalendar(_ model: WeekModel, withHoliday: Bool) async throws {
        let saturday = DaysOfClasses(classIDs: model.classesOnSaturday.map { classes[$0] }, days: [Self.monday + 5])
        try await hear(
            SchoolDaysChanged(
                schoolID: id, version: withHoliday ? 2 : 1, terms: [TermDays(first: Self.monday - 14, last: Self.monday + 30)],
                daysOff: withHoliday ? [Self.monday + model.holiday] : [], classDays: [saturday]))
    }

    /// Gives an event of a third service to every consumer that Canteen and Ledger have for it.
    func hear<E: Event>(_ event: E) async throws {
        let received = Received(event, time: now)
        try await consume(E.name, in: canteen, CanteenService.hearings(canteen)) { _ in received }
        try await consume(E.name, in: ledger, LedgerService.hearings(ledger)) { _ in received }
    }

    /// Carries what each of the two has published to the other, until both are silent.
    ///
    /// - Parameter times: how often each command arrives.
    func deliver(times: Int = 1) async throws {
        while true {
            let commands = try await takeOutbox(of: canteen)
            for (type, body) in commands.flatMap({ Array(repeating: $0, count: times) }) { try await decide(type, body) }
            let answers = try await takeOutbox(of: ledger)
            for (type, body) in answers {
                let message = Messaging.Subscription.Arrived(body: body.bytes, routingKey: type, receivedAt: now)
                try await consume(type, in: canteen, CanteenService.hearings(canteen)) { try $0.read(message, EventCoding.decoder) }
            }
            if commands.isEmpty, answers.isEmpty { return }
        }
    }

    /// Lets a story read both services' pages as the mother and as the staff.
    func withPages(_ story: @escaping @Sendable (_ mother: Browser, _ staff: Browser) async throws -> Void) async throws {
        try await withPages(of: [(mother, children), (staff, [])]) { try await story($0[0], $0[1]) }
    }

    /// The same with a browser for each of these people.
    func withPages(of people: [(person: UUID, kids: [UUID])], _ story: @escaping @Sendable ([Browser]) async throws -> Void) async throws {
        let router = Router()
        for (parts, routes) in [(canteen, CanteenService.routes(canteen)), (ledger, LedgerService.routes(ledger))] {
            WebHost(pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: parts.logger) { self.now }
                .register(routes, on: router)
        }
        var tokens: [String] = []
        for (person, kids) in people { tokens.append(try await world.token(person, kids: kids)) }
        try await Application(router: router).test(.router) { client in
            try await story(tokens.map { Browser(client, cookies: [SessionToken.cookie: $0]) })
        }
    }

    /// Ledger's own consumers of charges and free meals read the real clock, so their handlers get the test's.
    private func decide(_ type: String, _ body: Bytes) async throws {
        let timed: [String] = [Charge.name, WithdrawCharge.name, MealCategoryChanged.name, MealEntitlementChanged.name]
        guard timed.contains(type) else {
            let message = Messaging.Subscription.Arrived(body: body.bytes, routingKey: type, receivedAt: now)
            return try await consume(type, in: ledger, LedgerService.hearings(ledger)) { try $0.read(message, EventCoding.decoder) }
        }
        try await ledger.database.transaction { [now, outbox = ledger.outbox] transaction in
            if type == Charge.name {
                let charge = try Envelope.decode(body.bytes, as: Charge.self, with: EventCoding.decoder)
                try WhenChargeIsAsked(now: now).react(to: [charge], in: transaction, outbox)
            } else if type == MealCategoryChanged.name {
                let heard = try Envelope.decode(body.bytes, as: MealCategoryChanged.self, with: EventCoding.decoder)
                try WhenRightsChange.react(to: heard, in: transaction, at: now)
            } else if type == MealEntitlementChanged.name {
                let heard = try Envelope.decode(body.bytes, as: MealEntitlementChanged.self, with: EventCoding.decoder)
                try WhenRightsChange.react(to: heard, in: transaction, at: now)
            } else {
                let withdrawal = try Envelope.decode(body.bytes, as: WithdrawCharge.self, with: EventCoding.decoder)
                try WhenChargeIsWithdrawn(now: now).react(to: [withdrawal], in: transaction, outbox)
            }
        }
    }

    private func takeOutbox(of parts: Parts) async throws -> [(String, Bytes)] {
        try await parts.database.rows(
            "with taken as (delete from outbox returning seq, type, body) select type, body from taken order by seq", as: String.self,
            Bytes.self)
    }

    private func consume(
        _ type: String, in parts: Parts, _ consumers: [Hearing], read: @escaping @Sendable (Messaging.Subscription) throws -> any Sendable
    ) async throws {
        for consumer in consumers {
            for subscription in consumer.subscriptions where subscription.name == type {
                try await parts.database.transaction { try subscription.handle([read(subscription)], consumer.queue, $0, parts.outbox) }
            }
        }
    }
}
