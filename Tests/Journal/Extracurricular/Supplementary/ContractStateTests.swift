import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalSupplementary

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
        let ends = try Self.day(last)
        let closes = try Self.day(until)
        let term = StudyTerm(starts: ends - 10, ends: ends)
        expectEqual(term.ratedUntil, closes)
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
        expectEqual(AppliedGroup.age(born: try Self.day(born), on: try Self.day(on)), years)
    }
}

/// A year of a group in which children come, go on and leave and Ledger answers in any order, beside a model that walks from day to day.
@Suite("Contracts in any order", .serialized, .database(JournalService.migrations)) struct ContractStateTests {
    /// What the test itself knows of a contract.
    private struct Known {
        let id: UUID
        let child: Int
        var starts: Day
        let ends: Day
        /// The day on which the family was told of the prolongation; nil where it applied.
        var prolongedOn: Day?
        let follows: UUID?
        var state: StudyTerm.State
        /// The day on which the parent was asked for his yes.
        var askedOn: Day?
        /// The end of the month in which it was terminated.
        var lastDay: Day?
        /// Whether it got no money.
        var hasFailed = false
        /// How many of Ledger's words about it there were.
        var answers: Int64 = 0

        /// Another morning.
        mutating func wake(on day: Day) {
            if state == .waitsForParent, let askedOn {
                let passed: Int = (askedOn..<day).dropFirst().count(where: \.isWorkingDay)
                if passed >= 7 || day > ends { (state, hasFailed) = (.refused, true) }
            }
            if state == .ending, let lastDay, day > lastDay { state = .terminated }
            if state == .awaiting, let prolongedOn, day >= prolongedOn + 8 {
                let passed: Int = (prolongedOn..<day).dropFirst().count(where: \.isWorkingDay)
                if passed >= 5 { state = .accepted }
            }
            if state == .accepted, day >= starts { state = .active }
            if [.awaiting, .accepted, .active].contains(state), day > ends { state = .finished }
        }

        var isOpen: Bool { state != .refused && state != .terminated }
        var isHeld: Bool { state == .waitsForLedger || state == .waitsForParent }
    }

    private struct World {
        static let places = 3
        /// Whether the certificate pays; otherwise the family does, and nobody waits for Ledger.
        let isCertified: Bool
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
            (starts...ends).allSatisfy { day in
                let held = contracts.filter { $0.isHeld && ($0.starts...$0.ends).contains(day) }.map(\.child)
                return Set(days.filter { $0.value.contains(day) }.map(\.key) + held).subtracting([child]).count < Self.places
            }
        }

        mutating func add(_ id: UUID, of child: Int, _ starts: Day, _ ends: Day, follows: UUID? = nil) {
            contracts.append(Known(id: id, child: child, starts: starts, ends: ends, follows: follows, state: .waitsForLedger))
            if !isCertified { enrol(contracts.count - 1) }
        }

        mutating func enrol(_ index: Int) {
            let contract = contracts[index]
            days[contract.child, default: []].formUnion(contract.starts...contract.ends)
            contracts[index].prolongedOn = contract.follows == nil ? nil : today
            contracts[index].state = contract.follows == nil ? .accepted : .awaiting
            contracts[index].wake(on: today)
        }

        mutating func hear(_ answer: FundingState, about index: Int) {
            guard contracts[index].state == .waitsForLedger else { return }
            switch answer {
            case .reserved: enrol(index)
            case .needsConsent:
                (contracts[index].state, contracts[index].askedOn) = (.waitsForParent, today)
                contracts[index].wake(on: today)
            case .refused, .ended: (contracts[index].state, contracts[index].hasFailed) = (.refused, true)
            }
        }

        func learns(_ child: Int, _ starts: Day, _ ends: Day) -> Bool {
            contracts.contains { $0.child == child && $0.isOpen && $0.starts <= ends && $0.lastDay ?? $0.ends >= starts }
        }

        /// - Returns: whether there was anything to end.
        mutating func end(_ id: UUID) -> Bool {
            guard let index = contracts.firstIndex(where: { $0.id == id }) else { return false }
            let contract = contracts[index]
            var firstDayAway = max(contract.starts, today)
            switch contract.state {
            case .waitsForLedger, .waitsForParent:
                contracts[index].state = .refused
                return true
            case .awaiting, .accepted: contracts[index].state = .refused
            case .active where isCertified:
                while firstDayAway.month == today.month { firstDayAway = firstDayAway + 1 }
                (contracts[index].state, contracts[index].lastDay) = (.ending, firstDayAway - 1)
            case .active: contracts[index].state = .terminated
            default: return false
            }
            for later in contracts.indices where contracts[later].follows == id { contracts[later].state = .refused }
            days[contract.child] = days[contract.child]?.filter { $0 < firstDayAway }
            return true
        }
    }

    @Test("SE-14 to SE-18, D-07, CE-7, CE-10: states, places and days of study are those of the model", arguments: Seeds.of(0..<12))
    func anyOrder(seed: Int) async throws {
        let palace = Palace(places: World.places)
        let database = palace.school.database
        let outbox = palace.school.outbox
        let ledger = LedgerDouble(palace: palace)
        try await ledger.open()
        let begin = try #require(Day("2026-09-01"))
        let end = try #require(Day("2027-05-31"))
        let newYear = try #require(Day("2027-01-01"))
        var dice = SeededGenerator(seed: seed)
        let children = (0..<5).map { _ in dice.uuid() }
        var world = World(isCertified: seed % 3 != 0, today: begin - 12)
        if !world.isCertified { try await database.execute("update programme set payment = 'paid'") }
        for step in 0..<(world.isCertified ? 70 : 45) {
            let now = try Palace.noon(world.today.iso)
            let today = world.today
            switch dice.below(world.isCertified ? 16 : 10) {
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
                    try EnrolmentStates.tell(in: tx, outbox: outbox)
                    return true
                }
                let isExpected = !world.learns(child, starts, ends) && world.hasPlace(child, starts, ends)
                expectEqual(isEnrolled, isExpected, "step \(step): \(child) on \(today)")
                if isExpected { world.add(id, of: child, starts, ends) }
            case 3...4:
                guard let one = world.contracts.randomElement(using: &dice) else { break }
                let isEnded = try await database.transaction { tx -> Bool in
                    guard let contract = try StudyContract.one(one.id, of: children[one.child], in: tx) else { return false }
                    let state = try CloseContract(contract: contract, by: palace.head, isByFamily: true).run(on: today, at: now, in: tx)
                    try EnrolmentStates.tell(in: tx, outbox: outbox)
                    return state != nil
                }
                let isExpected = world.end(one.id)
                expectEqual(isEnded, isExpected, "step \(step)")
            case 5:
                let done = try await database.transaction { tx -> ProlongContracts.Outcome in
                    let done = try ProlongContracts(organisation: palace.id, by: palace.head).run(at: now, in: tx)
                    try EnrolmentStates.tell(in: tx, outbox: outbox)
                    return done
                }
                let expected = prolong(&world, begin: newYear, end: end)
                expectEqual(done.count, expected, "step \(step) on \(today)")
            case 10...14: try await answer(&world, ledger, &dice)
            case 15: try await agree(&world, palace)
            default: world.pass(1 + dice.below(22))
            }
            if world.contracts.contains(where: { $0.askedOn != nil }) { try await ledger.round(at: try Palace.noon(world.today.iso)) }
            try await compare(world, children, palace, step)
        }
        // What Ledger was told last is how each contract stands.
        for one in world.contracts where world.isCertified {
            let request = try await ledger.request(one.id)
            expect(request.from == one.starts && request.endsOn == one.lastDay)
            if !one.hasFailed || request.isWithdrawn { expectEqual(request.isWithdrawn, one.state == .refused) }
        }
    }

    /// Ledger answers a contract that waits for it, or says something late about one that does not; then an earlier word comes again.
    private func answer(_ world: inout World, _ ledger: LedgerDouble, _ dice: inout SeededGenerator) async throws {
        let waiting = world.contracts.indices.filter { world.contracts[$0].state == .waitsForLedger }
        let others = world.contracts.indices.filter { !world.contracts[$0].isHeld }
        guard let index = waiting.randomElement(using: &dice) ?? others.randomElement(using: &dice) else { return }
        let state = [FundingState.reserved, .reserved, .reserved, .needsConsent, .needsConsent, .refused][dice.below(6)]
        let request = try await ledger.request(world.contracts[index].id)
        let now = try Palace.noon(world.today.iso)
        world.contracts[index].answers += 1
        let version = world.contracts[index].answers
        try await ledger.answer(request, state, refusal: state == .refused ? .cap : nil, version: version, at: now)
        try await ledger.answer(request, state == .reserved ? .refused : .reserved, version: version - Int64(dice.below(2)), at: now)
        world.hear(state, about: index)
    }

    /// Every parent who is asked says yes.
    private func agree(_ world: inout World, _ palace: Palace) async throws {
        let today = world.today
        for index in world.contracts.indices where world.contracts[index].state == .waitsForParent {
            let isAgreed = try await palace.school.database.transaction { [id = world.contracts[index].id] tx -> Bool in
                guard let contract = try StudyContract.locked(id, in: tx), let part = contract.funding?.answer?.parentsPart,
                    try AgreeToSplit.run(contract, part: part, by: palace.school.mother, on: today, in: tx)
                else { return false }
                try FundingRequests.tell([id], in: tx, outbox: palace.school.outbox)
                return true
            }
            #expect(isAgreed)
            world.contracts[index].starts = max(world.contracts[index].starts, today)
            world.contracts[index].state = .waitsForLedger
        }
    }

    /// Whoever learns until the end of the year may go on, as far as there are places.
    private func prolong(_ world: inout World, begin newYear: Day, end: Day) -> Int {
        var count = 0
        let today = world.today
        let candidates = world.contracts.filter { one in
            one.ends == newYear - 1 && (one.state == .active || one.state == .finished) && one.ends - 60 <= today && today <= one.ends + 31
                && !world.contracts.contains { $0.follows == one.id && !$0.hasFailed }
        }.sorted { ($1.starts, $0.child) < ($0.starts, $1.child) }
        for one in candidates {
            let starts = max(newYear, today)
            guard !world.learns(one.child, starts, end), world.hasPlace(one.child, starts, end) else { continue }
            let earlier = world.contracts.count { $0.follows == one.id }
            let id = UUID.derived(from: one.id, earlier == 0 ? "prolonged" : "prolonged \(earlier + 1)")
            world.add(id, of: one.child, starts, end, follows: one.id)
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
        expectEqual(states, expected, "step \(step) on \(world.today)")
        var days: [UUID: Set<Day>] = [:]
        for (person, from, until) in members { days[person, default: []].formUnion(from...until) }
        for (number, child) in children.enumerated() {
            expectEqual(days[child] ?? [], world.days[number] ?? [], "step \(step): \(number)")
        }
    }
}
