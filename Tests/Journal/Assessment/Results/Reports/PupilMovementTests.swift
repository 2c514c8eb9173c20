import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("Counting who came and left") struct PupilMovementTests {
    private let school = UUID.v7()
    /// Two fifth classes and a sixth.
    private let classes: [UUID] = [.v7(), .v7(), .v7()]
    private let first: Day
    private let periods: StudyPeriods

    /// Quarters of 50 days with 10 days of holidays after each.
    init() throws {
        let first = try #require(Day("2026-09-01"))
        let terms = (0..<4).map { SchoolCalendar.Term(name: "\($0 + 1) четверть", starts: first + $0 * 60, ends: first + ($0 * 60 + 49)) }
        self.first = first
        periods = StudyPeriods(SchoolCalendar(terms: terms, unusual: [:]), grade: 5, today: first)
    }

    /// - Parameters:
    ///   - place: among the classes; nil for a class of another school.
    ///   - from: in days after the year's first, as is `until`.
    private func stay(_ pupil: UUID = .v7(), in place: Int?, from: Int? = nil, until: Int? = nil) -> ClassStay {
        ClassStay(
            personID: pupil, schoolID: place == nil ? .v7() : school, classID: place.map { classes[$0] } ?? .v7(),
            from: from.map { first + $0 }, until: until.map { first + $0 })
    }

    private func movement(_ stays: [ClassStay], in key: String, today: Int = 300) throws -> PupilMovement {
        let days = CountedDays(try #require(periods.period(key)), among: periods, today: first + today)
        return PupilMovement(SchoolStays(school: school, stays), Dictionary(uniqueKeysWithValues: classes.map { ($0, days) }))
    }

    @Test("MV-7: 612 + 9 − 14 = 607, and moves between classes count for the classes alone") func example() throws {
        let sideways = UUID.v7()
        let upwards = UUID.v7()
        var stays = (0..<596).map { stay(in: $0 % 3) }
        stays += (0..<9).map { stay(in: 0, from: 62 + $0) }
        stays += (0..<14).map { stay(in: 1, until: 70 + $0) }
        stays += [stay(sideways, in: 0, until: 79), stay(sideways, in: 1, from: 80), stay(upwards, in: 0, until: 89)]
        stays += [stay(upwards, in: 2, from: 90)]
        let counted = try movement(stays, in: "2026-2")
        expectEqual(counted.count(of: classes), MovementCount(atStart: 612, arrived: 9, left: 14, atEnd: 607))
        expectEqual(counted.count(of: Array(classes.prefix(2))), MovementCount(atStart: 414, arrived: 9, left: 15, atEnd: 408))
        expectEqual(counted.count(of: [classes[0]]), MovementCount(atStart: 201, arrived: 9, left: 2, atEnd: 208))
        expectEqual(counted.count(of: [classes[1]]), MovementCount(atStart: 213, arrived: 1, left: 14, atEnd: 200))
    }

    @Test("Pupils of a first list have not arrived, and a move in the holidays belongs to the next quarter") func edges() throws {
        let stays = [stay(in: 0), stay(in: 0, from: 0), stay(in: 0, from: 60), stay(in: 0, until: 49), stay(in: 0, from: 75)]
        try expectEqual(movement(stays, in: "2026-1").count(of: classes), MovementCount(atStart: 3, arrived: 0, left: 0, atEnd: 3))
        try expectEqual(movement(stays, in: "2026-2").count(of: classes), MovementCount(atStart: 3, arrived: 2, left: 1, atEnd: 4))
        let unfinished = try movement(stays, in: "2026-2", today: 70)
        expectEqual(unfinished.count(of: classes), MovementCount(atStart: 3, arrived: 1, left: 1, atEnd: 3))
    }

    @Test("However pupils move, every row adds up, and the quarters add up to the year", arguments: 1...10)
    func generated(seed: UInt64) throws {
        var chance = SeededGenerator(seed: seed)
        let stays = (0..<30).flatMap { _ -> [ClassStay] in
            let days = Set((0..<3).map { _ in Int.random(in: -20...260, using: &chance) }).sorted()
            let pupil = UUID.v7()
            let begins = [nil] + days.map(Optional.some)
            return zip(begins, days.map { Optional($0 - 1) } + [nil]).compactMap { from, until in
                // The fourth place is another school, the fifth none.
                let place = Int.random(in: 0...4, using: &chance)
                return place == 4 ? nil : stay(pupil, in: place == 3 ? nil : place, from: from, until: until)
            }
        }
        for some in [classes, Array(classes.prefix(2)), [classes[2]]] {
            let quarters = try (1...4).map { try movement(stays, in: "2026-\($0)").count(of: some) }
            for count in quarters { expectEqual(count.atStart + count.arrived - count.left, count.atEnd) }
            expectEqual(quarters.dropLast().map(\.atEnd), quarters.dropFirst().map(\.atStart))
            let sum = MovementCount(
                atStart: quarters[0].atStart, arrived: quarters.map(\.arrived).reduce(0, +), left: quarters.map(\.left).reduce(0, +),
                atEnd: quarters[3].atEnd)
            try expectEqual(movement(stays, in: "2026").count(of: some), sum)
        }
    }
}
