import Directory
import Foundation
import Kernel
import Web

/// A pupil's cell as it is stored, with all that the gradebook's table redraws after a press.
struct RecordedCell: Encodable, Sendable, Equatable {
    let pupil: UUID
    /// The position of the cell's work.
    let place: Int
    /// The cell as the teacher would type it.
    let text: String
    /// How it looks in a lesson that is not open.
    let look: GradebookPage.Cell
    let average: String?
    /// How the average is calculated.
    let explained: String?
    /// The title of the lesson's first work, which its first mark may have taken from a planned control work.
    let work: String?
    let weight: String?

    /// Returns nil unless the request names one of the lesson's pupils and a work by its position.
    ///
    /// - Parameter marks: the period's marks by pupil.
    init?(_ asked: FormReader, in lesson: KeypadLesson, marks: [UUID: [WorkMark]], releases: Releases) {
        guard let pupil = asked[PressKey.inputs.pupil], lesson.learners.pupils.contains(where: { $0.id == pupil }),
            case .place(let place)? = asked[PressKey.inputs.work]
        else { return nil }
        self.init(of: pupil, place: place, in: lesson, marks: marks, releases: releases, asked.visit)
    }

    static func all(in lesson: KeypadLesson, marks: [UUID: [WorkMark]], releases: Releases, _ visit: Visit) -> [RecordedCell] {
        lesson.works.keys.sorted().flatMap { place in
            lesson.learners.pupils.map { RecordedCell(of: $0.id, place: place, in: lesson, marks: marks, releases: releases, visit) }
        }
    }

    private init(of pupil: UUID, place: Int, in lesson: KeypadLesson, marks: [UUID: [WorkMark]], releases: Releases, _ visit: Visit) {
        self.pupil = pupil
        self.place = place
        let day: Day = lesson.key.day
        let period: StudyPeriods.Period = lesson.learners.period(on: day, today: visit.today)
        let counts: Bool = lesson.learners.counts(for: pupil, from: period.starts, to: period.ends)
        let addends: [Average.Addend] = counts ? (marks[pupil] ?? []).compactMap(\.addend) : []
        let isReleased: Bool = releases.release(of: pupil, from: lesson.slot.subject, on: day) != nil
        text = lesson.cell(of: pupil, place: place).text
        look = GradebookPage.cell(lesson.cells[pupil], place: place, isReleased: isReleased)
        average = Average(of: addends, by: lesson.rules).text(visit.language)
        explained = Average.explanation(of: addends, visit.language, by: lesson.rules)
        work = lesson.written?.work.title
        weight = lesson.written?.work.weightText
    }
}
