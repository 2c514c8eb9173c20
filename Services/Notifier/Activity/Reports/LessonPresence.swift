import Events
import Foundation
import Kernel

/// Whether a child was in a lesson. The register decides; until it is written, the gate and then a note do.
enum LessonPresence: Sendable, Equatable {
    case there, missed, unknown

    /// - Parameters:
    ///   - slot: nil for a lesson that the timetable does not know.
    ///   - isWritten: whether the teacher has written the lesson down.
    ///   - notices: the child's notices of that day.
    init(
        number: Int, _ slot: LessonSlot?, on day: Day, isWritten: Bool, _ notices: [Notice], _ notes: [AbsenceNote],
        in zone: SchoolZone
    ) {
        func isIt(_ other: Int?, _ subject: String?) -> Bool { LessonNumber.isSame(other, subject, as: number, slot?.subject) }
        if let entry = notices.compactMap(\.attendance).first(where: { isIt($0.lessonNumber, $0.subject) }) {
            self = entry.state == .late ? .there : .missed
        } else if isWritten || notices.contains(where: { isIt($0.mark?.lessonNumber, $0.mark?.subject) }) {
            self = .there
        } else if let slot, Self.isInside(from: zone.date(day, slot.startsAt), to: zone.date(day, slot.endsAt), notices) {
            self = .there
        } else {
            self = notes.contains { $0.covers(number, on: day) } ? .missed : .unknown
        }
    }

    private static func isInside(from start: Date, to end: Date, _ notices: [Notice]) -> Bool {
        let doors: [Notice] = notices.filter { $0.kind == .entered || $0.kind == .left }.sorted { $0.at < $1.at }
        return doors.last { $0.at <= start }?.kind == .entered
            || doors.contains { $0.kind == .entered && start < $0.at && $0.at < end }
    }
}
