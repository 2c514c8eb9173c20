import Directory
import Events
import Foundation
import Kernel
import Web

extension WaitsForReader {
    /// Returns the rows of all children's open matters, the most urgent first.
    ///
    /// - Parameter writable: the children about whom the reader may write messages.
    static func all(of days: [ChildDay], writable: Set<UUID>, _ visit: Visit, _ catalogue: Catalogue) -> [WaitsForReader] {
        let open: [(day: ChildDay, matter: OpenMatter)] = days.filter(\.isToday).flatMap { day in
            let reader: ChildMatters.Reader = ChildMatters.Reader(
                id: visit.viewer.personID, sharing: day.sharing, isRepresentative: day.sharing.parentID != nil,
                mayWriteMessages: writable.contains(day.child.id))
            return day.openMatters(for: reader, visit.words(catalogue, zone: day.zone)).map { (day, $0) }
        }
        return open.sorted { $0.matter.kind < $1.matter.kind }.map { day, matter in
            WaitsForReader(
                text: "\(day.name): \(matter.headline)" + (matter.detail.map { " — \($0)" } ?? ""), action: matter.link.title,
                address: matter.link.path, child: Child(name: day.name, accent: day.child.accent.rawValue), headline: matter.headline,
                detail: matter.detail, isDueToday: matter.isDue(on: day.day, in: day.zone))
        }
    }
}

extension ChildDay {
    fileprivate func openMatters(for reader: ChildMatters.Reader, _ words: Words) -> [OpenMatter] {
        ChildMatters(
            child: child, reader: reader, standing: standing, modules: modules, itinerary: itinerary, words: words, isMissing: isMissed,
            nextDayOfMeals: nextDayOfMeals
        ).all
    }

    /// The next day with class meals: this day while it has lessons ahead and no paid meal, else the next school day.
    private var nextDayOfMeals: Day? {
        let hasEaten = notices.contains { if case .purchase(_, .collective, _) = $0.facts { true } else { false } }
        let goesOn: Bool = routine == nil ? next?.day == day : !hasGoneHome
        if goesOn, !hasEaten, !isExcused, homeKind == nil { return day }
        return comes.nextDay?.homeKind == nil ? nextSchoolDay : nil
    }

    /// The register's entry in the latest lesson. Two shifts number their lessons alike, so numbers decide only if a time is unknown.
    private var latestEntry: Notice.Attendance? {
        let slots: [LessonSlot] = (registerLessons + elsewhere).sorted { $0.startsAt < $1.startsAt }
        let entries: [(entry: Notice.Attendance, starts: TimeOfDay?)] = notices.compactMap { notice in
            guard let entry = notice.attendance else { return nil }
            let slot: LessonSlot? = slots.first { notice.isAbout($0, among: slots) }
            return (entry: entry, starts: slot?.startsAt)
        }
        let areTimed: Bool = entries.allSatisfy { $0.starts != nil }
        return entries.max { one, other in
            if areTimed, let first = one.starts, let second = other.starts, first != second { return first < second }
            return one.entry.lessonNumber < other.entry.lessonNumber
        }?.entry
    }

    /// Whether the latest lesson with an entry in the register was missed without a reason or note, and the child is not in the building.
    var isMissed: Bool {
        guard let last = latestEntry else { return false }
        if areLessonsOver { return false }
        if case .inside = presence { return false }
        if let homeKind, homeKind != .remote { return false }
        if let trip, now < trip.ends { return false }
        return last.state == .absent && !absences.contains { $0.contains(last.lessonNumber, lesson: last.lessonID) }
    }
}
