import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Ledger
@testable import Messaging

extension SchoolOfTests {
    /// Gives an event to Ledger's own consumer of Directory.
    func hear<E: Event>(_ event: E) async throws {
        let hearing = LedgerHearings.directory
        let subscription = try #require(hearing.subscriptions.first { $0.name == E.name })
        try await database.transaction { [outbox] in try subscription.handle([Received(event)], hearing.queue, $0, outbox) }
    }
}

/// Today is a Friday.
@Suite("Subsidies by the school's calendar", .database(LedgerService.migrations)) struct SubsidyCalendarTests {
    private let school = SchoolOfTests()
    private let sixDayClass = UUID.v7()
    private let fiveDayClass = UUID.v7()

    /// Gives Masha, of the six-day class, and Egor 100 roubles a school day.
    private func open() async throws {
        try await school.open()
        for (child, schoolClass) in [(school.masha, sixDayClass), (school.egor, fiveDayClass)] {
            try await school.hear(
                PupilChanged(
                    personID: child, version: 1, schoolID: school.school, classID: schoolClass, accountNumber: child.text, pupilCode: "I1"))
            let grant = GrantSubsidy(
                id: .v7(), child: child, title: "Питание", certificate: "1", issuer: "УСЗН", validFrom: school.today,
                validUntil: school.today + 30, purpose: .collective, amount: .roubles(100), rhythm: .schoolDay, by: nil)
            try await school.database.transaction { [school] in try grant.run(in: $0, at: school.now) }
        }
    }

    /// Days are counted from today.
    private func publish(_ version: Int64, off: [Int] = [], working: [Int] = [], sixDay: [Int] = [], home: [HomePeriod] = []) async throws {
        let today = school.today
        try await school.hear(
            SchoolDaysChanged(
                schoolID: school.school, version: version, terms: [TermDays(first: today - 30, last: today + 30)],
                daysOff: off.map { today + $0 }, workingDays: working.map { today + $0 },
                classDays: [DaysOfClasses(classIDs: [sixDayClass], days: sixDay.map { today + $0 })], homePeriods: home))
    }

    /// Masha's and Egor's subsidies in roubles, so many days from now.
    private func balances(after days: Int) async throws -> [Int64] {
        _ = try await AccrueSubsidies.bringUpToDate(school.database, at: school.now + Double(days) * 86_400)
        try await expect(school.firstDifference() == nil)
        return try await school.database.read { [school] tx in
            try [school.masha, school.egor].flatMap { try tx.subsidies(.child($0)) }.map { $0.balance.kopecks / 100 }
        }
    }

    @Test("AC-08: a Saturday pays the classes that learn, a holiday nobody, and Ledger's own list outranks both")
    func accruals() async throws {
        try await open()
        try await publish(1, off: [3, 4], sixDay: [1])
        try await expectEqual(balances(after: 3), [200, 100])
        _ = try await school.database.transaction { [school] in
            try $0.remember(calendar: NamedRows(text: "date,works_as,name\n2026-11-24,tue,Лагерь"), of: school.school)
        }
        try await expectEqual(balances(after: 4), [300, 200])
    }

    @Test("AC-08: a calendar that changes afterwards moves each day's money once, there and back; what paid for a meal stays")
    func afterwards() async throws {
        try await open()
        try await school.decide([school.charge(school.egor, 40, .collective)])
        try await expectEqual(balances(after: 1), [100, 60])
        for version: Int64 in 1...2 {
            try await publish(version, working: [1])
            try await expectEqual(balances(after: 1), [200, 160])
        }
        for version: Int64 in 3...4 {
            try await publish(version, off: [0])
            try await expectEqual(balances(after: 1), [0, 60])
        }
        try await publish(5, working: [1])
        try await expectEqual(balances(after: 1), [200, 160])
        // More than a week later these days stay as they are.
        let later = try await balances(after: 9)
        try await publish(6, off: [0])
        try await expectEqual(balances(after: 9), later)
    }

    private func home(_ kind: HomePeriodKind, _ days: ClosedRange<Int>) -> HomePeriod {
        HomePeriod(
            id: .v7(), kind: kind, first: school.today + days.lowerBound, last: school.today + days.upperBound, classIDs: [fiveDayClass])
    }

    @Test("HM-3, HM-10: a day at home brings no money, also when it is entered weeks late, and brings it once when that is withdrawn")
    func atHome() async throws {
        try await open()
        try await publish(1, home: [home(.remote, 3...4)])
        try await expectEqual(balances(after: 14), [1_100, 900])
        for version: Int64 in 2...3 {
            try await publish(version, home: [home(.remote, 3...4), home(.suspended, 5...5)])
            try await expectEqual(balances(after: 14), [1_100, 800])
        }
        for version: Int64 in 4...5 {
            try await publish(version)
            try await expectEqual(balances(after: 14), [1_100, 1_100])
        }
    }

    @Test("HM-2: a frost day keeps its money only for a child who came and ate", arguments: [false, true])
    func mayStay(hasEaten: Bool) async throws {
        try await open()
        try await publish(1, home: [home(.mayStayHome, 0...0)])
        try await expectEqual(balances(after: 0), [100, 100])
        if hasEaten { try await school.decide([school.charge(school.egor, 40, .collective)]) }
        _ = try await balances(after: 1)
        try await expectEqual(balances(after: 1), [100, hasEaten ? 60 : 0])
    }

    @Test("AC-08: a public holiday brings no money unless a calendar says so, and keeps what it has")
    func publicHoliday() async throws {
        try await open()
        let holiday: Day = try #require(Day("2027-01-06"))
        let days: Int = school.today.days(until: holiday)
        try await expectEqual(balances(after: 0), [100, 100])
        try await school.database.execute("update subsidy set valid_until = \(holiday + 9), accrued_through = \(holiday - 1)")
        try await expectEqual(balances(after: days), [100, 100])
        try await publish(1, working: [days])
        try await expectEqual(balances(after: days + 1), [200, 200])
        try await publish(2)
        try await expectEqual(balances(after: days + 1), [200, 200])
        _ = try await school.database.transaction { [school] in
            try $0.remember(calendar: NamedRows(text: "date,works_as,name\n2027-01-08,fri,Лагерь"), of: school.school)
        }
        try await expectEqual(balances(after: days + 2), [300, 300])
    }
}
