import Foundation
import Kernel
import Postgres
import Web

/// Finds what speaks against a handover: the successor is busy or absent, or the teacher has held some of the lessons.
struct HandoverClashes {
    /// A lesson or a club's meeting on one day.
    private struct Hour {
        let group: UUID
        let subject: String
        let rooms: [String]
        let number: Int?
        let bell: SchoolTimetable.Bell?

        func clashes(with other: Hour, in timetable: SchoolTimetable) -> Bool {
            // One subject in one room, or one group: they sit together.
            if group == other.group || subject == other.subject && rooms == other.rooms { return false }
            let isCombined: Bool = timetable.mayCombine(timetable.classes(of: group), timetable.classes(of: other.group))
            if isCombined, rooms == other.rooms, number != nil, other.number != nil { return false }
            guard let bell, let second = other.bell else { return number != nil && number == other.number }
            return bell.starts < second.ends && second.starts < bell.ends
        }
    }

    let plan: HandoverPlan
    let planner: Planner
    let visit: Visit

    private var handover: LoadHandover { plan.handover }
    private var timetable: SchoolTimetable { planner.timetable }

    /// Returns each clash as a sentence.
    func sentences(in tx: borrowing Transaction) throws -> [String] {
        var found: [String] = overlaps(try ClubTimetable.of(school: planner.school, in: tx))
        let name: String = planner.name(handover.successor)
        let absences: [AbsentTeacher] = try AbsentTeacher.of(
            school: planner.school, from: plan.days.lowerBound, to: plan.days.upperBound, in: tx)
        for absence in absences where absence.person == handover.successor {
            found.append(visit.tr("%@ is noted as absent: %@.", name, visit.format.days(absence.from, absence.until)))
        }
        let subjects: Set<String> = Set(
            plan.load.lines.map(\.subject) + plan.load.appointments.map(\.teacher.subject) + plan.changes.map(\.now.subject))
        if let held = try handover.lessons(recordedBy: handover.teacher, in: subjects, timetable, today: visit.today, in: tx) {
            found.append(
                visit.tr(
                    "The former teacher has written down lessons of these days: %@, the last on %@. They will count for the new one.",
                    held.count, visit.format.date(held.last)))
        }
        return found
    }

    /// Returns the hours at which the successor would be in two places, each weekly one once with its first day.
    private func overlaps(_ clubs: ClubTimetable) -> [String] {
        let busy: [UUID] = timetable.lessons(of: handover.successor, from: plan.days.lowerBound, to: plan.days.upperBound)
            .map(\.group)
        let ownGroups: Set<UUID> = Set(busy)
        let handedGroups: Set<UUID> = Set(handover.groups)
        let books: Set<HandedGradebook> = plan.load.gradebooks
            .union(plan.changes.map { HandedGradebook(group: $0.group, subject: $0.now.subject) })
        var known: Set<String> = []
        var found: [String] = []
        for day in plan.days {
            let handed: [Hour] =
                lessons(of: handover.teacher, in: handedGroups, on: day)
                .filter { books.contains(HandedGradebook(group: $0.group, subject: $0.subject)) }
                + meetings(of: handover.teacher, plan.load.appointments, clubs, on: day)
            guard !handed.isEmpty else { continue }
            let own: [Hour] =
                lessons(of: handover.successor, in: ownGroups, on: day)
                + meetings(of: handover.successor, plan.school.appointments, clubs, on: day)
            for hour in handed {
                for other in own where hour.clashes(with: other, in: timetable) {
                    let time: String = hour.bell?.starts.text ?? visit.tr("lesson %@", hour.number ?? 0)
                    guard known.insert("\(day.weekday) \(time) \(hour.group) \(other.group)").inserted else { continue }
                    found.append(
                        visit.tr("%@, %@: %@ and %@ at the same time.", visit.format.longDate(day), time, title(hour), title(other)))
                }
            }
        }
        return found
    }

    private func title(_ hour: Hour) -> String { plan.load.groups.title(of: hour.group, learning: hour.subject) }

    private func lessons(of teacher: UUID, in groups: Set<UUID>, on day: Day) -> [Hour] {
        Set(groups.compactMap { timetable.classes(of: $0).first }).sorted().flatMap { home -> [Hour] in
            timetable.slots(of: home, on: day).compactMap { slot -> Hour? in
                let group: UUID = slot.part?.id ?? home
                guard slot.teachers.contains(teacher), groups.contains(group), (slot.part?.classIDs.first ?? home) == home
                else { return nil }
                return Hour(
                    group: group, subject: slot.subject, rooms: slot.rooms, number: slot.number,
                    bell: timetable.bell(slot.number, of: home, on: day))
            }
        }
    }

    private func meetings(of teacher: UUID, _ appointments: [SchoolLoad.Appointment], _ clubs: ClubTimetable, on day: Day) -> [Hour] {
        let own: [UUID] = appointments.map(\.teacher).filter { $0.personID == teacher && $0.isThere(on: day) }.map(\.groupID)
        guard !own.isEmpty else { return [] }
        return clubs.meetings(on: day) { own.contains($0.id) }.map { meeting in
            Hour(
                group: meeting.group.id, subject: meeting.group.title, rooms: meeting.room.map { [$0] } ?? [], number: nil,
                bell: SchoolTimetable.Bell(starts: meeting.time.starts, ends: meeting.time.ends))
        }
    }
}
