import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The days that a school's entered periods keep each pupil at home, by the class that he has on each day.
struct HomeDaysOfSchool {
    /// For how many days a past period is remembered, so that a late prolongation is told as one.
    private static let memory: Int = 30
    /// For how many days after his first one a pupil is new to a class.
    private static let arrival: Int = 7

    let calendar: SchoolDays
    private let zone: SchoolZone
    private let now: Date
    private let periods: [UUID: HomePeriod]
    /// By pupil, his stays at this school.
    private let stays: [UUID: [ClassStay]]
    /// The pupils who have a stay at any school.
    private let placed: Set<UUID>
    private(set) var days: [KnownHomeDays.Key: HomeDays] = [:]

    var today: Day { zone.day(of: now) }

    /// - Parameters:
    ///   - pupils: nil for all.
    ///   - informed: the pupils whose families know of some period.
    init(_ school: UUID, of pupils: [UUID]?, informed: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let oldest: Day = zone.day(of: now) - Self.memory
        let entered: [HomePeriod] = calendar.homePeriods.filter { $0.changedAt != nil && $0.last >= oldest }
        var found: [ClassStay] = []
        if !entered.isEmpty || !informed.isEmpty {
            let classes: [UUID] = pupils == nil ? entered.flatMap(\.classIDs).withoutRepeats : []
            let ofClasses: [ClassStay] = try Directory.stays(inClasses: classes, includingComing: true, in: tx)
            let all: [UUID] = pupils ?? ofClasses.filter { $0.until ?? oldest >= oldest }.map(\.personID) + entered.compactMap(\.pupilID)
            found = try Directory.stays(ofPupils: (all + informed).withoutRepeats, includingComing: true, in: tx)
        }
        self.calendar = calendar
        self.zone = zone
        self.now = now
        periods = Dictionary(calendar.homePeriods.map { ($0.id, $0) }) { $1 }
        stays = Dictionary(grouping: found.filter { $0.schoolID == school }, by: \.personID)
        placed = Set(found.map(\.personID))
        for period in entered { add(period) }
    }

    /// Whether what a family knows cannot be judged yet. While the directory is being filled, the calendar or the pupil may be missing.
    func lacksFacts(toJudge known: KnownHomeDays) -> Bool {
        known.days.last >= today - Self.memory && (calendar == SchoolDays() || !placed.contains(known.key.child))
    }

    private mutating func add(_ period: HomePeriod) {
        let all: [Day] = period.days
        var byClass: [UUID: [Day]] = [:]
        for (pupil, own) in stays {
            var concerned: [Day] = []
            var home: UUID?
            for stay in own where period.names(pupil, in: stay.classID) {
                let ofClass: [Day] =
                    byClass[stay.classID] ?? all.filter { calendar.applies(period, on: $0, to: stay.classID, pupil: pupil) }
                byClass[stay.classID] = ofClass
                guard ofClass.contains(where: stay.includes) else { continue }
                concerned += ofClass.filter(stay.includes)
                home = stay.classID
            }
            guard let home else { continue }
            days[KnownHomeDays.Key(child: pupil, period: period.id)] =
                calendar.homeDays(period, on: concerned.sorted(), of: pupil, in: home)
        }
    }

    /// Returns the class that a pupil has at this school on a day.
    func classID(of pupil: UUID, on day: Day) -> UUID? { stays[pupil]?.first { $0.includes(day) }?.classID }

    /// Returns what a family is to hear of a change; nil if it is no news.
    ///
    /// - Parameter isOrdered: whether the pupil's place has changed, and not the calendar.
    func news(of change: HomeDaysChange, _ key: KnownHomeDays.Key, isOrdered: Bool) -> HomeDaysNews? {
        guard let day = change.firstChangedDay(from: today), let home = classID(of: key.child, on: day),
            isRecent(change, key, from: day, isOrdered: isOrdered), !isOutranked(change, key, from: day)
        else { return nil }
        let morning: Day = zone.timeOfDay(of: now).minutes < 12 * 60 ? today : today + 1
        let next: Day = (0...125).lazy.map { morning + $0 }.first { calendar.isSchoolDay($0, for: home) } ?? morning
        return change.news(on: today, isOrdered: isOrdered, mornings: morning...next)
    }

    /// Whether the change has just been made. A calendar or a pupil that only fills this service brings old ones.
    private func isRecent(_ change: HomeDaysChange, _ key: KnownHomeDays.Key, from day: Day, isOrdered: Bool) -> Bool {
        let period: HomePeriod? = periods[key.period]
        let moment: Date? = period == nil ? calendar.publishedAt : period?.changedAt
        if let moment, now < moment + AlertKind.lessons.lifetime { return true }
        guard isOrdered else { return false }
        let since: Day? = stays[key.child]?.first { $0.includes(day) }?.from
        return change.known != nil || since.map { $0 >= today - Self.arrival } ?? false
    }

    /// Whether another period counts on every day that this one adds, so that nothing changes for the pupil.
    private func isOutranked(_ change: HomeDaysChange, _ key: KnownHomeDays.Key, from day: Day) -> Bool {
        guard let present = change.present, day <= present.last else { return false }
        return !(day...present.last).contains { later in
            classID(of: key.child, on: later).map { calendar.counts(key.period, for: key.child, in: $0, on: later) } == true
        }
    }
}
