import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal

/// Days decide what a contract is.
@Suite("Days of contracts") struct ContractDayTests {
    private static func day(_ text: String) throws -> Day { try #require(Day(text)) }

    @Test(
        "SE-19, D-08: the month for rating begins with the last day of study",
        arguments: [
            ("2026-12-15", "2027-01-14"), ("2026-12-31", "2027-01-30"), ("2027-01-31", "2027-02-28"), ("2028-01-30", "2028-02-29"),
            ("2027-05-31", "2027-06-30"), ("2027-03-01", "2027-03-31"),
        ])
    func month(last: String, until: String) throws {
        let (ends, closes) = (try Self.day(last), try Self.day(until))
        let term = StudyTerm(starts: ends - 10, ends: ends)
        #expect(term.ratedUntil == closes)
        #expect(term.mayRate(on: ends) && term.mayRate(on: closes))
        #expect(!term.mayRate(on: ends - 1) && !term.mayRate(on: closes + 1))
    }

    @Test(
        "DO-3: age is compared on the first day of study",
        arguments: [
            ("2019-10-03", "2026-09-01", 6), ("2019-10-03", "2026-10-02", 6), ("2019-10-03", "2026-10-03", 7),
            ("2020-02-29", "2027-02-28", 6),
            ("2020-02-29", "2027-03-01", 7),
        ])
    func age(born: String, on: String, years: Int) throws {
        #expect(AppliedGroup.age(born: try Self.day(born), on: try Self.day(on)) == years)
    }
}

/// A year of a group in which children come, go on and leave in any order, beside a model that walks from day to day.
@Suite("Contracts in any order", .serialized, .database(JournalService.migrations)) struct ContractStateTests {
    /// What the test itself knows of a contract.
    private struct Known {
        let id: UUID
        let child: Int
        let starts: Day
        let ends: Day
        /// The day of the prolongation; nil where the family applied.
        let prolongedOn: Day?
        let follows: UUID?
        var state: StudyTerm.State

        /// Another morning.
        mutating func wake(on day: Day) {
            if state == .awaiting, let prolongedOn, day == prolongedOn + 8 { state = .accepted }
            if state == .accepted, day >= starts { state = .active }
            if [.awaiting, .accepted, .active].contains(state), day > ends { state = .finished }
        }

        var isOpen: Bool { state != .refused && state != .terminated }
    }

    private struct World {
        static let places = 3
        var today: Day
        var contracts: [Known] = []
        /// On which days each child has a place.
        var days: [Int: Set<Day>] = [:]

        mutating func pass(_ count: Int) {
            for _ in 0..<count {
                today = today + 1
                for index in contracts.indices { contracts[index].wake(on: today) }
            }
        }

        func hasPlace(_ child: Int, _ starts: Day, _ ends: Day) -> Bool {
            (starts...ends).allSatisfy { day in days.filter { $0.key != child && $0.value.contains(day) }.count < Self.places }
        }

        func learns(_ child: Int, _ starts: Day, _ ends: Day) -> Bool {
            contracts.contains { $0.child == child && $0.isOpen && $0.starts <= ends && $0.ends >= starts }
        }

        /// - Returns: whether there was anything to end.
        mutating func end(_ id: UUID) -> Bool {
            guard let index = contracts.firstIndex(where: { $0.id == id }) else { return false }
            let contract = contracts[index]
            switch contract.state {
            case .awaiting, .accepted: contracts[index].state = .refused
            case .active: contracts[index].state = .terminated
            default: return false
            }
            for later in contracts.indices where contracts[later].follows == id { contracts[later].state = .refused }
            days[contract.child] = days[contract.child]?.filter { $0 < max(contract.starts, today) }
            return true
        }
    }

    @Test("SE-14 to SE-18, D-07: states, places and days of study are those of the model", arguments: 0..<12)
    func anyOrder(seed: Int) async throws {
        let palace = Palace(places: World.places)
        try await palace.open()
        let database = palace.school.database
        let (begin, end) = (try #require(Day("2026-09-01")), try #require(Day("2027-05-31")))
        let newYear = try #require(Day("2027-01-01"))
        var dice = SeededGenerator(seed: seed)
        let children = (0..<5).map { _ in dice.uuid() }
        var world = World(today: begin - 12)
        for step in 0..<45 {
            let now = try Palace.noon(world.today.iso)
            let today = world.today
            switch dice.below(10) {
            case 0...2:
                // Somebody new, or somebody who has left before.
                let child = dice.below(children.count)
                let starts = max(begin, today)
                guard starts <= end else { break }
                let ends = starts < newYear ? newYear - 1 : end
                let id = dice.uuid()
                let isEnrolled = try await database.transaction { tx -> Bool in
                    let group = try AppliedGroup.one(palace.group, in: tx)
                    guard let term = StudyTerm.first(groupStarts: group.starts, groupEnds: group.ends, on: today) else { return false }
                    let enrolment = EnrolChild(
                        contract: id, group: group, child: children[child], certificate: "0512345678", fullName: "Ребёнок \(child)",
                        term: term, by: palace.head)
                    do { try enrolment.run(at: now, in: tx) } catch is EnrolChild.Refused { return false }
                    return true
                }
                let isExpected = !world.learns(child, starts, ends) && world.hasPlace(child, starts, ends)
                #expect(isEnrolled == isExpected, "step \(step): \(child) on \(today)")
                guard isExpected else { break }
                world.days[child, default: []].formUnion(starts...ends)
                world.contracts.append(
                    Known(
                        id: id, child: child, starts: starts, ends: ends, prolongedOn: nil, follows: nil,
                        state: starts > today ? .accepted : .active))
            case 3...4:
                guard let one = world.contracts.randomElement(using: &dice) else { break }
                let isEnded = try await database.transaction { tx -> Bool in
                    guard let contract = try StudyContract.one(one.id, of: children[one.child], in: tx) else { return false }
                    return try CloseContract(contract: contract, by: palace.head, isByFamily: true).run(on: today, at: now, in: tx)
                }
                let isExpected = world.end(one.id)
                #expect(isEnded == isExpected, "step \(step)")
            case 5:
                let done = try await database.transaction { tx -> (count: Int, full: Int) in
                    try ProlongContracts(organisation: palace.id, by: palace.head).run(at: now, in: tx)
                }
                let expected = prolong(&world, begin: newYear, end: end)
                #expect(done.count == expected, "step \(step) on \(today)")
            default: world.pass(1 + dice.below(22))
            }
            try await compare(world, children, palace, step)
        }
    }

    /// Whoever learns until the end of the year may go on, as far as there are places.
    private func prolong(_ world: inout World, begin newYear: Day, end: Day) -> Int {
        var count = 0
        let today = world.today
        let candidates = world.contracts.filter { one in
            one.ends == newYear - 1 && (one.state == .active || one.state == .finished) && one.ends - 60 <= today && today <= one.ends + 31
                && !world.contracts.contains { $0.follows == one.id }
        }.sorted { ($1.starts, $0.child) < ($0.starts, $1.child) }
        for one in candidates {
            let starts = max(newYear, today)
            guard !world.learns(one.child, starts, end), world.hasPlace(one.child, starts, end) else { continue }
            world.days[one.child, default: []].formUnion(starts...end)
            world.contracts.append(
                Known(
                    id: .derived(from: one.id, "prolonged"), child: one.child, starts: starts, ends: end, prolongedOn: today,
                    follows: one.id, state: .awaiting))
            count += 1
        }
        return count
    }

    private func compare(_ world: World, _ children: [UUID], _ palace: Palace, _ step: Int) async throws {
        let (contracts, members) = try await palace.school.database.read { tx in
            (
                try StudyContract.found("c.organisation_id = \(palace.id)", in: tx),
                try tx.rows("select person_id, from_on, until_on from study_group_member", as: UUID.self, Day.self, Day.self)
            )
        }
        let states = Dictionary(contracts.map { ($0.id, $0.term.state(on: world.today)) }, uniquingKeysWith: { $1 })
        let expected = Dictionary(world.contracts.map { ($0.id, $0.state) }, uniquingKeysWith: { $1 })
        #expect(states == expected, "step \(step) on \(world.today)")
        var days: [UUID: Set<Day>] = [:]
        for (person, from, until) in members { days[person, default: []].formUnion(from...until) }
        for (number, child) in children.enumerated() {
            #expect(days[child] ?? [] == world.days[number] ?? [], "step \(step): \(number)")
        }
    }
}
