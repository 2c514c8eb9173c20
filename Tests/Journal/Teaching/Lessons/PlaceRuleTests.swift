import Directory
import Events
import Foundation
import Kernel
import Support
import Testing

@testable import JournalCore

/// Lessons begin at 9:00, 10:00, 11:00 and 12:00, and last 45 minutes.
@Suite("Where a pupil is, on generated days") struct PlaceRuleTests {
    private static let registers: [PupilDay.Register] = [.untouched, .held, .touched, .called]

    private static func time(_ minutes: Int) -> TimeOfDay { .midnight.adding(minutes: minutes) }

    /// Returns a day whose empty cells are unread. Passages fall on odd minutes, so none coincides with a bell or a sighting.
    private func day(_ dice: inout SeededGenerator) -> PupilDay {
        let isGateInUse: Bool = dice.chance(70)
        let minutes: [Int] = Set((0..<(isGateInUse ? dice.below(4) : 0)).map { _ in 8 * 60 + 1 + 2 * dice.below(150) }).sorted()
        let passages: [PupilDay.Passage] = minutes.enumerated().map { .init(time: Self.time($1), isEntering: $0.isMultiple(of: 2)) }
        let lessons: [PupilDay.Lesson] = (1...4).map { number in
            let starts: Int = (8 + number) * 60
            let own: AttendanceState? = dice.chance(25) ? [.present, .absent, .absent][dice.below(3)] : nil
            let seen: Int? = own == .present && dice.chance(50) ? (starts + 2 * dice.below(20)) * 60 : nil
            return PupilDay.Lesson(
                number: number, starts: Self.time(starts), ends: Self.time(starts + 45), state: own, reason: nil,
                register: own == nil ? Self.registers[dice.below(4)] : nil, seenSecond: seen)
        }
        let bought: [PresenceRecord] = dice.chance(15) ? [PresenceRecord(.purchase, at: Self.time(8 * 60 + 2 * dice.below(150)))] : []
        return PupilDay(
            passages: passages, lessons: lessons, notes: [], day: SchoolZone.moscow.day(of: School.noon), isGateInUse: isGateInUse,
            hasCard: isGateInUse, otherRecords: bought)
    }

    /// Returns the minutes at which something has seen him himself.
    private func ownSightings(of day: PupilDay) -> [Int] {
        let inLessons: [Int] = day.lessons.filter { $0.state == .present }.flatMap { lesson in
            [lesson.starts.minutes] + (lesson.seenSecond.map { [$0 / 60] } ?? [])
        }
        return inLessons + day.passages.filter(\.isEntering).map(\.time.minutes) + day.otherRecords.map(\.time.minutes)
    }

    /// Returns what Access makes of the report and of its own passages.
    private func atAccess(_ day: PupilDay) -> Sightings {
        let report: PersonPresence = day.presence(of: UUID.v7())
        let passed: [PresenceRecord] = day.passages.map { PresenceRecord($0.isEntering ? .entry : .exit, at: $0.time) }
        return Sightings(passed + report.records, dayEndsAt: report.dayEndsAt)
    }

    @Test("BY-08, BY-09: pages, hints, alerts and the roll call agree, whatever is said of the class", arguments: 0..<4)
    func agreement(seed: Int) throws {
        var dice: SeededGenerator = SeededGenerator(seed: 13_700 + seed)
        var met: Set<String> = []
        for _ in 0..<400 {
            let raw: PupilDay = day(&dice)
            let read: PupilDay = raw.readingEmptyCells()
            let lesson: PupilDay.Lesson = raw.lessons[dice.below(4)]
            let minute: Int = lesson.starts.minutes + 12 + dice.below(20)
            let now: TimeOfDay = Self.time(minute)
            let bell: SchoolTimetable.Bell = SchoolTimetable.Bell(starts: lesson.starts, ends: lesson.ends)
            let doubt: PupilDay.Doubt? = read.readingEmptyCells(before: lesson.starts).doubt(during: bell, at: now, note: nil)
            let seen: Int? = ownSightings(of: raw).filter { $0 <= minute }.max()
            let exit: Int? = raw.passages.last { !$0.isEntering && $0.time <= now }?.time.minutes
            let access: Sightings = atAccess(read)
            let isOnRoll: Bool = access.expectation(at: PupilDay.second(at: now)) != nil
            let isHere: Bool = if case .here = read.place(at: now) { true } else { false }
            let story: String = "\(raw) at \(now.text)"
            expectEqual(access.state(at: PupilDay.second(at: now)).isInside, isHere, "\(story)")
            if let exit, exit > seen ?? 0 {
                met.insert("gone")
                expectEqual([isHere, isOnRoll], [false, false], "\(story)")
                expectEqual(doubt, .goneOut, "\(story)")
                continue
            }
            if lesson.register ?? .untouched >= .touched { expect(isOnRoll, "\(story)") }
            // What sees him later in the lesson is not recorded yet.
            if raw.isGateInUse, ownSightings(of: raw).allSatisfy({ $0 >= lesson.ends.minutes }) {
                met.insert("unseen")
                expectEqual(read.place(at: now), .missing, "\(story)")
                expectEqual(doubt, .noEntry, "\(story)")
                expectEqual(read.discrepancy(at: now), Discrepancy(kind: .absentWithoutReason, lessons: []), "\(story)")
            } else if seen != nil, !raw.lessons.contains(where: { $0.state == .absent && $0.starts <= now }) {
                met.insert("seen")
                expectEqual([isHere, isOnRoll], [true, true], "\(story)")
                expectNil(doubt, "\(story)")
                expectNil(read.discrepancy(at: now), "\(story)")
            }
        }
        expectEqual(met, ["gone", "unseen", "seen"])
    }

    @Test("BY-09: an exit of which Access knows sooner than Journal outweighs the empty cells after it") func lateExit() {
        for isDoubtful in [false, true] {
            let records: [PresenceRecord] = [
                PresenceRecord(.exit, at: Self.time(9 * 60 + 50)), PupilDay.emptyCell(at: Self.time(10 * 60), isDoubtful: isDoubtful),
            ]
            expectEqual(Sightings(records, dayEndsAt: Self.time(13 * 60)).state(at: 11 * 3600), .left(records[0]))
        }
    }
}
