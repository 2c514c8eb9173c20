import Directory
import Events
import Foundation
import JWTKit
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import JournalCore
@testable import Ledger
@testable import Messaging

/// The class of a `TripModel` with its lessons, lunches and gate, and a second school to move to.
///
/// What Identity would say is handed to the consumers; all about trips goes through the broker.
struct TripSchool: Sendable {
    static let services: [String] = ["notifier", "ledger", "journal", "canteen", "access"]
    static let queues: Set<String> = [
        "notifier.feed", "ledger.trips", "journal.trips", "canteen.absences", "access.hours",
    ]
    /// In next year's October: a week without holidays that lies ahead of the consumers' real clocks.
    static let monday: Day = (Day(year: today.year + 1, month: 10, day: 15) ?? today).monday
    /// The Friday before, when the trips are announced.
    static let firstDay = -3
    private static let today: Day = SchoolZone.moscow.day(of: Date())

    let six: SixServices
    let world = World()
    let schools: [UUID] = [.v7(), .v7()]
    let classes: [UUID] = [.v7(), .v7()]
    let teacher: UUID = .v7()
    let children: [UUID] = TripModel.children.map { _ in .v7() }

    static func time(_ minutes: Int) -> TimeOfDay { TimeOfDay.midnight.adding(minutes: minutes) }
    static func noon(_ day: Int) -> Date { SchoolZone.moscow.date(monday + day, time(720)) }

    func parent(_ parent: TripModel.Parent, of child: Int) -> UUID { .derived(from: children[child], "\(parent)") }
    private func card(of child: Int) -> String { "000123456\(child)" }

    func open() async throws {
        try await tell(
            SigningKeyChanged(
                keyID: world.keyID, version: 1, algorithm: "ES256", publicKey: world.key.publicKey.pemRepresentation,
                validFrom: Date(timeIntervalSince1970: 0), validUntil: .distantFuture, ended: false))
        for number in schools.indices { try await open(school: number) }
        let roles: [RoleHeld] = [
            RoleHeld(schoolID: schools[0], role: .classTeacher, classID: classes[0]),
            RoleHeld(schoolID: schools[0], role: .subjectTeacher),
        ]
        try await introduce(teacher, as: "Громова", number: "S1")
        try await tell(RightsChanged(personID: teacher, version: 1, roles: roles, children: []))
        for child in TripModel.children {
            try await introduce(children[child], as: "Ученица\(child)", number: "P\(child)")
            try await place(child, at: 0)
            for one in TripModel.Parent.allCases {
                let held = Guardianship(
                    childID: children[child], topics: Topic.allCases, isPrimary: one == .mother, isLegal: true)
                try await tell(RightsChanged(personID: parent(one, of: child), version: 1, roles: [], children: [held]))
            }
        }
        try await at("access") { tx, outbox in
            _ = try RegisterDevice(school: schools[0], name: "hall", place: "Главный вход", direction: nil)
                .run(in: tx, outbox: outbox)
            try EarlyLeaveRule.set(lastGrade: 11, at: schools[0], in: tx)
            for (child, id) in children.enumerated() {
                let written: String = card(of: child)
                try AssignCard(person: id, number: CardNumber(written), written: written, kind: .serviceCard)
                    .run(in: tx, outbox: outbox)
            }
        }
        try await publishTimetable()
    }

    /// Puts a child into the class of a school, and orders his lunches there.
    func place(_ child: Int, at school: Int) async throws {
        let past = PastClass(schoolID: schools[0], classID: classes[0], until: Self.today - 1)
        try await tell(
            PupilChanged(
                personID: children[child], version: Int64(school + 1), schoolID: schools[school],
                classID: classes[school], accountNumber: "027000000\(child)", pupilCode: "I0000000\(child)",
                since: school == 0 ? nil : Self.today, pastClasses: school == 0 ? [] : [past]))
        try await at("canteen") { tx, _ in
            try OrderMeals(
                school: schools[school], day: Self.monday, isStanding: true, side: .schoolClass,
                choices: [OrderMeals.Choice(child: children[child], meal: .lunch, isWanted: true)], by: teacher
            ).run(in: tx, at: Self.noon(Self.firstDay))
        }
    }

    /// Takes money at the desk, and runs the round that charges what has waited for it.
    func payIn(_ roubles: Int, for child: Int) async throws {
        let topUp = TopUpAtDesk(
            id: .v7(), child: children[child], amount: Money(roubles: Int64(roubles)), receipt: "\(child)", by: teacher)
        try await at("ledger") { _ = try topUp.run(in: $0, $1, at: Date()) }
        let ledger: SixServices.Member = six.member("ledger")
        _ = try await ChargeSubscriptions.bringUpToDate(ledger.database, ledger.outbox, at: Date())
    }

    /// Waits until every copy has the last version of every place, and Notifier that of every payment.
    func waitUntilAllHaveHeard() async throws {
        let places: Int = try await sum("version", of: "trip_place", at: "notifier")
        for service in Self.services {
            let table: String = service == "canteen" ? "absence_note" : "trip_place"
            try await eventually("\(service) has all places") { try await sum("version", of: table, at: service) == places }
        }
        let payments: Int = try await sum("payment_version", of: "trip_place", at: "ledger")
        try await eventually("Notifier has all payments") {
            try await sum("version", of: "trip_payment", at: "notifier") == payments
        }
    }

