import Foundation
import Kernel
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import JournalCourses

/// Who gets a place in a course, without a database.
@Suite("Modular courses: the rules") struct CourseRulesTests {
    private static let begin = Date(timeIntervalSince1970: 1_795_168_020)
    private static let hour: TimeInterval = 3600

    /// The same told in the simplest way: three rows of people.
    private struct Naive {
        let largest: Int
        var inside: [UUID] = []
        var asked: [(person: UUID, until: Date)] = []
        var queue: [UUID] = []

        mutating func come(_ person: UUID) {
            guard !inside.contains(person), !queue.contains(person), !asked.contains(where: { $0.person == person }) else { return }
            if queue.isEmpty, inside.count + asked.count < largest { inside.append(person) } else { queue.append(person) }
        }

        mutating func leave(_ person: UUID, at now: Date) {
            inside.removeAll { $0 == person }
            asked.removeAll { $0.person == person }
            queue.removeAll { $0 == person }
            ask(at: now)
        }

        mutating func accept(_ person: UUID, at now: Date) {
            pass(to: now)
            guard asked.contains(where: { $0.person == person }) else { return }
            asked.removeAll { $0.person == person }
            inside.append(person)
        }

        mutating func pass(to now: Date) {
            asked.removeAll { $0.until <= now }
            ask(at: now)
        }

        private mutating func ask(at now: Date) {
            while inside.count + asked.count < largest, !queue.isEmpty {
                asked.append((queue.removeFirst(), now + 48 * CourseRulesTests.hour))
            }
        }
    }

    @Test("CO-3: never more than the largest number, the queue in its order, nobody twice, whatever happens", arguments: 0..<150)
    func places(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        let largest = Int.random(in: 1...5, using: &dice)
        let people = (0..<9).map { _ in dice.uuid() }
        var list = SignUpList(offer: dice.uuid(), period: dice.uuid(), largest: largest)
        var naive = Naive(largest: largest)
        var now = Self.begin
        for step in 0..<80 {
            now += Double(dice.below(20)) * Self.hour
            let person = people[dice.below(people.count)]
            switch dice.below(6) {
            case 0, 1, 2:
                list.signUp(person, at: now)
                naive.come(person)
            case 3:
                list.leave(person, at: now)
                naive.leave(person, at: now)
            case 4:
                let isIn = list.accept(person, at: now)
                naive.accept(person, at: now)
                expectEqual(isIn, naive.inside.contains(person), "step \(step)")
            default:
                list.passTime(to: now)
                naive.pass(to: now)
            }
            func found(_ state: SignUp.State) -> [UUID] { list.all.filter { $0.state == state }.map(\.personID) }
            expectEqual(Set(found(.signedUp)), Set(naive.inside), "step \(step)")
            expectEqual(Set(found(.offered)), Set(naive.asked.map(\.person)), "step \(step)")
            let waiting = list.all.filter { $0.state == .waiting }.sorted { $0.number < $1.number }.map(\.personID)
            expectEqual(waiting, naive.queue, "step \(step)")
            let seats = list.all.compactMap(\.seat)
            expect(Set(seats).count == seats.count && seats.allSatisfy { (1...largest).contains($0) }, "step \(step)")
            expectEqual(Set(list.all.map(\.personID)).count, list.all.count, "step \(step)")
        }
    }

    @Test("CO-3: of 18 for 15 places three wait; two leave; 16 takes his place, 17 is silent for two days, and 18 moves up")
    func example() {
        let people = (1...18).map { _ in UUID.v7() }
        var list = SignUpList(offer: .v7(), period: .v7(), largest: 15)
        for person in people { list.signUp(person, at: Self.begin) }
        expect(list.taken == 15 && list.waiting == 3 && list.free == 0)
        for place in [3, 7] { list.leave(people[place], at: Self.begin) }
        expectEqual([15, 16, 17].map { list.state(of: people[$0]) }, [.offered, .offered, .waiting])
        let isIn = list.accept(people[15], at: Self.begin + 47 * Self.hour)
        #expect(isIn)
        list.passTime(to: Self.begin + 48 * Self.hour)
        expectEqual([15, 16, 17].map { list.state(of: people[$0]) }, [.signedUp, .declined, .offered])
        let isLate = list.accept(people[16], at: Self.begin + 49 * Self.hour)
        #expect(!isLate, "the place is another's by now")
    }

    @Test("the hours of a week as a deputy head writes them") func hours() throws {
        let times = try #require(WeeklyTime.read("Пятница 15.00 - 15.45; ср. 9:30–10:15"))
        expect(times.map(\.weekday) == [3, 5] && times.map(\.starts.text) == ["9:30", "15:00"])
        expectEqual(WeeklyTime.read("wed 15:00–15:45")?.first?.ends.text, "15:45")
        expect(WeeklyTime.read("ср 9:30–10:15 пт 15:00–15:45") == times && WeeklyTime.read(WeeklyTime.typed(times)) == times)
        expectEqual(WeeklyTime.read("Пн-пт с 13.00 до 18.00")?.map(\.weekday), [1, 2, 3, 4, 5])
        expectEqual(WeeklyTime.read("вт и чт 15:00-15:40, 15:50-16:30; сб 9:00-10:00")?.map(\.weekday), [2, 2, 4, 4, 6])
        for wrong in ["пт-пн 13:00-18:00", "13:00-18:00", "ср 13:00-18:00, чт", "вторая среда 13:00-18:00"] {
            expectNil(WeeklyTime.read(wrong), "\(wrong)")
        }
        for wrong in ["", "вчера 15:00–15:45", "ср 15:00", "ср 16:00–15:00", "ср 15:00–16:00, ср 15:30–16:30", "ср 25:00–26:00"] {
            expectNil(WeeklyTime.read(wrong), "\(wrong)")
        }
    }
}
