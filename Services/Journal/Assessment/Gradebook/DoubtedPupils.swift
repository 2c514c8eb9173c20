import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The pupils whom some of today's lessons name as gone out or as having no entry. Their days are read once for each school.
struct DoubtedPupils: Sendable {
    /// By lesson ID; a lesson that names nobody is left out.
    private(set) var byLesson: [UUID: [LessonOpening.Missing]] = [:]

    /// - Parameter confirmed: the lesson in which «Все были» has just been pressed.
    init(in lessons: [OwnLessons.Lesson], confirmed: UUID?, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard !lessons.isEmpty else { return }
        let today: Day = visit.today
        let groups: [GroupSnapshot] = try lessons.map(\.key).map {
            try GroupSnapshot.of($0.addressedGroup ?? $0.classID, today: today, in: tx)
        }
        let cells: [UUID: [UUID: LessonCells]] = try LessonCells.of(lessons.map(\.key.lessonID), in: tx)
        var days: [UUID: PupilDay] = [:]
        for (school, own) in Dictionary(grouping: groups, by: \.group.schoolID) {
            let pupils: [UUID: ChildRecord] = own.flatMap(\.pupils).reduce(into: [:]) { $0[$1.id] = $1 }
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
            days.merge(try PupilDays(of: Array(pupils.values), snapshot, on: today, visit.zone).read(in: tx)) { $1 }
        }
        let releases: Releases = try Releases(of: Array(days.keys), from: today, to: today, in: tx)
        for (lesson, group) in zip(lessons, groups) {
            let id: UUID = lesson.key.lessonID
            let atLesson: DaysAtLesson = DaysAtLesson(days, at: lesson.bell, on: today, visit)
            var names: [PupilDay.Doubt: [String]] = [:]
            for pupil in group.pupils where cells[id]?[pupil.id]?.isEmpty != false {
                guard let day = days[pupil.id] else { continue }
                let own: PupilDay.Lesson? = day.lessons.first { $0.starts == lesson.bell?.starts }
                let note: AbsenceNote? = own.flatMap(day.note(for:)) ?? day.notes.first(where: \.term.isWholeDays)
                guard own != nil || lesson.club != nil, releases.release(of: pupil.id, from: lesson.slot.subject, on: today) == nil,
                    let cause = atLesson.doubt(about: pupil.id, note: note, areAllPresent: id == confirmed), cause <= .noEntry
                else { continue }
                names[cause, default: []].append(pupil.listedName)
            }
            for (cause, all) in names.sorted(by: { $0.key < $1.key }) {
                let words: String = LessonOpening.words(cause, isOne: all.count == 1, visit)
                byLesson[id, default: []].append(LessonOpening.Missing(cause: words, names: all.joined(separator: ", ")))
            }
        }
    }
}
