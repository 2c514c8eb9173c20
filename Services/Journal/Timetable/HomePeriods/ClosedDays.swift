import Directory
import Events
import Foundation
import Kernel

/// The days on which a period at home takes a class's lessons away. It is an index of `SchoolDays`, which pages ask for every day.
struct ClosedDays: Sendable, Equatable {
    enum Closure: Sendable, Equatable {
        /// The class has no lessons.
        case holidays
        /// The class's lessons are shown as cancelled.
        case suspended

        init?(_ kind: HomePeriodKind) {
            switch kind {
            case .holidays: self = .holidays
            case .suspended: self = .suspended
            case .remote, .mayStayHome, .taughtAtHome: return nil
            }
        }
    }

    private var closures: [Day: [UUID: Closure]] = [:]
    /// The classes that the school has now.
    private var classes: [UUID] = []
    private var heldLessons: Set<UUID> = []
    private var droppedLessons: [Day: Set<UUID>] = [:]

    init() {}

    init(_ days: SchoolDays, entered: [EnteredPeriod], classes: [UUID]) {
        self.classes = classes
        for period in days.homePeriods where period.first <= period.last {
            guard let closure = Closure(period.kind) else { continue }
            for day in period.first...period.last {
                for schoolClass in period.classIDs where days.applies(period, on: day, to: schoolClass) {
                    // Holidays outrank a suspension.
                    if closures[day]?[schoolClass] != .holidays { closures[day, default: [:]][schoolClass] = closure }
                }
            }
        }
        for period in entered {
            heldLessons.formUnion(period.heldLessons)
            guard !period.droppedLessons.isEmpty else { continue }
            for day in period.days { droppedLessons[day, default: []].formUnion(period.droppedLessons) }
        }
    }

    func closure(of schoolClass: UUID, on day: Day) -> Closure? { closures[day]?[schoolClass] }

    /// Returns what closes a day for all of some classes, or for an empty list all of the school; nil while one of them learns.
    func closure(ofAll some: [UUID], on day: Day) -> Closure? {
        let asked: [UUID] = some.isEmpty ? classes : some
        guard let closed = closures[day], !asked.isEmpty, asked.allSatisfy({ closed[$0] != nil }) else { return nil }
        return asked.contains { closed[$0] == .suspended } ? .suspended : .holidays
    }

    /// Whether a lesson had been held and recorded before its day was closed.
    func wasHeld(_ lesson: UUID) -> Bool { heldLessons.contains(lesson) }

    /// The lessons that teachers had only prepared when a day was closed. Those of the period's other days are among them.
    func dropped(on day: Day) -> Set<UUID> { droppedLessons[day] ?? [] }
}