    /// The balances, the register, the kitchen's orders, and what the gate answers to these pupils.
    func facts(of inClass: [Int]) async throws -> Set<TripModel.Fact> {
        let balances: [TripModel.Fact] = try await six.member("ledger").database.rows(
            "select person_id, balance from meals_account where not is_staff", as: UUID.self, Int.self
        ).map { id, kopecks in .balance(child: number(of: id), kopecks: kopecks) }
        let absences: [TripModel.Fact] = try await six.member("journal").database.rows(
            "select person_id, day, number, state from attendance join lesson on lesson.id = lesson_id",
            as: UUID.self, Day.self, Int.self, String.self
        ).map { id, day, lesson, state in
            .absence(child: number(of: id), day: Self.monday.days(until: day), lesson: lesson, state: state)
        }
        var facts: Set<TripModel.Fact> = Set(balances + absences)
        for day in TripModel.days {
            facts.formUnion(try await six.member("canteen").database.read { try lunches(on: day, in: $0) })
            facts.formUnion(try await six.member("access").database.read { try exits(of: inClass, on: day, in: $0) })
        }
        return facts
    }

    private func lunches(on day: Int, in tx: borrowing Transaction) throws -> [TripModel.Fact] {
        try zip(schools, classes).flatMap { school, home in
            try Places(of: Directory.pupils(of: home, in: tx), school: school, on: Self.monday + day, in: tx).all
        }.filter(\.isOrdered).map { .lunch(child: number(of: $0.child.id), day: day) }
    }

    private func exits(of pupils: [Int], on day: Int, in tx: borrowing Transaction) throws -> [TripModel.Fact] {
        guard let gate = try Device.named(["hall"], in: tx)["hall"] else { return [] }
        return try pupils.flatMap { child in
            try TripModel.exits.map { time -> TripModel.Fact in
                let asked = DecideAtGate(
                    device: gate, question: GateQuestion(id: "1", card: card(of: child), direction: "out"),
                    now: SchoolZone.moscow.date(Self.monday + day, Self.time(time)))
                return .gate(child: child, day: day, time: time, opens: try asked.decide(in: tx).verdict.allows)
            }
        }
    }

    private func number(of child: UUID) -> Int { children.firstIndex(of: child) ?? -1 }

    /// Adds up versions without the epoch that a copy keeps in their upper bits.
    private func sum(_ column: String, of table: String, at service: String) async throws -> Int {
        try await six.member(service).database.rows(
            "select coalesce(sum(\(unescaped: column) & 65535), 0)::bigint from \(unescaped: table)", as: Int.self)[0]
    }

    private func open(school number: Int) async throws {
        let id: UUID = schools[number]
        try await tell(
            SchoolChanged(
                schoolID: id, version: 1, name: "Школа № \(number + 1)", timeZone: "Europe/Moscow", modules: [],
                contacts: []))
        try await tell(ClassChanged(classID: classes[number], schoolID: id, version: 1, grade: 7, letter: "Б"))
        let menu: NamedRows = try table(
            "ration,shift,date,meal,dish,yield_g,price_rub",
            TripModel.days.map { "5-11 классы,,\(Self.monday + $0),Обед,Плов,200,80" })
        try await at("canteen") { _ = try ImportMenu(menu, school: id).run(in: $0, outbox: $1) }
    }

    private func publishTimetable() async throws {
        let numbers: [Int] = TripModel.lessons.keys.sorted()
        let bells: NamedRows = try table(
            "number,starts,ends",
            TripModel.lessons.map { "\($0),\(Self.time($1.lowerBound)),\(Self.time($1.upperBound))" }.sorted())
        let terms: NamedRows = try table("name,starts,ends", ["1-я четверть,\(Self.monday - 28),\(Self.monday + 11)"])
        let lessons: NamedRows = try table(
            "class,day,number,subject,teacher,room",
            ["tue", "wed", "thu"].flatMap { day in numbers.map { "7Б,\(day),\($0),Биология,S1,12" } })
        let now: Date = Self.noon(Self.firstDay)
        try await at("journal") { tx, _ in
            _ = try ImportBells(table: bells).run(school: schools[0], in: tx)
            _ = try ImportTerms(table: terms).run(school: schools[0], in: tx)
            _ = try ImportTimetable(table: lessons).run(school: schools[0], at: now, in: tx)
        }
        try await at("journal") { try AnnounceClassDays(school: schools[0]).run(at: now, in: $0, outbox: $1) }
        let days: Int = try await sum("version", of: "class_day", at: "journal")
        try await eventually("the gate knows the lessons") {
            try await sum("version", of: "class_hours", at: "access") == days
        }
    }

    private func table(_ head: String, _ lines: [String]) throws -> NamedRows {
        try NamedRows(text: ([head] + lines).joined(separator: "\n"))
    }

    private func introduce(_ person: UUID, as surname: String, number: String) async throws {
        try await tell(
            PersonChanged(
                personID: person, version: 1, name: PersonName(surname: surname, given: "Анна"), gender: .female,
                accent: .sea, rosterNumber: number, schoolID: schools[0], isPupil: person != teacher))
    }

    private func tell<E: Event>(_ event: E) async throws {
        for service in Self.services {
            for hearing in six.member(service).unheard {
                for subscription in hearing.subscriptions where subscription.name == E.name {
                    try await at(service) { try subscription.handle([Received(event)], hearing.queue, $0, $1) }
                }
            }
        }
    }

    private func at(_ service: String, _ work: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void) async throws {
        let member: SixServices.Member = six.member(service)
        try await member.database.transaction { try work($0, member.outbox) }
    }
}
