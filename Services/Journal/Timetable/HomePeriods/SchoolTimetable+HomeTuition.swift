import Directory
import Events
import Foundation
import Kernel
import Web

/// What journals say beside the name of a pupil who does not take a subject with his class (HM-8).
extension SchoolTimetable {
    /// Returns each of a pupil's periods of tuition at home that meets some days: `обучение на дому 12.11–28.12, приказ № 15`.
    func homeTuition(of pupil: UUID, from first: Day, to last: Day, _ visit: Visit) -> [String] {
        enteredPeriods.filter { $0.kind == .taughtAtHome && $0.whom.pupil == pupil && $0.first <= last && first <= $0.last }.map {
            visit.tr("home tuition %@–%@", $0.first.short, $0.last.short) + ", " + Self.words(ofOrder: $0.order, visit)
        }
    }

    /// Returns why a pupil has no cells in a gradebook of his class on some of these days; empty if he has all.
    func exemptions(of pupil: UUID, from subject: String, in classes: [UUID], from first: Day, to last: Day, _ visit: Visit) -> [String] {
        let own: [OwnSubject] = curricula.subjects(of: pupil).filter {
            $0.subject == subject && classes.contains($0.classID) && $0.first <= last && first <= $0.last
        }
        return own.sorted { $0.first < $1.first }.flatMap { one -> [String] in
            let atHome: [String] = homeTuition(of: pupil, from: max(first, one.first), to: min(last, one.last), visit)
            return switch one.way {
            case .individually: atHome.isEmpty ? [visit.tr("individually %@–%@", one.first.short, one.last.short)] : atHome
            case .inGroup: [visit.tr("in another group %@–%@", one.first.short, one.last.short)] + atHome
            case .notStudied: [visit.tr("does not take it %@–%@", one.first.short, one.last.short)] + atHome
            }
        }.withoutRepeats
    }

    /// Schools type an order with or without the word and the sign before its number.
    private static func words(ofOrder typed: String?, _ visit: Visit) -> String {
        let text: String = typed ?? "_____"
        if ["приказ", "пр.", "распоряж", "order"].contains(where: text.lowercased().hasPrefix) { return text }
        return text.contains("№") ? visit.tr("by order %@", text) : "\(visit.tr("order No."))\u{A0}\(text)"
    }
}
