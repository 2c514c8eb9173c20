import Foundation
import Kernel
import Postgres

/// The data that decides one person's passages in a time span: card swipes, stored passages and guards' corrections.
struct Stretch {
    let span: ClosedRange<Date>
    /// The card swipes within the span and a minute on either side.
    private(set) var touches: [Touch] = []
    /// The stored `reading.outcome` of each swipe, by its ID.
    private(set) var outcomes: [UUID: String] = [:]
    /// The places of the devices, by device ID.
    private(set) var places: [UUID: String] = [:]
    /// The stored passages that have one of these touches' identifiers, ended ones too.
    private(set) var passages: [UUID: Passage] = [:]
    /// The nearest passage before the stretch; `after` is the nearest after it.
    private(set) var before: Passage?
    private(set) var after: Passage?
    /// Where the passage before the stretch left the person.
    private(set) var lastStep: WayThrough.Step?
    /// Whether a double swipe may cross the span's border, so that a wider stretch must be read.
    private(set) var isOpen = false

    /// The first possible exit with a suspended or expired card after the stretch. Whether it counts depends on the entries before it.
    private(set) var laterLapsedExit: Date?

    /// The span with the time in which a touch outside may repeat one inside.
    var reach: ClosedRange<Date> { (span.lowerBound - WayThrough.doubleTouchSeconds)...(span.upperBound + WayThrough.doubleTouchSeconds) }

    /// Returns the wider span that has all entries of the stay, if an exit with a suspended or expired card needs them; otherwise nil.
    func spanWithEntries(by way: WayThrough) -> ClosedRange<Date>? {
        guard touches.contains(where: { $0.isLapsed && $0.direction != .entered }) else { return nil }
        // A passage that the guard has moved has its touches elsewhere.
        var times: [Date] = touches.map(\.time).filter { !span.contains($0) }
        if let lastStep, way.isInside(lastStep.schoolID, at: reach.lowerBound, after: lastStep) { times.append(lastStep.time) }
        guard let first = times.min(), let last = times.max() else { return nil }
        return min(span.lowerBound, first - 1)...max(span.upperBound, last + 1)
    }

    /// Reads the stretches of many people with three statements, and one more if a guard has corrected anything.
    static func all(_ spans: [UUID: ClosedRange<Date>], in tx: borrowing Transaction) throws -> [UUID: Stretch] {
        guard !spans.isEmpty else { return [:] }
        var all = spans.mapValues { Stretch(span: $0) }
        let asked = all.map { (person: $0.key, reach: $0.value.reach) }
        // A school's day is within one of the day in Greenwich.
        let day = { (moment: Date) in Day(daysSince1970: Int((moment.timeIntervalSince1970 / 86_400).rounded(.down))) }
        let windows: SQL = """
            unnest(\(asked.map(\.person)), \(asked.map(\.reach.lowerBound)), \(asked.map(\.reach.upperBound)),
                \(asked.map { day($0.reach.lowerBound) - 1 }), \(asked.map { day($0.reach.upperBound) + 1 }))
                as w (person, from_at, until_at, from_on, until_on)
            """
        try readTouches(within: windows, into: &all, in: tx)
        let corrections = try PassageCorrection.last(within: windows, in: tx)
        var stored = try passages(around: windows, in: tx)
        stored += try Passage.these(Array(Set(corrections.keys).subtracting(stored.map(\.id))), in: tx)
        for (person, passages) in Dictionary(grouping: stored, by: \.personID) { all[person]?.add(passages, corrections) }
        return all
    }

    /// Returns the stretches that hold nothing but new swipes, and after which nothing is known; by one statement.
    ///
    /// - Parameters:
    ///   - touches: the swipes that this transaction has stored, by person.
    ///   - present: read while the people's rows are held.
    static func latest(
        _ touches: [UUID: [Touch]], within spans: [UUID: ClosedRange<Date>], _ places: [UUID: String],
        after present: [UUID: Presence], in tx: borrowing Transaction
    ) throws -> [UUID: Stretch] {
        let candidates: [(person: UUID, stretch: Stretch)] = touches.compactMap { person, touches in
            guard let span = spans[person], let known = present[person], !touches.contains(where: \.isLapsed) else { return nil }
            let step = WayThrough.Step(
                schoolID: known.schoolID, direction: known.isInside ? .entered : .left, time: known.since)
            let outcomes = Dictionary(touches.map { ($0.id, "passage") }) { first, _ in first }
            let stretch = Stretch(span: span, touches: touches, outcomes: outcomes, places: places, lastStep: step)
            return known.since < stretch.reach.lowerBound ? (person, stretch) : nil
        }
        guard !candidates.isEmpty else { return [:] }
        // A double swipe, and one whose passage a guard has taken back, may be later than the last passage.
        let crowded: [UUID] = try tx.rows(
            """
            select w.person
            from unnest(\(candidates.map(\.person)), \(candidates.map(\.stretch.reach.lowerBound)),
                \(candidates.map(\.stretch.touches.count))) as w (person, from_at, new)
            where exists (
                select from reading where person_id = w.person and occurred_at >= w.from_at
                order by occurred_at offset w.new)
            """, as: UUID.self)
        var found: [UUID: Stretch] = Dictionary(uniqueKeysWithValues: candidates)
        for person in crowded { found[person] = nil }
        return found
    }

