import Foundation
import Kernel
import Postgres

/// The ranks and averages of all pupils in the classes of one grade, with their ranks a week ago.
struct StandingWeeks: Sendable, Equatable {
    /// The figures of a pupil who has marks.
    struct Pupil: Sendable, Equatable {
        let place: Int
        /// The pupil's rank a week ago; nil if he had no marks then.
        let earlierPlace: Int?
        let all: Standing.Sum
        /// The number of subjects with marks; the next two properties are ``Standing/good`` and ``Standing/quality``.
        let subjects: Int
        let good: Int
        let quality: Int?
    }

    let pupils: [UUID: Pupil]
    /// The last moment for which the same marks give the same figures: after it a mark begins to count, or becomes a
    /// week old.
    let holdsUntil: Date

    private static let week: TimeInterval = 7 * 86_400

    init(of classes: [UUID], from: Day, to: Day, at moment: Date, in transaction: borrowing Transaction) throws {
        let weekAgo = moment.addingTimeInterval(-Self.week)
        let sums = try transaction.records(
            """
            select person_id, subject,
                coalesce(sum(number * tenths) filter (where given_at < \(moment)), 0)::bigint as marks,
                coalesce(sum(tenths) filter (where given_at < \(moment)), 0)::bigint as weights,
                coalesce(sum(number * tenths) filter (where given_at < \(weekAgo)), 0)::bigint as earlier_marks,
                coalesce(sum(tenths) filter (where given_at < \(weekAgo)), 0)::bigint as earlier_weights,
                least(
                    min(given_at) filter (where given_at >= \(moment)),
                    min(given_at) filter (where given_at >= \(weekAgo)) + \(Self.week) * interval '1 second') as holds_until
            from \(Standing.counted(classes, from: from, to: to, in: transaction)) counted group by person_id, subject
            """
        ) { row in
            try SubjectSums(
                person: row["person_id"], subject: row["subject"], now: Standing.Sum(marks: row["marks"], weights: row["weights"]),
                before: Standing.Sum(marks: row["earlier_marks"], weights: row["earlier_weights"]), holdsUntil: row["holds_until"])
        }
        var now = [UUID: Standing]()
        var before = [UUID: Standing]()
        for one in sums {
            if one.now.weights > 0 { now[one.person, default: Standing()].subjects[one.subject] = one.now }
            if one.before.weights > 0 { before[one.person, default: Standing()].subjects[one.subject] = one.before }
        }
        let places = Standing.places(in: now)
        let earlier = Standing.places(in: before)
        pupils = now.reduce(into: [:]) { pupils, entry in
            let (person, own) = entry
            pupils[person] = places[person].map {
                Pupil(
                    place: $0, earlierPlace: earlier[person], all: own.all, subjects: own.subjects.count, good: own.good,
                    quality: own.quality)
            }
        }
        holdsUntil = sums.compactMap(\.holdsUntil).min() ?? .distantFuture
    }

    private struct SubjectSums {
        let person: UUID
        let subject: String
        let now: Standing.Sum
        let before: Standing.Sum
        let holdsUntil: Date?
    }
}

/// Caches each grade's rankings until its marks change, since all its families' home pages ask for the same ones.
///
/// Every use checks the stamps that triggers replace (`stamp_marks.sql`), so nothing is stale and all instances of the
/// service agree.
final class RecentStandings: Sendable {
    private struct Kept: Sendable {
        let from: Day
        let to: Day
        let stamps: [UUID]
        let readAt: Date
        let weeks: StandingWeeks
    }

    private let kept: BoundedCache<[UUID], Kept> = BoundedCache(megabytes: 16)

    func weeks(
        of classes: [UUID], school: UUID, from: Day, to: Day, at moment: Date, in transaction: borrowing Transaction
    ) throws -> StandingWeeks {
        // Before the marks: what commits in between then makes the next reader count again.
        let stamps = try transaction.rows(
            """
            select stamp from marks_stamp where place_id = any(\(classes + [school])::uuid[] || array(
                select group_id from own_subject where school_id = \(school) and class_id = any(\(classes)) and until_on >= \(from)))
            order by stamp
            """, as: UUID.self)
        if let found = kept[classes], (found.from, found.to, found.stamps) == (from, to, stamps),
            found.readAt <= moment, moment <= found.weeks.holdsUntil
        {
            return found.weeks
        }
        let weeks = try StandingWeeks(of: classes, from: from, to: to, at: moment, in: transaction)
        // Schools in other time zones may still have yesterday.
        kept.removeAll { $0.to < to - 1 }
        kept.store(
            Kept(from: from, to: to, stamps: stamps, readAt: moment, weeks: weeks), for: classes,
            bytes: weeks.pupils.heapBytes + stamps.heapBytes + classes.heapBytes)
        return weeks
    }
}
