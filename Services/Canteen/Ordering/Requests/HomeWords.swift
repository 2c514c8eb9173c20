import Directory
import Events
import Foundation
import Kernel
import Web

extension Places {
    /// Returns what keeps a whole class at home on this day; nil also for a day that the class has off anyway.
    func home(of schoolClass: UUID) -> StayingHome? {
        guard !calendar.isDayOff(day), let home = calendar.home(on: day, of: schoolClass) else { return nil }
        return calendar.isDayOff(day, for: schoolClass) && home.day.homePeriod?.kind != .holidays ? nil : home
    }

    /// Whether the kitchen waits for a class's request: the class has a meal day and is not at home.
    func awaitsRequest(of schoolClass: UUID) -> Bool { !calendar.isDayOff(day, for: schoolClass) && home(of: schoolClass) == nil }

    /// Returns sentences on which of these classes stay at home and why. Single pupils are only counted.
    func homeWords(of classes: [ClassRecord], _ visit: Visit) -> [String] {
        var groups: [(sentence: String, classes: [String])] = []
        var atHome: Set<UUID?> = []
        for record in classes {
            guard let sentence = home(of: record.id)?.sentence(visit) else { continue }
            atHome.insert(record.id)
            if let known = groups.firstIndex(where: { $0.sentence == sentence }) {
                groups[known].classes.append(record.name.text)
            } else {
                groups.append((sentence, [record.name.text]))
            }
        }
        let single: Set<UUID> = Set(
            all.filter { $0.home != nil && $0.order.isWanted && !$0.isOrdered && !atHome.contains($0.schoolClass?.id) }.map(\.child.id))
        return groups.map { "\($0.classes.joined(separator: ", ")). \($0.sentence)" }
            + (single.isEmpty ? [] : [visit.tr("Single pupils who learn at home, without meals: %@.", single.count)])
    }

    /// Returns the sentence that explains why the counts differ from today's class lists; nil if no order has moved anybody.
    func finishingWords(_ visit: Visit) -> String? {
        guard !finishing.isEmpty else { return nil }
        return visit.tr("Pupils who were moved or left on this day are counted in the class where they began it: %@.", finishing.count)
    }
}

extension Place {
    /// Returns the tag beside the name of a pupil who stays at home for another reason than his class; nil for anybody else.
    func homeTag(besides ofClass: StayingHome?, _ visit: Visit) -> Tag? {
        guard let home, home != ofClass else { return nil }
        return home.isLate ? .wait(visit.tr("%@, reported after cooking had started", home.why(visit))) : .plain(home.why(visit))
    }

    /// Returns the family's sentences on a meal that staying at home has taken off or left uneaten; nil if the order holds.
    func homeState(_ visit: Visit) -> String? {
        guard let home, !isAtSchool || !isCookedFor else { return nil }
        guard isOrdered else { return home.isLate ? visit.tr("No meals: %@.", home.why(visit)) : home.sentence(visit) }
        // Money is no business of the child's own (AC-06).
        return home.sentence(visit) + (visit.viewer.isPupil ? "" : " " + visit.tr("Uneaten meals are not charged."))
    }
}
