import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

extension CanteenOfTests {
    func note(
        _ id: UUID = .v7(), version: Int64 = 1, of child: UUID? = nil, from: Day? = nil, until: Day? = nil, firstLesson: Int? = nil,
        at moment: Date,
        ended: Bool = false
    ) -> AbsenceNoteChanged {
        let first = from ?? today
        return AbsenceNoteChanged(
            noteID: id, version: version, personID: child ?? masha, schoolID: school, classID: ownClass, from: first, until: until ?? first,
            firstLesson: firstLesson, reason: .illness, state: ended ? .withdrawn : .sent, at: moment, ended: ended)
    }

    func hear(_ note: AbsenceNoteChanged, at moment: Date? = nil) async throws {
        try await database.transaction { [outbox] in
            try WhenChildIsAway.react(to: Received(note), in: $0, outbox, at: moment ?? note.at)
        }
    }

    /// What was told of notes, in order.
    func cancelled() async throws -> [MealsCancelled] {
        struct Letter: Decodable { let data: MealsCancelled }
        return try await database.rows("select body from outbox where type = \(MealsCancelled.name) order by seq", as: Data.self)
            .map { try EventCoding.decoder.decode(Letter.self, from: $0).data }
    }
}

@Suite("Absences", .database(CanteenService.migrations)) struct AbsenceTests {
    let canteen = CanteenOfTests()

    @Test("BY-06: a note before the hour takes the child off and keeps his money; after it the day is cooked, the next ones are not")
    func hours() async throws {
        try await canteen.open()
        try await canteen.serve()
        let today = canteen.today
        let morning = canteen.morning
        try await canteen.order(today, isStanding: true, at: morning)
        let early = canteen.note(at: morning)
        try await canteen.hear(early)
        try await expect(canteen.places(today).filter(\.isOrdered).isEmpty)
        try await expectEqual(canteen.cancelled().last?.saved, [CancelledMeal(day: today, meal: "lunch", price: Money(kopecks: 8_000))])
        // He comes after all, and nobody has cooked yet.
        try await canteen.hear(canteen.note(early.noteID, version: 2, at: morning, ended: true))
        try await expectEqual(canteen.places(today).filter(\.isOrdered).count, 1)
        try await expectEqual(canteen.cancelled().last?.ended, true)
        // Told at 12:47, when the kitchen had cooked; for tomorrow it is in time. Heard again it changes nothing.
        let late = canteen.note(until: today + 1, at: canteen.now)
        for _ in 1...3 { try await canteen.hear(late) }
        try await expectEqual(canteen.places(today).first { $0.meal == .lunch }.map { $0.isOrdered && !$0.isExpected }, true)
        try await expect(canteen.places(today + 1).filter(\.isOrdered).isEmpty)
        let told = try await canteen.cancelled()
        expectEqual(told.count, 3)
        expect(told.last?.late.map(\.day) == [today] && told.last?.saved.map(\.day) == [today + 1])
        // A teacher who confirms the note says nothing new about meals.
        try await canteen.hear(canteen.note(late.noteID, version: 2, until: today + 1, at: canteen.now))
        try await expectEqual(canteen.cancelled().count, 3)
    }

    @Test("BY-06: a trip cancels meals as a note does; they come back unless a note covers the day")
    func trips() async throws {
        try await canteen.open()
        try await canteen.serve()
        let today: Day = canteen.today
        try await canteen.order(today, isStanding: true, at: canteen.morning)
        let id: UUID = .v7()
        /// - Returns: how many meals are ordered afterwards, today and tomorrow.
        func hear(_ version: Int64, cancels: Bool = true, ended: Bool = false, at moment: Date) async throws -> [Int] {
            let place = TripPlaceChanged(
                placeID: id, version: version, tripID: id, schoolID: canteen.school, personID: canteen.masha,
                title: "Поход", destination: "", from: today, until: today + 1, leavesAt: .midnight,
                returnsAt: .midnight, owed: .zero, cancelsMeals: cancels, leaderID: id, at: moment, ended: ended)
            try await canteen.database.transaction { [outbox = canteen.outbox] in
                try WhenChildIsAway.react(toTrip: Received(place), in: $0, outbox, at: moment)
            }
            return try await [canteen.places(today), canteen.places(today + 1)].map { $0.filter(\.isOrdered).count }
        }
        try await expectEqual(hear(1, cancels: false, at: canteen.morning), [1, 1])
        try await expectEqual(hear(2, at: canteen.morning), [0, 0])
        try await expectEqual(canteen.places(today).first?.absence?.isTrip, true)
        try await canteen.hear(canteen.note(from: today + 1, at: canteen.morning))
        try await expectEqual(hear(4, ended: true, at: canteen.morning), [1, 0])
        try await expectEqual(hear(3, at: canteen.morning), [1, 0])
        // He goes again, but today's meal is cooked by now.
        try await expectEqual(hear(5, at: canteen.now), [1, 0])
        try await expectEqual(canteen.cancelled().last?.late.map(\.day), [today])
        // A restored Notifier names its places without this one: before the consent was given, and after.
        _ = try await hear(6, ended: true, at: canteen.morning)
        _ = try await hear(7, at: canteen.morning)
        for (begun, ordered) in [(canteen.morning - 1, [0, 0]), (canteen.morning + 1, [1, 0])] {
            try await canteen.database.transaction {
                _ = try WhenChildIsAway.endUnnamedTrips(in: ClosedRun(id: .v7(at: begun), key: "q"), $0, at: begun)
            }
            try await expectEqual(hear(7, at: canteen.morning), ordered)
        }
    }

    @Test("What was told in time is in time, however late it is heard; a part of a day takes nobody off")
    func messages() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await canteen.order(canteen.today, at: canteen.morning)
        try await canteen.hear(canteen.note(firstLesson: 4, at: canteen.morning))
        try await expectEqual(canteen.places(canteen.today).first { $0.meal == .lunch }?.isExpected, true)
        try await canteen.hear(canteen.note(at: canteen.morning), at: canteen.now)
        try await expect(canteen.places(canteen.today).filter(\.isOrdered).isEmpty)
        // Taken back when nobody had cooked for him: he stays off.
        let second = canteen.note(from: canteen.today, at: canteen.now)
        try await canteen.hear(second)
        try await canteen.hear(canteen.note(second.noteID, version: 2, at: canteen.now, ended: true))
        try await expect(canteen.places(canteen.today).filter(\.isOrdered).isEmpty)
    }

    @Test("BY-06: withdrawn after the hour, a note gives back the meal that was cooked, and says that the other one was not")
    func withdrawnLate() async throws {
        try await canteen.open()
        try await canteen.serve()
        let today = canteen.today
        let morning = canteen.morning
        try await canteen.order(today, at: morning)
        func lunch() async throws -> Place? { try await canteen.places(today).first { $0.meal == .lunch } }
        let late = canteen.note(at: canteen.now)
        try await canteen.hear(late)
        try await canteen.hear(canteen.note(late.noteID, version: 2, at: canteen.now, ended: true))
        try await expectEqual(lunch()?.isExpected, true)
        try await expectEqual(canteen.cancelled().last?.ended, true)

        // Both parents wrote in time: the second note takes the day over from the first.
        let first = canteen.note(at: morning)
        let second = canteen.note(at: morning + 60)
        for note in [first, second, canteen.note(first.noteID, version: 2, at: canteen.now, ended: true)] { try await canteen.hear(note) }
        let told = try await canteen.cancelled()
        expect(told.last { $0.noteID == first.noteID }?.ended == true && told.last { $0.noteID == second.noteID }?.saved.count == 1)
        try await expectEqual(lunch()?.absence?.isTakenBack, false)
        try await canteen.hear(canteen.note(second.noteID, version: 2, at: canteen.now, ended: true))
        try await expectEqual(lunch().map { !$0.isOrdered && $0.absence?.isTakenBack == true }, true)
    }

    @Test("Where the school says so, what was cooked and not cancelled is paid; what was cancelled in time never is")
    func uneaten() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await canteen.database.transaction { [canteen] tx in
            try OrderRules(closesAt: OrderRules.usual.closesAt, isDayBefore: false, isUneatenPaid: true)
                .save(for: canteen.school, by: canteen.cook, in: tx, at: canteen.now)
        }
        try await canteen.order(canteen.today, at: canteen.morning)
        try await canteen.order(canteen.today, of: canteen.timur, at: canteen.morning)
        try await canteen.hear(canteen.note(at: canteen.now))
        try await canteen.hear(canteen.note(of: canteen.timur, at: canteen.morning))
        try await expectEqual(canteen.confirm([]), 1)
        try await expectEqual(canteen.confirm([], of: canteen.otherClass), 0)
        let sale = try await canteen.sale(ConfirmMeal.saleID(of: canteen.masha, .lunch, on: canteen.today))
        expectEqual(sale?.items.first?.name, "Обед, не отменён вовремя")
    }

    /// Everything that can happen to a class's lunch, in any order, with every message repeated and late.
    @Test(
        "D-02, BY-01: whatever is repeated, each child pays for a meal at most once, and the sums are equal",
        arguments: Seeds.of(UInt64(1)...16))
    func anyOrder(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await canteen.open()
        try await canteen.serve()
        let today = canteen.today
        let morning = canteen.morning
        let noon = canteen.now
        let classes = [canteen.masha: canteen.ownClass, canteen.timur: canteen.otherClass]
        let children = classes.keys.sorted { $0.uuidString < $1.uuidString }
        let start = Money(kopecks: 9_000)
        let ledger = LedgerOfTests(canteen, Dictionary(uniqueKeysWithValues: children.map { ($0, start) }))
        var paidIn: [UUID: Money] = [:]
        var said: [AbsenceNoteChanged] = []
        var confirmed: Set<UUID> = []
        for _ in 1...40 {
            let child = children[dice.below(2)]
            // The older class has no breakfast.
            let meal: MealKind = dice.chance(70) || child == canteen.timur ? .lunch : .breakfast
            switch dice.below(6) {
            case 0: try await canteen.order(today, meal, dice.chance(70), of: child, isStanding: dice.chance(30), at: morning)
            case 1:
                let note = said.randomElement(using: &dice).map {
                    canteen.note(
                        $0.noteID, version: $0.version + 1, of: $0.personID, at: dice.chance(50) ? morning : noon, ended: dice.chance(50))
                }
                said.append(note ?? canteen.note(dice.uuid(), of: child, at: dice.chance(50) ? morning : noon))
                // Newest, oldest, or any: each comes as often as the broker likes.
                for note in [said[said.count - 1]] + dice.some(of: said, percent: 20) { try await canteen.hear(note, at: noon) }
            case 2, 3:
                confirmed.insert(ConfirmMeal.saleID(of: child, meal, on: today))
                for _ in 0...dice.below(3) {
                    try await canteen.confirm([child], again: dice.chance(50) ? [child] : [], meal, of: classes[child])
                }
            case 4: try await ledger.answer(dice.some(of: try await ledger.asked(), percent: 40).shuffled(using: &dice))
            default:
                let sum = Money(kopecks: Int64(dice.below(8_000)))
                ledger.balances[child, default: .zero] += sum
                paidIn[child, default: .zero] += sum
            }
        }
        for _ in 1...2 { try await ledger.answer(try await ledger.asked()) }
        let sales = try await canteen.database.read { [school = canteen.school] in
            try Sale.found("\(Sale.columns) where school_id = \(school)", in: $0)
        }
        expectEqual(Set(sales.map(\.id)), confirmed, "seed \(seed): who was not confirmed has no sale")
        #expect(sales.allSatisfy { $0.state != .pending }, "seed \(seed)")
        let posted = Dictionary(grouping: ledger.posted.values, by: \.saleID)
        #expect(posted.values.allSatisfy { $0.count == 1 }, "seed \(seed): nobody pays twice for a meal")
        expectEqual(Set(posted.keys), Set(sales.filter { $0.state == .completed }.map(\.id)), "seed \(seed)")
        for child in children {
            let eaten = sales.filter { $0.personID == child && $0.state == .completed }.map(\.amount).total
            expectEqual(ledger.balances[child], start + (paidIn[child] ?? .zero) - eaten, "seed \(seed): the sums are equal")
        }
    }
}
