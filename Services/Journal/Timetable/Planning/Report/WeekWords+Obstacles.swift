import Foundation
import Kernel
import Web

extension WeekWords {
    /// Returns what cannot be done, and whose wishes or other work stand in the way.
    func sentence(_ obstacle: WeekObstacle) -> String {
        func names(_ teachers: [UUID]) -> String { teachers.map(planner.name).sorted().joined(separator: ", ") }
        var parts: [String] = [cause(obstacle)]
        if !obstacle.wishes.isEmpty { parts.append(visit.tr("The wishes of these teachers stand in the way: %@.", names(obstacle.wishes))) }
        if !obstacle.busy.isEmpty { parts.append(visit.tr("Busy with individual lessons or clubs: %@.", names(obstacle.busy))) }
        return parts.joined(separator: " ")
    }

    private func cause(_ obstacle: WeekObstacle) -> String {
        let who: String = classes(obstacle.classes)
        let what: String = lessons(obstacle.lessons)
        let day: String = obstacle.weekday.map(visit.format.weekday(number:)) ?? ""
        let hours: String = ([day.capitalized] + obstacle.numbers.map { visit.tr("lesson %@", $0) }).joined(separator: ", ")
        let holder: String = obstacle.teacher.map(planner.name) ?? obstacle.rooms.map { visit.tr("Room %@", $0) }.joined(separator: ", ")
        let needed: String = lessonCount(obstacle.needed)
        let most: Int = obstacle.available
        return switch obstacle.kind {
        case .classOverfull where most == 0: visit.tr("%@: no bells are entered for this class.", who)
        case .classOverfull: visit.tr("%@: %@ a week, but its days, bells and daily norm hold only %@.", who, needed, most)
        case .hourUnstaffed where most == 0: visit.tr("%@: no teacher is free for %@, and the hour cannot stay empty.", hours, who)
        case .hourUnstaffed:
            visit.tr(
                "%@: the free teachers can take only %@ %@ that must have a lesson then (%@).", hours, most,
                visit.trn(obstacle.needed, "of the %d class", "of the %d classes"), who)
        case .dayUnfilled: visit.tr("%@, %@: the day needs %@, but the teachers who come can give only %@.", who, day, needed, most)
        case .teacherOverfull, .roomsOverfull:
            visit.tr("%@: %@ a week (%@), but the suitable hours hold only %@.", holder, needed, who, most)
        case .tooFewDays:
            visit.tr("%@: the lessons need %@ different days, but have only %@. A double lesson saves a day.", what, obstacle.needed, most)
        case .noHour: visit.tr("%@: no hour suits all its classes and teachers.", what)
        case .tiedClash where holder.isEmpty: visit.tr("%@: these lessons must stand at one hour, but have pupils in common.", what)
        case .tiedClash: visit.tr("%@: these lessons must stand at one hour, but share a teacher or room (%@).", what, holder)
        case .pinned: visit.tr("Pinned lessons break a rule. %@", obstacle.finding.map { sentence($0) } ?? what)
        }
    }
}
