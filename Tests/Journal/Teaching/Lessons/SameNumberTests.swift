import Events
import Foundation
import Kernel
import Support
import Testing

@testable import JournalCore

/// A pupil moves to a later shift, and has lesson 2 at 9:25 in his former class and at 14:25 in the new one.
@Suite("Discrepancies about two lessons with one number") struct SameNumberTests {
    private let former: UUID = .v7()
    private let next: UUID = .v7()
    private let zone: SchoolZone = .moscow
    private let friday: Day = SchoolZone.moscow.day(of: School.noon)

    private func time(_ hour: Int, _ minute: Int = 0) -> TimeOfDay { TimeOfDay.midnight.adding(minutes: hour * 60 + minute) }

    /// - Parameter gate: the hours at which he enters and leaves, in turn.
    private func pupil(_ morning: AttendanceState?, _ afternoon: AttendanceState?, gate: [Int]) -> PupilDay {
        let lessons: [PupilDay.Lesson] = [
            PupilDay.Lesson(
                number: 2, starts: time(9, 25), ends: time(10, 10), state: morning, reason: nil,
                key: LessonKey(classID: former, day: friday, number: 2), formerClass: former),
            PupilDay.Lesson(
                number: 2, starts: time(14, 25), ends: time(15, 10), state: afternoon, reason: nil,
                key: LessonKey(classID: next, day: friday, number: 2)),
        ]
        let passages: [PupilDay.Passage] = gate.enumerated().map { index, hour in
            PupilDay.Passage(time: time(hour), isEntering: index.isMultiple(of: 2))
        }
        return PupilDay(passages: passages, lessons: lessons, notes: [], day: friday, isGateInUse: true)
    }

    @Test("BY-08: a discrepancy concerns the lessons that cause it, and no other of their number") func concerned() {
        let absent: PupilDay = pupil(.absent, .absent, gate: [])
        expectEqual(absent.lessonsConcerned(at: time(11)), [absent.lessons[0]])
        expectEqual(absent.lessonsConcerned(at: time(15)), absent.lessons)
    }

    @Test("BY-08: only an «н» in the lesson concerned confirms an early leaving while the gates' data are missing") func held() throws {
        let since: Date = zone.date(friday, time(13))
        for afternoon in [nil, AttendanceState.absent] {
            var gone: PupilDay = pupil(.excused, afternoon, gate: [11, 13])
            gone.coverage = GateCoverage(completeUntil: since, expiresAt: since, zone: zone)
            let found: Discrepancy = try #require(gone.discrepancy(at: time(15)))
            let isConfirmed: Bool = gone.confirms(found, until: zone.date(friday, time(14)), at: time(15))
            expectEqual(found.kind, .leftEarly)
            expectEqual(isConfirmed, afternoon != nil)
        }
    }

    /// Returns the stored discrepancy of a pupil whose parents are alerted at an hour.
    private func alerted(_ day: PupilDay, at hour: Int) throws -> StoredDiscrepancy {
        let found: Discrepancy = try #require(day.discrepancy(at: time(hour)))
        var row: StoredDiscrepancy = StoredDiscrepancy(
            id: .v7(), person: .v7(), day: friday, school: .v7(), classID: next, found: found, foundAt: zone.date(friday, time(hour - 1)))
        let alert: DiscrepancyChanged? = row.keep(found, of: day, at: zone.date(friday, time(hour)), isToday: true, zone)
        expectEqual(alert?.kind, .markedAbsent)
        return row
    }

    @Test("BY-08: «at school, but marked absent» is withdrawn by the passages around its own lesson") func withdrawn() throws {
        let morning: StoredDiscrepancy = try alerted(pupil(.absent, nil, gate: [8]), at: 12)
        let afternoon: StoredDiscrepancy = try alerted(pupil(.present, .absent, gate: [8]), at: 16)
        let corrected: StoredDiscrepancy = try alerted(pupil(.excused, .absent, gate: [14]), at: 16)
        let cases: [(StoredDiscrepancy, PupilDay)] = [
            (morning, pupil(.absent, nil, gate: [8, 9, 11])), (afternoon, pupil(.present, .absent, gate: [8, 13])),
            (afternoon, pupil(.present, .absent, gate: [8, 9, 11])), (corrected, pupil(.excused, .present, gate: [14])),
        ]
        var areWithdrawn: [Bool] = []
        for (stored, day) in cases {
            var row: StoredDiscrepancy = stored
            areWithdrawn.append(row.withdraw(by: day, at: zone.date(friday, time(17)), zone) != nil)
        }
        expectEqual(areWithdrawn, [true, true, false, false])
    }

    @Test("BY-08: the class teacher's page tells the two lessons apart by their starts") func labelled() {
        let absent: PupilDay = pupil(.absent, .absent, gate: [])
        expectEqual(absent.labels(of: absent.lessonsConcerned(at: time(11))), ["2 (9:25)"])
        expectEqual(absent.labels(of: absent.lessonsConcerned(at: time(15))), ["2 (9:25)", "2 (14:25)"])
    }
}
