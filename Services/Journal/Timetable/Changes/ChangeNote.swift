import Foundation
import Kernel
import Web

/// What families, pupils and teachers read about a changed lesson.
struct ChangeNote: Encodable, Sendable, Equatable {
    /// The replaced subject, which is shown struck out.
    let instead: String?
    /// Whether the lesson itself is struck out.
    let isOff: Bool
    /// The change in words: `замена`, `отменён`, `перенесён на 23 декабря, 5-й урок`.
    let words: String
}

extension ChangeNote {
    /// Nil for a lesson as usual.
    ///
    /// - Parameter day: the day on which it is shown.
    init?(_ slot: SchoolTimetable.Slot, on day: Day, _ visit: Visit) {
        if slot.isSuspended {
            self.init(instead: nil, isOff: true, words: visit.tr("cancelled"))
            return
        }
        guard let change = slot.change else { return nil }
        func place(_ place: LessonChange.Place, _ sameDay: String, _ otherDay: String) -> String {
            place.day == day ? visit.tr(sameDay, place.number) : visit.tr(otherDay, visit.format.date(place.day), place.number)
        }
        let isMoved = change.home.map { $0 != change.held } ?? false
        let said: String =
            switch change.kind {
            case .cancelled: visit.tr("cancelled")
            case .added: visit.tr("additional")
            case .joined: visit.tr("groups together")
            case .otherSubject, .replaced: visit.tr("substitution")
            case .otherRoom: change.was?.rooms == change.now.rooms ? "" : visit.tr("another room")
            case .moved: ""
            }
        func origin(_ home: LessonChange.Place) -> String {
            // Russian has another preposition before «второго».
            if home.day == day, home.number == 2 { return visit.tr("moved from lesson 2") }
            return place(home, "moved from lesson %@", "moved from %@, lesson %@")
        }
        let moved =
            !isMoved || change.isCancelled
            ? ""
            : slot.isHeld
                ? change.home.map { origin($0) } ?? ""
                : place(change.held, "moved to lesson %@", "moved to %@, lesson %@")
        let parts: [String] = [slot.isHeld || change.isCancelled ? said : "", moved, change.remark ?? ""]
        self.init(
            instead: slot.isHeld && change.kind == .otherSubject ? change.was?.subject : nil, isOff: !slot.isHeld,
            words: parts.filter { !$0.isEmpty }.joined(separator: ", "))
    }
}
