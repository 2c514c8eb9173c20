import Foundation
import Kernel

/// Lays a gradebook's preparations out over its lessons.
///
/// Each takes the first free lesson from the one for which it was written, in the order of those lessons. It takes an earlier one if
/// more lessons would precede it than when it was written. Neither rule depends on the order of changes, so they can be withdrawn in any.
struct PreparationOrder {
    private typealias Move = Displacement.Preparation
    private typealias Waiting = (record: PlannedRecords.Lesson, origin: PlannedRecords.Origin)

    /// Sorts after the identifier of every lesson.
    private static let lastID: UUID = UUID(uuid: (255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255))

    let records: [PlannedRecords.Lesson]
    let lessons: BookLessons
    let positions: LessonPositions
    /// The gradebook's own lessons after the change, without those whose identifier a record of another subject has.
    let usable: [LessonKey]
    let tests: [Displacement.Test]

    /// The preparations that change their lesson, or begin or cease to be displaced.
    var moves: [Displacement.Preparation] {
        let movable: [PlannedRecords.Lesson] = records.filter(isMovable)
        let leaving: Set<UUID> = released(among: movable)
        let free: [PlannedRecords.Lesson] = movable.filter { test(of: $0) == nil || leaving.contains($0.id) }
        var taken: Set<UUID> = lessons.begun.union(Set(records.map(\.id)).subtracting(free.map(\.id)))
        var moves: [Move] = []
        // Families were told a test's day, so its lesson keeps its preparation and takes no other.
        for record in movable where !leaving.contains(record.id) {
            guard let test = test(of: record), let place = test.target else { continue }
            if let own = lessons.newByID[record.id], own.dayAndNumber == place {
                if test.record.lostLesson != nil { moves.append(Move(record: record, target: own, origin: nil)) }
            } else if let target = usable.first(where: { $0.dayAndNumber == place }), taken.insert(target.lessonID).inserted {
                taken.remove(record.id)
                moves.append(Move(record: record, target: target, origin: nil))
            }
        }
        let (placed, left) = laying(free, over: open(to: free, besides: taken))
        let moving: [PlannedRecords.Lesson] = free + moves.map(\.record)
        moves += placed
        moves += parking(left, among: moving, after: moves)
        return moves.filter { $0.target.lessonID != $0.record.id || $0.origin != $0.record.origin }.map { move in
            var dated: Move = move
            dated.next = usable.first { move.target.day < $0.day }?.day
            dated.leavesTest = move.origin != nil && losesTest(move.record)
            return dated
        }
    }

