import Foundation
import Kernel

/// Lays a gradebook's preparations out over its lessons.
///
/// Each takes the first free lesson from the one for which it was written, in the order of those lessons. The result depends only on
/// them and on the timetable, so changes can be withdrawn in any order.
struct PreparationOrder {
    private typealias Move = Displacement.Preparation

    let records: [PlannedRecords.Lesson]
    let lessons: BookLessons
    /// The gradebook's own lessons after the change, without those whose identifier a record of another subject has.
    let usable: [LessonKey]
    let tests: [Displacement.Test]

    /// The preparations that change their lesson, or begin or cease to be displaced.
    var moves: [Displacement.Preparation] {
        let movable: [PlannedRecords.Lesson] = records.filter(isMovable)
        let free: [PlannedRecords.Lesson] = movable.filter { test(of: $0) == nil }
        var taken: Set<UUID> = lessons.begun.union(Set(records.map(\.id)).subtracting(free.map(\.id)))
        var moves: [Move] = []
        // Families were told a test's day, so its lesson keeps its preparation and takes no other.
        for record in movable {
            guard let test = test(of: record), let place = test.target else { continue }
            if let own = lessons.newByID[record.id], own.dayAndNumber == place {
                if test.record.lostLesson != nil { moves.append(Move(record: record, target: own, origin: nil)) }
            } else if let target = usable.first(where: { $0.dayAndNumber == place }), taken.insert(target.lessonID).inserted {
                taken.remove(record.id)
                moves.append(Move(record: record, target: target, origin: nil))
            }
        }
        let tested: Set<LessonChange.Place> = Set(tests.filter { !$0.record.isSettled }.compactMap(\.target))
        let open: [LessonKey] = usable.filter { !taken.contains($0.lessonID) && !tested.contains($0.dayAndNumber) }
        let (placed, left) = laying(free, over: open)
        let moving: [PlannedRecords.Lesson] = free + moves.map(\.record)
        moves += placed
        moves += parking(left, among: moving, after: moves)
        return moves.filter { $0.target.lessonID != $0.record.id || $0.origin != $0.record.origin }.map { move in
            var dated: Move = move
            dated.next = usable.first { move.target.dayAndNumber.precedes($0.dayAndNumber) }?.day
            dated.leavesTest = move.origin != nil && losesTest(move.record)
            return dated
        }
    }

    /// Returns what the moves do not show: the preparations that come to stand after a test.
    func warnings(after moves: [Displacement.Preparation]) -> [Displacement.Warning] {
        let moved: [UUID: Move] = Dictionary(moves.map { ($0.record.id, $0) }) { $1 }
        return records.filter(isMovable).compactMap { record -> Displacement.Warning? in
            guard test(of: record) == nil else { return nil }
            let move: Move? = moved[record.id]
            guard move?.isWaiting != true, let place = (move?.target ?? lessons.newByID[record.id])?.dayAndNumber else { return nil }
            let passed: Displacement.Test? = tests.first { test in
                !test.record.isSettled && formerPlace(of: record).precedes(test.record.place) && test.target?.precedes(place) == true
            }
            return passed.map { Displacement.Warning(record: record, passed: $0.record) }
        }
    }

    private func isMovable(_ record: PlannedRecords.Lesson) -> Bool {
        guard !record.isHeld, !lessons.begun.contains(record.id) else { return false }
        if record.origin != nil || lessons.newByID[record.id] != nil || test(of: record) != nil { return true }
        // A teacher who has held a later lesson has gone on without this one.
        return lessons.oldByID[record.id] != nil
            && !records.contains { $0.isHeld && lessons.begun.contains($0.id) && record.place.precedes($0.place) }
    }

    private func formerPlace(of record: PlannedRecords.Lesson) -> LessonChange.Place {
        lessons.oldByID[record.id]?.dayAndNumber ?? record.place
    }

    /// Returns the test that a preparation stays with.
    ///
    /// It leaves a lost test and rejoins it when it returns. A record with nothing but the test's columns has nothing to move on.
    private func test(of record: PlannedRecords.Lesson) -> Displacement.Test? {
        tests.first { test in
            guard test.target != nil || record.isOnlyTest else { return false }
            guard let lost = test.record.lostLesson else { return test.record.place == formerPlace(of: record) }
            let written: UUID? = record.isOnlyTest ? record.id : origin(of: record).lesson
            return lost == written && !(test.record.isSettled && test.target != nil)
        }
    }

    /// Whether this change takes the test for which a lesson has columns out of the schedule.
    private func losesTest(_ record: PlannedRecords.Lesson) -> Bool {
        record.hasMajorWork
            && tests.contains { $0.target == nil && $0.record.lostLesson == nil && $0.record.place == formerPlace(of: record) }
    }

    /// A preparation that has got a test's columns since it was displaced belongs to that test's lesson.
    private func origin(of record: PlannedRecords.Lesson) -> PlannedRecords.Origin {
        if let origin = record.origin, !losesTest(record) { return origin }
        return PlannedRecords.Origin(lesson: record.id, place: formerPlace(of: record))
    }

    private func laying(_ free: [PlannedRecords.Lesson], over open: [LessonKey]) -> (placed: [Move], left: [PlannedRecords.Lesson]) {
        func own(_ record: PlannedRecords.Lesson) -> LessonKey? { origin(of: record).lesson.flatMap { lessons.newByID[$0] } }
        func order(_ record: PlannedRecords.Lesson) -> (Day, Int, UUID, Day, Int) {
            let place: LessonChange.Place = own(record)?.dayAndNumber ?? origin(of: record).place
            return (place.day, place.number, origin(of: record).lesson ?? record.id, record.place.day, record.place.number)
        }
        // A day that has lost a prepared lesson is filled from its start, because the subject may have got an earlier hour.
        let disturbed: Set<Day> = Set(free.filter { own($0) == nil }.map { origin(of: $0).place.day })
        var rest: ArraySlice<LessonKey> = open[...]
        var placed: [Move] = []
        var left: [PlannedRecords.Lesson] = []
        for record in free.sorted(by: { order($0) < order($1) }) {
            let (day, number, id, _, _) = order(record)
            let isWholeDay: Bool = disturbed.contains(day)
            rest = rest.drop { isWholeDay ? $0.day < day : ($0.day, $0.number, $0.lessonID) < (day, number, id) }
            guard let target = rest.popFirst() else {
                left.append(record)
                continue
            }
            placed.append(Move(record: record, target: target, origin: target.lessonID == id ? nil : origin(of: record)))
        }
        return (placed, left)
    }

    /// Puts the preparations without a lesson into records that the others have left in lessons that are not held.
    ///
    /// It takes the latest ones, so that such a record is still there when an earlier lesson returns.
    private func parking(_ left: [PlannedRecords.Lesson], among moving: [PlannedRecords.Lesson], after moves: [Move]) -> [Move] {
        let filled: Set<UUID> = Set(moves.map(\.target.lessonID))
        let vacant: [PlannedRecords.Lesson] = moving.filter { !filled.contains($0.id) }.sorted { $0.place.precedes($1.place) }
        let ordered: [PlannedRecords.Lesson] =
            vacant.filter { lessons.newByID[$0.id] != nil } + vacant.filter { lessons.newByID[$0.id] == nil }
        return zip(left, ordered.suffix(left.count)).map { record, holder in
            Move(record: record, target: holder.book.key(at: holder.place, id: holder.id), origin: origin(of: record), isWaiting: true)
        }
    }
}