    private static func readTouches(within windows: SQL, into all: inout [UUID: Stretch], in tx: borrowing Transaction) throws {
        let rows = try tx.records(
            """
            select r.person_id, r.device_id, d.school_id, d.place, r.key, r.occurred_at, r.received_at, r.is_time_repaired, r.outcome,
                d.building_id, coalesce(r.direction, r.lapsed_direction) as direction, r.direction is null as is_lapsed, r.card_id,
                r.is_time_unknown, r.occurred_at > w.until_at as is_later
            from \(windows) cross join lateral (
                (select * from reading where person_id = w.person and occurred_at between w.from_at and w.until_at)
                union all (
                    select * from reading where person_id = w.person and occurred_at > w.until_at
                        and occurred_at < w.until_at + interval '2 days' and lapsed_direction <> 'entered'
                    order by occurred_at limit 1)) r
            join device d on d.id = r.device_id
            where coalesce(r.direction, r.lapsed_direction) is not null
            """
        ) { row -> (person: UUID, touch: Touch, place: String, outcome: String, isLater: Bool) in
            let device = try row["device_id", as: UUID.self]
            let key = try row["key", as: String.self]
            let touch = try Touch(
                id: .derived(from: device, key), schoolID: row["school_id"], deviceID: device, key: key, time: row["occurred_at"],
                receivedAt: row["received_at"], direction: Direction(rawValue: row["direction"]), isTimeRepaired: row["is_time_repaired"],
                buildingID: row["building_id"], isTimeUnknown: row["is_time_unknown"], card: row["card_id"], isLapsed: row["is_lapsed"])
            return try (row["person_id"], touch, row["place"], row["outcome"], row["is_later"])
        }
        let desks = Set(Set(rows.map { $0.touch.buildingID ?? $0.touch.schoolID }).map(Device.desk))
        for row in rows where row.isLater { all[row.person]?.laterLapsedExit = row.touch.time }
        for row in rows where !row.isLater {
            var touch = row.touch
            touch.isByHand = desks.contains(touch.deviceID)
            all[row.person]?.add(touch)
            all[row.person]?.outcomes[touch.id] = row.outcome
            all[row.person]?.places[touch.deviceID] = row.place
        }
    }

    /// Returns the passages within each window, the last before it, the first after it, and the ended ones of its days.
    private static func passages(around windows: SQL, in tx: borrowing Transaction) throws -> [Passage] {
        let his: SQL = "select \(Passage.columns), false as is_ended from passage where person_id = w.person"
        return try Passage.found(
            """
            select near.* from \(windows) cross join lateral (
                (\(his) and day between w.from_on and w.until_on and occurred_at between w.from_at and w.until_at)
                union all (\(his) and day <= w.from_on + 2 and occurred_at < w.from_at order by day desc, occurred_at desc limit 1)
                union all (\(his) and day between w.from_on and w.until_on + 1 and occurred_at > w.until_at order by day, occurred_at limit 1)
                union all (select \(Passage.columns), true from ended_passage where person_id = w.person and day between w.from_on and w.until_on)
            ) near
            """, in: tx)
    }

    private mutating func add(_ touch: Touch) {
        touches.append(touch)
        if reach.contains(touch.time), !span.contains(touch.time) { isOpen = true }
    }

    private mutating func add(_ stored: [Passage], _ corrections: [UUID: PassageCorrection]) {
        let positions = Dictionary(touches.enumerated().map { ($1.id, $0) }, uniquingKeysWith: { first, _ in first })
        for passage in stored.sorted(by: { ($0.occurredAt, $0.id) < ($1.occurredAt, $1.id) }) {
            guard let direction = passage.direction else { continue }
            let time = passage.occurredAt
            let correction = corrections[passage.id]
            if !passage.isEnded, time < reach.lowerBound {
                before = passage
                lastStep = WayThrough.Step(schoolID: passage.schoolID, direction: direction, time: time)
            }
            if !passage.isEnded, time > reach.upperBound, after == nil { after = passage }
            let ruling = Touch.Ruling(
                direction: direction, time: time, isTakenBack: passage.isEnded, touched: correction?.touched ?? time...time,
                madeAt: correction?.madeAt ?? .distantFuture)
            if let position = positions[passage.id] {
                touches[position].isKnown = !passage.isEnded
                touches[position].ruling = passage.isCorrected ? ruling : nil
            } else if passage.isCorrected || !passage.isEnded, reach.contains(time) || reach.contains(ruling.touched.lowerBound) {
                // Its reading is from before touches were kept, past its term, or at another time than the guard has given it.
                add(
                    Touch(
                        id: passage.id, schoolID: passage.schoolID, deviceID: passage.deviceID, key: passage.id.text,
                        time: ruling.touched.lowerBound, receivedAt: passage.receivedAt, direction: passage.isCorrected ? nil : direction,
                        isByHand: passage.isByHand, isKnown: true, ruling: ruling, buildingID: passage.buildingID,
                        isTimeUnknown: passage.isTimeUnknown))
            } else {
                continue
            }
            passages[passage.id] = passage
        }
    }
}