    /// Returns the counts of spare lessons that change, or that go to another lesson with their preparation.
    func spares(after moves: [Displacement.Preparation]) -> [Displacement.Spare] {
        let targets: [UUID: UUID] = Dictionary(moves.map { ($0.record.id, $0.target.lessonID) }) { $1 }
        return records.filter(isMovable).compactMap { record -> Displacement.Spare? in
            let target: UUID = targets[record.id] ?? record.id
            let count: Int = positions.spare(of: record, at: target)
            return target == record.id && count == record.spare ? nil : Displacement.Spare(record: record, target: target, count: count)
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

    /// Returns the plain topics that close up with the others although their lesson has a test, which keeps its day.
    private func released(among movable: [PlannedRecords.Lesson]) -> Set<UUID> {
        let plain: [PlannedRecords.Lesson] = movable.filter { record in
            guard !record.hasMajorWork, let test = test(of: record) else { return false }
            return test.record.lostLesson == nil
        }
        guard !plain.isEmpty else { return [] }
        let free: [PlannedRecords.Lesson] = movable.filter { test(of: $0) == nil } + plain
        let taken: Set<UUID> = lessons.begun.union(Set(records.map(\.id)).subtracting(free.map(\.id)))
        let leaving: [Move] = laying(free, over: open(to: free, besides: taken)).placed.filter { move in
            guard let place = test(of: move.record)?.target else { return false }
            let target: LessonChange.Place = move.target.dayAndNumber
            return target.precedes(place) || place.precedes(target) && isMovedUp(move.record)
        }
        return Set(leaving.map(\.record.id))
    }

    /// Returns the lessons that some preparations may take. A test's lesson is among them only if one leaves it or was written for it.
    private func open(to free: [PlannedRecords.Lesson], besides taken: Set<UUID>) -> [LessonKey] {
        let tested: Set<LessonChange.Place> = Set(tests.filter { !$0.record.isSettled }.compactMap(\.target))
            .subtracting(free.compactMap { test(of: $0)?.target })
        let written: Set<UUID> = Set(free.compactMap(\.origin?.lesson))
        return usable.filter { !taken.contains($0.lessonID) && (!tested.contains($0.dayAndNumber) || written.contains($0.lessonID)) }
    }

    /// Whether a preparation lay before the lesson for which it was written.
    private func isMovedUp(_ record: PlannedRecords.Lesson) -> Bool {
        guard let origin = record.origin, let place = lessons.oldByID[record.id]?.dayAndNumber else { return false }
        return place.precedes(origin.lesson.flatMap { lessons.oldByID[$0]?.dayAndNumber } ?? origin.place)
    }

    /// Returns the origins that keep preparations in order. One that was written behind another that had moved up stays behind it.
    private func origins(of free: [PlannedRecords.Lesson]) -> [UUID: PlannedRecords.Origin] {
        var found: [UUID: PlannedRecords.Origin] = [:]
        var latest: LessonChange.Place?
        for record in free.sorted(by: { formerPlace(of: $0).precedes(formerPlace(of: $1)) }) {
            var own: PlannedRecords.Origin = origin(of: record)
            if let latest, record.origin == nil, !latest.precedes(own.place), !losesTest(record) {
                own = PlannedRecords.Origin(lesson: nil, place: latest)
            }
            found[record.id] = own
            if isMovedUp(record), latest?.precedes(own.place) ?? true { latest = own.place }
        }
        return found
    }

    private func laying(_ free: [PlannedRecords.Lesson], over open: [LessonKey]) -> (placed: [Move], left: [Waiting]) {
        let known: [UUID: PlannedRecords.Origin] = origins(of: free)
        func meant(_ record: PlannedRecords.Lesson) -> PlannedRecords.Origin { known[record.id] ?? origin(of: record) }
        func own(_ record: PlannedRecords.Lesson) -> LessonKey? { meant(record).lesson.flatMap { lessons.newByID[$0] } }
        func order(_ record: PlannedRecords.Lesson) -> (Day, Int, UUID, Day, Int) {
            let place: LessonChange.Place = own(record)?.dayAndNumber ?? meant(record).place
            return (place.day, place.number, meant(record).lesson ?? Self.lastID, record.place.day, record.place.number)
        }
        // A day that has lost a prepared lesson is filled from its start, because the subject may have got an earlier hour.
        let disturbed: Set<Day> = Set(free.filter { own($0) == nil && meant($0).lesson != nil }.map { meant($0).place.day })
        var rest: ArraySlice<LessonKey> = open[...]
        var placed: [Move] = []
        var left: [Waiting] = []
        for record in free.sorted(by: { order($0) < order($1) }) {
            let (day, number, id, _, _) = order(record)
            let isWholeDay: Bool = disturbed.contains(day)
            var skipped: Int = rest.prefix { isWholeDay ? $0.day < day : ($0.day, $0.number, $0.lessonID) < (day, number, id) }.count
            let hours: [LessonChange.Place] = [LessonChange.Place(day: day, number: number), formerPlace(of: record)]
            if let limit = positions.limit(of: record), id == Self.lastID || hours.contains(where: { positions.position(of: $0) > limit }) {
                let within: Int = rest.prefix { positions.position(of: $0.dayAndNumber) <= limit }.count
                skipped = min(skipped, max(0, within - 1))
            }
            rest = rest.dropFirst(skipped)
            guard let target = rest.popFirst() else {
                left.append((record, meant(record)))
                continue
            }
            placed.append(Move(record: record, target: target, origin: target.lessonID == id ? nil : meant(record)))
        }
        return (placed, left)
    }

    /// Puts the preparations without a lesson into records that the others have left in lessons that are not held.
    ///
    /// It takes the latest ones, so that such a record is still there when an earlier lesson returns.
    private func parking(_ left: [Waiting], among moving: [PlannedRecords.Lesson], after moves: [Move]) -> [Move] {
        let filled: Set<UUID> = Set(moves.map(\.target.lessonID))
        let vacant: [PlannedRecords.Lesson] = moving.filter { !filled.contains($0.id) }.sorted { $0.place.precedes($1.place) }
        let ordered: [PlannedRecords.Lesson] =
            vacant.filter { lessons.newByID[$0.id] != nil } + vacant.filter { lessons.newByID[$0.id] == nil }
        return zip(left, ordered.suffix(left.count)).map { waiting, holder in
            Move(record: waiting.record, target: holder.book.key(at: holder.place, id: holder.id), origin: waiting.origin, isWaiting: true)
        }
    }
}
