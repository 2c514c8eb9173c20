import Directory
import Foundation
import Kernel
import Web

/// Two lessons of the new year's week that need one teacher or room, with the page on which that is mended.
struct ClashRow: Encodable, Sendable, Equatable {
    /// How many a page names.
    static let maximumShown = 30

    /// When, and who or what is taken twice: `вторник, урок 3: А. П. Ветрова`.
    let title: String
    /// The two lessons: `5 «А» Биология; 10 «А» Химия`.
    let detail: String
    let address: String

    init(_ clash: PlannedWeek.Clash, _ proposal: NewYearProposal, _ visit: Visit) {
        func homes(_ line: TimetableLine) -> [UUID] { proposal.groups[line.group]?.classIDs ?? [line.group] }
        let room: String = clash.one.rooms.first(where: clash.other.rooms.contains) ?? ""
        let taken: String =
            clash.teacher.map { id in proposal.staff.first { $0.id == id }?.name.initials ?? "…" }
            ?? visit.tr("room %@", room)
        let weekday: String = visit.format.weekday(number: clash.one.weekday)
        title = "\(weekday), \(visit.tr("lesson %@", clash.one.number)): \(taken)"
        detail = [clash.one, clash.other].map { line in
            let names: [String] = proposal.records.filter { homes(line).contains($0.id) }.map(\.name.text)
            return "\(names.joined(separator: ", ")) \(line.subject)"
        }.joined(separator: "; ")
        // A lesson that is still to be kept cannot be moved yet, but it can get another teacher.
        let one: NewYearProposal.NewClass? = proposal.classes.first { homes(clash.other).contains($0.record.id) }
        if let one, !one.hasWeek, proposal.isOpen(one) {
            address = Routes.address("/journal/classes/{class}/new-year", one.record.id)
        } else {
            address = Routes.address(
                "/journal/schools/{school}/timetable-lines", proposal.change.school, query: ["class": one?.record.id])
        }
    }
}
